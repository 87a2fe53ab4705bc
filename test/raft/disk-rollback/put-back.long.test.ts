// Tests clusters in which disks are restored from older backups ("put back"): which nodes stop, which continue, and
// that intact nodes are never suspected. Nodes send each other reports of their progress, and remember them. A node
// stops with a conflict if it has lost something it had reported (`forgot`), or has committed entries that differ from
// the leader's (`another-history`).
// `node.copy()` takes a backup, and returns a function that stops the node and restores it. `node.lines` is its log
// output, and `node.state.texts` the commands it has applied.

import type { ClusterNode, RaftCluster } from '../../support/raft-cluster.js'
import { t } from '../../support/tap.js'
import { clusterOf, conflictsOf, REPORT_WAIT_MS, write } from './clusters.js'

/** Records the votes and append acknowledgments that the node sends from now on. */
function recordVotesAndAcks(cluster: RaftCluster, nodeId: number): string[] {
  const votesAndAcks: string[] = []
  cluster.network.onSend = (from, _to, messages) => {
    if (from !== nodeId) return
    for (const message of messages) {
      const grants = message.type === 'vote-response' && message.granted
      const accepts = message.type === 'append-response' && message.accepted
      if (grants || accepts) votesAndAcks.push(message.type)
    }
  }
  return votesAndAcks
}

function others(cluster: RaftCluster, node: ClusterNode): readonly ClusterNode[] {
  return cluster.nodes.filter(each => each !== node)
}

t.test('a node restored from last night stops before it votes or acknowledges', async t => {
  for (const count of [3, 5]) {
    const cluster = await clusterOf(count)
    await write(cluster, 'a')
    const node = cluster.followersOf(await cluster.leader())[0] as ClusterNode
    const putBack = node.backUp()
    await write(cluster, 'b', 'c')
    await cluster.clock.run(REPORT_WAIT_MS)
    const applied = node.state.applied.index
    putBack()
    const votesAndAcks = recordVotesAndAcks(cluster, node.nodeId)
    await node.start()
    await write(cluster, 'd')
    await cluster.clock.run(100)
    t.match(conflictsOf(cluster), {
      [node.nodeId]: [{ type: 'forgot', forgot: { what: 'applied', index: applied } }],
    })
    t.same(votesAndAcks, [])
    t.same(node.state.texts, ['a'], 'its state is left untouched')
    for (const other of others(cluster, node)) {
      t.same(other.state.texts, ['a', 'b', 'c', 'd'])
      t.same(other.driver.status().conflicts, new Map([[node.nodeId, 'forgot']]))
      const logLines = other.lines.filter(({ message }) =>
        message.startsWith(`node ${node.nodeId} has stopped: its disk was rolled back`),
      )
      t.equal(logLines.length, 1, 'the others log once why it is silent')
    }
  }
})

t.test('followers also detect a rollback, while the former leader is down', async t => {
  const cluster = await clusterOf(5)
  await write(cluster, 'a')
  const leader = await cluster.leader()
  const node = cluster.followersOf(leader)[0] as ClusterNode
  const putBack = node.backUp()
  await write(cluster, 'b')
  await cluster.clock.run(REPORT_WAIT_MS)
  putBack()
  leader.crash()
  await cluster.leader(leader.driver.status().term)
  await node.start()
  await cluster.clock.run(REPORT_WAIT_MS)
  t.match(conflictsOf(cluster), { [node.nodeId]: [{ type: 'forgot' }] })
  await leader.start()
  await write(cluster, 'c')
  t.same(Object.keys(conflictsOf(cluster)), [`${node.nodeId}`])
})

t.test(
  'once all others have restarted the rollback goes unnoticed, and the node catches up',
  async t => {
    const cluster = await clusterOf(3)
    await write(cluster, 'a')
    const node = cluster.followersOf(await cluster.leader())[0] as ClusterNode
    const putBack = node.backUp()
    await write(cluster, 'b')
    putBack()
    for (const other of others(cluster, node)) other.crash()
    for (const other of others(cluster, node)) await other.start()
    await cluster.leader()
    await node.start()
    await write(cluster, 'c')
    t.same(conflictsOf(cluster), {})
    t.same(node.state.texts, ['a', 'b', 'c'])
  },
)

