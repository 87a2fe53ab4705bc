// Asks the leader for its commit index. Heartbeats do not tell it: theirs ends at the follower's own log, and a follower
// that waits for a snapshot gets nothing else. The same question shows whether the leader answers this node at all.
// A quorum confirms every answer, because a leader that was suspended does not know that it has been replaced.
import type { Clock, Raft, RoleStatus } from '../../raft/index.js'

const ASK_EVERY_MS = 1_000
/** Far longer than an election or any round trip, so that neither makes a node give up on its leader. */
const UNANSWERED_MS_MAX = 10_000
/** Questions overlap, so that the newest answer is not twice as old as the time that one answer takes. */
const OPEN_QUESTIONS_MAX = UNANSWERED_MS_MAX / ASK_EVERY_MS

export type LeaderCommit = {
  /** Covers all that was committed before this node started; null until a leader has answered. */
  readonly atStart: number | null
  /** The last answer; 0 before the first. */
  readonly latest: number
}

/** Keeps the result up to date. It asks only while a leader is known, and so ends when Raft stops. */
export function watchLeaderCommit(raft: Raft, clock: Clock): LeaderCommit {
  const known: { atStart: number | null; latest: number } = { atStart: null, latest: 0 }
  let openQuestions = 0
  let silentSinceMs: number | null = null
  let cancelTimer = (): void => {}

  async function ask(): Promise<void> {
    openQuestions++
    const askedMs = clock.monotonicMs()
    // Only an answer ends the silence. A new leader does not, since this node may be unable to reach that one too.
    const cancelSilence = clock.after(UNANSWERED_MS_MAX, () => {
      silentSinceMs ??= askedMs
      raft.setLeaderSilentSince(silentSinceMs)
    })
    try {
      // Without a deadline, Raft repeats the question until some leader answers.
      known.latest = await raft.readIndex(true, Number.POSITIVE_INFINITY)
      known.atStart ??= known.latest
    } catch {
      // Raft has stopped, or too many reads wait and the timer asks again.
    }
    openQuestions--
    cancelSilence()
    silentSinceMs = null
    raft.setLeaderSilentSince(null)
  }

  function onLeader({ leaderId }: RoleStatus): void {
    cancelTimer()
    if (leaderId === 0) return
    cancelTimer = clock.after(ASK_EVERY_MS, () => onLeader(raft.roleStatus()))
    if (openQuestions < OPEN_QUESTIONS_MAX) void ask()
  }

  raft.onStatus(onLeader)
  onLeader(raft.roleStatus())
  return known
}
