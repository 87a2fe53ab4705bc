// What the commands for networks touch.

import { isFailure } from '../../../lib/index.js'
import { placeOfNetwork } from '../../core/access/places.js'
import {
  blockSize,
  type GrantCheckContext,
  sees,
  spanOf,
  type Touch,
  type Touches,
} from '../../core/access/touch.js'
import {
  ifSeen,
  inNetwork,
  ofNetwork,
  seenNetwork,
  seenSite,
  seenVrfId,
  using,
} from '../../core/access/touch-targets.js'
import { isWithin } from '../../core/claims/holder-index.js'
import { heldNetwork } from '../../core/claims/holders.js'
import { isKept } from '../../core/claims/import-reservations.js'
import { reservationsAt } from '../../core/claims/reservation-placement.js'
import type { Command } from '../../core/commands.js'
import { invalid, type Refused } from '../../core/decision.js'
import { wirePlacesIn } from '../../core/dhcp/dhcp-fields.js'
import { ofWirePlace, parseWirePlace } from '../../core/dhcp/wire-touches.js'
import type { SubnetFacet } from '../../core/entities.js'
import { READS_MAX, readsSpent, spendReads } from '../../core/read-budget.js'
import type { VrfCidr } from '../../core/vrf-cidr.js'
import {
  MOVE_QUOTA_VERSION,
  PROMISE_VERSION,
  WISH_VERSION,
} from '../../declarations/command-versions.js'
import type { CustomFieldChanges, CustomFields } from '../../declarations/image.js'
import { formatCidr, parseCidr } from '../../space/address/cidr-text.js'
import { type Cidr, networkRange, rangeContains, rangeSize } from '../../space/address/range.js'
import { gatewayOf, type NetworkNode } from '../../space/networks/network-node.js'
import { DEFAULT_VRF_ID, DEFAULT_VRF_NAME } from '../../space/networks/vrf-table.js'
import { seenParentOf } from './network-deletion.js'
import { commonSupernet, subtreeOf } from './network-reshaping.js'
import { vlanOf, vlanWithId } from './vlan-links.js'

/** This many former gateways are skipped in the search for other reservations, which limits the rows read. */
const FORMER_GATEWAYS_MAX = 16

export function ofNewNetwork(
  context: GrantCheckContext,
  command: Command<'network.create'>,
): Touches {
  // The rule checks the network that it chooses.
  if (command.among !== undefined) return []
  const { vrf, place, holder } = command
  const link = vlanLink(context, command.vlanClaimId)
  const fields = command.subnet?.customFields
  if ('cidr' in place)
    return using(seenSite(context, vrf, place.cidr), site => [
      occupying(context, site),
      ...link,
      ...wishedWire(context, site, fields),
    ])
  const held = holder === undefined ? null : heldNetwork(context, holder, place)
  const heldNode = held && context.space.node(held.id)
  const requested = context.space.node(place.parentId)
  // The holder's network has left the parent, so the caller's grants must cover it where it is now.
  if (holder !== undefined && heldNode && !(requested && isWithin(heldNode, requested))) {
    if (ifSeen(context, heldNode) !== null) return [{ ...ofNetwork(heldNode), holder }]
    return using(seenNetwork(context, place.parentId), parent => [
      { ...inNetwork(heldNode), what: inNetwork(parent).what },
    ])
  }
  return using(seenNetwork(context, place.parentId), parent => {
    if (holder !== undefined && held !== null) {
      const what = () => formatCidr(held)
      return [{ ...inNetwork(parent), holder, what, creators: () => [held.creatorId] }]
    }
    const { family, vrfId } = parent.network
    const size = { family, count: blockSize(family, place.prefixLength) }
    const wire = wishedWire(context, { vrfId, cidr: parent.network }, fields)
    return [{ ...inNetwork(parent), size }, ...link, ...wire]
  })
}

/** Both change the network that is there, or else make it. */
export function ofSubnetOrPool(
  context: GrantCheckContext,
  command: Command<'subnet.create' | 'pool.create'>,
): Touches {
  const isPool = command.type === 'pool.create'
  return using(seenSite(context, isPool ? DEFAULT_VRF_NAME : command.vrf, command.cidr), site => {
    const { exact } = context.space.locate(site.vrfId, site.cidr)
    // A new pool takes over the network's blocks.
    const touch = exact && (isPool ? withContents(context, [exact]) : ofNetwork(exact))
    return [
      touch ?? occupying(context, site),
      ...vlanLink(context, isPool ? null : command.vlanClaimId),
      ...(isPool ? [] : wishedWire(context, site, command.subnet.customFields)),
    ]
  })
}

