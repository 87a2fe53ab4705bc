// The export entries of DNS zones: their settings, their records, and what allocations publish in them.
import { type Entry, recordEntry, zoneEntry } from '../../export/index.js'
import {
  type Allocation,
  dataInZoneFile,
  delegationsOf,
  entryOf,
  transferFaultOf,
  type Zone,
  type ZoneEntry,
} from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import { allPages } from '../all-pages.js'
import type { ExportSelection } from './selection.js'

export function* zoneEntries(
  reads: Reads,
  { kinds, zones, vrf: onlyVrf, filter, servedZone }: ExportSelection,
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
      const isLeftOut = servedZone !== null && transferFaultOf(record) !== null
      if (isLeftOut || !filter.other(entry)) yield null
      else yield servedZone === null ? entry : servedEntry(record)
    }
    if (servedZone !== null) yield* delegationsOf(zone, reads.zones(), reads.names).map(servedEntry)
  }
}

export function publishedEntries(reads: Reads, zone: Zone, allocation: Allocation): Entry[] {
  const entry = entryOf(allocation, zone, reads.zones(), reads.names)
  return entry === null ? [] : [servedEntry(entry)]
}

/** For a zone file: its `data` is as it will be written. */
function servedEntry(record: ZoneEntry): Entry {
  const { name, type, ttl } = record
  return { entry: 'record', name, type, data: dataInZoneFile(record), ttl }
}
