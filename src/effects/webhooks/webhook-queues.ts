// The queues of all active webhooks. Webhooks at the same position in history share one read of it.
import {
  type Change,
  comparePositions,
  type HistoryPosition,
  matchesFilter,
  type PendingDelivery,
  type ReservationVrf,
  subscribedEvent,
  type Webhook,
  webhookEventsOf,
} from '../../ledger/index.js'
import { WebhookQueue } from './webhook-queue.js'

/** The state queries that deliveries need. */
export type WebhookQueueReads = {
  changesAfter(position: HistoryPosition, limit: number): readonly Change[]
  reservation(id: number): { readonly vrfId: number } | null
  readonly webhooks: {
    webhook(id: number): Webhook | null
    /** `isMuted` means that the webhook's owner is deactivated. */
    activeWebhooks(): readonly { readonly webhook: Webhook; readonly isMuted: boolean }[]
    pendingDeliveries(webhookId: number): readonly PendingDelivery[]
  }
}

/** Changes read between pauses, about 1 to 2 ms of work. */
const PAGE_ROWS = 100

export class WebhookQueues {
  readonly #reads: () => WebhookQueueReads
  readonly #nowMs: () => number
  readonly #inheritedPauseMs: (webhook: Webhook) => number
  readonly #queues = new Map<number, WebhookQueue>()
  /** Counts the pages of history read, to tell which queue has waited longest for one. */
  #turn = 0
  /** The next round-robin order starts at the first webhook with this id or a higher one. */
  #nextId = 0

  /**
   * @param nowMs the monotonic clock
   * @param inheritedPauseMs what is left of a pause that the receiver asked an earlier leader for
   */
  constructor(
    reads: () => WebhookQueueReads,
    nowMs: () => number,
    inheritedPauseMs: (webhook: Webhook) => number,
  ) {
    this.#inheritedPauseMs = inheritedPauseMs
    this.#reads = reads
    this.#nowMs = nowMs
  }

  /** This Raft term's queues in round-robin order, starting after the one that was first last time. */
  roundRobin(term: number): readonly WebhookQueue[] {
    const queues = this.ofTerm(term)
    const start = queues.findIndex(({ id }) => id >= this.#nextId)
    const rotated = start < 0 ? queues : [...queues.slice(start), ...queues.slice(0, start)]
    this.#nextId = (rotated[0]?.id ?? 0) + 1
    return rotated
  }

  /** The queues that were loaded from the state in this Raft term. */
  ofTerm(term: number): readonly WebhookQueue[] {
    return [...this.#queues.values()].filter(queue => queue.term === term)
  }

  get(id: number): WebhookQueue | null {
    return this.#queues.get(id) ?? null
  }

  /** Adds new webhooks, drops disabled ones, and reloads all of them in a new Raft term. */
  sync(term: number, appliedIndex: number, mayReceive: (webhook: Webhook) => boolean): void {
    const active = this.#reads().webhooks.activeWebhooks()
    // A deactivated owner's events are skipped; after reactivation, only new events are sent.
    for (const { webhook, isMuted } of active)
      this.#syncOne(webhook, term).skipTo(isMuted || !mayReceive(webhook) ? appliedIndex : null)
    const ids = new Set(active.map(({ webhook }) => webhook.id))
    for (const id of this.#queues.keys()) if (!ids.has(id)) this.drop(id)
  }

  #syncOne(webhook: Webhook, term: number): WebhookQueue {
    const { webhooks } = this.#reads()
    const nowMs = this.#nowMs()
    const queue = this.#queues.get(webhook.id) ?? this.#add(webhook)
    if (queue.term !== term) {
      queue.restart(webhook, webhooks.pendingDeliveries(webhook.id), nowMs)
      queue.pauseUntil(nowMs + this.#inheritedPauseMs(webhook))
    } else if (queue.revision !== webhook.revision)
      queue.refresh(webhook, webhooks.pendingDeliveries(webhook.id), nowMs)
    queue.term = term
    return queue
  }

  /** The new queue belongs to no term, so its caller loads it. */
  #add(webhook: Webhook): WebhookQueue {
    const queue = new WebhookQueue(webhook, [], this.#nowMs())
    this.#queues.set(webhook.id, queue)
    // Keep the map sorted by id, which is the round-robin order.
    const sorted = [...this.#queues].sort(([left], [right]) => left - right)
    this.#queues.clear()
    for (const [id, sortedQueue] of sorted) this.#queues.set(id, sortedQueue)
    return queue
  }

  /** Reloads the webhook from the state, for example after a delivery attempt has ended. */
  refresh(id: number): void {
    this.#reload(id, 'refresh')
  }

  /** Resets the webhook's queue from the replicated state. */
  restart(id: number): void {
    this.#reload(id, 'restart')
  }

  #reload(id: number, method: 'refresh' | 'restart'): void {
    const { webhooks } = this.#reads()
    const webhook = webhooks.webhook(id)
    if (webhook?.isActive)
      this.#queues.get(id)?.[method](webhook, webhooks.pendingDeliveries(id), this.#nowMs())
    else this.drop(id)
  }

  /** Starts no more attempts for the webhook, and removes it once its running attempts have ended. */
  drop(id: number): void {
    const queue = this.#queues.get(id)
    // Term 0 matches no real term, so the queue is no longer served.
    if (queue?.isBusy) queue.term = 0
    else this.#queues.delete(id)
  }

  /**
   * Reads one page of history for the webhook that has waited longest, and offers the page to every webhook at or past
   * that position.
   * @returns false if there was nothing to read
   */
  readPage(term: number, appliedIndex: number): boolean {
    const waiting = this.ofTerm(term).filter(queue => queue.hasToRead(appliedIndex))
    const [longestWaiting] = waiting.sort(byTurnAndPosition)
    if (longestWaiting === undefined) return false
    this.#turn += 1
    const from = longestWaiting.readTo
    const changes = this.#reads().changesAfter(from, PAGE_ROWS)
    const served = this.ofTerm(term).filter(({ readTo }) => comparePositions(readTo, from) >= 0)
    const stopped = offerChanges(
      served,
      changes,
      id => this.#reads().reservation(id)?.vrfId ?? null,
    )
    for (const queue of served) {
      if (stopped.has(queue)) continue
      queue.lastReadTurn = this.#turn
      if (changes.length < PAGE_ROWS) queue.readAllAtIndex = appliedIndex
    }
    longestWaiting.lastReadTurn = this.#turn
    return true
  }
}

/** @returns the queues that could not accept all the changes */
function offerChanges(
  queues: readonly WebhookQueue[],
  changes: readonly Change[],
  reservationVrf: ReservationVrf,
): Set<WebhookQueue> {
  const stopped = new Set<WebhookQueue>()
  for (const change of changes) {
    const events = webhookEventsOf(change)
    const isWantedBy = ({ filter, events: subscribed }: Webhook) =>
      filter === null
        ? subscribedEvent(events, subscribed) !== null
        : matchesFilter(filter, change, reservationVrf)
    // `n` numbers the changes within one revision.
    const position = { revision: change.revision, n: change.n }
    for (const queue of queues)
      if (!stopped.has(queue) && !queue.offer(position, isWantedBy)) stopped.add(queue)
  }
  return stopped
}

function byTurnAndPosition(left: WebhookQueue, right: WebhookQueue): number {
  return left.lastReadTurn - right.lastReadTurn || comparePositions(left.readTo, right.readTo)
}
