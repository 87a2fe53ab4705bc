// A DHCP message in the network that it is for, what the ledger knows about it there, and the verdicts that it can get.

import {
  type Allocation,
  DECLINED,
  DEFAULT_VRF_ID,
  type DhcpScope,
  deviceAt,
  equipmentOf,
  formatIpv4,
  fqdnOf,
  HINT_VERSION,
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
  PROMISE_VERSION,
  type SharedWire,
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

/** All but the message itself is good only until the next await. */
export type Exchange = Supply & {
  readonly request: Request
  readonly arrival: Arrival
  /** As its rules leave it for this client. So are the `ranges`. */
  readonly scope: DhcpScope
  /** null if the scope has no rules. */
  readonly ruling: Ruling | null
  /** null if the scope is alone on its wire. */
  readonly wire: SharedWire | null
  readonly client: { readonly key: string; readonly mac: string }
  readonly nowMs: number
}

/** No reply is silence. */
export type Verdict = {
  readonly reason: Reason
  readonly reply?: Omit<Reply, 'serverId'>
  /** The client's static address or lease, if the reply is for one. */
  readonly own?: Allocation | null
}

/** On a wire with several scopes, the one whose verdict counts. */
export type Decided = { readonly exchange: Exchange; readonly verdict: Verdict }

/** Its scope may be switched off. */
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

/** Whether the address is in another network on the client's wire, or in a place there that has no scope. */
export function isElsewhereOnWire({ wire, reads, network }: Exchange, address: number): boolean {
  if (wire === null) return false
  const there = servingAt(reads, address)
  return there === null
    ? wire.places.some(({ first, last }) => first <= address && address <= last)
    : there.id !== network.id && wire.networks.some(({ id }) => id === there.id)
}

/** A relay may ask to be named in our place, and then gives all nodes the same identifier. */
export function serverIdOf({ request, arrival }: Pick<Exchange, 'request' | 'arrival'>): number {
  return (request.giaddr && serverIdIn(request.options.get(codes.relayAgent))) || arrival.local
}

/** Whether the message names this node. */
export function namesUs(exchange: Exchange): boolean {
  const { serverId } = exchange.request
  return serverId === exchange.arrival.local || serverId === serverIdOf(exchange)
}

export function isDenied({ ruling }: Exchange): boolean {
  return ruling?.decider?.deny === true
}

/** Whether the scope hands the address out, but its rules keep it from this client. */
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

/** A `server` may be a client, and only that client gets its address. Nobody gets one that is `barred`. */
export function equipmentAt(exchange: Exchange, address: number): 'barred' | 'server' | null {
  const { network, reads, request, arrival } = exchange
  const isRelay =
    request.giaddr !== 0 && [request.giaddr, arrival.source, serverIdOf(exchange)].includes(address)
  if (isRelay || address === arrival.local || isEndOfWire(arrival, address)) return 'barred'
  const what = equipmentOf(network, reads.cluster()).get(address)
  if (what === undefined)
    return reads.plan.isServerOfHost(network.id, formatIpv4(address)) ? 'server' : null
  // The rules of the versions in between refuse it.
  return isServer(what) && (!hasPromises(exchange) || knowsHints(exchange)) ? 'server' : 'barred'
}

/** In a network that has outgrown the interface's mask, the system still takes these two addresses for broadcasts. */
function isEndOfWire({ local, mask = 0 }: Arrival, address: number): boolean {
  const hostBits = ~mask
  return hostBits > 1 && [local & mask, local | hostBits].includes(address | 0)
}

/** A restored node is alone, so it need not wait until the version is raised. */
export function knowsHints({ reads }: Exchange): boolean {
  const cluster = reads.cluster()
  return (cluster?.commandVersion ?? 1) >= HINT_VERSION || cluster?.lostLeases?.backup !== undefined
}

/** Whether the client's key is only its MAC. */
export function hasPlainKey({ client }: Exchange): boolean {
  return leaseHolder(client.key) === holderOfMac(client.mac)
}

/** For an ended claim with the client's MAC, which several clients may have. */
function wasClients({ client, scope }: Exchange, claim: Allocation): boolean {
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
    wasClients(exchange, ended)
  )
}

export function hasPromises({ reads }: Exchange): boolean {
  return (reads.cluster()?.commandVersion ?? 1) >= PROMISE_VERSION
}

export function ownOf(exchange: Exchange): Allocation | null {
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

/** The last ended allocation of the address that had a MAC. It is kept as long as its history. */
export function endedAt({ reads }: Exchange, address: number): Allocation | null {
  const network = networkAt(reads, address)
  return network && reads.lastEndedAt(network.id, BigInt(address))
}

/** Whether the address is held because of this client's device, and of no other. */
export function isHeldForClient(exchange: Exchange, address: number): boolean {
  const claim = hasPromises(exchange) ? claimAt(exchange, address) : null
  if (claim === null || claim.status === 'allocated' || !wasClients(exchange, claim)) return false
  const promises = exchange.reads.plan.promisesOf(claim, exchange.nowMs)
  const device = deviceAt(claim, [exchange.client.mac])
  return promises.length > 0 && promises.every(({ mac }) => device.includes(mac))
}

export function nak(reason: Reason): Verdict {
  return { reason, reply: { type: 'nak' } }
}

/** For how long the address may be promised. Below 1 if it may not. */
export function secondsFor({ scope, nowMs }: Exchange, own: Allocation | null): number {
  const leftMs = own?.expiresMs && !isDhcpLease(own) ? own.expiresMs - nowMs : Infinity
  return Math.min(leaseSecondsOf(scope, own), leaseSecondsWithin(leftMs))
}

export function leaseSecondsOf(scope: DhcpScope, own: Allocation | null): number {
  return (own && hostSettingsOf(own)?.leaseSeconds) ?? scope.leaseSeconds
}

/** What the client of that address is told. A static one's own settings lie over the scope's. */
export function settingsOf(
  { request, network, scope }: Exchange,
  own: Allocation | null,
  { seconds, fqdn }: Pick<Terms, 'seconds' | 'fqdn'> = { seconds: null, fqdn: null },
): Pick<Reply, 'options' | 'boot'> {
  const host = own === null || isDhcpLease(own) ? null : own
  const settings = host && hostSettingsOf(host)
  const place = { network, scope: withHostSettings(scope, settings) }
  // The name wins over an option 12 of the scope or a rule, but not over the host's.
  const hasOption = settings?.options?.some(({ code }) => code === codes.hostname)
  const hostname = hasOption ? null : (host?.hostname ?? null)
  return settingsFor(request, place, { seconds, fqdn, hostname })
}

type Grant = {
  readonly type: 'offer' | 'ack'
  readonly reason: Reason
  readonly address: number
  /** What the address is in the ledger; null if it is only offered. */
  readonly own: Allocation | null
  readonly secondsMax?: number
}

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
