// Requests at the other nodes do not wait for the leader's main thread.

import { COMMAND_VERSION } from '../../src/ledger/index.js'
import { encodeRequest, versionOfOwnRequest } from '../../src/store/index.js'
import {
  allocate,
  allocationOf,
  GatewayCluster,
  type GatewayNode,
  watch,
} from '../support/gateway-cluster.js'
import { t } from '../support/tap.js'

async function stallLeader(version = COMMAND_VERSION) {
  const cluster = new GatewayCluster({ hasExactStatus: false })
  const { networkId } = await cluster.begin('10.0.0.0/24', version)
  const leader = await cluster.leader()
  leader.mainThread.stall()
  return { cluster, leader, networkId, follower: cluster.followersOf(leader)[0] as GatewayNode }
}

t.test("a follower's writes and reads are answered at once", async t => {
  const { cluster, leader, follower, networkId } = await stallLeader()
  const outcome = await cluster.runUntilSettled(follower.submit(allocate(networkId, 'web')), 50)
  t.equal(allocationOf(outcome).hostname, 'web')
  t.equal(await cluster.runUntilSettled(follower.read(), 50), outcome.revision)
  t.same(leader.allocationsNamed('web'), [], 'before the leader has applied the write')
})

t.test(
  'only a command that is newer than the version in use waits for the main thread',
  async t => {
    const { cluster, leader, follower, networkId } = await stallLeader(COMMAND_VERSION - 1)
    const newer = watch(follower.submit(allocate(networkId, 'newer'), { version: COMMAND_VERSION }))
    const usual = watch(follower.submit(allocate(networkId, 'usual')))
    await cluster.clock.run(100)
    t.same([newer.ending === null, usual.ending === null], [true, false])
    leader.mainThread.resume()
    await cluster.clock.run(100)
    t.match(newer.ending, { value: { ok: true } })
  },
)

t.test("the version of a node's own request is found without decoding it", async t => {
  for (let version = 1; version <= COMMAND_VERSION; version++) {
    const bytes = encodeRequest({
      version,
      session: { nodeId: 300, start: 2 },
      sequence: 1,
      awaitedFrom: 1,
      origin: { actor: 'alice', clientAddress: null, userAgent: null },
      principal: null,
      idempotency: null,
      command: allocate(1, 'web'),
      ...(version % 2 === 0 && { action: { afterRevision: 1 } }),
    })
    t.equal(versionOfOwnRequest(bytes), version)
  }
})
