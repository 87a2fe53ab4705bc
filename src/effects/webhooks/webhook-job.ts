// Delivers events to webhooks, on the leader. The change history is the outbox; each webhook has a cursor (`seen`) into
// it.
// First attempts go out in order, and failures are retried. If the leader dies before recording a response, the next
// leader resends the event with the same delivery id.

import { setMaxListeners } from 'node:events'
import type { GatewayView } from '../../gateway/index.js'
import type {
  Change,
  Command,
  HistoryPosition,
  ReportedAttempt,
  Webhook,
} from '../../ledger/index.js'
import { runLoggingErrors } from '../job-commands.js'
import { LeaderGracePeriod } from '../leader-grace-period.js'
import { RepeatingTask, type RepeatingTaskDependencies, type Sleep } from '../repeating-task.js'
import { DeliveryReports } from './delivery-reports.js'
import { inheritedPauseMs, type PauseReads } from './retry-after.js'
import type { Delivery, WebhookQueue } from './webhook-queue.js'
import { type WebhookQueueReads, WebhookQueues } from './webhook-queues.js'
import {
  type FinishedAttempt,
  type PreparedDelivery,
  prepareDelivery,
  sendDelivery,
  type WebhookSenderDependencies,
} from './webhook-sender.js'
import type { WebhookTransport } from './webhook-transport.js'

export type WebhookJobOptions = {
  /** The least time between two checks for events, ms. */
  readonly everyMs: number
  /** The least time between two reads of the list of webhooks, ms. */
  readonly syncMs: number
  /** How long a new leader waits for its predecessor to record what it has just sent, ms. */
  readonly settleMs: number
  /** How long finished attempts are collected before they are recorded in the Raft log, ms. */
  readonly batchMs: number
  /** Delay before a failed recording is retried, ms. */
  readonly recordRetryMs: number
  /** How long shutdown waits for running attempts, and then again for them to be recorded, ms. */
  readonly stopMs: number
  /** Wait before the second attempt, ms; twice that before the third. */
  readonly retryMs: number
  /** Maximum concurrent attempts across all webhooks. */
  readonly concurrency: number
  /** Maximum attempts per webhook in any hour; further ones wait. */
  readonly perHour: number
}

export const webhookJobDefaults = {
  everyMs: 50,
  syncMs: 1_000,
  settleMs: 2_000,
  batchMs: 20,
  recordRetryMs: 250,
  stopMs: 2_000,
} as const

export type WebhookJobDependencies = RepeatingTaskDependencies &
  Pick<WebhookSenderDependencies, 'openSecret' | 'watchEvent' | 'changeSeenBy'> & {
    /** Whether its maker may have this webhook on this node now. */
    readonly mayReceive: (webhook: Webhook) => boolean
    readonly gateway: Pick<GatewayView, 'submit' | 'read'>
    /** The term in which this node leads; null while it does not. */
    readonly leadingTerm: () => number | null
    /** True after a restore, until `ipam effects on`: nothing is sent out of the cluster. */
    readonly effectsOff: () => boolean
    readonly appliedIndex: () => number
    /** Queries on the state. Do not cache: installing a snapshot may replace this object. */
    readonly reads: WebhookJobReads
    /** Called lazily, when the first event is sent. */
    readonly openTransport: () => WebhookTransport
    /** The cluster's current time, ms since 1970. */
    readonly entryTimeMs: () => number
    readonly metrics: { ended(result: 'delivered' | 'failed', seconds: number): void }
  }

export type WebhookJobReads = WebhookQueueReads & {
  /** `idSpace` is the namespace of the UUIDs in events. It stays the same after a restore. */
  cluster(): { readonly clusterUuid: string; readonly idSpace?: string } | null
  /** X is the second octet of a region's 10.X.Y.0/24. */
  readonly regions: { countryOfX(x: number): { readonly code: string } | null }
  readonly webhooks: PauseReads & {
    changeAt(position: HistoryPosition): Change | null
    attemptCountSince(webhookId: number, sinceMs: number): number
  }
}

