// Tracks the node's clock, because leases expire by it and the browser's clock may be wrong.

/** Allows for network latency and the Date header's one-second resolution. */
const TOLERATED_MS = 5_000
/** How far the node's clock is ahead of the browser's. */
let aheadMs = 0

export const now = (): number => Date.now() + aheadMs

export function syncClock(date: string | null): void {
  const nodeTime = Date.parse(date ?? '')
  if (Number.isNaN(nodeTime)) return
  const ahead = nodeTime - Date.now()
  if (Math.abs(ahead - aheadMs) > TOLERATED_MS) aheadMs = ahead
}
