// REQUEST: whether a client may have the address that it asks for. An ACK goes out only when the log has it.
import {
  type Allocation,
  type Command,
  dhcpOf,
  formatIpv4,
  hasMac,
  isDhcpLease,
  isDhcpOn,
} from '../ledger/index.js'
import { isKeptFor, isLastHolder } from './decide-offer.js'
import type { Parts } from './discover.js'
import { isInDoubt, isOnlyHint, isProbed, isUnsure, mayStillRun } from './doubts.js'
import {
  claimAt,
  type Exchange,
  endedAt,
  equipmentAt,
  grant,
  hasPlainKey,
  hasPromises,
  isDenied,
  isElsewhereOnWire,
  isFormerAddress,
  isRuledOut,
  knowsHints,
  leaseAt,
  leaseSecondsOf,
  mustMove,
  nak,
  namesUs,
  ownOf,
  secondsFor,
  servingAt,
  type Verdict,
} from './exchange.js'
import { isFree, isInRange } from './offers.js'
import type { ProbeResult } from './probes.js'
import type { Reason } from './reasons.js'
import { hostnameOf, isFirmware } from './settings.js'

export function answerRequest(parts: Parts, exchange: Exchange): Verdict | Promise<Verdict> {
  const { request, client, nowMs } = exchange
  const { ciaddr, requested, serverId } = request
  if (serverId === 0 || requested === 0)
    return ciaddr || requested
      ? decide(parts, exchange, ciaddr || requested)
      : { reason: 'damaged' }
  // Also if it chose another node, whose command we may not have seen when the next client asks.
  if (isInRange(exchange, requested)) parts.offers.put(exchange, client.key, requested, nowMs)
  if (namesUs(exchange)) return decide(parts, exchange, requested)
  parts.probes.noteChosen(exchange, requested)
  return { reason: 'other-server' }
}

/** @param probed the result of the probe, once it is made */
function decide(
  parts: Parts,
  exchange: Exchange,
  address: number,
  probed: ProbeResult | null = null,
): Verdict | Promise<Verdict> {
  const { reads, network } = exchange
  if (servingAt(reads, address)?.id !== network.id) return refuseElsewhere(exchange, address)
  if (isDenied(exchange)) return refuseDenied(exchange, address)
  const recorded = ownOf(exchange)
  // A system that renews another address does not need what its firmware has leased.
  const isLeftOver =
    recorded?.details?.isPxe && exchange.request.ciaddr !== 0 && Number(recorded.first) !== address
  const own = isLeftOver || isOnlyHint(exchange, recorded) ? null : recorded
  if (own !== null && Number(own.first) !== address) return nak('has-another')
  if (own !== null && !isDhcpLease(own)) return promise(parts, exchange, own)
  if (isRuledOut(exchange, address)) return nak('not-its-range')
  if (!isInRange(exchange, address)) return refuseOutside(exchange, address)
  if (equipmentAt(exchange, address) === 'barred') return nak('equipment')
  return own === null
    ? decideUnleased(parts, exchange, address, probed)
    : lease(parts, exchange, address, 'own-lease')
}

/** For an address of a range that is not the client's lease, or only by a hint. */
function decideUnleased(
  parts: Parts,
  exchange: Exchange,
  address: number,
  probed: ProbeResult | null,
): Verdict | Promise<Verdict> {
  const { ciaddr, serverId } = exchange.request
  const isRenewing = ciaddr === address
  const isSelecting = !isRenewing && serverId !== 0
  const [isOpen, isSure] = [isFree(exchange, address), !isUnsure(exchange)]
  const isKept = isKeptFor(parts, exchange, address)
  const isDoubted = !isOpen && isInDoubt(exchange, address)
  const isOthersServer =
    equipmentAt(exchange, address) === 'server' && !isLastHolder(exchange, address)
  if (isOthersServer && (isSure || isSelecting)) return nak('equipment')
  const isOthers = !isOpen && !isKept
  if (isOthers && !(isDoubted && (isRenewing || (!isSure && !isSelecting)))) return nak('taken')
  const reason = isOthers ? 'still-used' : isOpen ? 'free' : 'former-address'
  // A client that renews has the address already, and would answer the probe itself.
  if (isRenewing || !(isDoubted || (isOpen && needsProbe(parts, exchange, address))))
    return lease(parts, exchange, address, reason)
  if (probed === null) return probeFirst(parts, exchange, address)
  if (!isSure && probed === 'busy') return { reason: 'probes-busy' }
  if (probed === 'impossible' && (isOthers || isOthersServer)) return nak('taken')
  if (probed === 'impossible' && !isSure && isSelecting && !isKept) return { reason: 'unsure' }
  // The client of the hint may only be asleep.
  if (isOthers && mayStillRun(exchange, address) && !parts.probes.foundClient(exchange, address))
    return nak('taken')
  return lease(parts, exchange, address, reason)
}

/** On a shared wire, the address may be right for a network that another server has, or whose scope is switched off. */
function refuseElsewhere(exchange: Exchange, address: number): Verdict {
  if (!isElsewhereOnWire(exchange, address)) return nak('wrong-network')
  const there = servingAt(exchange.reads, address)
  return there !== null && isDhcpOn(there) ? nak('has-another') : { reason: 'not-ours' }
}

/** It must give up an address of ours, but may have its own from another server. */
function refuseDenied(exchange: Exchange, address: number): Verdict {
  const isOurs = isRuledOut(exchange, address) || ownOf(exchange)?.first === BigInt(address)
  return isOurs ? nak('denied') : { reason: 'denied' }
}

