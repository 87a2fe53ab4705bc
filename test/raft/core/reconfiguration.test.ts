// Tests membership changes on a running cluster (Ongaro's thesis, chapter 4). Changes use etcd's shorthand: v4, l4 and
// r4 make node 4 a voter, make it a learner, or remove it.

import type { MemberChange, MembershipChange } from '../../../src/raft/core/index.js'
import { t } from '../../support/tap.js'
import { CoreCluster } from './core-cluster.js'
import { CoreNode, emptyDisk, membershipOf } from './core-node.js'
import { parseChange } from './etcd-cases.js'
import {
  acceptedAppendResponse,
  drain,
  electWithFakeVotes,
  entriesOf,
  nodeWithLog,
} from './messages.js'

function changeOf(
  words: string,
  transition: MembershipChange['transition'] = 'auto',
): MembershipChange {
  const changes: MemberChange[] = words.split(' ').filter(Boolean).map(parseChange)
  return { transition, changes, context: new Uint8Array() }
}

/** Nodes 1 to 3 start from a snapshot, with node 1 as leader. Nodes 4 and 5 exist but are empty. */
function newCluster(): CoreCluster {
  const disks = Object.fromEntries(
    [1, 2, 3].map(id => {
      const disk = emptyDisk(membershipOf([1, 2, 3]))
      disk.compacted = { index: 1, term: 1, timeMs: 0 }
      disk.hardState = { term: 1, vote: 0, commit: 1 }
      disk.applied = { ...disk.compacted, membership: disk.applied.membership }
      return [id, disk]
    }),
  )
  const empty = () => emptyDisk(membershipOf([]))
  return new CoreCluster([1, 2, 3, 4, 5], {}, { ...disks, 4: empty(), 5: empty() }).elect(1)
}

function propose(cluster: CoreCluster, words: string, transition?: MembershipChange['transition']) {
  const result = cluster.core(1).proposeChange(changeOf(words, transition), 0)
  cluster.settle()
  return result
}

t.test('a node joins as a learner, catches up by a snapshot, and is promoted', async t => {
  const cluster = newCluster()
  t.equal(propose(cluster, 'l4'), 'accepted')
  cluster.tick(2)
  t.match(cluster.core(4).status(), { commit: 3, membership: { voters: [1, 2, 3], learners: [4] } })
  const [, , , progress] = cluster.core(1).status().progress
  t.match(progress, { nodeId: 4, state: 'replicate', match: 3, learner: true })
  t.equal(propose(cluster, 'v4'), 'accepted')
  t.match(cluster.core(4).status().membership, { voters: [1, 2, 3, 4], learners: [] })
})

t.test(
  'several voters change through a joint configuration that is left automatically',
  async t => {
    const cluster = newCluster()
    cluster.drop = ({ type }) => type === 'append-response'
    t.equal(propose(cluster, 'r2 r3 v4 v5'), 'accepted')
    t.same(
      cluster.core(1).status().membership.votersOutgoing,
      [],
      'not before it is committed and applied',
    )
    cluster.heal()
    cluster.tick(2)
    for (const id of [1, 4, 5]) {
      t.same(cluster.core(id).status().membership, membershipOf([1, 4, 5]), `node ${id}`)
    }
  },
)

t.test('an explicit joint configuration lasts until it is left', async t => {
  const cluster = newCluster()
  t.equal(propose(cluster, 'r2 v4', 'explicit'), 'accepted')
  cluster.tick(5)
  t.match(cluster.core(1).status().membership, { voters: [1, 3, 4], votersOutgoing: [1, 2, 3] })
  t.equal(propose(cluster, 'v5'), 'change-in-flight')
  t.equal(propose(cluster, ''), 'accepted')
  t.same(cluster.core(1).status().membership, membershipOf([1, 3, 4]))
})

t.test('an implicit transition is joint even for a single change', async t => {
  const cluster = newCluster()
  cluster.core(1).proposeChange(changeOf('l2', 'implicit'), 0)
  const seen = new Set<number>()
  const { core } = cluster.node(1)
  const apply = core.applyMembershipChange.bind(core)
  core.applyMembershipChange = entry => {
    const membership = apply(entry)
    seen.add(membership.votersOutgoing.length)
    return membership
  }
  cluster.settle()
  cluster.tick(2)
  t.same([...seen], [3, 0])
  t.same(cluster.core(1).status().membership, membershipOf([1, 3], { learners: [2] }))
})

t.test('the entry that leaves a joint configuration waits until that is applied', async t => {
  for (const transition of ['auto', 'implicit'] as const) {
    const node = nodeWithLog([])
    electWithFakeVotes(node, [2])
    node.core.step(acceptedAppendResponse(2, 1, 1))
    drain(node)
    t.equal(node.core.proposeChange(changeOf('r3 v4', transition), 0), 'accepted')
    node.core.tick()
    drain(node)
    // Otherwise the old voters alone could commit both entries, without a majority of the new ones.
    t.equal(node.lastDurable, 2, `${transition}: only the joint configuration is in the log`)
    node.core.step(acceptedAppendResponse(2, 1, 2))
    drain(node)
    t.equal(node.lastDurable, 3, `${transition}: the entry that leaves it follows`)
  }
})

