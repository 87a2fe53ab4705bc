// DISCOVER: which address a client is offered.
import { type Allocation, equipmentOf, isDhcpLease } from '../ledger/index.js'
import type { Commands } from './commands.js'
import type { Declines } from './declines.js'
import { isInDoubt, isOnlyHint, isUnsure } from './doubts.js'
import type { Endings } from './endings.js'
import {
  claimAt,
  type Exchange,
  equipmentAt,
  grant,
  isFormerAddress,
  isHeldForClient,
  leaseAt,
  ownOf,
  type Verdict,
} from './exchange.js'
import { isFree, isInRange, type Offers, seenWith } from './offers.js'
import type { Probes } from './probes.js'
import type { Reason } from './reasons.js'
import type { Spares } from './spares.js'

/** What a responder remembers and can do. */
export type Parts = {
  readonly commands: Commands
  readonly offers: Offers
  readonly probes: Probes
  readonly declines: Declines
  readonly endings: Endings
  readonly spares: Spares
}

const PROBES_PER_DISCOVER = 3

export async function answerDiscover(parts: Parts, first: Exchange): Promise<Verdict> {
  let exchange: Exchange | null = first
  /** The address that was probed last, and how an offer of it is explained. */
  let passed: { readonly address: number; readonly reason: Reason } | null = null
  const tried: number[] = []
  for (let round = 0; exchange !== null; round++) {
    const own = ownOf(exchange)
    if (own !== null && mustGo(parts, exchange, own)) {
      if (round > 0 || exchange.arrival.mayHaveWaited)
        return { reason: round > 0 ? 'busy' : 'late' }
      await parts.endings.endLease(exchange, own, parts.declines.hasDeclined(exchange, own))
    } else if (own !== null && !isOnlyHint(exchange, own)) return offerOwn(exchange, own)
    else {
      if (
        passed !== null &&
        (isFree(exchange, passed.address) || isKeptFor(parts, exchange, passed.address))
      )
        return offerNew(parts, exchange, passed.address, passed.reason)
      if (tried.length === PROBES_PER_DISCOVER) return { reason: 'all-in-use' }
      const choice = chooseKnown(parts, exchange, own, tried) ?? chooseFree(parts, exchange, tried)
      if (typeof choice !== 'number') return choice
      tried.push(choice)
      // So that those who ask meanwhile choose another.
      parts.offers.put(exchange, exchange.client.key, choice, exchange.nowMs)
      const checked = parts.probes.check(exchange, choice)
      const isUnsureNow = isUnsure(exchange)
      const mustBeProbed = isUnsureNow && !isKeptFor(parts, exchange, choice)
      const result = typeof checked === 'string' ? checked : await checked
      if (mustBeProbed && result === 'impossible') return { reason: 'unsure' }
      if (isUnsureNow && result === 'busy') return { reason: 'probes-busy' }
      const reason = result === 'clear' ? 'probed' : 'unprobed'
      passed = result === 'in-use' ? null : { address: choice, reason }
      if (passed !== null && checked === result) return offerNew(parts, exchange, choice, reason)
    }
    exchange = parts.commands.look(first)
  }
  return { reason: 'no-scope' }
}

/** A lease whose DECLINE has not ended it, or whose address has become a router's. A static address is always served. */
function mustGo({ declines }: Parts, exchange: Exchange, own: Allocation): boolean {
  if (!isDhcpLease(own)) return false
  return (
    equipmentAt(exchange, Number(own.first)) === 'barred' || declines.hasDeclined(exchange, own)
  )
}

/** Whether the address is kept for this client alone, which gets it even where no probe is possible. */
export function isKeptFor({ spares }: Parts, exchange: Exchange, address: number): boolean {
  if (isFree(exchange, address)) return spares.of(exchange) === address
  return (
    leaseAt(exchange, address) !== null ||
    isHeldForClient(exchange, address) ||
    seenWith(exchange, exchange.client.mac).includes(address)
  )
}

/** Whether the ledger shows this client as the one that has a server's address, or had it last. */
export function isLastHolder(exchange: Exchange, address: number): boolean {
  if (claimAt(exchange, address) === null) return isFormerAddress(exchange, address)
  return leaseAt(exchange, address) !== null || isHeldForClient(exchange, address)
}

