// Entry point of the state worker. Scans, hashes and checkpoints run here so that they do not delay requests.
import { parentPort, workerData } from 'node:worker_threads'
import { assert, unreachable } from '../../lib/index.js'
import { WorkerCheckpoints } from './checkpoint.js'
import type {
  FromWorker,
  ToWorker,
  WorkerAnswers,
  WorkerOptions,
  WorkerRequest,
} from './messages.js'
import { WorkerScans } from './worker-scans.js'

assert(parentPort !== null, 'the state worker is a worker thread')
const port = parentPort
const options = workerData as WorkerOptions
const scans = new WorkerScans(options)
const checkpoints = open()

async function answer(request: WorkerRequest): Promise<WorkerAnswers[WorkerRequest['type']]> {
  switch (request.type) {
    case 'open':
      return scans.open(request.scan, request.source)
    case 'next':
      return scans.next(request.scan)
    case 'close':
      scans.close(request.scan)
      return null
    case 'hash':
      return scans.hash(request.scan, request.slice)
    case 'checkpoint':
      return checkpoints.checkpoint(request.pagesMin)
    case 'reset':
      return checkpoints.reset(request)
    case 'connect':
      return null
    case 'stop':
      scans.closeAll()
      checkpoints.close()
      return null
    default:
      return unreachable(request, 'request to the state worker')
  }
}

/** @throws a cloneable error, which terminates the worker */
function open(): WorkerCheckpoints {
  try {
    return new WorkerCheckpoints(options)
  } catch (error) {
    throw cloneable(error as Error)
  }
}

/** SQLite errors are not native Errors, and lose their message when posted to another thread. */
function cloneable(error: Error & { readonly code?: unknown }): Error {
  const { message, code } = error
  return new Error(typeof code === 'string' ? `${message} (${code})` : message)
}

// `call` is the request's id, by which the main thread matches the reply.
port.on('message', ({ call, request }: ToWorker) => {
  const reply = (message: FromWorker) => port.postMessage(message)
  answer(request).then(
    result => {
      reply({ call, answer: result })
      if (request.type === 'stop') port.close()
    },
    (error: Error) => reply({ call, error: cloneable(error) }),
  )
})
