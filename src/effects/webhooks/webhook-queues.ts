// The queues of all active webhooks. Webhooks at the same position share one read of history.
import {
  type Change,
  comparePositions,
  type HistoryPosition,
  type PendingDelivery,
  type Webhook,
  webhookEventsOf,
} from '../../ledger/index.js'
import { WebhookQueue } from './webhook-queue.js'

/** The state queries that deliveries need. */
export type WebhookQueueReads = {
  changesAfter(position: HistoryPosition, limit: number): readonly Change[]
  readonly webhooks: {
    webhook(id: number): Webhook | null
    /** `isMuted`: its user may not sign in. */
    activeWebhooks(): readonly { readonly webhook: Webhook; readonly isMuted: boolean }[]
    pendingDeliveries(webhookId: number): readonly PendingDelivery[]
  }
}

/** Changes read between pauses, about 1 to 2 ms of work. */
const PAGE_ROWS = 100

export class WebhookQueues {
  readonly #reads: () => WebhookQueueReads
  readonly #nowMs: () => number
  readonly #lines = new Map<number, WebhookQueue>()
  #turn = 0
  /** Id of the webhook whose turn it is. */
  #nextId = 0

  /** @param nowMs the monotonic clock */
  constructor(reads: () => WebhookQueueReads, nowMs: () => number) {
    this.#reads = reads
    this.#nowMs = nowMs
  }

  /** This term's webhooks in round-robin order, starting after the one that was first last time. */
  inTurn(term: number): readonly WebhookQueue[] {
    const lines = this.of(term)
    const at = lines.findIndex(({ id }) => id >= this.#nextId)
    const turned = at < 0 ? lines : [...lines.slice(at), ...lines.slice(0, at)]
    this.#nextId = (turned[0]?.id ?? 0) + 1
    return turned
  }

  of(term: number): readonly WebhookQueue[] {
    return [...this.#lines.values()].filter(line => line.term === term)
  }

  line(id: number): WebhookQueue | null {
    return this.#lines.get(id) ?? null
  }

  /** Adds new webhooks, drops those switched off, and reads all again in a new term. */
  sync(term: number, appliedIndex: number): void {
    const active = this.#reads().webhooks.activeWebhooks()
    // A user who may sign in again gets events from then on.
    for (const { webhook, isMuted } of active)
      this.#syncOne(webhook, term).skipTo(isMuted ? appliedIndex : null)
    const ids = new Set(active.map(({ webhook }) => webhook.id))
    for (const id of this.#lines.keys()) if (!ids.has(id)) this.drop(id)
  }

  #syncOne(webhook: Webhook, term: number): WebhookQueue {
    const { webhooks } = this.#reads()
    const nowMs = this.#nowMs()
    const line = this.#lines.get(webhook.id)
    if (line === undefined) return this.#add(webhook, term)
    if (line.term !== term) line.restart(webhook, webhooks.pendingDeliveries(webhook.id), nowMs)
    else if (line.revision !== webhook.revision)
      line.refresh(webhook, webhooks.pendingDeliveries(webhook.id), nowMs)
    line.term = term
    return line
  }

  #add(webhook: Webhook, term: number): WebhookQueue {
    const pending = this.#reads().webhooks.pendingDeliveries(webhook.id)
    const line = new WebhookQueue(webhook, pending, this.#nowMs())
    line.term = term
    this.#lines.set(webhook.id, line)
    // Keep the map sorted by id, which is the round-robin order.
    const sorted = [...this.#lines].sort(([one], [other]) => one - other)
    this.#lines.clear()
    for (const [id, each] of sorted) this.#lines.set(id, each)
    return line
  }

  /** After an attempt has ended: reads the webhook from the state again. */
  refresh(id: number): void {
    this.#renew(id, 'refresh')
  }

  /** Resets the webhook's queue from the replicated state. */
  restart(id: number): void {
    this.#renew(id, 'restart')
  }

  #renew(id: number, how: 'refresh' | 'restart'): void {
    const { webhooks } = this.#reads()
    const webhook = webhooks.webhook(id)
    if (webhook?.isActive)
      this.#lines.get(id)?.[how](webhook, webhooks.pendingDeliveries(id), this.#nowMs())
    else this.drop(id)
  }

  /** Starts no more attempts for the webhook, and removes it once its running attempts have ended. */
  drop(id: number): void {
    const line = this.#lines.get(id)
    if (line?.isBusy) line.term = 0
    else this.#lines.delete(id)
  }

  /**
   * Reads one page of history for the webhook that has waited longest, and shares it with those at or past its
   * position.
   * @returns false if there was nothing to read
   */
  readPage(term: number, appliedIndex: number): boolean {
    const waiting = this.of(term).filter(
      line => line.wantsMore && line.readAllAtIndex !== appliedIndex,
    )
    const [first] = waiting.sort(byTurnAndPlace)
    if (first === undefined) return false
    this.#turn += 1
    const from = first.readTo
    const changes = this.#reads().changesAfter(from, PAGE_ROWS)
    const served = this.of(term).filter(({ readTo }) => comparePositions(readTo, from) >= 0)
    const stopped = feed(served, changes)
    for (const line of served) {
      if (stopped.has(line)) continue
      line.readInTurn = this.#turn
      if (changes.length < PAGE_ROWS) line.readAllAtIndex = appliedIndex
    }
    first.readInTurn = this.#turn
    return true
  }
}

/** @returns the queues that could not accept all the changes */
function feed(lines: readonly WebhookQueue[], changes: readonly Change[]): Set<WebhookQueue> {
  const stopped = new Set<WebhookQueue>()
  for (const change of changes) {
    const events = webhookEventsOf(change)
    const position = { revision: change.revision, n: change.n }
    for (const line of lines)
      if (!stopped.has(line) && !line.look(position, events)) stopped.add(line)
  }
  return stopped
}

function byTurnAndPlace(one: WebhookQueue, other: WebhookQueue): number {
  return one.readInTurn - other.readInTurn || comparePositions(one.readTo, other.readTo)
}
