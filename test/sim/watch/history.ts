// Checks responses against real time: a write that ended before a request began is earlier in the log, and a
// linearizable read sees it.
import { check } from '../../raft/core/invariants.js'

export class RevisionWatch {
  /** The highest revision returned to any client so far. Requests that begin now must not see an older one. */
  highestSeen = 0
  /** Completed writes, reads by consistency level, and failed requests. */
  readonly counts = { writes: 0, linearizable: 0, weak: 0, none: 0, failed: 0 }

  /** @param seenAtStart `highestSeen` when the request began @throws unless the write's revision is higher */
  checkWrite(seenAtStart: number, revision: number): void {
    this.counts.writes += 1
    check(
      revision > seenAtStart,
      `a write was decided at ${revision}, behind ${seenAtStart}, which had ended`,
    )
    this.highestSeen = Math.max(this.highestSeen, revision)
  }

  /**
   * @param bounds `began` is `highestSeen` when the read began; `least` is the minimum revision that it requested
   * @throws if the read is too old
   */
  checkRead(
    level: 'linearizable' | 'weak' | 'none',
    bounds: { readonly began: number; readonly least: number },
    revision: number,
  ): void {
    this.counts[level] += 1
    check(revision >= bounds.least, `a read that asked for ${bounds.least} got ${revision}`)
    if (level !== 'linearizable') return
    check(revision >= bounds.began, `a linearizable read saw ${revision}, behind ${bounds.began}`)
    this.highestSeen = Math.max(this.highestSeen, revision)
  }

  failed(): void {
    this.counts.failed += 1
  }
}
