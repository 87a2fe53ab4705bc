// After a restore or a recovery the ledger may lack leases that clients still use. For one lease time, a scope is unsure.
import type { Network } from '../entities.js'
import { type PromiseClock, shiftedMsOf } from './promises.js'
import { dhcpOf, leaseMsOf } from './scope.js'

/** `sinceMs` is stored like the time of a promise. */
export type LostLeases = {
  readonly sinceMs: number
  /** The networks of which an operator has said that they may go on. */
  readonly resumed: readonly number[]
}

/** null if the scope is sure. One that was made after the restore is unsure too: the lost cluster may have had it. */
export function unsureUntilMs(network: Network, { cluster, nowMs }: PromiseClock): number | null {
  const lost = cluster?.lostLeases
  const scope = lost && dhcpOf(network)
  if (!scope || lost.resumed.includes(network.id)) return null
  // The lease time may have been lowered since.
  const [, thenMs = 0] = cluster?.unrecordedAcks?.scopes.find(([id]) => id === network.id) ?? []
  const untilMs = Math.max(lost.sinceMs + leaseMsOf(scope), thenMs) + shiftedMsOf(cluster)
  return untilMs > nowMs ? untilMs : null
}
