// The election timeout backs off while elections fail, and only then.
import { cases } from '../support/depth.js'
import { RaftCluster } from '../support/raft-cluster.js'
import { t } from '../support/tap.js'
import type { CoreNode } from './core/core-node.js'
import { drain, heartbeat, nodeWithLog } from './core/messages.js'

/** Ticks until the node asks for pre-votes. @returns that time in election timeouts, rounded down to a power of two */
function backoffOf(node: CoreNode): number {
  drain(node)
  let ticks = 0
  do {
    node.core.tick()
    ticks++
  } while (!drain(node).some(message => message.type === 'vote'))
  return 2 ** Math.floor(Math.log2(ticks / node.core.options.electionTicks))
}

function askForVote(node: CoreNode, term: number): void {
  const request = { from: 2, to: 1, term, pre: false, force: false, lastIndex: 0, lastTerm: 0 }
  node.core.step({ type: 'vote', ...request })
}

t.test('each failed election doubles the timeout of a voter, until a leader is known', async t => {
  const node = nodeWithLog([])
  const backoffs = [11, 12, 13, 14, 15, 16].map(term => {
    askForVote(node, term)
    return backoffOf(node)
  })
  t.same(backoffs, [1, 2, 4, 8, 16, 16])
  askForVote(node, 17)
  node.core.step(heartbeat({ from: 2, term: 17 }))
  t.equal(backoffOf(node), 1)
})

t.test('a partitioned node does not back off', async t => {
  const node = nodeWithLog([])
  for (let attempt = 0; attempt < 5; attempt++) t.equal(backoffOf(node), 1)
})

// Storing a vote takes three fsyncs, so 450 ms stands for a disk whose fsync takes 150 ms.
for (const writeTimesMs of [
  [450, 450],
  [1, 1_200],
  [1_500, 1_500],
])
  t.test(`nodes whose writes take ${writeTimesMs.join(' and ')} ms elect a leader`, async t => {
    for (let seed = 1; seed <= cases(10); seed++) {
      const cluster = new RaftCluster({ seed })
      await cluster.start()
      const leader = await cluster.leader()
      await cluster.clock.run(200)
      const survivors = cluster.nodes.filter(node => node !== leader)
      for (const [position, node] of survivors.entries()) node.diskMs = writeTimesMs[position] ?? 0
      leader.crash()
      const newLeader = () => survivors.find(node => node.core.status().role === 'leader')
      await cluster.clock.runUntil(() => newLeader() !== undefined, 30_000)
      newLeader()?.propose('write')
      await t.resolves(cluster.waitUntilApplied('write', survivors), `seed ${seed}`)
    }
  })
