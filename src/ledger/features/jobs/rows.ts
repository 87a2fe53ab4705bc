// The storage interface for jobs, which tag many regions or hosts in the background.
import type { RecordRows } from '../../declarations/rows.js'
import type { TagJob } from './entities.js'

export interface JobRows extends RecordRows<TagJob> {
  /** The number of the user's jobs that are not completed. */
  openCount(userId: number): number
}
