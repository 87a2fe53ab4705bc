// Identifies addresses whose occupant in the ledger may be wrong: leases restored from a backup (hints), and
// reservations that a scan or an import created without a holder.
import {
  type Allocation,
  DEFAULT_VRF_ID,
  isHint,
  isKept,
  isUnheld,
  unsureUntilMs,
} from '../../ledger/index.js'
import { claimAt, type Exchange } from './exchange.js'

export function isUnsure({ network, reads, nowMs }: Exchange): boolean {
  return unsureUntilMs(network, { cluster: reads.cluster(), nowMs }) !== null
}

/** Whether the scope probes an address before it gives that address to a new client. */
export function isProbed(exchange: Exchange): boolean {
  return exchange.scope.pingCheck || isUnsure(exchange)
}

/** The time since the restore. It is meaningful only for an unsure scope. */
export function sinceRestoreMs({ reads, nowMs }: Exchange): number {
  const cluster = reads.cluster()
  return Math.max(0, nowMs - (cluster?.lostLeases?.sinceMs ?? 0) - (cluster?.time?.addedMs ?? 0))
}

export function isOnlyHint({ network, reads, nowMs }: Exchange, claim: Allocation | null): boolean {
  return claim !== null && isHint(claim, network, { cluster: reads.cluster(), nowMs })
}

/** Whether the address's occupant is unconfirmed, so that a client that actually uses the address may replace it. */
export function isInDoubt(exchange: Exchange, address: number): boolean {
  const [{ plan }, at] = [exchange.reads, { family: 4, value: BigInt(address) } as const]
  const { occupant } = plan.useOf(DEFAULT_VRF_ID, at)
  if (occupant?.kind !== 'reservation') return isOnlyHint(exchange, claimAt(exchange, address))
  if (!isUnheld(occupant.reservation)) return false
  const seenMac = plan.sightings.at(DEFAULT_VRF_ID, at)?.mac
  const isOwnKept = isKept(occupant.reservation) && seenMac === exchange.client.mac
  return isUnsure(exchange) || !seenMac || isOwnKept
}

/**
 * Whether the lease or hold at the address may still be in use, assuming that the clocks measured the outage correctly.
 */
export function mayStillRun(exchange: Exchange, address: number): boolean {
  const claim = claimAt(exchange, address)
  const endMs = claim?.heldUntilMs ?? claim?.expiresMs ?? 0
  return endMs - (exchange.reads.cluster()?.time?.keptMs ?? 0) > exchange.nowMs
}
