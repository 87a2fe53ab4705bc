// Tests log replication (Raft paper, §5.3), with pipelining and in-flight windows as in etcd-io/raft. A "quiet" append
// is one that needs no response if it is accepted. A log is written as the list of its entries' terms.
// `electWithFakeVotes(node, voters)` makes node 1 the leader by faking those votes, `accepted(from, term, matchIndex)` is a
// follower's response, and `drain(node)` finishes the node's pending work and returns the messages it sent.

import type { Message } from '../../../src/raft/core/index.js'
import { t } from '../../support/tap.js'
import { bytesOf, CoreCluster, commandsOf } from './core-cluster.js'
import {
  acceptedAppendResponse,
  append,
  drain,
  electWithFakeVotes,
  entriesOf,
  nodeWithLog,
} from './messages.js'

const termsOf = (node: ReturnType<typeof nodeWithLog>): number[] =>
  node.disk.entries.map(entry => entry.term)

function appendsTo(to: number, messages: readonly Message[]): (Message & { type: 'append' })[] {
  return messages.flatMap(message =>
    message.type === 'append' && message.to === to ? [message] : [],
  )
}

t.test('§5.3: commands reach every node, in order, and are applied once', async t => {
  const cluster = new CoreCluster([1, 2, 3]).elect(1)
  cluster.propose(1, 'a', 'b')
  cluster.propose(1, 'c')
  cluster.settle()
  for (const node of cluster.nodes.values()) t.same(commandsOf(node), ['a', 'b', 'c'])
})

t.test('only the leader takes commands', async t => {
  const cluster = new CoreCluster([1, 2, 3]).elect(1)
  t.equal(cluster.propose(2, 'x'), 'not-leader')
})

t.test('entries proposed together are sent in one append, with the commit index', async t => {
  const node = nodeWithLog([])
  electWithFakeVotes(node, [2])
  node.core.step(acceptedAppendResponse(2, 1, 1))
  drain(node)
  for (const text of ['a', 'b', 'c']) node.core.propose([bytesOf(text)], 0)
  const sent = appendsTo(2, node.take().messages)
  t.match(sent, [{ previousIndex: 1, commit: 1, entries: { length: 3 } }])
})

t.test('a new commit index is sent at once, in an empty quiet append', async t => {
  const node = nodeWithLog([])
  electWithFakeVotes(node, [2])
  node.core.step(acceptedAppendResponse(2, 1, 1))
  t.match(appendsTo(2, drain(node)), [{ commit: 1, entries: { length: 0 }, quiet: true }])
})

t.test('a probe is not quiet', async t => {
  const node = nodeWithLog([1, 1], { voters: [1, 2] })
  const probes = appendsTo(2, electWithFakeVotes(node, [2]))
  t.match(probes, [{ quiet: false }])
  node.core.step(acceptedAppendResponse(2, 2, 3))
  drain(node)
  node.core.peerUnreachable(2)
  node.core.step({ type: 'heartbeat-response', from: 2, to: 1, term: 2, round: 0, clockMs: 0 })
  t.match(appendsTo(2, drain(node)), [{ entries: { length: 0 }, quiet: false }])
})

t.test('a quiet append is answered only if it is rejected', async t => {
  const node = nodeWithLog([1, 1, 1], { commit: 1 })
  const quiet = { from: 2, term: 1, quiet: true }
  node.core.step(append({ ...quiet, previousIndex: 3, previousTerm: 1, commit: 3 }))
  t.same(drain(node), [])
  t.equal(node.core.status().commit, 3)
  node.core.step(append({ ...quiet, previousIndex: 2, previousTerm: 1, commit: 2 }))
  t.same(drain(node), [], 'a late duplicate')
  node.core.step(append({ ...quiet, previousIndex: 9, previousTerm: 1, commit: 9 }))
  t.match(drain(node), [{ type: 'append-response', accepted: false, rejectedIndex: 9 }])
})

t.test('§5.3: an append whose previous entry is missing is refused with a hint', async t => {
  const rows = [
    { log: [1, 1], previousIndex: 5, previousTerm: 2, hint: [2, 1], why: 'too short' },
    {
      log: [1, 1, 1, 1, 3, 3],
      previousIndex: 6,
      previousTerm: 2,
      hint: [4, 1],
      why: 'newer terms are skipped',
    },
    {
      log: [1, 2, 2, 2],
      previousIndex: 4,
      previousTerm: 5,
      hint: [4, 2],
      why: 'older terms may match there',
    },
  ]
  for (const { log, previousIndex, previousTerm, hint, why } of rows) {
    const node = nodeWithLog(log, { term: 6 })
    node.core.step(append({ from: 2, term: 6, previousIndex, previousTerm }))
    const [hintIndex, hintTerm] = hint
    const refusal = { accepted: false, rejectedIndex: previousIndex, hintIndex, hintTerm }
    t.match(drain(node), [refusal], why)
  }
})

