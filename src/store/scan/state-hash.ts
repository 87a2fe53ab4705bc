// SHA-256 of all replicated data. Nodes at the same applied index get the same hash.
import { createHash } from 'node:crypto'
import { encodeOutcomes } from '../codec/outcome-codec.js'
import { pack } from '../codec/packed.js'
import type { Database } from '../open.js'
import { stored, storedLinks } from '../records/stored.js'
import { ALLOCATION_COLUMNS } from '../tables/allocation-row.js'
import { SETTINGS_COLUMNS } from '../tables/catalogue-rows.js'
import { DELETION_COLUMNS } from '../tables/deletion-rows.js'
import { END_COLUMNS } from '../tables/end-rows.js'
import { NUMBER_COLUMNS } from '../tables/number-rows.js'
import { PAST_RESERVATION_COLUMNS, RESERVATION_COLUMNS } from '../tables/reservation-rows.js'
import { readSessions } from '../tables/session-rows.js'
import { readState } from '../tables/state-row.js'

const PAGE_ROWS = 500

export type StateHash = { readonly appliedIndex: number; readonly hash: string }

/** `before` is a key that sorts before every row, with one value for each leading key column. */
type Table = { readonly name: string; readonly columns: string; readonly before: Key }
type Key = readonly (number | string)[]

const BY_NUMBER: Key = [-1]
const BY_TEXT: Key = ['']

/** The hash orders the subnet facet's columns differently from the description. */
const NETWORK_COLUMNS = stored.networks.columns.replace(
  /(subnet_gateway, subnet_vlan_id, subnet_location), (subnet_custom_fields)/,
  '$2, $1',
)

function described(name: keyof typeof stored, before = BY_NUMBER): Table {
  const { table, columns } = stored[name]
  return { name: table, columns, before }
}

/** Hashed in this order, each by key. The order affects the hash; nodes compare only within a schema version. */
const ordered: readonly Table[] = [
  described('vrfs'),
  { name: 'networks', columns: NETWORK_COLUMNS, before: BY_NUMBER },
  { name: 'claims', columns: ALLOCATION_COLUMNS, before: BY_NUMBER },
  { name: 'past_allocations', columns: ALLOCATION_COLUMNS, before: BY_NUMBER },
  described('numberPools'),
  { name: 'number_claims', columns: NUMBER_COLUMNS, before: BY_NUMBER },
  { name: 'past_numbers', columns: `${NUMBER_COLUMNS}, released_ms`, before: BY_NUMBER },
  { name: 'deletions', columns: DELETION_COLUMNS, before: [-1, -1] },
  described('users'),
  described('apiTokens'),
  described('signingKeys', BY_TEXT),
  described('revocations', BY_TEXT),
  described('loginFailures', BY_TEXT),
  described('tags'),
  described('customFields'),
  { name: 'settings', columns: SETTINGS_COLUMNS, before: BY_NUMBER },
  { name: 'reservations', columns: RESERVATION_COLUMNS, before: BY_NUMBER },
  { name: 'past_reservations', columns: PAST_RESERVATION_COLUMNS, before: BY_NUMBER },
  described('alerts'),
  described('shares'),
  described('preferences'),
  described('savedFilters'),
  described('notifications'),
  described('notificationRules'),
  { name: 'crossings', columns: storedLinks.crossings.columns, before: [-1, -1, -1] },
  described('webhooks'),
  {
    name: 'pending_deliveries',
    columns: storedLinks.pendingDeliveries.columns,
    before: [-1, -1],
  },
  described('deliveryAttempts'),
  described('jobs'),
  described('imports', BY_TEXT),
  described('importParts', BY_TEXT),
  described('countries'),
  described('comments'),
  { name: 'ends', columns: END_COLUMNS, before: [-1, -1, -1] },
  { name: 'changes', columns: 'position, line, hash', before: BY_NUMBER },
  { name: 'idempotency', columns: 'scope_hash, request_hash, time_ms, outcome', before: BY_TEXT },
]
/** Tables not listed above are appended automatically. */
const tables: readonly Table[] = [
  ...ordered,
  ...(Object.keys(stored) as (keyof typeof stored)[])
    .map(name => described(name))
    .filter(table => !ordered.some(({ name }) => name === table.name)),
]

/**
 * Runs in the caller's read transaction and yields after every page. Outcomes are hashed by session and sequence rather
 * than by row, because their rows depend on each node's batch boundaries.
 */
export function* hashState(db: Database): Generator<void, StateHash, void> {
  const sha = createHash('sha256')
  const state = readState(db)
  sha.update(pack(Object.values(state)))
  for (const table of tables) {
    sha.update(table.name)
    for (const page of pagesOf(db, table)) {
      sha.update(pack(page))
      yield
    }
  }
  for (const { nodeId, start, awaitedFrom, outcomes } of readSessions(db)) {
    sha.update(pack([nodeId, start, awaitedFrom]))
    sha.update(encodeOutcomes([...outcomes]))
  }
  return { appliedIndex: state.appliedIndex, hash: sha.digest('hex') }
}

function* pagesOf(db: Database, { name, columns, before }: Table): Generator<unknown[][]> {
  const key = columns.split(',').slice(0, before.length).join(',')
  const marks = before.map(() => '?').join(', ')
  const select = db
    .prepare<(number | string)[], unknown[]>(
      `SELECT ${columns} FROM ${name} WHERE (${key}) > (${marks}) ORDER BY ${key} LIMIT ?`,
    )
    .raw()
  let after = before
  for (;;) {
    const page = select.all(...after, PAGE_ROWS)
    const end = page.at(-1)
    if (end === undefined) return
    yield page
    after = end.slice(0, before.length) as Key
  }
}
