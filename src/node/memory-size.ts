// Decides how much memory a node may use for its clients, from the memory that it really has.
import { totalmem } from 'node:os'
import { getHeapStatistics } from 'node:v8'

/** The rest is for the plan, the database's cache, worker threads, and garbage that has not been collected yet. */
const CLIENT_SHARE = 1 / 4

/** @param configuredBytes the option `memory_bytes`; null if it is not set */
export function memoryBudgetBytes(configuredBytes: number | null): number {
  const limits = [
    configuredBytes,
    // The limit of the process's cgroup. Without one, Node returns 0, undefined or a huge number.
    process.constrainedMemory(),
    totalmem(),
    getHeapStatistics().heap_size_limit,
  ]
  const bytes = Math.min(...limits.map(limit => limit || Number.POSITIVE_INFINITY))
  return Math.floor(bytes * CLIENT_SHARE)
}
