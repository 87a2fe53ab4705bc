// Adapts the waits for other nodes to the measured network, since a timeout that suits one rack fails between sites.
import type { PeerLinkHealth } from '../../gateway/index.js'
import type { Service } from '../service.js'

/** One for the exchange, and one for resending a lost packet. */
const ROUND_TRIPS = 2
/** The only sample may come from a peer that was paused. This is also assumed until a new link has been measured. */
const ROUND_TRIP_MAX_MS = 1_000

/** An answer can be queued behind log entries. A link of 2 Mbit/s carries 750 kB in this time. */
export const BACKLOG_MS = 3_000

/** This node's connections with its peers. */
export function ownLinks(service: Service): readonly PeerLinkHealth[] {
  return service.internal.gateway.peerLinks?.() ?? []
}

/** Extends a timeout that suits a local network by the latency of the most distant connected peer. */
export function peerTimeoutMs(service: Service, localMs: number): number {
  const roundTripsMs = ownLinks(service)
    .filter(({ outgoing }) => outgoing === 'up')
    .map(({ roundTripMs }) => Math.min(roundTripMs ?? ROUND_TRIP_MAX_MS, ROUND_TRIP_MAX_MS))
  return localMs + ROUND_TRIPS * Math.round(Math.max(0, ...roundTripsMs))
}
