// Detects state divergence: the leader asks every node for its state hash at one index. A node that differs from the
// majority is notified. If no majority agrees, the mismatch is only logged. A round runs periodically, and after a
// node's start.

import { Packr } from 'msgpackr'
import type { Log } from '../lib/index.js'
import { FirstComparison, type FirstComparisonDependencies } from './first-comparison.js'

export type StateComparisonOptions = {
  readonly nodeId: number
  /** Schema version of the state database: hashes of different schemas cannot be compared. */
  readonly schema: number
  readonly everyMs: number
  /** Response timeout. Slower nodes are left out of the round. */
  readonly answerMs: number
}

export const stateComparisonDefaults = { answerMs: 180_000 } as const

export type StateComparisonDependencies = FirstComparisonDependencies & {
  readonly raft: {
    status(): {
      readonly role: string
      readonly leaderId: number
      readonly lastIndex: number
      readonly membership: {
        readonly voters: readonly number[]
        readonly learners: readonly number[]
      }
    }
    sendApplication(to: number, frame: Uint8Array): void
  }
  /** The state's hash at exactly this index, once applied; null if that index has already been passed. */
  readonly hashAt: (index: number) => Promise<string | null>
  /** Whether this node's check of its own state found damage. Waits for a check that is running. */
  readonly findsDamage: () => Promise<boolean>
  readonly log: Pick<Log, 'info' | 'warn' | 'error'>
  readonly metrics: {
    compared(index: number): void
    mismatch(): void
  }
  /** This node's state differs from that of a majority. Called once. */
  readonly onDiverged: (index: number) => void
}

const packr = new Packr({ useRecords: false })
/** Frame types. Lower numbers belong to the gateway module, which shares the peer links. */
const HASH_REQUEST = 10
const HASH_RESPONSE = 11
const VERDICT = 12
/** A node asks for a round with a response for this index. Older leaders would warn about a new frame type. */
const ROUND_WANTED = 0
/** After this long, a request replaces the running round, which may be waiting for the node that asks. */
const ROUND_KEPT_MS = 20_000

type Round = {
  readonly index: number
  readonly asked: readonly number[]
  readonly voters: readonly number[]
  /** Node id → `schema:hash`, or null if the node could not provide one. */
  readonly answers: Map<number, string | null>
  /** The nodes that have had their verdict. */
  readonly told: Set<number>
  /** How many different hashes there were when a mismatch was last logged. */
  loggedHashCount: number
  readonly startedMs: number
  readonly cancelTimeout: () => void
}

export class StateComparison {
  readonly #options: StateComparisonOptions
  readonly #dependencies: StateComparisonDependencies
  readonly #first: FirstComparison
  #round: Round | null = null
  #cancel: () => void
  #diverged = false

