// The reasons that a node gives for not being ready yet.

import { describeWait } from '../../../src/node/cluster/cluster-connection.js'
import { readinessChecks } from '../../../src/node/health/readiness.js'
import type { ClusterBootstrap } from '../../../src/raft/index.js'
import { SimClock, settle } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'

/** A Raft with this status, whose leader answers with `leaderCommit`. */
function raftWith(status: { leaderCommit: number }, listeners: ((status: object) => void)[] = []) {
  return {
    status: () => status,
    roleStatus: () => status,
    setLeaderSilentSince: () => {},
    setServingCheck: () => {},
    readIndex: async () => status.leaderCommit,
    onStatus: listeners.push.bind(listeners),
  } as never
}

const noTimer = () => () => {}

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
  const status = { leaderId: 1, leaderHeardMs: 5, leaderCommit: 1_000_002_715, diskHung: false }
  let appliedIndex = 0
  const checks = readinessChecks({
    raft: raftWith(status),
    store: { appliedIndex: () => appliedIndex, reads: { changesBefore: () => [] } } as never,
    clock: { monotonicMs: () => 0, after: noTimer } as never,
    unavailableReason: () => null,
    findHealthierPeer: () => null,
  })
  const failure = () => checks.flatMap(({ check }) => check() ?? [])
  await settle()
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
    diskHung: false,
  }
  const listeners: ((status: object) => void)[] = []
  let appliedIndex = 40
  let nowMs = 0
  const checks = readinessChecks({
    raft: raftWith(status, listeners),
    store: { appliedIndex: () => appliedIndex, reads: { changesBefore: () => [] } } as never,
    clock: { monotonicMs: () => nowMs, after: noTimer } as never,
    unavailableReason: () => null,
    findHealthierPeer: () => null,
  })
  const firstFailure = () => checks.flatMap(({ check }) => check() ?? [])[0]
  for (nowMs of [0, 100, 9_000, 11_000]) t.equal(firstFailure(), 'no leader yet', `at ${nowMs} ms`)
  Object.assign(status, { leaderId: 2, leaderHeardMs: 0, leaderCommit: 45 })
  for (const listener of listeners) listener(status)
  await settle()
  t.equal(firstFailure(), '5 entries behind the leader', 'it must catch up first')
  appliedIndex = 45
  status.leaderCommit = 50
  t.equal(firstFailure(), undefined, 'what was written meanwhile does not move the goal')
  Object.assign(status, { leaderId: 0, leaderHeardMs: 2_000 })
  t.equal(firstFailure(), undefined, 'an election does not take it out of the balancer')
})

t.test('a node that was ready learns that it is far behind, though heartbeats hide it', async t => {
  const status = { leaderId: 1, leaderHeardMs: 5, leaderCommit: 40 }
  let commitAtLeader = 40
  const clock = new SimClock()
  const checks = readinessChecks({
    raft: { ...(raftWith(status) as object), readIndex: async () => commitAtLeader } as never,
    store: { appliedIndex: () => 40, reads: { changesBefore: () => [] } } as never,
    clock: clock.node(),
    unavailableReason: () => null,
    findHealthierPeer: () => null,
  })
  const failuresAt = async (commit: number) => {
    commitAtLeader = commit
    await settle()
    await clock.run(2_000)
    return checks.flatMap(({ check }) => check() ?? [])
  }
  t.same(await failuresAt(10_040), [])
  t.same(await failuresAt(10_041), ['10001 entries behind the leader'])
})

t.test('a former leader counts from when it stepped down, not from the last check', async t => {
  const status = {
    role: 'leader',
    leaderId: 1,
    leaderHeardMs: 0,
    leaderCommit: 0,
    lastIndex: 40,
    missing: null,
  }
  const listeners: ((status: object) => void)[] = []
  let nowMs = 0
  const checks = readinessChecks({
    raft: raftWith(status, listeners),
    store: { appliedIndex: () => 40, reads: { changesBefore: () => [] } } as never,
    clock: { monotonicMs: () => nowMs, after: noTimer } as never,
    unavailableReason: () => null,
    findHealthierPeer: () => null,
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

t.test('a node without a leader names the peers whose names do not resolve', async t => {
  const status = { leaderId: 0, leaderHeardMs: null, leaderCommit: 0 }
  const down = { outgoing: 'down', incoming: 'down', roundTripMs: null } as const
  const checks = readinessChecks({
    raft: raftWith(status),
    store: { appliedIndex: () => 0 } as never,
    clock: { monotonicMs: () => 0, after: noTimer } as never,
    unavailableReason: () => null,
    findHealthierPeer: () => null,
    peerLinks: () => [
      { ...down, nodeId: 2, failure: { code: 'refused', address: 'b:1', reason: 'refused' } },
      { ...down, nodeId: 3, failure: { code: 'unknown-name', address: 'c:1', reason: 'silent' } },
    ],
  })
  t.equal(checks[1]?.check(), 'no leader yet; node 3 (c:1): silent')
})
