// A task sleeps until there may be work, and misses no wake-up.

import { RepeatingTask, type Sleep } from '../../src/effects/repeating-task.js'
import { activities } from '../../src/lib/index.js'
import { SimClock } from '../support/sim-clock.js'
import { t } from '../support/tap.js'

/** A task with a pause of 100 ms. `rounds` has the times at which its rounds began. */
function start(work: (round: number) => Promise<Sleep> = async () => {}) {
  const clock = new SimClock()
  const process = clock.node()
  const listeners = new Set<() => void>()
  const seen = { rounds: [] as number[], timerCount: 0, warnings: [] as string[] }
  const task = new RepeatingTask(
    {
      clock: {
        monotonicMs: () => process.monotonicMs(),
        after: (delayMs, callback) => {
          seen.timerCount += 1
          return process.after(delayMs, callback)
        },
      },
      log: { warn: (_, message) => void seen.warnings.push(message) },
      onWake: listener => {
        listeners.add(listener)
        return () => listeners.delete(listener)
      },
    },
    {
      name: 'tidying',
      pauseMs: 100,
      warning: 'failed',
      work: () => work(seen.rounds.push(clock.nowMs)),
    },
  )
  const wakeAt = (...timesMs: number[]) => {
    for (const atMs of timesMs)
      clock.at(atMs, () => {
        for (const listener of listeners) listener()
      })
  }
  return { clock, task, seen, wakeAt }
}

t.test('it has no timer until it is woken, and keeps the pause between rounds', async t => {
  const { clock, seen, wakeAt } = start()
  wakeAt(5_000, 5_030)
  await clock.run(60_000)
  t.strictSame(seen.rounds, [100, 5_000, 5_100])
  t.equal(seen.timerCount, 3)
})

t.test('a thousand wake-ups a second set one timer a pause', async t => {
  const { clock, seen, wakeAt } = start()
  wakeAt(...Array.from({ length: 1_000 }, (_, atMs) => atMs + 0.5))
  await clock.run(60_000)
  t.equal(seen.timerCount, 10)
})

t.test('a wake-up during a round brings another round', async t => {
  const { clock, seen, wakeAt } = start(() => new Promise<void>(resolve => clock.at(50, resolve)))
  wakeAt(120)
  await clock.run(60_000)
  t.strictSame(seen.rounds, [100, 250])
})

t.test('a round that fails is retried without a wake-up', async t => {
  const { clock, seen } = start(async round => {
    if (round < 3) throw new Error('planted')
  })
  await clock.run(60_000)
  t.strictSame(seen.rounds, [100, 200, 300])
  t.strictSame(seen.warnings, ['failed', 'failed'])
})

t.test('it wakes at its deadline, which each round replaces', async t => {
  const { clock, seen, wakeAt } = start(async round => [1_000, 9_000, 500, -5][round - 1])
  wakeAt(2_000)
  await clock.run(60_000)
  t.strictSame(seen.rounds, [100, 1_100, 2_000, 2_500, 2_600])
})

t.test('a deadline beyond the longest timer is approached in steps', async t => {
  const { clock, seen } = start(async () => 2 ** 40)
  await clock.run(2 ** 31 + 1_000)
  t.strictSame(seen.rounds, [100, 2 ** 31 + 99])
})

t.test('nothing wakes it once it is closed', async t => {
  const { clock, task, seen, wakeAt } = start(async () => 1_000)
  clock.at(500, () => void task.close())
  wakeAt(700)
  await clock.run(60_000)
  t.strictSame(seen.rounds, [100])
})

t.test('a round runs under the name of its job', async t => {
  const names: (string | null)[] = []
  const { clock } = start(async () => void names.push(activities.current))
  await clock.run(1_000)
  t.strictSame(names, ['job tidying'])
})
