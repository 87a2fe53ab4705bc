// The storage interface for jobs.
import type { RecordRows } from '../records/rows.js'
import type { TagJob } from './entities.js'

export interface JobRows extends RecordRows<TagJob> {
  /** Jobs of the user that are not completed. */
  openCount(userId: number): number
}
