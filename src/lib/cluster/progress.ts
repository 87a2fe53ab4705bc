// Judges a member by the progress of its log, as the leader sees it. Answering heartbeats proves little, because that
// needs no disk.

/** The default request timeout. Writes that depended on a node this far behind would fail. */
export const LOG_WAIT_MS_MAX = 10_000
/** A node on a slow link is always somewhat behind a busy leader, so waiting for no lag at all might never end. */
const LAG_ENTRIES_MAX = 1_000

export type LogProgress = {
  readonly nodeId: number
  /** Whether the leader has heard from the node recently. */
  readonly active: boolean
  /** The highest log index that the node has stored. */
  readonly match: number
  /** How long the oldest entry that it lacks has waited for it; absent if the leader's release does not measure that. */
  readonly waitMs?: number
  /** The node has reported that its disk hangs. */
  readonly isDiskStuck?: boolean
  /** The node has reported that it cannot serve clients, for example because it applies entries late. */
  readonly cannotServe?: boolean
  /** The node has reported that its main thread is stalled. It still stores entries and votes. */
  readonly isStalled?: boolean
}

/** Whether nothing is known against the node's log. What an older release cannot report counts in its favour. */
export function keepsUp({
  waitMs,
  isDiskStuck,
}: Pick<LogProgress, 'waitMs' | 'isDiskStuck'>): boolean {
  return !isDiskStuck && (waitMs ?? 0) < LOG_WAIT_MS_MAX
}

/** Whether the node could store a new entry, even slowly. Only such nodes count towards a quorum. */
export function canStore(peer: LogProgress | undefined): boolean {
  return peer?.active === true && keepsUp(peer)
}

/**
 * Drops the candidates for leadership that cannot serve clients, provided that one remains that can both serve and store.
 * Otherwise all are kept, so that a cluster in which every node is behind can still change its leader.
 */
export function preferServing<Peer extends LogProgress>(
  candidates: readonly Peer[],
): readonly Peer[] {
  const serving = candidates.filter(peer => !peer.cannotServe)
  return serving.some(canStore) ? serving : candidates
}

/** Whether a new node has caught up with the leader's log. */
export function hasCaughtUp(
  peer: Pick<LogProgress, 'active' | 'match'> & { readonly lag: number },
): boolean {
  return peer.active && peer.match > 0 && peer.lag <= LAG_ENTRIES_MAX
}
