// What tells this machine from another with the same invitation, so that an interrupted `join` can be run again.
import { createHmac, randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { chmod, mkdir, open } from 'node:fs/promises'
import { join } from 'node:path'
import { type JoinToken, pathExists } from '../../lib/index.js'
import { CommandError, exitCodes } from '../index.js'
import type { Machine } from './machine.js'

export type JoinNonce = {
  readonly value: string
  /** Whether an earlier `join` got as far as asking for admission. */
  readonly isStored: boolean
  /** Call it before the invitation is used, and no earlier: a refused rehearsal leaves no file. @throws CommandError */
  readonly store: () => Promise<void>
}

const SEED_BYTES = 32

/** One stored seed gives each invitation its own nonce, so trying a second does not lose the first. */
export function joinNonce(
  { directory, service }: Pick<Machine, 'directory' | 'service'>,
  token: JoinToken,
): JoinNonce {
  const path = join(directory, 'join.nonce')
  const stored = Buffer.from(pathExists(path) ? readFileSync(path, 'utf8') : '', 'hex')
  const isStored = stored.length === SEED_BYTES
  const seed = isStored ? stored : randomBytes(SEED_BYTES)
  const store = async (): Promise<void> => {
    if (isStored) return
    try {
      if ((await mkdir(directory, { recursive: true })) !== undefined && service !== null)
        await chmod(directory, 0o755)
      const file = await open(path, 'w', 0o600)
      await file.writeFile(`${seed.toString('hex')}\n`)
      await file.sync().finally(() => file.close())
    } catch (error) {
      throw new CommandError(
        `nothing can be written to ${directory} (${(error as Error).message}): correct that, or give another --dir. The invitation is still unused`,
        exitCodes.refused,
      )
    }
  }
  return { value: createHmac('sha256', seed).update(token.secret).digest('hex'), isStored, store }
}
