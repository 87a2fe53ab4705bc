// Starts the Raft thread of a node that has peers. A standalone node has no election to lose, so it saves that thread's
// memory and runs the same code in its main thread.
import type { Config } from '../../config/index.js'
import { startWorker } from '../../lib/index.js'
import { Channel, type Log, type RaftMetrics } from '../../raft/index.js'
import type { CleanupStack } from '../cleanup-stack.js'
import { observeAll, type ToMetrics } from './metrics-relay.js'
import { serveRaftHost } from './raft-host.js'
import type { RaftWorkerData } from './raft-worker.js'
import { channelOver } from './thread-channel.js'

/** What survives a young collection here is mostly the log, which stays anyway. */
const HEAP = { maxYoungGenerationSizeMb: 6 } as const

const IS_BUNDLED = import.meta.url.endsWith('.cjs')

export type RaftThreadDependencies = {
  readonly log: Log
  readonly metrics: RaftMetrics
  readonly closing: CleanupStack
  /** Called if the thread ends before the node is closed. */
  readonly fail: (error: Error) => void
}

export function hasPeerPort({ peerListen, secret }: Config): boolean {
  return peerListen.length > 0 && secret !== null
}

/** @returns the main thread's end of the channel */
export function startRaftThread(config: Config, dependencies: RaftThreadDependencies): Channel {
  const { log, metrics, closing, fail } = dependencies
  if (!hasPeerPort(config)) {
    const [main, host] = Channel.pair()
    serveRaftHost(host, { log, metrics, sharesMainThread: true })
    return main
  }
  const workerData: RaftWorkerData = { level: config.logLevel, nodeId: config.nodeId }
  const entry = new URL(`./raft-worker.${IS_BUNDLED ? 'cjs' : 'js'}`, import.meta.url)
  // Node's options and the resolver's variables decide how peers' names are looked up, so this thread inherits them.
  const worker = startWorker(entry, workerData, HEAP, { inherits: true })
  const channel = channelOver(worker)
  channel.serve<ToMetrics>({ observe: batch => observeAll(metrics, batch) })
  let isClosing = false
  const onEnd = (cause: Error): void => {
    const error = new Error(`the Raft thread has failed: ${cause.message}`, { cause })
    channel.close(error)
    if (isClosing) return
    isClosing = true
    log.error({ err: cause }, 'fatal error: the Raft thread has failed')
    fail(error)
  }
  worker.on('error', onEnd)
  worker.on('exit', code => onEnd(new Error(`it ended with code ${code}`)))
  closing.add('Raft thread', async () => {
    isClosing = true
    await worker.terminate()
  })
  return channel
}
