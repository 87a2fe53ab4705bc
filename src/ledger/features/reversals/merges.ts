// Takes back a merge. The former networks return with their ids and fields, and each gets the contents in its range,
// including those that have been added since.

import { isFailure } from '../../../lib/index.js'
import { checkRevision } from '../../core/checks.js'
import { checkNoClash } from '../../core/claims/holders.js'
import { rangeText } from '../../core/claims/range.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import { checkNoLeasesOrPromises } from '../../core/dhcp/dhcp-guards.js'
import { dhcpOf } from '../../core/dhcp/scope.js'
import { Network } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import type { Image } from '../../declarations/image.js'
import { imageOf } from '../../declarations/record.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { cidrContains, networkRange, rangeContains } from '../../space/address/range.js'
import { labelValueOf } from '../../space/networks/labels.js'
import { gatewayOf, type NetworkNode } from '../../space/networks/network-node.js'
import { labelKeys } from '../../space/networks/tag-forms.js'
import { networkOf } from '../deletion/deleted.js'
import { networkFromImage } from '../deletion/from-images.js'
import { adopt } from '../networks/adoption.js'
import { isSameLabel } from '../networks/kept-labels.js'
import { subtreeOf } from '../networks/network-reshaping.js'
import { enclosingBlockStateOf } from '../networks/networks.js'
import { bringBackAll } from '../restoring/bring-back.js'
import { planGrantCuts, writeGrantCuts } from '../teams/grant-cuts.js'
import {
  changesOfEntry,
  filledSince,
  findHomes,
  type Homes,
  isNewer,
  isUsedByClient,
  itemsFor,
  noWayBack,
  type Removal,
} from './homes.js'
import { mergeIn } from './merged.js'
import {
  giveBackToParent,
  moveClaimsAndRanges,
  moveReservations,
  writeOrRollBack,
} from './moving-back.js'

/** Answers with the network that keeps its id. */
export function undoMerge(context: CommandContext, command: Command<'merge.undo'>): Decision {
  const { id, revision } = command
  const node = context.space.node(id)
  if (node === null) return refuse({ code: 'network-not-found', id })
  const formers =
    checkRevision(command.ifRevision, node.network.revision) ??
    readFormers(context, node.network, revision)
  if (isFailure(formers)) return formers
  const removal = { node, formers, revision }
  const homes = checkChildren(context, removal) ?? findHomes(context, removal)
  if (isFailure(homes)) return homes
  const cuts =
    checkFormersFit(context, removal, homes) ??
    checkClients(context, removal, homes) ??
    planGrantCuts(context, { nodes: [node], successors: formers })
  if (isFailure(cuts)) return cuts
  const checkLabels = watchLabels(context, removal, homes)
  const refused = writeOrRollBack(context, () => {
    writeGrantCuts(context, cuts)
    writeFormers(context, removal, homes)
    return checkLabels() ?? checkHolders(context, formers)
  })
  const network = formers.find(one => one.id === id) as Network
  return refused ?? answer({ type: 'network', network })
}

/** @returns the networks as they must be written now, smallest first */
function readFormers(
  context: CommandContext,
  merged: Network,
  revision: number,
): readonly Network[] | Refused {
  const changes = changesOfEntry(context, revision)
  const merge = changes[0]?.n === 0 ? mergeIn(changes) : null
  if (merge?.id !== merged.id)
    return invalid('revision', revision, 'did not merge networks into this one')
  const own = (image: Image) =>
    changes.filter(({ entity, entityId }) => entity === 'network' && entityId === image.id)
  const stored = merge.formers.map(image => {
    const { dhcp, ...network } =
      image.id === merged.id ? formerSelf(context, merged, image) : networkOf(context, own(image))
    // The history does not have every field of a scope.
    return dhcp === undefined || merged.dhcp === undefined
      ? network
      : { ...network, dhcp: merged.dhcp }
  })
  const hasLostScope = merged.dhcp !== undefined && stored.every(one => !('dhcp' in one))
  const isInTheWay = (one: Network): boolean =>
    one.vrfId !== merged.vrfId ||
    !cidrContains(merged, one) ||
    (one.id !== merged.id && context.space.node(one.id) !== null)
  if (merged.pool !== null || hasLostScope || stored.some(isInTheWay))
    return noWayBack(formatCidr(merged))
  stored.sort((a, b) => b.prefixLength - a.prefixLength || Number(b.first - a.first))
  return bringBackAll(context, 'absorbed-network', stored, { revision })
}

/** The network has kept what its image leaves out. */
function formerSelf({ revision }: CommandContext, merged: Network, image: Image): Network {
  const fields = (image.custom_fields ?? {}) as object
  const hasPlainVlanField = merged.subnet?.vlanClaimId === 0 && 'vlan' in fields
  const whole = hasPlainVlanField ? { vlan_claim_id: 0, ...image } : image
  return { ...networkFromImage(whole, revision, merged.creatorId), region: merged.region }
}

function checkChildren(context: CommandContext, removal: Removal): Refused | null {
  const { node, formers, revision } = removal
  for (const { network: child, range } of node.children) {
    const around = formers.find(one => cidrContains(one, child))
    const gateway = around === undefined ? null : gatewayOf(around)
    const hasGateway = gateway !== null && rangeContains(range, { first: gateway, last: gateway })
    if (hasGateway || formers.some(one => cidrContains(child, one)))
      return noWayBack(formatCidr(child))
    if (around === undefined && isNewer(context, child, revision))
      return filledSince(node.network, formatCidr(child))
  }
  return null
}

