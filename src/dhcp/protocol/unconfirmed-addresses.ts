// What the ledger has at an address, but may be wrong about: the hints of a backup, and what a scan or an import has reserved for nobody.
import {
  type Allocation,
  DEFAULT_VRF_ID,
  isHint,
  isKept,
  isUnheld,
  unsureUntilMs,
} from '../../ledger/index.js'
import { claimAt, type Exchange, knowsHints } from './exchange.js'

export function isUnsure({ network, reads, nowMs }: Exchange): boolean {
  return unsureUntilMs(network, { cluster: reads.cluster(), nowMs }) !== null
}

/** Whether the scope's new clients are probed for. */
export function isProbed(exchange: Exchange): boolean {
  return exchange.scope.pingCheck || isUnsure(exchange)
}

/** For an unsure scope. */
export function sinceRestoreMs({ reads, nowMs }: Exchange): number {
  const cluster = reads.cluster()
  return Math.max(0, nowMs - (cluster?.lostLeases?.sinceMs ?? 0) - (cluster?.time?.addedMs ?? 0))
}

export function isOnlyHint({ network, reads, nowMs }: Exchange, claim: Allocation | null): boolean {
  return claim !== null && isHint(claim, network, { cluster: reads.cluster(), nowMs })
}

/** Whether what has the address gives way to a client that uses it. */
export function isInDoubt(exchange: Exchange, address: number): boolean {
  if (!knowsHints(exchange)) return false
  const [{ plan }, at] = [exchange.reads, { family: 4, value: BigInt(address) } as const]
  const { occupant } = plan.useOf(DEFAULT_VRF_ID, at)
  if (occupant?.kind !== 'reservation') return isOnlyHint(exchange, claimAt(exchange, address))
  if (!isUnheld(occupant.reservation)) return false
  const seenMac = plan.sightings.at(DEFAULT_VRF_ID, at)?.mac
  const isOwnKept = isKept(occupant.reservation) && seenMac === exchange.client.mac
  return isUnsure(exchange) || !seenMac || isOwnKept
}

/** Whether the client of the claim there may still rely on it, if the clocks are right about the outage. */
export function mayStillRun(exchange: Exchange, address: number): boolean {
  const claim = claimAt(exchange, address)
  const endMs = claim?.heldUntilMs ?? claim?.expiresMs ?? 0
  return endMs - (exchange.reads.cluster()?.time?.keptMs ?? 0) > exchange.nowMs
}
