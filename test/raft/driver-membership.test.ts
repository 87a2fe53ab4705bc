// Tests membership changes on simulated nodes, and the result that the driver returns to the caller.

import type { MemberChange, MembershipChange } from '../../src/raft/core/index.js'
import { type ClusterNode, RaftCluster } from '../support/raft-cluster.js'
import { t } from '../support/tap.js'

/**
 * @param transition `auto` uses a joint configuration only if needed. `implicit` always does, and leaves it
 * automatically. `explicit` stays in it until an empty change.
 */
function change(
  transition: MembershipChange['transition'],
  ...changes: readonly MemberChange[]
): MembershipChange {
  return { transition, changes, context: new Uint8Array() }
}

function requestChange(
  node: ClusterNode,
  wanted: MembershipChange,
  timeoutMs = 5_000,
): Promise<void> {
  return node.driver.changeMembership(wanted, node.process.monotonicMs() + timeoutMs)
}

/** Three members that have committed the command 'before'. Node 4 is running but is not yet a member. */
async function clusterWithSpare(): Promise<{ cluster: RaftCluster; leader: ClusterNode }> {
  const cluster = await new RaftCluster({ spareIds: [4] }).start()
  const leader = await cluster.leader()
  leader.propose('before')
  await cluster.waitUntilApplied('before', [leader])
  return { cluster, leader }
}

t.test('a learner is added, catches up, and becomes a voter', async t => {
  const { cluster, leader } = await clusterWithSpare()
  await cluster.runUntilSettled(
    requestChange(leader, change('auto', { type: 'learner', nodeId: 4 })),
  )
  t.same(leader.driver.status().membership.learners, [4])
  await cluster.waitUntilApplied('before')
  await cluster.runUntilSettled(requestChange(leader, change('auto', { type: 'voter', nodeId: 4 })))
  t.same(leader.driver.status().membership.voters, [1, 2, 3, 4])
  t.same(
    leader.state.applied.membership,
    leader.driver.status().membership,
    'and the state machine has it',
  )
})

t.test('replacing a voter resolves only after the joint configuration has been left', async t => {
  const { cluster, leader } = await clusterWithSpare()
  const [replaced] = cluster.followersOf(leader)
  if (replaced === undefined) throw new Error('three nodes have a follower')
  const replace = change(
    'implicit',
    { type: 'voter', nodeId: 4 },
    { type: 'remove', nodeId: replaced.nodeId },
  )
  await cluster.runUntilSettled(requestChange(leader, replace))
  const { membership } = leader.driver.status()
  t.same(membership.votersOutgoing, [])
  t.notOk(membership.voters.includes(replaced.nodeId))
  t.ok(membership.voters.includes(4))
  leader.propose('with the new one')
  await cluster.waitUntilApplied('with the new one', [cluster.node(4)])
})

t.test('an explicit joint configuration is entered, and left by a second change', async t => {
  const { cluster, leader } = await clusterWithSpare()
  await cluster.runUntilSettled(
    requestChange(leader, change('explicit', { type: 'voter', nodeId: 4 })),
  )
  t.same(leader.driver.status().membership.votersOutgoing, [1, 2, 3])
  await cluster.runUntilSettled(requestChange(leader, change('auto')))
  t.same(leader.driver.status().membership.votersOutgoing, [])
})

t.test('a follower refuses a change and names the leader', async t => {
  const { cluster, leader } = await clusterWithSpare()
  const follower = cluster.nodes.find(node => node !== leader && node.nodeId !== 4)
  if (follower === undefined) throw new Error('three nodes have a follower')
  await t.rejects(requestChange(follower, change('auto', { type: 'learner', nodeId: 4 })), {
    code: 'change-refused',
    message: `only the leader changes members: it is node ${leader.nodeId}`,
  })
})

t.test(
  'a second change while one is in flight is refused, and so is an impossible one',
  async t => {
    const { cluster, leader } = await clusterWithSpare()
    const first = requestChange(leader, change('auto', { type: 'learner', nodeId: 4 }))
    await t.rejects(requestChange(leader, change('auto', { type: 'remove', nodeId: 2 })), {
      code: 'change-refused',
      message: /another change/,
    })
    await cluster.runUntilSettled(first)
    const removeAll = change(
      'auto',
      ...[1, 2, 3].map(nodeId => ({ type: 'remove', nodeId }) as const),
    )
    await t.rejects(requestChange(leader, removeAll), {
      code: 'change-refused',
      message: /impossible/,
    })
  },
)

t.test('a change that a new leader overwrote is reported as lost, not as done', async t => {
  const { cluster, leader } = await clusterWithSpare()
  cluster.network.isolate(leader.nodeId)
  const lost = requestChange(leader, change('auto', { type: 'learner', nodeId: 4 }), 60_000)
  const newLeader = await cluster.leader(leader.driver.status().term)
  newLeader.propose('instead')
  cluster.network.heal()
  await t.rejects(cluster.runUntilSettled(lost), { code: 'no-leader' })
  t.same(leader.driver.status().membership.learners, [])
})

t.test('a change without a quorum ends at its deadline', async t => {
  const { cluster, leader } = await clusterWithSpare()
  for (const node of cluster.followersOf(leader)) node.crash()
  const withoutQuorum = requestChange(leader, change('auto', { type: 'learner', nodeId: 4 }), 300)
  await t.rejects(cluster.runUntilSettled(withoutQuorum), { code: 'deadline' })
})
