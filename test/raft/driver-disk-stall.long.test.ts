// Tests a disk that hangs instead of failing: a leader transfers leadership, and a follower waits without campaigning.

import { type ClusterNode, RaftCluster } from '../support/raft-cluster.js'
import { t } from '../support/tap.js'

const STALL_MS = 1_000

async function startCluster(): Promise<{ cluster: RaftCluster; leader: ClusterNode }> {
  const cluster = await new RaftCluster().start()
  const leader = await cluster.leader()
  leader.propose('before')
  await cluster.waitUntilApplied('before')
  await cluster.clock.run(100)
  return { cluster, leader }
}

t.test(
  'a leader whose disk hangs hands over, and can lead again once the disk recovers',
  async t => {
    const { cluster, leader: hung } = await startCluster()
    const { term } = hung.driver.status()
    hung.disk.hang()
    hung.propose('only on the others')
    await cluster.waitUntilApplied('only on the others', cluster.followersOf(hung))
    await cluster.clock.run(STALL_MS / 2)
    t.equal(hung.driver.status().role, 'leader', 'a slow write alone is no reason to hand over')
    await cluster.clock.run(STALL_MS)
    const next = await cluster.leader(term)
    t.not(next, hung)
    t.equal(next.driver.status().term, term + 1, 'the handover takes one election')
    t.match(hung.driver.status(), { role: 'follower', diskStalled: true, leaderId: next.nodeId })
    t.ok(hung.driver.status().diskWaitMs >= STALL_MS)
    t.ok(hung.logged('the log disk is not responding'))
    next.propose('goes on')
    await cluster.waitUntilApplied('goes on', cluster.followersOf(hung))
    t.notOk(
      hung.state.texts.includes('only on the others'),
      'it applies nothing that its own disk lacks',
    )

    hung.disk.stopHanging()
    await cluster.waitUntilApplied('goes on')
    t.match(hung.driver.status(), { diskStalled: false, diskWaitMs: 0 })
    t.ok(hung.logged('the log disk is responding again'))
    t.equal(hung.counts.diskStalls, 1)
    t.equal(hung.fatal.length, 0)
    next.driver.transferLeadership(hung.nodeId)
    t.equal(await cluster.leader(next.driver.status().term), hung)
  },
)

t.test('a follower whose disk hangs does not campaign when its leader is gone', async t => {
  const { cluster, leader } = await startCluster()
  const [hung, other] = cluster.followersOf(leader)
  if (hung === undefined || other === undefined) throw new Error('three nodes, two followers')
  hung.disk.hang()
  leader.propose('after')
  await cluster.waitUntilApplied('after', [leader, other])
  await cluster.clock.run(2 * STALL_MS)
  t.match(hung.driver.status(), { diskStalled: true, leaderId: leader.nodeId })
  const sent: string[] = []
  cluster.network.onSend = (from, _, messages) => {
    if (from === hung.nodeId) for (const message of messages) sent.push(message.type)
  }
  const { term } = leader.driver.status()
  leader.crash()
  await cluster.clock.run(5_000)
  t.notOk(sent.includes('vote'), 'it asks nobody for a vote')
  t.equal(other.driver.status().role === 'leader', false, 'one of three is no quorum')
  hung.disk.stopHanging()
  await cluster.leader(term)
})

t.test('a leader whose disk hangs stays leader if no other node could be elected', async t => {
  const { cluster, leader } = await startCluster()
  for (const node of cluster.nodes) node.disk.hang()
  leader.propose('waits for all disks')
  await cluster.clock.run(5_000)
  t.match(leader.driver.status(), { role: 'leader', diskStalled: true })
  t.ok((await cluster.runUntilSettled(leader.readIndex(1_000))) > 0, 'it still answers reads')
  for (const node of cluster.nodes) node.disk.stopHanging()
  await cluster.waitUntilApplied('waits for all disks')

  const [down, other] = cluster.followersOf(leader)
  if (down === undefined || other === undefined) throw new Error('three nodes, two followers')
  down.crash()
  leader.disk.hang()
  leader.propose('of one disk')
  await cluster.clock.run(5_000)
  t.match(leader.driver.status(), { role: 'leader', diskStalled: true })
  leader.disk.stopHanging()
  await cluster.waitUntilApplied('of one disk', [leader, other])
})

t.test('a paused process does not report a disk stall', async t => {
  const { cluster, leader } = await startCluster()
  const [follower] = cluster.followersOf(leader)
  if (follower === undefined) throw new Error('three nodes have a follower')
  for (let nap = 0; nap < 20; nap++) {
    leader.propose(`before nap ${nap}`)
    await cluster.clock.run(1)
    follower.process.pause()
    await cluster.clock.run(10 * STALL_MS)
    follower.process.resume()
    await cluster.waitUntilApplied(`before nap ${nap}`)
  }
  t.ok(follower.counts.stalls > 0, 'the pauses were detected')
  t.equal(follower.counts.diskStalls, 0)
})

t.test('a hanging compaction also counts as a disk stall', async t => {
  const options = { compactEntries: 10, tailEntries: 5, diskStallMs: 500 }
  const cluster = await new RaftCluster({ driver: options }).start()
  const leader = await cluster.leader()
  const [follower] = cluster.followersOf(leader)
  if (follower === undefined) throw new Error('three nodes have a follower')
  const compact = follower.disk.compact.bind(follower.disk)
  let compactions = 0
  follower.disk.compact = mark => {
    compactions += 1
    compact(mark)
    follower.disk.hang()
  }
  for (let at = 0; at < 40; at++) leader.propose(`entry ${at}`)
  await cluster.clock.runUntil(() => compactions > 0)
  leader.propose('behind the cut')
  await cluster.clock.run(1_000)
  t.equal(follower.counts.diskStalls, 1)
  follower.disk.stopHanging()
  await cluster.waitUntilApplied('behind the cut')
})

t.test('the leader measures how long an entry waits, and learns of a hung disk', async t => {
  const { cluster, leader } = await startCluster()
  const hung = cluster.followersOf(leader)[0] as ClusterNode
  const progress = () => leader.driver.status().progress.find(peer => peer.nodeId === hung.nodeId)
  hung.disk.hang()
  await cluster.clock.run(10_000)
  t.has(progress(), { waitMs: 0, isDiskStuck: false }, 'an idle disk reveals nothing')
  leader.driver.probeDisks(0)
  await cluster.clock.run(4_000)
  t.equal(progress()?.isDiskStuck, false, 'a slow disk may take this long')
  leader.propose('a newer entry')
  await cluster.clock.run(16_000)
  t.has(progress(), { active: true, isDiskStuck: true })
  t.equal(Math.round((progress()?.waitMs ?? 0) / 1000), 20)
  hung.disk.stopHanging()
  await cluster.clock.run(200)
  t.has(progress(), { waitMs: 0, isDiskStuck: false })
})
