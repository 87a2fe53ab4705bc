// Allocation rows: claims (live or on hold) in one table, ended ("past") ones in another. In the SQL, status 0 is live
// and kind 2 is a block.

import {
  type Allocation,
  bytesToAddress,
  type ClaimGroup,
  nameKeyOf,
  publishedKeyOf,
} from '../../ledger/index.js'
import { assert } from '../../lib/index.js'
import type { Database, Statement } from '../open.js'
import { blobOf } from './address-blob.js'
import {
  ALLOCATION_COLUMNS,
  ALLOCATION_JSON,
  type AllocationRaw,
  allocationFromJson,
  allocationToRaw,
} from './allocation-row.js'

const columns = ALLOCATION_COLUMNS.split(',')
const placeholders = columns.map(() => '?').join(', ')
const assignments = columns
  .slice(1)
  .map(column => `${column} = ?`)
  .join(',')

export const NAT_OUTSIDE = `INDEXED BY claims_by_nat_inside WHERE status = 0 AND details LIKE '%"nat_inside":%'
  AND details ->> '$[2].nat_inside' = ?`

type Select<Parameters extends unknown[]> = Statement<Parameters, string>

type GroupRaw = { creatorId: number | null; first: Uint8Array | null; last: Uint8Array | null }

export class ClaimRows {
  readonly #insertClaim: Statement
  readonly #insertPlainClaim: Statement
  readonly #insertLiveBlock: Statement
  readonly #insertPast: Statement
  readonly #updateClaim: Statement
  readonly #updatePast: Statement
  readonly #deleteClaim: Statement<[number]>
  readonly #deletePast: Statement<[number]>
  readonly #claim: Select<[number]>
  readonly #past: Select<[number]>
  readonly #claimsIn: Select<[number, Uint8Array, Uint8Array, number, Uint8Array, number]>
  readonly #claimGroups: Statement<[number, Uint8Array, Uint8Array, Uint8Array, number], GroupRaw>
  readonly #liveBlocks: Select<[number, number]>
  readonly #highest: Select<[number]>
  readonly #natOutside: Select<[number, number]>
  readonly #expired: Select<[number, number]>
  readonly #endedHolds: Select<[number, number]>

