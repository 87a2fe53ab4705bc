// ReservationRows in a plain Map: the part of MemoryRows that keeps reservations.
import {
  type AddressRange,
  networkRange,
  type Reservation,
  type ReservationRows,
  rangesOverlap,
} from '../../src/ledger/index.js'
import { MemoryAlertRows } from './memory-alert-rows.js'

export class MemoryReservationRows extends MemoryAlertRows implements ReservationRows {
  #reservations = new Map<number, Reservation>()

  reservation(id: number): Reservation | null {
    return this.#reservations.get(id) ?? null
  }

  insertReservation(reservation: Reservation): void {
    const { id } = reservation
    if (this.#reservations.has(id)) throw new Error(`reservation ${id} is inserted twice`)
    this.#reservations.set(id, reservation)
  }

  updateReservation(reservation: Reservation): void {
    const { id } = reservation
    if (!this.#reservations.has(id)) throw new Error(`reservation ${id} has no row to replace`)
    this.#reservations.set(id, reservation)
  }

  reservationsIn(networkId: number, first: bigint, last: bigint, limit: number): Reservation[] {
    const active = this.activeReservations().filter(one => one.networkId === networkId)
    return overlapping(active, { first, last }).slice(0, limit)
  }

  reservationsOutside(
    { vrfId, family, ...range }: Parameters<ReservationRows['reservationsOutside']>[0],
    limit: number,
  ): Reservation[] {
    const outsideNetworks = this.activeReservations().filter(
      one => one.networkId === null && one.vrfId === vrfId && one.family === family,
    )
    return overlapping(outsideNetworks, range).slice(0, limit)
  }

  dueReservations(timeMs: number, limit: number): Reservation[] {
    const expiryOf = (one: Reservation) => one.expiresMs ?? Number.POSITIVE_INFINITY
    return this.activeReservations()
      .filter(one => expiryOf(one) <= timeMs)
      .sort((a, b) => expiryOf(a) - expiryOf(b) || a.id - b.id)
      .slice(0, limit)
  }

  /** Deletes ended reservations, lowest revision first. @returns how many were deleted */
  protected forgetReservations(beforeRevision: number, limit: number): number {
    const past = this.reservations()
      .filter(one => one.status !== 'active' && one.revision < beforeRevision)
      .sort((a, b) => a.revision - b.revision || a.id - b.id)
      .slice(0, limit)
    for (const { id } of past) this.#reservations.delete(id)
    return past.length
  }

  /** Every reservation that is kept, in id order. */
  reservations(): readonly Reservation[] {
    return [...this.#reservations.values()].sort((a, b) => a.id - b.id)
  }

  protected activeReservations(): Reservation[] {
    return this.reservations().filter(one => one.status === 'active')
  }

  /** @returns a function that restores the current contents */
  protected saveReservations(): () => void {
    const reservations = new Map(this.#reservations)
    return () => {
      this.#reservations = reservations
    }
  }
}

/** In address order, a CIDR before the addresses inside it. */
function overlapping(reservations: readonly Reservation[], range: AddressRange): Reservation[] {
  return reservations
    .filter(one => rangesOverlap(networkRange(one), range))
    .sort((a, b) => {
      if (a.first !== b.first) return a.first < b.first ? -1 : 1
      return a.prefixLength - b.prefixLength
    })
}
