// The order of turns, and the pauses between them, on a clock that the test moves.
import { setImmediate as settled } from 'node:timers/promises'
import {
  type EndTurn,
  TurnQueue,
  type TurnQueueOptions,
} from '../../../src/service/previews/turn-queue.js'
import { t } from '../../support/tap.js'

/** A waiter's name begins with the letter of its caller. */
function queueOf(options: Partial<TurnQueueOptions> = {}) {
  let nowMs = 0
  const timers = new Set<{ readonly dueMs: number; readonly callback: () => void }>()
  const after = (delayMs: number, callback: () => void) => {
    const timer = { dueMs: nowMs + delayMs, callback }
    timers.add(timer)
    return () => void timers.delete(timer)
  }
  const clock = { monotonicMs: () => nowMs, after }
  const queue = new TurnQueue({ pauseRatio: 1, waitingMax: 10, ...options }, clock)
  const begun = new Map<string, EndTurn>()
  const refused = new Map<string, unknown>()
  return {
    queue,
    refused,
    begun: () => [...begun.keys()].join(' '),
    ask: (names: string, signal = new AbortController().signal) => {
      for (const name of names.split(' '))
        queue.take(name.charAt(0), signal).then(
          endTurn => begun.set(name, endTurn),
          error => refused.set(name, error),
        )
      return settled()
    },
    end: (name = [...begun.keys()].at(-1) ?? '') => {
      begun.get(name)?.()
      return settled()
    },
    pass: (ms: number) => {
      nowMs += ms
      for (const timer of [...timers])
        if (timer.dueMs <= nowMs && timers.delete(timer)) timer.callback()
      return settled()
    },
  }
}

t.test('a pause is as long as the turn before it, up to a second', async t => {
  for (const [turnMs, pauseMs] of [
    [2, 2],
    [100, 100],
    [60_000, 1000],
  ] as const) {
    const { ask, begun, end, pass } = queueOf()
    await ask('a1 b1')
    await pass(turnMs)
    await end()
    await pass(pauseMs - 1)
    t.equal(begun(), 'a1')
    await pass(1)
    t.equal(begun(), 'a1 b1')
  }
})

t.test('callers take turns', async t => {
  const { ask, begun, end } = queueOf()
  await ask('a1 a2 a3 a4 b1 b2 c1')
  for (let count = 0; count < 6; count++) await end()
  t.equal(begun(), 'a1 b1 c1 a2 b2 a3 a4')
})

t.test('a full queue refuses the caller who has the most in it', async t => {
  const { ask, queue, refused } = queueOf({ waitingMax: 3 })
  await ask('a1 a2 a3 a4 a5 b1')
  t.strictSame([...refused.keys()], ['a5', 'a4'])
  t.match(refused.get('a4'), { refusal: { code: 'too-many-previews' } })
  t.equal(queue.waitingCount, 3)
})

t.test('a caller who has gone gets no turn, and frees her place', async t => {
  const { ask, begun, end, queue, refused } = queueOf()
  const gone = new AbortController()
  await ask('a1')
  await ask('b1', gone.signal)
  await ask('c1')
  gone.abort(new Error('gone'))
  await ask('b2', gone.signal)
  t.equal(queue.waitingCount, 1)
  await end()
  t.equal(begun(), 'a1 c1')
  t.strictSame([...refused.keys()].sort(), ['b1', 'b2'])
})

t.test('a slow turn lets other callers pass, but not its own', async t => {
  const { ask, begun, end, pass } = queueOf({ exclusiveMs: 250 })
  await ask('a1 a2 b1')
  await pass(250)
  await pass(250)
  t.equal(begun(), 'a1 b1')
  await end('a1')
  await end('a1')
  t.equal(begun(), 'a1 b1', 'the turn of b1 is still exclusive')
  await end('b1')
  t.equal(begun(), 'a1 b1 a2')
})
