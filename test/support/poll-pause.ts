// The pause between two polls of a test that waits.
import { setTimeout as sleep } from 'node:timers/promises'

const PAUSE_MS_MIN = 25
const PAUSE_MS_MAX = 250

/** Grows with the time waited, as polling takes processor time from the processes that the test waits for. */
export function pollPause(startedMs: number): Promise<void> {
  const waitedMs = Date.now() - startedMs
  return sleep(Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN + waitedMs / 10))
}