/** Backs up nodes 1, 2 and 3, with one more write before each backup. */
async function copiesOneAfterAnother(cluster: RaftCluster): Promise<(() => void)[]> {
  const copies: (() => void)[] = []
  for (const node of cluster.nodes) {
    await write(cluster, `with copy ${node.nodeId}`)
    copies.push(node.backUp())
  }
  await write(cluster, 'after them')
  return copies
}

t.test(
  'with backups of different ages the newest wins, if it takes part in the election',
  async t => {
    const cluster = await clusterOf(3)
    const copies = await copiesOneAfterAnother(cluster)
    for (const putBack of copies) putBack()
    for (const node of cluster.nodes) await node.start()
    t.equal((await cluster.leader()).nodeId, 3)
    await write(cluster, 'next')
    t.same(conflictsOf(cluster), {})
    for (const { state } of cluster.nodes)
      t.same(state.texts, ['with copy 1', 'with copy 2', 'with copy 3', 'next'])
  },
)

t.test('the node with the newest backup stops if the others have moved on without it', async t => {
  const cluster = await clusterOf(3)
  const copies = await copiesOneAfterAnother(cluster)
  for (const putBack of copies) putBack()
  const [one, two, newest] = cluster.nodes as [ClusterNode, ClusterNode, ClusterNode]
  await one.start()
  await two.start()
  await write(cluster, 'without it')
  const leader = await cluster.leader()
  const votesAndAcks = recordVotesAndAcks(cluster, 3)
  await newest.start()
  await cluster.clock.run(REPORT_WAIT_MS)
  t.match(conflictsOf(cluster), {
    3: [{ type: 'another-history', applied: newest.state.applied.index, leaderId: leader.nodeId }],
  })
  t.same(votesAndAcks, [])
  t.ok(
    leader.lines.some(
      ({ level, message }) => level === 'error' && /^node 3 has committed/.test(message),
    ),
  )
  await write(cluster, 'on')
  for (const { state } of [one, two])
    t.same(state.texts, ['with copy 1', 'with copy 2', 'without it', 'on'])
  t.same(newest.state.texts, ['with copy 1', 'with copy 2', 'with copy 3'])
  leader.crash()
  await leader.start()
  await write(cluster, 'again')
  t.equal(
    one.state.texts.at(-1),
    'again',
    'entries that only the stopped node had do not block an election',
  )
})

t.test('diverged histories are detected even if index and term are equal', async t => {
  const cluster = await clusterOf(3)
  await write(cluster, 'a')
  const first = await cluster.leader()
  const [one, two] = cluster.followersOf(first) as [ClusterNode, ClusterNode]
  const copies = [one.backUp(), two.backUp()]
  const { term } = first.driver.status()
  one.process.pause()
  first.driver.transferLeadership(two.nodeId)
  await cluster.clock.runUntil(() => two.driver.status().role === 'leader')
  t.equal(two.driver.status().term, term + 1)
  two.propose('b')
  await cluster.clock.runUntil(() => first.state.texts.includes('b'))
  const { index } = first.state.applied
  first.crash()
  for (const putBack of copies) putBack()
  await one.start()
  await two.start()
  const newLeader = await cluster.leader()
  t.equal(newLeader.driver.status().term, term + 1, 'the term is used a second time')
  newLeader.propose('another b')
  await cluster.clock.runUntil(() => newLeader.state.applied.index >= index)
  t.same([newLeader.state.applied.index, newLeader.state.applied.term], [index, term + 1])
  await first.start()
  await cluster.clock.run(REPORT_WAIT_MS)
  t.match(conflictsOf(cluster), { [first.nodeId]: [{ type: 'another-history' }] })
})

