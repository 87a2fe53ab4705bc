// What a DISCOVER is answered, and why. It changes nothing, so the server and `ipam dhcp explain` both ask here.
import {
  type Allocation,
  DEFAULT_VRF_ID,
  dhcpOf,
  equipmentOf,
  hasMac,
  isDhcpLease,
} from '../../ledger/index.js'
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
  ownOf,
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

/** The probes that this packet has had. */
export type Probed = {
  readonly tried: readonly number[]
  /** The last one, if it found nobody, and how an offer of its address is explained. */
  readonly passed: { readonly address: number; readonly reason: Reason } | null
}

export type Answered =
  | { readonly type: 'answer' | 'none-left'; readonly verdict: Verdict }
  | { readonly type: 'new-offer'; readonly verdict: Verdict; readonly address: number }

/** The answer, or what must be done before asking again. */
export type Step =
  | Answered
  | { readonly type: 'probe'; readonly address: number; readonly isLastResort: boolean }
  | { readonly type: 'end-lease'; readonly lease: Allocation }

export const NOT_PROBED: Probed = { tried: [], passed: null }
const PROBES_PER_DISCOVER = 3
/** Larger ranges can spare an address. */
const OCCUPANTS_MAX = 256

export function decideOffer(memory: Memory, exchange: Exchange, { tried, passed }: Probed): Step {
  if (isDenied(exchange)) return { type: 'answer', verdict: { reason: 'denied' } }
  const own = ownOf(exchange)
  if (own !== null && mustGo(memory, exchange, own)) return { type: 'end-lease', lease: own }
  if (own !== null && !isOnlyHint(exchange, own)) return offerOwn(exchange, own)
  if (
    passed !== null &&
    (isFree(exchange, passed.address) || isKeptFor(memory, exchange, passed.address))
  )
    return offerNew(exchange, passed.address, passed.reason)
  if (tried.length === PROBES_PER_DISCOVER)
    return { type: 'answer', verdict: { reason: 'all-in-use' } }
  return chooseKnown(memory, exchange, own, tried) ?? chooseFree(memory, exchange, tried)
}

/** Whether the next scope on the wire is asked after this verdict. */
export function passesOn({ reason }: Verdict): boolean {
  const { drop } = reasons[reason]
  return drop === 'no-address' || drop === 'denied'
}

/** Whether a DNS record or DHCP setting refers to the address, and the client neither asks for it nor had it last. */
function isLastResort(exchange: Exchange, address: number): boolean {
  return (
    exchange.reads.plan.isChosenLast(DEFAULT_VRF_ID, { family: 4, value: BigInt(address) }) &&
    address !== exchange.request.requested &&
    !isFormerAddress(exchange, address)
  )
}

/** Whether the client gets no answer if the address cannot be probed. */
export function mustBeProbed(memory: Memory, exchange: Exchange, address: number): boolean {
  return isUnsure(exchange) && !isKeptFor(memory, exchange, address)
}

/** A lease whose DECLINE has not ended it, or whose address has become a router's. A static address is always served. */
function mustGo({ declines }: Memory, exchange: Exchange, own: Allocation): boolean {
  if (!isDhcpLease(own)) return false
  return (
    equipmentAt(exchange, Number(own.first)) === 'barred' || declines.hasDeclined(exchange, own)
  )
}

/** Whether the address is kept for this client alone, which gets it even where no probe is possible. */
export function isKeptFor({ spares }: Memory, exchange: Exchange, address: number): boolean {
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

/** Looks among the addresses that the client has had. */
function chooseKnown(
  memory: Memory,
  exchange: Exchange,
  hint: Allocation | null,
  tried: readonly number[],
): Step | null {
  const { offers, probes, declines, spares } = memory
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
    if (!isFree(exchange, address)) return isKeptFor(memory, exchange, address)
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
    ...(mustMove(exchange) ? heldInRanges(exchange) : []),
  ]) {
    if (!isAllowed(address)) continue
    if (!isFree(exchange, address) && !isInDoubt(exchange, address))
      return offerNew(exchange, address, 'former-address')
    // An older answer may have been this client's own.
    if (probes.isJustFound(exchange, address)) continue
    const isSpare = address === spares.of(exchange)
    return { type: 'probe', address, isLastResort: isSpare && isLastResort(exchange, address) }
  }
  return null
}

/** A machine whose firmware has other rules than its system moves at each start, and must not take new addresses each time. */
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
    isLastResort: (address: number) => isLastResort(exchange, address),
    declined,
    salt: (declined[0] ?? 0) + tried.length,
  }
  const address = offers.choose(exchange, wish, nowMs)
  if (address === null) return { type: 'none-left', verdict: { reason: whyNone } }
  const isReferenced = isLastResort(exchange, address)
  if (!isProbing) return offerNew(exchange, address, isReferenced ? 'referenced' : 'free')
  // In an unsure scope, the ledger does not know who had it last.
  const isFormer = isSure && isFormerAddress(exchange, address)
  return isFormer
    ? offerNew(exchange, address, 'former-address')
    : { type: 'probe', address, isLastResort: isReferenced }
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
