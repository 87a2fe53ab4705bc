// Finds the cases that `decideRequest` knows, in a REQUEST, the ledger and what the node remembers. It changes nothing.
import { hasMac, isDhcpLease, isDhcpOn } from '../../ledger/index.js'
import type { ProbeResult, Probes } from '../probing/probes.js'
import type { Request } from '../transport/message-codec.js'
import { isKeptFor, isLastHolder, type Memory } from './decide-offer.js'
import type {
  AddressCase,
  Asker,
  ClientState,
  ProbeCase,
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
  namesUs,
  ownOf,
  servingAt,
} from './exchange.js'
import { isFree, isInRange } from './offers.js'
import { isInDoubt, isOnlyHint, isProbed, isUnsure, mayStillRun } from './unconfirmed-addresses.js'

/** Whether it names both a server and an address. */
export function takesOffer({ serverId, requested }: Request): boolean {
  return serverId !== 0 && requested !== 0
}

/** 0 if it names none. */
export function askedAddress(request: Request): number {
  return takesOffer(request) ? request.requested : request.ciaddr || request.requested
}

export function askerOf(exchange: Exchange, address: number): Asker {
  const choseThisNode = exchange.request.serverId === exchange.arrival.local
  return { state: stateOf(exchange, address), choseThisNode }
}

/** By the fields of RFC 2131, 4.3.6. A client that fills in more than its state allows goes by `ciaddr`, if it asks for that. */
function stateOf({ request, arrival }: Exchange, address: number): ClientState {
  if (request.ciaddr !== address) return request.serverId === 0 ? 'INIT-REBOOT' : 'SELECTING'
  return arrival.isBroadcast || request.giaddr !== 0 ? 'REBINDING' : 'RENEWING'
}

/** The first case that fits, so that the ledger is read no further than needed. */
export function addressCaseOf(memory: Memory, exchange: Exchange, address: number): AddressCase {
  const { request, reads, network } = exchange
  if (address === 0) return { is: 'missing' }
  if (takesOffer(request) && !namesUs(exchange)) return { is: 'other-servers-offer' }
  if (servingAt(reads, address)?.id !== network.id) return { is: elsewhere(exchange, address) }
  if (isDenied(exchange)) return { is: denied(exchange, address) }
  const recorded = ownOf(exchange)
  // A system that renews another address does not need what its firmware has leased.
  const isLeftOver =
    recorded?.details?.isPxe && request.ciaddr !== 0 && Number(recorded.first) !== address
  const own = isLeftOver || isOnlyHint(exchange, recorded) ? null : recorded
  if (own !== null && Number(own.first) !== address) return { is: 'not-its-own' }
  if (own !== null && !isDhcpLease(own)) return { is: 'its-static', own }
  if (isRuledOut(exchange, address)) return { is: 'ruled-out' }
  if (!isInRange(exchange, address)) return { is: outside(exchange, address) }
  if (equipmentAt(exchange, address) === 'barred') return { is: 'equipment' }
  return own === null ? unleased(memory, exchange, address) : { is: 'its-lease' }
}

function elsewhere(exchange: Exchange, address: number): Settled {
  if (!isElsewhereOnWire(exchange, address)) return 'off-wire'
  const there = servingAt(exchange.reads, address)
  return there !== null && isDhcpOn(there) ? 'in-other-scope' : 'unserved'
}

function denied(exchange: Exchange, address: number): Settled {
  const isOurs = isRuledOut(exchange, address) || ownOf(exchange)?.first === BigInt(address)
  return isOurs ? 'denied-and-ours' : 'denied-and-not-ours'
}

function outside(exchange: Exchange, address: number): Settled {
  const { reads, client, nowMs } = exchange
  if (leaseAt(exchange, address) !== null) return 'its-lease-outside'
  const claim = claimAt(exchange, address)
  if (isOnlyHint(exchange, claim)) return 'unknown-outside'
  const promises = claim === null ? [] : reads.plan.promisesOf(claim, nowMs)
  if (promises.some(({ mac }) => mac === client.mac)) return 'its-former-static'
  const isForSomeMac = promises.length > 0 || (claim?.details?.mac && !claim.details.shared)
  if (isForSomeMac)
    return claim && hasMac(claim, client.mac) ? 'its-former-static' : 'others-outside'
  // A forced release leaves no hold. After its lease time, the client can have it only from another server.
  const ended = endedAt(exchange, address)
  const isRecent = (ended?.releasedMs ?? 0) + leaseSecondsOf(exchange.scope, ended) * 1000 > nowMs
  return isRecent && ended && hasMac(ended, client.mac) ? 'its-former-static' : 'unknown-outside'
}

function unleased(memory: Memory, exchange: Exchange, address: number): Unleased {
  const isOpen = isFree(exchange, address)
  const isKept = isKeptFor(memory, exchange, address)
  const isDoubted = !isOpen && isInDoubt(exchange, address)
  const isServer = equipmentAt(exchange, address) === 'server'
  const hasAnswered = memory.probes.isInUse(exchange, address)
  const is = useOf(isOpen, isKept, isDoubted)
  return {
    is,
    isUnsure: isUnsure(exchange),
    isOthersServer: isServer && !isLastHolder(exchange, address),
    // A server may have been given its address by hand since its last lease.
    needsProbe: isOpen ? isServer || isSuspect(exchange, address, hasAnswered) : isDoubted,
    hasAnswered,
    mayStillRun: is === 'in-doubt' && mayStillRun(exchange, address),
  }
}

function useOf(isOpen: boolean, isKept: boolean, isDoubted: boolean): Unleased['is'] {
  if (isOpen) return isKept ? 'spare' : 'free'
  if (isKept) return 'kept'
  return isDoubted ? 'in-doubt' : 'taken'
}

/** For a free address. */
function isSuspect(exchange: Exchange, address: number, hasAnswered: boolean): boolean {
  if (!isProbed(exchange)) return false
  return hasAnswered || isUnsure(exchange) || !isFormerAddress(exchange, address)
}

/** A probe that has ended, and whether a device had answered at its address before. */
export type EndedProbe = { readonly result: ProbeResult; readonly hadAnswered: boolean }

/** @param exchange as it is after the probe */
export function probeCaseOf(
  probes: Pick<Probes, 'isInUse' | 'hasOtherMac' | 'foundClient'>,
  exchange: Exchange,
  address: number,
  { result, hadAnswered }: EndedProbe,
): ProbeCase {
  // If the address was given away meanwhile, the ledger knows better than the probe.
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
