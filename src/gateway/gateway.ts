// Entry point for commands and reads. A command, identified by (session, sequence), is resent to the current leader
// until this node applies it; duplicates are ignored. This node's clients thus read their own writes at any read level.
import type { Command, Outcome, Request } from '../ledger/index.js'
import { ACTION_VERSION, commandVersionOf } from '../ledger/index.js'
import type { Clock, Log, NodeId, Raft, RoleStatus } from '../raft/index.js'
import { type AppliedRequest, encodeRequest, type StoreView } from '../store/index.js'
import { asGatewayError, availabilityMessage, noOutcomeError, refusals } from './errors.js'
import {
  decodeForwardFrame,
  encodeForwardFrame,
  type RefusalReason,
  splitIntoFrames,
} from './forward-frame.js'
import { requireFreshness } from './freshness.js'
import { LeaderViewExchange } from './leader-view.js'
import { type MemberFactsDependencies, MemberFactsExchange } from './member-facts.js'
import { type PendingCommand, PendingCommands } from './pending.js'
import { RecentFailures } from './recent-failures.js'
import {
  type Availability,
  GatewayError,
  type GatewayView,
  type LeaderView,
  type LeaderViewOptions,
  type ReadContext,
  type SubmitContext,
} from './types.js'

export type GatewayOptions = {
  readonly nodeId: NodeId
  /** How many times this node has started (its "start count"). Used as the session number of its commands. */
  readonly sessionStart: number
  /** Maximum pending commands; further ones fail with `overloaded`. */
  readonly pendingMax: number
  /** A command without an outcome is sent again after this long, then twice as long, and so on. */
  readonly resendMs: number
  /** How often deadlines and resends are checked while anything is pending. */
  readonly sweepMs: number
}

export const gatewayDefaults = { pendingMax: 20_000, resendMs: 500, sweepMs: 25 } as const

export type GatewayDependencies = Pick<MemberFactsDependencies, 'machine'> & {
  readonly raft: Raft
  readonly store: StoreView
  readonly clock: Clock
  readonly log: Log
  readonly peerLinks?: GatewayView['peerLinks']
  /**
   * Called if the log holds a command from this node that this process did not send. That means the start count was
   * rolled back with the disk, so new commands would get the outcomes of old ones.
   */
  readonly onForgottenStart?: (start: number) => void
}

const RESEND_DOUBLINGS_MAX = 4

export class Gateway implements GatewayView {
  readonly #options: GatewayOptions
  readonly #dependencies: GatewayDependencies
  readonly #pending = new PendingCommands()
  readonly #leaderViews: LeaderViewExchange
  /** Asks other members for their host name, disk usage and clock. */
  readonly memberFacts: GatewayView['memberFacts']
  readonly peerLinks: GatewayView['peerLinks']
  readonly #memberFacts: MemberFactsExchange
  readonly #unsubscribe: (() => void)[]
  /** Commands to forward to the leader at the end of this event loop turn, if they are still pending. */
  readonly #outbox = new Set<PendingCommand>()
  readonly #recentFailures = new RecentFailures()
  /** Outcomes held back while `raft.isInDoubt`, because a damaged state could allocate an address twice. */
  readonly #withheld = new Map<number, Outcome>()
  #nextSequence = 1
  #availability: Availability = null
  #cancelSweep: (() => void) | null = null

