// Decides where the contents of a network go when an undo removes it: into one of the former networks that replace it,
// or back to the network around it, from which they were adopted. A "claim" is an allocation, live or on hold.

import { isFailure } from '../../../lib/index.js'
import { placeOfNetwork } from '../../core/access/places.js'
import { ContentsReader } from '../../core/claims/contents-reader.js'
import { checkHoldersFree } from '../../core/claims/holders.js'
import { type Range, rangeText } from '../../core/claims/range.js'
import { checkRangeCount } from '../../core/claims/range-places.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { promisesIn } from '../../core/dhcp/dhcp-guards.js'
import { isDhcpLease } from '../../core/dhcp/leases.js'
import type { Allocation, Network } from '../../core/entities.js'
import type { Change } from '../../core/history/change.js'
import { claimText } from '../../core/history/images.js'
import type { ClaimStretch } from '../../core/ports.js'
import { oncePerCommand, READS_MAX, readsSpent, spendReads } from '../../core/read-budget.js'
import { TRANSACTION_ROWS_MAX } from '../../declarations/limits.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import {
  type AddressRange,
  networkRange,
  rangeContains,
  rangesOverlap,
  usableRange,
} from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { checkManages } from '../deletion/contents.js'
import { enclosingBlockStateOf } from '../networks/networks.js'
import { mayReserve } from '../networks/reshape-contents.js'

export type Removal = {
  readonly node: NetworkNode
  /** The networks that replace it, smallest first. One of them has its id, unless there are none. */
  readonly formers: readonly Network[]
  /** The log entry that is undone. */
  readonly revision: number
}

export type Placed<Item> = {
  readonly item: Item
  /** null stands for the network around, or for the space outside every network. */
  readonly home: Network | null
  /** The change with which the undone entry moved the item into the network, if it did. */
  readonly arrival: Change | undefined
}

export type Homes = {
  /** The network around. A node forgets its parent when it is removed. */
  readonly parent: NetworkNode | null
  /** The claims that stay in the former network with the same id, and so were not read. */
  readonly staying: readonly ClaimStretch[]
  readonly claims: readonly Placed<Allocation>[]
  readonly reservations: readonly Placed<Reservation>[]
  readonly ranges: readonly Placed<Range>[]
}

type Traits = {
  readonly span: AddressRange
  readonly text: string
  /** @param network null for the space outside every network */
  readonly fits: (network: Network | null) => boolean
  /** A block may lie around networks. */
  readonly isBlock?: boolean
  /** A hold that no DHCP client relies on goes to the network around, even if it did not come from there. */
  readonly passesOn?: boolean
}

/** Writes nothing. */
export function findHomes(context: CommandContext, removal: Removal): Homes | Refused {
  const { node } = removal
  const { staying, unsure, isComplete } = readClaims(context, removal)
  const claims = placeAll(context, removal, 'allocation', unsure, one => claimTraits(context, one))
  if (isFailure(claims)) return claims
  const { first, last } = node.range
  const reserved = new ContentsReader(context).reservationsIn(
    node.network.id,
    first,
    last,
    Math.min(node.reservations, READS_MAX),
  )
  const reservations = placeAll(context, removal, 'reservation', reserved, reservationTraits)
  if (isFailure(reservations)) return reservations
  const own = node.ranges?.overlapping(node.range) ?? []
  const ranges = placeAll(context, removal, 'range', own, rangeTraits)
  if (isFailure(ranges)) return ranges
  if (!isComplete || node.reservations > READS_MAX) {
    const rows = Math.max(node.liveClaims + node.reservations, TRANSACTION_ROWS_MAX + 1)
    return refuse({ code: 'too-many-rows', rows, rowsMax: TRANSACTION_ROWS_MAX })
  }
  const homes = { parent: node.parent, staying, claims, reservations, ranges }
  return checkRoomAround(context, node, homes) ?? homes
}

export function itemsFor<Item>(placed: readonly Placed<Item>[], home: Network | null): Item[] {
  return placed.filter(one => one.home === home).map(({ item }) => item)
}

/** What the running undo has written is not a later change. */
export function isNewer(
  context: CommandContext,
  row: { readonly revision: number },
  revision: number,
): boolean {
  return row.revision > revision && row.revision !== context.revision
}

export function isUsedByClient(context: CommandContext, claim: Allocation): boolean {
  return isDhcpLease(claim) || promisesIn(context, claim).length > 0
}

export function filledSince(network: Network, what: string): Refused {
  return refuse({ code: 'filled-since', container: formatCidr(network), what })
}

export function noWayBack(what: string): Refused {
  return refuse({ code: 'no-way-back', what })
}

/** The changes of an earlier log entry; none for any other number. */
export function changesOfEntry(context: CommandContext, revision: number): readonly Change[] {
  if (revision >= context.revision) return []
  return oncePerCommand(context, `changes of ${revision}`, () => context.rows.changesOf(revision))
}

