// The worker thread of the search index, so that searching never delays Raft heartbeats.
import { parentPort, workerData } from 'node:worker_threads'
import { DamagedHistoryError } from '../../ledger/index.js'
import { assert } from '../../lib/index.js'
import { openDatabase } from '../open.js'
import { FinderEngine } from './finder-engine.js'
import { FinderFailedError } from './finder-failed-error.js'
import type { FinderPaths, FinderRequest, FromFinder, ToFinder } from './messages.js'
import { unpackScope } from './packed-scope.js'

const STATE_CACHE_BYTES = 4 << 20

assert(parentPort !== null, 'the finder has a worker thread')
const port = parentPort
const { statePath, finderPath } = workerData as FinderPaths
const state = openDatabase(statePath, { mode: 'read', cacheBytes: STATE_CACHE_BYTES })
const engine = new FinderEngine(state, finderPath)

port.on('message', (message: ToFinder) => {
  if (message.type === 'stop') {
    engine.close()
    state.close()
    port.close()
  } else port.postMessage(handleCall(message.call, message.request))
})

function handleCall(call: number, request: FinderRequest): FromFinder {
  try {
    return { call, reply: engine.call(unpackScope(request)) }
  } catch (error) {
    if (error instanceof DamagedHistoryError) return { call, damage: error.message }
    if (error instanceof FinderFailedError) return { call, failure: error.reason }
    return { call, error: error as Error }
  }
}
