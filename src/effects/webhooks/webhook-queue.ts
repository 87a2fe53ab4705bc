// One webhook's event queue and running attempts. Events come from the change history, where a position is
// (revision, n): the log index, and the change's number within that entry.
// A finished attempt is "recorded" in the replicated state, along with the cursor `seen`, up to which every event has
// been attempted. Everything except unrecorded attempts can be rebuilt from that state.
import {
  comparePositions,
  endOfEntry,
  type HistoryPosition,
  PENDING_MAX,
  type PendingDelivery,
  type Webhook,
} from '../../ledger/index.js'

/** `attempt` counts from 1. First attempts run one at a time, in history order. */
export type Delivery = { readonly position: HistoryPosition; readonly attempt: number }

/** The current time, by two clocks. */
export type QueueTimes = {
  /** Cluster time, ms since 1970. */
  readonly entryMs: number
  readonly monotonicMs: number
}

/** Maximum event positions to read ahead. Reading resumes when the queue is half empty. */
const QUEUE_MAX = 200

export class WebhookQueue {
  readonly id: number
  /** The Raft term in which the webhook was loaded from the state. */
  term = 0
  /** No attempt starts before this monotonic time, for example because the hourly quota is used up. */
  pausedUntilMs = Number.NEGATIVE_INFINITY
  /** When `seen` was last recorded, by the monotonic clock; null: not yet. */
  reportedAtMs: number | null = null
  /** The last attempt failed or was slow, so this webhook may use only half of the delivery slots. */
  isThrottled = false
  /** The applied index when reading last reached the end of history; -1 if it has not yet. */
  readAllAtIndex = -1
  /** The round-robin turn in which history was last read for this webhook. */
  lastReadTurn = 0
  #webhook: Webhook
  /** History has been read up to here. Never behind `seen`. */
  #readTo: HistoryPosition
  #queued: HistoryPosition[] = []
  /** Failed deliveries that await a retry. */
  #pending: readonly PendingDelivery[] = []
  /** When this process first saw each pending retry, by the monotonic clock. */
  #firstSeenMs = new Map<string, number>()
  /** Events up to this revision are dropped, because the webhook's owner was deactivated; null = skip none. */
  #skipToRevision: number | null = null
  /** At most one first attempt and one retry are in flight. Each holds its slot until it is recorded. */
  #runningFirstAttempt: HistoryPosition | null = null
  #runningRetry: HistoryPosition | null = null
  /** Last event whose first attempt has ended, or that needs none. */
  #attemptedTo: HistoryPosition
  /** A resend has moved the cursor back. The queue starts again from there once its running attempts are recorded. */
  #awaitsRestart = false

  constructor(webhook: Webhook, pending: readonly PendingDelivery[], nowMs: number) {
    this.id = webhook.id
    this.#webhook = webhook
    this.#readTo = webhook.seen
    this.#attemptedTo = webhook.seen
    this.#setPending(pending, nowMs)
  }

  get readTo(): HistoryPosition {
    return this.#readTo
  }

  /** The revision of the webhook as it was last loaded. */
  get revision(): number {
    return this.#webhook.revision
  }

  get resends(): number {
    return this.#webhook.resends
  }

  /** Does not shorten a pause that is already in force. */
  pauseUntil(monotonicMs: number): void {
    this.pausedUntilMs = Math.max(this.pausedUntilMs, monotonicMs)
  }

  get isBusy(): boolean {
    return this.inFlight > 0
  }

