// SQLite query plans: every hot-path and paging statement uses an index, with no full table scan and no sort.

import { Ledger } from '../../src/ledger/index.js'
import { readLedgerImage } from '../../src/store/ledger-image.js'
import type { Database } from '../../src/store/open.js'
import { PageQueries } from '../../src/store/reads/page-queries.js'
import { SqliteReads } from '../../src/store/reads/sqlite-reads.js'
import { SqliteRows } from '../../src/store/rows.js'
import { hashState } from '../../src/store/scan/state-hash.js'
import { ChangeTable } from '../../src/store/search-index/indexing/change-table.js'
import type { OccupantRows } from '../../src/store/search-index/indexing/occupant-rows.js'
import { openSearchIndexDatabase } from '../../src/store/search-index/search-index-database.js'
import { SqliteDhcpRows } from '../../src/store/tables/dhcp-rows.js'
import { SqliteHolderRows } from '../../src/store/tables/holder-rows.js'
import { SqliteNameRows } from '../../src/store/tables/name-rows.js'
import { SqliteReservationRows } from '../../src/store/tables/reservation-rows.js'
import { SqliteSightingRows } from '../../src/store/tables/sighting-rows.js'
import { openEmptyDatabase } from '../support/empty-state.js'
import { t } from '../support/tap.js'

/** Acceptable plan steps. The allowed scans are small: one row, one row per node, or the first rows in key order. */
const ALLOWED = [
  /^SCAN state$/,
  /^SCAN sessions$/,
  /^SCAN CONSTANT ROW$/,
  /^SCAN changes$/,
  // One row for each scanned network, for the leader's sweep.
  /^SCAN scans$/,
  // Once, when the state is opened, up to the first sighting by a scanner.
  /^SCAN sightings$/,
  // There are at most 1,000 import sources.
  /^SCAN sources USING (COVERING )?INDEX sources_by_name$/,
  // A list that is passed as a parameter.
  /^SCAN json_each VIRTUAL TABLE/,
  /^SEARCH /,
  /^USING ROWID SEARCH /,
  /^SCALAR SUBQUERY/,
  /^LIST SUBQUERY/,
  // Counts the rows of a subquery, whose own steps are checked.
  /^(CO-ROUTINE|SCAN) \(subquery-\d+\)$/,
  /^CREATE BLOOM FILTER$/,
  /^MERGE \(UNION ALL\)$/,
  /^(LEFT|RIGHT)$/,
  // One search after the other.
  /^(COMPOUND QUERY|LEFT-MOST SUBQUERY|UNION ALL)$/,
]

/** Notes every statement that is prepared on the connection. */
function recordStatements(db: Database): string[] {
  const prepared: string[] = []
  const prepare = db.prepare.bind(db)
  db.prepare = ((sql: string) => {
    prepared.push(sql)
    return prepare(sql)
  }) as typeof db.prepare
  return prepared
}

/** Yields each step of each statement's query plan, with its SQL. */
function* plansOf(db: Database, statements: readonly string[]): Generator<[string, string]> {
  for (const sql of statements) {
    if (/^(SAVEPOINT|RELEASE|ROLLBACK)/.test(sql)) continue
    const parameters = Array.from({ length: sql.split('?').length - 1 }, () => 1)
    const named = Object.fromEntries([...sql.matchAll(/@(\w+)/g)].map(([, name]) => [name, 1]))
    const plan = db.prepare(`EXPLAIN QUERY PLAN ${sql}`).all(...parameters, named) as {
      detail: string
    }[]
    for (const { detail } of plan) yield [detail, sql]
  }
}

t.test('query plans use indexes, and neither scan nor sort', async t => {
  const db = openEmptyDatabase()
  const prepared = recordStatements(db)
  const rows = new SqliteRows(db)
  new PageQueries(db)
  new SqliteReads(db, { ledger: new Ledger(rows), state: rows.state })
  t.ok(prepared.length > 40, 'the statements were recorded')
  // The imports table has at most 100 rows, and six for each source, so it may be scanned.
  const onLargeTables = prepared.filter(sql => !/FROM imports\b/.test(sql))
  for (const [detail, sql] of plansOf(db, onLargeTables)) {
    t.ok(
      ALLOWED.some(pattern => pattern.test(detail)),
      `${detail} in ${sql}`,
    )
  }
  db.close()
})

t.test('the search index prunes its history without a table scan', async t => {
  const db = openSearchIndexDatabase(null)
  const prepared = recordStatements(db)
  new ChangeTable(db, {} as OccupantRows)
  const prunes = prepared.filter(sql => /^DELETE .*position <= /.test(sql))
  t.equal(prunes.length, 4)
  for (const [detail, sql] of plansOf(db, prunes))
    t.match(detail, /^(SEARCH |LIST SUBQUERY|CREATE BLOOM FILTER)/, `${detail} in ${sql}`)
  db.close()
})

