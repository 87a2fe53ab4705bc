// Waits until the node can serve for the first time. A slow disk does not delay that, although it can fail /readyz:
// `systemctl start` would otherwise hang until the disk is replaced.
import type { ReadinessCheck } from '../../http/index.js'
import type { Clock } from '../../raft/index.js'
import { canServe } from './readiness.js'

const POLL_MS = 50

/** Calls `onReady` once. Returns a function that stops polling. */
export function onceReady(
  checks: readonly ReadinessCheck[],
  clock: Clock,
  onReady: () => void,
): () => void {
  let cancel = (): void => {}
  const poll = (): void => {
    if (canServe(checks)) onReady()
    else cancel = clock.after(POLL_MS, poll)
  }
  poll()
  return () => cancel()
}
