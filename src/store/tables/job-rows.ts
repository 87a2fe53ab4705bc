// The table of bulk tagging jobs. Each job is one row that includes its resources and their outcomes.
import type { JobRows, TagJob } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { RecordTable } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'
import { orphanedOwnerIds } from './orphaned-owners.js'

export class SqliteJobRows extends RecordTable<TagJob> implements JobRows {
  readonly openCount: (userId: number) => number
  readonly #deleteOfUser: Statement<[number, number]>
  readonly #deleteEnded: Statement<[number, number]>
  readonly #oldestEndMs: Statement<[], number | null>
  readonly #deletedUsers: () => Generator<number>

  constructor(db: Database) {
    super(db, storedTables.jobs)
    this.openCount = this.prepareCount(
      'INDEXED BY jobs_open WHERE user_id = ? AND completed_ms IS NULL',
    )
    this.#deleteOfUser = db.prepare(
      `DELETE FROM jobs WHERE id IN (
         SELECT id FROM jobs INDEXED BY jobs_by_user WHERE user_id = ? ORDER BY id LIMIT ?)`,
    )
    this.#deleteEnded = db.prepare(
      `DELETE FROM jobs WHERE id IN (
         SELECT id FROM jobs INDEXED BY jobs_by_end
         WHERE completed_ms IS NOT NULL AND completed_ms < ? ORDER BY completed_ms, id LIMIT ?)`,
    )
    this.#oldestEndMs = db
      .prepare<[], number | null>(
        'SELECT min(completed_ms) FROM jobs INDEXED BY jobs_by_end WHERE completed_ms IS NOT NULL',
      )
      .pluck() as Statement<[], number | null>
    this.#deletedUsers = orphanedOwnerIds(db, { table: 'jobs', column: 'user_id', owners: 'users' })
  }

  /**
   * Deletes up to `limit` jobs: those of deleted users, then those that ended before `beforeMs`, oldest first.
   * @returns how many were deleted
   */
  tidyJobs(beforeMs: number, limit: number): number {
    let remaining = limit
    for (const userId of this.#deletedUsers()) {
      if (remaining === 0) break
      remaining -= this.#deleteOfUser.run(userId, remaining).changes
    }
    remaining -= this.#deleteEnded.run(beforeMs, remaining).changes
    return limit - remaining
  }

  /** Whether `tidyJobs` would find anything. */
  hasRowsToTidy(beforeMs: number): boolean {
    if ((this.#oldestEndMs.get() ?? beforeMs) < beforeMs) return true
    return this.#deletedUsers().next().done !== true
  }
}
