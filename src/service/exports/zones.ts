// The export entries of DNS zones: their settings, their records, and what allocations publish in them.
import { type Entry, recordEntry, zoneEntry } from '../../export/index.js'
import { type Allocation, recordsOf, type Zone } from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import { allPages } from '../all-pages.js'
import type { ExportSelection } from './entries.js'

export function* zoneEntries(
  reads: Reads,
  { kinds, zones, vrf: onlyVrf, filter }: ExportSelection,
): Generator<Entry | null, void, void> {
  for (const zone of zones) {
    // A grant on a zone alone does not show its VRF.
    const vrf = reads.vrf(zone.vrfId)?.name
    if (onlyVrf !== null && zone.vrfId !== onlyVrf.id) continue
    const entry = zoneEntry(vrf, zone)
    yield kinds.has('zone') && filter.other(entry) ? entry : null
    if (!kinds.has('record')) continue
    for (const record of allPages(page => reads.names.recordPage(zone.id, page))) {
      const entry = recordEntry(vrf, zone, record)
      yield filter.other(entry) ? entry : null
    }
  }
}

export function publishedEntries(reads: Reads, zone: Zone, allocation: Allocation): Entry[] {
  return recordsOf(allocation, reads.zones(), reads.names.hasCname)
    .filter(record => record.zone.id === zone.id)
    .map(({ name, type, data }) => ({ entry: 'record', name, type, data }))
}
