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

/**
 * Watches a process together with its children, such as the one that reads an import's file.
 * @param companionPid another process that counts towards the total for as long as it runs
 * @returns a function that stops watching, and gives the peak in MB
 */
export function watchPeakMemory(pid: number, companionPid?: number): () => number {
  resetPeakMemory([{ pid }])
  const roots = companionPid === undefined ? [pid] : [pid, companionPid]
  let peak = 0
  const timer = setInterval(() => {
    const sizes = roots.flatMap(withChildren).map(each => megabytesOf(each, 'VmRSS'))
    peak = Math.max(
      peak,
      sizes.reduce((sum, size) => sum + size),
    )
  }, 50)
  return () => {
    clearInterval(timer)
    return Math.max(peak, megabytesOf(pid, 'VmHWM'))
  }
}

function withChildren(pid: number): number[] {
  try {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? []
    return [pid, ...children.map(Number)]
  } catch {
    // The process has ended.
    return [pid]
  }
}

function megabytes(processes: readonly Process[], field: string): string {
  return processes.map(({ pid }) => `${megabytesOf(pid, field)} MB`).join(', ')
}

/** 0 if the process has ended. */
export function megabytesOf(pid: number, field: string): number {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8')
    const [, kilobytes = 0] = new RegExp(`${field}:\\s+(\\d+)`).exec(status) ?? []
    return Math.round(Number(kilobytes) / 1024)
  } catch {
    return 0
  }
}
