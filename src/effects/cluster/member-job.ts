// Reconciles the Raft configuration with the address book (the replicated list of desired members), one step at a time,
// on the leader.

import { describeRisk, type GatewayView } from '../../gateway/index.js'
import type { Member, MemberCommand, Origin } from '../../ledger/index.js'
import { canStore, LOG_WAIT_MS_MAX, type Log, type LogProgress } from '../../lib/index.js'
import { RepeatingTask, type RepeatingTaskDependencies, type Sleep } from '../repeating-task.js'
import {
  type ConnectedNode,
  type MemberChange,
  type MemberStep,
  nextMemberStep,
  type VacateStep,
} from './member-steps.js'

export type MemberJobOptions = {
  /** The least time between two steps, ms. */
  readonly everyMs: number
  /** A learner is promoted once it has stayed caught up for this long, ms. */
  readonly stableMs: number
  /** Maximum lag, in entries, at which a learner counts as caught up. */
  readonly lagMax: number
}

export const memberJobDefaults = { everyMs: 100, stableMs: 2_000, lagMax: 2_000 } as const

/** The part of RaftStatus that the job looks at. */
export type MemberJobStatus = {
  readonly nodeId: number
  readonly role: string
  readonly lastIndex: number
  readonly membership: {
    readonly voters: readonly number[]
    readonly votersOutgoing: readonly number[]
    readonly learners: readonly number[]
  }
  readonly progress: readonly LogProgress[]
  /** The node to which leadership is being transferred; 0 = none. */
  readonly transferee: number
}

/** `onWake` must also fire when `connected` has news. */
export type MemberJobDependencies = RepeatingTaskDependencies & {
  readonly gateway: Pick<GatewayView, 'submit'>
  readonly raft: {
    status(): MemberJobStatus
    changeMembership(
      change: {
        readonly transition: 'auto'
        readonly changes: readonly MemberChange[]
        readonly context: Uint8Array
      },
      deadlineMs: number,
    ): Promise<void>
    transferLeadership(target: number): void
    /** Resolves to the last index of the log. */
    probeDisks(maxAgeMs: number): Promise<number>
  }
  /** null before the cluster's first command. */
  readonly addressBook: () => readonly Member[] | null
  /** What peers reported about themselves when they connected. */
  readonly connected: () => readonly ConnectedNode[]
  /** Asks who answers at the node's Raft address; null if nobody does. */
  readonly identify: (node: ConnectedNode) => Promise<Pick<ConnectedNode, 'dataUuid'> | null>
  readonly log: Pick<Log, 'info' | 'warn'>
}

const STEP_TIMEOUT_MS = 10_000
/** The pause before a claimed address is checked again. A check can take seconds, during which other steps wait. */
const RECHECK_MS = 15_000
const origin: Origin = { actor: 'system', clientAddress: null, userAgent: null }
const noContext = new Uint8Array(0)

export class MemberJob {
  readonly #options: MemberJobOptions
  readonly #dependencies: MemberJobDependencies
  /** Since when each learner has been caught up, in monotonic ms. */
  readonly #caughtUpSince = new Map<number, number>()
  /** When to check again each node that did not answer at the address that it claims, in monotonic ms. */
  readonly #recheckAt = new Map<number, number>()
  /**
   * Counts across terms, because a successor with a stalled disk hands leadership straight back. Starting again with
   * the same successor would then never end.
   */
  #transfersTried = 0
  /** The entry that the voters must store before the pending change is made; null until such a change is due. */
  #probeIndex: number | null = null
  /** The reason last logged for a blocked removal or demotion. */
  #lastLoggedReason = ''
  readonly #rounds: RepeatingTask

