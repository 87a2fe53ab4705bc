// DISCOVER: which address a client is offered.
import { type Allocation, DECLINED, isDhcpLease } from '../ledger/index.js'
import type { Commands } from './commands.js'
import type { Declines } from './declines.js'
import type { Endings } from './endings.js'
import {
  type Exchange,
  endedAt,
  grant,
  isEquipment,
  isHeldForClient,
  ownOf,
  type Verdict,
} from './exchange.js'
import { isFree, isInRange, type Offers, seenWith } from './offers.js'
import { isUnsure, type Probes } from './probes.js'
import type { Reason } from './reasons.js'

/** What a responder remembers and can do. */
export type Parts = {
  readonly commands: Commands
  readonly offers: Offers
  readonly probes: Probes
  readonly declines: Declines
  readonly endings: Endings
}

const PROBES_PER_DISCOVER = 3

export async function answerDiscover(parts: Parts, first: Exchange): Promise<Verdict> {
  let exchange: Exchange | null = first
  /** The address that was probed last, and how an offer of it is explained. */
  let passed: { readonly address: number; readonly reason: Reason } | null = null
  const tried: number[] = []
  for (let round = 0; exchange !== null; round++) {
    const own = ownOf(exchange)
    if (own !== null && !mustGo(parts, exchange, own)) return offerOwn(exchange, own)
    if (own !== null) {
      if (round > 0 || exchange.arrival.mayHaveWaited)
        return { reason: round > 0 ? 'busy' : 'late' }
      await parts.endings.endLease(exchange, own, parts.declines.hasDeclined(exchange, own))
    } else {
      if (passed !== null && isFree(exchange, passed.address))
        return offerNew(parts, exchange, passed.address, passed.reason)
      if (tried.length === PROBES_PER_DISCOVER) return { reason: 'all-in-use' }
      const choice = choose(parts, exchange, tried)
      if (typeof choice !== 'number') return choice
      tried.push(choice)
      // So that those who ask meanwhile choose another.
      parts.offers.put(exchange, exchange.client.key, choice, exchange.nowMs)
      const checked = parts.probes.check(exchange, choice)
      const isUnsureNow = isUnsure(exchange)
      const result = typeof checked === 'string' ? checked : await checked
      if (isUnsureNow && result === 'impossible') return { reason: 'unsure' }
      if (isUnsureNow && result === 'busy') return { reason: 'probes-busy' }
      const reason = result === 'clear' ? 'probed' : 'unprobed'
      passed = result === 'in-use' ? null : { address: choice, reason }
      if (passed !== null && checked === result) return offerNew(parts, exchange, choice, reason)
    }
    exchange = parts.commands.look(first)
  }
  return { reason: 'no-scope' }
}

/** A lease whose DECLINE has not ended it, or whose address has become a server's. A static address is always served. */
function mustGo({ declines }: Parts, exchange: Exchange, own: Allocation): boolean {
  if (!isDhcpLease(own)) return false
  return isEquipment(exchange, Number(own.first)) || declines.hasDeclined(exchange, own)
}

/** @returns an address that is to be probed, or the verdict if none is */
function choose(parts: Parts, exchange: Exchange, tried: readonly number[]): number | Verdict {
  const { offers, probes, declines } = parts
  const { request, client, ranges, nowMs } = exchange
  const { requested } = request
  const declined = declines.addressesOf(exchange)
  const [isProbing, isSure] = [probes.isWanted(exchange), !isUnsure(exchange)]
  const whyFull = exchange.reads.cluster()?.time?.keptMs ? 'full-after-outage' : 'range-full'
  let whyNone: Reason = ranges.length === 0 ? 'no-range' : whyFull
  const isAllowed = (address: number): boolean =>
    !isEquipment(exchange, address) && !declined.includes(address)
  const isBarred = (address: number): boolean => {
    if (isProbing && (tried.includes(address) || probes.isInUse(exchange, address)))
      whyNone = 'all-in-use'
    else if (declined.includes(address)) whyNone = 'all-declined'
    else return isEquipment(exchange, address)
    return true
  }
  const seen = seenWith(exchange, client.mac).filter(isAllowed)
  const isHeld = isInRange(exchange, requested) && isHeldForClient(exchange, requested)
  const kept =
    isHeld && isAllowed(requested) ? requested : (seen.find(one => one === requested) ?? seen[0])
  if (kept !== undefined) return offerNew(parts, exchange, kept, 'former-address')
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

/** Whether this client was the last to have the free address. */
export function isFormerAddress(exchange: Exchange, address: number): boolean {
  const details = endedAt(exchange, address)?.details
  return details?.mac === exchange.client.mac && details.releaseReason !== DECLINED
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
