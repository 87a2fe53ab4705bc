// Moves leadership to the healthy voter with the highest `raft.priority`. Elections ignore priorities, so that any voter
// can still lead when the preferred ones cannot.
import type { GatewayView, NodeFacts } from '../../gateway/index.js'
import { type Member, shouldVote } from '../../ledger/index.js'
import type { Log } from '../../lib/index.js'
import { RepeatingTask, type RepeatingTaskDependencies, type Sleep } from '../repeating-task.js'
import { LeadershipBackoff } from './member-backoff.js'
import { activeVoters, isFitToLead } from './member-fitness.js'
import { type MemberJobStatus, memberJobDefaults } from './member-job.js'

type Status = MemberJobStatus & {
  readonly term: number
  readonly leaderId: number
  readonly commit: number
}

export type PriorityJobDependencies = RepeatingTaskDependencies & {
  readonly gateway: Pick<GatewayView, 'memberFacts'>
  readonly raft: {
    status(): Status
    onStatus(listener: (status: { readonly leaderId: number }) => void): () => void
    transferLeadership(target: number): void
  }
  readonly addressBook: () => readonly Pick<Member, 'nodeId' | 'leaving' | 'nonVoting'>[]
  readonly log: Pick<Log, 'info' | 'warn'>
}

/** A voter to which a stopping leader can hand over. The round trip is 0 if it is unknown. */
export type Successor = { readonly nodeId: number; readonly roundTripMs: number }

/** How long a preferred voter must pass every check before it becomes the leader. */
const STABLE_MS = 60_000
/** The pause between two checks of a preferred voter. It is short enough to notice a restart. */
const CHECK_EVERY_MS = 1_000
/** How often all voters are asked for their priority. Without a preferred voter, this is the job's only traffic. */
const SURVEY_EVERY_MS = 15_000
/** Leaves time for a retransmission on a long link. */
const ANSWER_TIMEOUT_MS = 3_000
/** Shorter, because a voter that does not answer delays the shutdown. */
const STOP_ANSWER_TIMEOUT_MS = 1_000
const TRANSFER_TIMEOUT_MS = 10_000
/** How a stopping leader ranks the voters that are not healthy. A healthy one has its priority, which is at least 0. */
const RANKS = { impaired: -1, silent: -2, notServing: -3 } as const

/** What the leader has learned in its current term. */
type Observations = {
  readonly term: number
  readonly priorities: Map<number, number>
  healthySinceMs: ReadonlyMap<number, number>
  nextSurveyMs: number
  /** The commit index at the start of the previous check. */
  previousCommit: number
}

export class PriorityJob {
  readonly #priority: number
  readonly #dependencies: PriorityJobDependencies
  readonly #backoff = new LeadershipBackoff()
  readonly #rounds: RepeatingTask
  readonly #unsubscribe: () => void
  #observations: Observations | null = null
  #transfer: { readonly target: number; readonly deadlineMs: number } | null = null