/** No network can lie in a block on hold, and no gateway can be reserved. */
function checkFormersFit(
  context: CommandContext,
  { node, formers }: Removal,
  homes: Homes,
): Refused | null {
  if (enclosingBlockStateOf(context, node) === 'held') return noWayBack(formatCidr(node.network))
  for (const former of formers) {
    const hold = homes.claims.find(
      ({ item, home }) =>
        item.status !== 'allocated' &&
        (home?.prefixLength ?? 0) < former.prefixLength &&
        rangeContains(item, networkRange(former)),
    )
    if (hold !== undefined) return noWayBack(claimText(hold.item))
    const gateway = gatewayOf(former)
    const reservation = itemsFor(homes.reservations, former).find(
      one =>
        gateway !== null && rangeContains(networkRange(one), { first: gateway, last: gateway }),
    )
    if (reservation !== undefined) return noWayBack(reservationText(reservation))
  }
  return null
}

/** The scope returns to one of the networks, and must keep its ranges and its clients. */
function checkClients(
  context: CommandContext,
  { node, formers }: Removal,
  homes: Homes,
): Refused | null {
  const scoped = formers.find(({ dhcp }) => dhcp !== undefined)
  if (scoped === undefined) return null
  const rangeIds = dhcpOf(scoped)?.rangeIds ?? []
  const range = homes.ranges.find(({ item, home }) => home !== scoped && rangeIds.includes(item.id))
  if (range !== undefined) return noWayBack(rangeText(range.item))
  const isLeftOut = (network: Network | null): boolean =>
    network === null || !cidrContains(scoped, network)
  const client = homes.claims.find(
    ({ item, home }) => isLeftOut(home) && isUsedByClient(context, item),
  )
  if (client !== undefined) return noWayBack(claimText(client.item))
  const inner = node.children.filter(({ network }) => isLeftOut(network)).flatMap(subtreeOf)
  return inner.map(one => checkNoLeasesOrPromises(context, one)).find(Boolean) ?? null
}

/**
 * What has been added since the merge must keep its tenant, site and role. Merged networks have the same labels, but a
 * deleted network and its parent may not.
 * @returns the check to call once the former networks are back
 */
function watchLabels(
  context: CommandContext,
  { node, formers, revision }: Removal,
  homes: Homes,
): () => Refused | null {
  const labels = labelKeys.map(key => ({ key, value: labelValueOf(node, key) }))
  const children = node.children.map(({ network }) => network)
  const newerIn = (former: Network): string[] => [
    ...homes.claims
      .filter(({ item, home, arrival }) => home === former && !arrival && !item.releasedMs)
      .map(({ item }) => claimText(item)),
    ...children
      .filter(child => isNewer(context, child, revision) && cidrContains(former, child))
      .map(formatCidr),
  ]
  return () => {
    for (const former of formers) {
      const restored = context.space.node(former.id) as NetworkNode
      const isSame = labels.every(({ key, value }) =>
        isSameLabel(context, key, value, labelValueOf(restored, key)),
      )
      const [what] = isSame ? [] : newerIn(former)
      if (what !== undefined) return noWayBack(what)
    }
    return null
  }
}

function checkHolders({ space }: CommandContext, formers: readonly Network[]): Refused | null {
  const parents = new Set(formers.flatMap(({ id }) => space.node(id)?.parent ?? []))
  const clashes = [...parents].map(({ children }) => checkNoClash(children.map(one => one.network)))
  return clashes.find(Boolean) ?? null
}

function writeFormers(context: CommandContext, { node, formers }: Removal, homes: Homes): void {
  const { rows, space } = context
  const merged = node.network
  const outerEnclosure = enclosingBlockStateOf(context, node)
  space.removeNetwork(node, outerEnclosure)
  rows.scans.delete(merged.id)
  context.state.holdings.networkDeleted(merged)
  for (const former of formers.toReversed()) {
    const isSelf = former.id === merged.id
    const outer = formers.find(one => one !== former && cidrContains(one, former))
    const isInBlock =
      outer === undefined
        ? outerEnclosure === 'live'
        : itemsFor(homes.claims, outer).some(claim => rangeContains(claim, networkRange(former)))
    rows.networks.save(former)
    const before = isSelf ? imageOf(Network, merged) : null
    const action = isSelf ? 'network.updated' : 'network.created'
    context.record(action, 'network', former.id, before, imageOf(Network, former))
    const claims = itemsFor(homes.claims, former).map(claim => ({ ...claim, count: 1 }))
    const inherited = {
      stretches: [...(isSelf ? homes.staying : []), ...claims],
      reservations: itemsFor(homes.reservations, former),
      ranges: [],
    }
    const enclosure = isInBlock ? 'live' : 'none'
    adopt(context, former, { moved: [], reservations: [], ranges: [], enclosure }, inherited)
    moveReservations(context, homes, former)
    const to = space.node(former.id) as NetworkNode
    moveClaimsAndRanges(context, { from: merged, to }, homes, former)
  }
  moveReservations(context, homes, null)
  giveBackToParent(context, merged, homes)
}
