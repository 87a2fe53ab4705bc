// A promise is the time until which a DHCP client was told that it may use an address. For a lease, this is its expiry.
// A static address stores one promise for each MAC that was acknowledged, so that the address stays on hold however its
// allocation ends. A lease that takes such an address from its hold keeps the promises to the device's other MACs.

import {
  ASSUMED_PROMISE_VERSION,
  HINT_VERSION,
  HOST_VERSION,
} from '../../declarations/command-versions.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { holdersOf } from '../claims/holder.js'
import type { Allocation } from '../entities.js'
import type { ClusterIdentity } from '../ports.js'
import { hasMac, hostSettingsOf, macsOf } from './host.js'
import { DECLINED, isDhcpLease } from './leases.js'
import { WEEK_LEASE_MS } from './long-leases.js'
import { leaseMsOf } from './scope.js'

export type DhcpPromise = { readonly mac: string; readonly untilMs: number }

/**
 * Covers ACKs of static addresses that left no record: those before command version 13, and those in the part of the
 * log that a restore lost. Every static address that existed at `sinceMs` is assumed to be promised until the time
 * listed for its scope. Times are stored like those of promises (see `shiftedMsOf`).
 */
export type UnrecordedAcks = {
  readonly sinceMs: number
  readonly scopes: readonly (readonly [networkId: number, untilMs: number])[]
  /** The last allocation id at `sinceMs`, as timestamps mislead if the clock was set back. From command version 14. */
  readonly lastId?: number
  /**
   * The address ranges of the scopes' networks, because clients keep their addresses even if a network is changed or
   * deleted. They are read from command version 16.
   */
  readonly spans?: readonly (readonly [networkId: number, first: number, last: number])[]
  /** The longest lease time of any individual static address. This record is kept for at least that long. */
  readonly hostSeconds?: number
}

export type AckingScope = Pick<Allocation, 'networkId' | 'first' | 'last'> & {
  readonly leaseSeconds: number
}

export type PromiseWarning =
  /** `mac` had `ip`, and was told that it may use it `until` then. */
  | {
      readonly code: 'address-handed-over'
      readonly ip: string
      readonly mac: string
      readonly until: string
    }
  | {
      readonly code: 'held-for-client'
      readonly ip: string
      readonly mac: string
      readonly until: string
    }
  /** `mac` is that of a reservation, which DHCP does not serve. */
  | { readonly code: 'reservation-not-served'; readonly ip: string; readonly mac: string }

/** Docker and CNI record a container's MAC, but set its address themselves. */
const CONTAINER_HOLDER = /^(docker|cni)\//

/** The sum of the clock corrections. Stored times exclude it, so that a correction moves all promises at once. */
export function shiftedMsOf(cluster: ClusterIdentity | null): number {
  return cluster?.time?.shiftedMs ?? 0
}

export function unrecordedAcksFrom(
  cluster: ClusterIdentity,
  nowMs: number,
  scopes: readonly AckingScope[],
): UnrecordedAcks {
  const sinceMs = nowMs - shiftedMsOf(cluster)
  const old = cluster.unrecordedAcks
  const hasHosts = old !== undefined && hostUntilMs(old, old.hostSeconds) > sinceMs
  const earlier = (old?.scopes ?? []).filter(([, untilMs]) => hasHosts || untilMs > sinceMs)
  const ends = new Map(earlier)
  const spans = [
    ...(old?.spans ?? []).filter(([id]) => ends.has(id)),
    ...scopes.map(
      ({ networkId, first, last }) => [networkId, Number(first), Number(last)] as const,
    ),
  ]
  for (const scope of scopes)
    ends.set(scope.networkId, Math.max(sinceMs + leaseMsOf(scope), ends.get(scope.networkId) ?? 0))
  return { sinceMs, scopes: [...ends].sort(([a], [b]) => a - b), spans }
}

/** The stored time until which static addresses in this place count as promised; null if they do not. */
export function assumedUntilMs(
  cluster: ClusterIdentity | null,
  place: Pick<Allocation, 'vrfId' | 'family' | 'first' | 'last'>,
  servingId: number | undefined,
): number | null {
  if (cluster?.unrecordedAcks === undefined) return null
  const { scopes, spans = [] } = cluster.unrecordedAcks
  const ids = new Set([servingId])
  const isServable = place.family === 4 && place.vrfId === DEFAULT_VRF_ID
  const [from, to] = [Number(place.first), Number(place.last)]
  if (isServable && (cluster.commandVersion ?? 1) >= HINT_VERSION)
    for (const [id, first, last] of spans) if (first <= to && from <= last) ids.add(id)
  let latestMs: number | null = null
  for (const [id, untilMs] of scopes)
    if (ids.has(id)) latestMs = Math.max(untilMs, latestMs ?? untilMs)
  return latestMs
}

