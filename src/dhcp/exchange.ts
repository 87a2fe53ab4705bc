// A DHCP message in the network that it is for, what the ledger knows about it there, and the verdicts that it can get.
import {
  type Allocation,
  DECLINED,
  DEFAULT_VRF_ID,
  type DhcpScope,
  deviceAt,
  dhcpOf,
  equipmentOf,
  formatIpv4,
  fqdnOf,
  HINT_VERSION,
  hasMac,
  holderOfMac,
  holdersOf,
  hostSettingsOf,
  isDhcpLease,
  isDhcpOn,
  isServer,
  lastAddress,
  leaseHolder,
  leaseSecondsWithin,
  type Network,
  ownAddress,
  PROMISE_VERSION,
} from '../ledger/index.js'
import { IMPORTED_TAG, withHostSettings } from '../lib/index.js'
import type { DhcpReads } from '../service/index.js'
import type { Arrival } from './limits.js'
import type { Supply } from './offers.js'
import type { Reason } from './reasons.js'
import { settingsFor, type Terms } from './settings.js'
import type { Reply, Request } from './wire.js'

/** All but the message itself is good only until the next await. */
export type Exchange = Supply & {
  readonly request: Request
  readonly arrival: Arrival
  readonly scope: DhcpScope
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

/** null if no scope serves the place from which the client asks. */
export function exchangeOf(
  request: Request,
  arrival: Arrival,
  state: Pick<Exchange, 'reads' | 'nowMs'>,
): Exchange | null {
  const network = servingAt(state.reads, placeOf(request, arrival))
  const scope = network && dhcpOf(network)
  if (network === null || scope === null || !isDhcpOn(network)) return null
  return exchangeIn(network, scope, request, arrival, state)
}

export function exchangeIn(
  network: Network,
  scope: DhcpScope,
  request: Request,
  arrival: Arrival,
  { reads, nowMs }: Pick<Exchange, 'reads' | 'nowMs'>,
): Exchange {
  const { mac, clientId } = request
  const ranges = scope.rangeIds.flatMap(id => reads.plan.range(id) ?? [])
  const key = clientId === null || scope.ignoreClientId ? `01${mac.replaceAll(':', '')}` : clientId
  return { reads, network, ranges, request, arrival, scope, client: { key, mac }, nowMs }
}

/** An address in the network from which the client asks. Only a relay is trusted to name another network. */
export function placeOf({ giaddr, link, ciaddr }: Request, arrival: Arrival): number {
  return giaddr !== 0 ? link || giaddr : arrival.isBroadcast ? arrival.local : ciaddr
}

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

/** A `server` may be a client, and only that client gets its address. Nobody gets one that is `barred`. */
export function equipmentAt(exchange: Exchange, address: number): 'barred' | 'server' | null {
  const { network, reads, request, arrival } = exchange
  const isRelay = request.giaddr !== 0 && (address === request.giaddr || address === arrival.source)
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

export function ownOf({ reads, network, client, nowMs }: Exchange): Allocation | null {
  return ownAddress(reads, network, client, nowMs)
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
  const place = { network, scope: withHostSettings(scope, host && hostSettingsOf(host)) }
  return settingsFor(request, place, { seconds, fqdn, hostname: host?.hostname ?? null })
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
