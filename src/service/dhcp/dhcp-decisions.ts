// What a node's DHCP server did with a packet, and why.

import type { MemberDhcp } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { peerTimeoutMs } from '../cluster/peer-timeout.js'
import { LOCAL_READ } from '../consistency.js'
import type { ExplainedOffer, SupposedClient, SupposedState } from './dhcp-explanation.js'
import { mayHaveFailed, type NodeDecision, PACKET_SPREAD_MS, packetsOf } from './dhcp-packets.js'

/** Stands for the MAC of a packet that has none that can be read. */
export const NO_MAC = '00:00:00:00:00:00'

export type DhcpDecision = {
  /** Cluster time. */
  readonly timeMs: number
  readonly mac: string
  /** The relay's address; null on the node's own wire. */
  readonly relay: string | null
  /** The network whose scope served it; null if there was none. */
  readonly networkId: number | null
  readonly message: 'discover' | 'request' | 'decline' | 'release' | 'inform' | 'bootp' | 'unknown'
  /** null is silence. */
  readonly answer: 'offer' | 'ack' | 'nak' | null
  /** The address that was asked for or given. */
  readonly ip: string | null
  /** A code for programs, such as `range-full`. */
  readonly reason: string
  /** The same as a sentence. It names nothing outside `networkId`. */
  readonly sentence: string
  /** As `plainHostname` gives it. */
  readonly hostname?: string | null
  /** The same on every node that heard the packet. A client may repeat it. */
  readonly packetId?: number
  /** The code of the option that is malformed. */
  readonly option?: number
  /** The names of the rules that matched, and of the one that decided its ranges or denied it. */
  readonly rules?: readonly string[]
  readonly rule?: string
  /** The interface that it supposes: a node with several cannot tell by which a broadcast came. */
  readonly wire?: string
}

/** What a node is asked. null means any. */
export type DecisionQuestion = {
  readonly mac: string | null
  readonly networkIds: readonly number[] | null
  readonly limit: number
  readonly macs?: readonly string[]
  readonly hostname?: string
  /** Those that are failures unless another node has answered. */
  readonly onlyFailures?: boolean
}

/** What a caller asks. null means any. */
export type DecisionQuery = Pick<DecisionQuestion, 'mac' | 'networkIds' | 'limit'> & {
  readonly hostname: string | null
  readonly onlyFailures: boolean
  readonly per: 'node' | 'packet'
}

type DecisionRow = NodeDecision & {
  readonly hostname: string | null
  /** All that heard the packet. */
  readonly nodeIds: readonly number[]
}

export type GatheredDecisions = {
  /** Newest first. */
  readonly decisions: readonly DecisionRow[]
  readonly unreachableNodeIds: readonly number[]
  /** Says nothing of whether something was hidden. */
  readonly isConfined: boolean
}

/** What only the DHCP servers themselves know. */
export type DhcpDesk = {
  /** Of this node, now; null if it serves no DHCP. */
  wires(): MemberDhcp | null
  /** Whether this node has a link to that member. */
  isLinked(nodeId: number): boolean
  /** Of this node, since it started. */
  unprobedOffers(networkId: number): number
  /** Decides as this node's server does, with what that remembers. A node without one remembers nothing. */
  explain(client: SupposedClient, state: SupposedState): ExplainedOffer
  /** The newest decisions of each node that answers in time, by its id. */
  ask(
    nodeIds: readonly number[],
    question: DecisionQuestion,
    timeoutMs: number,
  ): Promise<ReadonlyMap<number, readonly DhcpDecision[]>>
}

const ANSWER_TIMEOUT_MS = 1500
/** About what one decision takes on a link of 2 Mbit/s. */
const DECISION_TRANSFER_MS = 1
/** How many decisions a node is asked for: at first, and if those do not make enough rows. */
const DEPTH = { perRow: 4, min: 200, max: 15_000 }

/** The decisions that the actor may see: one without a network only if nothing is hidden. Call `read` first. */
export async function gatherDecisions(
  access: Access,
  query: DecisionQuery,
): Promise<GatheredDecisions> {
  const { cluster, nodeView } = access.service
  // A non-voter that serves no DHCP has no decisions, so its slow link or its absence must not affect the answer.
  const idleIds = (nodeView.reads.cluster()?.members ?? [])
    .filter(({ nonVoting, dhcp }) => nonVoting && !dhcp)
    .map(({ nodeId }) => nodeId)
  const nodeIds = cluster
    .addressBook()
    .map(({ nodeId }) => nodeId)
    .filter(id => !idleIds.includes(id))
  const survey = new Survey(access, nodeIds, query)
  let rows = await survey.rows(Math.max(DEPTH.min, DEPTH.perRow * query.limit))
  if (rows.length < query.limit && survey.isCutShort) rows = await survey.rows(DEPTH.max)
  return {
    decisions: rows.slice(0, query.limit),
    unreachableNodeIds: nodeIds.filter(id => survey.silentIds.has(id)),
    isConfined: access.visibility !== null,
  }
}

