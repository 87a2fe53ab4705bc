// Decides the reply to a DISCOVER, and the reason for it. It has no side effects, so the server and `ipam dhcp explain`
// can share it.
import { type Allocation, dhcpOf, equipmentOf, hasMac, isDhcpLease } from '../../ledger/index.js'
import { type Reason, reasons } from '../diagnostics/reasons.js'
import type { Probes } from '../probing/probes.js'
import type { Declines } from './declines.js'
import {
  claimAt,
  type Exchange,
  equipmentAt,
  grant,
  isDenied,
  isFormerAddress,
  isHeldForClient,
  leaseAt,
  mustMove,
  ownAllocationOf,
  type Verdict,
} from './exchange.js'
import { isFree, isInRange, type Offers, seenWith } from './offers.js'
import type { Spares } from './spare-leases.js'
import { isInDoubt, isOnlyHint, isProbed, isUnsure } from './unconfirmed-addresses.js'

/** What a node remembers of earlier packets. */
export type Memory = {
  readonly offers: Pick<Offers, 'choose' | 'isOpen' | 'standing'>
  readonly probes: Pick<Probes, 'canProbe' | 'isInUse' | 'isJustFound'>
  readonly declines: Pick<Declines, 'addressesOf' | 'hasDeclined'>
  readonly spares: Pick<Spares, 'of'>
}

/** The addresses that have been probed for this packet so far. */
export type Probed = {
  readonly tried: readonly number[]
  /** The last address probed, unless it was in use, and the reason to report if it is offered. */
  readonly passed: { readonly address: number; readonly reason: Reason } | null
}

export type Answered =
  | { readonly type: 'answer' | 'none-left'; readonly verdict: Verdict }
  | { readonly type: 'new-offer'; readonly verdict: Verdict; readonly address: number }

/** The verdict, or an action that the caller must perform before it calls `decideOffer` again. */
export type Step =
  | Answered
  | { readonly type: 'probe'; readonly address: number }
  | { readonly type: 'end-lease'; readonly lease: Allocation }

export const NOT_PROBED: Probed = { tried: [], passed: null }
const PROBES_PER_DISCOVER = 3
/** Limits the search in `heldInRanges`. A larger range can afford to give such a client an extra address. */
const OCCUPANTS_MAX = 256

export function decideOffer(memory: Memory, exchange: Exchange, { tried, passed }: Probed): Step {
  if (isDenied(exchange)) return { type: 'answer', verdict: { reason: 'denied' } }
  const own = ownAllocationOf(exchange)
  if (own !== null && mustEndLease(memory, exchange, own)) return { type: 'end-lease', lease: own }
  if (own !== null && !isOnlyHint(exchange, own)) return offerOwn(exchange, own)
  if (
    passed !== null &&
    (isFree(exchange, passed.address) || isKeptFor(memory, exchange, passed.address))
  )
    return offerNew(exchange, passed.address, passed.reason)
  if (tried.length === PROBES_PER_DISCOVER)
    return { type: 'answer', verdict: { reason: 'all-in-use' } }
  return choosePreviousAddress(memory, exchange, own, tried) ?? chooseFree(memory, exchange, tried)
}

/** Whether the next scope on the segment should be tried after this verdict. */
export function shouldTryNextScope({ reason }: Verdict): boolean {
  const { drop } = reasons[reason]
  return drop === 'no-address' || drop === 'denied'
}

/** Whether something such as a DNS record uses the address, and the client neither asks for it nor had it last. */
function isUsedByOthers(exchange: Exchange, address: number): boolean {
  return (
    exchange.reads.plan.isInUse(exchange.network.id, BigInt(address)) &&
    address !== exchange.request.requested &&
    !isFormerAddress(exchange, address)
  )
}

/** Whether the offer must be withheld if the address cannot be probed. */
export function mustBeProbed(memory: Memory, exchange: Exchange, address: number): boolean {
  return isUnsure(exchange) && !isKeptFor(memory, exchange, address)
}

/**
 * Whether the client's lease must be ended first: the client declined it but it is still live, or its address now
 * belongs to a node, relay or router. A static address is always served.
 */
function mustEndLease({ declines }: Memory, exchange: Exchange, own: Allocation): boolean {
  if (!isDhcpLease(own)) return false
  return (
    equipmentAt(exchange, Number(own.first)) === 'barred' || declines.hasDeclined(exchange, own)
  )
}

/** Whether the address is set aside for this client alone, so that it can be offered even if probing is impossible. */
export function isKeptFor({ spares }: Memory, exchange: Exchange, address: number): boolean {
  if (isFree(exchange, address)) return spares.of(exchange) === address
  return (
    leaseAt(exchange, address) !== null ||
    isHeldForClient(exchange, address) ||
    seenWith(exchange, exchange.client.mac).includes(address)
  )
}

/**
 * Whether the ledger shows that this client has the address, or had it last. This decides who gets a server's address.
 */
