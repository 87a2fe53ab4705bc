// Resets a lost admin password from a file placed in a running node's data directory, and deletes the file. Anyone who
// can write there could change the state anyway.
import { rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { FIRST_ADMIN_NAME, firstAdminPassword, systemRandom } from '../auth/index.js'
import type { GatewayView } from '../gateway/index.js'
import type { Command, IdentityView } from '../ledger/index.js'
import type { Clock, Log } from '../raft/index.js'

export const RESET_FILE = 'admin-password'
const POLL_MS = 2_000
const TIMEOUT_MS = 10_000
const EMAIL = 'admin@localhost'
const origin = { actor: 'system', clientAddress: null, userAgent: null } as const

export type AdminResetDependencies = {
  readonly gateway: Pick<GatewayView, 'read' | 'submit'>
  readonly identities: () => IdentityView
  readonly hash: (password: string) => Promise<string>
  readonly clock: Pick<Clock, 'after'>
  readonly log: Pick<Log, 'warn' | 'error'>
}

/** Returns a function that stops watching. */
export function watchForReset(directory: string, dependencies: AdminResetDependencies): () => void {
  const path = join(directory, RESET_FILE)
  const { clock, log } = dependencies
  let closed = false
  let cancel = (): void => {}
  const poll = async (): Promise<void> => {
    try {
      if (hasContent(path)) await reset(path, dependencies)
    } catch (error) {
      const reason = (error as Error).message
      log.error(
        { path, reason },
        "the admin's password was not set; create the file again to retry",
      )
    }
    if (!closed) schedule()
  }
  const schedule = (): void => {
    cancel = clock.after(POLL_MS, () => void poll())
  }
  schedule()
  return () => {
    closed = true
    cancel()
  }
}

/** An empty file is assumed to be still being written. */
function hasContent(path: string): boolean {
  return (statSync(path, { throwIfNoEntry: false })?.size ?? 0) > 0
}

/** Deletes the file first, so that a later restart cannot set the old password again. */
async function reset(path: string, dependencies: AdminResetDependencies): Promise<void> {
  const { gateway, identities, hash, log } = dependencies
  const password = takePassword(path)
  const passwordHash = await hash(password)
  // Wait until this node is up to date, so that `identities()` has the current admin account.
  await gateway.read({
    level: 'linearizable',
    freshnessMs: null,
    minRevision: 0,
    timeoutMs: TIMEOUT_MS,
  })
  const command = resetCommand(identities(), passwordHash)
  const context = { origin, idempotency: null, timeoutMs: TIMEOUT_MS }
  const outcome = await gateway.submit(command, context)
  if (!outcome.ok) throw new Error(`it was refused: ${outcome.refusal.code}`)
  const fields = { username: FIRST_ADMIN_NAME, path }
  log.warn(
    fields,
    "the admin's password was set from the data directory; anyone signed in as admin was signed out",
  )
}

/** @throws FirstAdminError if the file does not hold a valid password */
function takePassword(path: string): string {
  try {
    return firstAdminPassword({ environment: {}, file: path }, systemRandom).password
  } finally {
    rmSync(path, { force: true })
  }
}

/** Also activates and unlocks the account and restores its admin role, or recreates it if it was deleted. */
function resetCommand(identities: IdentityView, passwordHash: string): Command {
  const admin = identities.userNamed(FIRST_ADMIN_NAME)
  if (admin !== null) {
    const set = { passwordHash, role: 'admin', isActive: true } as const
    return { type: 'user.update', id: admin.id, ifRevision: null, set }
  }
  const account = {
    username: FIRST_ADMIN_NAME,
    email: EMAIL,
    role: 'admin',
    theme: 'light',
  } as const
  return { type: 'user.create', ...account, passwordHash }
}
