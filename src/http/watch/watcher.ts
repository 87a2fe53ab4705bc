// One client of the change stream: moves events from the shared feed to its connection, with backpressure.

import { DamagedHistoryError } from '../../ledger/index.js'
import type { ChangePosition } from '../../service/index.js'
import { ApiError, HISTORY_DAMAGED_MESSAGE } from '../answer/api-error.js'
import type { App } from '../app.js'
import type { ChangeFeed, WatchEvent } from './change-feed.js'

/** A watcher's connection: server-sent events or WebSocket. */
export type WatchSink = {
  /** @returns false if the send buffer is full; then wait for `onDrain` */
  write(events: readonly WatchEvent[], onDrain: () => void): boolean
  /** Not called while the send buffer is full. */
  heartbeat(position: ChangePosition): void
  /** Sends the reason if the client still reads, then closes. */
  end(reason: WatchEnd): void
  /** Closes without sending a reason. */
  drop(): void
}

/** A sink, and whether its client may still watch. */
export type WatchClient = WatchSink & { isAuthorized(): boolean }

export type WatchEnd = {
  /** After `closing`, `history-damaged` and `internal`, another node can go on from the same position. */
  readonly code: 'signed-out' | 'history-pruned' | 'closing' | 'history-damaged' | 'internal'
  readonly message: string
}

export class Watcher {
  #position: ChangePosition
  /** Waiting for the send buffer to drain. */
  #blocked = false
  #ended = false
  #cancelTimer: () => void = () => undefined
  readonly #unsubscribe: () => void

  constructor(
    readonly app: App,
    readonly feed: ChangeFeed,
    position: ChangePosition,
    readonly sink: WatchClient,
  ) {
    this.#position = position
    app.watcherCount++
    app.metrics.watchers.inc()
    this.#unsubscribe = feed.subscribe(() => this.#pump())
    this.#scheduleHeartbeat()
    this.#pump()
  }

  /** Stops watching, but leaves the connection open. May be called repeatedly. */
  stop(): void {
    if (this.#ended) return
    this.#ended = true
    this.#cancelTimer()
    this.#unsubscribe()
    this.app.watcherCount--
    this.app.metrics.watchers.dec()
  }

  close(): void {
    if (this.#ended) return
    this.stop()
    this.sink.end({ code: 'closing', message: 'The server is closing; connect to another node.' })
  }

  #pump(): void {
    if (this.#ended || this.#blocked || !this.#checkAuthorized()) return
    try {
      const page = this.feed.pageAfter(this.#position)
      this.#position = page.position
      if (page.events.length > 0 && !this.sink.write(page.events, () => this.#onDrain()))
        this.#block()
      else if (page.more) setImmediate(() => this.#pump())
    } catch (error) {
      this.stop()
      const end = endFor(error)
      const level = end.code === 'history-pruned' ? 'warn' : 'error'
      this.app.log[level]({ error, position: this.#position }, 'watch ended')
      this.sink.end(end)
    }
  }

  #checkAuthorized(): boolean {
    if (this.sink.isAuthorized()) return true
    this.stop()
    const message = 'The session that started this watch has ended.'
    this.sink.end({ code: 'signed-out', message })
    return false
  }

  #block(): void {
    this.#blocked = true
    this.#cancelTimer()
    this.#cancelTimer = this.app.clock.after(this.app.options.watchStallMs, () => {
      this.stop()
      this.app.metrics.watchersDropped.inc()
      this.app.log.info({ position: this.#position }, 'dropped a watcher that stopped reading')
      this.sink.drop()
    })
  }

  #onDrain(): void {
    if (!this.#blocked || this.#ended) return
    this.#blocked = false
    this.#scheduleHeartbeat()
    this.#pump()
  }

  #scheduleHeartbeat(): void {
    this.#cancelTimer()
    this.#cancelTimer = this.app.clock.after(this.app.options.watchHeartbeatMs, () => {
      if (!this.#checkAuthorized()) return
      this.sink.heartbeat(this.#position)
      this.#scheduleHeartbeat()
    })
  }
}

function endFor(error: unknown): WatchEnd {
  // History was pruned before a slow watcher read it: a gap must be reported.
  if (error instanceof ApiError && error.reason === 'history-pruned')
    return { code: 'history-pruned', message: error.message }
  if (error instanceof DamagedHistoryError)
    return { code: 'history-damaged', message: HISTORY_DAMAGED_MESSAGE }
  return { code: 'internal', message: 'Something went wrong on this node; ask another node.' }
}
