// The status waits for a distant or backlogged leader, but not for one that is gone. Time is simulated.
import type { LinkState } from '../../../src/gateway/index.js'
import { examineMembers, tryLeaderView } from '../../../src/service/cluster/examine.js'
import type { Service } from '../../../src/service/index.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'

type Network = {
  readonly roundTripMs: number | null
  readonly answerMs: number
  readonly silentMs?: number
  readonly outgoing?: LinkState
}

/** What node 2 finds out about node 1, which leads. */
async function examine({ roundTripMs, answerMs, silentMs = 0, outgoing = 'up' }: Network) {
  const time = new SimClock()
  const clock = time.node()
  const service = {
    internal: {
      clock,
      gateway: { peerLinks: () => [{ nodeId: 1, outgoing, incoming: 'up', roundTripMs }] },
    },
    raft: { status: () => ({ leaderId: 1, leaderHeardMs: silentMs }) },
    cluster: {
      nodeId: 2,
      msSinceHeardFrom: () => silentMs,
      softwareVersionOf: () => ({ commandVersion: 18 }),
    },
    leaderView: (timeoutMs: number) =>
      new Promise((resolve, reject) => {
        clock.after(answerMs, () => resolve({ leaderId: 1 }))
        clock.after(timeoutMs, () => reject(new Error('no leader answered')))
      }),
    memberFacts: async (nodeIds: number[], timeoutMs: number) =>
      new Map(answerMs < timeoutMs ? nodeIds.map(id => [id, { clockAheadMs: 0 }]) : []),
  } as unknown as Service
  const leader = tryLeaderView(service)
  await time.run(10_000)
  const [report] = await examineMembers(service, [1])
  return { hasLeader: (await leader) !== null, answers: report?.answers, hasFacts: !!report?.facts }
}

t.test('a leader that is 600 ms away answers in time', async t => {
  const complete = { hasLeader: true, answers: true, hasFacts: true }
  t.same(await examine({ roundTripMs: 600, answerMs: 650 }), complete)
  t.same(await examine({ roundTripMs: null, answerMs: 650 }), complete, 'before the first pong')
})

t.test('a late answer is awaited only from a leader that is heard and can be asked', async t => {
  const backlog = { roundTripMs: 20, answerMs: 2_100 }
  const gone = { hasLeader: false, answers: false }
  t.has(await examine(backlog), { hasLeader: true, answers: true })
  t.has(await examine({ ...backlog, silentMs: 600 }), gone)
  t.has(await examine({ ...backlog, outgoing: 'down' }), gone)
})
