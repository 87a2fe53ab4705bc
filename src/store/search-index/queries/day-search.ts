// Queries the daily counts of allocations and releases.

import type { Database, Statement } from '../../open.js'
import type { DayQuery } from '../messages.js'
import { DEFAULT_VRF } from '../occupant.js'
import type { DayCount } from '../search-index-queries.js'

const COLUMNS = `network_id AS networkId, day, allocated, released,
  addresses_allocated AS addressesAllocated, addresses_released AS addressesReleased`

export class DaySearch {
  readonly #all: Statement<[number, number], DayCount>
  readonly #ofNetwork: Statement<[number, number, number], DayCount>

  constructor(db: Database) {
    this.#all = db.prepare(
      `SELECT ${COLUMNS} FROM days WHERE day BETWEEN ? AND ? AND vrf_id = ${DEFAULT_VRF} ORDER BY day, network_id`,
    )
    this.#ofNetwork = db.prepare(
      `SELECT ${COLUMNS} FROM days INDEXED BY days_by_network
       WHERE network_id = ? AND day BETWEEN ? AND ? ORDER BY day`,
    )
  }

  /**
   * Days are counted from 1970-01-01, and the range is inclusive. Without a network id, covers all networks in the
   * default VRF.
   */
  find({ networkId, fromDay, toDay }: DayQuery): DayCount[] {
    if (networkId === null) return this.#all.all(fromDay, toDay)
    return this.#ofNetwork.all(networkId, fromDay, toDay)
  }
}
