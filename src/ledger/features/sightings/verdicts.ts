// What sightings mean, and which are worth writing. The rules, the APIs and the DHCP server all ask here.

import { hasMac } from '../../core/dhcp/host.js'
import { isDhcpLease, isInScope } from '../../core/dhcp/leases.js'
import type { Allocation, Network } from '../../core/entities.js'
import { SIGHTING_REFRESH_MS, SILENT_AFTER_MS } from '../../declarations/limits.js'
import type { Address } from '../../space/address/address-text.js'
import type { AddressUse } from '../../space/networks/address-use.js'
import type { Occupant } from '../../space/networks/occupants.js'
import type { Scan, Sighting, SightingReads, SightingSource } from './entities.js'

const HOUR_MS = 3_600_000
export const SIGHTING_KEPT_MS = 90 * 24 * HOUR_MS

export type Verdict = 'silent' | 'unknown' | 'other-mac' | 'seen'

/** `mac` is as `parseMac` gives it. */
export type Seen = {
  readonly address: Address
  readonly mac: string | null
  readonly source: SightingSource
}

/** What is known of one address. `scan` is that of its innermost network. */
export type Evidence = {
  readonly occupant: Occupant | null
  readonly sighting: Sighting | null
  readonly scan: Scan | null
}

type Reads = {
  networkAt(vrfId: number, address: Address): Network | null
  readonly plan: {
    useOf(vrfId: number, address: Address): AddressUse
    readonly sightings: SightingReads
  }
}

export function verdictOf(evidence: Evidence): Verdict | null {
  const { occupant, sighting } = evidence
  if (occupant === null) return null
  if (occupant.kind === 'reservation' && occupant.reservation.discovered) return 'unknown'
  const single = singleAllocation(occupant)
  const isSilent = silentSinceMs(evidence) !== null
  if (isSilent && single !== null && !isDhcpLease(single)) return 'silent'
  if (isSilent || sighting === null) return null
  const isSince = single !== null && sighting.seenMs >= single.allocatedMs
  return isSince && differs(single, sighting.mac) ? 'other-mac' : 'seen'
}

/** null unless scans have missed the address for over a day. So a stopped scanner silences nothing. */
export function silentSinceMs({ occupant, sighting, scan }: Evidence): number | null {
  if (scan === null) return null
  const allocatedMs = occupant?.kind === 'allocation' ? occupant.allocation.allocatedMs : 0
  const sinceMs = Math.max(sighting?.seenMs ?? 0, allocatedMs, scan.firstScanMs)
  return scan.lastScanMs - sinceMs > SILENT_AFTER_MS ? sinceMs : null
}

/** False outside every network. Whether the caller may record it is not looked at. */
export function isWorthRecording(reads: Reads, vrfId: number, seen: Seen, nowMs: number): boolean {
  if (reads.networkAt(vrfId, seen.address) === null) return false
  const old = reads.plan.sightings.at(vrfId, seen.address)
  if (old === null || nowMs - old.seenMs > SIGHTING_REFRESH_MS) return true
  const use = reads.plan.useOf(vrfId, seen.address)
  const hasNewMac = seen.mac !== null && (seen.mac !== old.mac || isOfFormerDevice(use, old))
  return hasNewMac || wouldReserve(use, seen)
}

/** Whether the address was since allocated with another MAC. */
export function isOfFormerDevice({ occupant }: AddressUse, { mac, seenMs }: Sighting): boolean {
  const single = singleAllocation(occupant)
  return single !== null && seenMs < single.allocatedMs && differs(single, mac)
}

/** What the DHCP server has seen, it has leased. */
export function canReserve({ source }: Seen): boolean {
  return source !== 'dhcp'
}

export function wouldReserve({ kind, network, range }: AddressUse, seen: Seen): boolean {
  if (kind !== 'free' || network === null || !canReserve(seen)) return false
  // Routers remember departed guests for hours.
  const served = () =>
    isInScope(network, seen.address.value, id => (id === range?.id ? range : null))
  return seen.source !== 'snmp' || !served()
}

/** Whether `sightings.sweep` has something to do. It reads every discovered reservation in scanned networks. */
export function isSweepDue({ plan: { sightings } }: Reads, nowMs: number): boolean {
  return sightings.seenBefore(nowMs - SIGHTING_KEPT_MS, 1).length + sightings.silent(1).length > 0
}

function singleAllocation(occupant: Occupant | null): Allocation | null {
  const isSingle = occupant?.kind === 'allocation' && occupant.allocation.kind === 'address'
  return isSingle ? occupant.allocation : null
}

function differs(claim: Allocation, mac: string | null): boolean {
  return mac !== null && Boolean(claim.details?.mac) && !hasMac(claim, mac)
}
