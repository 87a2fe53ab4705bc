// Measures what a test file costs. Unlike wall time, CPU time hardly depends on what else the machine is doing.
import { readFileSync } from 'node:fs'

/** The unit of /proc/PID/stat, whose clock ticks are 1/100 s on every platform that Node supports. */
const TICK_MS = 10

/** The CPU time of this process and its threads. On Linux, it includes the child processes that have ended. */
export function cpuTimeMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000 + (process.platform === 'linux' ? childrenCpuTimeMs() : 0)
}

function childrenCpuTimeMs(): number {
  const stat = readFileSync('/proc/self/stat', 'utf8')
  // The fields after the program's name begin with number 3 of proc(5). cutime and cstime are numbers 16 and 17.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  return (Number(fields[13]) + Number(fields[14])) * TICK_MS
}