t.test('reservations outside any network are looked up by VRF, family and address', async t => {
  const db = openEmptyDatabase()
  const prepared = recordStatements(db)
  new SqliteReservationRows(db)
  const outside = prepared.filter(sql => sql.includes('network_id = 0'))
  t.equal(outside.length, 2)
  for (const [detail, sql] of plansOf(db, outside)) {
    t.match(detail, /\(vrf_id=\? AND family=\? AND first[<>]\?/, sql)
  }
  db.close()
})

t.test('holders are looked up by their whole name and place, however many share one', async t => {
  const db = openEmptyDatabase()
  const prepared = recordStatements(db)
  new SqliteHolderRows(db)
  const selects = prepared.filter(sql => sql.startsWith('SELECT'))
  t.match(
    [...plansOf(db, selects)].map(([detail]) => detail),
    [
      'PRIMARY KEY (name=? AND kind=? AND place_id>? AND place_id<?)',
      'PRIMARY KEY ((name,kind,place_id,id)>(?,?,?,?))',
      'holders_by_place (place_id=? AND (name,kind,id)>(?,?,?))',
      'holders_displaced (name=? AND kind=?)',
    ],
  )
  db.close()
})

t.test(
  'sightings are found by address, time and MAC, and reservations only if discovered',
  async t => {
    const db = openEmptyDatabase()
    const prepared = recordStatements(db)
    new SqliteSightingRows(db)
    const details = [...plansOf(db, [...prepared])].map(([detail]) => detail).join('\n')
    t.match(details, 'PRIMARY KEY (vrf_id=? AND family=? AND address>? AND address<?)')
    t.match(details, 'sightings_by_time (seen_ms<?)')
    t.match(details, 'sightings_by_mac (mac=?)')
    t.match(details, 'reservations_discovered (network_id=? AND first=?')
    db.close()
  },
)

t.test('DHCP finds a client by network and MAC, and counts leases by their holders', async t => {
  const db = openEmptyDatabase()
  const prepared = recordStatements(db)
  new SqliteDhcpRows(db)
  t.match(
    [...plansOf(db, [...prepared])]
      .map(([detail]) => detail)
      .filter(detail => !/subquery|^(merge|left|right)/i.test(detail)),
    [
      'claims_by_mac (mac=? AND network_id=?)',
      'claims_by_mac (mac=? AND network_id=?)',
      'PRIMARY KEY (other_mac=? AND network_id=?)',
      'INTEGER PRIMARY KEY (rowid=?)',
      'claims_by_mac (mac=?)',
      'PRIMARY KEY (other_mac=?)',
      'INTEGER PRIMARY KEY (rowid=?)',
      'PRIMARY KEY (other_mac=? AND network_id=? AND id=?)',
      'PRIMARY KEY (ip=? AND network_id=? AND id=?)',
      'PRIMARY KEY (ip=?)',
      'PRIMARY KEY (ip=?)',
      'PRIMARY KEY (ip>?)',
      'PRIMARY KEY (ip>?)',
      'claims_by_client_name (name_key=?)',
      'claims_with_client (network_id=?)',
      'claims_by_promise (network_id=?',
      'INTEGER PRIMARY KEY (rowid=?)',
      'claims_leased (network_id=? AND <expr>=?)',
      'claims_leased (network_id=?)',
      'holders_by_place (place_id=? AND name>? AND name<?)',
      'claims_by_address (network_id=? AND first>? AND first<?)',
      'claims_leased (network_id=? AND <expr>>? AND <expr><?)',
      'claims_imported (network_id=?)',
      'claims_imported (network_id=?)',
    ],
  )
  db.close()
})

t.test('names are looked up by their key, however many share one', async t => {
  const db = openEmptyDatabase()
  const prepared = recordStatements(db)
  new SqliteNameRows(db)
  t.match(
    [...plansOf(db, [...prepared])].map(([detail]) => detail),
    [
      'claims_by_name (name_key=? AND rowid>?)',
      'claims_by_name (name_key>? AND name_key<?)',
      'dns_records_by_name (name_key=? AND rowid>?)',
      'dns_records_by_name (name_key>? AND name_key<?)',
      'dns_records_by_zone (zone_id=? AND rowid>?)',
      'dns_records_by_zone (zone_id=?)',
    ],
  )
  db.close()
})

t.test(
  'full reads go in key order; only the released allocations of a pool need sorting',
  async t => {
    const db = openEmptyDatabase()
    // What the ledger loads into memory at startup.
    const image = readLedgerImage(db)
    const prepared = recordStatements(db)
    const paged = [image.claims(), image.numberClaims(), image.references()].flatMap(rows => [
      ...rows,
    ])
    const hashing = hashState(db)
    while (!hashing.next().done);
    t.strictSame(paged, [])
    t.ok(prepared.length > 12)
    for (const [detail, sql] of plansOf(db, [...prepared])) t.notMatch(detail, /TEMP/, sql)
    prepared.length = 0
    t.strictSame([...image.endedClaims(1, 1)], [])
    t.strictSame(
      [...plansOf(db, [...prepared])].map(([detail]) => detail),
      [
        'SEARCH past_allocations USING INDEX past_allocations_by_network (network_id=?)',
        'USE TEMP B-TREE FOR ORDER BY',
      ],
    )
    db.close()
  },
)
