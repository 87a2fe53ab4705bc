// Tests that the leader's jobs go on when a rule throws for one row, import or tag job.
import type { Test } from 'tap'
import {
  ImportJob,
  importJobDefaults,
  jobWakeups,
  LeaderJobs,
  leaderJobsDefaults,
} from '../../src/effects/index.js'
import { COMMAND_VERSION, type Command, type Result } from '../../src/ledger/index.js'
import { allocateBlock, allocateNumber, createNumberPool, createPool } from '../store/support.js'
import { allocate, GatewayCluster } from '../support/gateway-cluster.js'
import { plantBug } from '../support/planted-bug.js'
import { t } from '../support/tap.js'
import { slowMainTimers } from './cluster/long-ticks.js'

const FOR_EVER = { keptMs: 2 ** 40, rowsMax: 1_000_000 }

/** One node with its jobs. */
async function leaderWithJobs(t: Test) {
  // The tests wait for minutes, which long ticks make cheap.
  const cluster = new GatewayCluster({
    nodeIds: [1],
    driver: { tickMs: 500, stallTicksMax: 2 },
    core: { heartbeatTicks: 1, electionTicks: 4 },
  })
  const { networkId } = await cluster.begin()
  const node = cluster.node(1)
  slowMainTimers(node.mainThread, 500)
  const { gateway, driver, process: clock, store } = node
  const { reads } = store
  const onWake = jobWakeups(store, driver)
  const common = { gateway, onWake, isLeader: () => true, clock, log: node.record.log }
  const jobs = new LeaderJobs(
    { ...leaderJobsDefaults, history: FOR_EVER, idempotency: FOR_EVER },
    {
      ...common,
      effectsOff: () => false,
      nextDueMs: () => reads.nextDueMs(),
      hasPendingDeletions: () => reads.pendingRows().canSweep(),
      firstRow: job => reads.pendingRows().first(job, driver.entryTimeMs()),
      openJobs: limit => reads.jobs.openJobs(limit),
      hasDataToTidy: () => false,
      storedRows: () => reads.retentionStats(),
      pastAllocations: {
        oldestRevision: () => 0,
        search: (range, limit) => reads.searchPast(range, limit),
        pause: () => Promise.resolve(),
      },
      entryTimeMs: () => driver.entryTimeMs(),
    },
  )
  const runningImports = (limit: number) => reads.imports.running(limit)
  const imports = new ImportJob(importJobDefaults, { ...common, runningImports })
  t.teardown(() => [jobs, imports].map(job => job.close()))
  const run = async (command: Command, userId?: number): Promise<Result> => {
    const origin = { actor: 'ann', clientAddress: '192.0.2.1', userAgent: null }
    const principal = userId && {
      kind: 'access',
      userId,
      permission: 'read',
      tokenId: 't',
      epoch: 1,
    }
    const context = { origin, version: COMMAND_VERSION, ...(principal ? { principal } : {}) }
    const outcome = await cluster.runUntilSettled(node.submit(command, context as object))
    if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
    return outcome.result
  }
  const lease = (hostname: string) =>
    run({ ...allocate(networkId, hostname), ttlMs: 5_000 } as Command)
  const live = () => node.allocations().filter(({ status }) => status === 'allocated')
  /** Whether the jobs have stopped proposing. */
  const isQuiet = async (): Promise<boolean> => {
    const before = store.session(1)?.awaitedFrom
    await cluster.clock.run(120_000)
    return store.session(1)?.awaitedFrom === before
  }
  return { clock: cluster.clock, reads, run, lease, live, isQuiet }
}

const planted = new Error('planted')

t.test('one bad lease is set aside, and tried again once it has changed', async t => {
  const fix = plantBug(t, (action, after) =>
    action === 'allocation.expired' && after?.hostname === 'bad' ? planted : null,
  )
  const { clock, reads, run, lease, live, isQuiet } = await leaderWithJobs(t)
  for (const hostname of ['a', 'bad', 'b']) await lease(hostname)
  await clock.run(10_000)
  t.match(live(), [{ hostname: 'bad' }])
  t.equal(live().length, 1)
  t.match(reads.pendingRows().setAside(), [{ kind: 'allocation', id: 2 }])
  t.equal(reads.expiredCountAt(Number.MAX_SAFE_INTEGER), 0)
  const history = reads.changesBefore(null, 10)
  t.match(JSON.stringify(history), /work\.set-aside/)
  await lease('later')
  await clock.run(10_000)
  t.equal(live().length, 1, 'later leases expire on time')
  t.ok(await isQuiet())
  fix()
  await run({ type: 'allocation.renew', id: 2, ifRevision: null, ttlMs: 1_000 })
  await clock.run(5_000)
  t.same([live(), reads.pendingRows().setAside()], [[], []])
})

