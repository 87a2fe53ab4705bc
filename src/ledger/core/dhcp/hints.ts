// A lease that a restore or recovery brought back may have ended since, and another device may have its address. Until
// its client is heard again, or the scope is sure, it is only a hint. The server and the rules both ask here.

import type { Allocation, Network } from '../entities.js'
import { isDhcpLease } from './leases.js'
import type { PromiseClock } from './promises.js'
import { unsureUntilMs } from './unsure.js'

/** For a live or held claim of the network. A hold from the backup is a hint too; a static address never is. */
export function isHint(claim: Allocation, network: Network, clock: PromiseClock): boolean {
  const backup = clock.cluster?.lostLeases?.backup
  if (backup === undefined || claim.id > backup.lastId || claim.kind !== 'address') return false
  const isUnchanged = isDhcpLease(claim)
    ? (claim.details?.confirmedAt ?? 0) <= backup.revision
    : claim.status !== 'allocated' && claim.revision <= backup.revision
  return isUnchanged && unsureUntilMs(network, clock) !== null
}
