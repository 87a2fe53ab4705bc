// SHA-256 of all replicated data, or of the live data and one slice of the history. Nodes at the same applied index get
// the same hash.
import { createHash, type Hash } from 'node:crypto'
import type { SliceResult, StateSlice } from '../../lib/index.js'
import { encodeOutcomes } from '../codec/outcome-codec.js'
import { pack } from '../codec/packed.js'
import type { Database } from '../open.js'
import { linkTables, storedTables } from '../records/stored-tables.js'
import { ALLOCATION_COLUMNS } from '../tables/allocation-row.js'
import { SETTINGS_COLUMNS } from '../tables/catalogue-rows.js'
import { ChangeLines } from '../tables/change-lines.js'
import { DELETION_COLUMNS } from '../tables/deletion-rows.js'
import { EXPIRY_COLUMNS } from '../tables/expiry-rows.js'
import { NUMBER_COLUMNS } from '../tables/number-rows.js'
import { PAST_RESERVATION_COLUMNS, RESERVATION_COLUMNS } from '../tables/reservation-rows.js'
import { readSessions } from '../tables/session-rows.js'
import { readState, type State } from '../tables/state-row.js'
import { verifyHistorySlice } from './history-slice.js'

const PAGE_ROWS = 500
const ABOVE_ALL_KEYS = Number.MAX_SAFE_INTEGER

export type StateHash = {
  readonly appliedIndex: number
  readonly hash: string
  /** Absent from a full hash. */
  readonly slice?: SliceResult
}

/** The first columns are the table's key. `startKey` has a value for each of them, and sorts before every row. */
type Table = { readonly name: string; readonly columns: string; readonly startKey: Key }
type Key = readonly (number | string)[]

const NUMBER_START_KEY: Key = [-1]
const TEXT_START_KEY: Key = ['']

/** Hashed line by line, because each node packs its own blocks. */
const HISTORY: Table = {
  name: 'changes',
  columns: 'position, line, hash',
  startKey: NUMBER_START_KEY,
}

/** The hash takes `subnet_custom_fields` before the other subnet columns, unlike the record's field order. */
const NETWORK_COLUMNS = storedTables.networks.columns.replace(
  /(subnet_gateway, subnet_vlan_id, subnet_location), (subnet_custom_fields)/,
  '$2, $1',
)

function recordTable(name: keyof typeof storedTables, startKey = NUMBER_START_KEY): Table {
  const { table, columns } = storedTables[name]
  return { name: table, columns, startKey }
}

/** Tables are hashed in this order, and their rows in key order. Only hashes of one schema version are compared. */
const orderedTables: readonly Table[] = [
  recordTable('vrfs'),
  { name: 'networks', columns: NETWORK_COLUMNS, startKey: NUMBER_START_KEY },
  { name: 'claims', columns: `${ALLOCATION_COLUMNS}, name_key`, startKey: NUMBER_START_KEY },
  { name: 'past_allocations', columns: ALLOCATION_COLUMNS, startKey: NUMBER_START_KEY },
  recordTable('numberPools'),
  { name: 'number_claims', columns: NUMBER_COLUMNS, startKey: NUMBER_START_KEY },
  { name: 'past_numbers', columns: `${NUMBER_COLUMNS}, released_ms`, startKey: NUMBER_START_KEY },
  { name: 'deletions', columns: DELETION_COLUMNS, startKey: [-1, -1] },
  recordTable('users'),
  recordTable('apiTokens'),
  recordTable('signingKeys', TEXT_START_KEY),
  recordTable('revocations', TEXT_START_KEY),
  recordTable('loginFailures', TEXT_START_KEY),
  recordTable('tags'),
  recordTable('customFields'),
  { name: 'settings', columns: SETTINGS_COLUMNS, startKey: NUMBER_START_KEY },
  { name: 'reservations', columns: RESERVATION_COLUMNS, startKey: NUMBER_START_KEY },
  { name: 'past_reservations', columns: PAST_RESERVATION_COLUMNS, startKey: NUMBER_START_KEY },
  recordTable('alerts'),
  recordTable('shares'),
  recordTable('preferences'),
  recordTable('savedFilters'),
  recordTable('notifications'),
  recordTable('notificationRules'),
  { name: 'crossings', columns: linkTables.crossings.columns, startKey: [-1, -1, -1] },
  recordTable('webhooks'),
  {
    name: 'pending_deliveries',
    columns: linkTables.pendingDeliveries.columns,
    startKey: [-1, -1],
  },
  recordTable('deliveryAttempts'),
  recordTable('jobs'),
  recordTable('imports', TEXT_START_KEY),
  recordTable('importParts', TEXT_START_KEY),
  recordTable('countries'),
  recordTable('comments'),
  { name: 'ends', columns: EXPIRY_COLUMNS, startKey: [-1, -1, -1] },
  { name: 'holders', columns: linkTables.holders.columns, startKey: ['', -1, -1, -1] },
  { name: 'sightings', columns: linkTables.sightings.columns, startKey: [-1, -1, -1] },
  HISTORY,
  {
    name: 'idempotency',
    columns: 'time_ms, scope_hash, request_hash, outcome',
    startKey: [Number.MIN_SAFE_INTEGER, ''],
  },
]
/** Tables not listed above are appended automatically. */
const tables: readonly Table[] = [
  ...orderedTables,
  ...(Object.keys(storedTables) as (keyof typeof storedTables)[])
    .map(name => recordTable(name))
    .filter(table => !orderedTables.some(({ name }) => name === table.name)),
]

