// Tests that a follower that was down while the log was compacted catches up by snapshot, under various faults.
// A node's `record` collects its log lines and fatal errors.
import type { Test } from 'tap'
import {
  allocate,
  GatewayCluster,
  type GatewayNode,
  type InstallStep,
  watch,
} from '../support/gateway-cluster.js'
import { t } from '../support/tap.js'

const OPTIONS = {
  snapshots: true,
  driver: { compactEntries: 20, tailEntries: 10 },
  gateway: { resendMs: 200 },
}

/** Allocates continuously through a node until `running` is set to false, at most once in `everyMs`. */
function keepWriting(cluster: GatewayCluster, networkId: number, through: () => GatewayNode) {
  const counts = { done: 0, failed: 0, running: true, everyMs: 2 }
  const write = () => {
    if (!counts.running) return
    const watched = watch(through().submit(allocate(networkId, `host-${counts.done}`)))
    const poll = () => {
      if (watched.ending === null) cluster.clock.at(counts.everyMs, poll)
      else {
        if ('value' in watched.ending) counts.done += 1
        else counts.failed += 1
        write()
      }
    }
    poll()
  }
  write()
  return counts
}

/** Stops a follower and writes until the leader has compacted its log past that follower's last entry. */
async function compactPastFollower(cluster: GatewayCluster) {
  const { networkId } = await cluster.begin('10.0.0.0/16')
  const leader = await cluster.leader()
  const [follower] = cluster.followersOf(leader)
  if (follower === undefined) throw new Error('three nodes have a follower')
  await follower.crash()
  const followerLastIndex = follower.disk.loaded().entries.at(-1)?.index ?? 0
  const writing = keepWriting(cluster, networkId, () => leader)
  await cluster.clock.runUntil(() => leader.driver.status().firstIndex > followerLastIndex + 1)
  return { leader, follower, writing, networkId }
}

/** Ends the load, and compares all nodes. */
async function assertStatesEqual(t: Test, cluster: GatewayCluster, writing: { running: boolean }) {
  writing.running = false
  await cluster.clock.run(1000)
  await cluster.waitUntilCaughtUp()
  const hashes = new Set(await Promise.all(cluster.nodes.map(node => node.stateHash())))
  t.equal(hashes.size, 1, 'all states are equal')
  for (const node of cluster.nodes) t.same(node.record.fatal, [])
}

t.test('a follower that was down during log compaction catches up while writes go on', async t => {
  const cluster = new GatewayCluster(OPTIONS)
  const { leader, follower, writing } = await compactPastFollower(cluster)
  await follower.start()
  await cluster.clock.runUntil(() => follower.record.logged('snapshot installed'))
  const before = writing.done
  await cluster.clock.runUntil(() => {
    const { lastIndex } = leader.driver.status()
    return follower.store.appliedIndex() >= lastIndex - 5 && writing.done > before + 100
  })
  t.equal(writing.failed, 0)
  t.equal(leader.driver.status().term, (await cluster.leader()).driver.status().term)
  await assertStatesEqual(t, cluster, writing)
})

/** A snapshot install: note it on disk, replace the state, truncate the log, delete the note, finish. */
const steps: readonly InstallStep[] = ['note', 'state', 'log', 'forget', 'end']

t.test('a follower may crash at any step of the install', async t => {
  for (const crashStep of steps) {
    const cluster = new GatewayCluster(OPTIONS)
    const { follower, writing } = await compactPastFollower(cluster)
    let died: Promise<void> | null = null
    follower.onInstallStep = step => {
      if (step !== crashStep || died !== null) return Promise.resolve()
      died = follower.crash()
      return new Promise(() => {})
    }
    await follower.start()
    await cluster.clock.runUntil(() => died !== null)
    await died
    await cluster.clock.run(300)
    await follower.start()
    await assertStatesEqual(t, cluster, writing)
    t.equal(writing.failed, 0, `died at ${crashStep}`)
  }
})

t.test('if the leader dies while sending a snapshot, the next leader sends its own', async t => {
  const cluster = new GatewayCluster({ ...OPTIONS, network: { delayMinMs: 5, delayMaxMs: 9 } })
  const { leader, follower, networkId, writing } = await compactPastFollower(cluster)
  await follower.start()
  await cluster.clock.run(60)
  writing.running = false
  await leader.crash()
  const newLeader = await cluster.leader(leader.driver.status().term)
  const newWriting = keepWriting(cluster, networkId, () => newLeader)
  await cluster.clock.runUntil(() => newWriting.done > 50)
  await leader.start()
  await assertStatesEqual(t, cluster, newWriting)
})

t.test('the snapshot arrives even though lost frames interrupt the transfer', async t => {
  const cluster = new GatewayCluster(OPTIONS)
  const { follower, writing } = await compactPastFollower(cluster)
  cluster.network.options = { ...cluster.network.options, dropRate: 0.05, duplicateRate: 0.05 }
  await follower.start()
  await cluster.clock.runUntil(() => follower.record.logged('snapshot installed'), 600_000)
  cluster.network.options = { ...cluster.network.options, dropRate: 0, duplicateRate: 0 }
  await assertStatesEqual(t, cluster, writing)
})