export function ofNetworkEdit(
  context: GrantCheckContext,
  command: Command<'network.update' | 'subnet.update'>,
): Touches {
  const claimId = 'vlanClaimId' in command.set ? command.set.vlanClaimId : null
  const fields = command.type === 'subnet.update' ? command.set.customFields : undefined
  return using(seenNetwork(context, command.id), node => {
    const { network } = node
    const site = { vrfId: network.vrfId, cidr: network }
    return [
      ofNetwork(node),
      ...vlanLink(context, claimId, network.subnet),
      ...wishedWire(context, site, fields, network.subnet?.customFields),
    ]
  })
}

export function ofDeletion(
  context: GrantCheckContext,
  command: Command<'network.delete'>,
): Touches {
  return using(seenNetwork(context, command.id), node => {
    const parent = command.toParent ? seenParentOf(context, node) : null
    return [withContents(context, [node]), ...(parent === null ? [] : [ofNetwork(parent)])]
  })
}

export function ofWholeNetwork(
  context: GrantCheckContext,
  { id }: { readonly id: number },
): Touches {
  return using(seenNetwork(context, id), node => [withContents(context, [node])])
}

export function ofResize(context: GrantCheckContext, command: Command<'network.resize'>): Touches {
  return using(seenNetwork(context, command.id), node => {
    const cidr = parseCidr(command.cidr)
    const grows = !isFailure(cidr) && cidr.prefixLength < node.network.prefixLength
    return [grows ? growing(context, [node], cidr) : withContents(context, [node])]
  })
}

export function ofMerge(
  context: GrantCheckContext,
  { id, others }: Command<'network.merge'>,
): Touches {
  const nodes: NetworkNode[] = []
  for (const one of new Set([id, ...others])) {
    const node = seenNetwork(context, one)
    if (isFailure(node)) return node
    nodes.push(node)
  }
  const cidrs = nodes.map(({ network }): Cidr => network)
  // The rule refuses networks of two families.
  const isMixed = new Set(cidrs.map(({ family }) => family)).size > 1
  return isMixed ? nodes.map(ofNetwork) : [growing(context, nodes, cidrs.reduce(commonSupernet))]
}

/** A grant lies in one VRF, so each side needs its own. */
export function ofMove(context: GrantCheckContext, { id, vrf }: Command<'network.move'>): Touches {
  return using(seenNetwork(context, id), node =>
    using(seenVrfId(context, vrf), vrfId => {
      const { network } = node
      const tree = subtreeOf(node)
      const leaving = withContents(context, tree)
      if (vrfId === network.vrfId) return [leaving]
      const what = () => `${formatCidr(network)} in the VRF ${vrf}`
      const arriving = joined(leaving, occupying(context, { vrfId, cidr: network }))
      const places = arriving.places.slice(leaving.places.length)
      return [
        leaving,
        ...movedAddresses(context, network).map(added => ({ ...arriving, places, what, ...added })),
        ...tree.flatMap(({ network: cidr }) =>
          wishedWire(context, { vrfId, cidr }, cidr.subnet?.customFields),
        ),
      ]
    }),
  )
}

/** The addresses that a move adds to the other VRF, for the caller and for each other user who has some. */
function movedAddresses(
  { state, rights, version }: GrantCheckContext,
  network: NetworkNode['network'],
): Pick<Touch, 'holderId' | 'adds'>[] {
  const totals = state.holdings.count(network.vrfId, network)
  const holderIds = new Set([
    rights.userId,
    ...(version >= MOVE_QUOTA_VERSION ? totals.keys() : []),
  ])
  return [...holderIds].map(holderId => ({ holderId, adds: () => totals.get(holderId) ?? 0n }))
}

/**
 * A network comes to lie at the site. If the network around it has anything there, which would be adopted or be in the
 * way, that network is touched too. A live block around the site is neither.
 * @param replaced networks that make way for it
 */
function occupying(
  context: GrantCheckContext,
  { vrfId, cidr }: VrfCidr,
  replaced: readonly NetworkNode[] = [],
): Touch {
  const { space, rows } = context
  const span = spanOf(cidr)
  const { first, last } = span
  let { parent } = space.locate(vrfId, cidr)
  while (parent !== null && replaced.includes(parent)) parent = parent.parent
  const from = parent ?? space.outside.of(vrfId, cidr.family)
  const place = { vrfId, span }
  const size = { family: cidr.family, count: rangeSize(span) }
  const [claim] = from === null ? [] : rows.claimsIn(from.network.id, first, last, 1)
  const isInBlock =
    claim?.kind === 'block' && claim.status === 'allocated' && rangeContains(claim, span)
  const ranges = from?.ranges?.overlapping(span, 1) ?? []
  const gateway = parent && gatewayOf(parent.network)
  const changesParent =
    ranges.length > 0 || (gateway !== null && first <= gateway && gateway <= last)
  const reserved = reservationsAt(context, { node: parent, vrfId, cidr }, FORMER_GATEWAYS_MAX + 1)
  // A former gateway belongs to nobody. It is often left by the caller's own network, which must be able to return.
  const isReserved =
    reserved.length > FORMER_GATEWAYS_MAX || reserved.some(one => !one.isFormerGateway)
  const adopts = changesParent || isReserved || (claim !== undefined && !isInBlock)
  if (!adopts) return { places: [place], what: () => formatCidr(cidr), size }
  const creators = () => [
    ...(changesParent ? [from?.network.creatorId ?? null] : []),
    ...creatorsIn(context, from, { vrfId, cidr }),
  ]
  if (parent === null) return { places: [place], what: () => formatCidr(cidr), size, creators }
  // To a caller who lacks the site itself, the refusal must not tell that anything is there.
  const isOwnSite = context.rights.allows('manage', place)
  const what = () => `${isOwnSite ? 'the network around ' : ''}${formatCidr(cidr)}`
  return { places: [place, placeOfNetwork(parent.network)], what, size, creators }
}

