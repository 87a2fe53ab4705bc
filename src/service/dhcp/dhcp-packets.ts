// Finds the decisions that are about one packet, as every node that hears it decides it, and the one that tells most.
import type { DhcpDecision } from './dhcp-decisions.js'

export type NodeDecision = DhcpDecision & { readonly nodeId: number }

export type HeardPacket = {
  /** Oldest first. */
  readonly decisions: readonly NodeDecision[]
  readonly telling: NodeDecision
  /** What the client was refused with, or why it got no answer. null if it has no reason to complain. */
  readonly failure: NodeDecision | null
}

/** A node may decide so much later than another: it waits for a read, then for a probe or a command. */
export const PACKET_SPREAD_MS = 10_000
/** Of one client's packets, so many are tried for a decision. It keeps a flood from costing its square. */
const CANDIDATES_MAX = 32

/** As far as one node can tell: another may have answered. */
export function mayHaveFailed({ message, answer, reason }: DhcpDecision): boolean {
  if (answer !== null) return answer === 'nak'
  if (message === 'release' || message === 'decline') return false
  return reason !== 'other-server' && reason !== 'not-a-request'
}

/** @returns oldest first */
export function packetsOf(decisions: readonly NodeDecision[]): HeardPacket[] {
  const groups = new Map<string, NodeDecision[][]>()
  const inOrder: NodeDecision[][] = []
  const sorted = decisions.toSorted((a, b) => a.timeMs - b.timeMs)
  for (const decision of sorted) {
    const key = `${decision.mac} ${decision.message}`
    const earlier = groups.get(key) ?? []
    const group = earlier.slice(-CANDIDATES_MAX).findLast(group => belongsTo(group, decision))
    if (group === undefined) {
      const first = [decision]
      earlier.push(first)
      inOrder.push(first)
    } else group.push(decision)
    groups.set(key, earlier)
  }
  const repeats = answeredRepeats(sorted)
  return inOrder.map(group => {
    const packet = judge(group, groups.get(`${group[0]?.mac} request`) ?? [])
    return repeats.has(packet.telling) ? { ...packet, failure: null } : packet
  })
}

/**
 * A client that asks again while its lease is being recorded gets one ACK for both packets.
 * @param decisions oldest first
 */
function answeredRepeats(decisions: readonly NodeDecision[]): Set<NodeDecision> {
  const repeats = new Set<NodeDecision>()
  const nextAckMs = new Map<string, number>()
  for (const decision of decisions.toReversed()) {
    const { mac, ip, message, answer, reason, timeMs } = decision
    const key = `${mac} ${message} ${ip}`
    if (answer === 'ack') nextAckMs.set(key, timeMs)
    if (reason === 'busy' && (nextAckMs.get(key) ?? Infinity) - timeMs <= PACKET_SPREAD_MS)
      repeats.add(decision)
  }
  return repeats
}

/** What a node hears twice by the same way, the client has sent twice. */
function belongsTo(group: readonly NodeDecision[], decision: NodeDecision): boolean {
  const { timeMs, nodeId, relay, packetId } = decision
  return group.every(
    other =>
      timeMs - other.timeMs <= PACKET_SPREAD_MS &&
      (packetId === undefined || other.packetId === undefined || packetId === other.packetId) &&
      (other.nodeId !== nodeId || other.relay !== relay || other.wire !== decision.wire),
  )
}

/** @param requests the same client's */
function judge(decisions: NodeDecision[], requests: readonly NodeDecision[][]): HeardPacket {
  const telling = mostTelling(decisions) as NodeDecision
  if (telling.answer !== 'offer' || telling.wire === undefined)
    return { decisions, telling, failure: mayHaveFailed(telling) ? telling : null }
  // An offer on one wire is nothing to a client on another. Only its REQUEST shows that it got one.
  const isTaken = requests.some(
    ([first]) => Math.abs((first?.timeMs ?? 0) - telling.timeMs) <= PACKET_SPREAD_MS,
  )
  const offered = new Set(decisions.flatMap(one => (one.answer === null ? [] : [one.networkId])))
  const silent = decisions.filter(one => one.wire !== undefined && !offered.has(one.networkId))
  const failure = isTaken ? undefined : mostTelling(silent)
  if (failure === undefined) return { decisions, telling, failure: null }
  const sentence = `${telling.sentence} ${failure.sentence}`
  return { decisions, telling: { ...telling, sentence }, failure }
}

function mostTelling(decisions: readonly NodeDecision[]): NodeDecision | undefined {
  return decisions.toSorted((a, b) => weightOf(b) - weightOf(a))[0]
}

/** These say less of the client than of one node, or of a wire that the client is not on. The least telling is first. */
const LESSER_REASONS = [
  ...['no-interface', 'no-scope', 'wrong-network', 'scope-off'],
  ...['other-server', 'nothing-to-end', 'late'],
  ...['starting', 'not-in-service', 'unknown-relay', 'too-often', 'overloaded', 'no-majority'],
  'busy',
]

function weightOf(decision: DhcpDecision): number {
  const { answer, reason } = decision
  const usual = LESSER_REASONS.length
  if (answer === null)
    return LESSER_REASONS.includes(reason) ? LESSER_REASONS.indexOf(reason) : usual
  if (answer !== 'nak') return usual + 2
  // A client that gets both an ACK and a NAK may obey the NAK.
  if (reason !== 'wrong-network') return usual + 3
  // The other wires refuse an address that is right on one.
  return decision.wire === undefined ? usual + 1 : LESSER_REASONS.indexOf(reason)
}
