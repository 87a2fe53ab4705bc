// Tracks the node's clock, because leases expire by it and the browser's clock may be wrong.

/** Smaller corrections are ignored: they may be due to network latency or the Date header's one-second resolution. */
const TOLERATED_MS = 5_000
/** How far the node's clock is ahead of the browser's. */
let aheadMs = 0

export const now = (): number => Date.now() + aheadMs

/** @param date the Date header of a response */
export function syncClock(date: string | null): void {
  const nodeTime = Date.parse(date ?? '')
  if (Number.isNaN(nodeTime)) return
  const ahead = nodeTime - Date.now()
  if (Math.abs(ahead - aheadMs) > TOLERATED_MS) aheadMs = ahead
}