  constructor(options: MemberJobOptions, dependencies: MemberJobDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#rounds = new RepeatingTask(dependencies, {
      name: 'membership',
      pauseMs: options.everyMs,
      work: () => this.#takeStep(),
      warning: 'a membership change failed; will retry',
    })
  }

  close(): void {
    void this.#rounds.close()
  }

  async #takeStep(): Promise<Sleep> {
    const step = this.#nextStep()
    if (step?.type !== 'probe') this.#probeIndex = null
    if (step !== null) await this.#execute(step)
    const status = this.#dependencies.raft.status()
    if (step === null && status.role === 'leader') this.#transfersTried = 0
    // Nothing announces that a learner has caught up, or that the voters that a removal waits for are back.
    if (step !== null || (status.role === 'leader' && this.#awaitedLearners(status).length > 0))
      return 0
    if (this.#recheckAt.size > 0) return RECHECK_MS
  }

  #nextStep(): MemberStep | null {
    const { raft, addressBook, connected } = this.#dependencies
    const status = raft.status()
    if (status.role !== 'leader') {
      this.#caughtUpSince.clear()
      this.#recheckAt.clear()
      if (!status.membership.voters.includes(status.nodeId)) this.#transfersTried = 0
      return null
    }
    const members = addressBook()
    if (members === null) return null
    const { voters, votersOutgoing, learners } = status.membership
    return nextMemberStep({
      nodeId: status.nodeId,
      addressBook: members,
      voters,
      votersOutgoing,
      learners,
      progress: status.progress,
      probeIndex: this.#probeIndex ?? Number.POSITIVE_INFINITY,
      ready: this.#readyLearners(status),
      connected: connected(),
      unconfirmed: this.#unconfirmedNodes(),
      transfersTried: this.#transfersTried,
    })
  }

  #unconfirmedNodes(): ReadonlySet<number> {
    const nowMs = this.#dependencies.clock.monotonicMs()
    for (const [nodeId, atMs] of this.#recheckAt) if (atMs <= nowMs) this.#recheckAt.delete(nodeId)
    return new Set(this.#recheckAt.keys())
  }

  /** The learners whose catching up leads to a step. A non-voter is one only while it replaces another member. */
  #awaitedLearners({ membership }: MemberJobStatus): number[] {
    const members = this.#dependencies.addressBook() ?? []
    const settled = members.filter(({ nonVoting, replaces }) => nonVoting && replaces === undefined)
    return membership.learners.filter(id => !settled.some(({ nodeId }) => nodeId === id))
  }

  #readyLearners(status: MemberJobStatus): ReadonlySet<number> {
    const { lastIndex, progress } = status
    const awaited = this.#awaitedLearners(status)
    const { lagMax, stableMs } = this.#options
    const nowMs = this.#dependencies.clock.monotonicMs()
    const ready = new Set<number>()
    for (const peer of progress) {
      const { nodeId, match } = peer
      const isCaughtUp = canStore(peer) && match > 0 && lastIndex - match <= lagMax
      if (!isCaughtUp || !awaited.includes(nodeId)) {
        this.#caughtUpSince.delete(nodeId)
        continue
      }
      const sinceMs = this.#caughtUpSince.get(nodeId) ?? nowMs
      this.#caughtUpSince.set(nodeId, sinceMs)
      if (nowMs - sinceMs >= stableMs) ready.add(nodeId)
    }
    return ready
  }

  async #execute(step: MemberStep): Promise<void> {
    const { raft, clock, log } = this.#dependencies
    if (step.type !== 'hold') this.#lastLoggedReason = ''
    switch (step.type) {
      case 'update':
        return this.#submit({ type: 'member.update', nodeId: step.nodeId, set: step.set })
      case 'vacate':
        return this.#vacate(step)
      case 'forget':
        return this.#submit({ type: 'member.forget', nodeId: step.nodeId })
      case 'change': {
        log.info({ changes: step.changes }, 'changing the cluster membership')
        const change = { transition: 'auto', changes: step.changes, context: noContext } as const
        return raft.changeMembership(change, clock.monotonicMs() + STEP_TIMEOUT_MS)
      }
      case 'probe':
        return this.#probe()
      case 'hold':
        return this.#logHold(step.nodeId, describeRisk(step.risk))
      case 'transfer': {
        // A target with a slow disk may need longer than the pause below, and a second target would compete with it.
        if (raft.status().transferee !== 0) return
        // Try the candidates in turn.
        const [target] = step.to.slice(this.#transfersTried % step.to.length)
        this.#transfersTried += 1
        log.info(
          { target },
          'this node is being removed or demoted and is handing over leadership first',
        )
        if (target !== undefined) raft.transferLeadership(target)
        // Give the transfer time to complete before trying again.
        await new Promise<void>(resolve => clock.after(TRANSFER_MS, resolve))
      }
    }
  }

  /** The last entry is never older than the request for the change, so it serves as the probe if it is recent. */
  async #probe(): Promise<void> {
    this.#probeIndex ??= await this.#dependencies.raft.probeDisks(LOG_WAIT_MS_MAX)
  }

  /** Checks the claim first, so that a mistake in one node's configuration cannot cost another member its address. */
  async #vacate({ nodeId, set, claimant }: VacateStep): Promise<void> {
    const { identify, clock, log } = this.#dependencies
    const facts = { nodeId: claimant.nodeId, address: claimant.raftAddress, recordedFor: nodeId }
    const answer = await identify(claimant)
    if (answer?.dataUuid === claimant.dataUuid) {
      log.info(facts, 'a node has moved to the address of another member')
      return this.#submit({ type: 'member.update', nodeId, set })
    }
    this.#recheckAt.set(claimant.nodeId, clock.monotonicMs() + RECHECK_MS)
    log.warn(
      facts,
      'a node is configured with the address of another member, but does not answer there; check its raft_addr',
    )
  }

  #logHold(nodeId: number, reason: string): void {
    const key = `${nodeId}: ${reason}`
    if (key === this.#lastLoggedReason) return
    this.#lastLoggedReason = key
    const { addressBook, log } = this.#dependencies
    const isDemotion = addressBook()?.some(member => member.nodeId === nodeId && !member.leaving)
    log.warn(
      { nodeId, reason },
      isDemotion
        ? 'demoting a node is on hold; promote it to cancel the demotion'
        : 'removing a node is on hold; the removal can be cancelled',
    )
  }

  async #submit(command: MemberCommand): Promise<void> {
    const { gateway, log } = this.#dependencies
    const context = { origin, idempotency: null, timeoutMs: STEP_TIMEOUT_MS }
    const outcome = await gateway.submit(command, context)
    if (!outcome.ok)
      log.warn({ command, refusal: outcome.refusal }, 'an update to the member list was refused')
  }
}

/** A transfer takes up to three round trips, which may each take 600 ms between sites. */
const TRANSFER_MS = 2_000