t.test('§5.3: what conflicts is deleted with all that follows; what matches stays', async t => {
  const rows = [
    { log: [1, 1, 1], entries: entriesOf([2], 2), after: [1, 2], why: 'conflict' },
    { log: [1, 1, 1], entries: entriesOf([1], 2), after: [1, 1, 1], why: 'an old, shorter append' },
    { log: [1, 1, 1], entries: entriesOf([1, 1, 2], 2), after: [1, 1, 1, 2], why: 'overlap' },
    {
      log: [1, 1, 1],
      entries: entriesOf([1, 2, 2], 2),
      after: [1, 1, 2, 2],
      why: 'a match, then a conflict',
    },
  ]
  for (const { log, entries, after, why } of rows) {
    const node = nodeWithLog(log, { term: 2 })
    node.core.step(append({ from: 2, term: 2, previousIndex: 1, previousTerm: 1, entries }))
    t.match(drain(node), [{ accepted: true, matchIndex: 1 + entries.length }], why)
    t.same(termsOf(node), after, why)
  }
})

t.test('§5.3: a follower commits no further than the append has verified', async t => {
  const node = nodeWithLog([1, 1, 1], { term: 2 })
  const entries = entriesOf([1], 2)
  node.core.step(
    append({ from: 2, term: 2, previousIndex: 1, previousTerm: 1, entries, commit: 3 }),
  )
  t.equal(node.core.status().commit, 2, 'entry 3 may differ from the leader’s')
})

t.test(
  'a late duplicate below the commit index is acknowledged up to its own last entry',
  async t => {
    const node = nodeWithLog([1, 1, 1], { commit: 3 })
    node.core.step(append({ from: 2, term: 1, previousIndex: 1, previousTerm: 1 }))
    t.match(drain(node), [{ accepted: true, matchIndex: 1 }], 'only that much was verified')
    const entries = entriesOf([1, 1, 1], 2)
    node.core.step(append({ from: 2, term: 1, previousIndex: 1, previousTerm: 1, entries }))
    t.match(drain(node), [{ accepted: true, matchIndex: 4 }], 'its new entries are appended')
    t.same(termsOf(node), [1, 1, 1, 1])
  },
)

t.test('a leader that contradicts what is committed is not answered', async t => {
  const rows = [
    { previousTerm: 1, entries: entriesOf([3], 3), why: 'a committed entry differs' },
    { previousTerm: 2, entries: [], why: 'the previous term differs' },
    { previousTerm: 1, entries: entriesOf([1, 3], 3), why: 'a later committed entry differs' },
  ]
  for (const { previousTerm, entries, why } of rows) {
    const node = nodeWithLog([1, 1, 1, 2], { term: 3, commit: 4 })
    node.core.step(append({ from: 2, term: 3, previousIndex: 2, previousTerm, entries }))
    t.same(drain(node), [], why)
    t.ok((node.core.contradictedAt ?? 0) >= 2, why)
    t.same(termsOf(node), [1, 1, 1, 2], why)
  }
  const atCommit = nodeWithLog([1, 1, 2], { term: 3, commit: 3 })
  atCommit.core.step(append({ from: 2, term: 3, previousIndex: 3, previousTerm: 1 }))
  t.same([drain(atCommit), atCommit.core.contradictedAt], [[], 3], 'at the commit index itself')
})

t.test('a compacted entry cannot have a later term than the compaction point', async t => {
  const compactedNode = () => {
    const node = nodeWithLog([1, 1, 2, 2], { term: 3, commit: 4 })
    drain(node)
    node.checkpoint()
    node.compact(3)
    return node
  }
  const consistent = compactedNode()
  const entries = entriesOf([1, 2, 2, 3], 2)
  consistent.core.step(append({ from: 2, term: 3, previousIndex: 1, previousTerm: 1, entries }))
  t.match(drain(consistent), [{ accepted: true, matchIndex: 5 }])
  const contradicted = compactedNode()
  const laterTermEntries = entriesOf([3, 3], 2)
  contradicted.core.step(
    append({ from: 2, term: 3, previousIndex: 1, previousTerm: 1, entries: laterTermEntries }),
  )
  t.same([drain(contradicted), contradicted.core.contradictedAt], [[], 2])
})

