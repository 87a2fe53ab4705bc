// The networks that a command offers, by a list or by a filter, in one form.
import { isFailure, lazy } from '../../../lib/index.js'
import {
  HIDDEN_PARENT_VERSION,
  INHERIT_VERSION,
  WIDE_FILTER_VERSION,
} from '../../declarations/command-versions.js'
import type { Cidr } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import type { Level } from '../access/entities.js'
import { placeOfNetwork } from '../access/places.js'
import { sees } from '../access/touch.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import { type Purpose, spendReads } from '../read-budget.js'
import { compareCidrs, NetworkSearch } from './network-search.js'
import { NETWORKS_EXAMINED_MAX, type NetworkChoice } from './terms.js'

export type Offer = {
  /** In no fixed order; null if they are too many. They are found, and paid for, when first asked. */
  readonly examined: () => readonly NetworkNode[] | null
  /** Replaces `examined` if there are too many. It yields in address order, and the caller must bound the work. */
  readonly scan?: () => Iterable<NetworkNode>
  readonly test: Pick<NetworkSearch, 'matches' | 'matchesInAnyStatus'>
  readonly order: (a: NetworkNode, b: NetworkNode) => number
  /** These and then the networks that only inherit the filter's tenant or site. */
  readonly wider?: Offer
}

export const TOO_MANY = refuse({ code: 'too-many-networks', max: NETWORKS_EXAMINED_MAX })

export function offerOf(
  context: CommandContext,
  { ids, filter }: NetworkChoice,
  { level, mayInherit }: { readonly level: Level; readonly mayInherit: boolean },
  purpose: Purpose = 'networks',
): Offer | Refused {
  if (filter === null) return listed(context, ids)
  const search = NetworkSearch.of(context, filter)
  if (isFailure(search)) return search
  const bounds = grantedCidrs(context, search.place.vrfId, level)
  const offerBy = (one: NetworkSearch): Offer => ({
    examined: examinedOnce(context, purpose, () => one.candidates(NETWORKS_EXAMINED_MAX, bounds)),
    ...(context.version >= WIDE_FILTER_VERSION && { scan: () => one.inAddressOrder(bounds) }),
    test: one,
    order: byAddress,
  })
  const offer = offerBy(search)
  if (!mayInherit || context.version < INHERIT_VERSION) return offer
  const wider = search.withInherited(
    network => context.version >= HIDDEN_PARENT_VERSION || sees(context, placeOfNetwork(network)),
  )
  if (wider === null) return offer
  const rankOf = (node: NetworkNode) => (search.matchesInAnyStatus(node) ? 0 : 1)
  const order: Offer['order'] = (a, b) => rankOf(a) - rankOf(b) || byAddress(a, b)
  return { ...offer, wider: { ...offerBy(wider), order } }
}

function examinedOnce(
  context: CommandContext,
  purpose: Purpose,
  find: Offer['examined'],
): Offer['examined'] {
  const found = lazy(() => {
    const nodes = find()
    spendReads(context, purpose, nodes?.length ?? NETWORKS_EXAMINED_MAX)
    return { nodes }
  })
  return () => found().nodes
}

function listed(context: CommandContext, ids: readonly number[]): Offer | Refused {
  const { space, rights } = context
  if (ids.length > NETWORKS_EXAMINED_MAX) return TOO_MANY
  const ranks = new Map<NetworkNode, number>()
  for (const id of new Set(ids)) {
    const node = space.node(id)
    if (node !== null) ranks.set(node, ranks.size)
    // A hidden network is passed over, and must look like one that is missing.
    else if (!rights?.visible) return refuse({ code: 'network-not-found', id })
  }
  const matches = (node: NetworkNode) => ranks.has(node)
  const order: Offer['order'] = (a, b) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0)
  const examined = examinedOnce(context, 'networks', () => [...ranks.keys()])
  return { examined, test: { matches, matchesInAnyStatus: matches }, order }
}

/** So that other teams' networks do not make a filter too wide. @returns null for the whole VRF */
function grantedCidrs(
  context: CommandContext,
  vrfId: number,
  level: Level,
): readonly Cidr[] | null {
  const { rights } = context
  if (rights === null || rights.allows(level, { vrfId })) return null
  return rights.reach(level).cidrs.get(vrfId) ?? []
}

function byAddress(a: NetworkNode, b: NetworkNode): number {
  return compareCidrs(a.network, b.network)
}
