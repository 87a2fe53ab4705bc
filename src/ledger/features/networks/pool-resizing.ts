// What a resize needs in addition if the network is an address pool. A pool takes only free space, because it would
// otherwise mix other people's hosts and networks with its blocks. It gives up only space that it does not use.

import { isFailure } from '../../../lib/index.js'
import { setAsideIn } from '../../core/access/granted-space.js'
import { holderOf, reservationHolderOf } from '../../core/claims/address-holders.js'
import { rangeInTheWay } from '../../core/claims/range-places.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import type { Network } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import { READS_MAX } from '../../core/read-budget.js'
import { POOL_RESIZE_VERSION } from '../../declarations/command-versions.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { cidrContains } from '../../space/address/range.js'
import { type EndedClaim, endedWithin } from '../../space/free-space/block-choice.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { nodesWithin } from '../../space/networks/tree-queries.js'
import type { Adoption } from './adoption.js'
import type { CarryRequest } from './carry/zones-and-grants.js'
import type { Prepared } from './network-effects.js'
import { overlappingNetworkRefusal } from './reshape-contents.js'

/** An import source never resizes a pool, as its listing knows nothing of the blocks or the grants. */
export function isResizablePool(context: CommandContext, { pool, region }: Network): boolean {
  const isAllowed = context.version >= POOL_RESIZE_VERSION && context.sourceId === null
  return isAllowed && pool !== null && region === null
}

/**
 * @param prepare makes the checks that the resize of any network needs
 * @param target the pool's network with its new CIDR
 */
export function preparePoolResize(
  context: CommandContext,
  node: NetworkNode,
  target: Network,
  request: CarryRequest,
  prepare: (request: CarryRequest) => Prepared | Refused,
): Prepared | Refused {
  const grows = target.prefixLength < node.network.prefixLength
  const refused = grows ? checkGrowth(context, node, target) : checkShrinking(node, target)
  if (refused !== null) return refused
  // Without its grants, the pool's users would lose their blocks. An undo restores the grants in steps of their own.
  const carriesGrants = grows && !context.isUndo
  const prepared = prepare(
    carriesGrants ? { ...request, carry: [...(request.carry ?? []), 'grants'] } : request,
  )
  if (isFailure(prepared)) return prepared
  const releases = releasesOf(context, target)
  if (isFailure(releases)) return releases
  return {
    ...prepared,
    write: () => {
      const decision = prepared.write()
      const resized = context.space.node(target.id) as NetworkNode
      context.space.initStrategy(resized, endedWithin(releases, resized.range))
      return decision
    },
  }
}

/** Refuses if the pool would adopt or displace anything. */
export function checkPoolAdoptsNothing(target: Network, adoption: Adoption): Refused | null {
  const { moved, reservations, displaced = [], ranges } = adoption
  const refusal = { code: 'range-taken', cidr: formatCidr(target) } as const
  const [claim] = moved
  if (claim !== undefined)
    return refuse({ ...refusal, taken: claimText(claim), holder: holderOf(claim) })
  const reservation = reservations[0] ?? displaced[0]
  if (reservation === undefined)
    return ranges[0] === undefined ? null : rangeInTheWay(refusal.cidr, ranges[0])
  const holder = reservationHolderOf(reservation)
  return refuse({ ...refusal, taken: reservationText(reservation), holder })
}

/** Refuses if the new space has a network, or is set aside for somebody else. */
function checkGrowth(context: CommandContext, node: NetworkNode, target: Network): Refused | null {
  const { network } = node
  for (const other of nodesWithin(context.space, target.vrfId, target))
    if (!cidrContains(network, other.network))
      return overlappingNetworkRefusal(target, other.network)
  const [scope] = setAsideIn(context, target.vrfId, target, target)
    .filter(cidr => !cidrContains(network, cidr))
    .map(formatCidr)
    .sort()
  if (scope === undefined) return null
  return refuse({ code: 'grant-in-the-way', cidr: formatCidr(target), scope })
}

/** Refuses if a network would no longer be inside the pool. */
function checkShrinking({ children }: NetworkNode, target: Network): Refused | null {
  const left = children.find(child => !cidrContains(target, child.network))
  return left === undefined ? null : overlappingNetworkRefusal(target, left.network)
}

/** The releases that the pool's strategy remembers. They come from the rows, as they do when a node starts. */
function releasesOf({ rows }: CommandContext, { id, pool }: Network): EndedClaim[] | Refused {
  if (pool?.strategy !== 'least_recently_released') return []
  const releases = rows.endedClaims(id, pool.strategyRevision, READS_MAX + 1)
  if (releases.length <= READS_MAX) return releases
  return refuse({ code: 'too-many-rows', rows: releases.length, rowsMax: READS_MAX })
}
