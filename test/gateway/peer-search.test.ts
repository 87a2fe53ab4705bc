// Which member answers a query for a node without a search index, and from which revision.
import { randomBytes } from 'node:crypto'
import { setImmediate } from 'node:timers/promises'
import { serialize } from 'node:v8'
import { constants, deflateRawSync } from 'node:zlib'
import { packr } from '../../src/gateway/frame-fields.js'
import { PeerSearch } from '../../src/gateway/index.js'
import { deferred } from '../../src/lib/index.js'
import { AppliedWaiters } from '../../src/raft/applied-waiters.js'
import type { SearchIndexAnswer } from '../../src/store/index.js'
import { SimClock } from '../support/sim-clock.js'
import { t } from '../support/tap.js'

const noop = () => undefined
const REVISION = 10
const question = { type: 'days', query: { networkId: null, fromDay: 0, toDay: 1 } } as const

/** Each member answers with its own id. Time stands still unless a test runs the clock. */
class Member {
  readonly waiters = new AppliedWaiters({ waitersMax: 1000 }, REVISION)
  readonly search: PeerSearch
  awaitedRevision = 0
  canServe = true
  hasIndex = true
  isHung = false
  answer: SearchIndexAnswer

  constructor(id: number, members: Map<number, Member>, clock: SimClock) {
    members.set(id, this)
    this.answer = [id]
    this.search = new PeerSearch(1, {
      raft: {
        sendApplication: (to, frame) => {
          if (!this.isHung) members.get(to)?.search.onFrame(id, frame)
        },
      },
      gateway: {
        read: async ({ minRevision }) => {
          this.awaitedRevision = minRevision
          await this.waiters.wait(minRevision, Infinity)
          return this.waiters.applied
        },
      },
      index: { has: () => this.hasIndex, queryLocally: async () => this.answer },
      appliedIndex: () => this.waiters.applied,
      peerIds: () => [...members.keys()].filter(other => other !== id),
      canServe: () => this.canServe,
      clock: clock.node(),
      log: { debug: noop, info: noop, warn: noop, error: noop },
    })
  }

  ask(shouldRetry = false): Promise<SearchIndexAnswer | null> {
    const { signal } = new AbortController()
    return this.search.query(question, { part: 'history', shouldRetry, signal })
  }
}

function cluster() {
  const clock = new SimClock()
  const members = new Map<number, Member>()
  const add = (id: number) => new Member(id, members, clock)
  return { clock, asker: add(1), second: add(2), third: add(3) }
}

t.test('a member that cannot answer is passed over at once', async t => {
  const oversized = { ids: Float64Array.from(randomBytes(2 << 20)), rows: null }
  const faults = [{ hasIndex: false }, { canServe: false }, { isHung: true }, { answer: oversized }]
  for (const fault of faults) {
    const { asker, second } = cluster()
    t.strictSame(await asker.ask(), [2])
    Object.assign(second, fault)
    t.strictSame(await asker.ask(), [3], Object.keys(fault).join())
  }
})

t.test('a member that lacks a write of the asking node does not answer', async t => {
  const { asker, third } = cluster()
  for (const { waiters } of [asker, third]) waiters.advance(REVISION + 1)
  t.strictSame(await asker.ask(), [3])
})

t.test('an answer from a later revision waits until the asking node has applied it', async t => {
  const { asker, second } = cluster()
  second.waiters.advance(REVISION + 1)
  let isAnswered = false
  const pending = asker.ask().finally(() => {
    isAnswered = true
  })
  while (asker.awaitedRevision === 0 && !isAnswered) await setImmediate()
  t.notOk(isAnswered)
  asker.waiters.advance(REVISION + 1)
  t.strictSame(await pending, [2])
})

t.test('if all are building, the first to finish answers a query that waits', async t => {
  const { clock, asker, second, third } = cluster()
  second.hasIndex = false
  third.hasIndex = false
  const pending = asker.ask(true)
  t.equal(await asker.ask(), null)
  await clock.run(2000)
  third.hasIndex = true
  await clock.run(1000)
  t.strictSame(await pending, [3])
})

t.test('a query that inflates beyond the limit is declined', async t => {
  const { asker, second } = cluster()
  // Compressed blocks that end in a full flush can be repeated. The last two bytes end the stream.
  const block = (bytes: Buffer) => deflateRawSync(bytes, { finishFlush: constants.Z_FULL_FLUSH })
  const padding = block(Buffer.alloc(1 << 20))
  const answerTo = (megabytes: number): Promise<unknown> => {
    const blocks = [block(serialize(question)), ...Array(megabytes).fill(padding), Buffer.of(3, 0)]
    const answer = deferred<unknown>()
    asker.search.onFrame = (_, frame) => {
      answer.resolve(packr.unpack(frame)[3])
      return true
    }
    const request = { part: 'history', minRevision: REVISION, query: Buffer.concat(blocks) }
    second.search.onFrame(1, packr.pack([22, 1, 1, request]))
    return answer.promise
  }
  t.has(await answerTo(1), { revision: REVISION })
  t.equal(await answerTo(129), 'declined')
})
