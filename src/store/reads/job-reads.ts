// Reads bulk tagging jobs by id, and lists unfinished ones.
import type { TagJob } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { type PreparedSelect, RecordReader } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'
import type { JobReads } from './reads.js'

export class SqliteJobReads implements JobReads {
  readonly #job: PreparedSelect<[number], TagJob>
  readonly #open: PreparedSelect<[number], TagJob>

  constructor(db: Database) {
    const jobs = new RecordReader(db, storedTables.jobs)
    this.#job = jobs.select('WHERE id = ?')
    this.#open = jobs.select(
      'INDEXED BY jobs_open_by_id WHERE completed_ms IS NULL AND id > 0 ORDER BY id LIMIT ?',
    )
  }

  job(id: number): TagJob | null {
    return this.#job.get(id)
  }

  openJobs(limit: number): readonly TagJob[] {
    return this.#open.all(limit)
  }
}
