// After a restore or a recovery, the ledger may lack leases that clients still use. Every scope is therefore "unsure"
// for one lease time, until all such leases have expired.

import type { Network } from '../entities.js'
import type { PromiseClock } from './promises.js'
import { dhcpOf, leaseMsOf, longestLeaseSeconds } from './scope.js'

/** A range that a scope served at the restore. Clients keep their addresses even if the scope is changed or deleted. */
export type LostRange = {
  readonly networkId: number
  readonly vrfId: number
  readonly first: number
  readonly last: number
  readonly leaseSeconds: number
}

export type LostLeases = {
  /**
   * The time of the restore, as a log entry timestamp. Those follow elapsed time, so neither a clock correction nor
   * `clock keep` changes it.
   */
  readonly sinceMs: number
  /** The networks that are no longer unsure, because the period has passed or an operator has resumed them. */
  readonly resumed: readonly number[]
  /** The lease times at `sinceMs`, since lowering one does not shorten the leases that were lost. */
  readonly scopes?: readonly (readonly [networkId: number, leaseSeconds: number])[]
  readonly ranges?: readonly LostRange[]
  /** The last revision and allocation id in the backup. Absent if an earlier release performed the restore. */
  readonly backup?: { readonly revision: number; readonly lastId: number }
}

/**
 * When the scope stops being unsure, or null if it is not unsure. A scope that was created after the restore is unsure
 * too, because it may also have existed in the state that was lost.
 */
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
