// The rows that the commands `expire` and `sweep` take next. Rows that were set aside are left out.

import type { Reservation } from '../../core/claims/reservation.js'
import type { Allocation, NumberClaim, PendingPoolDeletion } from '../../core/entities.js'
import type { ClusterIdentity, LedgerRows } from '../../core/ports.js'
import type { SetAsideRow } from './entities.js'

/** The commands that the leader repeats until no row is left. */
export type RowJob = 'expire' | 'sweep'

export type DueRow =
  | { readonly what: 'lease' | 'hold'; readonly row: Allocation }
  | { readonly what: 'reservation'; readonly row: Reservation }

/** `rows` are the first that can be taken. `hasSetAside` is known only if there are fewer than were asked for. */
type Batch<Row> = { readonly rows: readonly Row[]; readonly hasSetAside: boolean }
type Row = { readonly id: number; readonly revision: number }

export class PendingRows {
  private readonly marks: readonly SetAsideRow[]

  constructor(
    private readonly rows: LedgerRows,
    cluster: ClusterIdentity | null,
  ) {
    this.marks = cluster?.setAside ?? []
  }

  /** The rows that are set aside and have not changed since. */
  setAside(): readonly SetAsideRow[] {
    // A number of a deleted pool cannot change.
    return this.marks.filter(mark => mark.kind === 'number' || this.endable(mark) !== null)
  }

  /** How many of the rows that are set aside have ended by that time. */
  setAsideCountAt(timeMs: number): number {
    return this.marks.filter(mark => {
      const row = this.endable(mark)
      return row !== null && (endOf(row) ?? Number.POSITIVE_INFINITY) <= timeMs
    }).length
  }

  /** Up to `limit` of what has ended by that time: leases, then holds, then reservations. */
  due(timeMs: number, limit: number): DueRow[] {
    const due: DueRow[] = []
    for (const row of this.leases(timeMs, limit)) due.push({ what: 'lease', row })
    for (const row of this.holds(timeMs, limit - due.length)) due.push({ what: 'hold', row })
    for (const row of this.reservations(timeMs, limit - due.length))
      due.push({ what: 'reservation', row })
    return due
  }

  /** When the next lease, hold or reservation ends; null if none will. */
  nextDueMs(): number | null {
    const never = Number.MAX_SAFE_INTEGER
    const firsts = [this.leases(never, 1), this.holds(never, 1), this.reservations(never, 1)]
    const times = firsts.flat().flatMap(row => endOf(row) ?? [])
    return times.length === 0 ? null : Math.min(...times)
  }

  /** The oldest deleted pools; enough that `limit` of them are not waiting for a row that was set aside. */
  deletions(limit: number): readonly PendingPoolDeletion[] {
    return this.rows.deletions(limit + this.marks.length)
  }

  blocks(networkId: number, limit: number): Batch<Allocation> {
    return this.take('allocation', limit, count => this.rows.liveBlocks(networkId, count))
  }

  numbers(poolId: number, limit: number): Batch<NumberClaim> {
    return this.take('number', limit, count => this.rows.numberClaims(poolId, count))
  }

  /** Whether `sweep` has anything to do. */
  canSweep(): boolean {
    return this.nextToSweep() !== null
  }

  /** The row that the job takes first at that time; null if it takes none. */
  first(job: RowJob, timeMs: number): SetAsideRow | null {
    if (job === 'sweep') return this.nextToSweep()?.row ?? null
    const [due] = this.due(timeMs, 1)
    if (due === undefined) return null
    return markOf(due.what === 'reservation' ? 'reservation' : 'allocation', due.row)
  }

  /** `row` is null if only the record of the deletion is left to remove. */
  private nextToSweep(): { readonly row: SetAsideRow | null } | null {
    for (const deletion of this.deletions(1)) {
      const isPool = deletion.kind === 'network'
      const batch = isPool ? this.blocks(deletion.networkId, 1) : this.numbers(deletion.pool.id, 1)
      const [row] = batch.rows
      if (row !== undefined) return { row: markOf(isPool ? 'allocation' : 'number', row) }
      if (!batch.hasSetAside) return { row: null }
    }
    return null
  }

  private leases(timeMs: number, limit: number): readonly Allocation[] {
    return this.take('allocation', limit, count => this.rows.expiredClaims(timeMs, count)).rows
  }

  private holds(timeMs: number, limit: number): readonly Allocation[] {
    return this.take('allocation', limit, count => this.rows.endedHolds(timeMs, count)).rows
  }

  private reservations(timeMs: number, limit: number): readonly Reservation[] {
    return this.take('reservation', limit, count => this.rows.dueReservations(timeMs, count)).rows
  }

  private take<R extends Row>(
    kind: SetAsideRow['kind'],
    limit: number,
    read: (count: number) => readonly R[],
  ): Batch<R> {
    if (limit === 0) return { rows: [], hasSetAside: false }
    const marks = this.marks.filter(mark => mark.kind === kind)
    const revisions = new Map(marks.map(({ id, revision }) => [id, revision]))
    const found = read(limit + marks.length)
    const rows = found.filter(({ id, revision }) => revisions.get(id) !== revision)
    return { rows: rows.slice(0, limit), hasSetAside: rows.length < found.length }
  }

  /** The marked allocation or reservation, if it is unchanged. */
  private endable({ kind, id, revision }: SetAsideRow): Allocation | Reservation | null {
    if (kind === 'number') return null
    const row = kind === 'allocation' ? this.rows.allocation(id) : this.rows.reservation(id)
    return row?.revision === revision ? row : null
  }
}

function markOf(kind: SetAsideRow['kind'], { id, revision }: Row): SetAsideRow {
  return { kind, id, revision }
}

function endOf(row: Allocation | Reservation): number | null {
  return ('heldUntilMs' in row ? row.heldUntilMs : null) ?? row.expiresMs
}
