// Says which free addresses are in use nevertheless, and why. Allocations, holds, leases and reservations need no
// mention here, because their addresses are not free.

import { SIGHTING_REFRESH_MS, SILENT_AFTER_MS } from '../../declarations/limits.js'
import { type AddressRange, rangeSize } from '../../space/address/range.js'
import { intersectRanges, type NetworkNode } from '../../space/networks/network-node.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import type { Chooser } from '../access/granted-space.js'
import { CommandContext } from '../command-context.js'
import { nodeAddressesOf } from '../dhcp/node-addresses.js'
import { servingNode } from '../dhcp/served.js'
import { spendReads } from '../read-budget.js'
import type { VrfFamily } from '../references/referenced-addresses.js'
import type { Skipped, UseReason } from './terms.js'

/** A command, or a read that predicts one. */
export type PlaceChooser = Chooser &
  Pick<CommandContext, 'rows'> &
  Partial<Pick<CommandContext, 'freed'>>

/** Where a search takes place. */
export type Area = {
  readonly network: VrfFamily
  /** The network that contains the searched addresses directly; null outside every network. */
  readonly node: NetworkNode | null
  /** What `passedOver` or `equipmentIn` lists for that network. */
  readonly passed: readonly AddressRange[]
  /** Set for an address that has a generated name. */
  readonly ignoresReferences?: boolean
}

export type Use = AddressRange & { readonly reason: UseReason }

const SIGHTINGS_PER_QUERY = 256
/** So many rows of one query take as long as another query. */
const SIGHTINGS_PER_READ = 16
/** A refusal examines at most so many free stretches and uses. */
const COUNTED_MAX = 1024

/** The lowest addresses in the range that something uses. Every automatic choice, offer and preview depends on it. */
export function firstUseIn(chooser: PlaceChooser, area: Area, range: AddressRange): Use | null {
  const { state, rows, freed } = chooser
  const { network } = area
  let lowest: Use | null = null
  for (const passed of area.passed)
    lowest = lowerOf(lowest, intersectRanges(passed, range), 'equipment')
  if (network.vrfId === DEFAULT_VRF_ID)
    for (const { family, value } of nodeAddressesOf(state.cluster))
      if (family === network.family && range.first <= value && value <= range.last)
        lowest = lowerOf(lowest, { first: value, last: value }, 'equipment')
  const referenced = area.ignoresReferences
    ? null
    : state.references.addresses.firstIn(network, range)
  if (referenced !== null) lowest = lowerOf(lowest, referenced, 'referenced')
  if (freed) lowest = lowerOf(lowest, freed.firstIn(network, range), 'freed')
  if (rows.sightings.mayHaveScanned)
    lowest = lowerOf(lowest, firstSeenIn(chooser, area, range), 'seen')
  return lowest
}

/** Where they overlap, `use` gives the reason. */
function lowerOf(use: Use | null, other: AddressRange | null, reason: UseReason): Use | null {
  if (other === null || (use !== null && use.first <= other.first)) return use
  const last = use !== null && use.first <= other.last ? use.first - 1n : other.last
  return { first: other.first, last, reason }
}

/**
 * A scan reserves a free address, so these were seen while they were taken. A sighting counts for a day, or until a
 * later scan misses the device. A longer period would exhaust networks whose hosts come and go.
 */
function firstSeenIn(
  chooser: PlaceChooser,
  { network: { vrfId, family }, node }: Area,
  { first, last }: AddressRange,
): AddressRange | null {
  const { sightings } = chooser.rows
  const lastScanMs = (node && sightings.scan(node.network.id)?.lastScanMs) ?? 0
  const sinceMs = Math.max(chooser.timeMs - SILENT_AFTER_MS, lastScanMs - SIGHTING_REFRESH_MS)
  // Routers remember the departed guests of a DHCP scope for hours.
  const filter = { sinceMs, trustsSnmp: servingNode(node) === null }
  const seen = sightings.scanned(vrfId, { family, first, last }, filter, SIGHTINGS_PER_QUERY)
  const [lowest] = seen
  if (lowest === undefined) return null
  if (chooser instanceof CommandContext)
    spendReads(chooser, 'sightings', Math.ceil(seen.length / SIGHTINGS_PER_READ))
  const consecutive = seen.findLast((address, index) => address === lowest + BigInt(index))
  return { first: lowest, last: consecutive ?? lowest }
}

/** In address order, without overlaps. */
export function* usesIn(chooser: PlaceChooser, area: Area, range: AddressRange): Generator<Use> {
  for (let first = range.first; first <= range.last;) {
    const use = firstUseIn(chooser, area, { first, last: range.last })
    if (use === null) return
    yield use
    first = use.last + 1n
  }
}

/** The parts of the range between its uses, in address order. */
export function* unusedPartsOf(
  chooser: PlaceChooser,
  area: Area,
  range: AddressRange,
): Generator<AddressRange> {
  let { first } = range
  for (const use of usesIn(chooser, area, range)) {
    if (use.first > first) yield { first, last: use.first - 1n }
    first = use.last + 1n
  }
  if (first <= range.last) yield { first, last: range.last }
}

/** Counts the used addresses among the free ones by their reason. @returns null if there are none */
export function countSkipped(
  chooser: PlaceChooser,
  area: Area,
  free: Iterable<AddressRange>,
): Skipped | null {
  let skipped: Skipped | null = null
  let examined = 0
  for (const stretch of free) {
    for (const use of usesIn(chooser, area, stretch)) {
      skipped = sumOfSkipped(skipped, { [use.reason]: String(rangeSize(use)) })
      if (++examined >= COUNTED_MAX) return skipped
    }
    if (++examined >= COUNTED_MAX) break
  }
  return skipped
}

export function sumOfSkipped(one: Skipped | null, other: Skipped): Skipped {
  const sum: Record<string, string> = { ...one }
  for (const [reason, count] of Object.entries(other))
    sum[reason] = String(BigInt(sum[reason] ?? 0) + BigInt(count))
  return sum
}