/** The tables that grow with the history. The key of each is one integer. */
const slicedTables: readonly Table[] = [
  ...tables.filter(({ name }) => /^(past_|delivery_attempts$|action_revisions$)/.test(name)),
  { name: 'network_changes', columns: 'position, network_id', startKey: NUMBER_START_KEY },
]
const liveTables = tables.filter(table => table !== HISTORY && !slicedTables.includes(table))

/**
 * Runs in the caller's read transaction and yields after every page. Without a slice, it hashes everything. If you change
 * the hash of a slice within a schema, raise `SLICED_HASH_VERSION` in src/effects/cluster/comparison-frames.ts.
 * A session holds the outcomes of the commands that one node sent since it started. They are hashed by sequence number
 * rather than by row, because how they are split into rows depends on each node's batch boundaries.
 */
export function* hashState(db: Database, slice?: StateSlice): Generator<void, StateHash, void> {
  const sha = createHash('sha256')
  const state = readState(db)
  sha.update(pack(Object.values(state)))
  for (const table of slice === undefined ? tables : liveTables) {
    sha.update(table.name)
    for (const page of table === HISTORY ? pagesOfHistory(db) : pagesOf(db, table)) {
      sha.update(pack(page))
      yield
    }
  }
  // `start` counts the node's starts; `awaitedFrom` is the lowest sequence number whose outcome it still needs.
  for (const { nodeId, start, awaitedFrom, outcomes } of readSessions(db)) {
    sha.update(pack([nodeId, start, awaitedFrom]))
    sha.update(encodeOutcomes([...outcomes]))
  }
  const sliced = slice && { slice: yield* hashSlice(db, state, slice, sha) }
  return { appliedIndex: state.appliedIndex, hash: sha.digest('hex'), ...sliced }
}

function* hashSlice(
  db: Database,
  state: State,
  { rows, before }: StateSlice,
  sha: Hash,
): Generator<void, SliceResult, void> {
  const next: Record<string, number> = {}
  for (const table of slicedTables) {
    sha.update(table.name)
    const range = { before: before[table.name] ?? ABOVE_ALL_KEYS, limit: rows }
    const key = yield* hashRowsBefore(db, table, range, sha)
    if (key !== null) next[table.name] = key
  }
  // The state row has the head of the chain, which covers the content of every line as long as the chain is intact.
  const range = { before: before.changes ?? ABOVE_ALL_KEYS, limit: 2 * rows }
  const history = yield* verifyHistorySlice(db, state, range)
  sha.update(pack([history.lineCount, history.next, history.damagedPosition]))
  if (history.next !== null) next[HISTORY.name] = history.next
  return { next, damagedPosition: history.damagedPosition }
}

/** @returns the key below which the next slice starts; null if this slice reached the oldest row */
function* hashRowsBefore(
  db: Database,
  { name, columns }: Table,
  { before, limit }: { readonly before: number; readonly limit: number },
  sha: Hash,
): Generator<void, number | null, void> {
  const [key] = columns.split(',')
  const select = db
    .prepare<[number, number], [key: number, ...unknown[]]>(
      `SELECT ${columns} FROM ${name} WHERE ${key} < ? ORDER BY ${key} DESC LIMIT ?`,
    )
    .raw()
  let next: number | null = before
  for (let left = limit; left > 0 && next !== null; left -= PAGE_ROWS) {
    const wanted = Math.min(PAGE_ROWS, left)
    const page = select.all(next, wanted)
    sha.update(pack(page))
    next = page[wanted - 1]?.[0] ?? null
    yield
  }
  return next
}

/** A damaged block is left out, so that this node's hash differs from the others'. */
function* pagesOfHistory(db: Database): Generator<unknown[][]> {
  const lines = new ChangeLines(db, () => {})
  let page = lines.after(-1, PAGE_ROWS)
  for (let last = page.at(-1); last !== undefined; last = page.at(-1)) {
    yield page.map(({ position, line, hash }) => [position, line, hash])
    page = lines.after(last.position, PAGE_ROWS)
  }
}

function* pagesOf(db: Database, { name, columns, startKey }: Table): Generator<unknown[][]> {
  const key = columns.split(',').slice(0, startKey.length).join(',')
  const placeholders = startKey.map(() => '?').join(', ')
  const select = db
    .prepare<(number | string)[], unknown[]>(
      `SELECT ${columns} FROM ${name} WHERE (${key}) > (${placeholders}) ORDER BY ${key} LIMIT ?`,
    )
    .raw()
  let after = startKey
  for (;;) {
    const page = select.all(...after, PAGE_ROWS)
    const lastRow = page.at(-1)
    if (lastRow === undefined) return
    yield page
    after = lastRow.slice(0, startKey.length) as Key
  }
}