  constructor(db: Database) {
    const select = <P extends unknown[]>(clauses: string): Select<P> =>
      db.prepare<P, string>(`SELECT ${ALLOCATION_JSON} FROM ${clauses}`).pluck() as Select<P>
    this.#insertClaim = db.prepare(
      `INSERT INTO claims (${ALLOCATION_COLUMNS}, name_key) VALUES (${placeholders}, ?)`,
    )
    // Hot paths: constants are inlined in the SQL, because each bound parameter costs time.
    this.#insertPlainClaim = db.prepare(
      `INSERT INTO claims VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0, ?, ?, NULL, NULL, ?, NULL, NULL,
         NULL, NULL, NULL, ?, NULL, ?, NULL, NULL)`,
    )
    this.#insertLiveBlock = db.prepare(
      `INSERT INTO claims VALUES (?, ?, ?, ?, ?, ?, 2, ?, ?, ?, ?, 0, ?, ?, NULL, NULL, ?, ?, ?,
         NULL, NULL, NULL, ?, NULL, ?, NULL, NULL)`,
    )
    this.#insertPast = db.prepare(`INSERT INTO past_allocations VALUES (${placeholders})`)
    this.#updateClaim = db.prepare(`UPDATE claims SET ${assignments}, name_key = ? WHERE id = ?`)
    this.#updatePast = db.prepare(`UPDATE past_allocations SET ${assignments} WHERE id = ?`)
    this.#deleteClaim = db.prepare('DELETE FROM claims WHERE id = ?')
    this.#deletePast = db.prepare('DELETE FROM past_allocations WHERE id = ?')
    this.#claim = select('claims WHERE id = ?')
    this.#past = select('past_allocations WHERE id = ?')
    // Claims in a network never overlap, so at most one that starts before the range can extend into it.
    this.#claimsIn = select(
      `claims INDEXED BY claims_by_address
       WHERE network_id = ? AND last >= ? AND first <= ? AND first >= coalesce(
         (SELECT first FROM claims INDEXED BY claims_by_address
          WHERE network_id = ? AND first <= ? ORDER BY first DESC LIMIT 1), zeroblob(0))
       ORDER BY first LIMIT ?`,
    )
    // For a single address, `first` and `last` are returned as NULL, because such claims are only counted.
    this.#claimGroups = db.prepare(
      `SELECT creator_id AS creatorId, nullif(first, last) AS first, nullif(last, first) AS last
       FROM claims INDEXED BY claims_by_address WHERE network_id = ? AND first BETWEEN ? AND ? AND last <= ?
       LIMIT ?`,
    )
    this.#liveBlocks = select(
      `claims INDEXED BY claims_by_block
       WHERE network_id = ? AND kind = 2 AND status = 0 ORDER BY block_id, id LIMIT ?`,
    )
    this.#highest = select(
      `claims INDEXED BY claims_by_address
       WHERE network_id = ? AND status = 0 ORDER BY first DESC LIMIT 1`,
    )
    this.#natOutside = select(`claims ${NAT_OUTSIDE} ORDER BY id LIMIT ?`)
    this.#expired = select(
      'claims WHERE status = 0 AND expires_ms <= ? ORDER BY expires_ms, id LIMIT ?',
    )
    this.#endedHolds = select('claims WHERE held_until_ms <= ? ORDER BY held_until_ms, id LIMIT ?')
  }

  allocation(id: number): Allocation | null {
    const json = this.#claim.get(id) ?? this.#past.get(id)
    return json === undefined ? null : allocationFromJson(json)
  }

  insert(allocation: Allocation): void {
    const raw = allocationToRaw(allocation)
    if (!isClaim(allocation)) this.#insertPast.run(...raw)
    else if (isPlain(allocation)) this.#runInsertPlainClaim(raw)
    else if (isLiveBlock(allocation)) this.#runInsertLiveBlock(raw)
    else this.#insertClaim.run(...raw, publishedKeyOf(allocation))
  }

  /** @param before spares a restore the search for a claim @throws if no row has this id */
  update(allocation: Allocation, before: Allocation = allocation): void {
    const { id } = allocation
    if (isClaim(allocation) && !isClaim(before) && this.#deletePast.run(id).changes === 1) {
      this.#insertClaim.run(...allocationToRaw(allocation), publishedKeyOf(allocation))
      return
    }
    const raw = allocationToRaw(allocation)
    const values = raw.slice(1)
    if (isClaim(allocation)) {
      const nameKey = publishedKeyOf(allocation)
      if (this.#updateClaim.run(...values, nameKey, id).changes === 1) return
      assert(this.#deletePast.run(id).changes === 1, `allocation ${id} has no row to replace`)
      this.#insertClaim.run(...raw, nameKey)
    } else if (this.#deleteClaim.run(id).changes === 1) {
      this.#insertPast.run(...raw)
    } else {
      assert(
        this.#updatePast.run(...values, id).changes === 1,
        `allocation ${id} has no row to replace`,
      )
    }
  }

  claimsIn(networkId: number, first: bigint, last: bigint, limit: number): Allocation[] {
    const [from, to] = [blobOf(first), blobOf(last)]
    return this.#claimsIn.all(networkId, from, to, networkId, from, limit).map(allocationFromJson)
  }

  claimGroups(networkId: number, first: bigint, last: bigint, limit = -1): ClaimGroup[] {
    const [from, to] = [blobOf(first), blobOf(last)]
    const groups: ClaimGroup[] = []
    // Single addresses are counted here rather than in SQL, because GROUP BY would sort all the rows first.
    const singles = new Map<number | null, number>()
    for (const raw of this.#claimGroups.iterate(networkId, from, to, to, limit)) {
      const { creatorId } = raw
      if (raw.first === null || raw.last === null)
        singles.set(creatorId, (singles.get(creatorId) ?? 0) + 1)
      else
        groups.push({
          creatorId,
          count: 1,
          first: bytesToAddress(raw.first),
          last: bytesToAddress(raw.last),
        })
    }
    for (const [creatorId, count] of singles) groups.push({ creatorId, count, first, last: first })
    return groups
  }

  liveBlocks(networkId: number, limit: number): Allocation[] {
    return this.#liveBlocks.all(networkId, limit).map(allocationFromJson)
  }

  highestClaim(networkId: number): Allocation | null {
    const json = this.#highest.get(networkId)
    return json === undefined ? null : allocationFromJson(json)
  }

  natOutside(insideId: number, limit: number): Allocation[] {
    return this.#natOutside.all(insideId, limit).map(allocationFromJson)
  }

  expiredClaims(timeMs: number, limit: number): Allocation[] {
    return this.#expired.all(timeMs, limit).map(allocationFromJson)
  }

  endedHolds(timeMs: number, limit: number): Allocation[] {
    return this.#endedHolds.all(timeMs, limit).map(allocationFromJson)
  }

  /** Binds only the columns that are not constants in the statement; indexes follow ALLOCATION_COLUMNS. */
  #runInsertPlainClaim(raw: AllocationRaw): void {
    this.#insertPlainClaim.run(
      raw[0],
      raw[1],
      raw[2],
      raw[3],
      raw[4],
      raw[5],
      raw[6],
      raw[7],
      raw[8],
      raw[9],
      raw[10],
      raw[12],
      raw[13],
      raw[16],
      raw[22],
      nameKeyOf(raw[8]),
    )
  }

  #runInsertLiveBlock(raw: AllocationRaw): void {
    this.#insertLiveBlock.run(
      raw[0],
      raw[1],
      raw[2],
      raw[3],
      raw[4],
      raw[5],
      raw[7],
      raw[8],
      raw[9],
      raw[10],
      raw[12],
      raw[13],
      raw[16],
      raw[17],
      raw[18],
      raw[22],
      nameKeyOf(raw[8]),
    )
  }
}

function isClaim(allocation: Allocation): boolean {
  return allocation.status === 'allocated' || allocation.heldUntilMs !== null
}

/** Live, with no block id, owner or details. */
function isPlain(allocation: Allocation): boolean {
  return (
    isLiveWithoutDetails(allocation) && allocation.blockId === null && allocation.owner === null
  )
}

function isLiveBlock(allocation: Allocation): boolean {
  return isLiveWithoutDetails(allocation) && allocation.kind === 'block'
}

/** Neither released nor on hold, and without a source, holders, MAC, location or other details. */
function isLiveWithoutDetails(allocation: Allocation): boolean {
  const { releasedMs, heldUntilMs, details, holders, sourceId } = allocation
  const isLive = releasedMs === null && heldUntilMs === null
  return isLive && details === null && holders === undefined && sourceId === undefined
}
