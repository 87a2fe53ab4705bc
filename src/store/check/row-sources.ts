// Converts rows to images: the JSON form in which history records an entity. `ipam check` compares each row's image
// with its latest change.
import {
  allocationImage,
  answers,
  type EntityKind,
  imageOf,
  kinds,
  type RecordDescription,
  Reservation,
  SETTINGS_ID,
  Settings,
} from '../../ledger/index.js'
import type { Database } from '../open.js'
import { RecordReader } from '../records/record-table.js'
import { type StoredTable, storedTables } from '../records/stored-tables.js'
import { ALLOCATION_JSON, allocationFromJson } from '../tables/allocation-row.js'
import { readSettings } from '../tables/catalogue-rows.js'
import { NUMBER_COLUMNS, type NumberRaw, numberClaimFromRaw } from '../tables/number-rows.js'
import { SqliteReservationRows } from '../tables/reservation-rows.js'
import { clusterTimeMsOf, readState } from '../tables/state-row.js'

export type RowImage = Readonly<Record<string, unknown>>

export type RowSource = {
  /** In the order of `ids`; null where there is no such row. */
  images(ids: readonly number[]): (RowImage | null)[]
  count(): number
  /** Whether the row may be missing, given the entity's last image. Defaults to never. */
  mayBeMissing?(image: RowImage): boolean
  /** Fields that change without a history entry. */
  readonly untrackedFields?: readonly string[]
  /** Set if `images` returns only some of the fields that history records. */
  readonly isPartial?: true
}

/** Keyed by entity kind. Excludes the cluster, which has no rows. */
export function rowSources(db: Database): Readonly<Record<string, RowSource>> {
  const selectUser = db.prepare<[unknown], unknown>('SELECT 1 FROM users WHERE id = ?')
  const hasNoUser = ({ user_id }: RowImage) => selectUser.get(user_id) === undefined
  /** These rows are deleted with their user, and history records only the user's deletion. */
  const userOwned = (name: keyof typeof kinds) => ({
    ...tableSource(db, name),
    mayBeMissing: hasNoUser,
  })
  const state = readState(db)
  // `cluster.time` is set once the clock has been corrected. It may have been set back, so a row that was deleted as
  // expired may then have any expiry time.
  const latestMs =
    state.cluster?.time === undefined ? clusterTimeMsOf(state) : Number.MAX_SAFE_INTEGER
  const isExpired = ({ expires_at }: RowImage) => Date.parse(String(expires_at)) <= latestMs
  const special: { readonly [Kind in EntityKind]?: RowSource } = {
    allocation: allocationRows(db),
    number: numberRows(db),
    'number-pool': tableSource(db, 'numberPools'),
    settings: settingsRow(db),
    reservation: reservationRows(db),
    alert: { ...tableSource(db, 'alerts'), mayBeMissing: image => image.resolved_at !== null },
    'api-token': userOwned('apiTokens'),
    grant: grantRows(db),
    record: tableSource(db, 'dnsRecords'),
    source: tableSource(db, 'sources'),
    share: {
      ...tableSource(db, 'shares'),
      mayBeMissing: image => isExpired(image) || hasNoUser(image),
    },
    preferences: userOwned('preferences'),
    filter: userOwned('savedFilters'),
    // Notifications are pruned by age, and the age limit is not stored in the state.
    notification: { ...tableSource(db, 'notifications'), mayBeMissing: () => true },
    rule: userOwned('notificationRules'),
    webhook: userOwned('webhooks'),
    job: {
      ...tableSource(db, 'jobs'),
      mayBeMissing: image => image.completed_at !== null || hasNoUser(image),
      untrackedFields: ['successful', 'failed'],
    },
  }
  return { ...plainRows(db), ...special }
}

/** Entity kinds that need no special handling. */
function plainRows(db: Database): Readonly<Record<string, RowSource>> {
  const names = new Map(
    Object.entries(kinds).map(([name, description]) => [description as unknown, name]),
  )
  // `answers` maps each entity kind to [code, property name, record description]. `kinds` maps table names to the same
  // descriptions.
  const rows = Object.entries(answers).flatMap(([entity, [, , description]]) => {
    const name = names.get(description)
    return name === undefined
      ? []
      : [[entity, tableSource(db, name as keyof typeof kinds)] as const]
  })
  return Object.fromEntries(rows)
}

