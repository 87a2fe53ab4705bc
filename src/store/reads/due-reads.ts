// When leases, holds and reservations end, by their rows alone.
import type { Database, Statement } from '../open.js'

export class DueReads {
  readonly #next: Statement<[], Record<'expires' | 'held' | 'reserved', number | null>>
  readonly #countAt: Statement<[number, number, number], number>

  constructor(db: Database) {
    this.#next = db.prepare(
      `SELECT (SELECT min(expires_ms) FROM claims WHERE status = 0 AND expires_ms IS NOT NULL) AS expires,
              (SELECT min(held_until_ms) FROM claims WHERE held_until_ms IS NOT NULL) AS held,
              (SELECT min(expires_ms) FROM reservations WHERE expires_ms IS NOT NULL) AS reserved`,
    )
    this.#countAt = db
      .prepare<[number, number, number], number>(
        `SELECT (SELECT count(*) FROM claims WHERE status = 0 AND expires_ms <= ?)
           + (SELECT count(*) FROM claims WHERE held_until_ms <= ?)
           + (SELECT count(*) FROM reservations WHERE expires_ms <= ?)`,
      )
      .pluck() as Statement<[number, number, number], number>
  }

  nextMs(): number | null {
    const times = Object.values(this.#next.get() ?? {}).filter(time => time !== null)
    return times.length === 0 ? null : Math.min(...times)
  }

  countAt(timeMs: number): number {
    return this.#countAt.get(timeMs, timeMs, timeMs) ?? 0
  }
}
