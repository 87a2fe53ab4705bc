// Lets any node collect host information (name, disk usage, clock) from the others over the peer links.
import { type Deferred, deferred, isCertificateEnd } from '../lib/index.js'
import {
  type Clock,
  linkStates,
  type NodeId,
  type PeerLinkHealth,
  type Raft,
} from '../raft/index.js'
import { type ForeignNode, foreignKinds, type RefusedCopy } from '../split-brain/index.js'
import { FRAME_LIST_MAX, isCount, packr, unpackFrame } from './frame-fields.js'
import type { MachineFacts, NodeFacts } from './types.js'

type FactsByNode = ReadonlyMap<NodeId, NodeFacts>
type PendingRequest = {
  readonly result: Deferred<FactsByNode>
  readonly sentMs: number
  readonly facts: Map<NodeId, NodeFacts>
  readonly awaitedNodes: Set<NodeId>
}

export type MemberFactsDependencies = {
  readonly raft: Pick<Raft, 'sendApplication'>
  readonly clock: Clock
  /** Describes this node's own machine. If omitted, every field is unknown. */
  readonly machine?: () => Promise<MachineFacts>
}

/** Frame types. Other modules use the lower numbers on the same links. */
const FACTS_REQUEST = 5
const FACTS_RESPONSE = 6
const NAME_CHARACTERS_MAX = 255
const UNKNOWN_MACHINE: MachineFacts = { name: null, diskUsedBytes: null, diskTotalBytes: null }

export class MemberFactsExchange {
  /** `sessionStart` counts this node's starts, so that responses to requests of an earlier run are ignored. */
  readonly #options: { readonly nodeId: NodeId; readonly sessionStart: number }
  readonly #dependencies: MemberFactsDependencies
  readonly #requests = new Map<number, PendingRequest>()
  #nextId = 1

  constructor(
    options: { readonly nodeId: NodeId; readonly sessionStart: number },
    dependencies: MemberFactsDependencies,
  ) {
    this.#options = options
    this.#dependencies = dependencies
  }

  /** Returns the facts of the nodes that answer in time. */
  async ask(nodeIds: readonly NodeId[], timeoutMs: number): Promise<FactsByNode> {
    const { nodeId, sessionStart } = this.#options
    const { raft, clock } = this.#dependencies
    const peerIds = nodeIds.filter(id => id !== nodeId)
    const result = deferred<FactsByNode>()
    const id = this.#nextId++
    const request = {
      result,
      sentMs: clock.wallMs(),
      facts: new Map<NodeId, NodeFacts>(),
      awaitedNodes: new Set(peerIds),
    }
    this.#requests.set(id, request)
    for (const peerId of peerIds)
      raft.sendApplication(peerId, packr.pack([FACTS_REQUEST, sessionStart, id, null]))
    const cancel = clock.after(timeoutMs, () => result.resolve(request.facts))
    const localFacts = await this.#readLocalFacts()
    if (nodeIds.includes(nodeId)) request.facts.set(nodeId, { ...localFacts, clockAheadMs: 0 })
    if (request.awaitedNodes.size === 0) result.resolve(request.facts)
    try {
      return await result.promise
    } finally {
      cancel()
      this.#requests.delete(id)
    }
  }

  /** @returns false if the frame is for another module */
  onFrame(from: NodeId, bytes: Uint8Array): boolean {
    const [type, sessionStart, id, body] = unpackFrame(bytes) ?? []
    if (
      (type !== FACTS_REQUEST && type !== FACTS_RESPONSE) ||
      !isCount(sessionStart) ||
      !isCount(id)
    )
      return false
    if (type === FACTS_REQUEST) void this.#respond(from, sessionStart, id)
    else if (sessionStart === this.#options.sessionStart) this.#onResponse(from, id, body)
    return true
  }

  async #respond(from: NodeId, sessionStart: number, id: number): Promise<void> {
    const { raft, clock } = this.#dependencies
    const {
      name,
      diskUsedBytes,
      diskTotalBytes,
      diskRoomBytes = null,
      certificateEndMs = null,
      isStateDamaged = false,
      foreignNodes = null,
      signIn = null,
      hasDiverged = false,
      keyLifeMs = null,
      certificateEnds = null,
      dnsWaiting = null,
      copies = null,
      heldSinceMs = null,
      tooOldIds = null,
      diskSlow = null,
      fsyncMs = null,
      priority = null,
      canServe = null,
      links = null,
      comparisonFailures = null,
      isHistoryDamaged = false,
    } = await this.#readLocalFacts()
    // New facts go at the end, where earlier releases ignore them.
    const body = [
      clock.wallMs(),
      name,
      diskUsedBytes,
      diskTotalBytes,
      diskRoomBytes,
      certificateEndMs,
      isStateDamaged,
      foreignNodes,
      signIn,
      hasDiverged,
      keyLifeMs,
      certificateEnds,
      dnsWaiting,
      copies,
      heldSinceMs,
      tooOldIds,
      diskSlow,
      fsyncMs,
      priority,
      canServe,
      links,
      comparisonFailures,
      isHistoryDamaged,
    ]
    raft.sendApplication(from, packr.pack([FACTS_RESPONSE, sessionStart, id, body]))
  }

