// Scans the state in time slices and yields export entries, one per row of the exported file.

import {
  claimEntry,
  type Entry,
  type EntryKind,
  fieldEntry,
  holdEntry,
  ipPoolEntry,
  networkEntry,
  numberEntry,
  poolEntry,
  rangeEntry,
  regionEntry,
  reservationEntry,
  tagEntry,
  vrfEntry,
} from '../../export/index.js'
import {
  type AddressRange,
  dhcpOf,
  formatCidr,
  isTtlCapped,
  isUnheld,
  type Network,
  networkRange,
  numberKinds,
  rangeContains,
  type Vrf,
} from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { occupantPages } from '../addresses/addresses.js'
import { allPages } from '../all-pages.js'
import { TimeSlicer } from '../time-slicer.js'
import { HostMacs } from './host-macs.js'
import { ExportNarrowing } from './narrowing.js'
import { natInsideOf } from './nat.js'
import { isImportedScope, poolsOfRange, poolsOfRun } from './pools.js'
import { contains, type ExportSelection, overlaps } from './selection.js'
import { publishedEntries, zoneEntries } from './zones.js'

const PAGE_ROWS = 512
/** A /24 in one read, which takes about a millisecond. */
const OCCUPANTS_PER_READ = 256
/** Reading the clock for every entry would be a twentieth of the work. */
const ENTRIES_PER_CHECK = 16

/** Ordered by VRF and address, each network before its contents. @throws the signal's reason */
export async function* scanExportEntries(
  access: Access,
  selection: ExportSelection,
  signal: AbortSignal,
): AsyncGenerator<readonly Entry[], void, void> {
  const narrowing = new ExportNarrowing(access, selection)
  if (allocationKinds.some(kind => selection.kinds.has(kind))) await narrowing.consultIndex(signal)
  const slicer = new TimeSlicer(access.service.internal.clock, signal)
  let entries: Entry[] = []
  for (const entry of allEntries(access.view.reads, selection, narrowing)) {
    // A null entry is only a chance to check whether the time slice is used up.
    if (entry !== null && entries.push(entry) % ENTRIES_PER_CHECK !== 0) continue
    const pause = slicer.pauseIfDue()
    if (pause === null && entries.length < PAGE_ROWS) continue
    yield entries
    entries = []
    if (pause !== null) await pause
  }
  yield entries
}

function* allEntries(
  reads: Reads,
  selection: ExportSelection,
  narrowing: ExportNarrowing,
): Generator<Entry | null, void, void> {
  const { kinds, cidr, pool, filter } = selection
  const vrfs = selection.vrf === null ? reads.vrfs() : [selection.vrf]
  const isPartial = cidr !== null || pool !== null
  if (kinds.has('vrf') && !isPartial) yield* vrfs.map(vrfEntry).filter(entry => filter.other(entry))
  if (networkKinds.some(kind => kinds.has(kind)))
    for (const vrf of vrfs) yield* networks(reads, vrf, selection, narrowing)
  if (kinds.has('reservation') && pool === null) yield* reservations(reads, vrfs, selection)
  if (cidr === null && selection.vrf === null) yield* numbers(reads, selection, narrowing)
  // Zones and records have neither tags nor labels.
  const needsTag = filter.terms.flat().some(({ type }) => type === 'tag' || type === 'label')
  if ((!isPartial && !needsTag) || selection.servedZone !== null)
    yield* zoneEntries(reads, selection)
  if (!isPartial && selection.vrf === null) yield* definitions(reads, selection)
}

function* definitions(reads: Reads, { kinds, filter }: ExportSelection): Generator<Entry | null> {
  const tags = kinds.has('tag') ? reads.catalogue().tags() : []
  const fields = kinds.has('field') ? reads.catalogue().customFields() : []
  for (const entry of [...tags.map(tagEntry), ...fields.map(fieldEntry)])
    yield filter.other(entry) ? entry : null
}

const allocationKinds: readonly EntryKind[] = ['address', 'range', 'block', 'hold']
const networkKinds: readonly EntryKind[] = [
  'network',
  'region',
  'pool',
  'named-range',
  ...allocationKinds,
]

function* networks(
  reads: Reads,
  vrf: Vrf,
  selection: ExportSelection,
  narrowing: ExportNarrowing,
): Generator<Entry | null, void, void> {
  const { kinds, cidr, pool, filter, hostMacRule } = selection
  const hostMacs = hostMacRule && new HostMacs(reads, hostMacRule)
  for (const network of narrowing.networks(vrf)) {
    yield null
    if (cidr !== null && !overlaps(cidr, network)) continue
    if (pool !== null && network.pool?.name !== pool) continue
    const isWithin = cidr === null || contains(cidr, network)
    if (isWithin && !network.isOutside && filter.network(network, vrf)) {
      const vlan = reads.plan.vlanOf(network)
      yield* [networkEntry, regionEntry, ipPoolEntry]
        .map(entryOf => entryOf(vrf.name, network, vlan, reads.plan))
        .filter(entry => entry !== null && kinds.has(entry.entry))
    }
    const within = networkRange(isWithin ? network : cidr)
    const own = selection.handsOutAddresses
      ? networkEntry(vrf.name, network, null, reads.plan)
      : null
    const carried = own && { gateway: own.gateway, dhcp_settings: own.dhcp_settings }
    const readers: (typeof allocations)[] = narrowing.mayHaveAddresses(network)
      ? [namedRanges, allocations]
      : [namedRanges]
    for (const contents of readers)
      for (const entry of contents(reads, vrf, network, within, selection, hostMacs))
        yield entry === null || carried === null ? entry : { ...entry, ...carried }
  }
}

