// Lets any node collect host information (name, disk usage, clock) from the others over the peer links.
import { type Deferred, deferred } from '../lib/index.js'
import type { Clock, NodeId, Raft } from '../raft/index.js'
import { isCount, packr, unpackFrame } from './frame-fields.js'
import type { MachineFacts, NodeFacts } from './types.js'

type Found = ReadonlyMap<NodeId, NodeFacts>
type Question = {
  readonly answer: Deferred<Found>
  readonly askedMs: number
  readonly found: Map<NodeId, NodeFacts>
  readonly waitsFor: Set<NodeId>
}

export type MemberFactsDependencies = {
  readonly raft: Pick<Raft, 'sendApplication'>
  readonly clock: Clock
  /** Describes this node's own machine. If omitted, every field is unknown. */
  readonly machine?: () => Promise<MachineFacts>
}

/** Frame types. Lower numbers belong to LeaderViews and forwarded commands. */
const ASK = 5
const ANSWER = 6
const NAME_CHARACTERS_MAX = 255
const NOTHING: MachineFacts = { name: null, diskUsedBytes: null, diskTotalBytes: null }

export class MemberFacts {
  readonly #options: { readonly nodeId: NodeId; readonly sessionStart: number }
  readonly #dependencies: MemberFactsDependencies
  readonly #questions = new Map<number, Question>()
  #nextId = 1

  constructor(
    options: { readonly nodeId: NodeId; readonly sessionStart: number },
    dependencies: MemberFactsDependencies,
  ) {
    this.#options = options
    this.#dependencies = dependencies
  }

  /** Returns the facts of the nodes that answer in time. Releases before command version 7 do not answer. */
  async ask(nodeIds: readonly NodeId[], timeoutMs: number): Promise<Found> {
    const { nodeId, sessionStart } = this.#options
    const { raft, clock } = this.#dependencies
    const others = nodeIds.filter(id => id !== nodeId)
    const answer = deferred<Found>()
    const id = this.#nextId++
    const question = {
      answer,
      askedMs: clock.wallMs(),
      found: new Map<NodeId, NodeFacts>(),
      waitsFor: new Set(others),
    }
    this.#questions.set(id, question)
    for (const other of others)
      raft.sendApplication(other, packr.pack([ASK, sessionStart, id, null]))
    const cancel = clock.after(timeoutMs, () => answer.resolve(question.found))
    const own = await this.#machine()
    if (nodeIds.includes(nodeId)) question.found.set(nodeId, { ...own, clockAheadMs: 0 })
    if (question.waitsFor.size === 0) answer.resolve(question.found)
    try {
      return await answer.promise
    } finally {
      cancel()
      this.#questions.delete(id)
    }
  }

  /** @returns false if the frame is for another module */
  onFrame(from: NodeId, bytes: Uint8Array): boolean {
    const [type, start, id, body] = unpackFrame(bytes) ?? []
    if ((type !== ASK && type !== ANSWER) || !isCount(start) || !isCount(id)) return false
    if (type === ASK) void this.#respond(from, start, id)
    else if (start === this.#options.sessionStart) this.#onResponse(from, id, body)
    return true
  }

  async #respond(from: NodeId, start: number, id: number): Promise<void> {
    const { raft, clock } = this.#dependencies
    const { name, diskUsedBytes, diskTotalBytes } = await this.#machine()
    const body = [clock.wallMs(), name, diskUsedBytes, diskTotalBytes]
    raft.sendApplication(from, packr.pack([ANSWER, start, id, body]))
  }

  #onResponse(from: NodeId, id: number, body: unknown): void {
    const question = this.#questions.get(id)
    if (question === undefined || !question.waitsFor.delete(from) || !Array.isArray(body)) return
    const [wallMs, name, used, total] = body as unknown[]
    if (!isCount(wallMs)) return
    // Assume the peer read its clock halfway through the round trip.
    const halfwayMs = (question.askedMs + this.#dependencies.clock.wallMs()) / 2
    question.found.set(from, {
      name: typeof name === 'string' ? name.slice(0, NAME_CHARACTERS_MAX) : null,
      diskUsedBytes: isCount(used) ? used : null,
      diskTotalBytes: isCount(total) ? total : null,
      clockAheadMs: Math.round(wallMs - halfwayMs),
    })
    if (question.waitsFor.size === 0) question.answer.resolve(question.found)
  }

  /** Reports every field as unknown if the lookup fails. */
  async #machine(): Promise<MachineFacts> {
    try {
      return (await this.#dependencies.machine?.()) ?? NOTHING
    } catch {
      return NOTHING
    }
  }
}
