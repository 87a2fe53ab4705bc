// Reads occupants from the state for the search index, by id or in pages. An occupant is a claim (a live or held
// allocation), a reservation or a gateway. No other file of the index knows how they are stored.
import {
  type Allocation,
  addressToBytes,
  gatewayOf,
  type Network,
  type NumberKind,
  type NumberPool,
  type Reservation,
} from '../../../ledger/index.js'
import type { Database, Statement } from '../../open.js'
import type { Occupant } from '../../reads/reads.js'
import { type PreparedSelect, RecordReader } from '../../records/record-table.js'
import { storedTables } from '../../records/stored-tables.js'
import { ALLOCATION_JSON, allocationFromJson } from '../../tables/allocation-row.js'
import { SqliteReservationRows } from '../../tables/reservation-rows.js'
import {
  allocationOccupant,
  DEFAULT_VRF,
  gatewayOccupant,
  type IndexedOccupant,
  KIND_ALLOCATION,
  KIND_RESERVATION,
  reservationOccupant,
} from '../occupant.js'

type Page = [afterId: number, limit: number]

export class OccupantRows {
  readonly #claim: Statement<[number], string>
  readonly #claims: Statement<Page, string>
  readonly #claimsWithIds: Statement<[string], string>
  readonly #holdIds: Statement<[number], number>
  readonly #network: PreparedSelect<[number], Network>
  readonly #networks: PreparedSelect<Page, Network>
  readonly #numberPool: PreparedSelect<[number], NumberPool>
  readonly #coveringClaimCount: Statement<[number, Uint8Array, Uint8Array], number>
  readonly #reservations: SqliteReservationRows
  readonly #reservationIds: Statement<Page, number>

  constructor(db: Database) {
    const prepare = <P extends unknown[], Row>(sql: string) =>
      db.prepare<P, Row>(sql).pluck() as Statement<P, Row>
    // A deleted network leaves holds and blocks behind until the `sweep` command; they occupy no addresses.
    const claims = `SELECT ${ALLOCATION_JSON} FROM claims
      WHERE (EXISTS (SELECT 1 FROM networks WHERE id = network_id)
        OR EXISTS (SELECT 1 FROM outside_networks WHERE id = network_id))`
    const networks = new RecordReader(db, storedTables.networks)
    const inDefault = `WHERE vrf_id = ${DEFAULT_VRF}`
    this.#claim = prepare(`${claims} AND id = ?`)
    this.#claims = prepare(`${claims} AND id > ? ORDER BY id LIMIT ?`)
    this.#claimsWithIds = prepare(
      `${claims} AND id IN (SELECT value FROM json_each(?)) ORDER BY id`,
    )
    this.#holdIds = prepare(
      'SELECT id FROM claims INDEXED BY claims_by_address WHERE network_id = ? AND held_until_ms IS NOT NULL',
    )
    this.#network = networks.select(`${inDefault} AND id = ?`)
    this.#networks = networks.select(`${inDefault} AND id > ? ORDER BY id LIMIT ?`)
    this.#numberPool = new RecordReader(db, storedTables.numberPools).select('WHERE id = ?')
    // Claims in a network never overlap, so only the last one that starts at or before the address can cover it.
    this.#coveringClaimCount = db
      .prepare(
        `SELECT count(*) FROM (SELECT last FROM claims INDEXED BY claims_by_address
           WHERE network_id = ? AND first <= ? ORDER BY first DESC LIMIT 1) WHERE last >= ?`,
      )
      .pluck() as Statement<[number, Uint8Array, Uint8Array], number>
    this.#reservations = new SqliteReservationRows(db)
    this.#reservationIds = db
      .prepare('SELECT id FROM reservations WHERE id > ? ORDER BY id LIMIT ?')
      .pluck() as Statement<Page, number>
  }

  /** null if the number pool no longer exists. */
  kindOfPool(id: number): NumberKind | null {
    return this.#numberPool.get(id)?.kind ?? null
  }

  /** The allocation as the index stores it; null if it occupies no addresses. */
  claim(id: number): IndexedOccupant | null {
    const allocation = this.allocation(id)
    return allocation === null ? null : allocationOccupant(allocation)
  }

  /** null if it occupies no addresses. */
  allocation(id: number): Allocation | null {
    const json = this.#claim.get(id)
    return json === undefined ? null : allocationFromJson(json)
  }

  claims(afterId: number, limit: number): IndexedOccupant[] {
    return this.#claims
      .all(afterId, limit)
      .map(json => allocationOccupant(allocationFromJson(json)))
  }

  /** Those of them that occupy addresses, by id. */
  claimsWithIds(ids: readonly number[]): IndexedOccupant[] {
    const texts = this.#claimsWithIds.all(JSON.stringify(ids))
    return texts.map(json => allocationOccupant(allocationFromJson(json)))
  }

  /** null if it occupies no addresses. */
  reservation(id: number): IndexedOccupant | null {
    const reservation = this.#reservations.reservation(id)
    if (reservation?.status !== 'active') return null
    return reservationOccupant(reservation)
  }

  holdIds(networkId: number): number[] {
    return this.#holdIds.all(networkId)
  }

  /** Active reservations only. */
  reservations(afterId: number, limit: number): IndexedOccupant[] {
    const ids = this.#reservationIds.all(afterId, limit)
    return ids.map(id => this.reservation(id)).filter(reservation => reservation !== null)
  }

  /** null outside the default VRF. */
  network(id: number): Network | null {
    return this.#network.get(id)
  }

  networks(afterId: number, limit: number): Network[] {
    return this.#networks.all(afterId, limit)
  }

  /** null if the network has no gateway, or a claim covers its address. */
  gateway(network: Network): IndexedOccupant | null {
    const address = gatewayOf(network)
    if (address === null) return null
    const key = addressToBytes(address)
    return this.#coveringClaimCount.get(network.id, key, key) === 0
      ? gatewayOccupant(network, address)
      : null
  }

  /** Also finds reservations that have ended. */
  storedReservation(id: number): Reservation | null {
    return this.#reservations.reservation(id)
  }

  /** Loads the entity that an index row refers to. @param ref its id; for a gateway, the id of its network */
  occupant(kind: number, ref: number): Occupant | null {
    if (kind === KIND_ALLOCATION) {
      const allocation = this.allocation(ref)
      return allocation === null ? null : asOccupant(allocation)
    }
    if (kind === KIND_RESERVATION) {
      const reservation = this.#reservations.reservation(ref)
      return reservation === null ? null : { kind: 'reservation', reservation }
    }
    const network = this.network(ref)
    const address = network === null ? null : gatewayOf(network)
    return network === null || address === null ? null : { kind: 'gateway', network, address }
  }
}

function asOccupant(allocation: Allocation): Occupant {
  return { kind: allocation.status === 'allocated' ? 'allocation' : 'hold', allocation }
}
