// The concurrency limiter: a bounded number of running jobs, and a bounded FIFO queue with a timeout.

import { ConcurrencyLimiter } from '../../src/auth/concurrency-limiter.js'
import { type Deferred, deferred } from '../../src/lib/index.js'
import { SimClock, settle } from '../support/sim-clock.js'
import { t } from '../support/tap.js'

function arrange(options: Partial<ConstructorParameters<typeof ConcurrencyLimiter>[0]> = {}) {
  const clock = new SimClock()
  const limits = { runningMax: 1, waitingMax: 2, waitMs: 100, ...options }
  const limiter = new ConcurrencyLimiter(limits, { timer: clock.node() })
  const begun: string[] = []
  const jobs = new Map<string, Deferred<string>>()
  const run = (name: string) =>
    limiter.run(() => {
      begun.push(name)
      const job = deferred<string>()
      jobs.set(name, job)
      return job.promise
    })
  const finish = async (name: string) => {
    await settle()
    jobs.get(name)?.resolve(name)
    await settle()
  }
  return { clock, limiter, begun, jobs, run, finish }
}

t.test('jobs run one at a time in the order in which they came', async t => {
  const { begun, run, finish } = arrange()
  const results = ['a', 'b', 'c'].map(run)
  await settle()
  t.strictSame(begun, ['a'])
  await finish('a')
  t.strictSame(begun, ['a', 'b'])
  await finish('b')
  await finish('c')
  t.strictSame(await Promise.all(results), ['a', 'b', 'c'])
})

t.test('up to `runningMax` jobs run at once', async t => {
  const { begun, run } = arrange({ runningMax: 2 })
  for (const name of ['a', 'b', 'c']) run(name)
  await settle()
  t.strictSame(begun, ['a', 'b'])
})

t.test('a job is refused at once when the queue is full', async t => {
  const { limiter, run, finish } = arrange()
  const waiting = ['a', 'b', 'c'].map(run)
  await t.rejects(run('d'), { name: 'TooBusyError', code: 'queue-full', waitingCount: 2 })
  t.equal(limiter.waitingCount, 2)
  for (const name of ['a', 'b', 'c']) await finish(name)
  await Promise.all(waiting)
  t.equal(limiter.waitingCount, 0)
})

t.test('a job that waits too long is refused and leaves the queue', async t => {
  const { clock, begun, run, finish } = arrange()
  const first = run('a')
  const timingOut = run('b')
  const refused = t.rejects(timingOut, { code: 'waited-too-long' })
  await clock.run(99)
  const next = run('c')
  await clock.run(1)
  await refused
  await finish('a')
  t.strictSame(begun, ['a', 'c'])
  await finish('c')
  t.strictSame(await Promise.all([first, next]), ['a', 'c'])
})

t.test('a failed job rejects with its own error, and the next job starts', async t => {
  const { jobs, run, finish } = arrange()
  const failing = t.rejects(run('a'), { message: 'no' })
  const next = run('b')
  await settle()
  jobs.get('a')?.reject(new Error('no'))
  await failing
  await finish('b')
  t.equal(await next, 'b')
})

t.test('a new job does not overtake the queued job that is about to start', async t => {
  const { begun, jobs, run } = arrange({ waitingMax: 9 })
  run('a')
  run('b')
  await settle()
  jobs.get('a')?.resolve('a')
  for (let turn = 0; turn < 3; turn++) {
    await Promise.resolve()
    run('c')
  }
  await settle()
  t.strictSame(begun, ['a', 'b'])
})

t.test('only a queued job has a timeout, which is cancelled when the job starts', async t => {
  const pendingTimers = new Set<object>()
  const timer = {
    after: () => {
      const deadline = {}
      pendingTimers.add(deadline)
      return () => pendingTimers.delete(deadline)
    },
  }
  const limiter = new ConcurrencyLimiter({ runningMax: 1, waitingMax: 1, waitMs: 100 }, { timer })
  const job = deferred<void>()
  const runs = [limiter.run(() => job.promise), limiter.run(() => job.promise)]
  t.equal(pendingTimers.size, 1)
  job.resolve()
  await Promise.all(runs)
  t.equal(pendingTimers.size, 0)
})
