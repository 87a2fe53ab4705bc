// REQUEST: whether a client may have the address that it asks for. An ACK goes out only when the log has it.
import { type Allocation, type Command, formatIpv4, isDhcpLease } from '../ledger/index.js'
import { isFormerAddress, type Parts } from './discover.js'
import {
  claimAt,
  type Exchange,
  endedAt,
  grant,
  hasPromises,
  isEquipment,
  isHeldForClient,
  leaseAt,
  nak,
  ownOf,
  secondsFor,
  servingAt,
  type Verdict,
} from './exchange.js'
import { isFree, isInRange, seenWith } from './offers.js'
import { isUnsure } from './probes.js'
import type { Reason } from './reasons.js'
import { hostnameOf } from './settings.js'

export function answerRequest(parts: Parts, exchange: Exchange): Verdict | Promise<Verdict> {
  const { request, arrival, client, nowMs } = exchange
  const { ciaddr, requested, serverId } = request
  if (serverId === 0 || requested === 0)
    return ciaddr || requested
      ? decide(parts, exchange, ciaddr || requested)
      : { reason: 'damaged' }
  // Also if it chose another node, whose command we may not have seen when the next client asks.
  if (isInRange(exchange, requested)) parts.offers.put(exchange, client.key, requested, nowMs)
  if (serverId === arrival.local) return decide(parts, exchange, requested)
  parts.probes.noteChosen(exchange, requested)
  return { reason: 'other-server' }
}

function decide(
  parts: Parts,
  exchange: Exchange,
  address: number,
  isChecked = false,
): Verdict | Promise<Verdict> {
  const { reads, network, client } = exchange
  if (servingAt(reads, address)?.id !== network.id) return nak('wrong-network')
  const own = ownOf(exchange)
  if (own !== null && Number(own.first) !== address) return nak('has-another')
  if (own !== null && !isDhcpLease(own)) return promise(parts, exchange, own)
  if (!isInRange(exchange, address)) return refuseOutside(exchange, address)
  if (isEquipment(exchange, address)) return nak('equipment')
  if (own !== null) return lease(parts, exchange, address, 'own-lease')
  if (isFree(exchange, address))
    return isChecked || !needsProbe(parts, exchange, address)
      ? lease(parts, exchange, address, 'free')
      : probeFirst(parts, exchange, address)
  return isHeldForClient(exchange, address) || seenWith(exchange, client.mac).includes(address)
    ? lease(parts, exchange, address, 'former-address')
    : nak('taken')
}

/** Of an address that the ledger does not know for any client, nothing is said: it may be another server's to give. */
function refuseOutside(exchange: Exchange, address: number): Verdict {
  const { reads, client, nowMs } = exchange
  if (leaseAt(exchange, address) !== null) return nak('left-range')
  const claim = claimAt(exchange, address)
  const promises = claim === null ? [] : reads.plan.promisesOf(claim, nowMs)
  if (promises.some(({ mac }) => mac === client.mac)) return nak('static-ended')
  if (promises.length > 0 || (claim?.details?.mac && !claim.details.shared))
    return nak(claim?.details?.mac === client.mac ? 'static-ended' : 'taken')
  // A forced release leaves no hold. After its lease time, the client can have it only from another server.
  const ended = endedAt(exchange, address)
  const isRecent = (ended?.releasedMs ?? 0) + exchange.scope.leaseSeconds * 1000 > nowMs
  return isRecent && ended?.details?.mac === client.mac
    ? nak('static-ended')
    : { reason: 'not-ours' }
}

/** A client that renews has the address already, and would answer the probe itself. */
function needsProbe({ probes }: Parts, exchange: Exchange, address: number): boolean {
  if (exchange.request.ciaddr === address || !probes.isWanted(exchange)) return false
  return (
    probes.isInUse(exchange, address) || isUnsure(exchange) || !isFormerAddress(exchange, address)
  )
}

/** All nodes decide the REQUEST of a client that restarts, so each looks for itself. */
async function probeFirst(parts: Parts, before: Exchange, address: number): Promise<Verdict> {
  const { probes, commands } = parts
  const isSelecting = before.request.serverId !== 0
  const wasInUse = probes.isInUse(before, address)
  if (wasInUse && isSelecting) return nak('in-use')
  const result = await probes.check(before, address)
  const exchange = commands.look(before)
  if (exchange === null) return { reason: 'no-scope' }
  if (!isFree(exchange, address)) return decide(parts, exchange, address, true)
  const isSure = !isUnsure(exchange)
  if (isSelecting && !isSure && result === 'impossible') return { reason: 'unsure' }
  if (isSelecting && !isSure && result === 'busy') return { reason: 'probes-busy' }
  // Behind a relay an answer has no MAC, and may be that of the restarting client itself.
  const isStranger = isSelecting || (wasInUse && isSure) || probes.hasOtherMac(exchange, address)
  if (isStranger && (result === 'in-use' || probes.isInUse(exchange, address))) return nak('in-use')
  return decide(parts, exchange, address, true)
}

function promise(parts: Parts, exchange: Exchange, own: Allocation): Verdict | Promise<Verdict> {
  const [address, seconds] = [Number(own.first), secondsFor(exchange, own)]
  if (seconds < 1 || !hasPromises(exchange))
    return grant(exchange, { type: 'ack', reason: 'static', address, own })
  const command = { type: 'dhcp.promise', id: own.id, ...exchange.client, seconds } as const
  return acknowledge(parts, exchange, command, { reason: 'static', secondsMax: seconds })
}

function lease(
  parts: Parts,
  exchange: Exchange,
  address: number,
  reason: Reason,
): Promise<Verdict> {
  const { request, network, client, scope } = exchange
  const asked = { networkId: network.id, ip: formatIpv4(address), hostname: hostnameOf(request) }
  const command = { type: 'dhcp.lease', ...asked, ...client } as const
  return acknowledge(parts, exchange, command, { reason, secondsMax: scope.leaseSeconds })
}

async function acknowledge(
  { commands, probes }: Parts,
  exchange: Exchange,
  command: Command<'dhcp.lease' | 'dhcp.promise'>,
  terms: { readonly reason: Reason; readonly secondsMax: number },
): Promise<Verdict> {
  const outcome = await commands.submit(exchange, command)
  if (typeof outcome === 'string') return { reason: outcome }
  if (!outcome.ok) return nak('refused')
  if (outcome.result.type !== 'allocation') return { reason: 'failed' }
  // The lease time may have been changed meanwhile, before the command or after it.
  const after = commands.look(exchange)
  if (after === null) return { reason: 'no-scope' }
  const own = outcome.result.allocation
  probes.noteTaken(after, Number(own.first))
  return grant(after, { type: 'ack', address: Number(own.first), own, ...terms })
}
