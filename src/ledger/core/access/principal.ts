// Checks authorization again when a command is applied. The node that took the request may have missed a deactivation,
// password change or token revocation earlier in the log.

import type { Need } from '../../declarations/command.js'
import { ACCESS_VERSION, PROMISE_VERSION } from '../../declarations/command-versions.js'
import type { IdentityRefusal } from '../../features/identity/outcomes.js'
import type { CommandContext } from '../command-context.js'
import type { Request } from '../commands.js'
import type { Origin } from '../entities.js'
import { isAtLeast } from './entities.js'
import { type IdentityView, isPast } from './identities.js'
import type { Principal, User } from './identity.js'
import { type Acting, lossOf } from './lost-access.js'
import type { Rights } from './rights.js'
import { rightsOfPrincipal } from './token-limits.js'

export const NOT_SIGNED_IN: IdentityRefusal = { code: 'not-signed-in' }

/**
 * Checks that the caller is still signed in, and has the permission that the route requires (`principal.permission`). A
 * write permission also passes if one of the caller's grants might provide it. Reads are checked this way too.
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
  if (user === null || lossOf(user, credentialStatus(identities, user, principal, timeMs)) !== null)
    return NOT_SIGNED_IN
  if (permission === 'open' || permission === 'read') return null
  const rights = rightsOfPrincipal(identities, principal)
  return rights.permits(permission) || (isGrantable(permission) && mayWrite(rights))
    ? null
    : { code: 'not-permitted', permission, userId }
}

/**
 * Stores the caller in the context, including their rights if their role alone does not allow updates. Entries from
 * before grants were introduced get no grant check, so that they replay with their original result.
 */
export function actAs(context: CommandContext, principal: Principal | null): void {
  context.principal = principal
  if (principal?.kind === 'api' && context.version >= PROMISE_VERSION)
    context.callerTokenId = principal.apiTokenId
  if (principal === null || principal.permission === 'open' || context.version < ACCESS_VERSION)
    return
  const rights = rightsOfPrincipal(context.identities, principal)
  if (rights.permits('update')) return
  context.rights = rights
  if (principal.kind === 'api' && rights.narrowing !== null)
    context.apiTokenId = principal.apiTokenId
}

/** Adds the signed-in user's id, because names can be reused and ids cannot. */
export function originOf({ origin, principal }: Pick<Request, 'origin' | 'principal'>): Origin {
  const { actor, clientAddress, userAgent } = origin
  return principal === null ? origin : { actor, clientAddress, userAgent, userId: principal.userId }
}

function credentialStatus(
  identities: IdentityView,
  user: User,
  principal: Principal,
  timeMs: number,
): Acting {
  switch (principal.kind) {
    case 'access': {
      // A password change or deactivation raises the user's epoch, which invalidates all earlier access tokens.
      const isRevoked = principal.epoch !== user.epoch || identities.isRevoked(principal.tokenId)
      // Whether a session ends at the identity provider's sign-in deadline depends on the node's options. The ledger
      // cannot read those, so the service layer checks the deadline instead.
      return { timeMs: null, isRevoked }
    }
    case 'workload':
      return { timeMs: null, isRevoked: !user.isService || isPast(principal.expiresMs, timeMs) }
    case 'api': {
      const token = identities.apiToken(principal.apiTokenId)
      return { timeMs, isRevoked: token?.userId !== user.id || isPast(token.expiresMs, timeMs) }
    }
  }
}

function isGrantable(need: Need): boolean {
  return need === 'allocate' || need === 'release' || need === 'update'
}

/** Whether the caller has at least the `allocate` level somewhere. */
export function mayWrite({ levelMax }: Rights): boolean {
  return isAtLeast(levelMax, 'allocate')
}
