// Counts share views. Views that arrive while a command is in flight are batched into the next one, so popular links
// stay cheap.
import { VIEWS_OF_COMMAND_MAX } from '../../../ledger/index.js'
import { type Deferred, deferred } from '../../../lib/index.js'
import type { App } from '../../app.js'

/** Once this many shares are queued, views of other shares are dropped. */
const SHARES_WAITING_MAX = 10_000
const COMMAND_TIMEOUT_MS = 5000

type Waiting = { count: number; readonly done: Deferred<void> }
const SYSTEM_ORIGIN = { actor: 'system', clientAddress: null, userAgent: null }

export class ShareViews {
  readonly #waiting = new Map<number, Waiting>()
  #isSending = false

  constructor(readonly app: Pick<App, 'gateway' | 'log'>) {}

  /** Resolves once the view has been counted or dropped. */
  count(shareId: number): Promise<void> {
    const known = this.#waiting.get(shareId)
    if (known !== undefined) {
      known.count += 1
      return known.done.promise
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
      const batch = [...this.#waiting].slice(0, VIEWS_OF_COMMAND_MAX)
      for (const [shareId] of batch) this.#waiting.delete(shareId)
      await this.#send(batch)
    }
    this.#isSending = false
  }

  async #send(batch: readonly (readonly [number, Waiting])[]): Promise<void> {
    const views = batch.map(([id, { count }]) => ({ id, count }))
    const context = { origin: SYSTEM_ORIGIN, principal: null, idempotency: null }
    try {
      await this.app.gateway.submit(
        { type: 'shares.viewed', views },
        { ...context, timeoutMs: COMMAND_TIMEOUT_MS },
      )
    } catch (error) {
      this.app.log.warn({ error, shares: views.length }, 'views of shares could not be counted')
    }
    for (const [, { done }] of batch) done.resolve()
  }
}

const byApp = new WeakMap<App, ShareViews>()

export function shareViewsOf(app: App): ShareViews {
  const known = byApp.get(app)
  if (known !== undefined) return known
  const made = new ShareViews(app)
  byApp.set(app, made)
  return made
}