t.test('figure 7: a new leader repairs every kind of diverged log', async t => {
  const leader = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
  const followers = {
    a: [1, 1, 1, 4, 4, 5, 5, 6, 6],
    b: [1, 1, 1, 4],
    c: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    d: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    e: [1, 1, 1, 4, 4, 4, 4],
    f: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
  }
  for (const [name, log] of Object.entries(followers)) {
    const disk = (terms: number[]) => nodeWithLog(terms, { term: 7 }).disk
    const disks = { 1: disk(leader), 2: disk(log), 3: disk(leader) }
    const cluster = new CoreCluster([1, 2, 3], {}, disks)
    cluster.isolate(2)
    cluster.elect(1)
    cluster.heal()
    cluster.sent = []
    cluster.tick(4)
    t.same(cluster.node(2).disk.entries, cluster.node(1).disk.entries, `follower ${name}`)
    const refusals = cluster.sent.filter(each => each.type === 'append-response' && !each.accepted)
    t.ok(refusals.length <= 3, `follower ${name} refused ${refusals.length} probes`)
  }
})

t.test('a diverged log of thousands of entries takes one probe per term', async t => {
  const long = Array.from({ length: 3000 }, () => 2)
  const disk = (terms: number[]) => nodeWithLog(terms, { term: 3 }).disk
  const leader = [1, ...Array.from({ length: 3000 }, () => 3)]
  const cluster = new CoreCluster(
    [1, 2, 3],
    {},
    { 1: disk(leader), 2: disk([1, ...long]), 3: disk(leader) },
  )
  cluster.elect(1)
  t.equal(cluster.node(2).core.status().commit, 3002)
  const probes = cluster.sent.filter(each => each.type === 'append-response' && !each.accepted)
  t.ok(probes.length <= 2, `${probes.length} probes`)
})

t.test('a probed follower is sent one append at a time', async t => {
  const node = nodeWithLog([])
  t.equal(appendsTo(2, electWithFakeVotes(node, [2])).length, 1)
  node.core.propose([bytesOf('a')], 0)
  t.same(appendsTo(2, drain(node)), [], 'until it answers')
  node.core.step(acceptedAppendResponse(2, 1, 1))
  t.match(appendsTo(2, drain(node)), [{ previousIndex: 1, entries: { length: 1 } }])
})

t.test(
  'a replicating follower is sent new entries at once, up to the in-flight message limit',
  async t => {
    const node = nodeWithLog([], { options: { inflightMessagesMax: 2 } })
    electWithFakeVotes(node, [2])
    node.core.step(acceptedAppendResponse(2, 1, 1))
    drain(node)
    const sends = ['a', 'b', 'c'].map(text => {
      node.core.propose([bytesOf(text)], 0)
      return appendsTo(2, drain(node)).length
    })
    t.same(sends, [1, 1, 0])
    node.core.step(acceptedAppendResponse(2, 1, 2))
    t.match(appendsTo(2, drain(node)).at(-1), { previousIndex: 3, entries: { length: 1 } })
  },
)

t.test('the bytes in flight and the bytes of one append are both limited', async t => {
  const node = nodeWithLog([], { options: { appendBytesMax: 300, inflightBytesMax: 500 } })
  electWithFakeVotes(node, [2])
  node.core.step(acceptedAppendResponse(2, 1, 1))
  drain(node)
  node.core.propose(
    Array.from({ length: 10 }, () => new Uint8Array(100)),
    0,
  )
  const sent = appendsTo(2, drain(node))
  t.same(
    sent.map(message => message.entries.length),
    [2, 2],
  )
  node.core.step(acceptedAppendResponse(2, 1, 3))
  t.match(appendsTo(2, drain(node)), [{ previousIndex: 5, entries: { length: 2 } }])
})

t.test('an entry larger than both byte limits is still sent, on its own', async t => {
  const node = nodeWithLog([], { options: { appendBytesMax: 10, inflightBytesMax: 10 } })
  electWithFakeVotes(node, [2])
  node.core.step(acceptedAppendResponse(2, 1, 1))
  drain(node)
  node.core.propose([new Uint8Array(1000), new Uint8Array(1)], 0)
  t.match(appendsTo(2, drain(node)), [{ entries: { length: 1 } }])
  node.core.step(acceptedAppendResponse(2, 1, 2))
  t.match(appendsTo(2, drain(node)).at(-1), { previousIndex: 2, entries: { length: 1 } })
})

t.test('a follower whose window is full of lost appends recovers with a heartbeat', async t => {
  const cluster = new CoreCluster([1, 2, 3], { inflightMessagesMax: 2 }).elect(1)
  cluster.drop = message => message.to === 2 && message.type === 'append'
  for (const text of ['a', 'b', 'c', 'd']) {
    cluster.propose(1, text)
    cluster.settle()
  }
  cluster.heal()
  t.same(commandsOf(cluster.node(2)), [])
  cluster.tick(2)
  t.same(commandsOf(cluster.node(2)), ['a', 'b', 'c', 'd'])
})