  get inFlight(): number {
    return Number(this.#runningFirstAttempt !== null) + Number(this.#runningRetry !== null)
  }

  /** Whether history may have more for this webhook, and the queue has room for it. */
  hasToRead(appliedIndex: number): boolean {
    if (this.#skipToRevision !== null && this.#readTo.revision >= this.#skipToRevision) return false
    return this.#queued.length <= QUEUE_MAX / 2 && this.readAllAtIndex !== appliedIndex
  }

  /** The cursor that is safe to record: every event up to it has been attempted. */
  get seen(): HistoryPosition {
    const isAllAttempted = this.#queued.length === 0 && this.#runningFirstAttempt === null
    return isAllAttempted ? this.#readTo : this.#attemptedTo
  }

  /** How many revisions `seen` is ahead of the recorded cursor. */
  get unreportedRevisions(): number {
    return this.seen.revision - this.#webhook.seen.revision
  }

  /** Reloads the webhook after an attempt was recorded or the webhook was changed. */
  refresh(webhook: Webhook, pending: readonly PendingDelivery[], nowMs: number): void {
    if (webhook.resends !== this.resends) {
      this.restart(webhook, pending, nowMs)
      return
    }
    const eventsChanged = subscriptionOf(webhook) !== subscriptionOf(this.#webhook)
    this.#setWebhook(webhook)
    this.#setPending(pending, nowMs)
    this.#attemptedTo = laterPosition(this.#attemptedTo, webhook.seen)
    this.#readTo = eventsChanged
      ? laterPosition(this.#attemptedTo, this.#runningFirstAttempt ?? this.#attemptedTo)
      : laterPosition(this.#readTo, webhook.seen)
    const { seen } = webhook
    this.#queued = eventsChanged
      ? []
      : this.#queued.filter(position => comparePositions(position, seen) > 0)
    if (eventsChanged) this.readAllAtIndex = -1
  }

  /** Resets the queue from the replicated state, keeping running attempts. */
  restart(webhook: Webhook, pending: readonly PendingDelivery[], nowMs: number): void {
    this.#awaitsRestart = this.isBusy && webhook.resends !== this.resends
    if (this.#awaitsRestart) return
    this.#setWebhook(webhook)
    this.#setPending(pending, nowMs)
    this.#readTo = webhook.seen
    this.#attemptedTo = webhook.seen
    this.#queued = []
    this.readAllAtIndex = -1
  }

  /** An edit ends a pause, so that a corrected URL need not wait for the old receiver's Retry-After. */
  #setWebhook(webhook: Webhook): void {
    if (webhook.revision !== this.revision) this.pausedUntilMs = Number.NEGATIVE_INFINITY
    this.#webhook = webhook
  }

  #setPending(pending: readonly PendingDelivery[], nowMs: number): void {
    const previous = this.#firstSeenMs
    this.#pending = pending
    this.#firstSeenMs = new Map(
      pending.map(delivery => [retryKey(delivery), previous.get(retryKey(delivery)) ?? nowMs]),
    )
  }

  /** Drops a deactivated owner's events, but only up to `revision`, as the owner may be reactivated later. */
  skipTo(revision: number | null): void {
    this.#skipToRevision = revision
    if (revision !== null) this.#queued = []
  }

  /**
   * Queues the change at `position` if the webhook subscribes to it.
   * @returns false if the change cannot be accepted yet
   */
  offer(position: HistoryPosition, isWantedBy: (webhook: Webhook) => boolean): boolean {
    if (comparePositions(position, this.#readTo) <= 0) return true
    if (this.#skipToRevision !== null && position.revision > this.#skipToRevision) {
      this.#readTo = laterPosition(this.#readTo, endOfEntry(this.#skipToRevision))
      return false
    }
    if (this.#skipToRevision === null && isWantedBy(this.#webhook)) {
      if (this.#queued.length === QUEUE_MAX) return false
      this.#queued.push(position)
    }
    this.#readTo = position
    return true
  }

  /**
   * The next attempt to start, retries first. A retry is due by cluster time or by local elapsed time, because the
   * cluster's clock may have been set back.
   * @param retryMs wait before the second attempt
   */
  next(times: QueueTimes, retryMs: number): Delivery | null {
    return this.#skipToRevision !== null || this.#awaitsRestart
      ? null
      : (this.#nextRetry(times, retryMs) ?? this.#nextFirstAttempt())
  }

  /** The earliest monotonic time at which `next` may have an attempt; Infinity if none waits. */
  nextAttemptAtMs(times: QueueTimes, retryMs: number): number {
    if (this.#skipToRevision !== null) return Number.POSITIVE_INFINITY
    if (this.isBusy) return times.monotonicMs
    const firstAtMs = this.#nextFirstAttempt() === null ? [] : [times.monotonicMs]
    const retriesAtMs = this.#pending.map(pending => this.#retryAtMs(pending, times, retryMs))
    return Math.max(this.pausedUntilMs, Math.min(...firstAtMs, ...retriesAtMs))
  }

  #retryAtMs(
    pending: PendingDelivery,
    { entryMs, monotonicMs }: QueueTimes,
    retryMs: number,
  ): number {
    const firstSeenMs = this.#firstSeenMs.get(retryKey(pending)) ?? monotonicMs
    const waitedAtMs = firstSeenMs + retryDelayMs(retryMs, pending.attempts)
    return Math.min(waitedAtMs, monotonicMs + (pending.dueMs - entryMs))
  }

  #nextRetry(times: QueueTimes, retryMs: number): Delivery | null {
    if (this.#runningRetry !== null) return null
    const [due] = this.#pending
      .filter(pending => this.#retryAtMs(pending, times, retryMs) <= times.monotonicMs)
      .sort((left, right) => left.dueMs - right.dueMs)
    return due === undefined ? null : { position: due.position, attempt: due.attempts + 1 }
  }

  #nextFirstAttempt(): Delivery | null {
    if (this.#runningFirstAttempt !== null || this.#pending.length >= PENDING_MAX) return null
    const [position] = this.#queued
    return position === undefined ? null : { position, attempt: 1 }
  }

  begin({ position, attempt }: Delivery): void {
    if (attempt > 1) {
      this.#runningRetry = position
      return
    }
    this.#runningFirstAttempt = position
    this.#queued.shift()
  }

  /**
   * Marks an attempt as finished. The next one starts only after it is recorded.
   * @returns the cursor to record
   */
  end({ position, attempt }: Delivery): HistoryPosition {
    if (attempt === 1) {
      this.#attemptedTo = laterPosition(this.#attemptedTo, position)
      if (this.#queued.length === 0) return laterPosition(this.#readTo, position)
    }
    return this.seen
  }

  /** The attempt was recorded or aborted, so another may start. */
  releaseSlot({ attempt }: Pick<Delivery, 'attempt'>): void {
    if (attempt > 1) this.#runningRetry = null
    else this.#runningFirstAttempt = null
  }

  /** Drops the next event without sending it. */
  skip(): void {
    const [position] = this.#queued
    if (position === undefined) return
    this.#queued.shift()
    this.#attemptedTo = laterPosition(this.#attemptedTo, position)
  }
}

/** The delay before the next attempt, after `attempts` failures. */
export function retryDelayMs(retryMs: number, attempts: number): number {
  return retryMs * 2 ** (attempts - 1)
}

function subscriptionOf({ events, filter }: Webhook): string {
  return JSON.stringify([events, filter])
}

function retryKey({ position: { revision, n }, attempts }: PendingDelivery): string {
  return `${revision}.${n}.${attempts}`
}

function laterPosition(left: HistoryPosition, right: HistoryPosition): HistoryPosition {
  return comparePositions(left, right) < 0 ? right : left
}