function growing(context: GrantCheckContext, nodes: readonly NetworkNode[], cidr: Cidr): Touch {
  const vrfId = nodes[0]?.network.vrfId ?? 0
  return joined(withContents(context, nodes), occupying(context, { vrfId, cidr }, nodes))
}

/** The networks, and all that is directly in them. A refusal names the first. */
export function withContents(context: GrantCheckContext, nodes: readonly NetworkNode[]): Touch {
  const creatorsOf = (node: NetworkNode) => {
    const { network } = node
    return [
      network.creatorId,
      ...creatorsIn(context, node, { vrfId: network.vrfId, cidr: network }),
    ]
  }
  return {
    ...inNetwork(nodes[0] as NetworkNode),
    places: nodes.map(({ network }) => placeOfNetwork(network)),
    creators: () => nodes.flatMap(creatorsOf),
  }
}

/** Of the node's own claims and reservations at the site. @param node null or hidden: outside every network */
function creatorsIn(
  context: GrantCheckContext,
  node: NetworkNode | null,
  site: VrfCidr,
): readonly (number | null)[] {
  const { first, last } = networkRange(site.cidr)
  const left = Math.max(0, READS_MAX - readsSpent(context, 'creators'))
  const limit = context.version < PROMISE_VERSION ? 2 ** 31 : left + 1
  const claims = node === null ? [] : context.rows.claimGroups(node.network.id, first, last, limit)
  const holder = node?.network.isOutside ? null : node
  const reserved = reservationsAt(context, { node: holder, ...site }, limit)
  const count = claims.reduce((sum, group) => sum + group.count, reserved.length)
  spendReads(context, 'creators', count)
  // What was not read may be somebody else's.
  if (count >= limit) return [null]
  const held = reserved.filter(reservation => !isKept(reservation))
  return [...claims.map(({ creatorId }) => creatorId), ...held.map(({ holderId }) => holderId)]
}

/** One grant must allow both. A refusal names the second. */
export function joined(a: Touch, b: Touch): Touch {
  const creators = () => [...(a.creators?.() ?? []), ...(b.creators?.() ?? [])]
  return { ...b, places: [...a.places, ...b.places], creators }
}

/** Naming a VLAN needs `view` on its pool, unless the network is in it already. */
function vlanLink(
  context: GrantCheckContext,
  claimId: number | null = null,
  old: SubnetFacet | null = null,
): readonly Refused[] {
  if (claimId === null || vlanOf(context, old)?.claim.id === claimId) return []
  const vlan = vlanWithId(context, claimId)
  const isSeen = vlan !== null && sees(context, { poolId: vlan.pool.id })
  return isSeen ? [] : [invalid('vlan', claimId, 'is no VLAN that is allocated')]
}

/** A take-over names these places with the rights of whoever runs it, so their author needs the same now. */
export function wishedWire(
  context: GrantCheckContext,
  site: VrfCidr,
  set: CustomFieldChanges | undefined,
  old?: CustomFields,
): Touch[] {
  const isServable = site.vrfId === DEFAULT_VRF_ID && site.cidr.family === 4
  if (context.version < WISH_VERSION || !isServable) return []
  const before = wirePlacesIn(old)
  return wirePlacesIn(set)
    .filter(text => !before.includes(text))
    .flatMap(text => ofWishedPlace(context, text))
}

/** An import may name a network before it makes it. That takes what making it takes. */
function ofWishedPlace(context: GrantCheckContext, text: string): Touch[] {
  const cidr = parseWirePlace(text)
  if (cidr === null) return []
  const isPlanned =
    cidr.prefixLength < 32 && context.space.locate(DEFAULT_VRF_ID, cidr).exact === null
  const touches = ofWirePlace(context, text, isPlanned)
  if (isPlanned) touches.push(occupying(context, { vrfId: DEFAULT_VRF_ID, cidr }))
  return touches.map(touch => ({ ...touch, what: () => `${text}, to share its wire` }))
}
