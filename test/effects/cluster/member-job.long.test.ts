// When the member job demotes and promotes a node.

import { memberJobDefaults } from '../../../src/effects/cluster/member-job.js'
import type { MemberChange } from '../../../src/effects/cluster/member-steps.js'
import { jobWakeups, MemberJob } from '../../../src/effects/index.js'
import { COMMAND_VERSION } from '../../../src/ledger/index.js'
import { GatewayCluster } from '../../support/gateway-cluster.js'
import { t } from '../../support/tap.js'

const nodeIds = [1, 2, 3]
const members = nodeIds.map(nodeId => ({
  nodeId,
  raftAddress: `${nodeId}`,
  apiAddress: `${nodeId}`,
  dataUuid: `data-${nodeId}`,
}))

for (const canTransfer of [true, false])
  t.test(
    `a leader is demoted and promoted if transfers ${canTransfer ? 'work' : 'fail'}`,
    async t => {
      const cluster = new GatewayCluster({ seed: 1, nodeIds })
      await cluster.start()
      let rounds = 0
      for (const { gateway, driver, store, process, record } of cluster.nodes) {
        if (!canTransfer) driver.transferLeadership = () => {}
        new MemberJob(memberJobDefaults, {
          gateway,
          raft: driver,
          addressBook: () => store.reads.cluster()?.members ?? null,
          connected: () => {
            rounds += 1
            return members.map(member => ({ ...member, named: true }))
          },
          identify: async () => null,
          onWake: jobWakeups(store, driver),
          clock: process,
          log: record.log,
        })
      }
      const node = await cluster.leader()
      const { nodeId } = node
      const setVoting = async (voting: boolean): Promise<void> => {
        await cluster.runUntilSettled(
          node.submit({ type: 'member.set-voting', nodeId, voting, forced: false }),
        )
        await cluster.clock.run(15_000)
      }
      await cluster.runUntilSettled(
        node.submit(
          { type: 'genesis', clusterId: 1, clusterUuid: 'c-1', members },
          { version: COMMAND_VERSION },
        ),
      )
      await setVoting(false)
      t.same(node.driver.status().membership.learners, [nodeId])
      t.not((await cluster.leader()).nodeId, nodeId)
      rounds = 0
      await cluster.clock.run(5_000)
      t.equal(rounds, 0, 'the job does not poll because of a non-voter')
      await setVoting(true)
      t.same(node.driver.status().membership.voters, nodeIds)
    },
  )

t.test('a learner is promoted only once it has caught up', async t => {
  const { lagMax, stableMs } = memberJobDefaults
  const cluster = new GatewayCluster({ seed: 1, nodeIds: [1] })
  await cluster.start()
  const node = await cluster.leader()
  await cluster.runUntilSettled(
    node.submit(
      { type: 'genesis', clusterId: 1, clusterUuid: 'c-1', members },
      { version: COMMAND_VERSION },
    ),
  )
  const lastIndex = 10 * lagMax
  let learnerLag = lagMax + 1
  const changes: MemberChange[] = []
  new MemberJob(memberJobDefaults, {
    gateway: node.gateway,
    raft: {
      status: () => ({
        nodeId: 1,
        role: 'leader',
        lastIndex,
        membership: { voters: [1, 2], votersOutgoing: [], learners: [3] },
        progress: nodeIds.map(nodeId => {
          return { nodeId, active: true, match: lastIndex - (nodeId === 3 ? learnerLag : 0) }
        }),
        transferee: 0,
      }),
      changeMembership: async change => void changes.push(...change.changes),
      transferLeadership: () => {},
      probeDisks: async () => lastIndex,
    },
    addressBook: () => node.store.reads.cluster()?.members ?? null,
    connected: () => members.map(member => ({ ...member, named: true })),
    identify: async () => null,
    clock: node.process,
    log: node.record.log,
  })
  await cluster.clock.run(2 * stableMs)
  t.same(changes, [], 'it answers, but lags by one entry too many')
  learnerLag = lagMax
  await cluster.clock.run(2 * stableMs)
  t.same(changes[0], { type: 'voter', nodeId: 3 })
})
