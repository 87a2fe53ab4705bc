// A promise is what a DHCP client was told: that it may use an address until some time. A lease's promise is its expiry.
// A static address keeps one for each MAC that was acknowledged, so that it stays taken however its allocation ends.

import { HINT_VERSION } from '../../records/command-versions.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { holdersOf } from '../claims/holder.js'
import type { Allocation } from '../entities.js'
import type { ClusterIdentity } from '../ports.js'
import { DECLINED, isDhcpLease } from './leases.js'
import { DHCP_LEASE_SECONDS, leaseMsOf } from './scope.js'

export type DhcpPromise = { readonly mac: string; readonly untilMs: number }

/**
 * Before command version 13, and in the log that a restore lost, static addresses were acknowledged without a trace.
 * Those that existed at `sinceMs` count as promised until their scope's time. Times are stored like those of promises.
 */
export type UnrecordedAcks = {
  readonly sinceMs: number
  readonly scopes: readonly (readonly [networkId: number, untilMs: number])[]
  /** The last allocation at `sinceMs`: dates do not tell, if the clock was set back. From command version 14. */
  readonly lastId?: number
  /** Where the scopes lay: clients keep their addresses, whatever becomes of the network. Read from command version 16. */
  readonly spans?: readonly (readonly [networkId: number, first: number, last: number])[]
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
/** A promise that lies further ahead was made by a clock that was wrong. */
export const PROMISE_MS_MAX = leaseMsOf({ leaseSeconds: DHCP_LEASE_SECONDS.max })

/** Stored times leave out the corrections of the clock, so that these move all promises at once. */
export function shiftedMsOf(cluster: ClusterIdentity | null): number {
  return cluster?.time?.shiftedMs ?? 0
}

export function unrecordedAcksFrom(
  cluster: ClusterIdentity,
  nowMs: number,
  scopes: readonly AckingScope[],
): UnrecordedAcks {
  const sinceMs = nowMs - shiftedMsOf(cluster)
  const earlier = (cluster.unrecordedAcks?.scopes ?? []).filter(([, untilMs]) => untilMs > sinceMs)
  const ends = new Map(earlier)
  const spans = [
    ...(cluster.unrecordedAcks?.spans ?? []).filter(([id]) => ends.has(id)),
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
  // A promise is over only when a lease with that end would be: after downtime, that is later.
  const isOpen = ({ untilMs }: DhcpPromise) => untilMs > nowMs - (cluster?.time?.waitingMs ?? 0)
  if (isDhcpLease(claim)) {
    if (details.mac === null || details.releaseReason === DECLINED) return []
    return [{ mac: details.mac, untilMs: heldUntilMs ?? expiresMs ?? 0 }].filter(isOpen)
  }
  const shiftedMs = shiftedMsOf(cluster)
  const latest = new Map<string, number>()
  for (const { mac, untilMs } of [
    ...(details.promises ?? []),
    ...assumed(claim, cluster, servingId),
  ])
    latest.set(
      mac,
      Math.max(Math.min(untilMs + shiftedMs, nowMs + PROMISE_MS_MAX), latest.get(mac) ?? 0),
    )
  return Array.from(latest, ([mac, untilMs]) => ({ mac, untilMs }))
    .filter(isOpen)
    .sort((a, b) => b.untilMs - a.untilMs)
}

/** Once a claim's promises are written down, they include this one. */
function assumed(
  claim: Allocation,
  cluster: ClusterIdentity | null,
  servingId: number,
): DhcpPromise[] {
  const unrecorded = cluster?.unrecordedAcks
  const mac = claim.details?.mac
  if (unrecorded === undefined || !mac || claim.kind !== 'address' || claim.status !== 'allocated')
    return []
  const shiftedMs = shiftedMsOf(cluster)
  const madeMs = claim.id <= (unrecorded.lastId ?? 0) ? -Infinity : claim.allocatedMs - shiftedMs
  const knownMs = claim.details?.promisesAtMs ?? madeMs
  if (knownMs > unrecorded.sinceMs) return []
  if (holdersOf(claim).some(name => CONTAINER_HOLDER.test(name))) return []
  const untilMs = assumedUntilMs(cluster, claim, servingId)
  if (untilMs === null) return []
  return [{ mac, untilMs: Math.min(untilMs, (claim.expiresMs ?? Infinity) - shiftedMs) }]
}
