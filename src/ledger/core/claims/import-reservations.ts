// An address that an imported file only mentions is "kept": it has a reservation of nobody's, so that no automatic choice
// takes it. That reservation gives way to whatever names the address, or needs its place. For ranges, see
// kept-in-range.ts. A former gateway is kept in the same way.

import { formatCidr } from '../../space/address/cidr-text.js'
import { addressBits } from '../../space/address/family.js'
import { type AddressRange, usableRange } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused } from '../decision.js'
import type { MentionedAs, Reservation } from './reservation.js'
import { endReservationAsCancelled, reserve } from './reservation-life.js'

/** A network with so many reservations gets no more kept ones, as one command must be able to end them all. */
export const KEPT_PER_NETWORK_MAX = 3000

type KeptFacts = Pick<Reservation, 'holder' | 'reason' | 'discovered'> & {
  readonly mentionedAs?: MentionedAs | undefined
  readonly isFormerGateway?: boolean | undefined
  /** The source whose listing has the address in a row that it could not import. */
  readonly sourceId?: number | undefined
}

export const isKept = (reservation: Reservation): boolean => reservation.isKept === true

/** The holder of the addresses that this import keeps. No username has a blank. */
export const keeperOf = (importUid: string): string => `import ${importUid}`

/** In address order. */
export function keptIn(
  { rows }: Pick<CommandContext, 'rows'>,
  node: NetworkNode,
  { first, last }: AddressRange,
): Reservation[] {
  if (node.reservations === 0) return []
  return rows.reservationsIn(node.network.id, first, last, KEPT_PER_NETWORK_MAX).filter(isKept)
}

/** @param kept those of the range, in address order @returns its lowest address that is neither free nor kept */
export function lowestTaken(
  { space }: NetworkNode,
  range: AddressRange,
  kept: readonly Reservation[],
): bigint | null {
  let { first } = range
  for (const end of [...kept.map(reservation => reservation.first), range.last + 1n]) {
    if (first < end && !space.isFree(first, end - 1n)) {
      const [free] = space.intervals(first, 1)
      const beginsFree = free !== undefined && free.first <= first
      return beginsFree ? free.last + 1n : first
    }
    first = end + 1n
  }
  return null
}

export function endKept(context: CommandContext, kept: readonly Reservation[] = []): void {
  for (const reservation of kept)
    endReservationAsCancelled(context, reservation, 'displaced', 'Its place was needed.')
}

/**
 * Reserves a free address for nobody.
 * @returns null if it is not free, so that it needs no keeping
 */
export function keep(
  context: CommandContext,
  node: NetworkNode,
  address: bigint,
  { holder, reason, discovered, mentionedAs, isFormerGateway, sourceId }: KeptFacts,
): Reservation | Refused | null {
  if (!isFreeForHost(node, address)) return null
  const { network } = node
  const isImported = !discovered && !isFormerGateway
  if (isImported && node.reservations >= KEPT_PER_NETWORK_MAX) {
    const why = `has ${KEPT_PER_NETWORK_MAX} reservations, so no more addresses are kept there`
    return invalid('network', formatCidr(network), why)
  }
  const { vrfId, family } = network
  const cidr = { family, first: address, prefixLength: addressBits(family) }
  const kind = discovered
    ? { discovered }
    : {
        isKept: true,
        ...(mentionedAs && { mentionedAs }),
        ...(isFormerGateway && { isFormerGateway }),
      }
  const uid = isFormerGateway ? uidFromNextId(context) : uidFromHistory(context)
  const facts = { uid, reason, expiresMs: null, ...kind, ...(sourceId && { sourceId }) }
  const origin = { actor: holder, clientAddress: null, userAgent: null }
  return reserve(context, { node, vrfId, cidr }, facts, origin)
}

/** A pool's free space also has its first and last address. */
function isFreeForHost({ network, space }: NetworkNode, address: bigint): boolean {
  const { first, last } = usableRange(network)
  return first <= address && address <= last && space.isFree(address, address)
}

/** Every node must make the same UUID, so it is the place of the next change in history. */
function uidFromHistory({ changesMade, revision }: CommandContext): string {
  return `${hex(changesMade, 8)}-0000-4000-8000-${hex(revision, 12)}`
}

/** Unlike the place in history, the id does not depend on how many other things a merge has moved. */
export function uidFromNextId({ rows }: CommandContext): string {
  return `00000000-0001-4000-8000-${hex(rows.lastId('reservation') + 1, 12)}`
}

function hex(value: number, digits: number): string {
  return value.toString(16).padStart(digits, '0')
}
