// What processes use for one operation, with all their threads.
import { readFileSync } from 'node:fs'
import { processorTime } from './processor-time.js'
import { printComparison, sum } from './statistics.js'

export type Usage = { readonly micros: number; readonly bytes: number }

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

/** @param builds the turns of this build, and of the older one */
export function printUsage(builds: readonly (readonly Usage[])[]): void {
  printComparison('processor time of each, µs', builds, turn => turn.micros)
  printComparison('written for each, kB', builds, turn => turn.bytes / 1000)
}

/** To the disk; sockets are not counted. */
function bytesWritten(pid: number): number {
  return Number(/^write_bytes: (\d+)/m.exec(readFileSync(`/proc/${pid}/io`, 'utf8'))?.[1])
}
