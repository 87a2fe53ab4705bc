// A lease may last a year. What bounds the harm of a wrong clock stays at a week, except where longer ones were given.

import { LONG_LEASE_SECONDS_MAX } from '../../../lib/index.js'
import { HOST_VERSION } from '../../declarations/command-versions.js'
import type { CommandContext } from '../command-context.js'
import { DHCP_LEASE_SECONDS, leaseMsOf } from './scope.js'

export const WEEK_LEASE_MS = leaseMsOf({ leaseSeconds: DHCP_LEASE_SECONDS.max })

export function leaseSecondsMaxAt(version: number): number {
  return version < HOST_VERSION ? DHCP_LEASE_SECONDS.max : LONG_LEASE_SECONDS_MAX
}

/** Call when a lease is given for `ms`. It outlasts its scope's setting, so the scopes do not tell the longest. */
export function noteLeaseLength({ rows, state, version }: CommandContext, ms: number): void {
  if (state.cluster === null) return
  const longestLeaseMs = Math.min(ms, leaseMsOf({ leaseSeconds: leaseSecondsMaxAt(version) }))
  if (longestLeaseMs <= (state.cluster.longestLeaseMs ?? WEEK_LEASE_MS)) return
  state.cluster = { ...state.cluster, longestLeaseMs }
  rows.saveCluster(state.cluster)
}