const ROUND_FAILED_WARNING = 'processing webhook deliveries failed; will retry'
const HOUR_MS = 3_600_000
/** Pause for a webhook that has used up its hourly quota. */
const QUOTA_WAIT_MS = 10_000
/** Pause after an attempt that could not be recorded, before it is repeated. */
const UNRECORDABLE_WAIT_MS = 60_000
/** Receivers slower than this may use only half of the `concurrency` slots. */
const SLOW_MS = 1_000
/** Pause between pages of history, to let other work run. */
const PAUSE_MS = 1
/** A webhook's cursor is recorded with each attempt or, if it is idle, after this many revisions or ms. */
const UNREPORTED_REVISIONS_MAX = 10_000
const UNREPORTED_MS_MAX = 30_000

export class WebhookJob {
  readonly #options: WebhookJobOptions
  readonly #dependencies: WebhookJobDependencies
  readonly #rounds: RepeatingTask
  readonly #gracePeriod: LeaderGracePeriod
  readonly #queues: WebhookQueues
  readonly #reports: DeliveryReports
  readonly #abort = new AbortController()
  readonly #runningAttempts = new Set<Promise<void>>()
  #sender: WebhookSenderDependencies | null = null
  #nextSyncMs = Number.NEGATIVE_INFINITY
  #syncedTerm: number | null = null
  #syncedIndex = -1

