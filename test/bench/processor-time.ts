// Reads from /proc how much processor time a process has used, in µs.
import { readdirSync, readFileSync } from 'node:fs'

const TICK_MICROSECONDS = 10_000

/** All threads, and the child processes that have ended. Counted in steps of 10 ms. */
export function processorTime(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /, '')
    .split(' ')
  const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0)
  return ticks * TICK_MICROSECONDS
}

export const processorSecondsOf = (pid: number): number => processorTime(pid) / 1e6

/** Exact, but only of the threads that are running now. */
export function threadsTime(pid: number): number {
  const times = readdirSync(`/proc/${pid}/task`).map(thread => threadTime(pid, Number(thread)))
  return times.reduce((sum, time) => sum + time, 0)
}

export const mainThreadTime = (pid: number): number => threadTime(pid, pid)

function threadTime(pid: number, thread: number): number {
  return Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'), 10) / 1000
}
