// Free space that a grant or a narrowed token covers is set aside for its holder. Automatic choice skips it for
// everybody else, because the holder would have access to a network that is created there.
import { isFailure } from '../../../lib/index.js'
import { GRANT_END_VERSION } from '../../declarations/command-versions.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { type AddressRange, type Cidr, networkRange } from '../../space/address/range.js'
import { freeParts } from '../../space/free-space/free-intervals.js'
import { type NetworkNode, offeredSpace } from '../../space/networks/network-node.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import type { Grant } from './entities.js'
import { isPast } from './identities.js'
import { placeOfNetwork } from './places.js'

/** Who asks for free space. A read that names no caller skips all that is set aside. */
export type Chooser = Pick<CommandContext, 'state' | 'version' | 'timeMs'> &
  Partial<Pick<CommandContext, 'creatorId' | 'principal'>>

const ANY_LENGTH = 128

/**
 * Whether the caller acts as the grant's holder. An admin or manager never does, even as a member of the team, because
 * they also close sites and create networks for other tenants.
 */
export function isOwnGrant(chooser: Chooser, { userId, teamId }: Grant): boolean {
  const { identities } = chooser.state
  const user = identities.user(chooser.creatorId ?? chooser.principal?.userId ?? 0)
  if (user === null || user.role === 'admin' || user.role === 'manager') return false
  return userId === user.id || identities.teamsOf(user.id).some(({ id }) => id === teamId)
}

/**
 * The scopes of others that overlap the CIDR, in no fixed order. A scope that covers the whole parent does not count,
 * because it is meant for everything in that network.
 * @param parent the network around the CIDR, if any
 */
export function setAsideIn(
  chooser: Chooser,
  vrfId: number,
  cidr: Cidr,
  parent: Cidr | null,
): Cidr[] {
  if (chooser.version < GRANT_END_VERSION) return []
  const { identities } = chooser.state
  const lengths = { min: (parent?.prefixLength ?? 0) + 1, max: ANY_LENGTH }
  const own: Cidr[] = []
  const others: Cidr[] = []
  for (const grant of identities.access.grantScopes.overlapping(vrfId, cidr, lengths))
    (isOwnGrant(chooser, grant.item) ? own : others).push(grant.cidr)
  for (const token of identities.tokenScopes.overlapping(vrfId, cidr, lengths)) {
    const { id, userId, narrowing, expiresMs } = token.item
    const place = placeOfNetwork({ ...token.cidr, vrfId })
    const isInForce =
      !isPast(expiresMs, chooser.timeMs) &&
      identities.rightsOf(userId, narrowing).allows('view', place)
    const isInUse = chooser.principal?.kind === 'api' && chooser.principal.apiTokenId === id
    if (isInForce) (isInUse ? own : others).push(token.cidr)
  }
  // Those who share the caller's own scope are not other tenants.
  const ownCidrs = new Set(own.map(formatCidr))
  return others.filter(other => !ownCidrs.has(formatCidr(other)))
}

/**
 * Repeats a choice until it avoids the space that is set aside for others. That space is marked as taken meanwhile, so
 * that every placement strategy works unchanged.
 * @param choose picks a free block from the network's offered space
 */
export function chooseOutsideGrants<Block extends { readonly first: bigint }>(
  chooser: Chooser,
  node: NetworkNode,
  prefixLength: number,
  choose: () => Block | Refused,
): Block | Refused {
  const { network } = node
  const space = offeredSpace(node)
  const taken: AddressRange[] = []
  let chosen = choose()
  while (!isFailure(chosen)) {
    const block = { family: network.family, first: chosen.first, prefixLength }
    const obstacles = setAsideIn(chooser, network.vrfId, block, network)
    if (obstacles.length === 0) break
    for (const obstacle of obstacles)
      for (const { part } of freeParts(space, networkRange(obstacle))) {
        space.take(part.first, part.last)
        taken.push(part)
      }
    chosen = choose()
  }
  for (const part of taken) space.release(part.first, part.last)
  if (!isFailure(chosen) || taken.length === 0) return chosen
  return refuse({ code: 'space-set-aside', cidr: formatCidr(network), wanted: `/${prefixLength}` })
}