function* namedRanges(
  reads: Reads,
  vrf: Vrf,
  network: Network,
  within: AddressRange,
  { kinds, filter, handsOutAddresses }: ExportSelection,
): Generator<Entry | null, void, void> {
  if (!kinds.has('named-range')) return
  const networkCidr = cidrTextOf(network)
  for (const range of reads.plan.rangesOf(network.id, within)) {
    const dhcp = dhcpOf(network)?.rangeIds.includes(range.id) || undefined
    const entry = { ...rangeEntry(vrf.name, networkCidr, range), dhcp }
    if (!rangeContains(within, range) || !filter.other(entry, network.id)) yield null
    else if (!handsOutAddresses || network.isOutside || network.family !== 4) yield entry
    else
      for (const stretch of poolsOfRange(reads, network, range))
        yield stretch && { ...rangeEntry(vrf.name, networkCidr, { ...range, ...stretch }), dhcp }
  }
}

function cidrTextOf(network: Network): string | undefined {
  return network.isOutside ? undefined : formatCidr(network)
}

function* allocations(
  reads: Reads,
  vrf: Vrf,
  network: Network,
  range: AddressRange,
  { kinds, filter, servedZone, handsOutAddresses }: ExportSelection,
  hostMacs: HostMacs | undefined,
): Generator<Entry | null, void, void> {
  if (!allocationKinds.some(kind => kinds.has(kind))) return
  const networkCidr = cidrTextOf(network)
  for (const page of occupantPages(reads, network.id, range, OCCUPANTS_PER_READ)) {
    yield null
    for (const occupant of page) {
      if (occupant.kind === 'hold' && kinds.has('hold') && filter.occupant(occupant))
        yield holdEntry(vrf.name, networkCidr, occupant.allocation)
      if (occupant.kind !== 'allocation' || !filter.occupant(occupant)) continue
      const { allocation } = occupant
      const inside = natInsideOf(reads, allocation)
      const isCapped = isTtlCapped(allocation, reads.zones())
      const entry = claimEntry(vrf.name, networkCidr, allocation, inside, isCapped)
      if (!kinds.has(entry.entry)) continue
      if (handsOutAddresses && isImportedScope(allocation))
        yield* poolsOfRun(reads, network, allocation, entry)
      // Looking up a common host name reads many rows, so the scan may pause after each one.
      else if (hostMacs !== undefined) yield* [hostMacs.addTo(entry, allocation), null]
      else if (servedZone === null) yield entry
      else yield* publishedEntries(reads, servedZone, allocation)
    }
  }
}

/** Without what scans reserved or imports keep: that is no part of the plan, and an import would reserve it for good. */
function* reservations(
  reads: Reads,
  vrfs: readonly Vrf[],
  { cidr, filter }: ExportSelection,
): Generator<Entry | null, void, void> {
  const vrfNames = new Map(vrfs.map(({ id, name }) => [id, name]))
  for (const reservation of allPages(page => reads.activeReservations(page))) {
    const vrf = vrfNames.get(reservation.vrfId)
    const isWithin = cidr === null || contains(cidr, reservation)
    const isPlanned = isWithin && !isUnheld(reservation)
    const matches = isPlanned && filter.occupant({ kind: 'reservation', reservation })
    const network = reservation.networkId === null ? null : reads.network(reservation.networkId)
    const networkCidr = network === null ? undefined : formatCidr(network)
    yield vrf !== undefined && matches ? reservationEntry(vrf, networkCidr, reservation) : null
  }
}

function* numbers(
  reads: Reads,
  selection: ExportSelection,
  narrowing: ExportNarrowing,
): Generator<Entry | null, void, void> {
  const { kinds, filter } = selection
  const hasPools = kinds.has('pool') && narrowing.mayHaveLabels('number-pool')
  const hasNumbers = kinds.has('number') && narrowing.mayHaveLabels('number')
  if (!hasPools && !hasNumbers) return
  for (const pool of allPages(page => reads.numberPoolPage(numberKinds.names, page))) {
    if (selection.pool !== null && pool.name !== selection.pool) continue
    const entry = poolEntry(pool)
    yield hasPools && filter.other(entry) ? entry : null
    if (!hasNumbers) continue
    for (const allocatedNumber of allPages(page => reads.numberPage(pool.id, page))) {
      const number = numberEntry(pool, allocatedNumber)
      yield filter.other(number) ? number : null
    }
  }
}