export function isLastHolder(exchange: Exchange, address: number): boolean {
  if (claimAt(exchange, address) === null) return isFormerAddress(exchange, address)
  return leaseAt(exchange, address) !== null || isHeldForClient(exchange, address)
}

/** Looks for an address that the client has had before. Returns null if none can be offered. */
function choosePreviousAddress(
  memory: Memory,
  exchange: Exchange,
  hint: Allocation | null,
  tried: readonly number[],
): Step | null {
  const { offers, probes, declines, spares } = memory
  const { request, client, network, reads, nowMs } = exchange
  const seen = seenWith(exchange, client.mac)
  const servers = equipmentOf(network, reads.cluster()).keys()
  // After a restore, the client may have a lease that the ledger has lost. The candidates are the address that it
  // requests, and the one for which it has just been sent a NAK after a reboot. Without probing, only a spare is safe.
  const lost = !isUnsure(exchange)
    ? []
    : probes.canProbe
      ? [request.requested, offers.standing(exchange, client.key, nowMs)]
      : [spares.of(exchange)]
  const isAllowed = (address: number): boolean => {
    if (!isInRange(exchange, address) || tried.includes(address)) return false
    const role = equipmentAt(exchange, address)
    if (role === 'barred' || declines.addressesOf(exchange).includes(address)) return false
    if (role === 'server' && !isLastHolder(exchange, address)) return false
    if (!isFree(exchange, address)) return isKeptFor(memory, exchange, address)
    return (
      role === 'server' ||
      (lost.includes(address) && (!probes.canProbe || offers.isOpen(address, client.key, nowMs)))
    )
  }
  for (const address of [
    ...servers,
    request.requested,
    ...lost,
    Number(hint?.first ?? 0),
    ...seen,
    ...(mustMove(exchange) ? heldInRanges(exchange) : []),
  ]) {
    if (!isAllowed(address)) continue
    if (!isFree(exchange, address) && !isInDoubt(exchange, address))
      return offerNew(exchange, address, 'former-address')
    // Only a recent conflict rules the address out, because an older reply may have come from this client itself.
    if (probes.isJustFound(exchange, address)) continue
    if (address === spares.of(exchange) && isUsedByOthers(exchange, address)) continue
    return { type: 'probe', address }
  }
  return null
}

/**
 * The addresses in the ranges whose allocation has the client's MAC. If a machine's firmware and operating system match
 * different rules, it changes ranges at every boot, and should reuse these addresses instead of taking new ones.
 */
function heldInRanges({ reads, network, ranges, client }: Exchange): number[] {
  const limit = Math.ceil(OCCUPANTS_MAX / ranges.length)
  return ranges
    .flatMap(({ first, last }) => reads.plan.occupants(network.id, { first, last, limit }))
    .flatMap(one =>
      'allocation' in one && hasMac(one.allocation, client.mac) ? Number(one.allocation.first) : [],
    )
}

function whyFull({ reads, network, ranges }: Exchange): Reason {
  const isNarrowed = ranges.length < (dhcpOf(network)?.rangeIds.length ?? 0)
  if (ranges.length === 0) return isNarrowed ? 'no-open-range' : 'no-range'
  if (reads.cluster()?.effects === 'off') return 'full-without-effects'
  if (reads.cluster()?.time?.keptMs) return 'full-after-outage'
  return isNarrowed ? 'its-range-full' : 'range-full'
}

function chooseFree(memory: Memory, exchange: Exchange, tried: readonly number[]): Step {
  const { offers, probes, declines } = memory
  const { request, client, nowMs } = exchange
  const { requested } = request
  const declined = declines.addressesOf(exchange)
  const [isProbing, isSure] = [isProbed(exchange), !isUnsure(exchange)]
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
    isUsedByOthers: (address: number): boolean => {
      const isUsed = isUsedByOthers(exchange, address)
      if (isUsed) whyNone = 'all-referenced'
      return isUsed
    },
    declined,
    salt: (declined[0] ?? 0) + tried.length,
  }
  const address = offers.choose(exchange, wish, nowMs)
  if (address === null) return { type: 'none-left', verdict: { reason: whyNone } }
  if (!isProbing) return offerNew(exchange, address, 'free')
  // A returning client gets its former address without a probe, except in an unsure scope, where the ledger does not
  // know who had the address last.
  const isFormer = isSure && isFormerAddress(exchange, address)
  return isFormer ? offerNew(exchange, address, 'former-address') : { type: 'probe', address }
}

function offerOwn(exchange: Exchange, own: Allocation): Step {
  const reason = isDhcpLease(own) ? 'own-lease' : 'static'
  const verdict = grant(exchange, { type: 'offer', reason, address: Number(own.first), own })
  return { type: 'answer', verdict }
}

export function offerNew(exchange: Exchange, address: number, reason: Reason): Answered {
  const verdict = grant(exchange, { type: 'offer', reason, address, own: null })
  return { type: 'new-offer', verdict, address }
}
