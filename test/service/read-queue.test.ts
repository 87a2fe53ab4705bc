// Tests the shared read against a gateway whose reads the test ends, and a clock that it moves.
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Test } from 'tap'
import { GatewayError } from '../../src/gateway/index.js'
import { type Deferred, deferred } from '../../src/lib/index.js'
import { type Reading, ReadQueue, type Service } from '../../src/service/index.js'
import { t } from '../support/tap.js'
import { until } from '../system/until.js'

function start(t: Test, onHandle = () => {}, waitingMax = 3) {
  const node = { nowMs: 100_000, isDiverged: false, stateAgeMs: null as number | null }
  const reads: Deferred<object>[] = []
  const read = async ({ level }: { level: string }) => {
    if (node.isDiverged) throw new GatewayError('diverged', 'known', '')
    return level === 'none' ? {} : reads[reads.push(deferred()) - 1]?.promise
  }
  const service = {
    as: (): object => ({ read, service }),
    startedMs: 0,
    internal: { gateway: {}, clock: { monotonicMs: () => node.nowMs } },
    raft: { status: () => ({ stateAgeMs: node.stateAgeMs }) },
  }
  const handled = new Map<string, Reading>()
  const options = { timeoutMs: 1000, waitingMax }
  const queue = new ReadQueue<string>(service as unknown as Service, options, (name, reading) => {
    handled.set(name, reading)
    onHandle()
  })
  t.teardown(() => queue.close())
  return {
    node,
    queue,
    handled,
    reads,
    sent: (n: number) => until(`read ${n} is sent`, () => reads[n] ?? null),
    readingOf: (name: string) => until(`${name} is handled`, () => handled.get(name) ?? null),
  }
}

t.test('requests share a read, but not one that was sent before they came', async t => {
  const { queue, handled, sent, readingOf } = start(t)
  t.ok(queue.add('a') && queue.add('b'))
  const first = await sent(0)
  t.ok(queue.add('c'))
  t.notOk(queue.add('one too many'))
  first.resolve({})
  t.strictSame(await readingOf('b'), { view: {}, cutOffMs: null })
  const second = await sent(1)
  t.strictSame([...handled.keys()], ['a', 'b'])
  second.resolve({})
  await readingOf('c')
})

t.test('after a failed read nothing waits, until a read succeeds', async t => {
  const { node, queue, sent, readingOf } = start(t)
  queue.add('a')
  ;(await sent(0)).reject(new GatewayError('no-leader', 'known', ''))
  t.equal((await readingOf('a')).cutOffMs, 100_000, 'without a known age, counted from the start')
  node.stateAgeMs = 7000
  const probe = await sent(1)
  queue.add('b')
  t.strictSame(await readingOf('b'), { view: {}, cutOffMs: 7000 })
  node.isDiverged = true
  queue.add('c')
  t.equal((await readingOf('c')).view, null)
  probe.resolve({})
  t.ok(await until('it is no longer cut off', () => !queue.isCutOff))
})

t.test('slow requests leave turns of the event loop to others', async t => {
  const events: string[] = []
  const { node, queue, sent, readingOf } = start(t, () => {
    node.nowMs += 5
    events.push('request')
    setImmediate(() => events.push('other'))
  })
  for (const name of ['a', 'b', 'c']) queue.add(name)
  ;(await sent(0)).resolve({})
  await readingOf('c')
  t.strictSame(events.slice(0, 5), ['request', 'other', 'request', 'other', 'request'])
})

for (const [turnMs, shared] of [
  [0, 256],
  [1, 128],
] as const)
  t.test(`a read waits for requests that keep coming, but not long: ${turnMs} ms`, async t => {
    const { node, queue, reads, handled, sent, readingOf } = start(t, () => {}, 10_000)
    for (let count = 0; reads.length === 0 && count < 1000; node.nowMs += turnMs) {
      const turn = nextTurn()
      for (let n = 0; n < 32; n++) queue.add(String(count++))
      await turn
    }
    ;(await sent(0)).resolve({})
    await readingOf('0')
    t.equal(handled.size, shared)
  })
