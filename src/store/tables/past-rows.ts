// Ended allocations, numbers and reservations: read in the order they ended, and deleted once their history is pruned.
import {
  bytesToAddress,
  type EndedAllocation,
  type EndedClaim,
  type PruneScanRange,
} from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'

type PastRaw = [
  id: number,
  revision: number,
  networkId: number,
  first: Uint8Array,
  last: Uint8Array,
]

const NUMBER_AND_RESERVATION_TABLES = ['past_numbers', 'past_reservations'] as const

export class PastRows {
  readonly #db: Database
  readonly #allocations: Statement<[number, number, number, number], PastRaw>
  readonly #deleteAllocation: Statement<[number]>
  readonly #deleteNumbersAndReservations: readonly Statement<[number, number]>[]

  constructor(db: Database) {
    this.#db = db
    this.#allocations = db
      .prepare<[number, number, number, number], PastRaw>(
        `SELECT id, revision, network_id, first, last
         FROM past_allocations INDEXED BY past_allocations_by_revision
         WHERE (revision, id) >= (?, ?) AND revision < ? ORDER BY revision, id LIMIT ?`,
      )
      .raw() as Statement<[number, number, number, number], PastRaw>
    this.#deleteAllocation = db.prepare('DELETE FROM past_allocations WHERE id = ?')
    this.#deleteNumbersAndReservations = NUMBER_AND_RESERVATION_TABLES.map(table =>
      db.prepare(
        `DELETE FROM ${table} WHERE id IN (SELECT id FROM ${table} INDEXED BY ${table}_by_revision
         WHERE revision < ? ORDER BY revision, id LIMIT ?)`,
      ),
    )
  }

  allocations(
    { fromRevision, fromId, beforeRevision }: PruneScanRange,
    limit: number,
  ): EndedAllocation[] {
    return this.#allocations.all(fromRevision, fromId, beforeRevision, limit).map(raw => {
      const [id, revision, networkId, first, last] = raw
      return { id, revision, networkId, first: bytesToAddress(first), last: bytesToAddress(last) }
    })
  }

  endedClaims(networkId: number, sinceRevision: number, limit: number): EndedClaim[] {
    return readEndedClaims(this.#db, networkId, sinceRevision).take(limit).toArray()
  }

  forgetAllocation(id: number): void {
    this.#deleteAllocation.run(id)
  }

  /** Deletes up to `limit` numbers and reservations that ended before the revision. @returns how many */
  forgetEndedNumbersAndReservations(beforeRevision: number, limit: number): number {
    let deleted = 0
    for (const statement of this.#deleteNumbersAndReservations)
      deleted += statement.run(beforeRevision, limit - deleted).changes
    return deleted
  }
}

/**
 * Ended allocations in the order they ended. That order has no index, as one would slow every release. It is needed
 * only by pools that prefer the least recently used block, at startup and when they are resized.
 */
export function* readEndedClaims(
  db: Database,
  networkId: number,
  sinceRevision: number,
): Generator<EndedClaim> {
  const select = db
    .prepare<[number, number], [number, number, Uint8Array, Uint8Array]>(
      `SELECT id, revision, first, last FROM past_allocations INDEXED BY past_allocations_by_network
       WHERE network_id = ? AND revision >= ? ORDER BY revision, id`,
    )
    .raw()
  for (const raw of select.iterate(networkId, sinceRevision)) {
    const [id, revision, first, last] = raw as unknown as [number, number, Uint8Array, Uint8Array]
    yield { id, revision, first: bytesToAddress(first), last: bytesToAddress(last) }
  }
}
