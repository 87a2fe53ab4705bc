// The restrictions that the caller's token imposes, regardless of the user's role.

import type { IdentityRefusal } from '../../features/identity/outcomes.js'
import type { Command } from '../commands.js'
import type { Narrowing } from './entities.js'
import type { IdentityView } from './identities.js'
import type { Principal } from './identity.js'
import { Rights } from './rights.js'

/**
 * The caller's rights, restricted by their token. On an `open` route, which also serves anonymous callers, everyone has
 * an admin's rights. Elsewhere, a caller whose API token no longer exists has none.
 */
export function rightsOfPrincipal(identities: IdentityView, principal: Principal): Rights {
  const { userId } = principal
  if (principal.permission === 'open') return new Rights(userId, 'admin', [], null)
  if (principal.kind === 'api' && identities.apiToken(principal.apiTokenId) === null)
    return new Rights(userId, 'member', [], null)
  return identities.rightsOf(userId, narrowingOf(identities, principal))
}

/** Reading or changing grants requires a real admin, even on a route that is open to anonymous callers. */
export function isSignedInAdmin(identities: IdentityView, principal: Principal | null): boolean {
  if (principal === null) return false
  return rightsOfPrincipal(identities, { ...principal, permission: 'read' }).permits('admin')
}

function narrowingOf(identities: IdentityView, principal: Principal): Narrowing | null {
  if (principal.kind !== 'api') return null
  return identities.apiToken(principal.apiTokenId)?.narrowing ?? null
}

/**
 * Prevents privilege escalation. A narrowed token must not obtain a credential with more rights, and a workload's token
 * must not obtain one that outlives it. This applies on `open` routes too, because a new token or password would also
 * give access to the other routes.
 * @returns null if allowed
 */
export function refuseByToken(
  identities: IdentityView,
  principal: Principal,
  command: Command,
): IdentityRefusal | null {
  if (principal.kind === 'access') return null
  const createsCredential =
    command.type === 'api-token.create' ||
    command.type === 'zone-key.create' ||
    command.type === 'zone-key.share'
  if (principal.kind === 'workload')
    return createsCredential ? { code: 'token-limited', kind: 'workload' } : null
  const changesAccount =
    createsCredential ||
    command.type === 'user.update' ||
    (command.type === 'api-token.revoke' && command.id !== principal.apiTokenId)
  return changesAccount && narrowingOf(identities, principal) !== null
    ? { code: 'token-limited', kind: 'narrowed' }
    : null
}
