// Classifies a REQUEST into the cases that `decideRequest` distinguishes, using the packet, the ledger and the node's
// memory of earlier packets. It has no side effects.
import { hasMac, isDhcpLease, isDhcpOn } from '../../ledger/index.js'
import type { ProbeResult, Probes } from '../probing/probes.js'
import type { Request } from '../transport/message-codec.js'
import { isKeptFor, isLastHolder, type Memory } from './decide-offer.js'
import type {
  AddressCase,
  ClientState,
  ProbeCase,
  Requester,
  Settled,
  Unleased,
} from './decide-request.js'
import {
  claimAt,
  type Exchange,
  endedAt,
  equipmentAt,
  isDenied,
  isElsewhereOnWire,
  isFormerAddress,
  isRuledOut,
  leaseAt,
  leaseSecondsOf,
  namesThisServer,
  ownAllocationOf,
  servingAt,
} from './exchange.js'
import { isFree, isInRange } from './offers.js'
import { isInDoubt, isOnlyHint, isProbed, isUnsure, mayStillRun } from './unconfirmed-addresses.js'

/** Whether the REQUEST accepts an offer, which means that it has both a server identifier and a requested address. */
export function takesOffer({ serverId, requested }: Request): boolean {
  return serverId !== 0 && requested !== 0
}

/** The address that the client asks for, or 0 if the packet contains none. */
export function askedAddress(request: Request): number {
  return takesOffer(request) ? request.requested : request.ciaddr || request.requested
}

export function requesterOf(exchange: Exchange, address: number): Requester {
  const choseThisNode = exchange.request.serverId === exchange.arrival.local
  return { state: stateOf(exchange, address), choseThisNode }
}

/**
 * Infers the client's state from the fields in RFC 2131, 4.3.6. Some clients fill in more fields than their state
 * allows. If `ciaddr` is the address that they ask for, they are treated as renewing or rebinding.
 */
function stateOf({ request, arrival }: Exchange, address: number): ClientState {
  if (request.ciaddr !== address) return request.serverId === 0 ? 'INIT-REBOOT' : 'SELECTING'
  return arrival.isBroadcast || request.giaddr !== 0 ? 'REBINDING' : 'RENEWING'
}

/** Returns the first case that applies, so that the ledger is queried no more than necessary. */
export function addressCaseOf(memory: Memory, exchange: Exchange, address: number): AddressCase {
  const { request, reads, network } = exchange
  if (address === 0) return { is: 'missing' }
  if (takesOffer(request) && !namesThisServer(exchange)) return { is: 'other-servers-offer' }
  if (servingAt(reads, address)?.id !== network.id)
    return { is: otherNetworkCase(exchange, address) }
  if (isDenied(exchange)) return { is: deniedCase(exchange, address) }
  const recorded = ownAllocationOf(exchange)
  // If the operating system renews another address, the lease that its boot firmware took is ignored.
  const isLeftOver =
    recorded?.details?.isPxe && request.ciaddr !== 0 && Number(recorded.first) !== address
  const own = isLeftOver || isOnlyHint(exchange, recorded) ? null : recorded
  if (own !== null && Number(own.first) !== address) return { is: 'not-its-own' }
  if (own !== null && !isDhcpLease(own)) return { is: 'its-static', own }
  if (isRuledOut(exchange, address)) return { is: 'ruled-out' }
  if (!isInRange(exchange, address)) return { is: outsideRangesCase(exchange, address) }
  if (equipmentAt(exchange, address) === 'barred') return { is: 'equipment' }
  return own === null ? unleasedCase(memory, exchange, address) : { is: 'its-lease' }
}

function otherNetworkCase(exchange: Exchange, address: number): Settled {
  if (!isElsewhereOnWire(exchange, address)) return 'off-wire'
  const there = servingAt(exchange.reads, address)
  return there !== null && isDhcpOn(there) ? 'in-other-scope' : 'unserved'
}

