// Makes idle virtual time cheap. Most events of an idle simulated node are ticks and progress reports.
import type { SimThread } from '../../support/sim-threads.js'

/** The default heartbeat and election timeout, with a fifth of the ticks. */
export const COARSE_TICKS = {
  driver: { tickMs: 50, stallTicksMax: 4 },
  core: { heartbeatTicks: 1, electionTicks: 8 },
} as const

/**
 * The main thread reports its progress to the Raft thread every 50 ms, however long a Raft tick is. This lets no timer
 * of the main thread fire sooner than `delayMinMs`. Call it after each start of the node.
 * @param delayMinMs must be less than a stall, which is `stallTicksMax` ticks, and less than half of `mainStallMs`
 */
export function slowMainTimers(mainThread: SimThread, delayMinMs: number): void {
  const after = mainThread.after.bind(mainThread)
  mainThread.after = (delayMs, callback) => after(Math.max(delayMs, delayMinMs), callback)
}
