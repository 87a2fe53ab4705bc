// What a node's DHCP server did with a packet, and why.
import type { MemberDhcp } from '../ledger/index.js'
import { type Access, AS_IT_IS } from './access.js'

export type DhcpDecision = {
  /** Cluster time. */
  readonly timeMs: number
  readonly mac: string
  /** The relay's address; null on the node's own wire. */
  readonly relay: string | null
  /** The network whose scope served it; null if there was none. */
  readonly networkId: number | null
  readonly message: 'discover' | 'request' | 'decline' | 'release' | 'inform'
  /** null is silence. */
  readonly answer: 'offer' | 'ack' | 'nak' | null
  /** The address that was asked for or given. */
  readonly ip: string | null
  /** A code for programs, such as `range-full`. */
  readonly reason: string
  /** The same as a sentence. It names nothing outside `networkId`. */
  readonly sentence: string
}

/** null means any. */
export type DecisionQuestion = {
  readonly mac: string | null
  readonly networkIds: readonly number[] | null
  readonly limit: number
}

export type GatheredDecisions = {
  /** Newest first. */
  readonly decisions: readonly (DhcpDecision & { readonly nodeId: number })[]
  readonly unreachableNodeIds: readonly number[]
}

/** What only the DHCP servers themselves know. */
export type DhcpDesk = {
  /** Of this node, now; null if it serves no DHCP. */
  wires(): MemberDhcp | null
  /** Whether this node has a link to that member. */
  isLinked(nodeId: number): boolean
  /** Of this node, since it started. */
  unprobedOffers(networkId: number): number
  /** The newest decisions of each node that answers in time, by its id. */
  ask(
    nodeIds: readonly number[],
    question: DecisionQuestion,
    timeoutMs: number,
  ): Promise<ReadonlyMap<number, readonly DhcpDecision[]>>
}

const ANSWER_TIMEOUT_MS = 1500

/** The decisions that the actor may see: one without a network only if nothing is hidden. Call `read` first. */
export async function gatherDecisions(
  access: Access,
  question: DecisionQuestion,
): Promise<GatheredDecisions> {
  const { service } = access
  const nodeIds = service.cluster.addressBook().map(({ nodeId }) => nodeId)
  // Each node selects, so that hidden decisions do not use up the limit.
  const networkIds = question.networkIds ?? access.sight?.networkIds() ?? null
  const timeoutMs = Math.min(access.timeoutMs, ANSWER_TIMEOUT_MS)
  const answers = await service.internal.dhcp?.ask(nodeIds, { ...question, networkIds }, timeoutMs)
  // Grants may have changed meanwhile.
  const { reads } = await access.read(AS_IT_IS)
  const isShown = ({ networkId }: DhcpDecision) =>
    access.sight === null || (networkId !== null && reads.network(networkId) !== null)
  const decisions = [...(answers ?? [])]
    .flatMap(([nodeId, own]) => own.filter(isShown).map(decision => ({ ...decision, nodeId })))
    .sort((a, b) => b.timeMs - a.timeMs)
    .slice(0, question.limit)
  return { decisions, unreachableNodeIds: nodeIds.filter(id => answers?.has(id) === false) }
}
