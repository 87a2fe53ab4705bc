// Which network and which addresses an allocation gets. Part of the slow reference model that the ledger is compared with.

import {
  asNetwork,
  type CreateAllocationCommand,
  formatAddress,
  isSingleAddress,
  type Network,
  parseAddress,
  type Result,
  usableRange,
} from '../../src/ledger/index.js'
import { note } from './model-cases.js'
import type { ModelClaims, Place } from './model-claims.js'
import { carriedOver, detailsAfter, noDetails } from './model-details.js'
import { checkMayAllocate } from './model-hosts.js'
import { giveWay, isKept, isNobodys, keptIn } from './model-kept.js'
import { askedAgain, askedInFormerNetwork, noteFirst } from './model-names.js'
import { promisedTo, promising, yielding } from './model-promises.js'
import { isHolder, refuse } from './model-refused.js'
import { contains, isFree, single } from './model-space.js'
import { unusedAmong } from './model-unused.js'

type Wanted = CreateAllocationCommand['place']

export function allocated(claims: ModelClaims, command: CreateAllocationCommand): Result {
  const { space, now } = claims
  const former = askedInFormerNetwork(claims, command)
  if (former !== null) return former
  const network = networkFor(claims, command)
  const again = askedAgain(claims, network, command)
  if (again !== null) return again
  checkMayAllocate(space, network)
  const asked = 'ip' in command.place ? claims.own(network, command.place.ip).cell : null
  const hold = asked && yielding(now, network, asked, { ...command.facts, force: command.force })
  const kept = hold ? promisedTo(now, hold, command.facts) : []
  if (hold) claims.put({ ...hold, heldUntilMs: null, revision: now.revision })
  const place = choose(claims, network, command.place)
  const [cell] = space.cells(network, single(place.first))
  // Only a single address is converted. A named run just takes the place of those that are kept.
  const converted = (place.kind === 'address' && cell?.reservation) || undefined
  if (place.kind === 'run') giveWay(claims, keptIn(space, network, place))
  // `said`: the optional fields that the command sets, such as the owner or MAC address.
  const { hostname, description, tags, ttlMs, facts: said } = carriedOver(command, converted)
  const details = said === undefined ? null : detailsAfter(noDetails(), said)
  const facts = { hostname, description, owner: said?.owner ?? null, tags, ttlMs, details }
  const held = command.holder === undefined ? {} : { holders: [command.holder] }
  const made = claims.claim(stored(claims, network), place, { ...facts, ...held })
  claims.checkMacNotShared(made)
  if (command.holder !== undefined) noteFirst(space, made, command.holder)
  const allocation = kept.length === 0 ? made : claims.put(promising(now, made, kept))
  if (converted !== undefined) {
    const end = { status: 'converted', allocationId: allocation.id } as const
    claims.putReservation({ ...converted, ...end, endedMs: now.timeMs, revision: now.revision })
  }
  if (converted?.details) note('details carried over')
  if (cell?.gateway) note('the gateway allocated')
  if (network.isOutside) note('an address outside networks')
  else if (
    place.kind === 'address' &&
    !contains(usableRange({ ...network, allUsable: false }), place)
  )
    note('an edge allocated')
  return { type: 'allocation', allocation }
}

/** The most specific network around the address, or else the hidden one, whose id is 0 until it is `stored`. */
export function networkAround(
  claims: ModelClaims,
  { vrf, outside }: { readonly vrf: string; readonly outside: boolean },
  ip: string,
): Network {
  const { space, now } = claims
  const vrfId = claims.findVrfId(vrf)
  const address = parseAddress(ip)
  if (address === null) throw new Error('the test makes no wrong addresses')
  const { family, value } = address
  // 999 exceeds every prefix length.
  const [network] = space.around(vrfId, family, single(value), 999)
  if (network !== undefined) return network
  if (!outside) refuse('address-in-no-network')
  const made = { createdMs: now.timeMs, revision: now.revision }
  return space.outside(vrfId, family) ?? asNetwork({ id: 0, vrfId, family, ...made })
}

export function stored(claims: ModelClaims, network: Network): Network {
  if (network.id !== 0) return network
  const hidden = { ...network, id: claims.nextNetworkId() }
  claims.space.hidden = [...claims.space.hidden, hidden]
  return hidden
}

export function networkFor(
  claims: ModelClaims,
  { networkId, place }: CreateAllocationCommand,
): Network {
  if ('address' in place) return networkAround(claims, place, place.address)
  return claims.findHome(
    'rangeId' in place ? rangeOfId(claims, place.rangeId).networkId : networkId,
  )
}

export function rangeOfId({ space }: ModelClaims, id: number) {
  return space.ranges.find(range => range.id === id) ?? refuse('range-not-found')
}

function choose(claims: ModelClaims, network: Network, place: Wanted): Place {
  if ('ip' in place) return named(claims, network, place.ip)
  if ('address' in place) return named(claims, network, place.address)
  if ('rangeId' in place) return inRange(claims, network, place.rangeId)
  if (network.isOutside) refuse('invalid')
  if ('first' in place) return between(claims, network, place)
  return 'count' in place
    ? lowestRun(claims, network, place.count)
    : block(claims, network, place.prefixLength)
}

function one(address: bigint): Place {
  return { ...single(address), kind: 'address', prefixLength: null }
}

/** An explicitly requested address: it must be free, the gateway's alone, or reserved by the caller or by nobody. */
function named(claims: ModelClaims, network: Network, ip: string): Place {
  const { value, cell } = claims.own(network, ip)
  const { reservation, covering } = cell
  if (isFree(cell) || cell.gateway || isNobodys(reservation)) return one(value)
  if (reservation === null || !isSingleAddress(reservation) || !isHolder(claims.now, reservation))
    return refuse('address-taken')
  return covering === null ? one(value) : refuse('reservation-covered')
}

function inRange(claims: ModelClaims, network: Network, id: number): Place {
  const range = rangeOfId(claims, id)
  const free = claims.space.nextFree(network, range)
  if (free === undefined) return refuse('range-full')
  note('an address from a range')
  return one(free)
}

/** An explicitly requested run: all of its addresses must be free or kept. */
function between(
  claims: ModelClaims,
  network: Network,
  ends: { first: string; last: string },
): Place {
  const first = claims.own(network, ends.first).value
  const last = claims.own(network, ends.last).value
  if (last < first) refuse('invalid')
  for (let at = first; at <= last; at++) {
    const ip = formatAddress(network.family, at)
    const { cell } = claims.own(network, ip)
    if (!isFree(cell) && !isKept(cell.reservation)) refuse('address-taken')
  }
  return { first, last, kind: first === last ? 'address' : 'run', prefixLength: null }
}

function lowestRun(claims: ModelClaims, network: Network, count: number): Place {
  const { space } = claims
  const free = unusedAmong(space, network, space.freeForHosts(network))
  const first = space.lowest(free, BigInt(count), 1n) ?? refuse('no-space')
  if (count === 1) return one(first)
  return { first, last: first + BigInt(count) - 1n, kind: 'run', prefixLength: null }
}

function block(claims: ModelClaims, network: Network, prefixLength: number): Place {
  claims.checkLength(network, prefixLength)
  return claims.findFreeBlock(network, prefixLength) ?? refuse('no-space')
}
