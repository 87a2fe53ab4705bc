// Generates a golden log (a recorded Raft log that must always replay to the same result) from a seed: commands as
// three nodes would append them, with retries, idempotency keys and restarts. Also writes the fixture: its entries
// never change, and its expected result changes only with the schema.
import { existsSync, writeFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { type Command, commandVersionOf } from '../../src/ledger/index.js'
import type { ApplyEntry, Membership } from '../../src/raft/index.js'
import { encodeRequest, SCHEMA_VERSION } from '../../src/store/index.js'
import { formatGoldenLog, goldenLogPath, readGoldenLog, replayGoldenLog } from './golden-log.js'
import { RELEASED_SCHEMA } from './recording.js'
import { seededRandom } from './seeded-random.js'

export const START_MS = 1_800_000_000_000

export const foundingCommand: Command = {
  type: 'genesis',
  clusterId: 100,
  clusterUuid: '00000000-0000-4000-8000-000000000001',
  members: [1, 2, 3].map(nodeId => ({
    nodeId,
    raftAddress: `[::1]:500${nodeId}`,
    apiAddress: `[::1]:808${nodeId}`,
    dataUuid: `d-${nodeId}`,
  })),
}

/** The membership with voters 1 to 3 and the given learners. */
export function membershipWithLearners(learners: readonly number[]): Membership {
  return { voters: [1, 2, 3], votersOutgoing: [], learners, learnersNext: [], autoLeave: false }
}

export class GoldenRecorder {
  readonly entries: ApplyEntry[] = []
  readonly startMs = START_MS
  /** The timestamp of the last entry. */
  timeMs = START_MS
  readonly #random: () => number
  /** The last request sequence number of each node. */
  readonly #sequences = new Map<number, number>()
  /** How many times the nodes have started; also used as the term. */
  #starts = 1

  constructor(seed: number) {
    this.#random = seededRandom(seed)
  }

  /** A random integer in [0, end). */
  randomIntBelow(end: number): number {
    return Math.floor(this.#random() * end)
  }

  pick<T>(items: readonly T[]): T {
    return items[this.randomIntBelow(items.length)] as T
  }

  /** Returns `value` one time in three, otherwise null. */
  maybe<T>(value: T): T | null {
    return this.randomIntBelow(3) === 0 ? value : null
  }

  /** The first entries of every cluster. */
  begin(): void {
    this.push('empty', new Uint8Array())
    this.add(foundingCommand)
  }

  /** Appends the command as a request from a random node. @param key its idempotency key */
  add(command: Command, key: string | null = null): void {
    const nodeId = 1 + this.randomIntBelow(3)
    // One request in fifty is a retry of an old one.
    const next = (this.#sequences.get(nodeId) ?? 0) + 1
    const sequence =
      this.randomIntBelow(50) === 0 ? Math.max(1, next - 1 - this.randomIntBelow(30)) : next
    if (sequence === next) this.#sequences.set(nodeId, next)
    const data = encodeRequest({
      version: commandVersionOf(command),
      session: { nodeId, start: this.#starts },
      sequence,
      // The lowest sequence number for which the node still awaits a response.
      awaitedFrom: Math.max(0, next - 20),
      origin: {
        actor: this.pick(['alice', 'bob', 'system']),
        clientAddress: this.maybe('192.0.2.1'),
        userAgent: null,
      },
      principal: null,
      idempotency:
        key === null ? null : { scopeHash: key, requestHash: this.pick(['r1', 'r1', 'r2']) },
      command,
    })
    this.push('command', data)
  }

  /** Simulates a restart of all nodes: a new term, new sessions and a different learner. */
  restart(): void {
    this.#starts++
    this.#sequences.clear()
    this.push('empty', new Uint8Array())
    this.push('membership', new Uint8Array([1]), [3 + this.#starts])
  }

  push(kind: ApplyEntry['kind'], data: Uint8Array, learners: number[] | null = null): void {
    this.timeMs += this.randomIntBelow(20_000)
    const membership = learners === null ? null : membershipWithLearners(learners)
    const { timeMs } = this
    const index = this.entries.length + 1
    this.entries.push({ index, term: this.#starts, kind, timeMs, data, membership })
  }
}

/**
 * Writes fixture `number`. Once its command version is released, only its state hash is renewed, and only under a new
 * schema: whatever else differs stays as recorded, and fails the test.
 */
export async function writeGoldenFixture(
  number: number,
  record: () => readonly ApplyEntry[],
  { isReleased = true }: { readonly isReleased?: boolean } = {},
): Promise<void> {
  const path = goldenLogPath(number)
  const released = isReleased && existsSync(path) ? readGoldenLog(number) : null
  if (released !== null && SCHEMA_VERSION === RELEASED_SCHEMA) return
  const entries = released?.entries ?? record()
  const { found } = await replayGoldenLog(entries, 64)
  const expected = { ...(released?.expected ?? found), stateHash: found.stateHash }
  if (isDeepStrictEqual(found, expected))
    writeFileSync(path, formatGoldenLog({ expected, entries }))
}
