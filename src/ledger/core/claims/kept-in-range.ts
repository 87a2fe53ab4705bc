// Decides which import reservations survive when a range or DHCP pool covers them. A single address is probably a
// device's, so it stays reserved. A mentioned range ends only if it describes the very range that is being created, that
// is, if it has most of that range's addresses.

import { ENDING_VERSION, MENTION_ORIGIN_VERSION } from '../../declarations/command-versions.js'
import { formatAddress } from '../../space/address/address-text.js'
import type { Family } from '../../space/address/family.js'
import { type AddressRange, rangeSize } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import type { CommandContext } from '../command-context.js'
import { endKept, keptIn } from './import-reservations.js'
import { rangeText } from './range.js'
import type { Reservation } from './reservation.js'

const SPANS_NAMED_MAX = 20

type NamedAddresses = { readonly addresses: string; readonly count: number }

export type KeptWarning =
  | ({ readonly code: 'import-reservations-stay' } & NamedAddresses)
  | ({ readonly code: 'import-reservations-ended' } & NamedAddresses)

export type KeptInRange = {
  readonly staying: readonly Reservation[]
  readonly ending: readonly Reservation[]
}

type KeptSpan = { readonly family: Family; readonly first: bigint; last: bigint }

/**
 * If the origin of a reservation was not recorded, it counts as part of a range when the same import also reserved an
 * adjacent address, even one just outside `range`.
 * @param read returns the network's import reservations between two addresses, in address order
 */
export function splitKept(
  network: AddressRange,
  range: AddressRange,
  read: (within: AddressRange) => readonly Reservation[],
  version: number,
): KeptInRange {
  const nearby = read({
    first: range.first > network.first ? range.first - 1n : range.first,
    last: range.last < network.last ? range.last + 1n : range.last,
  })
  const holders = new Map(nearby.map(({ first, holder }) => [first, holder]))
  const isSingle = ({ first, holder, mentionedAs }: Reservation): boolean =>
    mentionedAs === undefined
      ? holders.get(first - 1n) !== holder && holders.get(first + 1n) !== holder
      : mentionedAs === 'address'
  const inside = nearby.filter(one => isIn(range, one))
  const ending = inside.filter(one => !isSingle(one))
  const isAnotherRange = version >= ENDING_VERSION && 2n * BigInt(ending.length) <= rangeSize(range)
  return isAnotherRange
    ? { staying: inside, ending: [] }
    : { staying: inside.filter(isSingle), ending }
}

/** @param old the previous ends of a range that grows; the reservations between them are left alone */
export function makeRoomForRange(
  context: CommandContext,
  node: NetworkNode,
  ends: AddressRange,
  old: AddressRange | null,
): void {
  const read = (within: AddressRange): Reservation[] => keptIn(context, node, within)
  const isGained = (one: Reservation): boolean => old === null || !isIn(old, one)
  const { staying, ending }: KeptInRange =
    context.version < MENTION_ORIGIN_VERSION
      ? { staying: [], ending: read(ends) }
      : splitKept(node.range, ends, read, context.version)
  warnOfKept(context, 'import-reservations-stay', staying.filter(isGained))
  endKeptWithWarning(context, ending.filter(isGained))
}

export function endKeptWithWarning(context: CommandContext, kept: readonly Reservation[]): void {
  endKept(context, kept)
  warnOfKept(context, 'import-reservations-ended', kept)
}

function warnOfKept(
  context: CommandContext,
  code: KeptWarning['code'],
  kept: readonly Reservation[],
): void {
  if (context.version < MENTION_ORIGIN_VERSION || kept.length === 0) return
  context.warn({ code, addresses: keptAddressesText(kept), count: kept.length })
}

/** Joins consecutive addresses. @param kept in address order */
export function keptSpans(kept: readonly Reservation[]): KeptSpan[] {
  const spans: KeptSpan[] = []
  for (const { family, first } of kept) {
    const previous = spans.at(-1)
    if (previous?.last === first - 1n) previous.last = first
    else spans.push({ family, first, last: first })
  }
  return spans
}

export function keptSpanText(span: KeptSpan): string {
  return span.first === span.last ? formatAddress(span.family, span.first) : rangeText(span)
}

/** Such as `10.0.0.2, 10.0.0.10-10.0.0.19`. A long list ends with an ellipsis. */
export function keptAddressesText(kept: readonly Reservation[]): string {
  const spans = keptSpans(kept)
  const text = spans.slice(0, SPANS_NAMED_MAX).map(keptSpanText).join(', ')
  return spans.length > SPANS_NAMED_MAX ? `${text}, …` : text
}

function isIn(range: AddressRange, { first }: Reservation): boolean {
  return range.first <= first && first <= range.last
}
