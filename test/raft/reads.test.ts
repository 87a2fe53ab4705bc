// Tests the batching of ReadIndex requests: how concurrent callers share one request, and when it is retried.
// In `wait(quorum, deadlineMs)`, `quorum` makes the leader confirm that it still leads. A request's `context` is its
// id, and an answer with index 0 is a refusal.

import { ReadIndexBatcher } from '../../src/raft/read-index-batcher.js'
import { SimClock, settle } from '../support/sim-clock.js'
import { t } from '../support/tap.js'

function createReads(options: { callersMax?: number; requestsMax?: number; random?: number } = {}) {
  const clock = new SimClock()
  const requests: { context: number; quorum: boolean }[] = []
  const reads = new ReadIndexBatcher(
    {
      retryMs: 200,
      callersMax: options.callersMax ?? 100,
      requestsMax: options.requestsMax ?? 2,
    },
    {
      requestReadIndex: (context, quorum) => requests.push({ context, quorum }),
      clock: clock.node(),
      random: () => options.random ?? 0,
    },
  )
  const contextAt = (position: number) => requests.at(position)?.context ?? -1
  return { clock, requests, reads, contextAt }
}

/** Each promise's value or error code, or 'waits' while it is pending. */
async function states(promises: readonly Promise<unknown>[]): Promise<string[]> {
  const results = promises.map(() => 'waits')
  promises.forEach((promise, position) => {
    promise.then(
      value => {
        results[position] = `${value}`
      },
      error => {
        results[position] = error.code
      },
    )
  })
  await settle()
  return results
}

t.test(
  'callers queue until a leader is known, then share one request per kind of read',
  async t => {
    const { requests, reads, contextAt } = createReads()
    const waiting = [reads.wait(true, 1_000), reads.wait(false, 1_000), reads.wait(true, 1_000)]
    reads.flush()
    t.same(requests, [])
    reads.leaderChanged(2)
    reads.flush()
    t.same(
      requests.map(({ quorum }) => quorum),
      [false, true],
    )
    reads.handleReadState({ context: contextAt(1), index: 7 })
    t.same(await states(waiting), ['7', 'waits', '7'])
    reads.handleReadState({ context: contextAt(0), index: 5 })
    t.same(await states(waiting), ['7', '5', '7'])
  },
)

t.test('a caller never shares a request that was sent before it arrived', async t => {
  const { requests, reads, contextAt } = createReads()
  reads.leaderChanged(2)
  const early = reads.wait(true, 1_000)
  reads.flush()
  const late = reads.wait(true, 1_000)
  reads.handleReadState({ context: contextAt(0), index: 7 })
  t.same(await states([early, late]), ['7', 'waits'])
  reads.flush()
  t.equal(requests.length, 2)
  reads.handleReadState({ context: contextAt(1), index: 9 })
  t.same(await states([early, late]), ['7', '9'])
})

t.test('a refused request is retried after a delay', async t => {
  const { clock, requests, reads, contextAt } = createReads()
  reads.leaderChanged(2)
  const waiting = reads.wait(true, 1_000)
  reads.flush()
  reads.handleReadState({ context: contextAt(0), index: 0 })
  reads.flush()
  t.equal(requests.length, 1)
  await clock.run(200)
  reads.flush()
  t.equal(requests.length, 2)
  t.not(contextAt(0), contextAt(1))
  reads.handleReadState({ context: contextAt(1), index: 3 })
  t.same(await states([waiting]), ['3'])
})

t.test(
  'an unanswered request is retried, and its late reply releases only its own callers',
  async t => {
    const { clock, requests, reads, contextAt } = createReads()
    reads.leaderChanged(2)
    const waiting = reads.wait(true, 1_000)
    reads.flush()
    await clock.run(199)
    reads.expire(199)
    reads.flush()
    t.equal(requests.length, 1)
    reads.expire(200)
    reads.flush()
    t.equal(requests.length, 2)
    const later = reads.wait(true, 1_000)
    reads.flush()
    reads.handleReadState({ context: contextAt(0), index: 3 })
    t.same(await states([waiting, later]), ['3', 'waits'])
    reads.handleReadState({ context: contextAt(1), index: 4 })
    t.same(await states([later]), ['waits'], 'the retry was also sent before this caller arrived')
    reads.handleReadState({ context: contextAt(2), index: 5 })
    t.same(await states([later]), ['5'])
  },
)

