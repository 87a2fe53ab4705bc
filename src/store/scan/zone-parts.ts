// Reads all that a zone publishes, for a transfer. The caller's transaction keeps the records and the serial together.

import {
  ADDRESS_BYTES,
  type Allocation,
  addressToBytes,
  cidrsOfZone,
  delegationsOf,
  entryOf,
  lastAddress,
  transferFaultOf,
  type Zone,
  type ZoneEntry,
} from '../../ledger/index.js'
import type { Database } from '../open.js'
import { RecordReader } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'
import {
  ALLOCATION_COLUMNS,
  type AllocationRaw,
  allocationFromRaw,
} from '../tables/allocation-row.js'
import { SqliteNameRows } from '../tables/name-rows.js'
import { readZonesRelevantTo } from '../tables/zone-rows.js'

/** `records` may be empty, and never has the zone's own SOA or NS. */
export type ZonePart = { readonly zone: Zone; readonly records: readonly ZoneEntry[] }

/** At least one part, unless there is no such zone. */
export function* zoneParts(db: Database, zoneId: number, limit: number): Generator<ZonePart, void> {
  const [zone] = new RecordReader(db, storedTables.zones)
    .select<[number]>('WHERE id = ?')
    .all(zoneId)
  if (zone === undefined) return
  const zones = readZonesRelevantTo(db, zone.name)
  const names = new SqliteNameRows(db)
  for (let afterId: number | undefined = 0; afterId !== undefined;) {
    const page = names.recordPage(zoneId, { afterId, limit })
    yield { zone, records: page.filter(record => transferFaultOf(record) === null) }
    afterId = page[limit - 1]?.id
  }
  const delegations = delegationsOf(zone, zones, names)
  if (delegations.length > 0) yield { zone, records: delegations }
  for (const page of candidatePages(db, zone, limit))
    yield { zone, records: page.flatMap(claim => entryOf(claim, zone, zones, names) ?? []) }
}

/** The live, named claims from the zone's lowest address to its highest, in each family. */
function* candidatePages(db: Database, zone: Zone, limit: number): Generator<Allocation[]> {
  const select = db
    .prepare<unknown[], AllocationRaw>(
      `SELECT ${ALLOCATION_COLUMNS} FROM claims NOT INDEXED WHERE id > ? AND vrf_id = ? AND family = ?
         AND first BETWEEN ? AND ? AND status = 0 AND name_key IS NOT NULL ORDER BY id LIMIT ?`,
    )
    .raw()
  const cidrs = cidrsOfZone(zone)
  for (const family of [4, 6] as const) {
    const ends = cidrs
      .flatMap(cidr => (cidr.family === family ? [cidr.first, lastAddress(cidr)] : []))
      .map(end => addressToBytes(end, Buffer.alloc(ADDRESS_BYTES)))
      .sort(Buffer.compare)
    for (let afterId = ends.length > 0 ? 0 : undefined; afterId !== undefined;) {
      const page = select.all(afterId, zone.vrfId, family, ends[0], ends.at(-1), limit)
      yield page.map(allocationFromRaw)
      afterId = page[limit - 1]?.[0]
    }
  }
}
