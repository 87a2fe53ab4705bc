// Connects the two halves of Raft, which run in the same thread.
import type { Config } from '../../config/index.js'
import { Channel, type Log, type RaftMetrics } from '../../raft/index.js'
import type { CleanupStack } from '../cleanup-stack.js'
import { serveRaftHost } from './raft-host.js'

export type RaftThreadDependencies = {
  readonly log: Log
  readonly metrics: RaftMetrics
  readonly closing: CleanupStack
  readonly fail: (error: Error) => void
}

export function hasPeerPort({ peerListen, secret }: Config): boolean {
  return peerListen.length > 0 && secret !== null
}

/** @returns the main thread's end of the channel */
export function startRaftThread(_: Config, { log, metrics }: RaftThreadDependencies): Channel {
  const [main, host] = Channel.pair()
  serveRaftHost(host, { log, metrics, sharesMainThread: true })
  return main
}
