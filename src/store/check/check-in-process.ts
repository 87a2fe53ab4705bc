// Runs `ipam check` on the state of a running node. A process of its own can neither stall the node nor exhaust its memory.
import { statSync } from 'node:fs'
import { CappedProcess, type Caps } from '../../lib/index.js'
import { currentDatabasePath } from '../directory-layout.js'
import type { CheckReport } from './check-state.js'

const WORKER_URL = new URL('./check-worker.js', import.meta.url)
const MEMORY_MB = 2048
/** The time limit only ends a check that hangs, so it is generous and grows with the state. */
const MS_PER_STARTED_GIB = 3_600_000

/** Sees what is committed, in one transaction. @throws CapExceeded, the signal's reason, or the error of a failed read */
export async function checkStateInProcess(
  directory: string,
  signal: AbortSignal,
): Promise<CheckReport> {
  const path = currentDatabasePath(directory)
  if (path === null) throw new Error(`${directory} holds no state.`)
  const gibibytes = 1 + Math.floor(statSync(path).size / 2 ** 30)
  const caps: Caps = { memoryMb: MEMORY_MB, timeMs: gibibytes * MS_PER_STARTED_GIB }
  const checker = new CappedProcess<string, CheckReport>(WORKER_URL, null, caps, signal)
  try {
    return await checker.ask(path)
  } finally {
    await checker.close()
  }
}
