// Lets any node fetch the leader's view of the members.
import { type Deferred, deferred } from '../lib/index.js'
import type { Clock, NodeId, Raft } from '../raft/index.js'
import { isCount, isCounts, packr, unpackFrame } from './frame-fields.js'
import { GatewayError, type LeaderView, type LeaderViewOptions } from './types.js'

export type LeaderViewExchangeOptions = {
  /** How many times this node has started. Responses echo it, so that those meant for an earlier run are ignored. */
  readonly sessionStart: number
  /** An unanswered request is resent after this long. */
  readonly resendMs: number
}

type PendingRequest = Deferred<LeaderView> & {
  readonly deadlineMs: number
  readonly probesDisks: boolean
  resendAtMs: number
  /** The node that was asked last; 0 if none yet. */
  askedId: NodeId
}

/** Frame types. */
const VIEW_REQUEST = 3
const VIEW_RESPONSE = 4
/** Limit on pending requests. Only operators trigger them, so there are few. */
const PENDING_REQUESTS_MAX = 1_000
/** A view has at least this many fields. A later release may add more. */
const FIELDS_MIN = 8
/** Asks the leader to append an empty entry. */
const PROBE = 'probe'
const STATES = ['probe', 'replicate', 'snapshot'] as const

export class LeaderViewExchange {
  readonly #options: LeaderViewExchangeOptions
  readonly #dependencies: { readonly raft: Raft; readonly clock: Clock }
  readonly #requests = new Map<number, PendingRequest>()
  #nextId = 1

  constructor(
    options: LeaderViewExchangeOptions,
    dependencies: { readonly raft: Raft; readonly clock: Clock },
  ) {
    this.#options = options
    this.#dependencies = dependencies
  }

  /** @throws GatewayError no-leader, overloaded or stopping, with the outcome 'known': the request had no effect */
  async ask(
    timeoutMs: number,
    { probesDisks = false }: LeaderViewOptions = {},
  ): Promise<LeaderView> {
    if (this.#requests.size >= PENDING_REQUESTS_MAX)
      throw new GatewayError(
        'overloaded',
        'known',
        'too many queries to the leader are pending on this node',
      )
    const nowMs = this.#dependencies.clock.monotonicMs()
    const request = {
      ...deferred<LeaderView>(),
      deadlineMs: nowMs + timeoutMs,
      probesDisks,
      resendAtMs: 0,
      askedId: 0,
    }
    const id = this.#nextId++
    this.#requests.set(id, request)
    this.#send(id, request)
    return request.promise
  }

  /** @returns false if the frame is for another module */
  onFrame(from: NodeId, bytes: Uint8Array): boolean {
    const frame = decodeFrame(bytes)
    if (frame === null) return false
    const [type, sessionStart, id, body] = frame
    if (type === VIEW_REQUEST) {
      void this.#localView(body === PROBE).then(view => {
        if (view === null) return
        const response = [VIEW_RESPONSE, sessionStart, id, encodeView(view)]
        this.#dependencies.raft.sendApplication(from, packr.pack(response))
      })
      return true
    }
    const request = sessionStart === this.#options.sessionStart ? this.#requests.get(id) : undefined
    const view = request === undefined ? null : decodeView(body)
    if (view !== null) {
      this.#requests.delete(id)
      request?.resolve(view)
    }
    return true
  }

  get isWaiting(): boolean {
    return this.#requests.size > 0
  }

  /** Call while `isWaiting`. Expires or resends the pending requests. A new leader is asked at once. */
  sweep(nowMs: number): void {
    const { leaderId } = this.#dependencies.raft.roleStatus()
    for (const [id, request] of this.#requests) {
      if (nowMs >= request.deadlineMs) {
        this.#requests.delete(id)
        const message = 'no leader answered before the deadline'
        request.reject(new GatewayError('no-leader', 'known', message))
      } else if (nowMs >= request.resendAtMs || leaderId !== request.askedId)
        this.#send(id, request)
    }
  }

  close(): void {
    for (const request of this.#requests.values())
      request.reject(new GatewayError('stopping', 'known', 'this node is stopping'))
    this.#requests.clear()
  }

  #send(id: number, request: PendingRequest): void {
    const { raft, clock } = this.#dependencies
    const { leaderId } = raft.roleStatus()
    if (leaderId === 0) return
    request.resendAtMs = clock.monotonicMs() + this.#options.resendMs
    request.askedId = leaderId
    // A leader asks itself in the same way.
    raft.sendApplication(
      leaderId,
      packr.pack([
        VIEW_REQUEST,
        this.#options.sessionStart,
        id,
        request.probesDisks ? PROBE : null,
      ]),
    )
  }

  /** @returns null if this node does not lead */
  async #localView(probesDisks: boolean): Promise<LeaderView | null> {
    const { raft } = this.#dependencies
    if (raft.roleStatus().role !== 'leader') return null
    // Even a probe that appends nothing brings the status up to date. It fails only if the Raft thread has ended.
    await raft.probeDisks(probesDisks ? 0 : Number.POSITIVE_INFINITY).catch(() => {})
    const {
      nodeId,
      role,
      term,
      lastIndex,
      membership,
      progress,
      clocksAheadMs = null,
    } = raft.status()
    if (role !== 'leader') return null
    const { voters, votersOutgoing, learners } = membership
    return {
      leaderId: nodeId,
      term,
      lastIndex,
      voters,
      votersOutgoing,
      learners,
      progress: progress.map(peer => {
        const { state, match, waitMs, isDiskStuck, cannotServe, isStalled } = peer
        const active = peer.active || peer.nodeId === nodeId
        const faults = { isDiskStuck, cannotServe, isStalled }
        return { nodeId: peer.nodeId, state, match, active, waitMs, ...faults }
      }),
      clocksAheadMs,
    }
  }
}

