// What follows from the token that a caller came with, whatever the role.

import type { IdentityRefusal } from '../../features/identity/outcomes.js'
import type { Command } from '../commands.js'
import type { Narrowing } from './entities.js'
import type { IdentityView } from './identities.js'
import type { Principal } from './identity.js'
import { Rights } from './rights.js'

/** `open` gives an admin's. A token that is gone gives none. */
export function rightsOfPrincipal(identities: IdentityView, principal: Principal): Rights {
  const { userId } = principal
  if (principal.permission === 'open') return new Rights(userId, 'admin', [], null)
  if (principal.kind === 'api' && identities.apiToken(principal.apiTokenId) === null)
    return new Rights(userId, 'member', [], null)
  return identities.rightsOf(userId, narrowingOf(identities, principal))
}

/** What reading and changing grants needs, also on a route that is open to all. */
export function isSignedInAdmin(identities: IdentityView, principal: Principal | null): boolean {
  if (principal === null) return false
  return rightsOfPrincipal(identities, { ...principal, permission: 'read' }).permits('admin')
}

function narrowingOf(identities: IdentityView, principal: Principal): Narrowing | null {
  if (principal.kind !== 'api') return null
  return identities.apiToken(principal.apiTokenId)?.narrowing ?? null
}

/**
 * A narrowed token must not get itself more rights, nor a workload's a longer life. This holds on `open` routes too,
 * because a token or a password also opens the other routes.
 * @returns null if allowed
 */
export function refuseByToken(
  identities: IdentityView,
  principal: Principal,
  command: Command,
): IdentityRefusal | null {
  if (principal.kind === 'access') return null
  const makesCredential =
    command.type === 'api-token.create' ||
    command.type === 'zone-key.create' ||
    command.type === 'zone-key.share'
  if (principal.kind === 'workload')
    return makesCredential ? { code: 'token-limited', kind: 'workload' } : null
  const isAboutUser =
    makesCredential ||
    command.type === 'user.update' ||
    (command.type === 'api-token.revoke' && command.id !== principal.apiTokenId)
  return isAboutUser && narrowingOf(identities, principal) !== null
    ? { code: 'token-limited', kind: 'narrowed' }
    : null
}
