// Writes the table `listing`, which has the allocations, holds and reservations of every VRF.
import type { Database, Statement } from '../open.js'
import { KINDS, listingRow } from './listing-row.js'
import type { IndexedOccupant } from './occupant.js'

export class ListingTable {
  readonly #write: Statement
  readonly #delete: Statement<[number]>
  readonly #deleteOfNetwork: Statement<[number, number]>

  constructor(db: Database) {
    this.#write = db.prepare(
      'INSERT INTO listing VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)',
    )
    this.#delete = db.prepare('DELETE FROM listing WHERE id = ?')
    this.#deleteOfNetwork = db.prepare(
      'DELETE FROM listing WHERE id IN (SELECT id FROM listing WHERE network_id = ? LIMIT ?)',
    )
  }

  /** Replaces the occupant of that kind and id; null deletes it. */
  replace(kind: number, ref: number, occupant: IndexedOccupant | null): void {
    // Not INSERT OR REPLACE, which would skip the trigger that counts a row out.
    this.#delete.run(ref * KINDS + kind)
    if (occupant !== null) this.#write.run(...listingRow(occupant))
  }

  /** Removes up to `limit` occupants of a network. @returns whether there were fewer than `limit` */
  removeNetworkOccupants(networkId: number, limit: number): boolean {
    return this.#deleteOfNetwork.run(networkId, limit).changes < limit
  }
}
