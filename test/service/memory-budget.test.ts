// The rules of the memory budget: who is admitted, who waits, and when a stalled client loses its bytes.
import { setImmediate } from 'node:timers/promises'
import { HeavyWorkQueue } from '../../src/service/heavy-work-queue.js'
import { MemoryBudget } from '../../src/service/memory-budget.js'
import { t } from '../support/tap.js'

const MIB = 1 << 20
const WAIT_MS = 10_000
const STAYING_CLIENT = { onGone: () => () => undefined }

/** A budget of 64 MiB, of which 56 MiB are for large reservations, and a function that advances its clock. */
function createBudget() {
  let nowMs = 0
  const timers = new Map<() => void, number>()
  const budget = new MemoryBudget(64 * MIB, WAIT_MS, {
    monotonicMs: () => nowMs,
    after: (delayMs, callback) => {
      const timer = () => callback()
      timers.set(timer, nowMs + delayMs)
      return () => void timers.delete(timer)
    },
  })
  const advance = (seconds: number): void => {
    for (let second = 0; second < seconds; second++) {
      nowMs += 1000
      for (const [timer, dueMs] of timers) if (dueMs <= nowMs && timers.delete(timer)) timer()
    }
  }
  return { budget, advance }
}

/** @returns how many reservations of that size the owner got */
function takeAll(budget: MemoryBudget, owner: string, bytes: number): number {
  let count = 0
  while (budget.open(owner).tryResize(bytes)) count++
  return count
}

t.test('one caller leaves room for others, and for its own small requests', async t => {
  const { budget } = createBudget()
  t.equal(takeAll(budget, 'first', MIB), 42, 'three quarters')
  t.equal(takeAll(budget, 'second', MIB), 10)
  for (let caller = 0; caller < 100; caller++) takeAll(budget, `caller ${caller}`, MIB)
  t.equal(budget.usedBytes, 56 * MIB)
  t.ok(budget.open('first').tryResize(100_000))
})

t.test('a request that is larger than the budget runs alone', async t => {
  const { budget } = createBudget()
  const huge = budget.open('first')
  t.ok(huge.tryResize(500 * MIB))
  t.notOk(budget.open('second').tryResize(MIB))
  t.ok(budget.open('second').tryResize(100_000))
  huge.release()
  huge.release()
  t.equal(budget.usedBytes, 100_000)
})

t.test('a waiter gets released bytes, is refused after its time, or leaves', async t => {
  const { budget, advance } = createBudget()
  const holder = budget.open('first')
  holder.resize(56 * MIB)
  const served = budget.open('first').waitToResize(30 * MIB, STAYING_CLIENT)
  const refused = budget.open('first').waitToResize(30 * MIB, STAYING_CLIENT)
  const gone = budget.open('second').waitToResize(MIB, {
    onGone: listener => {
      listener(new Error('gone'))
      return () => undefined
    },
  })
  await t.rejects(gone, /gone/)
  holder.release()
  await served
  advance(WAIT_MS / 1000)
  await t.rejects(refused, /memory-budget-used/)
  t.same([budget.usedBytes, budget.refusalCount], [30 * MIB, 1])
})

t.test('a stalled client is cut early only if it holds much, and others wait', async t => {
  const { budget, advance } = createBudget()
  const stalled: number[] = []
  for (const bytes of [100_000, 50 * MIB]) {
    const reservation = budget.open('first')
    reservation.resize(bytes)
    reservation.afterStall(120_000, () => {
      stalled.push(bytes)
      reservation.release()
    })
  }
  advance(60)
  t.same(stalled, [])
  const waiting = budget.open('second').waitToResize(20 * MIB, STAYING_CLIENT)
  advance(2)
  await setImmediate()
  await waiting
  t.same(stalled, [50 * MIB])
  advance(60)
  t.same(stalled, [50 * MIB, 100_000])
})

t.test('queued work runs in order, and other work runs between two pieces', async t => {
  const queue = new HeavyWorkQueue({ monotonicMs: () => 0, after: () => () => undefined })
  const order: string[] = []
  for (const name of ['first', 'second'])
    queue.add('page', () => {
      order.push(name)
      void setImmediate().then(() => order.push('other'))
    })
  await new Promise<void>(resolve => queue.add('page', resolve))
  t.same(order, ['first', 'other', 'second', 'other'])
})

t.test('the kinds of queued work alternate', async t => {
  const queue = new HeavyWorkQueue({ monotonicMs: () => 0, after: () => () => undefined })
  const order: string[] = []
  const kinds = ['page', 'page', 'page', 'watch', 'preview', 'watch'] as const
  await Promise.all(kinds.map(kind => queue.turn(kind).then(() => order.push(kind))))
  t.same(order, ['page', 'watch', 'preview', 'page', 'watch', 'page'])
})
