// Checks DNS zones and records, and the keys by which questions find records and claims.
import { keyOfName, nameKeyOf, recordTypes, ZoneTable } from '../../ledger/index.js'
import { readAll } from '../ledger-image.js'
import type { Database } from '../open.js'
import { storedTables } from '../records/stored-tables.js'
import { type ColumnRule, invalidJsonSql } from './column-rule.js'
import type { Findings } from './findings.js'

type NamedRow = { id: number; name: string; key: string | null }

const zones = { table: 'zones', noun: 'Zone', key: 'name' }
const records = { table: 'dns_records', noun: 'Record' }
const keys = { table: 'zone_keys', noun: 'Update key', key: 'name' }

/** What decoding relies on. */
export const zoneColumns: readonly ColumnRule[] = [
  {
    ...zones,
    violation: ['networks', 'ns', 'secondaries']
      .map(list => invalidJsonSql(list, 'array'))
      .join(' OR '),
    message: 'has networks, servers or secondaries that are not a list',
  },
  {
    ...zones,
    violation: 'tsig_key IS NOT tsig_name OR (tsig_name IS NULL) <> (tsig_secret IS NULL)',
    message: 'has only a part of a TSIG key',
  },
  {
    ...records,
    violation: `NOT ${recordTypes.isCodeSql('type')}`,
    message: 'has an unknown type',
  },
  {
    ...keys,
    violation: ['names', 'types'].map(list => invalidJsonSql(list, 'array')).join(' OR '),
    message: 'has names or types that are not a list',
  },
]

export const zoneConsistencyRules: readonly ColumnRule[] = [
  {
    ...keys,
    violation:
      'zone_id NOT IN (SELECT id FROM zones) OR id NOT IN (SELECT min(id) FROM zone_keys GROUP BY name, zone_id)',
    message: 'has no zone, or the name of another key of its zone',
  },
  {
    ...zones,
    violation:
      'vrf_id NOT IN (SELECT id FROM vrfs) OR id NOT IN (SELECT min(id) FROM zones GROUP BY name)',
    message: 'has no VRF, or the name of another zone',
  },
  {
    ...zones,
    violation:
      'NOT (revision <= floor AND floor <= changed AND changed <= (SELECT applied_index FROM state))',
    message: 'has a serial that does not fit its revisions',
  },
  {
    ...records,
    violation: `EXISTS (SELECT 1 FROM dns_records other WHERE other.name_key = dns_records.name_key
      AND other.id < dns_records.id AND (${recordTypes.codeOf('CNAME')} IN (other.type, dns_records.type)
        OR (other.type = dns_records.type AND other.data = dns_records.data
          AND other.strings IS dns_records.strings)))`,
    message: 'repeats another record, or one of the two is a CNAME',
  },
  {
    ...records,
    violation: `ttl IS NOT (SELECT ttl FROM dns_records other INDEXED BY dns_records_by_name
      WHERE other.name_key = dns_records.name_key AND other.type = dns_records.type LIMIT 1)`,
    message: 'has another TTL than the other records of its name and type',
  },
]

/** Its place in the column; see `detailsToRaw`. */
const UNPUBLISHED = `details ->> '$[11]'`

export function checkNames(db: Database, findings: Findings): void {
  const rows = <Row>(sql: string) => db.prepare<[], NamedRow & Row>(sql).iterate()
  const table = ZoneTable.of(readAll(db, storedTables.zones))
  for (const { id, name, key, zoneId } of rows<{ zoneId: number }>(
    'SELECT id, name, name_key AS key, zone_id AS zoneId FROM dns_records',
  )) {
    if (key !== keyOfName(name))
      findings.add('columns', `Record ${id} (${name}) is not found by its name.`)
    if (table.longestFor(name)?.id !== zoneId)
      findings.add('placement', `Record ${id} (${name}) is not in the zone that answers for it.`)
  }
  for (const { id, name, key, unpublished } of rows<{ unpublished: unknown }>(
    `SELECT id, hostname AS name, name_key AS key, iif(json_valid(details), ${UNPUBLISHED}, NULL) AS unpublished
     FROM claims WHERE coalesce(hostname, name_key) IS NOT NULL`,
  ))
    if (key !== (unpublished ? null : nameKeyOf(name)))
      findings.add(
        'columns',
        `Allocation ${id} has the host name ${name}, but the name key ${key}.`,
      )
}
