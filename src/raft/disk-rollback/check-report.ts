// Checks a peer's report against local state to detect rolled-back disks.
import type { EntryId, Index, Term } from '../core/index.js'
import type { HistoryReport } from './report.js'

/** What this node once reported and no longer has. */
export type Forgotten =
  | { readonly what: 'term'; readonly term: Term }
  | { readonly what: 'applied' | 'acknowledged'; readonly index: Index }
  /** The log holds a command from a later start of this node, or one that this process did not send. */
  | { readonly what: 'start'; readonly start: number }

/** `another-history`: the two nodes' logs contradict each other. `sound`: nothing is wrong. */
export type Finding = { readonly forgot: Forgotten } | 'another-history' | 'sound'

export type OwnHistory = {
  readonly term: Term
  readonly applied: Index
  readonly lastIndex: Index
  /** The highest commit index that the report's sender has announced as leader of the report's term. */
  readonly leaderCommit: Index
  /** Whether this node has the entry. */
  holds(entry: EntryId): boolean
  /** The hash of everything applied up to the index; null if unknown. */
  historyAt(index: Index): Uint8Array | null
}

/**
 * `report.remembered` is the highest term and applied entry that this node has reported to the peer.
 * `report.acknowledged` is the last entry that this node has acknowledged to it, if the peer is the leader.
 */
export function judge(report: HistoryReport, own: OwnHistory): Finding {
  const { remembered, acknowledged } = report
  if (own.term < remembered.term) return { forgot: { what: 'term', term: remembered.term } }
  if (!own.holds(remembered.applied))
    return { forgot: { what: 'applied', index: remembered.applied.index } }
  // Only check within the same term, since a later leader may legitimately overwrite the entry.
  if (own.term === report.term && lacksEntry(acknowledged, own))
    return { forgot: { what: 'acknowledged', index: acknowledged.index } }
  return lacksCommitted(report, own) || historyDiffers(report, own) ? 'another-history' : 'sound'
}

/** If the leader has compacted the entry (term 0), only its index can be compared. */
function lacksEntry(acknowledged: EntryId, own: OwnHistory): boolean {
  return acknowledged.term === 0 ? acknowledged.index > own.lastIndex : !own.holds(acknowledged)
}

/** A leader must have every committed entry. Reports can arrive late, so its latest commit index counts too. */
function lacksCommitted({ leads, term, lastIndex }: HistoryReport, own: OwnHistory): boolean {
  return leads && term >= own.term && Math.max(lastIndex, own.leaderCommit) < own.applied
}

/** Compares the two nodes' hashes of everything applied up to the peer's applied index. */
function historyDiffers({ applied, history }: HistoryReport, own: OwnHistory): boolean {
  if (own.applied < applied.index) return false
  const ours = own.historyAt(applied.index)
  return ours !== null && Buffer.compare(ours, history) !== 0
}