t.test('a late reply does not release a caller who arrived just before the retry', async t => {
  const { reads, contextAt } = createReads()
  reads.leaderChanged(2)
  const early = reads.wait(true, 1_000)
  reads.flush()
  reads.expire(200)
  const late = reads.wait(true, 1_000)
  reads.flush()
  reads.handleReadState({ context: contextAt(0), index: 3 })
  t.same(await states([early, late]), ['3', 'waits'])
  reads.handleReadState({ context: contextAt(1), index: 4 })
  t.same(await states([late]), ['4'])
})

t.test('a reply to a request from before a restart releases nobody', async t => {
  const runs = [0.1, 0.5, 0.9].map(random => {
    const run = createReads({ random })
    run.reads.leaderChanged(2)
    const waiting = run.reads.wait(true, 1_000)
    run.reads.flush()
    return { waiting, ...run }
  })
  for (const run of runs)
    for (const other of runs)
      if (other !== run) run.reads.handleReadState({ context: other.contextAt(0), index: 3 })
  t.same(await states(runs.map(run => run.waiting)), ['waits', 'waits', 'waits'])
})

t.test('pending and refused requests go to a new leader at once', async t => {
  const { requests, reads, contextAt } = createReads()
  reads.leaderChanged(2)
  const refused = reads.wait(true, 1_000)
  reads.flush()
  reads.handleReadState({ context: contextAt(0), index: 0 })
  const open = reads.wait(false, 1_000)
  reads.flush()
  reads.leaderChanged(0)
  reads.flush()
  t.equal(requests.length, 2, 'there is no leader to send to')
  reads.leaderChanged(3)
  reads.flush()
  t.equal(requests.length, 4)
  reads.handleReadState({ context: contextAt(2), index: 8 })
  reads.handleReadState({ context: contextAt(3), index: 9 })
  t.same(await states([refused, open]), ['9', '8'])
})

t.test('requests in flight are limited, and later callers share the next', async t => {
  const { requests, reads, contextAt } = createReads({ requestsMax: 2 })
  reads.leaderChanged(2)
  const waiting: Promise<number>[] = []
  for (let turn = 0; turn < 5; turn++) {
    waiting.push(reads.wait(true, 1_000))
    reads.flush()
  }
  t.equal(requests.length, 2)
  reads.handleReadState({ context: contextAt(0), index: 1 })
  reads.flush()
  t.equal(requests.length, 3)
  reads.handleReadState({ context: contextAt(2), index: 3 })
  t.same(await states(waiting), ['1', '3', '3', '3', '3'], 'a reply also covers earlier callers')
})

t.test('callers wait no longer than their deadlines, and are told why', async t => {
  const { reads } = createReads()
  const lost = reads.wait(true, 100)
  reads.expire(99)
  t.same(await states([lost]), ['waits'])
  reads.expire(100)
  t.same(await states([lost]), ['no-leader'])
  reads.leaderChanged(2)
  const asked = reads.wait(true, 150)
  const patient = reads.wait(true, 5_000)
  reads.flush()
  const queued = reads.wait(true, 150)
  reads.expire(150)
  t.same(await states([asked, patient, queued]), ['deadline', 'waits', 'deadline'])
})

t.test('the number of waiting callers is limited, and any outcome frees a slot', async t => {
  const { reads, contextAt } = createReads({ callersMax: 3 })
  reads.leaderChanged(2)
  const first = [reads.wait(true, 100), reads.wait(true, 1_000), reads.wait(false, 1_000)]
  t.same(await states([...first, reads.wait(true, 1_000)]), [
    'waits',
    'waits',
    'waits',
    'overloaded',
  ])
  reads.flush()
  reads.expire(100)
  reads.handleReadState({ context: contextAt(-1), index: 1 })
  const second = [reads.wait(true, 1_000), reads.wait(true, 1_000)]
  t.same(await states([...first, ...second]), ['deadline', '1', 'waits', 'waits', 'waits'])
  t.same(await states([reads.wait(true, 1_000)]), ['overloaded'])
  reads.rejectAll(new Error('over'))
  t.same(await states([reads.wait(true, 1_000)]), ['waits'])
})

t.test('request contexts differ between restarts of a node', async t => {
  const contexts = [0.1, 0.100001, 0.9].map(random => {
    const { reads, contextAt } = createReads({ random })
    reads.leaderChanged(2)
    void reads.wait(true, 1_000)
    reads.flush()
    return contextAt(0)
  })
  t.equal(new Set(contexts).size, 3)
  for (const context of contexts) t.ok(Number.isSafeInteger(context + 2 ** 32))
})