/** The questions to the nodes that one query needs. */
class Survey {
  /** They are not waited for a second time. */
  readonly silentIds = new Set<number>()
  /** Some node has more decisions up to this time than it was asked for. */
  #horizonMs = -Infinity

  constructor(
    private readonly access: Access,
    private readonly nodeIds: readonly number[],
    private readonly query: DecisionQuery,
  ) {}

  get isCutShort(): boolean {
    return this.#horizonMs > -Infinity
  }

  /** Newest first. */
  async rows(depth: number): Promise<DecisionRow[]> {
    const { query } = this
    this.#horizonMs = -Infinity
    const macs = await this.#clients(depth)
    if (macs?.length === 0) return []
    const decisions = await this.#ask({ mac: null, ...(macs && { macs }), limit: depth })
    // Beyond the horizon, the decision of the node that answered may be missing.
    const marginMs = query.onlyFailures ? PACKET_SPREAD_MS : 0
    const sinceMs = depth < DEPTH.max ? this.#horizonMs + marginMs : -Infinity
    return rowsOf(decisions, query).filter(({ timeMs }) => timeMs > sinceMs)
  }

  /**
   * One node's decisions do not tell whether another answered, and not every packet has the client's name. So a filter
   * only finds the clients, and then all their decisions are fetched. @returns null for all clients
   */
  async #clients(limit: number): Promise<string[] | null> {
    const { mac, hostname, onlyFailures } = this.query
    if (mac !== null) return [mac]
    if (hostname === null && !onlyFailures) return null
    const filter = hostname === null ? { onlyFailures } : { hostname }
    const decisions = await this.#ask({ mac, ...filter, limit })
    return [...new Set(decisions.map(decision => decision.mac))]
  }

  async #ask(filter: Omit<DecisionQuestion, 'networkIds'>): Promise<NodeDecision[]> {
    const { access, silentIds } = this
    // Each node selects, so that hidden decisions do not use up the limit.
    const networkIds = this.query.networkIds ?? access.visibility?.networkIds() ?? null
    const question = { ...filter, networkIds }
    const asked = this.nodeIds.filter(id => !silentIds.has(id))
    const answerMs = ANSWER_TIMEOUT_MS + question.limit * DECISION_TRANSFER_MS
    const timeoutMs = Math.min(access.timeoutMs, peerTimeoutMs(access.service, answerMs))
    const answers = await access.service.internal.dhcp?.ask(asked, question, timeoutMs)
    for (const id of asked) if (answers?.has(id) === false) silentIds.add(id)
    for (const own of answers?.values() ?? [])
      this.#horizonMs = Math.max(this.#horizonMs, own[filter.limit - 1]?.timeMs ?? -Infinity)
    // Grants may have changed meanwhile.
    const { reads } = await access.read(LOCAL_READ)
    const isShown = ({ networkId }: DhcpDecision) =>
      access.visibility === null || (networkId !== null && reads.network(networkId) !== null)
    return [...(answers ?? [])].flatMap(([nodeId, own]) =>
      own.filter(isShown).map(one => ({ ...one, nodeId })),
    )
  }
}

export function matcherOf(question: DecisionQuestion): (decision: DhcpDecision) => boolean {
  const { mac, hostname, onlyFailures } = question
  const networks = question.networkIds && new Set<number | null>(question.networkIds)
  const macs = question.macs && new Set(question.macs)
  return decision =>
    (mac === null || decision.mac === mac) &&
    (macs?.has(decision.mac) ?? true) &&
    (networks?.has(decision.networkId) ?? true) &&
    (hostname === undefined || decision.hostname === hostname) &&
    (!onlyFailures || mayHaveFailed(decision))
}

/** Newest first. */
function rowsOf(decisions: readonly NodeDecision[], query: DecisionQuery): DecisionRow[] {
  const named = decisions.filter(one => one.hostname === query.hostname && one.mac !== NO_MAC)
  const namedMacs = new Set(named.map(({ mac }) => mac))
  // A packet without a name, such as a RELEASE, goes by the client's others.
  const isNamed = ({ hostname, mac }: DecisionRow) =>
    query.hostname === null ||
    (hostname === null ? namedMacs.has(mac) : hostname === query.hostname)
  // The sorts are stable, so decisions of one millisecond stay in the order in which a node made them.
  const rows = packetsOf(decisions.toReversed()).flatMap(packet => {
    const telling = query.onlyFailures ? packet.failure : packet.telling
    if (telling === null) return []
    const nodeIds = [...new Set(packet.decisions.map(one => one.nodeId))].sort((a, b) => a - b)
    const hostname = packet.decisions.find(one => one.hostname)?.hostname ?? null
    const shown = query.per === 'packet' ? [telling] : packet.decisions
    return shown.map(one => ({ ...one, hostname: one.hostname ?? hostname, nodeIds }))
  })
  return rows
    .filter(isNamed)
    .reverse()
    .sort((a, b) => b.timeMs - a.timeMs)
}

/** The first label in lower case. Anybody can send any bytes, so all that is no part of a host name becomes `?`. */
export function plainHostname(name: string): string {
  const [label = ''] = name.split('.', 1)
  return label.replace(/[^\w-]+/g, '?').toLowerCase()
}