type Frame = readonly [type: number, sessionStart: number, id: number, body: unknown]

function decodeFrame(bytes: Uint8Array): Frame | null {
  const fields = unpackFrame(bytes)
  if (fields === null) return null
  const [type, sessionStart, id] = fields
  if (type !== VIEW_REQUEST && type !== VIEW_RESPONSE) return null
  return isCount(sessionStart) && isCount(id) ? (fields as unknown as Frame) : null
}

function encodeView({
  leaderId,
  term,
  lastIndex,
  progress,
  clocksAheadMs,
  voters,
  votersOutgoing,
  learners,
}: LeaderView): unknown[] {
  // New facts about a peer go at the end, where earlier releases ignore them.
  const peers = progress.map(
    ({ nodeId, state, match, active, waitMs, isDiskStuck, cannotServe, isStalled }) => {
      const code = STATES.indexOf(state)
      return [nodeId, code, match, active, waitMs, isDiskStuck, cannotServe, isStalled]
    },
  )
  return [leaderId, term, lastIndex, voters, votersOutgoing, learners, peers, clocksAheadMs]
}

/** Returns null if the body is malformed. */
function decodeView(body: unknown): LeaderView | null {
  if (!Array.isArray(body) || body.length < FIELDS_MIN) return null
  const [leaderId, term, lastIndex, voters, votersOutgoing, learners, peers, ahead] =
    body as unknown[]
  if (!isCount(leaderId) || !isCount(term) || !isCount(lastIndex)) return null
  if (!isCounts(voters) || !isCounts(votersOutgoing) || !isCounts(learners)) return null
  if (!Array.isArray(peers)) return null
  const progress: LeaderView['progress'][number][] = []
  for (const peer of peers as unknown[]) {
    if (!Array.isArray(peer)) return null
    const [nodeId, code, match, active, waitMs, isDiskStuck, cannotServe, isStalled] =
      peer as unknown[]
    const state = isCount(code) ? STATES[code] : undefined
    if (!isCount(nodeId) || !isCount(match) || state === undefined) return null
    progress.push({
      nodeId,
      state,
      match,
      active: active === true,
      ...(isCount(waitMs) && { waitMs }),
      ...(typeof isDiskStuck === 'boolean' && { isDiskStuck }),
      ...(typeof cannotServe === 'boolean' && { cannotServe }),
      ...(typeof isStalled === 'boolean' && { isStalled }),
    })
  }
  const clocksAheadMs = typeof ahead === 'number' ? ahead : null
  return { leaderId, term, lastIndex, voters, votersOutgoing, learners, progress, clocksAheadMs }
}
