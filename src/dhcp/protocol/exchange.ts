// Defines an `Exchange`, which is one DHCP message together with one scope that may answer it. The helpers here query
// the ledger about the client and an address, and build the resulting `Verdict`.

import {
  type Allocation,
  DECLINED,
  DEFAULT_VRF_ID,
  type DhcpScope,
  deviceAt,
  equipmentOf,
  formatIpv4,
  fqdnOf,
  hasMac,
  holderOfMac,
  holdersOf,
  hostSettingsOf,
  isDhcpLease,
  isInScope,
  isServer,
  lastAddress,
  leaseHolder,
  leaseSecondsWithin,
  type Network,
  ownAddress,
  type SharedWire,
  servedUntilMs,
} from '../../ledger/index.js'
import { IMPORTED_TAG, withHostSettings } from '../../lib/index.js'
import type { DhcpReads } from '../../service/index.js'
import type { Reason } from '../diagnostics/reasons.js'
import type { Arrival } from '../transport/limits.js'
import { codes, type Reply, type Request } from '../transport/message-codec.js'
import { serverIdIn } from '../transport/relay-options.js'
import type { Ruling } from './apply-rules.js'
import { isInRange, type Supply } from './offers.js'
import { settingsFor, type Terms } from './settings.js'

/** Everything except the message itself reflects the ledger at one moment, and must be refreshed after an `await`. */
export type Exchange = Supply & {
  readonly request: Request
  readonly arrival: Arrival
  /** The scope after its rules have been applied for this client. `ranges` is likewise limited by the rules. */
  readonly scope: DhcpScope
  /** null if the scope has no rules. */
  readonly ruling: Ruling | null
  /** The shared segment that the scope belongs to, or null if it does not share its segment. */
  readonly wire: SharedWire | null
  readonly client: { readonly key: string; readonly mac: string }
  readonly nowMs: number
}

/** The decision about a message. If `reply` is absent, nothing is sent. */
export type Verdict = {
  readonly reason: Reason
  readonly reply?: Omit<Reply, 'serverId'>
  /** The client's static address or lease, if the reply is for one. */
  readonly own?: Allocation | null
}

/** A verdict and the exchange that produced it, since several scopes may share the client's segment. */
export type Decided = { readonly exchange: Exchange; readonly verdict: Verdict }

/** The innermost network that contains the address and has a scope, even if that scope is disabled. */
export function servingAt(reads: DhcpReads, address: number): Network | null {
  const network = networkAt(reads, address)
  return network === null || network.dhcp ? network : reads.plan.servingNetwork(network.id)
}

function networkAt(reads: DhcpReads, address: number): Network | null {
  return reads.networkAt(DEFAULT_VRF_ID, { family: 4, value: BigInt(address) })
}

export function isInNetwork({ network }: Exchange, address: number): boolean {
  return address !== 0 && network.first <= address && address <= lastAddress(network)
}

/** Whether the address belongs to another subnet of the client's segment, with or without a scope. */
export function isElsewhereOnWire({ wire, reads, network }: Exchange, address: number): boolean {
  if (wire === null) return false
  const serving = servingAt(reads, address)
  return serving === null
    ? wire.places.some(({ first, last }) => first <= address && address <= last)
    : serving.id !== network.id && wire.networks.some(({ id }) => id === serving.id)
}

/**
 * The server identifier for the reply. It is this node's address, unless the relay overrides it (RFC 5107), in which
 * case all nodes use the same identifier.
 */
export function serverIdOf({ request, arrival }: Pick<Exchange, 'request' | 'arrival'>): number {
  return (request.giaddr && serverIdIn(request.options.get(codes.relayAgent))) || arrival.local
}

/** Whether the message's server identifier is this node's address, or the relay's override of it. */
export function namesThisServer(exchange: Exchange): boolean {
  const { serverId } = exchange.request
  return serverId === exchange.arrival.local || serverId === serverIdOf(exchange)
}

export function isDenied({ ruling }: Exchange): boolean {
  return ruling?.decider?.deny === true
}

/** Whether the address is in one of the scope's ranges, but the rules exclude this client from that range. */
export function isRuledOut(exchange: Exchange, address: number): boolean {
  const { ruling, network, reads } = exchange
  if (ruling === null || isInRange(exchange, address)) return false
  return isInScope(network, BigInt(address), id => reads.plan.range(id))
}

/** Whether the client has a lease that the rules no longer allow. */
export function mustMove(exchange: Exchange): boolean {
  const { ruling, reads, network, client } = exchange
  const lease = ruling && reads.plan.claimsOfClient(network, client).lease
  return lease !== null && isRuledOut(exchange, Number(lease.first))
}

/**
 * Whether infrastructure uses the address. A `barred` address, such as that of a node, relay or router, is never
 * leased. A `server` address is named in the DHCP settings, for example as the DNS server. Such a server may itself be
 * a DHCP client, so its address is leased only to the client that had it.
 */
export function equipmentAt(exchange: Exchange, address: number): 'barred' | 'server' | null {
  const { network, reads, request, arrival } = exchange
  const isRelay =
    request.giaddr !== 0 && [request.giaddr, arrival.source, serverIdOf(exchange)].includes(address)
  if (isRelay || address === arrival.local || isNetworkOrBroadcast(arrival, address))
    return 'barred'
  const role = equipmentOf(network, reads.cluster()).get(address)
  if (role === undefined)
    return reads.plan.isServerOfHost(network.id, formatIpv4(address)) ? 'server' : null
  return isServer(role) ? 'server' : 'barred'
}

