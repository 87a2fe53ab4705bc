// Reads the `LedgerImage`: all the data that the ledger keeps in memory (unrelated to the images in history). Runs at
// startup, while nothing writes to the file. Claims (allocated addresses and numbers) are streamed in pages.
import {
  addressBits,
  bytesToAddress,
  families,
  type Ledger,
  type LedgerImage,
  type Reservation,
  type StoredCatalogue,
  type StoredIdentities,
} from '../ledger/index.js'
import { readClaims } from './load-claims.js'
import { readReferences } from './load-references.js'
import type { Database } from './open.js'
import { RecordReader } from './records/record-table.js'
import { type StoredTable, storedTables } from './records/stored-tables.js'
import { readSettings } from './tables/catalogue-rows.js'
import { readDeletions } from './tables/deletion-rows.js'
import { readEndedClaims } from './tables/past-rows.js'
import { NO_NETWORK } from './tables/reservation-rows.js'
import { readSessions } from './tables/session-rows.js'
import { readState } from './tables/state-row.js'
import { textToTags } from './tables/tags-text.js'

const PAGE_ROWS = 1000

type LoadedNumberClaim =
  ReturnType<LedgerImage['numberClaims']> extends Iterable<infer Item> ? Item : never
type NumberClaimRaw = [id: number, poolId: number, value: number, tags: string | null]
type LoadedReservation = Pick<Reservation, 'id' | 'family' | 'first' | 'prefixLength'> & {
  readonly networkId: number
}
type ReservationRaw = [number, number, number, Uint8Array, number | null]

export function readLedgerImage(db: Database): LedgerImage {
  return {
    ...readRest(db),
    networks: readAll(db, storedTables.networks),
    ranges: readAll(db, storedTables.ranges),
  }
}

/** Also yields while it reads the largest tables, since a node that installs a snapshot must keep answering. */
export function* loadLedger(
  ledger: Pick<Ledger, 'load'>,
  db: Database,
): Generator<void, void, void> {
  const networks = yield* readInSlices(db, storedTables.networks)
  const ranges = yield* readInSlices(db, storedTables.ranges)
  yield* ledger.load({ ...readRest(db), networks, ranges })
}

function* readInSlices<Value extends { readonly id: number }>(
  db: Database,
  table: StoredTable<Value, unknown>,
): Generator<void, Value[], void> {
  const select = new RecordReader(db, table).select<[number]>(
    `WHERE id > ? ORDER BY id LIMIT ${PAGE_ROWS}`,
  )
  const rows: Value[] = []
  for (;;) {
    const page = select.all(rows.at(-1)?.id ?? -1)
    rows.push(...page)
    if (page.length < PAGE_ROWS) return rows
    yield
  }
}

function readRest(db: Database): Omit<LedgerImage, 'networks' | 'ranges'> {
  const { cluster, sequences } = readState(db)
  return {
    cluster,
    vrfs: readAll(db, storedTables.vrfs),
    outsideNetworks: readAll(db, storedTables.outsideNetworks),
    zones: readAll(db, storedTables.zones),
    zoneKeys: readAll(db, storedTables.zoneKeys),
    sessions: readSessions(db),
    identity: readIdentity(db),
    catalogue: readCatalogue(db),
    // If no country id was ever issued, the built-in defaults apply.
    countries: sequences.country === 0 ? null : readAll(db, storedTables.countries),
    numberPools: readAll(db, storedTables.numberPools),
    deletions: readDeletions(db),
    reservations: () => readReservations(db),
    references: () => readReferences(db),
    claims: () => readClaims(db),
    numberClaims: () => readNumberClaims(db),
    endedClaims: (networkId, sinceRevision) => readEndedClaims(db, networkId, sinceRevision),
  }
}

/** All rows of a table, in primary key order. */
export function readAll<Value>(db: Database, kind: StoredTable<Value, unknown>): Value[] {
  return new RecordReader(db, kind).all()
}

export function readIdentity(db: Database): StoredIdentities {
  return {
    users: readAll(db, storedTables.users),
    apiTokens: readAll(db, storedTables.apiTokens),
    signingKeys: readAll(db, storedTables.signingKeys),
    revocations: readAll(db, storedTables.revocations),
    loginFailures: readAll(db, storedTables.loginFailures),
    teams: readAll(db, storedTables.teams),
    grants: readAll(db, storedTables.grants),
  }
}

function readCatalogue(db: Database): StoredCatalogue {
  return {
    tags: readAll(db, storedTables.tags),
    customFields: readAll(db, storedTables.customFields),
    settings: readSettings(db),
  }
}

/** Pages by (pool, value), which is unique because a pool allocates each number once. */
function* readNumberClaims(db: Database): Generator<LoadedNumberClaim> {
  const select = db
    .prepare<[number, number, number], NumberClaimRaw>(
      `SELECT id, pool_id, value, details_tags FROM number_claims INDEXED BY number_claims_by_value
       WHERE (pool_id, value) > (?, ?) ORDER BY pool_id, value LIMIT ?`,
    )
    .raw()
  let after: [poolId: number, value: number] = [0, -1]
  for (;;) {
    const page = select.all(...after, PAGE_ROWS) as unknown as NumberClaimRaw[]
    for (const [id, poolId, value, tags] of page) {
      yield { id, poolId, value, details: tags === null ? null : { tags: textToTags(tags) } }
      after = [poolId, value]
    }
    if (page.length === 0) return
  }
}

/** Active reservations that are inside a network, in id order. */
function* readReservations(db: Database): Generator<LoadedReservation> {
  const select = db
    .prepare<[number, number], ReservationRaw>(
      `SELECT id, network_id, family, first, prefix_length FROM reservations
       WHERE id > ? AND network_id <> ${NO_NETWORK} ORDER BY id LIMIT ?`,
    )
    .raw()
  let after = 0
  for (;;) {
    const page = select.all(after, PAGE_ROWS) as unknown as ReservationRaw[]
    for (const [id, networkId, code, first, length] of page) {
      const family = families.nameOf(code)
      const prefixLength = length ?? addressBits(family)
      yield { id, networkId, family, first: bytesToAddress(first), prefixLength }
      after = id
    }
    if (page.length === 0) return
  }
}
