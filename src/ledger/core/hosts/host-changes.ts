// Collects the allocations and reservations that a team member's command writes, so that `guardHosts` can judge them.
import type { UndoList } from '../../space/undo-list.js'
import type { Reservation } from '../claims/reservation.js'
import type { Allocation } from '../entities.js'

/** `step` is the index of the step of a bulk command or transaction that wrote the row; null in other commands. */
export type Written<Row> = { readonly row: Row; readonly step: number | null }

/** `before` is the row as the command found it, or null if the command created it. */
export type Trail<Row> = { readonly before: Row | null; readonly writes: Written<Row>[] }

export class HostChanges {
  /** The index of the running step of a bulk command or transaction. */
  step: number | null = null
  /** By id, in the order of their first change. */
  readonly allocations = new Map<number, Trail<Allocation>>()
  readonly reservations = new Map<number, Trail<Reservation>>()

  constructor(private readonly undo: UndoList) {}

  allocationChanged(before: Allocation | null, after: Allocation): void {
    this.#add(this.allocations, before, after)
  }

  reservationChanged(before: Reservation | null, after: Reservation): void {
    this.#add(this.reservations, before, after)
  }

  #add<Row extends { readonly id: number }>(
    trails: Map<number, Trail<Row>>,
    before: Row | null,
    row: Row,
  ): void {
    const trail = trails.get(row.id) ?? { before, writes: [] }
    trails.set(row.id, trail)
    trail.writes.push({ row, step: this.step })
    // A rule may roll back a part of its work and still succeed.
    this.undo.push(() => {
      trail.writes.pop()
      if (trail.writes.length === 0) trails.delete(row.id)
    })
  }
}