/**
 * Whether this is the network or broadcast address of the interface's own subnet. If the network has been enlarged
 * beyond the interface's netmask, these may lie in a range, but the kernel still treats them as broadcast addresses.
 */
function isNetworkOrBroadcast({ local, mask = 0 }: Arrival, address: number): boolean {
  const hostBits = ~mask
  return hostBits > 1 && [local & mask, local | hostBits].includes(address | 0)
}

/** Whether the client is identified only by its MAC address, and not by a distinct client identifier. */
export function hasPlainKey({ client }: Exchange): boolean {
  return leaseHolder(client.key) === holderOfMac(client.mac)
}

/** Whether an ended allocation with the client's MAC belonged to this client, since several clients may share a MAC. */
function belongedToClient({ client, scope }: Exchange, claim: Allocation): boolean {
  if (
    !isDhcpLease(claim) ||
    scope.ignoreClientId ||
    claim.details?.isPxe ||
    claim.tags.includes(IMPORTED_TAG)
  )
    return true
  return holdersOf(claim).includes(leaseHolder(client.key))
}

/** Whether this client was the last to have the address. */
export function isFormerAddress(exchange: Exchange, address: number): boolean {
  const ended = endedAt(exchange, address)
  return (
    ended !== null &&
    hasMac(ended, exchange.client.mac) &&
    ended.details?.releaseReason !== DECLINED &&
    belongedToClient(exchange, ended)
  )
}

/** The client's static address, or else its lease, provided that the scope's rules still allow that lease. */
export function ownAllocationOf(exchange: Exchange): Allocation | null {
  const { reads, network, client, ruling, nowMs } = exchange
  const own = ownAddress(reads, network, client, nowMs)
  if (ruling === null || own === null || !isDhcpLease(own)) return own
  return isInRange(exchange, Number(own.first)) ? own : null
}

export function leaseAt({ reads, network, client }: Exchange, address: number): Allocation | null {
  const { lease } = reads.plan.claimsOfClient(network, client)
  return lease?.first === BigInt(address) ? lease : null
}

/** The live or held allocation that has the address. */
export function claimAt({ reads }: Exchange, address: number): Allocation | null {
  const { occupant } = reads.plan.useOf(DEFAULT_VRF_ID, { family: 4, value: BigInt(address) })
  return occupant && 'allocation' in occupant ? occupant.allocation : null
}

/** The most recent ended allocation of the address that had a MAC. It is retained for as long as its history. */
export function endedAt({ reads }: Exchange, address: number): Allocation | null {
  const network = networkAt(reads, address)
  return network && reads.lastEndedAt(network.id, BigInt(address))
}

/** Whether the address is on hold only because of promises to this client's device. */
export function isHeldForClient(exchange: Exchange, address: number): boolean {
  const claim = claimAt(exchange, address)
  if (claim === null || claim.status === 'allocated' || !belongedToClient(exchange, claim))
    return false
  const promises = exchange.reads.plan.promisesOf(claim, exchange.nowMs)
  const device = deviceAt(claim, [exchange.client.mac])
  return promises.length > 0 && promises.every(({ mac }) => device.includes(mac))
}

export function nak(reason: Reason): Verdict {
  return { reason, reply: { type: 'nak' } }
}

/** The lease time to tell the client, limited by the expiry of a static address. Below 1 if no time is left. */
export function secondsFor({ reads, scope, nowMs }: Exchange, own: Allocation | null): number {
  const leftMs =
    own?.expiresMs && !isDhcpLease(own) ? servedUntilMs(reads.cluster(), own) - nowMs : Infinity
  return Math.min(leaseSecondsOf(scope, own), leaseSecondsWithin(leftMs))
}

export function leaseSecondsOf(scope: DhcpScope, own: Allocation | null): number {
  return (own && hostSettingsOf(own)?.leaseSeconds) ?? scope.leaseSeconds
}

/** The options and boot settings for the reply. The settings of a static address override those of the scope. */
export function settingsOf(
  { request, network, scope }: Exchange,
  own: Allocation | null,
  { seconds, fqdn }: Pick<Terms, 'seconds' | 'fqdn'> = { seconds: null, fqdn: null },
): Pick<Reply, 'options' | 'boot'> {
  const host = own === null || isDhcpLease(own) ? null : own
  const settings = host && hostSettingsOf(host)
  const place = { network, scope: withHostSettings(scope, settings) }
  // The allocation's host name overrides an option 12 of the scope or a rule, but not the host's own option 12.
  const hasOption = settings?.options?.some(({ code }) => code === codes.hostname)
  const hostname = hasOption ? null : (host?.hostname ?? null)
  return settingsFor(request, place, { seconds, fqdn, hostname })
}

type Grant = {
  readonly type: 'offer' | 'ack'
  readonly reason: Reason
  readonly address: number
  /** The address's allocation, or null if the address is offered without one. */
  readonly own: Allocation | null
  readonly secondsMax?: number
}

/** Builds an OFFER or ACK for the address, or a verdict without a reply if the allocation is about to expire. */
export function grant(
  exchange: Exchange,
  { type, reason, address, own, secondsMax = Infinity }: Grant,
): Verdict {
  const seconds = Math.min(secondsMax, secondsFor(exchange, own))
  if (seconds < 1) return { reason: 'expiring' }
  const zones = exchange.reads.zones()
  const hasZone =
    zones.namesAround({ vrfId: DEFAULT_VRF_ID, family: 4, first: BigInt(address) }).length > 0
  const fqdn = hasZone ? ((own && fqdnOf(own, zones)) ?? '') : null
  const settings = settingsOf(exchange, own, { seconds, fqdn })
  return { reason, reply: { type, yiaddr: address, ...settings }, own }
}
