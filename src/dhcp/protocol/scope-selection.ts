// Selects the scopes that may answer a DHCP message, which are those on the client's network segment.
import {
  type DhcpScope,
  dhcpOf,
  isDhcpLease,
  isDhcpOn,
  type Network,
  ownAddress,
} from '../../ledger/index.js'
import type { DhcpReads } from '../../service/index.js'
import type { Arrival } from '../transport/limits.js'
import type { Request } from '../transport/message-codec.js'
import { needsSender, rulingOf } from './apply-rules.js'
import { type Exchange, ownAllocationOf, servingAt } from './exchange.js'
import { Traits } from './matching.js'
import { isInRange } from './offers.js'
import { type Senders, senderOf } from './senders.js'

/** A network whose scope is treated as enabled, and the view of the ledger to use for its clients. */
export type Candidate = { readonly network: Network; readonly reads: DhcpReads }

export type Asking = Pick<Exchange, 'request' | 'arrival' | 'wire' | 'nowMs'> & {
  readonly senders: Senders | null
}

/** An address that identifies the client's network. Link selection is trusted only in relayed packets. */
export function placeOf({ giaddr, link, ciaddr }: Request, arrival: Arrival): number {
  return giaddr !== 0 ? link || giaddr : arrival.isBroadcast ? arrival.local : ciaddr
}

/** One exchange for each enabled scope on the client's segment, starting with the scope that contains `placeOf`. */
export function exchangesOf(
  request: Request,
  arrival: Arrival,
  { reads, nowMs, senders }: Pick<Exchange, 'reads' | 'nowMs'> & Pick<Asking, 'senders'>,
): Exchange[] {
  const place = placeOf(request, arrival)
  const home = servingAt(reads, place)
  const wire = home === null ? reads.plan.wireNaming(place) : reads.plan.wireOf(home.id)
  const candidates: Candidate[] = []
  if (home !== null && isDhcpOn(home)) candidates.push({ network: home, reads })
  for (const network of wire?.networks ?? [])
    if (network.id !== home?.id && isDhcpOn(network)) candidates.push({ network, reads })
  return exchangesIn(candidates, { request, arrival, wire, nowMs, senders })
}

export function exchangesIn(candidates: readonly Candidate[], asking: Asking): Exchange[] {
  const { request, arrival, wire, nowMs } = asking
  const { mac, clientId, ciaddr } = request
  let traits: Traits | undefined
  return candidates.map(({ network, reads }) => {
    const stored = dhcpOf(network) as DhcpScope
    let ruling: Exchange['ruling'] = null
    if (stored.rules !== undefined) {
      traits ??= traitsOf(candidates, asking)
      ruling = rulingOf(stored, traits, id => {
        const range = reads.plan.range(id)
        return range !== null && range.first <= ciaddr && ciaddr <= range.last
      })
    }
    const scope = ruling?.scope ?? stored
    const ranges = scope.rangeIds.flatMap(id => reads.plan.range(id) ?? [])
    const key = clientId === null || scope.ignoreClientId ? keyOfMac(mac) : clientId
    const client = { key, mac }
    const isInOrder = Boolean(ruling?.decider)
    return {
      reads,
      network,
      ranges,
      isInOrder,
      request,
      arrival,
      scope,
      ruling,
      wire,
      client,
      nowMs,
    }
  })
}

const keyOfMac = (mac: string): string => `01${mac.replaceAll(':', '')}`

function traitsOf(candidates: readonly Candidate[], asking: Asking): Traits {
  const { request, arrival, wire, senders, nowMs } = asking
  const [{ mac }, first] = [request, candidates[0] as Candidate]
  const fromPacket = senderOf(request, arrival)
  const sender =
    senders !== null && candidates.some(({ network }) => needsSender(dhcpOf(network) as DhcpScope))
      ? senders.recall(request, fromPacket, (wire?.networks[0] ?? first.network).id, nowMs)
      : fromPacket
  return new Traits(request, sender, {
    known: () => first.reads.plan.isKnownMac(mac, nowMs),
    static: () =>
      candidates.some(({ network, reads }) => {
        const own = ownAddress(reads, network, { key: keyOfMac(mac), mac }, nowMs)
        return own !== null && !isDhcpLease(own)
      }),
  })
}

/**
 * The order in which the scopes are tried for a DISCOVER. If the client has a static address, only its scope is tried.
 * Otherwise, the scope of its lease comes first, then that of the requested address, then those in which a rule assigns
 * it a range, and then the rest.
 */
export function inOrderOfOffer(exchanges: readonly Exchange[]): readonly Exchange[] {
  if (exchanges.length < 2) return exchanges
  const withStatic = exchanges.find(hasStatic)
  if (withStatic !== undefined) return [withStatic]
  const rankOf = (exchange: Exchange): number => {
    if (exchange.ranges.length === 0) return exchange.ruling?.decider?.deny ? 4 : 5
    if (ownAllocationOf(exchange) !== null) return 0
    if (isInRange(exchange, exchange.request.requested)) return 1
    return exchange.ruling?.decider ? 2 : 3
  }
  return exchanges
    .map(exchange => ({ exchange, rank: rankOf(exchange) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ exchange }) => exchange)
}

/**
 * Selects the scope that answers a message about this address, which is normally the scope that contains it. If the
 * client has a static address in another scope, a REQUEST goes to that scope, which refuses it.
 */
export function exchangeForAddress(exchanges: readonly Exchange[], address: number): Exchange {
  const first = exchanges[0] as Exchange
  if (exchanges.length === 1) return first
  const id = servingAt(first.reads, address)?.id
  const containing = exchanges.find(({ network }) => network.id === id)
  if (first.request.type !== 'request' || (containing && hasStatic(containing)))
    return containing ?? first
  return exchanges.find(hasStatic) ?? containing ?? first
}

function hasStatic(exchange: Exchange): boolean {
  const own = ownAllocationOf(exchange)
  return own !== null && !isDhcpLease(own)
}