  constructor(options: WebhookJobOptions, dependencies: WebhookJobDependencies) {
    const { batchMs, recordRetryMs: retryMs } = options
    this.#options = options
    this.#dependencies = dependencies
    // Each running attempt adds a listener.
    setMaxListeners(options.concurrency + 1, this.#abort.signal)
    this.#gracePeriod = new LeaderGracePeriod(options.settleMs, dependencies)
    this.#queues = new WebhookQueues(
      () => dependencies.reads,
      () => dependencies.clock.monotonicMs(),
      webhook =>
        inheritedPauseMs(dependencies.reads.webhooks, webhook, {
          nowMs: dependencies.entryTimeMs(),
          retryMs: options.retryMs,
        }),
    )
    this.#reports = new DeliveryReports(
      { batchMs, retryMs },
      {
        ...dependencies,
        onRecorded: reports => this.#onRecorded(reports),
        onRefused: report => this.#onRefused(report),
      },
    )
    this.#rounds = new RepeatingTask(dependencies, {
      name: 'webhooks',
      pauseMs: options.everyMs,
      work: () => this.#runRound(),
      warning: ROUND_FAILED_WARNING,
    })
  }

  get inFlight(): number {
    return this.#runningAttempts.size
  }

  /** Stops starting attempts, waits for running ones, aborts the rest, and records those that finished. */
  async close(): Promise<void> {
    void this.#rounds.close()
    await this.#waitUpToStopTimeout(Promise.all(this.#runningAttempts))
    this.#abort.abort(new Error('the node stops'))
    await this.#waitUpToStopTimeout(
      Promise.all(this.#runningAttempts).then(() => this.#reports.drained()),
    )
    this.#reports.close()
    this.#sender?.transport.close()
  }

  async #waitUpToStopTimeout(work: Promise<unknown>): Promise<void> {
    let cancel = (): void => {}
    const timeout = new Promise<void>(resolve => {
      cancel = this.#dependencies.clock.after(this.#options.stopMs, resolve)
    })
    await Promise.race([work, timeout])
    cancel()
  }

  async #runRound(): Promise<Sleep> {
    if (!(await this.#gracePeriod.hasElapsed())) return this.#gracePeriod.remainingMs
    if (this.#term === null) return
    this.#sync(this.#term)
    this.#startAttempts()
    await this.#readChanges()
    this.#startAttempts()
    this.#reportIdleCursors()
    return this.#sleepMs()
  }

  /** The time until the webhooks or history must be read, an attempt is due, or a cursor must be recorded. */
  #sleepMs(): Sleep {
    const term = this.#term
    if (term === null) return
    const { appliedIndex, clock, entryTimeMs } = this.#dependencies
    const times = { entryMs: entryTimeMs(), monotonicMs: clock.monotonicMs() }
    let atMs = this.#syncedIndex === appliedIndex() ? Number.POSITIVE_INFINITY : this.#nextSyncMs
    for (const queue of this.#queues.ofTerm(term)) {
      if (queue.hasToRead(appliedIndex())) return 0
      const attemptAtMs = queue.nextAttemptAtMs(times, this.#options.retryMs)
      atMs = Math.min(atMs, attemptAtMs, this.#reportAtMs(queue, times.monotonicMs))
    }
    return this.inFlight > 0 ? 0 : atMs - times.monotonicMs
  }

  /** The term in which this node may deliver; null if it may not. */
  get #term(): number | null {
    return this.#rounds.isClosed || this.#dependencies.effectsOff() ? null : this.#gracePeriod.term
  }

  /** Reloads the list of webhooks in a new term, and then every `syncMs`. */
  #sync(term: number): void {
    const nowMs = this.#dependencies.clock.monotonicMs()
    if (term === this.#syncedTerm && nowMs < this.#nextSyncMs) return
    const index = this.#dependencies.appliedIndex()
    this.#queues.sync(term, index, this.#dependencies.mayReceive)
    this.#syncedIndex = index
    this.#syncedTerm = term
    this.#nextSyncMs = nowMs + this.#options.syncMs
  }

  async #readChanges(): Promise<void> {
    const { appliedIndex, clock } = this.#dependencies
    const index = appliedIndex()
    for (let term = this.#term; term !== null; term = this.#term) {
      if (term !== this.#syncedTerm || !this.#queues.readPage(term, index)) return
      this.#startAttempts()
      await new Promise<void>(resolve => void clock.after(PAUSE_MS, resolve))
    }
  }

  /** Starts attempts round-robin. Failing or slow webhooks may use only half of the slots. */
  #startAttempts(): void {
    const term = this.#term
    if (term === null) return
    const { concurrency } = this.#options
    for (const queue of this.#queues.roundRobin(term)) {
      if (this.inFlight >= concurrency) return
      const slots = queue.isThrottled ? Math.ceil(concurrency / 2) : concurrency
      while (this.inFlight < slots && this.#beginNext(queue));
    }
  }

  /** @returns whether the webhook may have more attempts to start */
  #beginNext(queue: WebhookQueue): boolean {
    const { clock, reads, entryTimeMs } = this.#dependencies
    const times = { entryMs: entryTimeMs(), monotonicMs: clock.monotonicMs() }
    const { retryMs } = this.#options
    if (times.monotonicMs < queue.pausedUntilMs) return false
    if (queue.next(times, retryMs) === null) return false
    // The webhook may have been edited or disabled since the last sync.
    const webhook = reads.webhooks.webhook(queue.id)
    if (!webhook?.isActive || webhook.revision !== queue.revision) this.#queues.refresh(queue.id)
    const delivery = webhook?.isActive ? queue.next(times, retryMs) : null
    if (webhook === null || delivery === null) return false
    if (!this.#dependencies.mayReceive(webhook) || !this.#hasQuota(queue)) return false
    this.#sender ??= this.#openSender()
    const prepared = prepareDelivery(webhook, delivery, this.#sender)
    if (prepared === null) queue.skip()
    else this.#begin(queue, delivery, prepared)
    return true
  }

  #hasQuota(queue: WebhookQueue): boolean {
    const { reads, entryTimeMs, clock } = this.#dependencies
    const attemptCount = reads.webhooks.attemptCountSince(
      queue.id,
      Math.max(0, entryTimeMs() - HOUR_MS),
    )
    if (attemptCount + queue.inFlight < this.#options.perHour) return true
    queue.pauseUntil(clock.monotonicMs() + QUOTA_WAIT_MS)
    return false
  }

  #openSender(): WebhookSenderDependencies {
    const { openSecret, watchEvent, changeSeenBy, openTransport, clock } = this.#dependencies
    const reads = () => this.#dependencies.reads
    return {
      openSecret,
      watchEvent,
      changeSeenBy,
      clock,
      entryTimeMs: this.#dependencies.entryTimeMs,
      transport: openTransport(),
      changeAt: position => reads().webhooks.changeAt(position),
      attemptsOf: (id, limit) => reads().webhooks.attemptPage(id, { skip: 0, limit }).rows,
      context: {
        get idSpace() {
          const cluster = reads().cluster()
          return cluster?.idSpace ?? cluster?.clusterUuid ?? ''
        },
        countryOfX: x => reads().regions.countryOfX(x)?.code ?? null,
      },
    }
  }

  #begin(queue: WebhookQueue, delivery: Delivery, prepared: PreparedDelivery): void {
    queue.begin(delivery)
    const work = this.#send(queue, delivery, prepared).finally(() =>
      this.#runningAttempts.delete(work),
    )
    this.#runningAttempts.add(work)
    const startMore = () => work.then(() => this.#startAttempts())
    // `attempt` runs a function and logs its failure. It has nothing to do with delivery attempts.
    void runLoggingErrors(startMore, this.#dependencies.log, ROUND_FAILED_WARNING)
  }

  /** Never rejects. */
  async #send(queue: WebhookQueue, delivery: Delivery, prepared: PreparedDelivery): Promise<void> {
    const { clock, metrics } = this.#dependencies
    const startMs = clock.monotonicMs()
    const { revision } = queue
    let finished: FinishedAttempt
    try {
      finished = await this.#attempt(delivery, prepared)
    } catch {
      // Aborted by shutdown. The next leader repeats this attempt.
      queue.releaseSlot(delivery)
      return
    }
    const tookMs = clock.monotonicMs() - startMs
    const { reported, pauseMs } = finished
    if (pauseMs > 0 && queue.revision === revision) queue.pauseUntil(clock.monotonicMs() + pauseMs)
    queue.isThrottled = reported.error !== null || tookMs > SLOW_MS
    metrics.ended(reported.error === null ? 'delivered' : 'failed', tookMs / 1000)
    this.#report(queue, queue.end(delivery), reported)
  }

  #attempt(delivery: Delivery, prepared: PreparedDelivery): Promise<FinishedAttempt> {
    this.#sender ??= this.#openSender()
    return sendDelivery(delivery, prepared, this.#options.retryMs, this.#sender, this.#abort.signal)
  }

  #report(queue: WebhookQueue, seen: HistoryPosition, finished: ReportedAttempt | null): void {
    queue.reportedAtMs = this.#dependencies.clock.monotonicMs()
    this.#reports.add(queue, seen, finished)
  }

  /** Records the cursors of webhooks that have long had nothing to send. */
  #reportIdleCursors(): void {
    const term = this.#term
    if (term === null) return
    const nowMs = this.#dependencies.clock.monotonicMs()
    for (const queue of this.#queues.ofTerm(term)) {
      queue.reportedAtMs ??= nowMs
      if (!queue.isBusy && nowMs >= this.#reportAtMs(queue, nowMs))
        this.#report(queue, queue.seen, null)
    }
  }

  /** When the webhook's cursor is to be recorded even without an attempt, by the monotonic clock. */
  #reportAtMs({ unreportedRevisions, reportedAtMs }: WebhookQueue, nowMs: number): number {
    if (unreportedRevisions <= 0) return Number.POSITIVE_INFINITY
    const isFarBehind = unreportedRevisions >= UNREPORTED_REVISIONS_MAX
    return (reportedAtMs ?? nowMs) + (isFarBehind ? this.#options.syncMs : UNREPORTED_MS_MAX)
  }

  #onRecorded(reports: Command<'deliveries.record'>['reports']): void {
    for (const { webhookId, attempts } of reports) {
      const queue = this.#queues.get(webhookId)
      for (const finished of attempts) queue?.releaseSlot(finished)
      this.#queues.refresh(webhookId)
    }
    this.#startAttempts()
  }

  /**
   * The ledger refuses a report only if there is a bug. Pauses and reloads the webhook, so that no event is lost or
   * resent in a tight loop.
   */
  #onRefused({ webhookId, attempts }: Command<'deliveries.record'>['reports'][number]): void {
    const queue = this.#queues.get(webhookId)
    if (queue === null) return
    for (const finished of attempts) queue.releaseSlot(finished)
    this.#queues.restart(webhookId)
    queue.pauseUntil(this.#dependencies.clock.monotonicMs() + UNRECORDABLE_WAIT_MS)
  }
}
