// Waits until the /readyz checks pass for the first time.
import type { ReadinessCheck } from '../http/index.js'
import type { Clock } from '../raft/index.js'

const POLL_MS = 50

/** Calls `onReady` once. Returns a function that stops polling. */
export function onceReady(
  checks: readonly ReadinessCheck[],
  clock: Clock,
  onReady: () => void,
): () => void {
  let cancel = (): void => {}
  const poll = (): void => {
    // A check returns null when it passes.
    if (checks.every(({ check }) => check() === null)) onReady()
    else cancel = clock.after(POLL_MS, poll)
  }
  poll()
  return () => cancel()
}
