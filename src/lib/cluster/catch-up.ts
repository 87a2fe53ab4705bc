// Decides when a new node has caught up with the leader's log.

/** A node on a slow link is always somewhat behind a busy leader, so waiting for no lag at all might never end. */
const LAG_ENTRIES_MAX = 1_000

type Replication = {
  /** Whether the leader has heard from the node recently. */
  readonly active: boolean
  /** The highest log index that the node has stored. */
  readonly match: number
  readonly lag: number
}

export function hasCaughtUp({ active, match, lag }: Replication): boolean {
  return active && match > 0 && lag <= LAG_ENTRIES_MAX
}
