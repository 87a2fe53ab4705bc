// JobRows in a plain Map: the part of MemoryRows that keeps jobs.
import type { JobRows, TagJob } from '../../src/ledger/index.js'
import { MemoryRecordRows } from './memory-record-rows.js'

export class MemoryJobRows extends MemoryRecordRows<TagJob> implements JobRows {
  readonly #hasUser: (id: number) => boolean

  constructor(hasUser: (id: number) => boolean) {
    super(({ id }) => id)
    this.#hasUser = hasUser
  }

  openCount(userId: number): number {
    return this.jobs().filter(job => job.userId === userId && job.completedMs === null).length
  }

  tidyJobs(beforeMs: number, limit: number): number {
    const ofDeletedUsers = this.jobs()
      .filter(({ userId }) => !this.#hasUser(userId))
      .sort((a, b) => a.userId - b.userId)
    const ended = this.jobs()
      .flatMap(({ id, completedMs }) => (completedMs === null ? [] : [{ id, completedMs }]))
      .filter(({ completedMs }) => completedMs < beforeMs)
      .sort((a, b) => a.completedMs - b.completedMs)
    const sizeBefore = this.map.size
    for (const { id } of [...ofDeletedUsers, ...ended])
      if (sizeBefore - this.map.size < limit) this.map.delete(id)
    return sizeBefore - this.map.size
  }

  /** In id order. */
  jobs(): TagJob[] {
    return this.all()
  }
}
