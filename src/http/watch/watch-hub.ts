// Tracks a server's watchers (clients of the change stream): starts them, limits their number, and ends them on
// shutdown.
import { type ChangePosition, GatewayError } from '../../service/index.js'
import { ApiError } from '../answer/api-error.js'
import type { App } from '../app.js'
import { ChangeFeed, type RenderChange } from './change-feed.js'
import { requireHistoryRetained, startPosition, type WatchStart } from './position.js'
import { Watcher, type WatchSink } from './watcher.js'

export class WatchHub {
  readonly #feed: ChangeFeed
  readonly #watchers = new Set<Watcher>()
  #isClosed = false

  constructor(
    readonly app: App,
    render: RenderChange,
  ) {
    // `requireHistoryRetained` throws a 410 if the changes after a position have been pruned from history.
    this.#feed = new ChangeFeed(app.service, render, position =>
      requireHistoryRetained(app, position),
    )
  }

  /**
   * Runs all checks before `open`, so that a refusal is an ordinary HTTP response.
   * @param open creates the sink that writes to the client; returns null if the connection is already closed
   * @param isAuthorized polled; false ends the watch
   * @returns a function to call when the connection closes
   * @throws ApiError 400, 410, 503
   */
  begin(
    start: WatchStart,
    open: (position: ChangePosition) => WatchSink | null,
    isAuthorized: () => boolean,
  ): () => void {
    // The outcome 'known', here and below, tells the client that the request had no effect.
    if (this.#isClosed) throw new GatewayError('stopping', 'known', 'this node is stopping')
    this.#requireCapacity()
    const position = startPosition(this.app, start)
    const sink = open(position)
    if (sink === null) return () => undefined
    const watcher = new Watcher(this.app, this.#feed, position, { ...sink, isAuthorized })
    this.#watchers.add(watcher)
    return () => {
      watcher.stop()
      this.#watchers.delete(watcher)
    }
  }

  /** @throws ApiError 503 */
  #requireCapacity(): void {
    if (this.app.watcherCount < this.app.options.watchersMax) return
    throw new ApiError(
      503,
      'overloaded',
      `There are already ${this.app.watcherCount} watchers, which is the most this node serves; try another node.`,
      { outcome: 'known' },
      ['Retry-After', '5'],
    )
  }

  close(): void {
    this.#isClosed = true
    for (const watcher of this.#watchers) watcher.close()
    this.#watchers.clear()
    this.#feed.close()
  }
}
