// Handles a REQUEST by performing the step that `decideRequest` chooses. The ACK is sent only after its lease or
// promise has been committed to the Raft log and applied.
import { type Allocation, type Command, dhcpOf, formatIpv4 } from '../../ledger/index.js'
import type { Reason } from '../diagnostics/reasons.js'
import { decideRequest, type ProbeCase } from './decide-request.js'
import type { Parts } from './discover.js'
import {
  claimAt,
  type Exchange,
  equipmentAt,
  grant,
  hasPlainKey,
  mustMove,
  nak,
  ownAllocationOf,
  secondsFor,
  type Verdict,
} from './exchange.js'
import { isInRange } from './offers.js'
import {
  addressCaseOf,
  askedAddress,
  probeCaseOf,
  requesterOf,
  takesOffer,
} from './request-cases.js'
import { hostnameOf, isFirmware } from './settings.js'
import { isUnsure } from './unconfirmed-addresses.js'

export function answerRequest(parts: Parts, exchange: Exchange): Verdict | Promise<Verdict> {
  const { request, client, nowMs } = exchange
  const address = askedAddress(request)
  // The address is recorded as offered even if the client chose another node, because that node's lease may not have
  // been applied here when the next client asks.
  if (takesOffer(request) && isInRange(exchange, address))
    parts.offers.put(exchange, client.key, address, nowMs)
  return decideAndAct(parts, exchange, address, 'not-made')
}

function decideAndAct(
  parts: Parts,
  exchange: Exchange,
  address: number,
  probe: ProbeCase,
): Verdict | Promise<Verdict> {
  const known = addressCaseOf(parts, exchange, address)
  const step = decideRequest(requesterOf(exchange, address), known, probe)
  switch (step.type) {
    case 'lease':
      return lease(parts, exchange, address, step.reason)
    case 'promise':
      return promise(parts, exchange, step.own)
    case 'probe':
      return probeFirst(parts, exchange, address)
    case 'nak':
      return nak(step.reason)
    case 'nak-and-probe-again':
      parts.probes.probeAgain(exchange, address)
      parts.offers.put(exchange, exchange.client.key, address, exchange.nowMs)
      return nak(step.reason)
    case 'silence':
      if (step.reason === 'other-server') parts.probes.noteChosen(exchange, address)
      return { reason: step.reason }
  }
}

async function probeFirst(parts: Parts, before: Exchange, address: number): Promise<Verdict> {
  const { probes, commands } = parts
  const hadAnswered = probes.isInUse(before, address)
  const result = await probes.check(before, address)
  const exchange = commands.refreshExchange(before)
  if (exchange === null) return { reason: 'no-scope' }
  const probe = probeCaseOf(probes, exchange, address, { result, hadAnswered })
  return decideAndAct(parts, exchange, address, probe)
}

/** Acknowledges a static address, after recording in the ledger for how long the client may use it. */
function promise(parts: Parts, exchange: Exchange, own: Allocation): Verdict | Promise<Verdict> {
  const [address, seconds] = [Number(own.first), secondsFor(exchange, own)]
  if (seconds < 1) return grant(exchange, { type: 'ack', reason: 'static', address, own })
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
  const clientFlags = {
    ...(isOwn && { isOwn }),
    ...(isPxe && { isPxe }),
  }
  const ruleFields = exchange.ruling && {
    seconds: scope.leaseSeconds,
    ...(reason !== 'own-lease' && mustMove(exchange) && { isMoving: true }),
  }
  const command = {
    type: 'dhcp.lease',
    ...asked,
    ...client,
    ...clientFlags,
    ...ruleFields,
  } as const
  const hints = isHinted && { own: ownAllocationOf(exchange), there: claimAt(exchange, address) }
  const verdict = await acknowledge(parts, exchange, command, {
    reason,
    secondsMax: scope.leaseSeconds,
  })
  if (hints && verdict.reply?.type === 'ack') parts.spares.pass(exchange, address, hints)
  return verdict
}

/** Submits the command, and turns its outcome into an ACK, a NAK or no reply. */
async function acknowledge(
  { commands, probes }: Parts,
  exchange: Exchange,
  command: Command<'dhcp.lease' | 'dhcp.promise'>,
  terms: { readonly reason: Reason; readonly secondsMax: number },
): Promise<Verdict> {
  const outcome = await commands.submit(exchange, command)
  if (typeof outcome === 'string') return { reason: outcome }
  // The scope may have changed while the command was in progress. If it was disabled, nothing is sent, because a NAK
  // would make the client give up an address that it was promised.
  const after = commands.refreshExchange(exchange)
  if (after === null) return { reason: 'no-scope' }
  if (!outcome.ok) return nak('refused')
  if (outcome.result.type !== 'allocation') return { reason: 'failed' }
  const own = outcome.result.allocation
  probes.noteAcknowledged(after, Number(own.first))
  // If the command has no lease time, the ledger used the scope's, which may have been lowered meanwhile.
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
