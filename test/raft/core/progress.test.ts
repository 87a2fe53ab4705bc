// Tests the leader's progress record for one follower, and its window of in-flight appends.

import { Inflights } from '../../../src/raft/core/inflights.js'
import { Progress } from '../../../src/raft/core/progress.js'
import { t } from '../../support/tap.js'

const window = { messagesMax: 2, bytesMax: 100 }

/** `match` is the last index that the follower is known to have, and `next` the next index to send it. */
function progress(state: 'probe' | 'replicate', match = 3, next = 6): Progress {
  const isLearner = false
  const peer = new Progress(2, window, { next, active: true }, isLearner)
  peer.match = match
  if (state === 'replicate') peer.becomeReplicate()
  peer.next = next
  return peer
}

t.test('a window fills up by message count or by bytes, and is freed oldest first', async t => {
  const inflights = new Inflights(window)
  inflights.add(5, 40)
  t.notOk(inflights.full)
  inflights.add(7, 40)
  t.ok(inflights.full, 'full by message count')
  inflights.freeTo(4)
  t.equal(inflights.messageCount, 2, 'no append ends at or before index 4')
  inflights.freeTo(6)
  t.match({ count: inflights.messageCount, bytes: inflights.bytes }, { count: 1, bytes: 40 })
  inflights.clear()
  inflights.add(9, 100)
  t.ok(inflights.full, 'full by bytes')
  inflights.freeTo(9)
  t.match({ count: inflights.messageCount, bytes: inflights.bytes }, { count: 0, bytes: 0 })
})

t.test('a long-lived window keeps only what is in flight', async t => {
  const inflights = new Inflights({ messagesMax: 4, bytesMax: 1000 })
  for (let index = 1; index <= 1000; index++) {
    inflights.add(index, 1)
    if (index > 3) inflights.freeTo(index - 3)
  }
  t.match({ count: inflights.messageCount, bytes: inflights.bytes }, { count: 3, bytes: 3 })
})

t.test('a rejection moves next back, never below match, and a stale one is ignored', async t => {
  // The follower rejects the append after index `rejected`, and hints that the logs may agree at index `hint`.
  const rows = [
    { state: 'probe', rejected: 5, hint: 4, next: 5, isStale: false },
    { state: 'probe', rejected: 5, hint: 9, next: 5, isStale: false },
    { state: 'probe', rejected: 5, hint: 0, next: 4, isStale: false },
    { state: 'probe', rejected: 4, hint: 3, next: 6, isStale: true },
    { state: 'replicate', rejected: 3, hint: 3, next: 6, isStale: true },
    { state: 'replicate', rejected: 5, hint: 4, next: 4, isStale: false },
  ] as const
  for (const { state, rejected, hint, next, isStale } of rows) {
    const peer = progress(state)
    t.equal(peer.reject(rejected, hint), !isStale, `${state} ${rejected} ${hint}`)
    t.match(peer, { match: 3, next }, `${state} ${rejected} ${hint}`)
  }
})

t.test('an acknowledgement moves match forward, and next along when it was behind', async t => {
  const peer = progress('replicate')
  t.notOk(peer.acknowledge(3), 'already acknowledged')
  t.ok(peer.acknowledge(4))
  t.match(peer, { match: 4, next: 6 })
  t.ok(peer.acknowledge(8))
  t.match(peer, { match: 8, next: 9 })
})

t.test('replicating pauses when the window is full; probing, after each append', async t => {
  const replicating = progress('replicate')
  // The arguments of `sent` are the entry count, the bytes and the commit index.
  replicating.sent(2, 50, 0)
  t.match(replicating, { next: 8, paused: false })
  replicating.sent(1, 10, 0)
  t.match(replicating, { next: 9, paused: true })
  const probing = progress('probe')
  probing.sent(0, 0, 0)
  t.equal(probing.paused, false)
  probing.sent(1, 1, 0)
  t.match(probing, { next: 6, paused: true })
})

t.test(
  'after a snapshot the leader probes past it, or at the old position if it failed',
  async t => {
    const sent = progress('replicate')
    sent.becomeSnapshot(20)
    t.match(sent, { state: 'snapshot', next: 21, blocked: true })
    sent.becomeProbe()
    t.match(sent, { state: 'probe', next: 21 })
    const failed = progress('replicate')
    failed.becomeSnapshot(20)
    failed.snapshotFailed()
    t.match(failed, { state: 'probe', next: 4, paused: true })
  },
)

t.test('the commit index is sent only if the follower’s can advance', async t => {
  const peer = progress('replicate', 3, 6)
  t.ok(peer.canAdvanceCommit(4))
  peer.sent(0, 0, 4)
  t.notOk(peer.canAdvanceCommit(4), 'already sent')
  t.ok(peer.canAdvanceCommit(9))
  peer.sent(0, 0, 9)
  t.notOk(peer.canAdvanceCommit(12), 'every entry sent to it is already committed')
})

t.test('a silent peer counts as recently active after one quorum check, not two', async t => {
  const peer = progress('replicate')
  peer.silentChecks = 1
  t.equal(peer.recentlyActive, true)
  peer.silentChecks = 2
  t.equal(peer.recentlyActive, false)
})
