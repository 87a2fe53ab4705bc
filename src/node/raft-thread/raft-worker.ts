// The entry point of the Raft thread. An uncaught error ends the thread, and the main thread then ends the process.
import { type MessagePort, parentPort, workerData } from 'node:worker_threads'
import { createLogger } from '../../observe/index.js'
import { systemClock } from '../../raft/index.js'
import { isolateLookups } from '../name-lookup/isolate-lookups.js'
import { relayedMetrics } from './metrics-relay.js'
import { serveRaftHost } from './raft-host.js'
import { channelOver } from './thread-channel.js'

export type RaftWorkerData = Parameters<typeof createLogger>[0]

// Each thread has its own `dns` module.
isolateLookups()
const channel = channelOver(parentPort as MessagePort)
serveRaftHost(channel, {
  // The thread writes its own log lines, because it must be able to report that the main thread is stalled.
  log: createLogger(workerData as RaftWorkerData),
  metrics: relayedMetrics(channel, systemClock),
  sharesMainThread: false,
})
