// Creates, moves and ends reservations, updating their rows, the address space and the history. Callers validate first.
// `noteExpiryChange` reports each changed expiry time (an "end") to the code that shifts such times after a clock correction.

import { assert } from '../../../lib/index.js'
import { imageOf } from '../../declarations/record.js'
import type { ChangeAction } from '../../features/kinds.js'
import { type Cidr, isSingleAddress, networkRange } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation, Origin } from '../entities.js'
import { type EndCause, requireMayEnd } from './ending.js'
import { noteExpiryChange } from './expiry-shift.js'
import { Reservation } from './reservation.js'
import { marksOf, type SourceMarks } from './source-marks.js'

/** The client-supplied fields. */
export type ReservationFacts = Pick<Reservation, 'uid' | 'reason' | 'expiresMs'> &
  Partial<
    Pick<
      Reservation,
      'details' | 'discovered' | 'isKept' | 'mentionedAs' | 'isCloud' | 'isFormerGateway'
    >
  > &
  SourceMarks

/** A reservation's final status, with the allocation or network it was converted to, or why it was cancelled. */
export type ReservationEnding = Partial<
  Pick<Reservation, 'allocationId' | 'madeNetworkId' | 'cancelReason'>
> & {
  readonly status: Exclude<Reservation['status'], 'active'>
}

/** Page size for reading the reserved addresses in a CIDR. */
const ADDRESSES_PER_PAGE = 1000

/** @param place its `node` is the most specific containing network, or null */
export function reserve(
  context: CommandContext,
  place: { readonly node: NetworkNode | null; readonly vrfId: number; readonly cidr: Cidr },
  {
    uid,
    reason,
    expiresMs,
    details = null,
    discovered = false,
    isKept,
    mentionedAs,
    isCloud,
    isFormerGateway,
    ...marks
  }: ReservationFacts,
  holder: Origin = context.origin,
): Reservation {
  const { rows, timeMs, revision } = context
  const { node, vrfId, cidr } = place
  const reservation: Reservation = {
    id: rows.nextId('reservation'),
    uid,
    networkId: node?.network.id ?? null,
    vrfId,
    family: cidr.family,
    first: cidr.first,
    prefixLength: cidr.prefixLength,
    reason,
    holder: holder.actor,
    holderId: holder.userId ?? null,
    status: 'active',
    createdMs: timeMs,
    expiresMs,
    endedMs: null,
    allocationId: null,
    madeNetworkId: null,
    cancelReason: null,
    isHidden: false,
    revision,
    details,
    discovered,
    ...(isKept && { isKept }),
    ...(mentionedAs && { mentionedAs }),
    ...marksOf(marks),
    ...(isCloud && { isCloud }),
    ...(isFormerGateway && { isFormerGateway }),
  }
  rows.insertReservation(reservation)
  context.state.holdings.reservationChanged(null, reservation)
  context.hostChanges?.reservationChanged(null, reservation)
  const expiry = { kind: 'reservation', id: reservation.id } as const
  noteExpiryChange(context, expiry, { before: null, after: expiresMs })
  if (node !== null) context.space.reserve(node, networkRange(cidr))
  const after = imageOf(Reservation, reservation)
  context.record('reservation.created', 'reservation', reservation.id, null, after)
  return reservation
}

/** Frees the addresses for reuse or conversion, except those that have their own reservation. */
export function freeReserved(context: CommandContext, reservation: Reservation): void {
  const { id, networkId } = reservation
  if (networkId === null) return
  const node = context.space.node(networkId)
  assert(node !== null, `active reservation ${id} lies in no network`)
  const within = isSingleAddress(reservation) ? [] : addressesIn(context, networkId, reservation)
  context.space.endReservation(node, networkRange(reservation), within)
}

/** Call `freeReserved` first. @returns the updated reservation */
export function endReservation(
  context: CommandContext,
  reservation: Reservation,
  end: ReservationEnding,
  cause: EndCause,
): Reservation {
  requireMayEnd(context, { reservation }, cause)
  const { timeMs: endedMs, revision } = context
  const after = { ...reservation, ...end, endedMs, revision }
  if (reservation.discovered || reservation.isKept)
    context.taken?.push({ kind: 'reservation', id: reservation.id })
  return replaceReservation(context, `reservation.${end.status}`, reservation, after)
}

/** Gives the reservation's address to the allocation that `take` makes. Without a reservation, just calls `take`. */
export function converting(
  context: CommandContext,
  reservation: Reservation | null,
  take: () => Allocation,
): Allocation {
  if (reservation === null) return take()
  freeReserved(context, reservation)
  const allocation = take()
  endReservation(
    context,
    reservation,
    { status: 'converted', allocationId: allocation.id },
    'converted',
  )
  return allocation
}

/** For a reservation of nobody's whose address turns out to be the router's. */
export function giveWayToGateway(context: CommandContext, reservation: Reservation): void {
  freeReserved(context, reservation)
  endReservation(
    context,
    reservation,
    { status: 'cancelled', cancelReason: 'It is the gateway.' },
    'displaced',
  )
}

/** The target network's free space must already have the addresses marked as taken. */
export function moveReservation(
  context: CommandContext,
  reservation: Reservation,
  networkId: number | null,
): void {
  const { revision } = context
  const after = { ...reservation, networkId, revision }
  replaceReservation(context, 'reservation.moved', reservation, after)
}

/** @returns `after` */
export function replaceReservation(
  context: CommandContext,
  action: ChangeAction,
  before: Reservation,
  after: Reservation,
): Reservation {
  context.rows.updateReservation(after)
  context.state.holdings.reservationChanged(before, after)
  context.hostChanges?.reservationChanged(before, after)
  const expiry = { kind: 'reservation', id: after.id } as const
  noteExpiryChange(context, expiry, { before: pendingExpiry(before), after: pendingExpiry(after) })
  const images = [imageOf(Reservation, before), imageOf(Reservation, after)] as const
  context.record(action, 'reservation', after.id, ...images)
  return after
}

function pendingExpiry({ status, expiresMs }: Reservation): number | null {
  return status === 'active' ? expiresMs : null
}

/** The individually reserved addresses in a reserved CIDR, in order. */
function addressesIn({ rows }: CommandContext, networkId: number, cidr: Cidr): bigint[] {
  const { first, last } = networkRange(cidr)
  const addresses: bigint[] = []
  for (let from = first; ;) {
    const page = rows.reservationsIn(networkId, from, last, ADDRESSES_PER_PAGE)
    addresses.push(...page.filter(isSingleAddress).map(reservation => reservation.first))
    const lastRow = page.at(-1)
    if (lastRow === undefined || page.length < ADDRESSES_PER_PAGE || lastRow.first === last)
      return addresses
    from = lastRow.first + 1n
  }
}

/** Cancels without checking the holder. @returns the updated reservation */
export function endReservationAsCancelled(
  context: CommandContext,
  reservation: Reservation,
  cause: EndCause,
  cancelReason: string | null,
): Reservation {
  freeReserved(context, reservation)
  return endReservation(context, reservation, { status: 'cancelled', cancelReason }, cause)
}