t.test('two restored nodes of three stop, and the third keeps all the data', async t => {
  const cluster = await clusterOf(3)
  await write(cluster, 'a')
  const intact = await cluster.leader()
  const copies = others(cluster, intact).map(node => node.backUp())
  await write(cluster, 'b')
  await cluster.clock.run(REPORT_WAIT_MS)
  for (const putBack of copies) putBack()
  for (const node of others(cluster, intact)) await node.start()
  await cluster.clock.run(5_000)
  const ids = others(cluster, intact).map(({ nodeId }) => `${nodeId}`)
  t.same(Object.keys(conflictsOf(cluster)), ids)
  t.same([...(intact.driver.status().conflicts?.keys() ?? [])].map(String).sort(), ids)
  t.not(intact.driver.status().role, 'leader')
  t.same(intact.state.texts, ['a', 'b'])
})

t.test('a restored node stops while another is down, and the two intact ones continue', async t => {
  const cluster = await clusterOf(3)
  await write(cluster, 'a')
  const leader = await cluster.leader()
  const [putBackNode, downNode] = cluster.followersOf(leader) as [ClusterNode, ClusterNode]
  const putBack = putBackNode.backUp()
  await write(cluster, 'b')
  await cluster.clock.run(REPORT_WAIT_MS)
  downNode.crash()
  putBack()
  await putBackNode.start()
  await cluster.clock.run(REPORT_WAIT_MS)
  t.same(Object.keys(conflictsOf(cluster)), [`${putBackNode.nodeId}`])
  await downNode.start()
  await write(cluster, 'c')
  for (const { state } of [leader, downNode]) t.same(state.texts, ['a', 'b', 'c'])
})

t.test('a node that was removed since its copy was taken stops, too', async t => {
  const cluster = await clusterOf(3)
  await write(cluster, 'a')
  const leader = await cluster.leader()
  const [node] = cluster.followersOf(leader) as [ClusterNode]
  const putBack = node.backUp()
  await write(cluster, 'b')
  await cluster.clock.run(REPORT_WAIT_MS)
  const changes = [{ type: 'remove', nodeId: node.nodeId }] as const
  const wanted = { transition: 'auto', changes, context: new Uint8Array() } as const
  const deadlineMs = leader.process.monotonicMs() + 5_000
  await cluster.runUntilSettled(leader.driver.changeMembership(wanted, deadlineMs))
  putBack()
  const votesAndAcks = recordVotesAndAcks(cluster, node.nodeId)
  await node.start()
  await write(cluster, 'c')
  await cluster.clock.run(REPORT_WAIT_MS)
  t.same(Object.keys(conflictsOf(cluster)), [`${node.nodeId}`])
  t.same(votesAndAcks, [])
})

t.test('two restored nodes of five stop, and three continue', async t => {
  const cluster = await clusterOf(5)
  await write(cluster, 'a')
  const [one, two] = cluster.followersOf(await cluster.leader()) as [ClusterNode, ClusterNode]
  const copies = [one.backUp(), two.backUp()]
  await write(cluster, 'b')
  await cluster.clock.run(REPORT_WAIT_MS)
  for (const putBack of copies) putBack()
  await one.start()
  await two.start()
  await write(cluster, 'c')
  t.same(Object.keys(conflictsOf(cluster)), [one, two].map(({ nodeId }) => `${nodeId}`).sort())
})

t.test('a leader remembers what was acknowledged since the last report', async t => {
  const cluster = await clusterOf(3)
  await write(cluster, 'a')
  const leader = await cluster.leader()
  const node = cluster.followersOf(leader)[0] as ClusterNode
  await cluster.clock.run(REPORT_WAIT_MS)
  const reporters = new Set<number>()
  cluster.network.onSendReport = from => void reporters.add(from)
  await cluster.clock.runUntil(() => reporters.has(node.nodeId))
  const putBack = node.backUp()
  reporters.clear()
  await write(cluster, 'b')
  t.notOk(reporters.has(node.nodeId), 'the node has sent no report since')
  putBack()
  await node.start()
  await cluster.clock.run(REPORT_WAIT_MS)
  t.match(conflictsOf(cluster), {
    [node.nodeId]: [{ type: 'forgot', forgot: { what: 'acknowledged' } }],
  })
})

