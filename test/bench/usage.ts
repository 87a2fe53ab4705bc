// What processes use for one operation, with all their threads.
import { readFileSync } from 'node:fs'
import { megabytesOf } from './memory.js'
import { mainThreadTime, processorTime } from './processor-time.js'
import { printComparison, sum } from './statistics.js'

export type Usage = { readonly micros: number; readonly bytes: number }

export type ClusterUsage = Usage & {
  /** On machines of their own, this limits the nodes' rate. */
  readonly leaderMicros: number
  /** The mean of the nodes, at the end. */
  readonly megabytes: number
}

/**
 * Watch a cluster through the other sides' turns too: it commits and checkpoints after its last answer.
 * @returns a function that divides what was used since by a number of operations
 */
export function watchUsage(pids: readonly number[]): (count: number) => Usage {
  const read = () => ({ micros: sum(pids.map(processorTime)), bytes: sum(pids.map(bytesWritten)) })
  const before = read()
  return count => {
    const { micros, bytes } = read()
    return { micros: (micros - before.micros) / count, bytes: (bytes - before.bytes) / count }
  }
}

export function watchCluster(
  pids: readonly number[],
  leaderPid: number,
): (count: number) => ClusterUsage {
  const usage = watchUsage(pids)
  const before = mainThreadTime(leaderPid)
  return count => ({
    ...usage(count),
    leaderMicros: (mainThreadTime(leaderPid) - before) / count,
    megabytes: sum(pids.map(pid => megabytesOf(pid, 'VmRSS'))) / pids.length,
  })
}

/** @param builds the turns of this build, and of the older one */
export function printUsage(builds: readonly (readonly Usage[])[]): void {
  printComparison('processor time of each, µs', builds, turn => turn.micros)
  printComparison('written for each, kB', builds, turn => turn.bytes / 1000)
}

export function printClusterUsage(builds: readonly (readonly ClusterUsage[])[]): void {
  printUsage(builds)
  printComparison("time of the leader's main thread, µs", builds, turn => turn.leaderMicros)
  printComparison('memory of a node, MB', builds, turn => turn.megabytes)
}

/** To the disk; sockets are not counted. */
function bytesWritten(pid: number): number {
  return Number(/^write_bytes: (\d+)/m.exec(readFileSync(`/proc/${pid}/io`, 'utf8'))?.[1])
}
