// An in-memory search index for an in-memory state, run on the main thread.
import type { Database } from '../open.js'
import type { Reply, SearchIndexPort, SearchIndexRequest } from './messages.js'
import { SearchIndexEngine } from './search-index-engine.js'

export class MemoryPort implements SearchIndexPort {
  readonly #engine: SearchIndexEngine

  constructor(state: Database) {
    this.#engine = new SearchIndexEngine(state, null)
  }

  async call(request: SearchIndexRequest): Promise<Reply> {
    return this.#engine.call(request)
  }

  async close(): Promise<void> {
    this.#engine.close()
  }
}