function readClaims(
  context: CommandContext,
  { node, formers }: Removal,
): { staying: ClaimStretch[]; unsure: Allocation[]; isComplete: boolean } {
  const { id } = node.network
  const stretches: ClaimStretch[] = []
  let readsLeft = READS_MAX - readsSpent(context, 'contents')
  for (const stretch of context.rows.claimStretches(id)) {
    stretches.push(stretch)
    spendReads(context, 'contents', stretch.count)
    readsLeft -= stretch.count
    if (readsLeft < 0) break
  }
  const staying: ClaimStretch[] = []
  const unsure: Allocation[] = []
  const reader = new ContentsReader(context)
  for (const stretch of stretches) {
    const former = formers.find(one => rangesOverlap(networkRange(one), stretch))
    const stays = former?.id === id && rangeContains(usableRange(former), stretch)
    const limit = 2 * TRANSACTION_ROWS_MAX - unsure.length
    if (stays) staying.push(stretch)
    else unsure.push(...reader.claimsIn(id, stretch.first, stretch.last, limit))
    if (unsure.length === 2 * TRANSACTION_ROWS_MAX) return { staying, unsure, isComplete: false }
  }
  return { staying, unsure, isComplete: readsLeft >= 0 }
}

function claimTraits(context: CommandContext, claim: Allocation): Traits {
  return {
    span: claim,
    text: claimText(claim),
    fits: network =>
      network === null
        ? claim.kind === 'address' && !isUsedByClient(context, claim)
        : rangeContains(usableRange(network), claim),
    isBlock: claim.kind === 'block',
    passesOn: claim.status !== 'allocated' && !isUsedByClient(context, claim),
  }
}

function reservationTraits(reservation: Reservation): Traits {
  return {
    span: networkRange(reservation),
    text: reservationText(reservation),
    fits: network => network === null || mayReserve(network, reservation),
  }
}

function rangeTraits(range: Range): Traits {
  return {
    span: range,
    text: rangeText(range),
    fits: network =>
      network === null || (network.pool === null && rangeContains(networkRange(network), range)),
  }
}

function placeAll<Item extends { readonly id: number }>(
  context: CommandContext,
  removal: Removal,
  entity: Change['entity'],
  items: readonly Item[],
  traitsOf: (item: Item) => Traits,
): Placed<Item>[] | Refused {
  if (items.length === 0) return []
  const arrivals = new Map(
    changesOfEntry(context, removal.revision)
      .filter(one => one.action === `${entity}.moved`)
      .filter(({ after }) => after?.network_id === removal.node.network.id)
      .map(change => [change.entityId, change]),
  )
  const placed: Placed<Item>[] = []
  for (const item of items) {
    const arrival = arrivals.get(item.id)
    const found = homeOf(context, removal, traitsOf(item), arrival)
    if (isFailure(found)) return found
    placed.push({ item, home: found.home, arrival })
  }
  return placed
}

function homeOf(
  { space }: CommandContext,
  { node, formers }: Removal,
  { span, text, fits, isBlock, passesOn }: Traits,
  arrival: Change | undefined,
): { readonly home: Network | null } | Refused {
  const { network, parent } = node
  const formerId = arrival === undefined ? network.id : (arrival.before?.network_id ?? null)
  const liesAround = (one: Network): boolean =>
    isBlock === true && one.id !== formerId && rangeContains(span, networkRange(one))
  const touched = formers.filter(one => rangesOverlap(networkRange(one), span))
  if (touched.length > 0) {
    const home = touched.find(one => !liesAround(one))
    return home !== undefined && fits(home) ? { home } : noWayBack(text)
  }
  if (arrival === undefined && !passesOn) return filledSince(network, text)
  // In any other network than its former one, a host could get another site or tenant.
  const around = parent ?? space.outside.of(network.vrfId, network.family)
  const isFormerPlace = formerId === around?.network.id || (formerId === null && parent === null)
  const mayGo = (passesOn || isFormerPlace) && fits(parent?.network ?? null)
  return mayGo ? { home: null } : noWayBack(text)
}

/** Taking something from the network around needed a grant on it, and so does giving it back. */
function checkRoomAround(context: CommandContext, node: NetworkNode, homes: Homes): Refused | null {
  const { network, parent } = node
  const claims = itemsFor(homes.claims, null)
  const ranges = itemsFor(homes.ranges, null)
  const [text] = [
    ...claims.slice(0, 1).map(claimText),
    ...itemsFor(homes.reservations, null).slice(0, 1).map(reservationText),
    ...ranges.slice(0, 1).map(rangeText),
  ]
  if (text === undefined) return null
  if (enclosingBlockStateOf(context, node) !== 'none') return noWayBack(text)
  const around = parent ?? context.space.outside.of(network.vrfId, network.family)
  if (around === null) return null
  const isReturning = ({ home, arrival }: Placed<unknown>): boolean =>
    home === null && arrival !== undefined
  const returns = [...homes.claims, ...homes.reservations, ...homes.ranges].some(isReturning)
  const what = (): string => `the network around ${formatCidr(network)}`
  const ungranted = checkManages(context, () =>
    parent !== null && returns ? [{ places: [placeOfNetwork(parent.network)], what }] : [],
  )
  if (ungranted !== null) return ungranted
  for (const claim of claims.filter(({ status }) => status === 'allocated')) {
    const clash = checkHoldersFree(context, around.network.id, claim)
    if (clash !== null) return clash
  }
  return checkRangeCount(around.network, (around.ranges?.count ?? 0) + ranges.length)
}
