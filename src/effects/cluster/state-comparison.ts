// Detects state divergence: the leader asks every node for its state hash at one index. A node that differs from the
// majority is notified. If no majority agrees, the mismatch is only logged. A round runs periodically, and after a
// node's start. It covers the live data and one slice of the history, so its cost does not grow with the history.

import type { Log, SliceResult, StateSlice } from '../../lib/index.js'
import {
  decode,
  encode,
  HASH_REQUEST,
  HASH_RESPONSE,
  hashTag,
  isRequestedSlice,
  isSliceCursor,
  type RequestedSlice,
  ROUND_WANTED,
  VERDICT,
} from './comparison-frames.js'
import {
  damageMark,
  divergedNodes,
  groupsOf,
  hasMismatch,
  majorityHashOf,
} from './comparison-majority.js'
import { FirstComparison, type FirstComparisonDependencies } from './first-comparison.js'
import { SliceRotation, type SliceRotationDependencies } from './slice-rotation.js'

export type StateComparisonOptions = {
  readonly nodeId: number
  /** Schema version of the state database: hashes of different schemas cannot be compared. */
  readonly schema: number
  readonly everyMs: number
  /** Response timeout. Slower nodes are left out of the round. */
  readonly answerMs: number
  /** The size of the slices that this node requests as leader. */
  readonly sliceRows: number
}

export const stateComparisonDefaults = { answerMs: 180_000, sliceRows: 100_000 } as const

