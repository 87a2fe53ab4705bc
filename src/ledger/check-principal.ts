// The first check of every request: whether its caller is still signed in, and has a role that may allow the command.
import { refusePrincipal } from './core/access/principal.js'
import type { LedgerState } from './core/command-context.js'
import type { Request } from './core/commands.js'
import type { Outcome } from './core/outcomes.js'
import { DERIVED_PERMISSION_VERSION } from './declarations/command-versions.js'
import type { LogEntryStamp } from './ledger.js'
import { refuseCommand, requireKnownCommand } from './registry.js'

/**
 * Refuses the request if its signed-in user or token (the `principal`) is no longer authorized. Runs before a stored
 * outcome is replayed, since the caller may no longer be allowed to see it.
 */
export function checkPrincipal(
  { identities, cluster }: LedgerState,
  { principal, version, command }: Request,
  { revision, timeMs }: LogEntryStamp,
): Outcome | null {
  if (principal === null) return null
  let refusal = refusePrincipal(identities, principal, timeMs)
  const versionInForce = Math.max(version, cluster?.commandVersion ?? 1)
  if (refusal === null && versionInForce >= DERIVED_PERMISSION_VERSION) {
    // A command of an unknown version may need other permissions than this node would check. The node must therefore
    // stop, instead of refusing a command that newer nodes apply.
    requireKnownCommand(version, command)
    refusal = refuseCommand(identities, principal, command)
  }
  return refusal && { revision, originalRevision: revision, ok: false, refusal }
}