t.test('a new node gets a snapshot that lists it as a member, not an older cached one', async t => {
  const cluster = new GatewayCluster({ ...OPTIONS, nodeIds: [1, 2, 3], spareIds: [4] })
  const { networkId } = await cluster.begin('10.0.0.0/16')
  const leader = await cluster.leader()
  const [follower] = cluster.followersOf(leader).filter(({ nodeId }) => nodeId !== 4)
  await follower?.crash()
  const followerLastIndex = follower?.disk.loaded().entries.at(-1)?.index ?? 0
  const writing = keepWriting(cluster, networkId, () => leader)
  await cluster.clock.runUntil(() => leader.driver.status().firstIndex > followerLastIndex + 1)
  writing.running = false
  await cluster.clock.run(100)
  await follower?.start()
  await cluster.clock.runUntil(() => follower?.record.logged('snapshot installed') ?? false)
  const changes = [{ type: 'learner', nodeId: 4 }] as const
  const change = { transition: 'auto', changes, context: new Uint8Array() } as const
  await cluster.runUntilSettled(leader.driver.changeMembership(change, 60_000))
  const joined = cluster.node(4)
  await cluster.clock.runUntil(() => joined.record.logged('snapshot installed'))
  await assertStatesEqual(t, cluster, writing)
})

t.test('an oversized log is compacted even while a follower is installing a snapshot', async t => {
  const driver = { ...OPTIONS.driver, logBytesMax: 16 * 1024 }
  const cluster = new GatewayCluster({ ...OPTIONS, driver })
  const { leader, follower, writing } = await compactPastFollower(cluster)
  // The follower keeps receiving heartbeats, but its install hangs.
  let release = () => {}
  follower.onInstallStep = step =>
    step === 'state' ? new Promise(resolve => (release = resolve)) : Promise.resolve()
  await follower.start()
  await cluster.clock.runUntil(() =>
    leader.record.lines.some(({ fields }) => JSON.stringify(fields).includes('grown too large')),
  )
  const { firstIndex } = leader.driver.status()
  await cluster.clock.runUntil(() => leader.driver.status().firstIndex > firstIndex + 40)
  follower.onInstallStep = () => Promise.resolve()
  release()
  await assertStatesEqual(t, cluster, writing)
})

t.test('a node that is installing a snapshot knows how far behind it is', async t => {
  const cluster = new GatewayCluster(OPTIONS)
  const { follower, writing } = await compactPastFollower(cluster)
  let release = () => {}
  let isInstallBlocked = false
  follower.onInstallStep = step => {
    if (step !== 'state') return Promise.resolve()
    isInstallBlocked = true
    return new Promise(resolve => {
      release = resolve
    })
  }
  await follower.start()
  await cluster.clock.runUntil(() => isInstallBlocked)
  const { leaderCommit } = follower.driver.status()
  t.ok(leaderCommit > follower.store.appliedIndex() + 20, 'so it does not report itself ready')
  release()
  await assertStatesEqual(t, cluster, writing)
})

t.test('compaction does not wait for a member that is down', async t => {
  const cluster = new GatewayCluster(OPTIONS)
  const { leader, writing } = await compactPastFollower(cluster)
  await cluster.clock.runUntil(() => leader.driver.status().firstIndex > 300)
  for (const node of cluster.nodes.filter(({ alive }) => alive)) {
    const { firstIndex, lastIndex } = node.driver.status()
    t.ok(lastIndex - firstIndex < 100, `node ${node.nodeId} keeps only a short log`)
  }
  writing.running = false
})

t.test('a follower without disk space refuses the snapshot, and the leader backs off', async t => {
  const cluster = new GatewayCluster(OPTIONS)
  const { leader, follower, writing } = await compactPastFollower(cluster)
  follower.diskFullError = new Error(
    'There is no room for the snapshot: 3 bytes are needed, and 2 are free.',
  )
  // This still compacts the log between the tries, and a minute at full speed would be 12,000 writes.
  writing.everyMs = 200
  await follower.start()
  await cluster.clock.run(60_000)
  const logLines = (node: GatewayNode, message: string) =>
    node.record.lines.filter(line => line.message === message)
  const refused = logLines(leader, 'a snapshot could not be sent; will retry')
  t.ok(refused.length >= 5 && refused.length <= 15, `${refused.length} tries in a minute`)
  t.match(refused.at(-1)?.fields, { peer: follower.nodeId, reason: /no room/, retryMs: 10_000 })
  const lines = logLines(follower, 'a snapshot did not arrive')
  t.equal(lines.length, refused.length)
  t.match(lines.at(-1)?.fields, { from: leader.nodeId, error: /no room/ })
  t.same(follower.record.fatal, [], 'the follower keeps running')
  t.equal(follower.driver.status().leaderId, leader.nodeId, 'and still follows the leader')
  follower.diskFullError = null
  await assertStatesEqual(t, cluster, writing)
})
