// Checks responses against real time: a write that ended before a request began is earlier in the log, and a
// linearizable read sees it.
import { check } from '../../raft/core/invariants.js'

export class History {
  /** The highest revision returned to any client so far. Requests that begin now must not see an older one. */
  highestSeen = 0
  readonly counts = { writes: 0, linearizable: 0, weak: 0, none: 0, failed: 0 }

  /** @param began the value of `shown` when the request began @throws unless the write's revision is higher */
  written(began: number, revision: number): void {
    this.counts.writes += 1
    check(revision > began, `a write was decided at ${revision}, behind ${began}, which had ended`)
    this.highestSeen = Math.max(this.highestSeen, revision)
  }

  /** @param at `shown` when the read began, and the minimum revision it requested @throws if the read is too old */
  read(
    level: 'linearizable' | 'weak' | 'none',
    at: { readonly began: number; readonly least: number },
    revision: number,
  ): void {
    this.counts[level] += 1
    check(revision >= at.least, `a read that asked for ${at.least} got ${revision}`)
    if (level !== 'linearizable') return
    check(revision >= at.began, `a linearizable read saw ${revision}, behind ${at.began}`)
    this.highestSeen = Math.max(this.highestSeen, revision)
  }

  failed(): void {
    this.counts.failed += 1
  }
}
