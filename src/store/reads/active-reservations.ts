// Pages through the active reservations of all networks, by id or by expiry.
import {
  type Cidr,
  type LedgerRows,
  type Network,
  networkRange,
  type Reservation,
} from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import {
  type ActiveReservationRow,
  activeReservationFromRow,
  RESERVATION_COLUMNS,
} from '../tables/reservation-rows.js'
import type { AddressReads, PageRequest } from './reads.js'

export class ActiveReservations {
  readonly #byId: Statement<[number, number], ActiveReservationRow>
  readonly #expiring: Statement<[number, number, number, number], ActiveReservationRow>

  constructor(db: Database) {
    const select = <P extends unknown[]>(clauses: string) =>
      db
        .prepare<P, ActiveReservationRow>(
          `SELECT ${RESERVATION_COLUMNS} FROM reservations ${clauses}`,
        )
        .raw() as Statement<P, ActiveReservationRow>
    this.#byId = select('WHERE id > ? ORDER BY id LIMIT ?')
    this.#expiring = select(
      `INDEXED BY reservations_by_expiry WHERE expires_ms IS NOT NULL
         AND (expires_ms, id) > (?, ?) AND expires_ms <= ? ORDER BY expires_ms, id LIMIT ?`,
    )
  }

  page({ afterId, limit }: PageRequest): Reservation[] {
    return this.#byId.all(afterId, limit).map(activeReservationFromRow)
  }

  /** The reservations that expire up to `untilMs`, soonest first. @param after the last row of the previous page */
  expiringPage(
    untilMs: number,
    after: Parameters<AddressReads['expiringLeasePage']>[1],
    limit: number,
  ): Reservation[] {
    const { expiresMs, id } = after ?? { expiresMs: Number.MIN_SAFE_INTEGER, id: 0 }
    return this.#expiring.all(expiresMs, id, untilMs, limit).map(activeReservationFromRow)
  }
}

/** `network` is the most specific network at the CIDR's first address, if any. */
type CidrLocation = {
  readonly vrfId: number
  readonly cidr: Cidr
  readonly network: Network | null
}

/** The reservation of exactly this CIDR. `reservationsOutside` finds reservations that lie in no network. */
export function exactReservation(
  rows: LedgerRows,
  { vrfId, cidr, network }: CidrLocation,
): Reservation | null {
  const { family, first, prefixLength } = cidr
  // At most two reservations cover an address: an enclosing CIDR and the address itself.
  const found =
    network === null
      ? rows.reservationsOutside({ vrfId, family, first, last: first }, 2)
      : rows.reservationsIn(network.id, first, first, 2)
  return (
    found.find(
      reservation => reservation.first === first && reservation.prefixLength === prefixLength,
    ) ?? null
  )
}

/** The lowest reservation that overlaps the CIDR. A reserved CIDR comes before the reserved addresses in it. */
export function firstReservation(
  rows: LedgerRows,
  { vrfId, cidr, network }: CidrLocation,
): Reservation | null {
  const { first, last } = networkRange(cidr)
  const [found = null] =
    network === null
      ? rows.reservationsOutside({ vrfId, family: cidr.family, first, last }, 1)
      : rows.reservationsIn(network.id, first, last, 1)
  return found
}