  constructor(options: { readonly priority: number }, dependencies: PriorityJobDependencies) {
    const { raft, clock } = dependencies
    this.#priority = options.priority
    this.#dependencies = dependencies
    this.#backoff.noteLeader(raft.status().leaderId, clock.monotonicMs())
    this.#unsubscribe = raft.onStatus(({ leaderId }) => {
      this.#backoff.noteLeader(leaderId, clock.monotonicMs())
      if (leaderId === this.#transfer?.target) this.#transfer = null
    })
    this.#rounds = new RepeatingTask(dependencies, {
      name: 'preferred leader',
      pauseMs: CHECK_EVERY_MS,
      work: () => this.#runRound(),
      warning: 'the check for a preferred leader failed; will retry',
    })
  }

  close(): void {
    this.#unsubscribe()
    void this.#rounds.close()
  }

  /**
   * The voters to try when this leader stops: healthy ones first, by priority, and otherwise the most up to date. The
   * unhealthy ones come last instead of being omitted, since one of them must lead if there is no other.
   */
  async successors(): Promise<Successor[]> {
    const { raft, clock } = this.#dependencies
    const status = raft.status()
    const ranked = await Promise.all(
      activeVoters(status).map(async ({ nodeId, match, cannotServe }) => {
        const askedMs = clock.monotonicMs()
        const facts = (await this.#ask([nodeId], STOP_ANSWER_TIMEOUT_MS)).get(nodeId)
        const nowMs = clock.monotonicMs()
        if (facts === undefined)
          return {
            nodeId,
            match,
            rank: cannotServe ? RANKS.notServing : RANKS.silent,
            roundTripMs: 0,
          }
        const isHealthy =
          this.#isEligible(nodeId, facts, status) &&
          status.commit - match <= memberJobDefaults.lagMax &&
          !this.#backoff.isUnstable(nodeId, nowMs)
        const unhealthyRank = facts.canServe === false ? RANKS.notServing : RANKS.impaired
        const rank = isHealthy ? (facts.priority ?? 0) : unhealthyRank
        return { nodeId, match, rank, roundTripMs: nowMs - askedMs }
      }),
    )
    return ranked.sort((left, right) => right.rank - left.rank || right.match - left.match)
  }

  async #runRound(): Promise<Sleep> {
    const { raft, clock } = this.#dependencies
    this.#expireTransfer()
    if (this.#transfer !== null) return 0
    const status = raft.status()
    if (status.role !== 'leader' || status.progress.length < 2) return
    const seen = this.#observationsOf(status)
    await this.#checkVoters(seen, status)
    if (this.#rounds.isClosed) return
    this.#transferIfDue(seen)
    return this.#preferredIds(seen).length > 0 ? 0 : seen.nextSurveyMs - clock.monotonicMs()
  }

  #observationsOf({ term, commit }: Status): Observations {
    if (this.#observations?.term !== term) {
      this.#observations = {
        term,
        priorities: new Map(),
        healthySinceMs: new Map(),
        nextSurveyMs: Number.NEGATIVE_INFINITY,
        previousCommit: commit,
      }
    }
    return this.#observations
  }

  /** The nodes that outrank this one, highest priority first, except those whose backoff is far from over. */
  #preferredIds({ priorities }: Observations): number[] {
    const { raft, clock } = this.#dependencies
    const { voters } = raft.status().membership
    return [...priorities]
      .filter(([id, priority]) => priority > this.#priority && voters.includes(id))
      .filter(([id]) => this.#backoff.remainingMs(id, clock.monotonicMs()) <= STABLE_MS)
      .sort(([, left], [, right]) => right - left)
      .map(([id]) => id)
  }

  async #checkVoters(seen: Observations, before: Status): Promise<void> {
    const { raft, clock } = this.#dependencies
    const askedIds = new Set(this.#preferredIds(seen))
    if (clock.monotonicMs() >= seen.nextSurveyMs) {
      seen.nextSurveyMs = clock.monotonicMs() + SURVEY_EVERY_MS
      for (const id of before.membership.voters) if (id !== before.nodeId) askedIds.add(id)
    }
    const factsById = await this.#ask([...askedIds], ANSWER_TIMEOUT_MS)
    for (const [id, facts] of factsById) this.#notePriority(seen, id, facts.priority ?? 0)
    const status = raft.status()
    const healthyIds = this.#preferredIds(seen).filter(id => {
      const facts = factsById.get(id)
      // Under steady writes a distant voter never has the newest entry, so it is compared with the previous check.
      const isCaughtUp = status.progress.some(
        peer => peer.nodeId === id && peer.match >= seen.previousCommit,
      )
      return isCaughtUp && facts !== undefined && this.#isEligible(id, facts, status)
    })
    seen.healthySinceMs = new Map(
      healthyIds.map(id => [id, seen.healthySinceMs.get(id) ?? clock.monotonicMs()]),
    )
    seen.previousCommit = before.commit
  }

  #notePriority({ priorities }: Observations, target: number, priority: number): void {
    const { clock, log } = this.#dependencies
    if (priorities.get(target) === priority) return
    priorities.set(target, priority)
    if (priority <= this.#priority) return
    const waitMs = Math.max(STABLE_MS, this.#backoff.remainingMs(target, clock.monotonicMs()))
    log.info(
      { target, priority, waitSeconds: Math.round(waitMs / 1000) },
      'a node with a higher priority will become the leader if it stays healthy',
    )
  }

  #isEligible(nodeId: number, facts: NodeFacts, status: Status): boolean {
    const member = this.#dependencies.addressBook().find(each => each.nodeId === nodeId)
    return member !== undefined && shouldVote(member) && isFitToLead(nodeId, facts, status)
  }

  #transferIfDue(seen: Observations): void {
    const { raft, clock, log } = this.#dependencies
    const { role, term, membership } = raft.status()
    // A deposed leader must not ask, because Raft would forward its request to the new leader.
    if (role !== 'leader' || term !== seen.term || membership.votersOutgoing.length > 0) return
    const nowMs = clock.monotonicMs()
    const target = this.#preferredIds(seen).find(
      id => nowMs - (seen.healthySinceMs.get(id) ?? nowMs) >= STABLE_MS,
    )
    if (target === undefined) return
    log.info({ target }, 'transferring leadership to a node with a higher priority')
    this.#transfer = { target, deadlineMs: nowMs + TRANSFER_TIMEOUT_MS }
    raft.transferLeadership(target)
  }

  #expireTransfer(): void {
    const { clock, log } = this.#dependencies
    const nowMs = clock.monotonicMs()
    if (this.#transfer === null || nowMs < this.#transfer.deadlineMs) return
    const { target } = this.#transfer
    this.#transfer = null
    this.#observations = null
    this.#backoff.noteFailure(target, nowMs)
    log.warn({ target }, 'the node with a higher priority did not take over leadership')
  }

  /** `memberFacts` also examines this node's own disk, which may hang, so its timeout alone is not enough. */
  #ask(nodeIds: readonly number[], timeoutMs: number): Promise<ReadonlyMap<number, NodeFacts>> {
    const { gateway, clock } = this.#dependencies
    if (nodeIds.length === 0) return Promise.resolve(new Map())
    return new Promise((resolve, reject) => {
      const cancel = clock.after(2 * timeoutMs, () => resolve(new Map()))
      gateway.memberFacts(nodeIds, timeoutMs).then(resolve, reject).finally(cancel)
    })
  }
}