t.test(
  'a peer that could not be reached is probed, and replicates again once it answers',
  async t => {
    const cluster = new CoreCluster([1, 2, 3]).elect(1)
    const stateOf2 = () => cluster.core(1).status().progress[1]?.state
    cluster.core(1).peerUnreachable(2)
    t.equal(stateOf2(), 'probe')
    cluster.tick(1)
    t.equal(stateOf2(), 'replicate')
  },
)

t.test('heartbeats carry no commit index beyond what the follower is known to hold', async t => {
  const cluster = new CoreCluster([1, 2, 3]).elect(1)
  cluster.drop = message => message.to === 3 && message.type === 'append'
  cluster.propose(1, 'a')
  cluster.settle()
  cluster.tick(1)
  t.equal(cluster.core(1).status().commit, 2)
  t.equal(cluster.core(3).status().commit, 1)
})

t.test('up-to-date followers are sent the same array of entries', async t => {
  const cluster = new CoreCluster([1, 2, 3]).elect(1)
  cluster.propose(1, 'a')
  const { messages } = cluster.node(1).take()
  const [second] = appendsTo(2, messages)
  const [third] = appendsTo(3, messages)
  t.equal(second?.entries.length, 1)
  t.equal(second?.entries, third?.entries)
})

t.test('nothing that a peer could send makes a node throw', async t => {
  const node = nodeWithLog([])
  electWithFakeVotes(node, [2])
  const { role, term, commit, lastIndex } = node.core.status()
  const strange = [
    acceptedAppendResponse(2, 1, 99),
    acceptedAppendResponse(9, 1, 1),
    acceptedAppendResponse(2, 0, 1),
    { ...append({ from: 2, term: 1 }), from: 1 },
    { ...append({ from: 2, term: 1 }), to: 7 },
    append({ from: 2, term: 1, entries: entriesOf([1]) }),
    append({ from: 3, term: 0 }),
    { type: 'gossip', from: 2, to: 1, term: 1 } as unknown as Message,
  ]
  for (const message of strange) node.core.step(message)
  t.match(node.core.status(), { role, term, commit, lastIndex })
  node.core.step(
    append({ from: 2, term: 2, previousIndex: 1, previousTerm: 1, entries: entriesOf([2, 2], 7) }),
  )
  t.equal(node.core.status().lastIndex, 1, 'a gap')
  node.core.step(append({ from: 2, term: 2, entries: entriesOf([5]) }))
  t.equal(node.core.status().lastIndex, 1, 'an entry with a term above the message’s')
})

t.test('entry times never fall behind the entry before', async t => {
  const node = nodeWithLog([])
  electWithFakeVotes(node, [2])
  for (const timeMs of [50, 20, 70]) node.core.propose([bytesOf('x')], timeMs)
  drain(node)
  t.same(
    node.disk.entries.map(entry => entry.timeMs),
    [0, 50, 50, 70],
  )
})

t.test(
  'uncommitted bytes are bounded, but a leader with nothing uncommitted takes anything',
  async t => {
    const node = nodeWithLog([], { options: { uncommittedBytesMax: 100 } })
    electWithFakeVotes(node, [2])
    const big = new Uint8Array(150)
    t.equal(node.core.propose([big], 0), 'accepted')
    t.equal(node.core.propose([bytesOf('x')], 0), 'overloaded')
    drain(node)
    node.core.step(acceptedAppendResponse(2, 1, 2))
    t.equal(
      node.core.propose([new Uint8Array(60)], 0),
      'accepted',
      'committed bytes no longer count',
    )
    t.equal(node.core.propose([new Uint8Array(60)], 0), 'overloaded')
    t.equal(node.core.propose([new Uint8Array(40)], 0), 'accepted', 'up to the bound')
    t.equal(node.core.propose([new Uint8Array(0)], 0), 'accepted')
  },
)

t.test(
  'uncommitted entries of earlier leaders count towards a new leader’s byte limit',
  async t => {
    const node = nodeWithLog([1, 1, 1], { options: { uncommittedBytesMax: 5 } })
    electWithFakeVotes(node, [2])
    t.equal(node.core.propose([bytesOf('x')], 0), 'overloaded')
    node.core.step(acceptedAppendResponse(2, 2, 4))
    t.equal(node.core.propose([bytesOf('x')], 0), 'accepted')
  },
)
