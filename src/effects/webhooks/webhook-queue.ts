// One webhook's event queue and running attempts. Everything except unrecorded attempts can be rebuilt from the
// replicated state.
import {
  comparePositions,
  endOfEntry,
  type HistoryPosition,
  PENDING_MAX,
  type PendingDelivery,
  subscribedEvent,
  type Webhook,
  type WebhookPayload,
} from '../../ledger/index.js'

/** `attempt` counts from 1. First attempts run one at a time, in history order. */
export type Delivery = { readonly position: HistoryPosition; readonly attempt: number }

/** The current time, by two clocks. */
export type LineTimes = {
  /** Time stamp that the next entry would get. */
  readonly entryMs: number
  readonly monotonicMs: number
}

/** Maximum event positions to read ahead. Reading resumes when the queue is half empty. */
const QUEUE_MAX = 200

export class WebhookQueue {
  readonly id: number
  /** The term in which the webhook was loaded from the state. */
  term = 0
  /** No attempt starts before this monotonic time, for example because the hourly quota is used up. */
  waitsUntilMs = Number.NEGATIVE_INFINITY
  /** When `seen` was last recorded, by the monotonic clock; null: not yet. */
  reportedAtMs: number | null = null
  /** Its last attempt failed or was slow, so it must leave half of the delivery slots to others. */
  leavesRoom = false
  /** Applied index at which all history had been read. */
  readAllAtIndex = -1
  /** Turn in which history was last read for it. */
  readInTurn = 0
  #webhook: Webhook
  /** History has been read up to here. Never behind `seen`. */
  #readTo: HistoryPosition
  #known: HistoryPosition[] = []
  #pending: readonly PendingDelivery[] = []
  /** When this process first saw each waiting event, by the monotonic clock. */
  #learntMs = new Map<string, number>()
  /** Skip events up to this revision, at which the owner was not allowed to sign in; null = skip none. */
  #skipsTo: number | null = null
  /** At most one first attempt and one retry are in flight. Each holds its slot until it is recorded. */
  #first: HistoryPosition | null = null
  #repeat: HistoryPosition | null = null
  /** Last event whose first attempt has ended, or that needs none. */
  #triedTo: HistoryPosition

  constructor(webhook: Webhook, pending: readonly PendingDelivery[], nowMs: number) {
    this.id = webhook.id
    this.#webhook = webhook
    this.#readTo = webhook.seen
    this.#triedTo = webhook.seen
    this.#learn(pending, nowMs)
  }

  get readTo(): HistoryPosition {
    return this.#readTo
  }

  get revision(): number {
    return this.#webhook.revision
  }

  get isBusy(): boolean {
    return this.underWay > 0
  }

