// One client of the change stream: moves events from the shared feed to its connection, with backpressure.
import type { ChangePosition } from '../../store/index.js'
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

export type WatchEnd =
  | { readonly code: 'signed-out'; readonly message: string }
  | { readonly code: 'closing'; readonly message: string }
  | { readonly code: 'history-pruned'; readonly message: string }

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
      // History was pruned before a slow watcher read it: a gap must be reported.
      const message = error instanceof Error ? error.message : String(error)
      this.app.log.warn({ error }, 'watch ended')
      this.sink.end({ code: 'history-pruned', message })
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