  constructor(options: StateComparisonOptions, dependencies: StateComparisonDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#cancel = this.#schedule()
    const { raft } = dependencies
    this.#first = new FirstComparison(dependencies, {
      canAsk: () => {
        const { leaderId, membership } = raft.status()
        return leaderId !== 0 && membership.voters.length + membership.learners.length > 1
      },
      ask: () => this.#respond(raft.status().leaderId, ROUND_WANTED, null),
    })
  }

  /** @returns false if the frame is for another module */
  onFrame(from: number, bytes: Uint8Array): boolean {
    const frame = decode(bytes)
    if (frame === null) return false
    const [type, index, body] = frame
    if (type === HASH_REQUEST) void this.#answer(from, index)
    else if (type === HASH_RESPONSE)
      this.#onAnswer(from, index, typeof body === 'string' ? body : null)
    else this.#onVerdict(from, index, Array.isArray(body) ? (body as unknown[]) : [])
    return true
  }

  close(): void {
    this.#first.end()
    this.#cancel()
    this.#round?.cancelTimeout()
    this.#round = null
  }

  #schedule(): () => void {
    return this.#dependencies.clock.after(this.#options.everyMs, () => {
      this.#cancel = this.#schedule()
      this.#startRound()
    })
  }

  /**
   * Requests hashes at the leader's last log index. Links preserve order, so no node can have applied past that index
   * when the request arrives.
   */
  #startRound(): void {
    const { raft, clock } = this.#dependencies
    const { role, lastIndex: index, membership } = raft.status()
    if (role !== 'leader' || this.#round !== null) return
    const { voters, learners } = membership
    const asked = [...voters, ...learners]
    if (asked.length < 2) return
    const { answerMs, everyMs } = this.#options
    // Lost requests and responses are not retried; the next round covers them.
    const cancelTimeout = clock.after(Math.min(answerMs, everyMs), () => this.#finishRound())
    this.#round = {
      index,
      asked,
      voters,
      answers: new Map(),
      told: new Set(),
      loggedHashCount: 0,
      startedMs: clock.wallMs(),
      cancelTimeout,
    }
    const frame = packr.pack([HASH_REQUEST, index, null])
    for (const nodeId of asked)
      if (nodeId !== this.#options.nodeId) raft.sendApplication(nodeId, frame)
    void this.#answer(this.#options.nodeId, index)
  }

  async #answer(to: number, index: number): Promise<void> {
    const { hashAt, findsDamage, log } = this.#dependencies
    this.#first.onRound()
    let hash: string | null = null
    try {
      const stateHash = await hashAt(index)
      // Snapshots spread damage. The mark keeps two damaged copies from outvoting the sound node.
      const mark = (await findsDamage()) ? ` (damaged, node ${this.#options.nodeId})` : ''
      hash = stateHash === null ? null : `${this.#options.schema}:${stateHash}${mark}`
    } catch (error) {
      log.warn({ index, error: String(error) }, 'the state could not be hashed for a comparison')
    }
    this.#respond(to, index, hash)
  }

  #respond(to: number, index: number, hash: string | null): void {
    if (to === this.#options.nodeId) this.#onAnswer(to, index, hash)
    else this.#dependencies.raft.sendApplication(to, packr.pack([HASH_RESPONSE, index, hash]))
  }

  #onAnswer(from: number, index: number, hash: string | null): void {
    const round = this.#round
    if (index === ROUND_WANTED) this.#onRoundWanted()
    if (round?.index !== index || !round.asked.includes(from)) return
    round.answers.set(from, hash)
    if (round.answers.size === round.asked.length) this.#finishRound()
    // A majority's verdict is final, so it need not wait for a node that is down.
    else if (majorityHashOf(groupsOf(round), round.voters) !== null) this.#judge(round)
  }

  #onRoundWanted(): void {
    const nowMs = this.#dependencies.clock.wallMs()
    if (this.#round !== null && Math.abs(nowMs - this.#round.startedMs) < ROUND_KEPT_MS) return
    this.#finishRound()
    this.#startRound()
  }

  #finishRound(): void {
    const round = this.#round
    if (round === null) return
    round.cancelTimeout()
    this.#round = null
    this.#judge(round)
  }

  #judge(round: Round): void {
    const groups = groupsOf(round)
    const nodes = [...groups.values()].flat()
    if (nodes.length < 2) return
    const { index, told } = round
    const diverged = divergedNodes(groups, round.voters)
    if (hasMismatch(groups) && groups.size > round.loggedHashCount) {
      round.loggedHashCount = groups.size
      this.#logMismatch(index, groups, diverged)
    }
    const { nodeId: ownId } = this.#options
    const untold = nodes.filter(nodeId => !told.has(nodeId))
    for (const nodeId of untold) told.add(nodeId)
    const verdict = packr.pack([VERDICT, index, diverged])
    for (const nodeId of untold)
      if (nodeId !== ownId) this.#dependencies.raft.sendApplication(nodeId, verdict)
    if (untold.includes(ownId)) this.#onVerdict(ownId, index, diverged)
  }

  #logMismatch(
    index: number,
    groups: ReadonlyMap<string, readonly number[]>,
    diverged: number[],
  ): void {
    const { log, metrics } = this.#dependencies
    metrics.mismatch()
    const hashes = Object.fromEntries(
      [...groups].map(([hash, nodes]) => [nodes.map(id => `node ${id}`).join(', '), hash]),
    )
    log.error(
      { index, hashes, diverged },
      diverged.length > 0
        ? 'states differ at the same index: nodes that differ from the majority stop serving; replace them (docs/operate/cluster.md#a-node-is-lost)'
        : 'states differ at the same index or are damaged, and no node was stopped: stop the nodes one by one, run ipam check on each, and replace those that fail it; if all do, see docs/operate/upgrade.md',
    )
  }

  #onVerdict(from: number, index: number, diverged: readonly unknown[]): void {
    const { nodeId } = this.#options
    const { metrics, log, onDiverged } = this.#dependencies
    this.#first.end()
    metrics.compared(index)
    if (!diverged.includes(nodeId) || this.#diverged) return
    this.#diverged = true
    if (from !== nodeId) metrics.mismatch()
    log.error(
      { index },
      `${divergedReason(index)}; replace this node: see docs/operate/cluster.md#a-node-is-lost`,
    )
    onDiverged(index)
  }
}

/** The nodes that have answered, by hash. */
function groupsOf({ answers }: Round): Map<string, number[]> {
  const groups = new Map<string, number[]>()
  for (const [nodeId, hash] of answers) {
    if (hash !== null) groups.set(hash, [...(groups.get(hash) ?? []), nodeId])
  }
  return groups
}

function majorityHashOf(
  groups: ReadonlyMap<string, readonly number[]>,
  voters: readonly number[],
): string | null {
  // A learner does not count: it may have copied its state from the very node that is wrong.
  const majority = [...groups].find(
    ([, group]) => group.filter(nodeId => voters.includes(nodeId)).length > voters.length / 2,
  )
  return majority?.[0] ?? null
}

/** Nodes whose state differs from that of a majority of the voters with the same schema. */
function divergedNodes(
  groups: ReadonlyMap<string, readonly number[]>,
  voters: readonly number[],
): number[] {
  const majorityHash = majorityHashOf(groups, voters)
  if (majorityHash === null) return []
  const others = [...groups].filter(
    // A node that has the majority's state, and has marked it as damaged, must stay: only it reports the damage.
    ([hash]) => !hash.startsWith(majorityHash) && schemaOf(hash) === schemaOf(majorityHash),
  )
  return others.flatMap(([, group]) => group)
}

/** Compares hashes within each schema only, since nodes have different schemas during an upgrade. */
function hasMismatch(groups: ReadonlyMap<string, readonly number[]>): boolean {
  return new Set([...groups.keys()].map(schemaOf)).size < groups.size
}

function schemaOf(hash: string): string {
  return hash.slice(0, hash.indexOf(':'))
}

/** Text to embed in a longer message. */
export function divergedReason(index: number): string {
  return `the state of this node differs from that of the majority at entry ${index}`
}

function decode(bytes: Uint8Array): readonly [type: number, index: number, body: unknown] | null {
  let value: unknown
  try {
    value = packr.unpack(bytes)
  } catch {
    return null
  }
  if (!Array.isArray(value) || value.length !== 3) return null
  const [type, index, body] = value as unknown[]
  if (type !== HASH_REQUEST && type !== HASH_RESPONSE && type !== VERDICT) return null
  if (typeof index !== 'number' || !Number.isSafeInteger(index) || index < 0) return null
  return [type, index, body]
}
