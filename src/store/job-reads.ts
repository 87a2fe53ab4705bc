// Reads bulk tagging jobs by id, and lists unfinished ones.
import type { TagJob } from '../ledger/index.js'
import type { Database } from './open.js'
import type { JobReads } from './reads.js'
import { RecordReader, type Selection } from './records/record-table.js'
import { stored } from './records/stored.js'

export class SqliteJobReads implements JobReads {
  readonly #job: Selection<[number], TagJob>
  readonly #open: Selection<[number], TagJob>

  constructor(db: Database) {
    const jobs = new RecordReader(db, stored.jobs)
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
