// Scans the state in time slices and yields export entries.
import type { Entry, EntryKind } from '../../../export/index.js'
import {
  type Cidr,
  formatCidr,
  type Network,
  type NumberKind,
  networkRange,
  rangeContains,
  type Vrf,
} from '../../../ledger/index.js'
import { type PageRequest, type Reads, rangeOfOccupant } from '../../../store/index.js'
import type { TimeSlicer } from '../../lists/time-slicer.js'
import type { ExportFilter } from './export-filter.js'
import {
  claimEntry,
  ipPoolEntry,
  networkEntry,
  numberEntry,
  poolEntry,
  regionEntry,
  reservationEntry,
  vrfEntry,
} from './export-shapes.js'

export type ExportSelection = {
  readonly kinds: ReadonlySet<EntryKind>
  /** null exports all VRFs, plus entries that belong to no VRF. */
  readonly vrf: Vrf | null
  /** Limits the export to this range. null exports everything, including entries without an address. */
  readonly cidr: Cidr | null
  /** Limits the export to this pool and its allocations; null exports everything. */
  readonly pool: string | null
  readonly filter: ExportFilter
}

const PAGE = 128
const numberKinds: readonly NumberKind[] = ['vlan', 'asn', 'rd', 'rt']

/** Ordered by VRF and address, each network before its contents. @throws the signal's reason */
export async function* entriesOf(
  reads: Reads,
  asked: ExportSelection,
  turns: TimeSlicer,
): AsyncGenerator<readonly Entry[], void, void> {
  let entries: Entry[] = []
  for (const entry of all(reads, asked)) {
    // A null entry is only a chance to check whether the time slice is used up.
    if (entry !== null) entries.push(entry)
    const over = turns.over()
    if (over === null && entries.length < PAGE) continue
    yield entries
    entries = []
    if (over !== null) await over
  }
  yield entries
}

function* all(reads: Reads, asked: ExportSelection): Generator<Entry | null, void, void> {
  const { kinds, cidr, pool, filter } = asked
  const vrfs = asked.vrf === null ? reads.vrfs() : [asked.vrf]
  const isPartial = cidr !== null || pool !== null
  if (kinds.has('vrf') && !isPartial) yield* vrfs.map(vrfEntry).filter(filter.other)
  if (inNetworks.some(kind => kinds.has(kind)))
    for (const vrf of vrfs) yield* networks(reads, vrf, asked)
  if (kinds.has('reservation') && pool === null) yield* reservations(reads, vrfs, asked)
  if (cidr === null && asked.vrf === null) yield* numbers(reads, asked)
}

const claimed: readonly EntryKind[] = ['address', 'range', 'block']
const inNetworks: readonly EntryKind[] = ['network', 'region', 'pool', ...claimed]

function* networks(
  reads: Reads,
  vrf: Vrf,
  asked: ExportSelection,
): Generator<Entry | null, void, void> {
  const { kinds, cidr, pool, filter } = asked
  const hasClaims = claimed.some(kind => kinds.has(kind))
  for (const network of reads.networksInTreeOrder(vrf.id)) {
    yield null
    if (cidr !== null && !overlaps(cidr, network)) continue
    if (pool !== null && network.pool?.name !== pool) continue
    if ((cidr === null || contains(cidr, network)) && filter.network(network, vrf))
      yield* [networkEntry, regionEntry, ipPoolEntry]
        .map(entryOf => entryOf(vrf, network))
        .filter(entry => entry !== null && kinds.has(entry.entry))
    if (hasClaims) yield* claims(reads, vrf, network, asked)
  }
}

function* claims(
  reads: Reads,
  vrf: Vrf,
  network: Network,
  { kinds, cidr, filter }: ExportSelection,
): Generator<Entry | null, void, void> {
  const figures = reads.figures(network.id)
  if (figures === null || figures.allocated === 0n) return
  const within =
    cidr === null || contains(cidr, network) ? networkRange(network) : networkRange(cidr)
  const text = formatCidr(network)
  let { first } = within
  while (first <= within.last) {
    const page = reads.occupants(network.id, first, within.last, PAGE)
    yield null
    for (const occupant of page) {
      if (occupant.kind !== 'allocation' || !filter.occupant(occupant)) continue
      const entry = claimEntry(vrf, text, occupant.allocation)
      if (kinds.has(entry.entry)) yield entry
    }
    const end = page.at(-1)
    if (end === undefined || page.length < PAGE) return
    first = rangeOfOccupant(end).last + 1n
  }
}

function* reservations(
  reads: Reads,
  vrfs: readonly Vrf[],
  { cidr, filter }: ExportSelection,
): Generator<Entry | null, void, void> {
  const names = new Map(vrfs.map(({ id, name }) => [id, name]))
  for (const reservation of paged(page => reads.activeReservations(page))) {
    const vrf = names.get(reservation.vrfId)
    const isWithin = cidr === null || contains(cidr, reservation)
    const matches = isWithin && filter.occupant({ kind: 'reservation', reservation })
    yield vrf !== undefined && matches ? reservationEntry(reads, vrf, reservation) : null
  }
}

function* numbers(reads: Reads, asked: ExportSelection): Generator<Entry | null, void, void> {
  const { kinds, filter } = asked
  if (!kinds.has('pool') && !kinds.has('number')) return
  for (const pool of paged(page => reads.numberPoolPage(numberKinds, page))) {
    if (asked.pool !== null && pool.name !== asked.pool) continue
    const entry = poolEntry(pool)
    yield kinds.has('pool') && filter.other(entry) ? entry : null
    if (!kinds.has('number')) continue
    for (const claim of paged(page => reads.numberPage(pool.id, page))) {
      const number = numberEntry(pool, claim)
      yield filter.other(number) ? number : null
    }
  }
}

function* paged<One extends { readonly id: number }>(
  pageOf: (page: PageRequest) => readonly One[],
): Generator<One, void, void> {
  for (let afterId = 0; ; ) {
    const page = pageOf({ afterId, limit: PAGE })
    yield* page
    const last = page.at(-1)
    if (last === undefined || page.length < PAGE) return
    afterId = last.id
  }
}

function contains(outer: Cidr, inner: Cidr): boolean {
  return outer.family === inner.family && rangeContains(networkRange(outer), networkRange(inner))
}

function overlaps(one: Cidr, other: Cidr): boolean {
  return contains(one, other) || contains(other, one)
}
