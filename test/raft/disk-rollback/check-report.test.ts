// Tests how a node judges a peer's history report: all is well, its own disk has lost data, or their histories differ.

import { judge, type OwnHistory } from '../../../src/raft/disk-rollback/check-report.js'
import {
  decodeReport,
  encodeReport,
  type HistoryReport,
  isReport,
  NO_ENTRY,
} from '../../../src/raft/disk-rollback/report.js'
import { t } from '../../support/tap.js'

const entryId = (index: number, term: number) => ({ index, term })
const hash = (byte: number) => new Uint8Array(32).fill(byte)

/**
 * The peer's report. `history` is the hash of all that it has applied. `remembered` is what this node once reported to
 * the peer, and `acknowledged` is the last entry that this node acknowledged to it as leader.
 */
const report: HistoryReport = {
  term: 5,
  applied: entryId(100, 5),
  history: hash(100),
  leads: false,
  lastIndex: 100,
  remembered: { term: 0, applied: NO_ENTRY },
  acknowledged: NO_ENTRY,
  contradicts: false,
  asks: false,
  forgot: false,
}

/**
 * This node: entries 51 to 120, all of term 5; earlier ones are compacted. Its history hash at `index` is
 * `hash(index)`.
 */
const own: OwnHistory = {
  term: 5,
  applied: 110,
  lastIndex: 120,
  leaderCommit: 0,
  holds: ({ index, term }) => index <= 50 || (index <= 120 && term === 5),
  historyAt: index => (index <= 50 ? null : hash(index)),
}

t.test('a node that holds less than it once reported has lost data', async t => {
  const remembered = (term: number, index: number, entryTerm = 5) => ({
    term,
    applied: entryId(index, entryTerm),
  })
  const rows: [string, Partial<HistoryReport>, unknown][] = [
    ['the peer remembers nothing', {}, 'sound'],
    ['this node has all that it reported', { remembered: remembered(5, 110) }, 'sound'],
    [
      'this node once reported a later term',
      { remembered: remembered(6, 110) },
      { forgot: { what: 'term', term: 6 } },
    ],
    [
      'the log ends before the reported entry',
      { remembered: remembered(5, 121) },
      { forgot: { what: 'applied', index: 121 } },
    ],
    [
      'the reported entry has a different term now',
      { remembered: remembered(5, 110, 4) },
      { forgot: { what: 'applied', index: 110 } },
    ],
    ['a compacted entry counts as present', { remembered: remembered(5, 30, 2) }, 'sound'],
    [
      'this node acknowledged an entry that it lacks',
      { acknowledged: entryId(121, 5) },
      { forgot: { what: 'acknowledged', index: 121 } },
    ],
    [
      'likewise, but the leader has compacted it (term 0)',
      { acknowledged: entryId(121, 0) },
      { forgot: { what: 'acknowledged', index: 121 } },
    ],
    [
      'this node has the entry that the leader compacted',
      { acknowledged: entryId(120, 0) },
      'sound',
    ],
    [
      'a later leader may have overwritten the entry',
      { term: 4, acknowledged: entryId(121, 4) },
      'sound',
    ],
  ]
  for (const [why, overrides, finding] of rows)
    t.same(judge({ ...report, ...overrides }, own), finding, why)
})

t.test('histories are compared where both are known', async t => {
  const other = hash(1)
  const rows: [string, Partial<HistoryReport>, unknown][] = [
    ['equal hashes', {}, 'sound'],
    ['different hashes', { history: other }, 'another-history'],
    ['the peer is ahead', { applied: entryId(111, 5), history: other }, 'sound'],
    [
      'this node no longer has the hash for that index',
      { applied: entryId(40, 5), history: other },
      'sound',
    ],
  ]
  for (const [why, overrides, finding] of rows)
    t.equal(judge({ ...report, ...overrides }, own), finding, why)
})

t.test('a leader has everything that is committed', async t => {
  const behind = { leads: true, lastIndex: 105 }
  t.equal(judge({ ...report, ...behind }, own), 'another-history')
  t.equal(judge({ ...report, ...behind, leads: false }, own), 'sound', 'a follower may lag')
  t.equal(judge({ ...report, ...behind, term: 4 }, own), 'sound', 'that leader was deposed')
  const ownWithNewerCommit = { ...own, leaderCommit: 110 }
  t.equal(
    judge({ ...report, ...behind }, ownWithNewerCommit),
    'sound',
    'a late report: the leader has sent a higher commit index since',
  )
})

t.test('a report survives encoding, and no other frame is mistaken for one', async t => {
  const full = {
    ...report,
    remembered: { term: 4, applied: entryId(9, 3) },
    acknowledged: entryId(8, 5),
    asks: true,
    forgot: true,
  }
  const frame = encodeReport(full)
  t.ok(isReport(frame))
  const read = decodeReport(frame)
  t.same({ ...read, history: [...(read?.history ?? [])] }, { ...full, history: [...full.history] })
  t.ok(frame.length < 130, `${frame.length} bytes`)
  t.notOk(isReport(Uint8Array.of(0x93, 10, 13)))
  t.notOk(isReport(new Uint8Array()))
  t.equal(decodeReport(frame.subarray(0, 20)), null, 'cut short')
  t.equal(decodeReport(Uint8Array.of(0x92, 13, 1)), null, 'too few fields')
})