t.test('many bad leases are set aside a few each minute, so that loading has a limit', async t => {
  let throws = 0
  plantBug(t, (action, after) => {
    const isBad = action === 'allocation.expired' && after?.hostname === 'bad'
    if (isBad) throws++
    return isBad ? planted : null
  })
  const { clock, reads, lease, live } = await leaderWithJobs(t)
  for (const hostname of [...Array(6).fill('bad'), 'good']) await lease(hostname)
  await clock.run(30_000)
  t.equal(throws, 10, 'five commands, each tried twice')
  await clock.run(200_000)
  t.same([live().length, reads.pendingRows().setAside().length], [6, 6])
})

t.test('a deleted pool is swept but for its bad row, and other pools end', async t => {
  const { clock, reads, run, isQuiet } = await leaderWithJobs(t)
  await run(createPool('10.8.0.0/16', { name: 'blocks' }))
  await run(createNumberPool('numbers'))
  for (const step of [allocateBlock('blocks', 30), allocateNumber('numbers')])
    for (let count = 0; count < 3; count++)
      await run({ type: 'transaction', steps: Array(310).fill(step) })
  plantBug(t, (action, after) =>
    action === 'number.released' && after?.id === 920 ? planted : null,
  )
  await run({ type: 'number-pool.delete', name: 'numbers', ifRevision: null, withContents: true })
  await run({ type: 'pool.delete', name: 'blocks', ifRevision: null })
  await clock.run(10_000)
  const pending = reads.pendingRows()
  t.match(pending.setAside(), [{ kind: 'number', id: 920 }])
  t.same(
    pending.deletions(9).map(({ kind }) => kind),
    ['number-pool'],
  )
  t.same(pending.numbers(1, 9), { rows: [], hasSetAside: true })
  t.ok(await isQuiet())
})

t.test('an import that meets a bug is stopped, and what it made can be undone', async t => {
  plantBug(t, (_, after) => (after?.hostname === 'bad' ? planted : null))
  const { clock, reads, run, live, isQuiet } = await leaderWithJobs(t)
  const uid = 'abc'
  const part = (ip: string, hostname: string) => {
    const command = { type: 'allocation.create', vrf: 'default', place: { ip }, hostname }
    return { uid, rows: '', steps: JSON.stringify([{ row: 0, command }]) }
  }
  const about = { name: null, about: '{}', partCount: 2, stepCount: 2 }
  await run({ type: 'import.create', ...about, ...part('10.0.0.5', 'good') })
  await run({ type: 'import.fill', part: 1, ...part('10.0.0.6', 'bad') })
  await run({ type: 'import.apply', uid })
  await clock.run(1_000)
  t.same([reads.imports.running(9), live().length], [[], 1])
  t.ok(await isQuiet())
  await run({ type: 'import.undo', uid })
  await clock.run(1_000)
  t.same(live(), [])
})

t.test('a tag job that meets a bug completes, with its remaining items failed', async t => {
  const { clock, reads, run, isQuiet } = await leaderWithJobs(t)
  const admin = { username: 'ann', email: 'ann@example.com', passwordHash: 'hash' }
  await run({ type: 'user.bootstrap', ...admin } as Command)
  const region = { name: 'lab', owner: null, description: null, tags: [] }
  await run({ type: 'region.create', place: { cidr: '10.5.1.0/24' }, region })
  plantBug(t, action => (action === 'network.updated' ? planted : null))
  const work = { resourceType: 'region', operation: 'add', tags: ['a=1'] } as const
  await run({ type: 'job.create', ...work, items: [{ key: 'lab', id: 2 }] }, 1)
  await clock.run(2_000)
  t.match(reads.jobs.job(1), { outcomes: ['Stopped by an internal error'], completedMs: Number })
  t.ok(await isQuiet())
})

t.test('a malformed step stops its import, and the node goes on', async t => {
  const { clock, reads, run, lease, live } = await leaderWithJobs(t)
  const short = (rest: string) => `[[0,"default","10.0.0.9",${rest}]]`
  const malformed = [
    ...['[', '{}', '[null]', '[7]', '["step"]', '[[]]', '[{}]', '[{"row":0,"command":null}]'],
    ...['[["0","default","10.0.0.9",null,null]]', '[[0,"default",9,null,null]]'],
    ...['"a"', '7,null', 'null,["a"]', 'null,null,"a"', 'null,null,[7]'].map(short),
  ]
  for (const [at, steps] of malformed.entries()) {
    const uid = `import-${at}`
    const header = { uid, name: null, about: '{}', partCount: 1, stepCount: 1 }
    await run({ type: 'import.create', ...header, rows: '', steps })
    await run({ type: 'import.apply', uid })
    // After a failure, the node refuses that type of command for a minute.
    await clock.run(61_000)
    t.match(reads.imports.import(uid), { state: 'stopped', made: 0 }, steps)
  }
  await lease('later')
  t.equal(live().length, 1)
})
