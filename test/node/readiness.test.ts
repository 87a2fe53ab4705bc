// The reasons that a node gives for not being ready yet.

import { describeWait } from '../../src/node/cluster-connection.js'
import { readinessChecks } from '../../src/node/readiness.js'
import type { ClusterBootstrap } from '../../src/raft/index.js'
import { t } from '../support/tap.js'

t.test(
  'a member that is still loading its state says so, rather than waiting for a leader',
  async t => {
    const fakeBootstrap = (state: object) => ({ state: () => state, refusal: () => null })
    const waitReason = (state: object, isStateLoaded: boolean) =>
      describeWait(fakeBootstrap(state) as unknown as ClusterBootstrap, isStateLoaded)
    t.equal(waitReason({ type: 'member' }, false), 'its state is being read')
    t.match(waitReason({ type: 'member' }, true), /first leader/)
    t.match(
      waitReason({ type: 'waiting', reason: 'nobody has added it' }, false),
      /nobody has added it/,
    )
  },
)

t.test('a node without a copy of the state says so, rather than how far behind it is', async t => {
  // A restore skips a billion revisions, so the commit index is huge.
  const status = { leaderId: 1, leaderHeardMs: 5, leaderCommit: 1_000_002_715, diskStalled: false }
  let appliedIndex = 0
  const checks = readinessChecks({
    raft: { status: () => status, onStatus: () => undefined } as never,
    store: { appliedIndex: () => appliedIndex, reads: { changesBefore: () => [] } } as never,
    clock: { monotonicMs: () => 0 } as never,
    unavailableReason: () => null,
  })
  const failure = () => checks.flatMap(({ check }) => check() ?? [])
  t.strictSame(failure(), ['waiting for its copy of the state'])
  appliedIndex = status.leaderCommit - 20_000
  t.strictSame(failure(), ['20000 entries behind the leader'])
  appliedIndex = status.leaderCommit
  t.strictSame(failure(), [])
})

t.test('a node is ready only after it has heard a leader, however often it is asked', async t => {
  const status = {
    leaderId: 0,
    leaderHeardMs: null as number | null,
    leaderCommit: 0,
    missing: null,
    diskStalled: false,
  }
  let nowMs = 0
  const checks = readinessChecks({
    raft: { status: () => status, onStatus: () => undefined } as never,
    store: { appliedIndex: () => 40, reads: { changesBefore: () => [] } } as never,
    clock: { monotonicMs: () => nowMs } as never,
    unavailableReason: () => null,
  })
  const firstFailure = () => checks.flatMap(({ check }) => check() ?? [])[0]
  for (nowMs of [0, 100, 9_000, 11_000]) t.equal(firstFailure(), 'no leader yet', `at ${nowMs} ms`)
  Object.assign(status, { leaderId: 2, leaderHeardMs: 0, leaderCommit: 45 })
  t.equal(firstFailure(), '5 entries behind the leader', 'it must catch up first')
  status.leaderCommit = 40
  t.equal(firstFailure(), undefined)
  Object.assign(status, { leaderId: 0, leaderHeardMs: 2_000 })
  t.equal(firstFailure(), undefined, 'an election does not take it out of the balancer')
})

t.test('a former leader counts from when it stepped down, not from the last check', async t => {
  const status = { role: 'leader', leaderId: 1, leaderHeardMs: 0, leaderCommit: 0, missing: null }
  const listeners: ((status: object) => void)[] = []
  let nowMs = 0
  const checks = readinessChecks({
    raft: { status: () => status, onStatus: listeners.push.bind(listeners) } as never,
    store: { appliedIndex: () => 40, reads: { changesBefore: () => [] } } as never,
    clock: { monotonicMs: () => nowMs } as never,
    unavailableReason: () => null,
  })
  const failures = () => checks.flatMap(({ check }) => check() ?? [])
  const become = (role: string) => {
    Object.assign(status, { role, leaderId: 0, leaderHeardMs: null })
    for (const listener of listeners) listener(status)
  }
  t.same(failures(), [])
  nowMs = 3_600_000
  become('follower')
  t.same(failures(), [], 'an election does not take it out of the balancer')
  nowMs += 12_000
  become('pre-candidate')
  t.same(failures(), ['no leader for 12 s'])
})
