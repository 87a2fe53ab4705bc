// Undoes the deletion of networks or number pools, all or nothing. Every object gets its id, details and timestamps back.

import { isFailure } from '../../../lib/index.js'
import type { GrantCheckContext, Touch } from '../../core/access/touch.js'
import { type Moment, recordUndoneDeletion } from '../../core/catalogue/site-changes.js'
import { replaceAllocation } from '../../core/claims/allocation-changes.js'
import { restoredDetails, withNaming } from '../../core/claims/allocation-details.js'
import { holdersOf } from '../../core/claims/holder.js'
import { checkNoClash, heldNumber } from '../../core/claims/holders.js'
import { saveRange } from '../../core/claims/range-places.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { replaceReservation } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, type Refused, refuse } from '../../core/decision.js'
import { checkArrivingHost } from '../../core/dhcp/host-guards.js'
import { isDhcpLease } from '../../core/dhcp/leases.js'
import { checkNoLostLease } from '../../core/dhcp/unsure-ranges.js'
import { handleNewHostname } from '../../core/dns/answer-warnings.js'
import { decideArrival } from '../../core/dns/published-names.js'
import { type Allocation, Network, type NumberClaim, NumberPool } from '../../core/entities.js'
import { numberImage } from '../../core/history/images.js'
import { withNameAuthor } from '../../core/hosts/name-author.js'
import type { ClaimStretch } from '../../core/ports.js'
import { RESTORE_VERSION } from '../../declarations/command-versions.js'
import { TRANSACTION_ROWS_MAX } from '../../declarations/limits.js'
import { imageOf } from '../../declarations/record.js'
import { networkRange, rangeSize } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { formatNumber } from '../../space/numbers/number-format.js'
import { checkRestoredWire } from '../dhcp/scope-links.js'
import { adopt } from '../networks/adoption.js'
import { wishedWire } from '../networks/grants.js'
import type { Vlan } from '../networks/vlan-links.js'
import { numberTaken } from '../numbers/number-taken-refusal.js'
import { checkInRange } from '../numbers/pool-range.js'
import { checkNameFree } from '../pools/pools.js'
import { bringBack, bringBackAll } from '../restoring/bring-back.js'
import { grantCutsOf, returnGrants } from '../teams/grant-returns.js'
import { type Contents, checkManages, ofContents, ofSharedLink, ofVlan } from './contents.js'
import { changedSince, type Deleted, readDeleted } from './deleted.js'
import { resumedLease } from './leases.js'
import { takeLabelsBack } from './passed-labels.js'
import { planReturn } from './restore-checks.js'

/** Answers like a transaction, with one result for each network. */
export function undoDeletion(
  context: CommandContext,
  { revision }: Command<'deletion.undo'>,
): Decision {
  const deleted = readDeleted(context, revision)
  if (isFailure(deleted)) return deleted
  let refused = checkManages(context, () => [
    ...deleted.networks.map(ofContents),
    ...deleted.vlans.map(ofVlan),
  ])
  if (refused !== null) return refused
  context.trial?.expectToChangeHosts(deleted.networks)
  const restored = new Map<number, Network>()
  context.atomically(() => {
    refused = restoreDeleted(context, deleted, restored)
    return refused === null
  })
  if (refused !== null) return refused
  takeLabelsBack(context, deleted.passedLabels)
  if (deleted.hasGrantCuts) returnGrants(context, grantCutsOf(context, revision))
  if (context.version >= RESTORE_VERSION) recordUndoneDeletion(context, revision)
  const results = deleted.networks.map(
    ({ network }) => ({ type: 'network', network: restored.get(network.id) ?? network }) as const,
  )
  return answer({ type: 'transaction', results })
}

/** Inner networks come first, so that each network's free space is built once, around its children. */
export function restoreDeleted(
  context: CommandContext,
  deleted: Deleted,
  restored: Map<number, Network>,
): Refused | null {
  const { networks, vlans, vlanPools, revision } = deleted
  const restoreOne = (stored: Contents): Refused | null => {
    const contents = bringBackContents(context, stored, { revision })
    if (isFailure(contents)) return contents
    restored.set(contents.network.id, contents.network)
    return restoreNetwork(context, contents, deleted)
  }
  return (
    untilRefused(context, vlanPools, pool => restoreVlanPool(context, pool, { revision })) ??
    untilRefused(context, vlans, vlan => restoreVlan(context, vlan, { revision })) ??
    untilRefused(context, networks.toReversed(), restoreOne) ??
    checkRestoredTree(context, deleted) ??
    untilRefused(context, networks, contents => restoreLeases(context, contents, deleted))
  )
}