function tableSource(db: Database, name: keyof typeof kinds): RowSource {
  const table = storedTables[name] as StoredTable<unknown>
  const rows = new RecordReader(db, table)
  const byKey = rows.select<[number]>(`WHERE ${table.columns.split(',')[0]} = ?`)
  return {
    images: ids =>
      ids.map(id => {
        const row = byKey.get(id)
        return row === null ? null : imageOf(kinds[name] as RecordDescription<unknown>, row)
      }),
    count: rows.prepareCount(''),
  }
}

const scopeTables: Readonly<Record<string, string>> = {
  'number-pool': 'number_pools',
  zone: 'zones',
}

/** A grant goes with its user, team, VRF, pool or zone, and history records only their deletion. */
function grantRows(db: Database): RowSource {
  const isGone = (table: string, id: unknown) =>
    id !== null && db.prepare(`SELECT 1 FROM ${table} WHERE id = ?`).get(id) === undefined
  return {
    ...tableSource(db, 'grants'),
    mayBeMissing: ({ user_id, team_id, scope_kind, scope_id }) =>
      isGone('users', user_id) ||
      isGone('teams', team_id) ||
      isGone(scopeTables[String(scope_kind)] ?? 'vrfs', scope_id),
  }
}

function settingsRow(db: Database): RowSource {
  const settings = readSettings(db)
  return {
    images: ids =>
      ids.map(id => (settings === null || id !== SETTINGS_ID ? null : imageOf(Settings, settings))),
    count: () => (settings === null ? 0 : 1),
  }
}

function allocationRows(db: Database): RowSource {
  // Times are not compared, and reading and formatting them is slow.
  const withoutTimes = ALLOCATION_JSON.replace(
    'allocated_ms, expires_ms, released_ms, held_until_ms',
    '0, NULL, NULL, NULL',
  )
  const rowIn = (table: string) => `(SELECT ${withoutTimes} FROM ${table} WHERE id = wanted.value)`
  const select = db
    .prepare<[string], string | null>(
      `SELECT coalesce(${rowIn('claims')}, ${rowIn('past_allocations')}) FROM json_each(?) AS wanted`,
    )
    .pluck()
  return {
    images: ids =>
      select
        .all(JSON.stringify(ids))
        .map(json => (json === null ? null : allocationImage(allocationFromJson(json)))),
    count: () => countOf(db, ['claims', 'past_allocations']),
  }
}

function reservationRows(db: Database): RowSource {
  const rows = new SqliteReservationRows(db)
  return {
    images: ids =>
      ids.map(id => {
        const reservation = rows.reservation(id)
        return reservation === null ? null : imageOf(Reservation, reservation)
      }),
    count: () => countOf(db, ['reservations', 'past_reservations']),
  }
}

/** A partial image: history also has the pool's name and number format, but the pool may have been deleted. */
function numberRows(db: Database): RowSource {
  const select = ['number_claims', 'past_numbers'].map(table =>
    db.prepare<[number], NumberRaw>(`SELECT ${NUMBER_COLUMNS} FROM ${table} WHERE id = ?`).raw(),
  )
  return {
    images: ids =>
      ids.map(id => {
        const [live, past] = select.map(statement => statement.get(id) as NumberRaw | undefined)
        const raw = live ?? past
        if (raw === undefined) return null
        const { poolId: pool_id, value, description, owner, revision } = numberClaimFromRaw(raw)
        const status = live === undefined ? 'released' : 'allocated'
        return { pool_id, value, description, owner, status, revision }
      }),
    count: () => countOf(db, ['number_claims', 'past_numbers']),
    isPartial: true,
  }
}

function countOf(db: Database, tables: readonly string[]): number {
  const counts = tables.map(table => `(SELECT count(*) FROM ${table})`)
  return db
    .prepare(`SELECT ${counts.join(' + ')}`)
    .pluck()
    .get() as number
}
