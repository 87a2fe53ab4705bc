// Checks authorization again when a command is applied. The node that took the request may have missed a deactivation,
// password change or token revocation earlier in the log.

import type { Command } from '../commands.js'
import { type Principal, rolePermissions } from '../identity/entities.js'
import { type IdentityView, isPast } from '../identity/identities.js'
import type { IdentityRefusal } from '../identity/outcomes.js'
import { needsOf } from './command-permissions.js'
import { refuseByToken } from './token-limits.js'

const NOT_SIGNED_IN: IdentityRefusal = { code: 'not-signed-in' }

/**
 * Checks that the caller (`principal`) is still signed in and has the permission that it names. Reads are checked
 * this way too.
 * @param timeMs the time of the log entry or of the read
 * @returns null if allowed
 */
export function refusePrincipal(
  identities: IdentityView,
  principal: Principal,
  timeMs: number,
): IdentityRefusal | null {
  const { userId, permission } = principal
  const user = identities.user(userId)
  if (user === null || !user.isActive) return NOT_SIGNED_IN
  if (principal.kind === 'access') {
    // A password change or deactivation raises the user's epoch, which invalidates all earlier access tokens.
    if (principal.epoch !== user.epoch || identities.isRevoked(principal.tokenId))
      return NOT_SIGNED_IN
  } else if (principal.kind === 'workload') {
    if (!user.isService || isPast(principal.expiresMs, timeMs)) return NOT_SIGNED_IN
  } else {
    const token = identities.apiToken(principal.apiTokenId)
    if (token === null || token.userId !== userId) return NOT_SIGNED_IN
    if (isPast(token.expiresMs, timeMs) || isPast(user.tokensUntilMs, timeMs)) return NOT_SIGNED_IN
  }
  return permission === 'open' || rolePermissions[user.role].has(permission)
    ? null
    : { code: 'not-permitted', permission, userId }
}

/**
 * Checks that the caller has what the command needs, whatever permission the principal names.
 * @returns null if allowed
 */
export function refuseCommand(
  identities: IdentityView,
  principal: Principal,
  command: Command,
): IdentityRefusal | null {
  const { userId } = principal
  const user = identities.user(userId)
  if (user === null) return NOT_SIGNED_IN
  const limited = refuseByToken(identities, principal, command)
  if (limited !== null) return limited
  const granted = rolePermissions[principal.permission === 'open' ? 'admin' : user.role]
  const permission = needsOf(command, principal, identities).find(
    need => need === 'cluster' || !granted.has(need),
  )
  return permission === undefined ? null : { code: 'not-permitted', permission, userId }
}
