// Tests leadership transfer (Ongaro's thesis, 3.10).
// `nodeWithLog` creates node 1 of three, and `electWithFakeVotes(node, voters)` makes it leader by faking those nodes' votes.
// `accepted(from, term, matchIndex)` is a follower's reply to an append; `drain` returns a node's outgoing messages.
import { t } from '../../support/tap.js'
import { CoreCluster } from './core-cluster.js'
import { acceptedAppendResponse, drain, electWithFakeVotes, nodeWithLog } from './messages.js'

t.test('leadership passes to an up-to-date follower at once, in one election', async t => {
  const cluster = new CoreCluster([1, 2, 3]).elect(1)
  cluster.core(1).transferLeadership(2)
  cluster.settle()
  t.match(cluster.core(2).status(), { role: 'leader', term: 2 })
  t.match(cluster.core(1).status(), { role: 'follower', leaderId: 2 })
})

t.test('a follower forwards a transfer request to its leader', async t => {
  const cluster = new CoreCluster([1, 2, 3]).elect(1)
  cluster.core(3).transferLeadership(2)
  cluster.settle()
  t.equal(cluster.core(2).status().role, 'leader')
})

t.test('a target that is behind is caught up first', async t => {
  const cluster = new CoreCluster([1, 2, 3]).elect(1)
  cluster.isolate(2)
  cluster.propose(1, 'a', 'b')
  cluster.settle()
  cluster.heal()
  cluster.core(1).transferLeadership(2)
  cluster.settle()
  t.match(cluster.core(2).status(), { role: 'leader', term: 2, commit: 4 })
})

t.test('proposals are refused during a transfer, so that the target can catch up', async t => {
  const node = nodeWithLog([])
  electWithFakeVotes(node, [2])
  node.core.step(acceptedAppendResponse(2, 1, 1))
  node.core.transferLeadership(3)
  const change = { type: 'learner', nodeId: 4 } as const
  t.equal(node.core.propose([new Uint8Array(1)], 0), 'not-leader')
  const context = new Uint8Array()
  t.equal(
    node.core.proposeChange({ transition: 'auto', changes: [change], context }, 0),
    'not-leader',
  )
  drain(node)
  node.core.step(acceptedAppendResponse(3, 1, 1))
  t.match(
    drain(node).find(message => message.type === 'timeout-now'),
    { to: 3 },
  )
})

t.test('a transfer is abandoned after an election timeout, and the leader continues', async t => {
  const cluster = new CoreCluster([1, 2, 3]).elect(1)
  cluster.isolate(2)
  cluster.core(1).transferLeadership(2)
  // The election timeout is 10 ticks.
  cluster.tick(9)
  t.equal(cluster.propose(1, 'a'), 'not-leader')
  cluster.tick(1)
  t.equal(cluster.propose(1, 'a'), 'accepted')
  t.equal(cluster.core(1).status().term, 1)
})

t.test('a leader whose disk stalls hands over only to a clearly faster disk', async t => {
  const node = nodeWithLog([], { options: { electionTicks: 100 } })
  electWithFakeVotes(node, [2])
  const acknowledge = (index: number): void => {
    for (const from of [2, 3]) node.core.step(acceptedAppendResponse(from, 1, index))
  }
  /** The leader's own write never completes. @returns whether it has asked a follower to campaign */
  const handsOverWithin = (ticks: number): boolean => {
    for (let tick = 0; tick < ticks; tick++) node.core.tick()
    return node.take().messages.some(({ type }) => type === 'timeout-now')
  }
  acknowledge(1)
  node.core.propose([new Uint8Array(1)], 0)
  node.core.setDiskStalled(true)
  t.notOk(handsOverWithin(10), 'no follower has stored the entry yet')
  acknowledge(2)
  t.notOk(handsOverWithin(20), 'the followers took 10 ticks, and the leader has taken 30 so far')
  t.ok(handsOverWithin(1), 'the leader has now taken more than three times as long')
})

t.test('a later transfer request replaces an earlier one', async t => {
  const cluster = new CoreCluster([1, 2, 3]).elect(1)
  cluster.isolate(2)
  cluster.core(1).transferLeadership(2)
  cluster.settle()
  cluster.core(1).transferLeadership(3)
  cluster.settle()
  t.equal(cluster.core(3).status().role, 'leader')
})

t.test('a transfer to a non-member or to the leader itself is ignored', async t => {
  const cluster = new CoreCluster([1, 2, 3]).elect(1)
  for (const target of [1, 9]) cluster.core(1).transferLeadership(target)
  t.equal(cluster.propose(1, 'a'), 'accepted')
})

t.test('the target does not campaign while it has an unapplied membership change', async t => {
  // This node only produces the log entries that the target receives below.
  const node = nodeWithLog([])
  const change = { transition: 'auto', changes: [{ type: 'learner', nodeId: 4 }] } as const
  electWithFakeVotes(node, [2])
  node.core.step(acceptedAppendResponse(2, 1, 1))
  drain(node)
  node.core.proposeChange({ ...change, context: new Uint8Array() }, 0)
  node.take({ write: true, apply: false })
  node.persist()
  const target = nodeWithLog([], { term: 1 })
  const [, entry] = node.disk.entries
  if (entry === undefined) throw new Error('the change is in the log')
  const entries = [...node.disk.entries]
  target.core.step({
    type: 'append',
    from: 2,
    to: 1,
    term: 1,
    previousIndex: 0,
    previousTerm: 0,
    quiet: false,
    entries,
    commit: 2,
  })
  // Write the entries without applying them.
  target.take({ write: true, apply: false })
  target.persist()
  target.core.step({ type: 'timeout-now', from: 2, to: 1, term: 1 })
  t.equal(target.core.status().role, 'follower')
  target.core.campaign()
  t.match(
    target.core.status(),
    { role: 'follower', leaderId: 0 },
    'nor does it campaign when its link to the leader breaks',
  )
  // This applies the change.
  drain(target)
  target.core.step({ type: 'timeout-now', from: 2, to: 1, term: 1 })
  t.equal(target.core.status().role, 'candidate')
})
