// From a DHCP message to the scopes that may answer it: those on the wire from which the client asks.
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
import { type Exchange, ownOf, servingAt } from './exchange.js'
import { Traits } from './matching.js'
import { isInRange } from './offers.js'
import { type Senders, senderOf } from './senders.js'

/** A network whose scope counts as switched on, and the ledger as it is for its clients. */
export type Candidate = { readonly network: Network; readonly reads: DhcpReads }

export type Asking = Pick<Exchange, 'request' | 'arrival' | 'wire' | 'nowMs'> & {
  readonly senders: Senders | null
}

/** An address in the network from which the client asks. Only a relay is trusted to name another network. */
export function placeOf({ giaddr, link, ciaddr }: Request, arrival: Arrival): number {
  return giaddr !== 0 ? link || giaddr : arrival.isBroadcast ? arrival.local : ciaddr
}

/** One for each scope that is switched on; that of the place itself is first. */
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
  const said = senderOf(request, arrival)
  const sender =
    senders !== null && candidates.some(({ network }) => needsSender(dhcpOf(network) as DhcpScope))
      ? senders.recall(request, said, (wire?.networks[0] ?? first.network).id, nowMs)
      : said
  return new Traits(request, sender, {
    known: () => first.reads.plan.isKnownMac(mac, nowMs),
    static: () =>
      candidates.some(({ network, reads }) => {
        const own = ownAddress(reads, network, { key: keyOfMac(mac), mac }, nowMs)
        return own !== null && !isDhcpLease(own)
      }),
  })
}

/** The scopes that a DISCOVER is tried on, until one has an address. A static address leaves no choice. */
export function inOrderOfOffer(exchanges: readonly Exchange[]): readonly Exchange[] {
  if (exchanges.length < 2) return exchanges
  const fixed = exchanges.find(hasStatic)
  if (fixed !== undefined) return [fixed]
  const rankOf = (exchange: Exchange): number => {
    if (exchange.ranges.length === 0) return exchange.ruling?.decider?.deny ? 4 : 5
    if (ownOf(exchange) !== null) return 0
    if (isInRange(exchange, exchange.request.requested)) return 1
    return exchange.ruling?.decider ? 2 : 3
  }
  return exchanges
    .map(exchange => ({ exchange, rank: rankOf(exchange) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ exchange }) => exchange)
}

/** The scope that answers a message about this address. That of a static address refuses a REQUEST for any other. */
export function exchangeAbout(exchanges: readonly Exchange[], address: number): Exchange {
  const first = exchanges[0] as Exchange
  if (exchanges.length === 1) return first
  const id = servingAt(first.reads, address)?.id
  const there = exchanges.find(({ network }) => network.id === id)
  if (first.request.type !== 'request' || (there && hasStatic(there))) return there ?? first
  return exchanges.find(hasStatic) ?? there ?? first
}

function hasStatic(exchange: Exchange): boolean {
  const own = ownOf(exchange)
  return own !== null && !isDhcpLease(own)
}