  constructor(options: GatewayOptions, dependencies: GatewayDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#leaderViews = new LeaderViewExchange(options, dependencies)
    this.#memberFacts = new MemberFactsExchange(options, dependencies)
    this.memberFacts = (nodeIds, timeoutMs) => this.#memberFacts.ask(nodeIds, timeoutMs)
    this.peerLinks = dependencies.peerLinks
    this.#unsubscribe = [
      dependencies.store.onApplied(requests => this.#onRequestsApplied(requests)),
      dependencies.raft.onStatus(status => this.#onStatus(status)),
    ]
  }

  async submit(command: Command, context: SubmitContext): Promise<Outcome> {
    this.#assertAvailable()
    this.#assertDiskNotStalled()
    if (this.#pending.size >= this.#options.pendingMax) {
      throw new GatewayError('overloaded', 'known', 'too many requests are under way on this node')
    }
    const { clock } = this.#dependencies
    const nowMs = clock.monotonicMs()
    this.#recentFailures.assertNone(command.type, context, nowMs)
    const sequence = this.#nextSequence++
    const principal = context.principal ?? null
    const { action } = context
    const versionMin = Math.max(context.version ?? 1, action === undefined ? 1 : ACTION_VERSION)
    const version = Math.max(commandVersionOf(command, principal), versionMin)
    const request: Request = {
      version,
      session: { nodeId: this.#options.nodeId, start: this.#options.sessionStart },
      sequence,
      awaitedFrom: this.#pending.awaitedFrom(sequence), // the lowest sequence still pending
      origin: context.origin,
      principal,
      idempotency: context.idempotency,
      command,
      ...(action && { action }),
    }
    const deadlineMs = nowMs + context.timeoutMs
    const bytes = encodeRequest(request)
    const pending = this.#pending.add(sequence, { bytes, deadlineMs })
    this.#scheduleSweep()
    this.#dispatch(pending)
    const outcome = await pending.outcome.promise
    if (!outcome.ok && outcome.refusal.code === 'internal-error')
      this.#recentFailures.add(command.type, context, clock.monotonicMs())
    return outcome
  }

  /** Waits until the local store is fresh enough for the read. @returns its applied index */
  async read(context: ReadContext): Promise<number> {
    this.#assertAvailable()
    const { raft, store, clock } = this.#dependencies
    const deadlineMs = clock.monotonicMs() + context.timeoutMs
    try {
      const levelIndex = await this.#requiredIndex(context, deadlineMs)
      const index = Math.max(context.minRevision, levelIndex)
      if (index > store.appliedIndex()) {
        this.#assertDiskNotStalled()
        await raft.waitApplied(index, deadlineMs)
      }
      // Only a quorum can clear `isInDoubt`, and a read at level `none` must work without a quorum.
      while (store.isLoading || (raft.isInDoubt && context.level !== 'none'))
        await this.#waitBeforeRecheck(deadlineMs)
      return store.appliedIndex()
    } catch (error) {
      throw asGatewayError(error)
    }
  }

  async leaderView(timeoutMs: number, options: LeaderViewOptions = {}): Promise<LeaderView> {
    this.#assertAvailable()
    this.#scheduleSweep()
    return this.#leaderViews.ask(timeoutMs, options)
  }

  /** Messages from other nodes' gateways. */
  onFrame(from: NodeId, bytes: Uint8Array): void {
    if (this.#leaderViews.onFrame(from, bytes) || this.#memberFacts.onFrame(from, bytes)) return
    const frame = decodeForwardFrame(bytes)
    // Forwarded commands do not reach this thread, because the command gate takes them.
    if (frame?.type !== 'refused') {
      this.#dependencies.log.warn({ from, bytes: bytes.length }, 'unreadable frame for the gateway')
    } else if (frame.start === this.#options.sessionStart) {
      for (const sequence of frame.sequences) this.#onRefused(sequence, frame.reason)
    }
  }

  /** Sets why new requests are refused (null: they are not). Pending ones fail only on 'removed' or 'diverged'. */
  setAvailability(availability: Availability): void {
    this.#availability = availability
    if (availability === 'removed' || availability === 'diverged')
      this.#rejectAll(availability, availabilityMessage[availability])
  }

  /** Commands waiting for an outcome. */
  pendingCount(): number {
    return this.#pending.size
  }

  /** Rejects all pending commands. The outcome is `unknown` for any that may have reached a leader. */
  close(): void {
    this.#availability = 'stopping'
    this.#cancelSweep?.()
    this.#outbox.clear()
    this.#leaderViews.close()
    for (const unsubscribe of this.#unsubscribe) unsubscribe()
    this.#rejectAll('stopping', availabilityMessage.stopping)
  }

  #rejectAll(code: 'stopping' | 'removed' | 'diverged', message: string): void {
    for (const command of [...this.#pending.all()])
      this.#pending.reject(command, noOutcomeError(code, command, message))
  }

  #assertAvailable(): void {
    if (this.#availability === null) return
    throw new GatewayError(this.#availability, 'known', availabilityMessage[this.#availability])
  }

  /**
   * A follower applies only what is on its own disk, so it refuses requests while the disk is stalled. A leader still
   * accepts them: it is still leader only if no other node could take over, and its disk may recover.
   */
  #assertDiskNotStalled(): void {
    const { raft } = this.#dependencies
    if (!raft.diskStalled || raft.roleStatus().role === 'leader') return
    // A disk that is merely slow will finish the write, and this node may be ready because no other is healthier.
    if (!raft.status().diskHung) return
    const message = 'the disk of this node does not answer; ask another node'
    throw new GatewayError('disk-stalled', 'known', message)
  }

  /** The index that must be applied locally before the read is served. */
  async #requiredIndex({ level, freshnessMs }: ReadContext, deadlineMs: number): Promise<number> {
    const { raft } = this.#dependencies
    if (level !== 'none') return raft.readIndex(level === 'linearizable', deadlineMs)
    if (freshnessMs !== null) await requireFreshness(this.#dependencies, freshnessMs, deadlineMs)
    return 0
  }

  /** Waits `sweepMs` before the caller checks the state again, or throws if the deadline has passed. */
  async #waitBeforeRecheck(deadlineMs: number): Promise<void> {
    const { clock } = this.#dependencies
    if (clock.monotonicMs() >= deadlineMs)
      throw new GatewayError('timeout', 'known', 'this node is checking its state after an error')
    await new Promise<void>(resolve => clock.after(this.#options.sweepMs, resolve))
    this.#assertAvailable()
  }

  #onRequestsApplied(requests: readonly AppliedRequest[]): void {
    const { nodeId, sessionStart } = this.#options
    // An empty list means a snapshot was installed, so the entries it covers were never seen here.
    if (requests.length === 0) this.#detectStartCountRollback()
    for (const { session, sequence, outcome } of requests) {
      if (session.nodeId !== nodeId || session.start < sessionStart) continue
      if (session.start > sessionStart || sequence >= this.#nextSequence) {
        this.#dependencies.onForgottenStart?.(session.start)
        return
      }
      if (this.#dependencies.raft.isInDoubt) this.#withheld.set(sequence, outcome)
      else this.#pending.resolve(sequence, outcome)
    }
  }

  #releaseWithheld(): void {
    const { raft, store } = this.#dependencies
    if (this.#withheld.size === 0) return
    const canTrustState = !raft.isInDoubt && !store.isLoading
    for (const [sequence, outcome] of this.#withheld) {
      if (canTrustState) this.#pending.resolve(sequence, outcome)
      if (this.#pending.get(sequence) === undefined) this.#withheld.delete(sequence)
    }
  }

  /** Detects a rolled-back start count by comparing it with this node's session in the installed snapshot. */
  #detectStartCountRollback(): void {
    const { nodeId, sessionStart } = this.#options
    const session = this.#dependencies.store.session(nodeId)
    if (session === null || session.start < sessionStart) return
    const isOurs = session.start === sessionStart && this.#nextSequence > 1
    if (isOurs && session.awaitedFrom <= this.#nextSequence) return
    this.#dependencies.onForgottenStart?.(session.start)
  }

  /** Resends commands last sent in another term, which a new leader may lack. The same leader still has them. */
  #onStatus({ leaderId, term }: RoleStatus): void {
    if (leaderId === 0) return
    for (const command of [...this.#pending.all()])
      if (command.sentInTerm !== term) this.#dispatch(command)
  }

  #resendLater(command: PendingCommand, transferMs: number): void {
    const backoffMs =
      this.#options.resendMs * 2 ** Math.min(command.sendCount, RESEND_DOUBLINGS_MAX)
    command.resendAtMs = this.#dependencies.clock.monotonicMs() + backoffMs + transferMs
  }

  #dispatch(command: PendingCommand): void {
    const { leaderId, term } = this.#dependencies.raft.roleStatus()
    this.#resendLater(command, this.#pending.transferMs)
    command.sentInTerm = leaderId === 0 ? 0 : term
    if (leaderId !== 0) this.#enqueue(command)
  }

  #enqueue(command: PendingCommand): void {
    this.#outbox.add(command)
    if (this.#outbox.size === 1) this.#dependencies.clock.soon(() => this.#flush())
  }

  /** A leader forwards to its own Raft thread. Skips commands that are no longer pending, such as those that timed out. */
  #flush(): void {
    const { raft } = this.#dependencies
    const { leaderId } = raft.roleStatus()
    const commands = [...this.#outbox].filter(command => this.#pending.has(command))
    this.#outbox.clear()
    if (leaderId === 0) {
      for (const command of commands) this.#dispatch(command)
      return
    }
    const start = this.#options.sessionStart
    for (const batch of splitIntoFrames(commands)) {
      for (const command of batch) command.sendCount += 1
      raft.sendApplication(
        leaderId,
        encodeForwardFrame({ type: 'forward', start, commands: batch }),
      )
    }
  }

  /** A command sent once and refused is in no log. If it was sent more often, an earlier copy may still be applied. */
  #onRefused(sequence: number, reason: RefusalReason): void {
    const command = this.#pending.get(sequence)
    if (command === undefined) return
    if (command.sendCount === 1) command.sendCount = 0
    command.sentInTerm = 0
    this.#resendLater(command, 0)
    if (reason === 'not-leader' || command.sendCount > 0) return
    const { code, message } = refusals[reason]
    this.#pending.reject(command, new GatewayError(code, 'known', message))
  }

  /** All pending commands share one timer. An outcome does not cancel it; it stops when a sweep leaves none. */
  #scheduleSweep(): void {
    this.#cancelSweep ??= this.#dependencies.clock.after(this.#options.sweepMs, () => {
      this.#cancelSweep = null
      this.#sweep()
      if (this.#pending.size > 0 || this.#leaderViews.isWaiting) this.#scheduleSweep()
    })
  }

  #sweep(): void {
    const now = this.#dependencies.clock.monotonicMs()
    this.#leaderViews.sweep(now)
    this.#releaseWithheld()
    for (const command of [...this.#pending.all()]) {
      if (now >= command.deadlineMs) {
        const message = 'no outcome was known before the deadline'
        this.#pending.reject(command, noOutcomeError('timeout', command, message))
      } else if (now >= command.resendAtMs) {
        this.#dispatch(command)
      }
    }
  }
}
