// A lease that a restore or recovery brought back may have ended since, and another device may now have its address.
// Such a lease is only a hint until its client is acknowledged again or the scope stops being unsure. The DHCP server
// and the ledger's rules share this test.

import type { Allocation, Network } from '../entities.js'
import { isDhcpLease } from './leases.js'
import type { PromiseClock } from './promises.js'
import { unsureUntilMs } from './unsure.js'

/**
 * Whether a live or held allocation of the network is a hint. A restored hold can be one, but a static address cannot.
 */
export function isHint(claim: Allocation, network: Network, clock: PromiseClock): boolean {
  const backup = clock.cluster?.lostLeases?.backup
  if (backup === undefined || claim.id > backup.lastId || claim.kind !== 'address') return false
  const isUnchanged = isDhcpLease(claim)
    ? (claim.details?.confirmedAt ?? 0) <= backup.revision
    : claim.status !== 'allocated' && claim.revision <= backup.revision
  return isUnchanged && unsureUntilMs(network, clock) !== null
}