function deniedCase(exchange: Exchange, address: number): Settled {
  const isOurs =
    isRuledOut(exchange, address) || ownAllocationOf(exchange)?.first === BigInt(address)
  return isOurs ? 'denied-and-ours' : 'denied-and-not-ours'
}

function outsideRangesCase(exchange: Exchange, address: number): Settled {
  const { reads, client, nowMs } = exchange
  if (leaseAt(exchange, address) !== null) return 'its-lease-outside'
  const claim = claimAt(exchange, address)
  if (isOnlyHint(exchange, claim)) return 'unknown-outside'
  const promises = claim === null ? [] : reads.plan.promisesOf(claim, nowMs)
  if (promises.some(({ mac }) => mac === client.mac)) return 'its-former-static'
  const isForSomeMac = promises.length > 0 || (claim?.details?.mac && !claim.details.shared)
  if (isForSomeMac)
    return claim && hasMac(claim, client.mac) ? 'its-former-static' : 'others-outside'
  // A forced release leaves no hold, so the ended allocation is checked. Once its lease time has passed, the client can
  // have the address only from another server.
  const ended = endedAt(exchange, address)
  const isRecent = (ended?.releasedMs ?? 0) + leaseSecondsOf(exchange.scope, ended) * 1000 > nowMs
  return isRecent && ended && hasMac(ended, client.mac) ? 'its-former-static' : 'unknown-outside'
}

function unleasedCase(memory: Memory, exchange: Exchange, address: number): Unleased {
  const isOpen = isFree(exchange, address)
  const isKept = isKeptFor(memory, exchange, address)
  const isDoubted = !isOpen && isInDoubt(exchange, address)
  const isServer = equipmentAt(exchange, address) === 'server'
  const hasAnswered = memory.probes.isInUse(exchange, address)
  const is = availabilityOf(isOpen, isKept, isDoubted)
  return {
    is,
    isUnsure: isUnsure(exchange),
    isOthersServer: isServer && !isLastHolder(exchange, address),
    // A server's address is probed even if it is free, because it may have been configured manually since.
    needsProbe: isOpen
      ? isServer || freeAddressNeedsProbe(exchange, address, hasAnswered)
      : isDoubted,
    hasAnswered,
    mayStillRun: is === 'in-doubt' && mayStillRun(exchange, address),
  }
}

function availabilityOf(isOpen: boolean, isKept: boolean, isDoubted: boolean): Unleased['is'] {
  if (isOpen) return isKept ? 'spare' : 'free'
  if (isKept) return 'kept'
  return isDoubted ? 'in-doubt' : 'taken'
}

/** Whether a free address must be probed before it is leased. */
function freeAddressNeedsProbe(exchange: Exchange, address: number, hasAnswered: boolean): boolean {
  if (!isProbed(exchange)) return false
  return hasAnswered || isUnsure(exchange) || !isFormerAddress(exchange, address)
}

/** The result of a finished probe, and whether a conflict at its address was already known before it. */
export type EndedProbe = { readonly result: ProbeResult; readonly hadAnswered: boolean }

/** @param exchange the exchange as refreshed after the probe */
export function probeCaseOf(
  probes: Pick<Probes, 'isInUse' | 'hasOtherMac' | 'foundClient'>,
  exchange: Exchange,
  address: number,
  { result, hadAnswered }: EndedProbe,
): ProbeCase {
  // If the address was allocated during the probe, the ledger's state takes precedence over the probe's result.
  const isUndecided = isFree(exchange, address) || isInDoubt(exchange, address)
  const isAnswered = isUndecided && (result === 'in-use' || probes.isInUse(exchange, address))
  if (!isAnswered) {
    if (result === 'busy' || result === 'impossible') return result
    return probes.foundClient(exchange, address) ? 'client' : 'nobody'
  }
  if (probes.hasOtherMac(exchange, address)) return 'stranger'
  if (isUnsure(exchange) || equipmentAt(exchange, address) !== null) return 'likely-stranger'
  return hadAnswered ? 'stranger' : 'maybe-client'
}