t.test('a joint configuration whose leader died is left by the next leader', async t => {
  const cluster = newCluster()
  // Leader 1 dies after committing the joint configuration, before it can replicate the entry that leaves it.
  cluster.core(1).proposeChange(changeOf('r1 v4'), 0)
  cluster.drop = message =>
    message.type === 'append' && message.entries.length > 0 && isInJointConfig(cluster, 1)
  cluster.settle()
  t.ok(isInJointConfig(cluster, 1) && isInJointConfig(cluster, 2))
  cluster.isolate(1)
  cluster.tick(60, [2, 3, 4, 5])
  const [leader] = [2, 3, 4].filter(id => cluster.core(id).status().role === 'leader')
  t.ok(leader)
  t.same(cluster.core(leader ?? 2).status().membership, membershipOf([2, 3, 4]))
})

function isInJointConfig(cluster: CoreCluster, nodeId: number): boolean {
  return cluster.core(nodeId).status().membership.votersOutgoing.length > 0
}

t.test('a learner is added while one of three voters is down', async t => {
  const cluster = newCluster()
  cluster.isolate(3)
  t.equal(propose(cluster, 'l4'), 'accepted')
  cluster.tick(3, [1, 2, 4])
  const { membership, progress } = cluster.core(1).status()
  t.same(membership, membershipOf([1, 2, 3], { learners: [4] }))
  const [leader, , , learner] = progress
  t.equal(learner?.match, leader?.match, 'and it catches up')
})

t.test('no change before the leader has committed an entry of its term (Ongaro, 2015)', async t => {
  const node = nodeWithLog([1, 1])
  // Node 1 becomes leader with a faked vote from node 2.
  electWithFakeVotes(node, [2])
  t.equal(node.core.proposeChange(changeOf('v4'), 0), 'term-not-committed')
  node.core.step(acceptedAppendResponse(2, 2, 3))
  t.equal(
    node.core.proposeChange(changeOf('v4'), 0),
    'change-in-flight',
    'nor before it is applied',
  )
  drain(node)
  t.equal(node.core.proposeChange(changeOf('v4'), 0), 'accepted')
})

t.test('a change is refused until the previous one is applied', async t => {
  const node = nodeWithLog([])
  electWithFakeVotes(node, [2])
  node.core.step(acceptedAppendResponse(2, 1, 1))
  drain(node)
  t.equal(node.core.proposeChange(changeOf('v4'), 0), 'accepted')
  t.equal(node.core.proposeChange(changeOf('r3'), 0), 'change-in-flight')
  drain(node)
  node.core.step(acceptedAppendResponse(2, 1, 2))
  t.equal(
    node.core.proposeChange(changeOf('r3'), 0),
    'change-in-flight',
    'committed, but not yet applied',
  )
  drain(node)
  t.equal(node.core.proposeChange(changeOf('r3'), 0), 'accepted')
})

t.test('an invalid change is refused, and only the leader accepts changes', async t => {
  const cluster = newCluster()
  for (const words of ['r1 r2 r3', '', 'v0']) t.equal(propose(cluster, words), 'invalid', words)
  t.equal(cluster.core(2).proposeChange(changeOf('v4'), 0), 'not-leader')
})

t.test('a change takes effect when it is applied, not when it is appended', async t => {
  const cluster = newCluster()
  cluster.isolate(1)
  propose(cluster, 'r2')
  t.same(cluster.core(1).status().membership.voters, [1, 2, 3])
})

t.test(
  'a leader that removes itself leads until that is applied, does not count itself, and steps down',
  async t => {
    const cluster = newCluster()
    t.equal(propose(cluster, 'r1'), 'accepted')
    t.match(cluster.core(1).status(), { role: 'follower', membership: { voters: [2, 3] } })
    t.equal(cluster.propose(1, 'x'), 'not-leader')
    t.match(
      cluster.core(2).status(),
      { commit: 3, membership: { voters: [2, 3] } },
      'the others know',
    )
    cluster.tick(100)
    t.equal(cluster.core(1).status().role, 'follower', 'and it never campaigns again')
    t.match(cluster.core(2).status(), { role: 'leader' })
  },
)

t.test('a leader that demotes itself steps down as well', async t => {
  const cluster = newCluster()
  propose(cluster, 'l1')
  t.match(cluster.core(1).status(), {
    role: 'follower',
    membership: { voters: [2, 3], learners: [1] },
  })
})

t.test('entries are committed without waiting for a removed voter', async t => {
  const cluster = newCluster()
  cluster.isolate(3)
  propose(cluster, 'r3')
  cluster.isolate(2, 3)
  cluster.propose(1, 'a')
  cluster.settle()
  t.equal(cluster.core(1).status().commit, 3, 'only one of the two voters has the new entry')
  cluster.isolate(3)
  cluster.tick(1)
  t.equal(cluster.core(1).status().commit, 4)
})

t.test('replaying a change older than the applied membership has no effect', async t => {
  const membership = membershipOf([1, 2, 3])
  const disk = emptyDisk(membership)
  disk.entries = entriesOf([1, 1, 1])
  disk.hardState = { term: 1, vote: 0, commit: 3 }
  disk.applied = { index: 3, term: 1, timeMs: 0, membership }
  const node = new CoreNode(1, disk)
  const old = { index: 2, term: 1, kind: 'membership', timeMs: 0, data: new Uint8Array() } as const
  t.equal(node.core.applyMembershipChange(old), membership)
})

t.test('a node refuses to start with an invalid membership', async t => {
  const unsound = [
    membershipOf([2, 1]),
    membershipOf([1, 2], { learners: [2] }),
    membershipOf([1, 2], { learnersNext: [3] }),
    membershipOf([1, 2], { votersOutgoing: [1], learnersNext: [1] }),
    membershipOf([1], { autoLeave: true }),
  ]
  for (const membership of unsound) {
    t.throws(() => new CoreNode(1, emptyDisk(membership)), /membership is sound/)
  }
})