function untilRefused<Item>(
  context: CommandContext,
  items: Iterable<Item>,
  apply: (item: Item) => Refused | null,
): Refused | null {
  for (const item of items) {
    const refused = apply(item)
    if (refused !== null) return refused
    const rows = context.changesMade
    if (rows > TRANSACTION_ROWS_MAX)
      return refuse({ code: 'too-many-rows', rows, rowsMax: TRANSACTION_ROWS_MAX })
  }
  return null
}

/** Hosts and reservations follow one by one, because their audit log entries need both forms. */
function bringBackContents(
  context: CommandContext,
  stored: Contents,
  since: Moment,
): Contents | Refused {
  const network = bringBack(context, 'network', stored.network, since)
  if (isFailure(network)) return network
  const ranges = bringBackAll(context, 'range', stored.ranges, since)
  return isFailure(ranges) ? ranges : { ...stored, network, ranges }
}

function restoreVlanPool(
  context: CommandContext,
  stored: NumberPool,
  since: Moment,
): Refused | null {
  const { rows, numbers, rights } = context
  const pool = bringBack(context, 'number-pool', stored, since)
  if (isFailure(pool)) return pool
  if (rights !== null)
    return refuse({ code: 'not-permitted', permission: 'update', userId: rights.userId })
  const namesake = numbers.poolNamed(pool.name)
  if (namesake !== null)
    return refuse({ code: 'pool-exists', kind: 'number', pool: pool.name, id: namesake.id })
  // The numbers of a large deleted pool are released in the background.
  if (rows.numberClaims(pool.id, 1).length > 0) return changedSince(pool.name)
  rows.numberPools.save(pool)
  numbers.addPool(pool)
  context.record('number-pool.created', 'number-pool', pool.id, null, imageOf(NumberPool, pool))
  return null
}

function restoreVlan(
  context: CommandContext,
  { claim, pool }: Vlan,
  since: Moment,
): Refused | null {
  const { rows, numbers, revision } = context
  const outside = checkInRange(pool, claim.value)
  if (outside !== null) return outside
  const holderPoolId = numbers.holder(pool, claim.value, context.version)
  const text = formatNumber(pool, claim.value)
  if (holderPoolId !== null)
    return numberTaken(context, pool, { number: claim.value, holderPoolId, text }, null)
  for (const name of holdersOf(claim)) {
    const other = heldNumber(context, pool.id, name)
    if (other !== null)
      return refuse({ code: 'holder-taken', name, value: formatNumber(pool, other.value) })
  }
  const back = bringBack(context, 'number', claim, since)
  if (isFailure(back)) return back
  const live: NumberClaim = { ...back, status: 'allocated', releasedMs: null, revision }
  rows.updateNumberClaim(live)
  numbers.claim(pool, claim.value)
  const images = [numberImage(claim, pool), numberImage(live, pool)] as const
  context.record('number.allocated', 'number', claim.id, ...images)
  return null
}

function restoreNetwork(
  context: CommandContext,
  contents: Contents,
  deleted: Deleted,
): Refused | null {
  const { network, allocations, holds, reservations } = contents
  const { id, pool } = network
  const adoption =
    checkManages(context, guarded => ofQuotas(guarded, contents, deleted)) ??
    (pool && checkNameFree(context, pool.name)) ??
    planReturn(context, contents, deleted)
  if (isFailure(adoption)) return adoption
  context.rows.networks.save(network)
  const withoutPool = imageOf(Network, { ...network, pool: null })
  context.record('network.created', 'network', id, null, withoutPool)
  if (pool !== null)
    context.record('pool.created', 'network', id, withoutPool, imageOf(Network, network))
  const stretches = [
    ...allocations.map(one => stretchOf(one, 'allocated')),
    ...holds.map(one => stretchOf(one, one.status)),
  ]
  adopt(context, network, adoption, { stretches, reservations, ranges: [] })
  const node = context.space.node(id) as NetworkNode
  if (pool !== null) context.space.initStrategy(node, [])
  // The holds count against their creators' limits again, although their rows do not change.
  context.state.holdings.networkDeleted(network)
  for (const range of contents.ranges) saveRange(context, 'range.created', node, null, range)
  for (const reservation of reservations) {
    const refused = restoreReservation(context, reservation, deleted)
    if (refused !== null) return refused
  }
  return untilRefused(context, staticsOf(contents), one => restoreHost(context, node, one, deleted))
}

function stretchOf(
  { networkId, first, last, kind }: Allocation,
  status: Allocation['status'],
): ClaimStretch {
  return { networkId, first, last, kind, status, count: 1 }
}