/**
 * Looks among the addresses that the client has had.
 * @returns one that is to be probed, the offer of one that need not be, or null
 */
function chooseKnown(
  parts: Parts,
  exchange: Exchange,
  hint: Allocation | null,
  tried: readonly number[],
): number | Verdict | null {
  const { offers, probes, declines, spares } = parts
  const { request, client, network, reads, nowMs } = exchange
  const seen = seenWith(exchange, client.mac)
  const servers = equipmentOf(network, reads.cluster()).keys()
  // It may have a lost lease of the address that it asks for, or that it was just refused after a restart.
  const lost = !isUnsure(exchange)
    ? []
    : probes.canProbe
      ? [request.requested, offers.standing(exchange, client.key, nowMs)]
      : [spares.of(exchange)]
  const isAllowed = (address: number): boolean => {
    if (!isInRange(exchange, address) || tried.includes(address)) return false
    const what = equipmentAt(exchange, address)
    if (what === 'barred' || declines.addressesOf(exchange).includes(address)) return false
    if (what === 'server' && !isLastHolder(exchange, address)) return false
    if (!isFree(exchange, address)) return isKeptFor(parts, exchange, address)
    return (
      what === 'server' ||
      (lost.includes(address) && (!probes.canProbe || offers.isOpen(address, client.key, nowMs)))
    )
  }
  for (const address of [
    ...servers,
    request.requested,
    ...lost,
    Number(hint?.first ?? 0),
    ...seen,
  ]) {
    if (!isAllowed(address)) continue
    if (!isFree(exchange, address) && !isInDoubt(exchange, address))
      return offerNew(parts, exchange, address, 'former-address')
    // An older answer may have been this client's own.
    if (!probes.isJustFound(exchange, address)) return address
  }
  return null
}

function whyFull({ reads, ranges }: Exchange): Reason {
  if (ranges.length === 0) return 'no-range'
  if (reads.cluster()?.effects === 'off') return 'full-without-effects'
  return reads.cluster()?.time?.keptMs ? 'full-after-outage' : 'range-full'
}

/** @returns an address that is to be probed, or the verdict if none is */
function chooseFree(parts: Parts, exchange: Exchange, tried: readonly number[]): number | Verdict {
  const { offers, probes, declines } = parts
  const { request, client, nowMs } = exchange
  const { requested } = request
  const declined = declines.addressesOf(exchange)
  const [isProbing, isSure] = [probes.isWanted(exchange), !isUnsure(exchange)]
  let whyNone = whyFull(exchange)
  const isBarred = (address: number): boolean => {
    if (isProbing && (tried.includes(address) || probes.isInUse(exchange, address)))
      whyNone = 'all-in-use'
    else if (declined.includes(address)) whyNone = 'all-declined'
    else return equipmentAt(exchange, address) !== null
    return true
  }
  const wish = {
    key: client.key,
    requested,
    isBarred,
    declined,
    salt: (declined[0] ?? 0) + tried.length,
  }
  const address = offers.choose(exchange, wish, nowMs)
  if (address === null) {
    probes.noteNoneLeft(exchange)
    return { reason: whyNone }
  }
  if (!isProbing) return offerNew(parts, exchange, address, 'free')
  // In an unsure scope, the ledger does not know who had it last.
  const isFormer = isSure && isFormerAddress(exchange, address)
  return isFormer ? offerNew(parts, exchange, address, 'former-address') : address
}

function offerOwn(exchange: Exchange, own: Allocation): Verdict {
  const reason = isDhcpLease(own) ? 'own-lease' : 'static'
  return grant(exchange, { type: 'offer', reason, address: Number(own.first), own })
}

function offerNew(parts: Parts, exchange: Exchange, address: number, reason: Reason): Verdict {
  parts.offers.put(exchange, exchange.client.key, address, exchange.nowMs)
  if (reason === 'unprobed') parts.probes.countUnprobed(exchange)
  return grant(exchange, { type: 'offer', reason, address, own: null })
}