export type StateComparisonDependencies = FirstComparisonDependencies &
  SliceRotationDependencies & {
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
    readonly hashAt: (
      index: number,
      slice: StateSlice,
    ) => Promise<{ readonly hash: string; readonly slice?: SliceResult } | null>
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

/** After this long, a request replaces the running round, which may be waiting for the node that asks. */
const ROUND_KEPT_MS = 20_000

type Round = {
  readonly index: number
  readonly slice: RequestedSlice
  readonly asked: readonly number[]
  readonly voters: readonly number[]
  /** Node id → `tag:hash`, or null if the node could not provide one. */
  readonly answers: Map<number, string | null>
  /** The nodes that have had their verdict. */
  readonly told: Set<number>
  /** How many different hashes there were when a mismatch was last logged. */
  loggedHashCount: number
  readonly startedMs: number
  readonly cancelTimeout: () => void
}

/** This node's part in a round, from the request until the verdict. */
type Attempt = {
  readonly index: number
  readonly slice: RequestedSlice
  result?: SliceResult
  hasFailed: boolean
  readonly cancelTimeout: () => void
}

export class StateComparison {
  readonly #options: StateComparisonOptions
  readonly #dependencies: StateComparisonDependencies
  readonly #first: FirstComparison
  readonly #rotation: SliceRotation
  #attempt: Attempt | null = null
  #failureCount = 0
  #round: Round | null = null
  #cancel: () => void
  #diverged = false

  constructor(options: StateComparisonOptions, dependencies: StateComparisonDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#cancel = this.#schedule()
    this.#rotation = new SliceRotation(dependencies)
    const { raft } = dependencies
    this.#first = new FirstComparison(dependencies, {
      canAsk: () => raft.status().leaderId !== 0 && this.#members().length > 1,
      ask: () => this.#respond(raft.status().leaderId, ROUND_WANTED, null),
    })
  }

  /** How many comparisons in a row have ended without a verdict on this node. */
  get failureCount(): number {
    return this.#members().length > 1 ? this.#failureCount : 0
  }

  get isHistoryDamaged(): boolean {
    return this.#rotation.isHistoryDamaged
  }

  /** @returns false if the frame is for another module */
  onFrame(from: number, bytes: Uint8Array): boolean {
    const frame = decode(bytes)
    if (frame === null) return false
    const [type, index, body] = frame
    if (type === HASH_REQUEST) {
      if (isRequestedSlice(body)) void this.#answer(from, index, body)
    } else if (type === HASH_RESPONSE) this.#onAnswer(from, index, body)
    else this.#onVerdict(from, index, Array.isArray(body) ? (body as unknown[]) : [])
    return true
  }

  close(): void {
    this.#first.end()
    this.#cancel()
    this.#round?.cancelTimeout()
    this.#round = null
    this.#attempt?.cancelTimeout()
    this.#attempt = null
  }

  #members(): number[] {
    const { voters, learners } = this.#dependencies.raft.status().membership
    return [...voters, ...learners]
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
    const asked = this.#members()
    if (asked.length < 2) return
    const { answerMs, everyMs, sliceRows } = this.#options
    const slice = { ...this.#rotation.next(), rows: sliceRows }
    // Lost requests and responses are not retried; the next round covers them.
    const cancelTimeout = clock.after(Math.min(answerMs, everyMs), () => this.#finishRound())
    this.#round = {
      index,
      slice,
      asked,
      voters: membership.voters,
      answers: new Map(),
      told: new Set(),
      loggedHashCount: 0,
      startedMs: clock.wallMs(),
      cancelTimeout,
    }
    const frame = encode(HASH_REQUEST, index, slice)
    for (const nodeId of asked)
      if (nodeId !== this.#options.nodeId) raft.sendApplication(nodeId, frame)
    void this.#answer(this.#options.nodeId, index, slice)
  }

  async #answer(to: number, index: number, slice: RequestedSlice): Promise<void> {
    const { clock, log } = this.#dependencies
    this.#first.onRound()
    this.#rotation.onRound()
    this.#failAttempt()
    const cancelTimeout = clock.after(this.#options.answerMs, () => this.#failAttempt())
    const attempt: Attempt = { index, slice, hasFailed: false, cancelTimeout }
    this.#attempt = attempt
    let hash: string | null = null
    try {
      hash = await this.#hash(attempt)
    } catch (error) {
      log.warn({ index, error: String(error) }, 'the state could not be hashed for a comparison')
    }
    if (this.#attempt !== attempt) return
    if (hash === null) this.#respond(to, index, hash)
    else this.#respond(to, index, [hash, slice.step, this.#rotation.missedBefore(slice)])
  }

  async #hash(attempt: Attempt): Promise<string | null> {
    const { hashAt, findsDamage, log } = this.#dependencies
    const { nodeId, schema } = this.#options
    const { index, slice } = attempt
    const stateHash = await hashAt(index, slice)
    if (stateHash === null || this.#attempt !== attempt) return null
    if (stateHash.slice !== undefined) {
      attempt.result = stateHash.slice
      this.#rotation.onVerified(slice, stateHash.slice)
    }
    const isSliceDamaged = stateHash.slice?.damagedPosition != null
    if (isSliceDamaged)
      log.error(
        { index },
        'the history of this node is damaged; ipam check lists the affected changes. See docs/operate/recover.md#repair-a-node-with-corrupt-data',
      )
    // Snapshots spread damage. The mark keeps two damaged copies from outvoting the sound node.
    const mark = isSliceDamaged || (await findsDamage()) ? damageMark(nodeId) : ''
    return `${hashTag(schema, slice)}:${stateHash.hash}${mark}`
  }

  /** The attempt is kept, because the verdict of a round that timed out arrives at about the same time. */
  #failAttempt(): void {
    const attempt = this.#attempt
    if (attempt === null || attempt.hasFailed) return
    attempt.cancelTimeout()
    attempt.hasFailed = true
    this.#failureCount++
  }

  #completeAttempt({ slice, result, cancelTimeout }: Attempt): void {
    cancelTimeout()
    this.#attempt = null
    // Success with a later slice must not hide that one slice fails every time.
    if (result === undefined || this.#rotation.missedBefore(slice) !== null) return
    this.#rotation.onCompared(slice, result)
    this.#failureCount = 0
  }

  #respond(to: number, index: number, body: unknown): void {
    if (to === this.#options.nodeId) this.#onAnswer(to, index, body)
    else this.#dependencies.raft.sendApplication(to, encode(HASH_RESPONSE, index, body))
  }

  #onAnswer(from: number, index: number, body: unknown): void {
    const round = this.#round
    if (index === ROUND_WANTED) this.#onRoundWanted()
    if (round?.index !== index || !round.asked.includes(from)) return
    const [hash, step, missed]: unknown[] = Array.isArray(body) ? body : [body]
    const isForEarlierRound = step !== undefined && step !== round.slice.step
    if (isForEarlierRound) return
    if (isSliceCursor(missed)) this.#rotation.onMissed(missed)
    round.answers.set(from, typeof hash === 'string' ? hash : null)
    if (round.answers.size === round.asked.length) this.#finishRound()
    // A majority's verdict is final, so it need not wait for a node that is down.
    else if (majorityHashOf(groupsOf(round.answers), round.voters) !== null) this.#judge(round)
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
    const groups = groupsOf(round.answers)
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
    const verdict = encode(VERDICT, index, diverged)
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
        : 'states differ at the same index or are damaged, and no node was stopped: stop the nodes one by one, run ipam check on each, and replace those that fail it; if all do, see docs/operate/recover.md#repair-a-node-with-corrupt-data',
    )
  }

  #onVerdict(from: number, index: number, diverged: readonly unknown[]): void {
    const { nodeId } = this.#options
    const { metrics, log, onDiverged } = this.#dependencies
    this.#first.end()
    if (this.#attempt?.index === index) this.#completeAttempt(this.#attempt)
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

/** Text to embed in a longer message. */
export function divergedReason(index: number): string {
  return `the state of this node differs from that of the majority at entry ${index}`
}
