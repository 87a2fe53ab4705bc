// Writes the table `listing`, which has the allocations, holds and reservations of every VRF.
import type { Database, Statement } from '../../open.js'
import { DEFAULT_VRF, type IndexedOccupant } from '../occupant.js'
import { BLOCK_BITS } from '../queries/scope-checks.js'
import { blockKeyOf } from '../search-index-database.js'
import { listingId, listingRow } from './listing-row.js'
import { RowInserter } from './row-inserter.js'

/** The bits of an address below its block. */
const HOST_BITS = { 4: BigInt(32 - BLOCK_BITS[4]), 6: BigInt(128 - BLOCK_BITS[6]) }

export class ListingTable {
  readonly #rows: RowInserter
  readonly #addToBlock: Statement<[count: number, id: number]>
  readonly #delete: Statement<[string], { readonly id: number; readonly vrfId: number }>
  readonly #ofNetwork: Statement<[number, number], number>

  constructor(db: Database) {
    this.#rows = new RowInserter(db, 'listing')
    this.#addToBlock = db.prepare(
      `INSERT INTO listing_blocks SELECT ${blockKeyOf('listing')}, ? FROM listing WHERE id = ?
       ON CONFLICT DO UPDATE SET count = count + excluded.count`,
    )
    this.#delete = db.prepare(
      'DELETE FROM listing WHERE id IN (SELECT value FROM json_each(?)) RETURNING id, vrf_id AS vrfId',
    )
    this.#ofNetwork = db
      .prepare('SELECT id FROM listing WHERE network_id = ? LIMIT ?')
      .pluck() as Statement<[number, number], number>
  }

  /** The occupants must not be listed yet. */
  add(occupants: readonly IndexedOccupant[]): void {
    this.#rows.insert(occupants.map(listingRow))
    let count = 0
    occupants.forEach((occupant, at) => {
      const next = occupants[at + 1]
      count++
      if (next !== undefined && shareBlock(occupant, next)) return
      this.#addToBlock.run(count, listingId(occupant))
      count = 0
    })
  }

  /** @returns those of the row ids that were listed outside the default VRF */
  remove(ids: readonly number[]): number[] {
    const removed = this.#delete.all(JSON.stringify(ids))
    return removed.filter(({ vrfId }) => vrfId !== DEFAULT_VRF).map(({ id }) => id)
  }

  /** Up to `limit` row ids. */
  ofNetwork(networkId: number, limit: number): number[] {
    return this.#ofNetwork.all(networkId, limit)
  }
}

function shareBlock(a: IndexedOccupant, b: IndexedOccupant): boolean {
  if (a.networkId !== b.networkId || a.vrfId !== b.vrfId || a.family !== b.family) return false
  return ((a.first ^ b.first) | (a.last ^ b.last)) >> HOST_BITS[a.family] === 0n
}
