// Which grants follow a reshaped network. A grant is never edited, so it follows by being replaced.
import type { Grant, Scope } from '../../../core/access/entities.js'
import { isSignedInAdmin } from '../../../core/access/token-limits.js'
import type { CommandContext } from '../../../core/command-context.js'
import type { Network } from '../../../core/entities.js'
import { formatCidr } from '../../../space/address/cidr-text.js'
import { addGrant, deleteGrant } from '../../teams/grants.js'
import type { Followers, Shift } from './zones-and-grants.js'

export type GrantChange = { readonly before: Grant; readonly scope: Scope }

export function scopeOfNetwork(network: Network): Scope {
  return { kind: 'cidr', id: network.vrfId, cidr: formatCidr(network) }
}

export function grantsFollowing(
  { identities, principal }: CommandContext,
  shifts: readonly Shift[],
): Followers<GrantChange> {
  const changes = shifts.flatMap(({ from, to }) => {
    const scope = scopeOfNetwork(to)
    return identities.access.grantsOn(scopeOfNetwork(from)).map(before => ({ before, scope }))
  })
  const isBarred = changes.length > 0 && !isSignedInAdmin(identities, principal)
  return { changes, obstacle: isBarred ? 'not-permitted' : null }
}

export function replaceGrant(context: CommandContext, { before, scope }: GrantChange): void {
  const { id, createdMs: _, revision: __, ...terms } = { ...before, scope }
  deleteGrant(context, { type: 'grant.delete', id })
  // Two merged networks may have been granted alike.
  if (context.identities.access.grantWith(terms) === null) addGrant(context, terms)
}