t.test('restarts and power cuts are not mistaken for a rollback', async t => {
  const cluster = await clusterOf(3)
  for (let round = 0; round < 9; round++) {
    await write(cluster, `${round}`)
    const node = cluster.node((round % 3) + 1)
    // The crash reverts the state to an index below the one that the node has reported. The log loses nothing.
    node.state.durable = Math.floor(node.state.applied.index / 2)
    node.crash()
    await write(cluster, `without ${round}`)
    await node.start()
    await cluster.clock.run(REPORT_WAIT_MS / 2)
  }
  await write(cluster, 'last')
  t.same(conflictsOf(cluster), {})
  t.equal(
    cluster.nodes.every(({ state }) => state.texts.length === 19),
    true,
  )
})

t.test('uncommitted entries that a new leader overwrites cause no conflict', async t => {
  const cluster = await clusterOf(3)
  await write(cluster, 'a')
  const old = await cluster.leader()
  cluster.network.isolate(old.nodeId)
  old.propose('never committed')
  await cluster.clock.run(REPORT_WAIT_MS)
  const next = cluster.followersOf(old).find(node => node.driver.status().role === 'leader')
  t.equal(next?.propose('b'), 'accepted')
  cluster.network.heal()
  await cluster.waitUntilApplied('b')
  await cluster.clock.run(REPORT_WAIT_MS)
  t.same(conflictsOf(cluster), {})
  t.same(old.state.texts, ['a', 'b'])
})

t.test('a report is the first frame on each link, in both directions', async t => {
  const cluster = await clusterOf(3)
  const node = cluster.followersOf(await cluster.leader())[0] as ClusterNode
  node.crash()
  await cluster.clock.run(100)
  const firstFrames = new Map<string, string>()
  const note = (from: number, to: number, what: string) => {
    if (from !== node.nodeId && to !== node.nodeId) return
    if (!firstFrames.has(`${from}>${to}`)) firstFrames.set(`${from}>${to}`, what)
  }
  // Ignore frames sent while the node is down: they never reach a link.
  cluster.network.onSend = (from, to) => node.alive && note(from, to, 'messages')
  cluster.network.onSendReport = (from, to) => node.alive && note(from, to, 'a report')
  await node.start()
  await cluster.clock.run(REPORT_WAIT_MS)
  const links = others(cluster, node).flatMap(({ nodeId }) => [
    `${nodeId}>${node.nodeId}`,
    `${node.nodeId}>${nodeId}`,
  ])
  t.same([...firstFrames.keys()].sort(), links.sort())
  t.same([...new Set(firstFrames.values())], ['a report'])
})

t.test(
  'a diverged node that reaches only followers waits until it hears from the leader',
  async t => {
    const cluster = await clusterOf(3)
    const copies = await copiesOneAfterAnother(cluster)
    for (const putBack of copies) putBack()
    const [one, two, newest] = cluster.nodes as [ClusterNode, ClusterNode, ClusterNode]
    await one.start()
    await two.start()
    await write(cluster, 'without it')
    const leader = await cluster.leader()
    cluster.network.cut(leader.nodeId, 3)
    cluster.network.cut(3, leader.nodeId)
    const votesAndAcks = recordVotesAndAcks(cluster, 3)
    await newest.start()
    await cluster.clock.run(5_000)
    t.same(conflictsOf(cluster), {}, 'nobody knows yet who is right')
    t.ok(
      newest.lines.some(
        ({ level, message }) => level === 'warn' && /^the histories of nodes/.test(message),
      ),
    )
    cluster.network.heal()
    await cluster.clock.run(REPORT_WAIT_MS)
    t.same(Object.keys(conflictsOf(cluster)), ['3'])
    t.same(votesAndAcks, [])
    await write(cluster, 'on')
  },
)