/** The cluster, and its time. */
export type PromiseClock = { readonly cluster: ClusterIdentity | null; readonly nowMs: number }

/**
 * The promises of a live or held allocation that have not run out, the latest first.
 * @param servingId the network whose scope serves the allocation, if that is not its own
 */
export function promisesOf(
  claim: Allocation,
  { cluster, nowMs }: PromiseClock,
  servingId = claim.networkId,
): DhcpPromise[] {
  const { details, status, expiresMs, heldUntilMs } = claim
  if (details === null || (status !== 'allocated' && heldUntilMs === null)) return []
  // A promise gets the same extra time after a cluster outage as a lease with the same expiry.
  const isOpen = ({ untilMs }: DhcpPromise) => untilMs > nowMs - (cluster?.time?.waitingMs ?? 0)
  const latest = new Map<string, number>()
  const isLease = isDhcpLease(claim)
  if (isLease) {
    if (details.mac === null || details.releaseReason === DECLINED) return []
    latest.set(details.mac, heldUntilMs ?? expiresMs ?? 0)
  }
  const shiftedMs = shiftedMsOf(cluster)
  const mayBeLong = (cluster?.commandVersion ?? 1) >= HOST_VERSION
  const add = (stored: readonly DhcpPromise[] = [], writtenMs = Infinity) => {
    for (const { mac, untilMs } of stored) {
      // Only a wrong clock can make a promise end further in the future than its original length, so it is capped.
      const aheadMsMax = Math.max(WEEK_LEASE_MS, mayBeLong ? untilMs - writtenMs : 0)
      latest.set(
        mac,
        Math.max(Math.min(untilMs + shiftedMs, nowMs + aheadMsMax), latest.get(mac) ?? 0),
      )
    }
  }
  add(details.promises, details.promisesAtMs)
  if (!isLease) add(assumedPromises(claim, cluster, servingId), cluster?.unrecordedAcks?.sinceMs)
  return Array.from(latest, ([mac, untilMs]) => ({ mac, untilMs }))
    .filter(isOpen)
    .sort((a, b) => b.untilMs - a.untilMs)
}

/**
 * All MACs of the device that requests a held address. If the allocation had one of `macs`, all of its MACs are assumed
 * to belong to that device.
 */
export function deviceAt(held: Allocation, macs: readonly string[]): readonly string[] {
  if (!macs.some(mac => hasMac(held, mac))) return macs
  const carried = isDhcpLease(held) ? (held.details?.promises ?? []) : []
  return [...macs, ...macsOf(held), ...carried.map(({ mac }) => mac)]
}

/** The promises assumed because of `UnrecordedAcks`. If the claim's promises were stored later, they include these. */
function assumedPromises(
  claim: Allocation,
  cluster: ClusterIdentity | null,
  servingId: number,
): DhcpPromise[] {
  const unrecorded = cluster?.unrecordedAcks
  if (unrecorded === undefined || claim.kind !== 'address' || claim.status !== 'allocated')
    return []
  const shiftedMs = shiftedMsOf(cluster)
  const madeMs = claim.id <= (unrecorded.lastId ?? 0) ? -Infinity : claim.allocatedMs - shiftedMs
  const knownMs = claim.details?.promisesAtMs ?? madeMs
  if (knownMs > unrecorded.sinceMs) return []
  if (holdersOf(claim).some(name => CONTAINER_HOLDER.test(name))) return []
  const scopeMs = assumedUntilMs(cluster, claim, servingId)
  if (scopeMs === null) return []
  // Never less than the scope's time, because the host's shorter lease time may have been removed after the backup.
  const toldMs = Math.max(scopeMs, hostUntilMs(unrecorded, hostSettingsOf(claim)?.leaseSeconds))
  // The allocation's expiry is no limit on what its client was told. Downtime extends a promise but not that expiry,
  // and a restore may have lost a renewal.
  const endsAtExpiry = (cluster?.commandVersion ?? 1) < ASSUMED_PROMISE_VERSION
  const untilMs = endsAtExpiry
    ? Math.min(toldMs, (claim.expiresMs ?? Infinity) - shiftedMs)
    : toldMs
  return macsOf(claim).map(mac => ({ mac, untilMs }))
}

/** The stored time until which an address with this lease time of its own counts as promised. */
export function hostUntilMs({ sinceMs }: UnrecordedAcks, leaseSeconds: number | undefined): number {
  return leaseSeconds === undefined ? -Infinity : sinceMs + leaseMsOf({ leaseSeconds })
}
