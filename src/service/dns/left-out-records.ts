// The records that transfers and zone files leave out: an earlier release stored them, and a secondary would refuse them.
import { type DnsRecord, transferFaultOf, type Zone, type ZoneView } from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import { allPages } from '../all-pages.js'

export type LeftOutRecord = Pick<DnsRecord, 'id' | 'name' | 'type'> & { readonly reason: string }
type Found = Pick<Zone, 'floor' | 'changed'> & { readonly records: readonly LeftOutRecord[] }

export const LEFT_OUT_SHOWN_MAX = 100

/** Kept, so that a list of zones does not read all their records. By load of the state, then by the zone's id. */
const kept = new WeakMap<ZoneView, Map<number, Found>>()

/** The first `LEFT_OUT_SHOWN_MAX`, in id order. */
export function leftOutRecordsOf(reads: Reads, { id }: Pick<Zone, 'id'>): readonly LeftOutRecord[] {
  const zones = reads.zones()
  const zone = zones.byId(id)
  // Also for a caller who does not see the zone, and so must neither get nor fill what is kept.
  const isEmpty = reads.names.recordPage(id, { afterId: 0, limit: 1 }).length === 0
  if (zone === null || isEmpty) return []
  const byZone = kept.get(zones) ?? new Map<number, Found>()
  const found = byZone.get(id)
  const { floor, changed } = zone
  // Only a command version that raises the floor with each record can store such a record. So none stays none.
  const isCurrent =
    found?.floor === floor && (found.records.length === 0 || found.changed === changed)
  if (isCurrent) return found.records
  const records = readLeftOut(reads, id)
  kept.set(zones, byZone.set(id, { floor, changed, records }))
  return records
}

function readLeftOut(reads: Reads, zoneId: number): LeftOutRecord[] {
  const found: LeftOutRecord[] = []
  for (const record of allPages(page => reads.names.recordPage(zoneId, page))) {
    const { id, name, type } = record
    const reason = transferFaultOf(record)
    if (reason !== null) found.push({ id, name, type, reason })
    if (found.length === LEFT_OUT_SHOWN_MAX) break
  }
  return found
}