/**
 * Leases return last. Their names then yield to those of the other hosts, and a static address is not refused because
 * of leases with its MAC that were deleted together with it.
 */
function restoreLeases(
  context: CommandContext,
  { network, allocations }: Contents,
  deleted: Deleted,
): Refused | null {
  const node = context.space.node(network.id) as NetworkNode
  return untilRefused(
    context,
    allocations.filter(isDhcpLease),
    lease =>
      checkArrivingHost(context, node, lease, lease) ?? restoreHost(context, node, lease, deleted),
  )
}

function staticsOf({ allocations }: Contents): readonly Allocation[] {
  return allocations.filter(one => !isDhcpLease(one))
}

/**
 * Restored addresses count against `addresses_max` again, for the user whose they are. A caller who takes back her own
 * deletion is limited only by her own total, or she could not repair her mistake in a network that others use.
 */
function ofQuotas(context: GrantCheckContext, contents: Contents, deleted: Deleted): Touch[] {
  const { allocations, holds, reservations } = contents
  const { userId } = context.rights
  const countsOthers = context.version >= RESTORE_VERSION && deleted.userId !== userId
  const totals = new Map<number | null, bigint>([[userId, 0n]])
  const add = (holderId: number | null, size: bigint): void => {
    if (holderId === userId || countsOthers)
      totals.set(holderId, (totals.get(holderId) ?? 0n) + size)
  }
  for (const one of [...allocations, ...holds]) add(one.creatorId ?? null, rangeSize(one))
  for (const one of reservations) add(one.holderId, rangeSize(networkRange(one)))
  return [...totals].map(([holderId, total]) => ({
    ...ofContents(contents),
    holderId,
    adds: () => total,
  }))
}

/** A reservation whose expiry time has passed meanwhile is expired by the next `expire` command. */
export function restoreReservation(
  context: CommandContext,
  ended: Reservation,
  { revision }: Pick<Deleted, 'revision'>,
  networkId = ended.networkId,
): Refused | null {
  const back = bringBack(context, 'reservation', ended, { revision })
  if (isFailure(back)) return back
  replaceReservation(context, 'reservation.created', ended, {
    ...back,
    networkId,
    status: 'active',
    endedMs: null,
    cancelReason: null,
    isHidden: false,
    revision: context.revision,
  })
  return null
}

/** The network's free space must already have the addresses marked as taken. */
function restoreHost(
  context: CommandContext,
  node: NetworkNode,
  ended: Allocation,
  { idsWithoutDetails, revision }: Deleted,
): Refused | null {
  const back = bringBack(context, 'allocation', ended, { revision })
  if (isFailure(back)) return back
  const revived: Allocation = {
    ...back,
    details: idsWithoutDetails.has(ended.id) ? null : restoredDetails(ended.details),
    status: 'allocated',
    releasedMs: null,
    heldUntilMs: null,
    revision: context.revision,
  }
  const live = isDhcpLease(revived) ? resumedLease(context, revived) : revived
  const publication = checkNoLostLease(context, node, live) ?? decideArrival(context, live)
  if (isFailure(publication)) return publication
  const restored = withNameAuthor(context, withNaming(live, publication), ended)
  handleNewHostname(context, replaceAllocation(context, 'allocation.restored', ended, restored))
  return null
}

/** These checks depend on the final nesting of the networks, and on which DHCP scope serves each. */
function checkRestoredTree(context: CommandContext, { networks }: Deleted): Refused | null {
  const nodeOf = ({ network }: Contents): NetworkNode =>
    context.space.node(network.id) as NetworkNode
  const parents = new Set(networks.map(nodeOf).flatMap(node => [node, node.parent ?? node]))
  const checkHolders = ({ children }: NetworkNode): Refused | null =>
    checkNoClash(children.map(({ network }) => network))
  const checkDhcp = (contents: Contents): Refused | null =>
    checkManages(context, guarded => [
      ...ofSharedLink(guarded, contents.network),
      ...ofWishedLink(guarded, contents.network),
    ]) ??
    checkRestoredWire(context, contents.network) ??
    untilRefused(context, staticsOf(contents), host =>
      checkArrivingHost(context, nodeOf(contents), host, host),
    )
  return untilRefused(context, parents, checkHolders) ?? untilRefused(context, networks, checkDhcp)
}

/** The places that a custom field names, for the DHCP scope that may one day take the network over. */
function ofWishedLink(context: GrantCheckContext, network: Network): readonly Touch[] {
  if (context.version < RESTORE_VERSION) return []
  return wishedWire(context, { vrfId: network.vrfId, cidr: network }, network.subnet?.customFields)
}
