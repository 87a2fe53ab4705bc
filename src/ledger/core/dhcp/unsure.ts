// After a restore or a recovery the ledger may lack leases that clients still use. For one lease time, a scope is unsure.

import type { Network } from '../entities.js'
import type { PromiseClock } from './promises.js'
import { dhcpOf, leaseMsOf, longestLeaseSeconds } from './scope.js'

/** IPv4 addresses that a scope served at the restore. Its clients keep them, whatever becomes of the scope. */
export type LostRange = {
  readonly networkId: number
  readonly vrfId: number
  readonly first: number
  readonly last: number
  readonly leaseSeconds: number
}

export type LostLeases = {
  /** In the time of log entries, which follows elapsed time: no correction of the clock, nor `clock keep`, moves it. */
  readonly sinceMs: number
  /** The networks whose time is over, or of which an operator has said that they may go on. */
  readonly resumed: readonly number[]
  /** The lease times at `sinceMs`, since lowering one does not shorten the leases that were lost. */
  readonly scopes?: readonly (readonly [networkId: number, leaseSeconds: number])[]
  readonly ranges?: readonly LostRange[]
  /** The last revision and allocation that the restore brought back. Absent after one by an earlier release. */
  readonly backup?: { readonly revision: number; readonly lastId: number }
}

/** null if the scope is sure. One that was made after the restore is unsure too: the lost cluster may have had it. */
export function unsureUntilMs(network: Network, { cluster, nowMs }: PromiseClock): number | null {
  const lost = cluster?.lostLeases
  const scope = lost && dhcpOf(network)
  if (!scope || lost.resumed.includes(network.id)) return null
  const [, thenSeconds = 0] = lost.scopes?.find(([id]) => id === network.id) ?? []
  return lostUntilMs(Math.max(longestLeaseSeconds(scope), thenSeconds), { cluster, nowMs })
}

/** When the last lost lease of this length ends; null if it has ended. */
export function lostUntilMs(leaseSeconds: number, { cluster, nowMs }: PromiseClock): number | null {
  if (cluster?.lostLeases === undefined) return null
  const sinceMs = cluster.lostLeases.sinceMs + (cluster.time?.addedMs ?? 0)
  const untilMs = sinceMs + leaseMsOf({ leaseSeconds })
  return untilMs > nowMs ? untilMs : null
}
