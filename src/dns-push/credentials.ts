// How nsupdate proves who it is, and the implementation for a TSIG key.
import { open } from 'node:fs/promises'
import { resolve } from 'node:path'
import { PushError } from './errors.js'
import { unusableKeyFile } from './key-file.js'
import { type Launch, runProgram } from './programs.js'

export type Credentials = {
  readonly args: readonly string[]
  readonly launch: Launch
  /** Gets a new ticket. Absent for a key, which does not expire. @throws PushError, ServerUnreachableError */
  readonly renew?: () => Promise<void>
  readonly discard?: () => Promise<void>
}

/** @throws PushError */
export async function keyCredentials(
  keyFile: string,
  launch: Launch,
  signal: AbortSignal,
): Promise<Credentials> {
  const args = ['-k', resolve(keyFile)]
  // If nsupdate cannot use the key, it only complains, and then sends its updates unsigned.
  const { isSuccess, err } = await runProgram('nsupdate', args, launch, signal)
  // The complaint is not shown, because it may quote the secret.
  if (/could not (read|create) key/.test(err)) throw unusableKeyFile(keyFile)
  if (!isSuccess)
    throw new PushError(`nsupdate fails at its start; run nsupdate -k ${keyFile} to see why`)
  return { args, launch }
}

/** @throws PushError */
export async function requireReadable(path: string, what: string): Promise<void> {
  try {
    await (await open(path)).close()
  } catch (error) {
    throw new PushError(`cannot read the ${what}: ${(error as Error).message}`)
  }
}
