// Counts the views of shares (public links). Views that arrive while a command is in flight are batched into the next
// one, so popular links stay cheap.

import { SHARE_VIEWS_PER_COMMAND_MAX } from '../../../../ledger/index.js'
import { type Deferred, deferred } from '../../../../lib/index.js'
import type { Client } from '../../../../service/index.js'
import type { App } from '../../../app.js'

/** Once this many shares are queued, views of other shares are dropped. */
const SHARES_WAITING_MAX = 10_000
const COMMAND_TIMEOUT_MS = 5000

type PendingViews = { count: number; readonly done: Deferred<void> }
/** One command counts the views of many clients. */
const NO_CLIENT: Client = { address: null, userAgent: null, onGone: () => () => {} }

export class ShareViewCounter {
  readonly #waiting = new Map<number, PendingViews>()
  #isSending = false

  constructor(readonly app: Pick<App, 'service' | 'log'>) {}

  /** Resolves once the view has been counted or dropped. */
  count(shareId: number): Promise<void> {
    const existing = this.#waiting.get(shareId)
    if (existing !== undefined) {
      existing.count += 1
      return existing.done.promise
    }
    if (this.#waiting.size >= SHARES_WAITING_MAX) return Promise.resolve()
    const waiting = { count: 1, done: deferred<void>() }
    this.#waiting.set(shareId, waiting)
    if (!this.#isSending) void this.#sendAll()
    return waiting.done.promise
  }

  async #sendAll(): Promise<void> {
    this.#isSending = true
    while (this.#waiting.size > 0) {
      // One command can carry the counts of at most SHARE_VIEWS_PER_COMMAND_MAX shares.
      const batch = [...this.#waiting].slice(0, SHARE_VIEWS_PER_COMMAND_MAX)
      for (const [shareId] of batch) this.#waiting.delete(shareId)
      await this.#send(batch)
    }
    this.#isSending = false
  }

  async #send(batch: readonly (readonly [number, PendingViews])[]): Promise<void> {
    const views = batch.map(([id, { count }]) => ({ id, count }))
    try {
      const access = this.app.service.as(NO_CLIENT, COMMAND_TIMEOUT_MS)
      await access.submitUnchecked({ type: 'shares.viewed', views })
    } catch (error) {
      this.app.log.warn({ error, shares: views.length }, 'views of shares could not be counted')
    }
    for (const [, { done }] of batch) done.resolve()
  }
}

const byApp = new WeakMap<App, ShareViewCounter>()

export function shareViewCounterOf(app: App): ShareViewCounter {
  const existing = byApp.get(app)
  if (existing !== undefined) return existing
  const created = new ShareViewCounter(app)
  byApp.set(app, created)
  return created
}
