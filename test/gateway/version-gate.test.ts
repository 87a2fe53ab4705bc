// Tests clusters with mixed program versions: a command that an older member cannot apply never enters the log.

import { encodeForwardFrame } from '../../src/gateway/forward-frame.js'
import { COMMAND_VERSION, type Command, commandVersionOf } from '../../src/ledger/index.js'
import { pack } from '../../src/store/codec/packed.js'
import { encodeRequest } from '../../src/store/index.js'
import { allocate, allocationOf, GatewayCluster } from '../support/gateway-cluster.js'
import { t } from '../support/tap.js'

/** A command that was introduced in command version 2. */
const VERSION_2_COMMAND: Command = { type: 'effects.switch', on: false }

/** The cluster is still at command version 1. */
async function startCluster() {
  const cluster = new GatewayCluster()
  const { networkId } = await cluster.begin('10.0.0.0/24', 1)
  const leader = await cluster.leader()
  const [follower] = cluster.followersOf(leader)
  if (follower === undefined) throw new Error('three nodes have a follower')
  return { cluster, networkId, leader, follower }
}

t.test('a command that not every member can apply is refused by leader and follower', async t => {
  const { cluster, networkId, leader, follower } = await startCluster()
  t.equal(commandVersionOf(VERSION_2_COMMAND), 2)
  // `versionLimit` is the highest command version that a node believes all members support.
  for (const node of cluster.nodes) node.versionLimit = 1
  const { lastIndex } = leader.driver.status()
  // `outcome: 'known'` means that the command certainly had no effect.
  const refused = { code: 'version-gate', outcome: 'known', message: /upgrade/ }
  for (const node of [leader, follower])
    await t.rejects(
      cluster.runUntilSettled(node.submit(VERSION_2_COMMAND)),
      refused,
      `node ${node.nodeId}`,
    )
  t.equal(leader.driver.status().lastIndex, lastIndex, 'and is not in the log')
  allocationOf(await cluster.runUntilSettled(follower.submit(allocate(networkId, 'others go on'))))
  t.equal(follower.store.reads.cluster()?.commandVersion, undefined)

  for (const node of cluster.nodes) node.versionLimit = COMMAND_VERSION
  t.ok(
    (await cluster.runUntilSettled(follower.submit(VERSION_2_COMMAND))).ok,
    'accepted once every member supports it',
  )
  await cluster.waitUntilCaughtUp()
  for (const { store } of cluster.nodes)
    t.equal(store.reads.cluster()?.commandVersion, 2, 'every node has recorded version 2')
  const hashes = await Promise.all(cluster.nodes.map(node => node.stateHash()))
  t.equal(new Set(hashes).size, 1)
})

t.test(
  'a command of an unknown version from a newer peer is refused, and no node stops',
  async t => {
    const { cluster, networkId, leader, follower } = await startCluster()
    const command = allocate(networkId, 'of tomorrow')
    const origin = { actor: 'alice', clientAddress: null, userAgent: null }
    // A request in the follower's first run (`start: 1`), with an arbitrary sequence number.
    const session = { nodeId: follower.nodeId, start: 1 }
    const request = { version: 1, session, sequence: 90, awaitedFrom: 90, origin, command }
    const bytes = encodeRequest({ ...request, principal: null, idempotency: null })
    // The version is at byte 2, after the format byte and the MessagePack array header.
    const newer = Uint8Array.from(bytes)
    t.equal(newer[2], pack(1)[0])
    newer[2] = COMMAND_VERSION + 1
    const { lastIndex } = leader.driver.status()
    const commands = [{ sequence: 90, bytes: newer }]
    const frame = encodeForwardFrame({ type: 'forward', start: 1, commands })
    follower.driver.sendApplication(leader.nodeId, frame)
    await cluster.clock.run(200)
    t.equal(leader.driver.status().lastIndex, lastIndex)
    const [line] = leader.record.lines.filter(({ message }) => message.startsWith('a forwarded'))
    t.match(line?.fields, {
      from: follower.nodeId,
      reason: /command version \d.* upgrade this node/,
    })
    for (const { record } of cluster.nodes) t.same(record.fatal, [])
  },
)
