// Numbers (VLAN ids, AS numbers and so on) allocated from pools: live ones ("claims") in one table, released ones in
// another.
import type { NumberClaim, NumberSpan } from '../../ledger/index.js'
import { assert } from '../../lib/index.js'
import type { Database, Statement } from '../open.js'
import { tablelessCodecs } from '../records/stored-tables.js'

const columns = [
  'id',
  'pool_id',
  'value',
  'description',
  'owner',
  'allocated_ms',
  'revision',
  'name',
  'creator_id',
  'holders',
  'details_title',
  'details_tags',
  'details_custom_fields',
]
export const NUMBER_COLUMNS = columns.join(', ')
const placeholders = columns.map(() => '?').join(', ')
const NO_DETAILS = [null, null, null] as const

type DetailsRaw = [title: string | null, tags: string | null, customFields: string | null]

export type NumberRaw = [
  id: number,
  poolId: number,
  value: number,
  description: string | null,
  owner: string | null,
  allocatedMs: number,
  revision: number,
  name: string | null,
  creatorId: number | null,
  holders: string | null,
  ...details: DetailsRaw,
]

type PastNumberRaw = [releasedMs: number, ...NumberRaw]

/** Decodes a row of `number_claims`. */
export function numberClaimFromRaw(raw: NumberRaw): NumberClaim {
  const [
    id,
    poolId,
    value,
    description,
    owner,
    allocatedMs,
    revision,
    name,
    creatorId,
    holders,
    ...detailColumns
  ] = raw
  const live = { status: 'allocated', releasedMs: null } as const
  // The tags column is null only if there are no details at all. `tablelessCodecs.details` converts the three columns.
  const details = detailColumns[1] === null ? null : tablelessCodecs.details.fromRow(detailColumns)
  return {
    id,
    poolId,
    value,
    description,
    owner,
    allocatedMs,
    ...live,
    revision,
    name,
    details,
    creatorId,
    ...(holders !== null && { holders: JSON.parse(holders) }),
  }
}

export class NumberRows {
  readonly #insertLive: Statement
  readonly #insertPast: Statement
  readonly #updateLive: Statement
  readonly #deleteLive: Statement<[number]>
  readonly #deletePast: Statement<[number]>
  readonly #selectPast: Statement<[number], PastNumberRaw>
  readonly #selectLive: Statement<[number, number], NumberRaw>
  readonly #selectById: Statement<[number], NumberRaw>
  readonly #selectLiveInPool: Statement<[number, number], NumberRaw>
  readonly #selectLowest: Statement<[number], number | null>
  readonly #selectHighest: Statement<[number], number | null>

  constructor(db: Database) {
    // With only one aggregate in a statement, SQLite reads only that end of the index.
    const selectEnd = (end: 'min' | 'max') =>
      db
        .prepare<[number], number | null>(
          `SELECT ${end}(value) FROM number_claims WHERE pool_id = ?`,
        )
        .pluck()
    this.#selectLowest = selectEnd('min')
    this.#selectHighest = selectEnd('max')
    this.#insertLive = db.prepare(
      `INSERT INTO number_claims (${NUMBER_COLUMNS}) VALUES (${placeholders})`,
    )
    this.#insertPast = db.prepare(
      `INSERT INTO past_numbers (${NUMBER_COLUMNS}, released_ms) VALUES (${placeholders}, ?)`,
    )
    this.#updateLive = db.prepare(
      `UPDATE number_claims SET ${columns
        .slice(1)
        .map(column => `${column} = ?`)
        .join(', ')} WHERE id = ?`,
    )
    this.#deleteLive = db.prepare('DELETE FROM number_claims WHERE id = ?')
    this.#deletePast = db.prepare('DELETE FROM past_numbers WHERE id = ?')
    this.#selectPast = db
      .prepare<[number], PastNumberRaw>(
        `SELECT released_ms, ${NUMBER_COLUMNS} FROM past_numbers WHERE id = ?`,
      )
      .raw() as Statement<[number], PastNumberRaw>
    const select = <P extends unknown[]>(clauses: string) =>
      db
        .prepare<P, NumberRaw>(`SELECT ${NUMBER_COLUMNS} FROM number_claims ${clauses}`)
        .raw() as Statement<P, NumberRaw>
    this.#selectById = select('WHERE id = ?')
    this.#selectLive = select('INDEXED BY number_claims_by_value WHERE pool_id = ? AND value = ?')
    this.#selectLiveInPool = select(
      'INDEXED BY number_claims_by_pool WHERE pool_id = ? ORDER BY id LIMIT ?',
    )
  }

  claim(poolId: number, value: number): NumberClaim | null {
    const raw = this.#selectLive.get(poolId, value)
    return raw === undefined ? null : numberClaimFromRaw(raw)
  }

  claimWithId(id: number): NumberClaim | null {
    const raw = this.#selectById.get(id)
    return raw === undefined ? null : numberClaimFromRaw(raw)
  }

  releasedWithId(id: number): NumberClaim | null {
    const row = this.#selectPast.get(id)
    if (row === undefined) return null
    const [releasedMs, ...raw] = row
    return { ...numberClaimFromRaw(raw), status: 'released', releasedMs }
  }

  claims(poolId: number, limit: number): NumberClaim[] {
    return this.#selectLiveInPool.all(poolId, limit).map(numberClaimFromRaw)
  }

  span(poolId: number): NumberSpan | null {
    const lowest = this.#selectLowest.get(poolId)
    const highest = this.#selectHighest.get(poolId)
    return lowest == null || highest == null ? null : { lowest, highest }
  }

  insert(claim: NumberClaim): void {
    const { releasedMs } = claim
    if (releasedMs === null) this.#insertLive.run(...numberToRaw(claim))
    else this.#insertPast.run(...numberToRaw(claim), releasedMs)
  }

  /** @throws if no row has this id, or if a released number would change without becoming live again */
  update(claim: NumberClaim): void {
    const { id, releasedMs } = claim
    const [, ...values] = numberToRaw(claim)
    const changed =
      releasedMs === null ? this.#updateLive.run(...values, id) : this.#deleteLive.run(id)
    const isRestored = changed.changes === 0 && releasedMs === null
    if (isRestored && this.#deletePast.run(id).changes === 1) {
      this.insert(claim)
      return
    }
    assert(changed.changes === 1, `number ${id} has no live row to replace`)
    if (releasedMs !== null) this.#insertPast.run(id, ...values, releasedMs)
  }
}

function numberToRaw(claim: NumberClaim): NumberRaw {
  const { id, poolId, value, description, owner, allocatedMs, revision, name, details } = claim
  const detailColumns =
    details === null ? NO_DETAILS : (tablelessCodecs.details.toRow(details) as DetailsRaw)
  return [
    id,
    poolId,
    value,
    description,
    owner,
    allocatedMs,
    revision,
    name,
    claim.creatorId,
    claim.holders === undefined ? null : JSON.stringify(claim.holders),
    ...detailColumns,
  ]
}
