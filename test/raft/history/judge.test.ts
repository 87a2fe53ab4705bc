// Tests how a node judges a peer's history report: all is well, its own disk has lost data, or their histories differ.
import t from 'tap'
import { judge, type OwnHistory } from '../../../src/raft/history/judge.js'
import {
  decodeReport,
  encodeReport,
  type HistoryReport,
  isReport,
  NO_ENTRY,
} from '../../../src/raft/history/report.js'

const at = (index: number, term: number) => ({ index, term })
const hash = (byte: number) => new Uint8Array(32).fill(byte)

const report: HistoryReport = {
  term: 5,
  applied: at(100, 5),
  history: hash(100),
  leads: false,
  lastIndex: 100,
  remembered: { term: 0, applied: NO_ENTRY },
  acknowledged: NO_ENTRY,
  contradicts: false,
  asks: false,
  forgot: false,
}

/** This node: entries 51 to 120, all of term 5. Its history hash at `index` is `hash(index)`. */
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
    applied: at(index, entryTerm),
  })
  const rows: [string, Partial<HistoryReport>, unknown][] = [
    ['the peer remembers nothing', {}, 'sound'],
    ['all of it is there', { remembered: remembered(5, 110) }, 'sound'],
    [
      'it was in a later term',
      { remembered: remembered(6, 110) },
      { forgot: { what: 'term', term: 6 } },
    ],
    [
      'its log ends earlier',
      { remembered: remembered(5, 121) },
      { forgot: { what: 'applied', index: 121 } },
    ],
    [
      'the entry there is another one',
      { remembered: remembered(5, 110, 4) },
      { forgot: { what: 'applied', index: 110 } },
    ],
    ['what was cut away counts as there', { remembered: remembered(5, 30, 2) }, 'sound'],
    [
      'it has acknowledged more to this leader',
      { acknowledged: at(121, 5) },
      { forgot: { what: 'acknowledged', index: 121 } },
    ],
    [
      'and that leader has cut it away since',
      { acknowledged: at(121, 0) },
      { forgot: { what: 'acknowledged', index: 121 } },
    ],
    ['all that was cut away there is here', { acknowledged: at(120, 0) }, 'sound'],
    [
      'a later leader may have had that overwritten',
      { term: 4, acknowledged: at(121, 4) },
      'sound',
    ],
  ]
  for (const [why, overrides, finding] of rows)
    t.same(judge({ ...report, ...overrides }, own), finding, why)
})

t.test('histories are compared where both are known', async t => {
  const other = hash(1)
  const rows: [string, Partial<HistoryReport>, unknown][] = [
    ['the same', {}, 'sound'],
    ['another one', { history: other }, 'another-history'],
    ['the peer is ahead', { applied: at(111, 5), history: other }, 'sound'],
    ['pruned here', { applied: at(40, 5), history: other }, 'sound'],
  ]
  for (const [why, overrides, finding] of rows)
    t.equal(judge({ ...report, ...overrides }, own), finding, why)
})

t.test('a leader has everything that is committed', async t => {
  const behind = { leads: true, lastIndex: 105 }
  t.equal(judge({ ...report, ...behind }, own), 'another-history')
  t.equal(judge({ ...report, ...behind, leads: false }, own), 'sound', 'others may lack some')
  t.equal(judge({ ...report, ...behind, term: 4 }, own), 'sound', 'that leader was deposed')
  const late = { ...own, leaderCommit: 110 }
  t.equal(
    judge({ ...report, ...behind }, late),
    'sound',
    'a late report: the leader has sent a higher commit index since',
  )
})

t.test('a report survives encoding, and no other frame is mistaken for one', async t => {
  const full = {
    ...report,
    remembered: { term: 4, applied: at(9, 3) },
    acknowledged: at(8, 5),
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
