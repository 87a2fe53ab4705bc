// The worker thread of the search index, so that searching never delays other requests.
import { parentPort, workerData } from 'node:worker_threads'
import { DamagedHistoryError } from '../../ledger/index.js'
import { assert } from '../../lib/index.js'
import { openDatabase } from '../open.js'
import { SearchIndexFailedError } from './errors.js'
import type {
  FromSearchIndex,
  SearchIndexPaths,
  SearchIndexRequest,
  ToSearchIndex,
} from './messages.js'
import { unpackScope } from './packed-scope.js'
import { SearchIndexEngine } from './search-index-engine.js'

const STATE_CACHE_BYTES = 4 << 20

assert(parentPort !== null, 'the search index has a worker thread')
const port = parentPort
const { statePath, searchIndexPath } = workerData as SearchIndexPaths
const state = openDatabase(statePath, { mode: 'read', cacheBytes: STATE_CACHE_BYTES })
const engine = new SearchIndexEngine(state, searchIndexPath)

port.on('message', (message: ToSearchIndex) => {
  if (message.type === 'stop') {
    engine.close()
    state.close()
    port.close()
  } else port.postMessage(handleCall(message.call, message.request))
})

function handleCall(call: number, request: SearchIndexRequest): FromSearchIndex {
  try {
    return { call, reply: engine.call(unpackScope(request)) }
  } catch (error) {
    if (error instanceof DamagedHistoryError) return { call, damage: error.message }
    if (error instanceof SearchIndexFailedError) return { call, failure: error.reason }
    return { call, error: error as Error }
  }
}
