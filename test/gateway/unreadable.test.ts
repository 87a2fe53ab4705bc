// Tests that commands the leader cannot decode, from a newer or broken peer, never enter the log.

import { encodeForwardFrame } from '../../src/gateway/forward-frame.js'
import { allocate, allocationOf, GatewayCluster, watch } from '../support/gateway-cluster.js'
import { t } from '../support/tap.js'

const undecodable: readonly { readonly what: string; readonly bytes: Uint8Array }[] = [
  { what: 'no bytes', bytes: new Uint8Array(0) },
  { what: 'a future format', bytes: Uint8Array.of(99, 1, 2, 3) },
  { what: 'a known format, damaged', bytes: Uint8Array.of(1, 0xdd, 0xff) },
]

t.test('undecodable commands stop no node', async t => {
  const cluster = new GatewayCluster()
  const { networkId } = await cluster.begin()
  const leader = await cluster.leader()
  const [follower] = cluster.followersOf(leader)
  if (follower === undefined) throw new Error('three nodes have a follower')
  const { lastIndex } = leader.driver.status()
  for (const { what, bytes } of undecodable) {
    const commands = [{ sequence: 7, bytes }]
    // `start` is the sender's start count. Any sequence number will do.
    const frame = encodeForwardFrame({ type: 'forward', start: 1, commands })
    follower.driver.sendApplication(leader.nodeId, frame)
    await cluster.clock.run(100)
    t.equal(leader.driver.status().lastIndex, lastIndex, what)
  }
  t.ok(leader.record.logged('a forwarded command cannot be read here and is refused'))
  allocationOf(await cluster.runUntilSettled(follower.submit(allocate(networkId, 'after'))))
  for (const { record } of cluster.nodes) t.same(record.fatal, [])
})

t.test('the forwarding node reports that the command was not applied', async t => {
  const cluster = new GatewayCluster()
  const { networkId } = await cluster.begin()
  const leader = await cluster.leader()
  const [follower] = cluster.followersOf(leader)
  if (follower === undefined) throw new Error('three nodes have a follower')
  // Numbers the messages sent to the leader from 0.
  let lastSendIndex = -1
  cluster.network.onSendApplication = (_from, to) => {
    if (to === leader.nodeId) lastSendIndex += 1
  }
  cluster.network.cut(follower.nodeId, leader.nodeId)
  const watched = watch(follower.submit(allocate(networkId, 'newer')))
  await cluster.clock.run(20)
  t.equal(lastSendIndex, 0, 'the command was forwarded once, and lost')
  const refusal = { type: 'refused', start: 1, reason: 'unreadable', sequences: [1] } as const
  follower.gateway.onFrame(leader.nodeId, encodeForwardFrame(refusal))
  await cluster.clock.run(50)
  // `ending` is how the submit settled. The outcome is 'known' when the command was certainly not applied.
  t.match(watched.ending, { error: { code: 'not-understood', outcome: 'known' } })
})