  #onResponse(from: NodeId, id: number, body: unknown): void {
    const request = this.#requests.get(id)
    if (request === undefined || !request.awaitedNodes.delete(from) || !Array.isArray(body)) return
    const [
      wallMs,
      name,
      used,
      total,
      room,
      certificateEndMs,
      isStateDamaged,
      foreignNodes,
      signIn,
      hasDiverged,
      keyLifeMs,
      certificateEnds,
      dnsWaiting,
      copies,
      heldSinceMs,
      tooOldIds,
      diskSlow,
      fsyncMs,
      priority,
      canServe,
      links,
      comparisonFailures,
      isHistoryDamaged,
    ] = body as unknown[]
    if (!isCount(wallMs)) return
    // Assume the peer read its clock halfway through the round trip.
    const halfwayMs = (request.sentMs + this.#dependencies.clock.wallMs()) / 2
    request.facts.set(from, {
      name: typeof name === 'string' ? name.slice(0, NAME_CHARACTERS_MAX) : null,
      diskUsedBytes: isCount(used) ? used : null,
      diskTotalBytes: isCount(total) ? total : null,
      ...(isCount(room) && { diskRoomBytes: room }),
      ...(isCount(certificateEndMs) && { certificateEndMs }),
      ...(isStateDamaged === true && { isStateDamaged }),
      ...(isListOf(foreignNodes, isForeignNode) && { foreignNodes }),
      ...(isListOf(signIn, isTextPair) && { signIn }),
      ...(hasDiverged === true && { hasDiverged }),
      ...(isCount(keyLifeMs) && { keyLifeMs }),
      ...(isListOf(certificateEnds, isCertificateEnd) && { certificateEnds }),
      ...(isListOf(dnsWaiting, isTextPair) && { dnsWaiting }),
      ...(isListOf(copies, isRefusedCopy) && { copies }),
      ...(isCount(heldSinceMs) && { heldSinceMs }),
      ...(isListOf(tooOldIds, isCount) && { tooOldIds }),
      ...(typeof diskSlow === 'boolean' && { diskSlow }),
      ...(isNumber(fsyncMs) && { fsyncMs }),
      ...(isNumber(priority) && { priority }),
      ...(typeof canServe === 'boolean' && { canServe }),
      ...(isListOf(links, isLinkHealth) && { links }),
      ...(isCount(comparisonFailures) && { comparisonFailures }),
      ...(isHistoryDamaged === true && { isHistoryDamaged }),
      clockAheadMs: Math.round(wallMs - halfwayMs),
    })
    if (request.awaitedNodes.size === 0) request.result.resolve(request.facts)
  }

  /** Reports every field as unknown if the lookup fails. */
  async #readLocalFacts(): Promise<MachineFacts> {
    try {
      return (await this.#dependencies.machine?.()) ?? UNKNOWN_MACHINE
    } catch {
      return UNKNOWN_MACHINE
    }
  }
}

function isListOf<T>(value: unknown, isItem: (item: unknown) => item is T): value is T[] {
  return Array.isArray(value) && value.length <= FRAME_LIST_MAX && value.every(isItem)
}

function isNumber(value: unknown): value is number {
  return Number.isFinite(value)
}

function isLinkHealth(value: unknown): value is PeerLinkHealth {
  const { nodeId, outgoing, incoming, roundTripMs, failure } = (value ?? {}) as Record<
    string,
    unknown
  >
  return (
    isCount(nodeId) &&
    [outgoing, incoming].every(state => linkStates.some(known => known === state)) &&
    (roundTripMs === null || isNumber(roundTripMs)) &&
    (failure === undefined || isDialFailure(failure))
  )
}

function isDialFailure(value: unknown): boolean {
  const { code, address, reason } = (value ?? {}) as Record<string, unknown>
  return [code, address, reason].every(field => typeof field === 'string')
}

function isTextPair(value: unknown): value is [string, string] {
  return Array.isArray(value) && value.length === 2 && value.every(part => typeof part === 'string')
}

function isRefusedCopy(value: unknown): value is RefusedCopy {
  const { nodeId, memberAddress, copyAddress } = (value ?? {}) as Record<string, unknown>
  return isCount(nodeId) && isTextPair([memberAddress, copyAddress])
}

function isForeignNode(value: unknown): value is ForeignNode {
  const { nodeId, raftAddress, clusterUuid, kind } = (value ?? {}) as Record<string, unknown>
  return (
    isCount(nodeId) &&
    isTextPair([raftAddress, clusterUuid]) &&
    foreignKinds.some(known => known === kind)
  )
}