  get underWay(): number {
    return Number(this.#first !== null) + Number(this.#repeat !== null)
  }

  get wantsMore(): boolean {
    if (this.#skipsTo !== null && this.#readTo.revision >= this.#skipsTo) return false
    return this.#known.length <= QUEUE_MAX / 2
  }

  /** The cursor that is safe to record: every event up to it has been attempted. */
  get seen(): HistoryPosition {
    const isAllTried = this.#known.length === 0 && this.#first === null
    return isAllTried ? this.#readTo : this.#triedTo
  }

  /** How many revisions `seen` is ahead of the recorded cursor. */
  get unreported(): number {
    return this.seen.revision - this.#webhook.seen.revision
  }

  /** Reloads the webhook after an attempt was recorded or the webhook was changed. */
  refresh(webhook: Webhook, pending: readonly PendingDelivery[], nowMs: number): void {
    const eventsChanged = webhook.events.join() !== this.#webhook.events.join()
    this.#webhook = webhook
    this.#learn(pending, nowMs)
    this.#triedTo = later(this.#triedTo, webhook.seen)
    this.#readTo = eventsChanged
      ? later(this.#triedTo, this.#first ?? this.#triedTo)
      : later(this.#readTo, webhook.seen)
    const { seen } = webhook
    this.#known = eventsChanged ? [] : this.#known.filter(at => comparePositions(at, seen) > 0)
    if (eventsChanged) this.readAllAtIndex = -1
  }

  /** Resets the queue from the replicated state, keeping running attempts. */
  restart(webhook: Webhook, pending: readonly PendingDelivery[], nowMs: number): void {
    this.#webhook = webhook
    this.#learn(pending, nowMs)
    this.#readTo = webhook.seen
    this.#triedTo = webhook.seen
    this.#known = []
    this.readAllAtIndex = -1
  }

  #learn(pending: readonly PendingDelivery[], nowMs: number): void {
    const known = this.#learntMs
    this.#pending = pending
    this.#learntMs = new Map(pending.map(each => [keyOf(each), known.get(keyOf(each)) ?? nowMs]))
  }

  /** Drops events up to `revision` only: after it, the owner may be allowed to sign in again. */
  skipTo(revision: number | null): void {
    this.#skipsTo = revision
    if (revision !== null) this.#known = []
  }

  /**
   * Queues the next change if the webhook subscribes to one of its `events`.
   * @returns false if the change cannot be accepted yet
   */
  look(position: HistoryPosition, events: readonly WebhookPayload[]): boolean {
    if (comparePositions(position, this.#readTo) <= 0) return true
    if (this.#skipsTo !== null && position.revision > this.#skipsTo) {
      this.#readTo = later(this.#readTo, endOfEntry(this.#skipsTo))
      return false
    }
    if (this.#skipsTo === null && subscribedEvent(events, this.#webhook.events) !== null) {
      if (this.#known.length === QUEUE_MAX) return false
      this.#known.push(position)
    }
    this.#readTo = position
    return true
  }

  /**
   * The next attempt to start, retries first. A retry is due by cluster time or by local elapsed time, because the
   * cluster's clock may have been set back.
   * @param retryMs wait before the second attempt
   */
  next(times: LineTimes, retryMs: number): Delivery | null {
    return this.#skipsTo !== null ? null : (this.#nextRepeat(times, retryMs) ?? this.#nextFirst())
  }

  #nextRepeat({ entryMs, monotonicMs }: LineTimes, retryMs: number): Delivery | null {
    if (this.#repeat !== null) return null
    const hasWaitedEnough = (pending: PendingDelivery) => {
      const learntMs = this.#learntMs.get(keyOf(pending)) ?? monotonicMs
      return learntMs + waitMs(retryMs, pending.attempts) <= monotonicMs
    }
    const [due] = this.#pending
      .filter(pending => pending.dueMs <= entryMs || hasWaitedEnough(pending))
      .sort((one, other) => one.dueMs - other.dueMs)
    return due === undefined ? null : { position: due.position, attempt: due.attempts + 1 }
  }

  #nextFirst(): Delivery | null {
    if (this.#first !== null || this.#pending.length >= PENDING_MAX) return null
    const [position] = this.#known
    return position === undefined ? null : { position, attempt: 1 }
  }

  begin({ position, attempt }: Delivery): void {
    if (attempt > 1) {
      this.#repeat = position
      return
    }
    this.#first = position
    this.#known.shift()
  }

  /**
   * Marks an attempt as finished. The next one starts only after it is recorded.
   * @returns the cursor to record
   */
  end({ position, attempt }: Delivery): HistoryPosition {
    if (attempt === 1) {
      this.#triedTo = later(this.#triedTo, position)
      if (this.#known.length === 0) return later(this.#readTo, position)
    }
    return this.seen
  }

  /** The attempt was recorded or aborted, so another may start. */
  free({ attempt }: Pick<Delivery, 'attempt'>): void {
    if (attempt > 1) this.#repeat = null
    else this.#first = null
  }

  /** Drops the next event without sending it. */
  skip(): void {
    const [position] = this.#known
    if (position === undefined) return
    this.#known.shift()
    this.#triedTo = later(this.#triedTo, position)
  }
}

/** The delay before the next attempt, after `attempts` failures. */
export function waitMs(retryMs: number, attempts: number): number {
  return retryMs * 2 ** (attempts - 1)
}

function keyOf({ position: { revision, n }, attempts }: PendingDelivery): string {
  return `${revision}.${n}.${attempts}`
}

function later(one: HistoryPosition, other: HistoryPosition): HistoryPosition {
  return comparePositions(one, other) < 0 ? other : one
}
