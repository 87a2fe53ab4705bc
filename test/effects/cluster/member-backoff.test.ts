// How long the priority of a node is ignored after it has lost leadership.
import { LeadershipBackoff } from '../../../src/effects/cluster/member-backoff.js'
import { t } from '../../support/tap.js'

const MINUTE_MS = 60_000

/** Node 1 leads during each period. @returns its delay after each. All times are in minutes. */
function delaysAfter(periods: readonly (readonly [from: number, to: number])[]): number[] {
  const backoff = new LeadershipBackoff()
  return periods.map(([from, to]) => {
    backoff.noteLeader(1, from * MINUTE_MS)
    backoff.noteLeader(2, to * MINUTE_MS)
    return backoff.remainingMs(1, to * MINUTE_MS) / MINUTE_MS
  })
}

t.test('the delay grows with each loss, up to four hours', async t => {
  const starts = [0, 300, 600, 900, 1200, 1500]
  t.same(delaysAfter(starts.map(from => [from, from + 20])), [1, 4, 16, 64, 240, 240])
})

t.test('old losses are forgotten, and a burst counts once', async t => {
  const secondDelay = (from: number, to: number) =>
    delaysAfter([
      [0, 1],
      [from, to],
    ])[1]
  t.equal(secondDelay(2, 62), 1, 'after leading for an hour')
  t.equal(secondDelay(1500, 1501), 1, 'after a day')
  t.equal(secondDelay(1.25, 1.5), 0.5, 'within a minute')
})

t.test('losing contact with the leader does not count against it', async t => {
  const backoff = new LeadershipBackoff()
  for (const leaderId of [1, 0, 1]) backoff.noteLeader(leaderId, 0)
  t.equal(backoff.remainingMs(1, 0), 0)
})