/** Of an address that the ledger does not know for any client, nothing is said: it may be another server's to give. */
function refuseOutside(exchange: Exchange, address: number): Verdict {
  const { reads, client, nowMs } = exchange
  if (leaseAt(exchange, address) !== null) return nak('left-range')
  const claim = claimAt(exchange, address)
  if (isOnlyHint(exchange, claim)) return { reason: 'not-ours' }
  const promises = claim === null ? [] : reads.plan.promisesOf(claim, nowMs)
  if (promises.some(({ mac }) => mac === client.mac)) return nak('static-ended')
  if (promises.length > 0 || (claim?.details?.mac && !claim.details.shared))
    return nak(claim && hasMac(claim, client.mac) ? 'static-ended' : 'taken')
  // A forced release leaves no hold. After its lease time, the client can have it only from another server.
  const ended = endedAt(exchange, address)
  const isRecent = (ended?.releasedMs ?? 0) + leaseSecondsOf(exchange.scope, ended) * 1000 > nowMs
  return isRecent && ended && hasMac(ended, client.mac)
    ? nak('static-ended')
    : { reason: 'not-ours' }
}

/** For a free address. A server may have been given its address by hand since its last lease. */
function needsProbe({ probes }: Parts, exchange: Exchange, address: number): boolean {
  if (equipmentAt(exchange, address) === 'server') return true
  if (!isProbed(exchange)) return false
  return (
    probes.isInUse(exchange, address) || isUnsure(exchange) || !isFormerAddress(exchange, address)
  )
}

/** All nodes decide the REQUEST of a client that restarts, so each looks for itself. */
async function probeFirst(parts: Parts, before: Exchange, address: number): Promise<Verdict> {
  const { probes, commands, offers } = parts
  // Where a relay stands in for the server, all nodes decide, and another may have acknowledged it already.
  const isSelecting = before.request.serverId === before.arrival.local
  const wasInUse = probes.isInUse(before, address)
  if (wasInUse && isSelecting) return nak('in-use')
  const result = await probes.check(before, address)
  const exchange = commands.look(before)
  if (exchange === null) return { reason: 'no-scope' }
  const isUndecided = isFree(exchange, address) || isInDoubt(exchange, address)
  if (!isUndecided || (result !== 'in-use' && !probes.isInUse(exchange, address)))
    return decide(parts, exchange, address, result)
  if (isSelecting || probes.hasOtherMac(exchange, address)) return nak('in-use')
  // Behind a relay an answer has no MAC, and may be that of the restarting client itself.
  if (!isUnsure(exchange) && equipmentAt(exchange, address) === null)
    return wasInUse ? nak('in-use') : decide(parts, exchange, address, result)
  // Here another device is likely. If it was the client, it lets go now, and its DISCOVER finds the address silent.
  probes.probeAgain(exchange, address)
  offers.put(exchange, exchange.client.key, address, exchange.nowMs)
  return nak('in-use')
}

function promise(parts: Parts, exchange: Exchange, own: Allocation): Verdict | Promise<Verdict> {
  const [address, seconds] = [Number(own.first), secondsFor(exchange, own)]
  if (seconds < 1 || !hasPromises(exchange))
    return grant(exchange, { type: 'ack', reason: 'static', address, own })
  const command = { type: 'dhcp.promise', id: own.id, ...exchange.client, seconds } as const
  return acknowledge(parts, exchange, command, { reason: 'static', secondsMax: seconds })
}

async function lease(
  parts: Parts,
  exchange: Exchange,
  address: number,
  reason: Reason,
): Promise<Verdict> {
  const { request, network, client, scope } = exchange
  const asked = { networkId: network.id, ip: formatIpv4(address), hostname: hostnameOf(request) }
  const isHinted = reason !== 'own-lease' && isUnsure(exchange)
  const isOwn =
    reason === 'still-used' ||
    equipmentAt(exchange, address) === 'server' ||
    (isHinted && request.ciaddr === address)
  const isPxe = isFirmware(request) && hasPlainKey(exchange)
  const facts = knowsHints(exchange) && { ...(isOwn && { isOwn }), ...(isPxe && { isPxe }) }
  const ruled = exchange.ruling && {
    seconds: scope.leaseSeconds,
    ...(reason !== 'own-lease' && mustMove(exchange) && { isMoving: true }),
  }
  const command = { type: 'dhcp.lease', ...asked, ...client, ...facts, ...ruled } as const
  const hints = isHinted && { own: ownOf(exchange), there: claimAt(exchange, address) }
  const verdict = await acknowledge(parts, exchange, command, {
    reason,
    secondsMax: scope.leaseSeconds,
  })
  if (hints && verdict.reply?.type === 'ack') parts.spares.pass(exchange, address, hints)
  return verdict
}

async function acknowledge(
  { commands, probes }: Parts,
  exchange: Exchange,
  command: Command<'dhcp.lease' | 'dhcp.promise'>,
  terms: { readonly reason: Reason; readonly secondsMax: number },
): Promise<Verdict> {
  const outcome = await commands.submit(exchange, command)
  if (typeof outcome === 'string') return { reason: outcome }
  // The scope may have changed meanwhile. If it was switched off, a NAK would take from the client what it was promised.
  const after = commands.look(exchange)
  if (after === null) return { reason: 'no-scope' }
  if (!outcome.ok) return nak('refused')
  if (outcome.result.type !== 'allocation') return { reason: 'failed' }
  const own = outcome.result.allocation
  probes.noteAcknowledged(after, Number(own.first))
  // Without a time in the command, the ledger took the scope's, which may have been lowered meanwhile.
  const recorded = command.seconds ?? dhcpOf(after.network)?.leaseSeconds ?? 0
  const secondsMax = Math.min(terms.secondsMax, recorded)
  return grant(after, {
    type: 'ack',
    address: Number(own.first),
    own,
    reason: terms.reason,
    secondsMax,
  })
}
