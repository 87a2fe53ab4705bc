// Tracks a node's watchers (clients of the change stream): starts them, limits their number, and ends them on
// shutdown.
import { GatewayError } from '../../../gateway/index.js'
import type { ChangePosition, StoreView } from '../../../store/index.js'
import type { Access } from '../../access.js'
import { ServiceRefused } from '../../refusals.js'
import { ChangeFeed } from './change-feed.js'
import { startPosition } from './position.js'
import { Watcher, type WatchSink } from './watcher.js'

export type WatchRefusal =
  | { readonly code: 'history-pruned'; readonly oldestRevision: number }
  | { readonly code: 'too-many-watchers'; readonly watcherCount: number }

/** Creates the sink that writes to the client; returns null if the connection is already closed. */
export type OpenSink = (position: ChangePosition) => WatchSink | null

export class WatchHub {
  readonly #feed: ChangeFeed
  readonly #watchers = new Set<Watcher>()
  #isClosed = false

  constructor(store: StoreView) {
    this.#feed = new ChangeFeed(store)
  }

  /** See `Access.watch`. */
  begin(access: Access, wanted: ChangePosition | null, open: OpenSink): () => void {
    // The outcome 'known' tells the client that the request had no effect.
    if (this.#isClosed) throw new GatewayError('stopping', 'known', 'this node is stopping')
    const { watcherCount } = this.#feed
    if (watcherCount >= access.service.options.watchersMax)
      throw new ServiceRefused({ code: 'too-many-watchers', watcherCount })
    const position = startPosition(access.view, wanted)
    const sink = open(position)
    if (sink === null) return () => undefined
    const watcher = new Watcher(access, this.#feed, position, sink)
    this.#watchers.add(watcher)
    return () => {
      watcher.stop()
      this.#watchers.delete(watcher)
    }
  }

  close(): void {
    this.#isClosed = true
    for (const watcher of this.#watchers) watcher.close()
    this.#watchers.clear()
    this.#feed.close()
  }
}
