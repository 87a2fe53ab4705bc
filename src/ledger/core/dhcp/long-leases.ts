// A lease may last up to a year. The limits that bound the damage of a wrong clock nevertheless assume a week, unless a
// longer lease has actually been granted.

import { LONG_LEASE_SECONDS_MAX } from '../../../lib/index.js'
import { HOST_VERSION } from '../../declarations/command-versions.js'
import type { CommandContext } from '../command-context.js'
import { DHCP_LEASE_SECONDS, leaseMsOf } from './scope.js'

export const WEEK_LEASE_MS = leaseMsOf({ leaseSeconds: DHCP_LEASE_SECONDS.max })

export function leaseSecondsMaxAt(version: number): number {
  return version < HOST_VERSION ? DHCP_LEASE_SECONDS.max : LONG_LEASE_SECONDS_MAX
}

/**
 * Records the longest lease granted so far. The scopes cannot tell this, because a lease outlasts a change to its
 * scope's lease time.
 */
export function noteLeaseLength({ rows, state, version }: CommandContext, ms: number): void {
  if (state.cluster === null) return
  const longestLeaseMs = Math.min(ms, leaseMsOf({ leaseSeconds: leaseSecondsMaxAt(version) }))
  if (longestLeaseMs <= (state.cluster.longestLeaseMs ?? WEEK_LEASE_MS)) return
  state.cluster = { ...state.cluster, longestLeaseMs }
  rows.saveCluster(state.cluster)
}
