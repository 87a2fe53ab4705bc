// The rules that keep a leader in office on long, thin and one-way links. The liveness simulation tests them together.
import type { Message } from '../../../src/raft/core/index.js'
import { t } from '../../support/tap.js'
import type { CoreNode } from './core-node.js'
import {
  acceptedAppendResponse,
  append,
  drain,
  electWithFakeVotes,
  entriesOf,
  heartbeat,
  nodeWithLog,
  vote,
  voteResponse,
} from './messages.js'

const RESPONSE_TIMEOUTS = 3

/** Node 1 leads and node 2 has caught up. Node 3 has never responded. */
function newLeader(): CoreNode {
  const node = nodeWithLog([], { options: { responseTimeouts: RESPONSE_TIMEOUTS } })
  electWithFakeVotes(node, [2])
  node.core.step(acceptedAppendResponse(2, 1, 1))
  passTimeouts(node, 1)
  return node
}

function passTimeouts(node: CoreNode, count: number, onTick = (): void => {}): Message[] {
  for (let tick = 0; tick < count * node.core.options.electionTicks; tick++) {
    onTick()
    node.core.tick()
  }
  return drain(node)
}

function respond(node: CoreNode, from: number): void {
  node.core.step({ type: 'heartbeat-response', from, to: 1, term: 1, round: 0, clockMs: 0 })
}

t.test('a leader waits several election timeouts for a silent quorum', async t => {
  const node = newLeader()
  passTimeouts(node, RESPONSE_TIMEOUTS - 1)
  respond(node, 2)
  passTimeouts(node, RESPONSE_TIMEOUTS)
  const quorumSilentTicks = (RESPONSE_TIMEOUTS - 1) * node.core.options.electionTicks
  t.match(node.core.status(), { role: 'leader', quorumSilentTicks })
  passTimeouts(node, 1)
  t.equal(node.core.role, 'follower')
})

t.test('a leader does not wait for followers whose connections have closed', async t => {
  const node = newLeader()
  for (const nodeId of [2, 3]) node.core.peerUnreachable(nodeId)
  passTimeouts(node, 1)
  t.equal(node.core.role, 'follower')
})

t.test('a leader whose quorum is silent does not answer weak reads by itself', async t => {
  const node = newLeader()
  node.core.readIndex(1, false)
  t.same(node.take().readStates, [{ context: 1, index: 1 }])
  passTimeouts(node, 1)
  node.core.readIndex(2, false)
  t.same(node.take().readStates, [])
})

t.test('a transfer waits longer for a target that responds than for a silent one', async t => {
  for (const [target, expected] of [
    [2, RESPONSE_TIMEOUTS],
    [3, 1],
  ] as const) {
    const node = newLeader()
    node.core.transferLeadership(target)
    let timeouts = 0
    for (; timeouts < 10 && node.core.propose([new Uint8Array(1)], 0) !== 'accepted'; timeouts++)
      passTimeouts(node, 1, () => respond(node, 2))
    t.equal(timeouts, expected)
  }
})

t.test('a target that was asked to campaign may be silent while it stores its vote', async t => {
  const node = newLeader()
  const propose = (): string => node.core.propose([new Uint8Array(1)], 0)
  node.core.transferLeadership(2)
  t.match(drain(node).at(-1), { type: 'timeout-now', to: 2 })
  // Node 3 keeps the leader in office meanwhile.
  passTimeouts(node, RESPONSE_TIMEOUTS - 1, () => respond(node, 3))
  t.equal(propose(), 'not-leader', 'the target would lose its election for lack of this entry')
  passTimeouts(node, 1, () => respond(node, 3))
  t.equal(propose(), 'accepted', 'the transfer is abandoned in the end')
})

t.test('a large entry is sent once, however often the probe before it is repeated', async t => {
  const node = newLeader()
  const sentCount = (): number =>
    drain(node).flatMap(each => (each.type === 'append' && each.to === 2 ? each.entries : []))
      .length
  node.core.peerUnreachable(2)
  node.core.propose([new Uint8Array(100_000)], 0)
  for (let probe = 0; probe < 3; probe++) {
    respond(node, 2)
    t.equal(sentCount(), 0)
  }
  node.core.step(acceptedAppendResponse(2, 1, 1))
  t.equal(sentCount(), 1)
})

t.test(
  'a message that is still arriving counts as a heartbeat only if the leader sends it',
  async t => {
    const node = nodeWithLog([])
    node.core.step(heartbeat({ from: 2, term: 1 }))
    drain(node)
    const responses = passTimeouts(node, 3, () => node.core.receiving(2))
    t.equal(node.core.status().leaderId, 2)
    t.match(responses[0], { type: 'append-response', to: 2, accepted: false, rejectedIndex: 0 })
    passTimeouts(node, 3, () => node.core.receiving(3))
    t.equal(node.core.role, 'pre-candidate')
  },
)

t.test('a pre-candidate yields only once to a rival that never wins', async t => {
  const node = nodeWithLog([])
  for (const role of ['follower', 'pre-candidate']) {
    node.core.campaign()
    node.core.step(vote({ from: 3, term: 1, pre: true }))
    t.equal(node.core.role, role)
  }
})

t.test('a follower tolerates longer gaps after a short one, but not after a partition', async t => {
  const node = nodeWithLog([], { options: { responseTimeouts: 5 } })
  const hear = (): void => node.core.step(heartbeat({ from: 2, term: 1 }))
  const keepsLeaderFor = (timeouts: number): boolean => {
    hear()
    passTimeouts(node, timeouts)
    return node.core.status().leaderId === 2
  }
  t.notOk(keepsLeaderFor(10))
  t.notOk(keepsLeaderFor(2), 'the partition earned no grace')
  t.ok(keepsLeaderFor(3))
  passTimeouts(node, 80, hear)
  t.notOk(keepsLeaderFor(2), 'the grace has ended')
})

t.test('a leader that commits nothing is replaced only if a quorum agrees', async t => {
  const node = nodeWithLog([], { options: { responseTimeouts: RESPONSE_TIMEOUTS } })
  const asksForVotes = (): boolean =>
    passTimeouts(node, 2 * RESPONSE_TIMEOUTS, () =>
      node.core.step(heartbeat({ from: 2, term: 1 })),
    ).some(({ type }) => type === 'vote')
  t.notOk(asksForVotes(), 'an idle leader is not stuck')
  node.core.step(append({ from: 2, term: 1, entries: entriesOf([1]) }))
  drain(node)
  t.ok(asksForVotes())
  t.match(node.core.status(), { role: 'follower', leaderId: 2 })
  node.core.step(voteResponse({ from: 3, term: 2, pre: true }))
  t.match(node.core.status(), { role: 'candidate', term: 2 })
})

t.test('rounds of reads overlap, and each confirms only the reads before it', async t => {
  const node = newLeader()
  for (const context of [1, 2, 3]) {
    node.core.readIndex(context, true)
    drain(node)
    for (let tick = 0; tick < node.core.options.heartbeatTicks; tick++) node.core.tick()
  }
  node.core.step({ type: 'heartbeat-response', from: 2, to: 1, term: 1, round: 2, clockMs: 0 })
  t.same(
    node.take().readStates.map(({ context }) => context),
    [1, 2],
  )
})
