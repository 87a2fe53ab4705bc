// The leader's housekeeping jobs, on virtual time: expiry, sweeping, pruning and bulk tagging. They propose nothing
// without a reason, and work in slices (bounded batches) until done.
import type { Test } from 'tap'
import { LeaderJobs, leaderJobsDefaults } from '../../src/effects/index.js'
import type { Command, Outcome, TagJob } from '../../src/ledger/index.js'
import { SimClock } from '../support/sim-clock.js'
import { openGateway, type StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'

const SECOND_MS = 1000
const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
const SLICE_ROWS = 250

class Leader {
  readonly clock = new SimClock()
  readonly warnings: string[] = []
  isLeader = true
  /** When the next lease or hold ends. */
  dueMs: number | null = null
  /** True while the cluster's background jobs ("effects") are switched off. */
  effectsOff = false
  jobs: TagJob[] = []
  /** How many more times `hasDataToTidy` returns true. */
  tidyRoundsLeft = 0
  readonly tidyChecks: object[] = []
  /** Stubs the outcome of a command; null passes the command on to the ledger. */
  answer: (command: Command) => Outcome | null = () => null
  #startMs: number

  constructor(
    t: Test,
    readonly gateway: StoreGateway,
    limits: { historyRows?: number; idempotencyKeys?: number } = {},
  ) {
    const { historyRows = 10_000, idempotencyKeys = 10_000 } = limits
    const { clock } = this
    this.#startMs = gateway.timeMs
    const submit = gateway.submit.bind(gateway)
    gateway.submit = async (command, context) => {
      const answer = this.answer(command)
      if (answer === null) return submit(command, context)
      gateway.submitsAsked.push({ command, context })
      return answer
    }
    const jobs = new LeaderJobs(
      {
        ...leaderJobsDefaults,
        history: { keptMs: 30 * DAY_MS, rowsMax: historyRows },
        idempotency: { keptMs: DAY_MS, rowsMax: idempotencyKeys },
      },
      {
        gateway,
        isLeader: () => this.isLeader,
        effectsOff: () => this.effectsOff,
        nextDueMs: () => this.dueMs,
        hasPendingDeletions: () => gateway.store.reads.hasPendingDeletions(),
        firstRow: job => gateway.store.reads.pendingRows().first(job, this.entryTimeMs()),
        openJobs: () => this.jobs,
        hasDataToTidy: before => {
          this.tidyChecks.push(before)
          return this.tidyRoundsLeft-- > 0
        },
        storedRows: () => gateway.store.reads.retentionStats(),
        // Finds ended allocations whose history was pruned, so that they can be deleted too.
        pastAllocations: {
          oldestRevision: () => gateway.store.reads.oldestRevision(),
          search: (range, limit) => gateway.store.reads.searchPast(range, limit),
          pause: () => Promise.resolve(),
        },
        entryTimeMs: () => this.entryTimeMs(),
        clock: clock.node(),
        log: { warn: (_, message) => this.warnings.push(message) },
      },
    )
    t.teardown(() => jobs.close())
  }

  entryTimeMs(): number {
    return this.#startMs + this.clock.nowMs
  }

  /** Advances time and runs the jobs. Commands proposed meanwhile are stamped with the current virtual time. */
  async run(durationMs: number): Promise<void> {
    const endMs = this.clock.nowMs + durationMs
    while (this.clock.nowMs < endMs) {
      this.gateway.timeMs = this.entryTimeMs()
      await this.clock.run(Math.min(endMs - this.clock.nowMs, 5 * SECOND_MS))
    }
  }

  /** Jumps the timestamp of log entries forward without running the jobs, which would be slow for a whole day. */
  skipTime(durationMs: number): void {
    this.#startMs += durationMs
    this.gateway.timeMs = this.entryTimeMs()
  }

  /** Writes `count` history entries, optionally each with an idempotency key. */
  write(count: number, withKeys = false): void {
    const existing = this.gateway.store.reads.retentionStats().changes.count
    for (let at = existing; at < existing + count; at += 1) {
      const idempotency = withKeys ? { scopeHash: `key-${at}`, requestHash: 'r' } : null
      const origin = { actor: 'test', clientAddress: null, userAgent: null }
      this.gateway.apply(
        { type: 'vrf.create', name: `vrf-${at}-${this.clock.nowMs}`, description: null },
        { origin, idempotency, timeoutMs: 0 },
      )
    }
  }

  /** Creates a number pool, allocates `numbers` numbers from it, and deletes it. */
  deleteNumberPool(numbers: number): void {
    const pool = 'as numbers'
    this.gateway.apply({
      type: 'number-pool.create',
      name: pool,
      description: null,
      kind: 'asn',
      format: null,
      administrator: null,
      rangeStart: 1,
      rangeEnd: 100_000,
    })
    for (let taken = 0; taken < numbers; taken += 1) {
      const none = { value: null, description: null, owner: null }
      this.gateway.apply({ type: 'number.allocate', pool, ...none })
    }
    this.gateway.apply({
      type: 'number-pool.delete',
      name: pool,
      ifRevision: null,
      withContents: true,
    })
  }

  get proposed(): readonly Command[] {
    return this.gateway.submitsAsked.map(({ command }) => command)
  }
}

t.test('a cluster with nothing due proposes nothing', async t => {
  const leader = new Leader(t, await openGateway(t))
  leader.write(5, true)
  leader.dueMs = leader.entryTimeMs() + HOUR_MS
  await leader.run(5 * 60 * SECOND_MS)
  t.strictSame(leader.proposed, [])
})

t.test('a lease that is due by cluster time is expired, by the leader only', async t => {
  const leader = new Leader(t, await openGateway(t))
  leader.dueMs = leader.entryTimeMs() + 3 * SECOND_MS
  leader.isLeader = false
  await leader.run(5 * SECOND_MS)
  t.strictSame(leader.proposed, [])
  leader.isLeader = true
  await leader.run(leaderJobsDefaults.expiryEveryMs)
  t.strictSame(leader.proposed, [{ type: 'expire', rowsMax: SLICE_ROWS }])
})

t.test('the numbers of a deleted pool are swept in slices, even with effects off', async t => {
  const leader = new Leader(t, await openGateway(t))
  leader.effectsOff = true
  leader.deleteNumberPool(1500)
  t.equal(leader.gateway.store.reads.hasPendingDeletions(), true)
  leader.isLeader = false
  await leader.run(leaderJobsDefaults.sweepEveryMs)
  t.strictSame(leader.proposed, [], 'by the leader only')
  leader.isLeader = true
  await leader.run(leaderJobsDefaults.sweepEveryMs)
  const sweep = { type: 'sweep', rowsMax: SLICE_ROWS } as const
  t.strictSame(leader.proposed, [sweep, sweep, sweep], 'the delete command left 600 numbers')
  t.equal(leader.gateway.store.reads.hasPendingDeletions(), false)
  await leader.run(10 * leaderJobsDefaults.sweepEveryMs)
  t.equal(leader.proposed.length, 3)
})

t.test('deleting a small pool leaves nothing to sweep', async t => {
  const leader = new Leader(t, await openGateway(t))
  leader.deleteNumberPool(20)
  await leader.run(10 * leaderJobsDefaults.sweepEveryMs)
  t.strictSame(leader.proposed, [])
})

t.test('history is pruned in slices once it is well past its age limit', async t => {
  const leader = new Leader(t, await openGateway(t))
  leader.write(600)
  leader.skipTime(30 * DAY_MS)
  leader.write(5)
  await leader.run(60 * SECOND_MS)
  t.strictSame(leader.proposed, [], 'pruning right at the limit would run on every write')

  leader.skipTime(HOUR_MS)
  await leader.run(leaderJobsDefaults.pruneEveryMs)
  // Creating the cluster wrote two more history entries, and each slice adds one about itself.
  t.strictSame(
    leader.proposed.map(({ type }) => type),
    ['prune', 'prune', 'prune', 'prune'],
  )
  t.match(leader.proposed[3], { past: Object }, 'the last deletes what had ended by then')
  t.match(leader.proposed[0], { changesMax: 9900, idempotencyBeforeMs: 0, rowsMax: SLICE_ROWS })
  t.equal(leader.gateway.store.reads.retentionStats().changes.count, 5 + 3)
  await leader.run(5 * 60 * SECOND_MS)
  t.equal(leader.proposed.length, 4)
})

t.test(
  'released allocations are deleted once their history is gone, and not searched for again',
  async t => {
    const leader = new Leader(t, await openGateway(t))
    const { gateway } = leader
    const facts = { description: null, tags: [] }
    const place = { cidr: '10.0.0.0/16' }
    gateway.apply({ type: 'network.create', vrf: 'default', place, holdHours: 0, ...facts })
    for (let id = 1; id <= 300; id += 1) {
      const allocation = { networkId: 1, place: { count: 1 }, hostname: null, ttlMs: null }
      gateway.apply({ type: 'allocation.create', ...allocation, ...facts })
      gateway.apply({ type: 'allocation.release', id, ifRevision: null })
    }
    await leader.run(2 * leaderJobsDefaults.pruneEveryMs)
    t.strictSame(leader.proposed, [], 'history still refers to them')
    gateway.pruneAll()
    await leader.run(leaderJobsDefaults.pruneEveryMs)
    t.equal(gateway.allocations().length, 0)
    const { length } = leader.proposed
    await leader.run(10 * leaderJobsDefaults.pruneEveryMs)
    t.equal(leader.proposed.length, length)
  },
)

t.test('history above its limit is pruned to a little below it', async t => {
  const leader = new Leader(t, await openGateway(t), { historyRows: 1000 })
  leader.write(998)
  await leader.run(60 * SECOND_MS)
  t.equal(leader.gateway.store.reads.retentionStats().changes.count, 1000)
  t.strictSame(leader.proposed, [], 'exactly at the limit')
  leader.write(1)
  await leader.run(60 * SECOND_MS)
  t.equal(leader.proposed.length, 2)
  t.match(leader.proposed[1], { past: Object }, 'the second deletes what had ended by then')
  t.equal(
    leader.gateway.store.reads.retentionStats().changes.count,
    991,
    '1 % below the limit, plus the entry about pruning',
  )
  leader.write(9)
  await leader.run(60 * SECOND_MS)
  t.equal(leader.proposed.length, 2, 'there is headroom for further writes')
})

t.test('idempotency keys are pruned by count and by age; history stays', async t => {
  const leader = new Leader(t, await openGateway(t), { idempotencyKeys: 1000 })
  leader.write(1600, true)
  await leader.run(60 * SECOND_MS)
  t.equal(leader.gateway.store.reads.retentionStats().idempotency.count, 990)
  t.equal(leader.proposed.length, 3, '610 keys in slices')
  t.equal(leader.gateway.store.reads.retentionStats().changes.count, 1602)

  leader.skipTime(DAY_MS)
  await leader.run(60 * SECOND_MS)
  t.equal(
    leader.gateway.store.reads.retentionStats().idempotency.count,
    990,
    'not pruned right at the age limit',
  )
  leader.skipTime(15 * 60 * SECOND_MS)
  await leader.run(60 * SECOND_MS)
  t.equal(leader.gateway.store.reads.retentionStats().idempotency.count, 0)
  t.equal(leader.gateway.store.reads.retentionStats().changes.count, 1602)
})

t.test('a deposed leader stops after the current slice', async t => {
  const leader = new Leader(t, await openGateway(t), { historyRows: 1000 })
  leader.write(3000)
  const submit = leader.gateway.submit.bind(leader.gateway)
  leader.gateway.submit = async (command, context) => {
    const outcome = await submit(command, context)
    if (leader.proposed.length === 2) leader.isLeader = false
    return outcome
  }
  await leader.run(60 * SECOND_MS)
  t.equal(leader.proposed.length, 2)
  leader.isLeader = true
  await leader.run(60 * SECOND_MS)
  t.ok(
    leader.gateway.store.reads.retentionStats().changes.count <= 1000,
    'the next leader finishes the pruning',
  )
})

t.test('a job that fails is retried at its next interval', async t => {
  const leader = new Leader(t, await openGateway(t), { historyRows: 1000 })
  leader.write(1200)
  leader.gateway.failure = new Error('no leader')
  await leader.run(leaderJobsDefaults.pruneEveryMs)
  t.equal(leader.warnings.length, 1)
  t.match(leader.warnings[0], /will retry/)
  leader.gateway.failure = null
  await leader.run(leaderJobsDefaults.pruneEveryMs)
  t.equal(leader.gateway.store.reads.retentionStats().changes.count, 991)
  t.equal(leader.warnings.length, 1)
})

t.test('with effects off, only idempotency keys are pruned and nothing expires', async t => {
  const leader = new Leader(t, await openGateway(t), { historyRows: 100, idempotencyKeys: 100 })
  leader.effectsOff = true
  leader.dueMs = leader.entryTimeMs()
  leader.write(200, true)
  await leader.run(2 * leaderJobsDefaults.pruneEveryMs)
  t.match(leader.proposed, [{ type: 'prune', changesMax: null, idempotencyMax: 99 }])
  leader.effectsOff = false
  await leader.run(2 * leaderJobsDefaults.pruneEveryMs)
  const types = new Set(leader.proposed.slice(1).map(({ type }) => type))
  t.strictSame(types, new Set(['expire', 'prune']))
})

/** Adds an open bulk-tagging job with `items` items, and stubs the outcome of its slices. */
function addTagJob(leader: Leader, id: number, items: number): void {
  const key = { key: 'k', id: 1 }
  leader.jobs.push({
    ...{ id, userId: 1, resourceType: 'region', operation: 'add', tags: ['a'], revision: 1 },
    ...{ items: Array.from({ length: items }, () => key), outcomes: [], createdMs: 0 },
    ...{ startedMs: null, completedMs: null },
  })
  leader.answer = command => {
    if (command.type !== 'job.advance') return null
    const job = leader.jobs.find(job => job.id === command.id)
    const outcomes = Array.from({ length: command.from + command.count }, () => null)
    leader.jobs = leader.jobs
      .map(each => (each === job ? { ...each, outcomes } : each))
      .filter(each => each.outcomes.length < each.items.length)
    return {
      ok: true,
      revision: 1,
      originalRevision: 1,
      result: { type: 'slice', rows: 1, more: true },
    }
  }
}

t.test('tag jobs advance in slices, round-robin', async t => {
  const leader = new Leader(t, await openGateway(t))
  leader.isLeader = false
  addTagJob(leader, 1, 250)
  addTagJob(leader, 2, 120)
  await leader.run(leaderJobsDefaults.tagEveryMs)
  t.strictSame(leader.proposed, [], 'by the leader only')
  leader.isLeader = true
  leader.effectsOff = true
  await leader.run(leaderJobsDefaults.tagEveryMs)
  t.strictSame(leader.proposed, [], 'and not with effects off')
  leader.effectsOff = false
  await leader.run(leaderJobsDefaults.tagEveryMs)
  const slice = (id: number, from: number) => ({ type: 'job.advance', id, from, count: 100 })
  t.strictSame(leader.proposed, [
    slice(1, 0),
    slice(2, 0),
    slice(1, 100),
    slice(2, 100),
    slice(1, 200),
  ])
  await leader.run(10 * leaderJobsDefaults.tagEveryMs)
  t.equal(leader.proposed.length, 5)
})

t.test(
  'old notifications, shares, deliveries and jobs are deleted in slices, every hour',
  async t => {
    const leader = new Leader(t, await openGateway(t))
    let more = 3
    leader.answer = ({ type }) =>
      type !== 'personal.tidy'
        ? null
        : {
            ok: true,
            revision: 1,
            originalRevision: 1,
            result: { type: 'slice', rows: 1, more: --more > 0 },
          }
    leader.tidyRoundsLeft = 1
    leader.skipTime(20 * DAY_MS)
    const nowMs = leader.entryTimeMs() + HOUR_MS
    await leader.run(HOUR_MS)
    t.match(leader.tidyChecks, [{ notificationsBeforeMs: nowMs - 90 * DAY_MS }])
    const tidy = {
      ...{ type: 'personal.tidy', rowsMax: SLICE_ROWS },
      ...{ notificationsBeforeMs: nowMs - 90 * DAY_MS, sharesBeforeMs: nowMs - 30 * DAY_MS },
      ...{ deliveriesBeforeMs: nowMs - 30 * DAY_MS, jobsBeforeMs: nowMs - 7 * DAY_MS },
    }
    t.match(leader.proposed, [tidy, tidy, tidy])
    t.equal(leader.proposed.length, 3)
    leader.effectsOff = true
    await leader.run(HOUR_MS)
    t.equal(leader.tidyChecks.length, 1, 'not with effects off')
    leader.effectsOff = false
    await leader.run(HOUR_MS)
    t.strictSame(
      [leader.tidyChecks.length, leader.proposed.length],
      [2, 3],
      'it checks before proposing',
    )
  },
)
