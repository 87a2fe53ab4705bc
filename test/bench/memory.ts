// Reads the current and peak resident memory of processes from /proc.
import { readFileSync, writeFileSync } from 'node:fs'

type Process = { readonly pid: number }

/** Resets each process's peak to its current usage. */
export function resetPeakMemory(processes: readonly Process[]): void {
  const RESET_PEAK = '5'
  for (const { pid } of processes) writeFileSync(`/proc/${pid}/clear_refs`, RESET_PEAK)
}

/** Peak memory of each process, as in `210 MB, 214 MB`. */
export const formatPeakMemory = (processes: readonly Process[]): string =>
  megabytes(processes, 'VmHWM')

/** Current memory of each process, in the same format. */
export const formatCurrentMemory = (processes: readonly Process[]): string =>
  megabytes(processes, 'VmRSS')

function megabytes(processes: readonly Process[], field: string): string {
  const sizes = processes.map(({ pid }) => {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8')
    const [, kilobytes] = new RegExp(`${field}:\\s+(\\d+)`).exec(status) ?? []
    return `${Math.round(Number(kilobytes) / 1024)} MB`
  })
  return sizes.join(', ')
}
