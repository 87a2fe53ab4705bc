// Tests the startup check of the log against the identity file (which has a copy of term and vote) and the applied
// state: every way the log can have lost data, and the cases that are fine. In the identity file, a `vote` of 0 means
// none, and `installing` is the last entry of a snapshot that is being installed.

import type { Entry } from '../../../src/raft/core/index.js'
import type { DirectoryIdentity } from '../../../src/raft/data-directory/identity.js'
import {
  logCompactedTo,
  RefusalToVote,
  type StartupState,
  type VoteRefusalCode,
  verifyLogAtStartup,
} from '../../../src/raft/data-directory/verify-start.js'
import type { LoadedLog } from '../../../src/raft/ports.js'
import { t } from '../../support/tap.js'

const FRESH: DirectoryIdentity = {
  nodeId: 1,
  dataUuid: 'd-1',
  clusterUuid: null,
  startCount: 1,
  term: 0,
  vote: 0,
  bootstrap: null,
  installing: null,
}
const ESTABLISHED: DirectoryIdentity = {
  ...FRESH,
  clusterUuid: 'c-1',
  startCount: 5,
  term: 4,
  vote: 2,
}

function entry(index: number, term: number): Entry {
  return { index, term, kind: 'command', timeMs: index, data: new Uint8Array() }
}

const EMPTY: LoadedLog = {
  hardState: { term: 0, vote: 0, commit: 0 },
  compacted: { index: 0, term: 0, timeMs: 0 },
  entries: [],
}
/** Compacted up to 10 (term 2), then 11 and 12 of term 2, 13 and 14 of term 4; voted for node 2 in term 4. */
const LOG: LoadedLog = {
  hardState: { term: 4, vote: 2, commit: 12 },
  compacted: { index: 10, term: 2, timeMs: 10 },
  entries: [entry(11, 2), entry(12, 2), entry(13, 4), entry(14, 4)],
}

function startupState(change: Partial<StartupState>): StartupState {
  const applied = { index: 12, term: 2 }
  return { loaded: LOG, identity: ESTABLISHED, applied, clusterUuid: 'c-1', ...change }
}

function withVote(term: number, vote: number): LoadedLog {
  return { ...LOG, hardState: { term, vote, commit: 12 } }
}

t.test('a fresh node may vote', async t => {
  const applied = { index: 0, term: 0 }
  t.equal(
    verifyLogAtStartup({ loaded: EMPTY, identity: FRESH, applied, clusterUuid: null }),
    'sound',
  )
})

t.test('a node whose log has lost nothing may vote', async t => {
  const cases: [string, Partial<StartupState>][] = [
    ['applied up to the middle of the log', {}],
    ['applied up to the end of the log', { applied: { index: 14, term: 4 } }],
    ['applied up to the compaction point', { applied: { index: 10, term: 2 } }],
    ['all compacted', { loaded: { ...LOG, entries: [] }, applied: { index: 10, term: 2 } }],
    ['a term that the identity file does not have yet', { loaded: withVote(6, 3) }],
    ['a vote that the identity file does not have yet', { identity: { ...ESTABLISHED, vote: 0 } }],
    [
      'a cluster UUID that is only in the state so far',
      { identity: { ...ESTABLISHED, clusterUuid: null } },
    ],
    ['a cluster UUID that is only in the identity file so far', { clusterUuid: null }],
    [
      'a snapshot install that was recorded but never begun',
      { identity: { ...ESTABLISHED, installing: { index: 99, term: 4 } } },
    ],
    [
      'an empty state, with a complete log to rebuild it from',
      {
        loaded: { ...LOG, compacted: EMPTY.compacted, entries: [entry(1, 2), entry(2, 4)] },
        applied: { index: 0, term: 0 },
      },
    ],
  ]
  for (const [what, change] of cases)
    t.equal(verifyLogAtStartup(startupState(change)), 'sound', what)
})

t.test(
  'a node whose log has lost something must not vote, and the error says what to do',
  async t => {
    const cases: [string, VoteRefusalCode, Partial<StartupState>][] = [
      ['an empty log', 'term-behind', { loaded: EMPTY }],
      ['a term below the identity file’s', 'term-behind', { loaded: withVote(3, 2) }],
      [
        'a term below the last entry',
        'term-behind',
        { loaded: withVote(3, 2), identity: { ...ESTABLISHED, term: 2 } },
      ],
      ['another vote', 'vote-differs', { loaded: withVote(4, 3) }],
      ['a lost vote', 'vote-differs', { loaded: withVote(4, 0) }],
      [
        'a log that ends before the applied entry',
        'log-behind-state',
        { applied: { index: 15, term: 4 } },
      ],
      ['another term in the log', 'log-differs-from-state', { applied: { index: 12, term: 3 } }],
      [
        'another term at the compaction point',
        'log-differs-from-state',
        { applied: { index: 10, term: 1 } },
      ],
      ['a lost state', 'hole-below-log', { applied: { index: 0, term: 0 } }],
      ['a state behind the compaction point', 'hole-below-log', { applied: { index: 9, term: 2 } }],
      ["another cluster's state", 'another-cluster', { clusterUuid: 'c-2' }],
      [
        'a pending snapshot install at an index other than the applied one',
        'log-behind-state',
        {
          identity: { ...ESTABLISHED, installing: { index: 29, term: 4 } },
          applied: { index: 30, term: 4 },
        },
      ],
    ]
    for (const [what, code, change] of cases) {
      let error: unknown = null
      try {
        verifyLogAtStartup(startupState(change))
      } catch (thrown) {
        error = thrown
      }
      t.ok(error instanceof RefusalToVote, what)
      if (!(error instanceof RefusalToVote)) continue
      t.equal(error.code, code, what)
      t.match(error.message, /Remove this node from the cluster and add it again under a new id/)
    }
  },
)

t.test('startup finishes a snapshot install interrupted before log truncation', async t => {
  const cases: [string, { index: number; term: number }][] = [
    ['beyond the log', { index: 30, term: 4 }],
    ['where the log holds another entry', { index: 12, term: 4 }],
  ]
  for (const [what, applied] of cases) {
    const change = { identity: { ...ESTABLISHED, installing: applied }, applied }
    t.equal(verifyLogAtStartup(startupState(change)), 'finish-install', what)
    // `logCompactedTo` returns the log as it is after compaction up to that entry.
    const above = logCompactedTo(LOG, { ...applied, timeMs: 77 })
    t.same(above.compacted, { ...applied, timeMs: 77 }, what)
    t.same(above.entries, [], what)
  }
  const identity = { ...ESTABLISHED, installing: { index: 12, term: 2 } }
  t.equal(verifyLogAtStartup(startupState({ identity })), 'sound', 'a log that agrees')
  const compactionPoint = { index: 12, term: 2, timeMs: 12 }
  const expected = { ...LOG, compacted: compactionPoint, entries: LOG.entries.slice(2) }
  t.same(logCompactedTo(LOG, compactionPoint), expected, 'later entries are kept')
})
