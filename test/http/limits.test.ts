// The rate limiter without a server: counting requests in windows, and queueing those over the limit.
import { Counter } from '@prometheus-io/client'
import type { Test } from 'tap'
import type { Call } from '../../src/http/call.js'
import { LimitQueues, QueuedRequestCap } from '../../src/http/limits/limit-queues.js'
import { Limits } from '../../src/http/limits/limits.js'
import { callerKey } from '../../src/http/limits/rule.js'
import { type LimitStatus, WindowCounters } from '../../src/http/limits/windows.js'
import { defaultHttpOptions } from '../../src/http/options.js'
import { defineRoute } from '../../src/http/route.js'
import type { Surface } from '../../src/http/surface.js'
import { mainSurface } from '../../src/http/surfaces/main/surface.js'
import { poolsSurface } from '../../src/http/surfaces/pools/surface.js'
import { subnetSurface } from '../../src/http/surfaces/subnet/surface.js'
import { rateLimitAddress } from '../../src/service/access/rate-limit-address.js'
import { t } from '../support/tap.js'

/** The window length. Long, so that the rate-limiter library's real timers never end a window during a test. */
const HOUR = 3_600_000

/** A clock that advances only through `pass`. It also replaces Date.now for the duration of the test. */
class ManualClock {
  nowMs = 1_000_000_000
  #timers: { readonly atMs: number; readonly callback: () => void }[] = []

  constructor(t: Test) {
    t.intercept(Date, 'now', { value: () => this.nowMs })
  }

  monotonicMs = () => this.nowMs
  wallMs = () => this.nowMs
  after = (delayMs: number, callback: () => void) => {
    this.#timers.push({ atMs: this.nowMs + delayMs, callback })
    return () => undefined
  }

  /** @param holdTimers advance the time without firing the timers that are due */
  pass(durationMs: number, holdTimers = false): void {
    this.nowMs += durationMs
    if (holdTimers) return
    const due = this.#timers.filter(({ atMs }) => atMs <= this.nowMs)
    this.#timers = this.#timers.filter(timer => !due.includes(timer))
    for (const { callback } of due) callback()
  }
}

const allowedFlags = (statuses: readonly LimitStatus[]) => statuses.map(({ allowed }) => allowed)

/** `points` requests are allowed per window, and at most `waitingMax` may wait in all queues together. */
function makeQueues(clock: ManualClock, points: number, waitingMax = 100, windowMs = HOUR) {
  const windows = new WindowCounters({ points, windowMs }, 100, clock)
  return new LimitQueues(windows, new QueuedRequestCap(waitingMax), clock)
}

t.test('a window starts with the first request and allows `points` requests', async t => {
  const clock = new ManualClock(t)
  const windows = new WindowCounters({ points: 2, windowMs: HOUR }, 100, clock)
  const newWindow = { points: 2, resetMs: HOUR }
  t.same(await windows.take('a'), { ...newWindow, allowed: true, remaining: 1 })
  clock.pass(1000)
  t.same(await windows.take('a'), { points: 2, allowed: true, remaining: 0, resetMs: HOUR - 1000 })
  t.match(await windows.take('a'), { allowed: false, remaining: 0, resetMs: HOUR - 1000 })
  t.match(await windows.take('b'), { allowed: true, remaining: 1, resetMs: HOUR })
  clock.pass(HOUR - 1000)
  t.same(await windows.take('a'), { ...newWindow, allowed: true, remaining: 1 })
})

t.test('the number of keys is limited; the least recently used is evicted', async t => {
  const clock = new ManualClock(t)
  const windows = new WindowCounters({ points: 1, windowMs: HOUR }, 3, clock)
  for (const key of ['a', 'b', 'c', 'a', 'd']) await windows.take(key)
  t.equal(windows.keyCount, 3)
  t.notOk((await windows.take('a')).allowed, 'a was used again, so it was not evicted')
  t.ok((await windows.take('b')).allowed, 'b was evicted, so its count starts again')
  for (let n = 0; n < 1000; n++) await windows.take(`flood ${n}`)
  t.equal(windows.keyCount, 3)
})

t.test('keys whose window is over are not kept', async t => {
  const clock = new ManualClock(t)
  const windows = new WindowCounters({ points: 1, windowMs: HOUR }, 100, clock)
  for (let n = 0; n < 50; n++) await windows.take(`${n}`)
  clock.pass(HOUR + 1)
  await windows.take('new')
  t.equal(windows.keyCount, 1)
})

t.test('requests over the limit wait for the next window, unless that is full too', async t => {
  const clock = new ManualClock(t)
  const queues = makeQueues(clock, 2)
  const results = Array.from({ length: 5 }, () => queues.take('a', HOUR))
  t.match(
    await results[4],
    { allowed: false, remaining: 0, resetMs: HOUR },
    'the fifth is refused at once',
  )
  t.ok((await queues.take('b', HOUR)).allowed, 'other keys are unaffected')
  clock.pass(HOUR + 10)
  t.same(allowedFlags(await Promise.all(results)), [true, true, true, true, false])
  t.match(
    await results[3],
    { remaining: 0, resetMs: HOUR },
    'the status is that of the window that admitted it',
  )
})

t.test(
  'a request that arrives after the window ends queues behind those already waiting',
  async t => {
    const clock = new ManualClock(t)
    const queues = makeQueues(clock, 2)
    for (let n = 0; n < 2; n++) await queues.take('a', HOUR)
    const first = queues.take('a', HOUR)
    await new Promise(setImmediate)
    clock.pass(HOUR + 10, true)
    const second = queues.take('a', HOUR)
    const third = queues.take('a', HOUR)
    t.notOk((await third).allowed)
    clock.pass(0)
    t.match(await first, { allowed: true, remaining: 1 })
    t.match(await second, { allowed: true, remaining: 0 })
  },
)

t.test('a request that would wait longer than its timeout is refused', async t => {
  const clock = new ManualClock(t)
  const queues = makeQueues(clock, 1)
  await queues.take('a', HOUR)
  t.notOk((await queues.take('a', HOUR - 1)).allowed)
  const waitsLongEnough = queues.take('a', HOUR)
  await new Promise(setImmediate)
  t.notOk((await queues.take('a', HOUR - 1)).allowed, 'also while another request waits')
  clock.pass(HOUR + 10)
  t.ok((await waitsLongEnough).allowed)
})

t.test('when too many requests wait across all keys, further ones are refused', async t => {
  const clock = new ManualClock(t)
  const queues = makeQueues(clock, 1, 2)
  for (const key of ['a', 'b', 'c']) await queues.take(key, HOUR)
  const waiting = [queues.take('a', HOUR), queues.take('b', HOUR)]
  await new Promise(setImmediate)
  t.notOk((await queues.take('c', HOUR)).allowed)
  clock.pass(HOUR + 10)
  t.same(allowedFlags(await Promise.all(waiting)), [true, true])
  const next = queues.take('a', HOUR)
  await new Promise(setImmediate)
  clock.pass(HOUR + 10)
  t.ok((await next).allowed, 'requests may wait again once the queues have drained')
})

t.test('an IPv4 address is counted by itself, an IPv6 address by its /64', async t => {
  const same = (one: string | null, other: string | null) =>
    rateLimitAddress(one) === rateLimitAddress(other)
  t.ok(same('2001:db8::1', '2001:db8:0:0:ffff::2'))
  t.notOk(same('2001:db8::1', '2001:db8:0:1::1'))
  t.ok(same('fe80::1%eth0', 'fe80::2%eth1'))
  t.notOk(same('192.0.2.1', '192.0.2.2'))
  t.notOk(same('192.0.2.1', `::${0xc0000201}`), 'families do not mix')
  t.ok(same('192.0.2.1', '::ffff:192.0.2.1'), 'as a proxy on a dual-stack socket writes it')
  t.ok(same('192.0.2.1', '::FFFF:c000:201'))
  t.notOk(same('::ffff:192.0.2.1', '::ffff:192.0.2.2'))
  t.equal(rateLimitAddress(null), '')
})

/**
 * A fake request with only the fields the limiter reads. `headers` collects names and values alternately, so [1] is
 * X-RateLimit-Limit, [3] is -Remaining and [5] is -Reset.
 */
function fakeCall(clock: ManualClock, userId: number | null, remoteAddress = '192.0.2.1') {
  const headers: string[] = []
  const call = {
    app: { clock, proxies: null },
    caller: userId === null ? null : { user: { id: userId } },
    request: { socket: { remoteAddress } },
    response: { destroyed: false },
    timeoutMs: 10_000,
    addHeaders: (...more: string[]) => headers.push(...more),
  }
  return { call: call as unknown as Call, headers }
}

const route = defineRoute({
  method: 'GET',
  paths: ['/x'],
  id: 'x',
  tag: 'x',
  summary: 'x',
  permission: 'read',
  answers: {},
  handle: () => null,
})
/** A group of endpoints with two limits: 'all' on every route, and 'few' on routes that name it. */
const limitedSurface: Surface = {
  ...subnetSurface,
  limits: () => [
    { name: 'all', points: 3, windowMs: HOUR, key: callerKey, routes: 'all' },
    { name: 'few', points: 1, windowMs: HOUR, key: callerKey, routes: 'named' },
  ],
}

/** A route's "gate" enforces its limits: `gate.pass(call, signIn)` authenticates, then counts the request. */
function makeLimits(clock: ManualClock, enabled = true) {
  const limited = new Counter({ name: 'x_total', help: 'x', labelNames: ['rule'], registers: [] })
  const options = { ...defaultHttpOptions.limits, enabled }
  return { limits: new Limits(options, { clock, limited }), limited }
}

t.test('a route may add a stricter limit, and the headers report the strictest', async t => {
  const clock = new ManualClock(t)
  const { limits, limited } = makeLimits(clock)
  const general = limits.gateOf(limitedSurface, route)
  const strict = limits.gateOf(limitedSurface, { ...route, limit: 'few' })
  const ask = async (gate: typeof general, userId: number | null = 7) => {
    const { call, headers } = fakeCall(clock, userId)
    const answer = gate?.pass(call, () => null).then(() => 'passed')
    return [await answer?.catch(({ status }) => status), headers[1], headers[3]]
  }
  t.same(await ask(general), ['passed', '3', '2'])
  t.same(await ask(strict), ['passed', '1', '0'])
  t.same(await ask(strict), [429, '1', '0'])
  t.same(await ask(general), [429, '3', '0'], 'the refused request counted here too')
  t.same(await ask(strict, 8), ['passed', '1', '0'], 'another user')
  t.same(
    await ask(general, null),
    ['passed', '3', '2'],
    'an anonymous client is counted by address',
  )
  const counted = (await limited.get()).values.map(({ labels, value }) => [labels.rule, value])
  t.same(counted, [
    ['few', 1],
    ['all', 1],
  ])
})

t.test('a 429 names the limit and when to retry', async t => {
  const clock = new ManualClock(t)
  const gate = makeLimits(clock).limits.gateOf(limitedSurface, { ...route, limit: 'few' })
  await gate?.pass(fakeCall(clock, 7).call, () => null)
  clock.pass(500)
  const { call, headers } = fakeCall(clock, 7)
  await t.rejects(gate?.pass(call, () => null) ?? Promise.resolve(), {
    status: 429,
    reason: 'rate-limited',
    message: /at most 1 .*limit few/,
    fields: { limit: 'few' },
    headers: ['Retry-After', '3600'],
  })
  t.equal(headers[5], String((clock.nowMs - 500 + HOUR) / 1000))
})

t.test('failed authentication gives its own error until the limit is hit, then a 429', async t => {
  const clock = new ManualClock(t)
  const gate = makeLimits(clock).limits.gateOf(limitedSurface, route)
  const fail = async () => {
    throw new Error('bad token')
  }
  for (let n = 0; n < 3; n++)
    await t.rejects(gate?.pass(fakeCall(clock, null).call, fail) ?? fail(), {
      message: 'bad token',
    })
  await t.rejects(gate?.pass(fakeCall(clock, null).call, fail) ?? fail(), /Too many requests/)
  await gate?.pass(fakeCall(clock, null, '192.0.2.2').call, () => null)
})

t.test('a client that disconnects before it is admitted is not served', async t => {
  const clock = new ManualClock(t)
  const gate = makeLimits(clock).limits.gateOf(limitedSurface, route)
  const { call } = fakeCall(clock, 7)
  Object.assign(call, { response: { destroyed: true } })
  await t.rejects(gate?.pass(call, () => null) ?? Promise.resolve(), { name: 'ClientGone' })
})

t.test('routes without a limit get no gate', async t => {
  const clock = new ManualClock(t)
  const { limits } = makeLimits(clock)
  const limitedInCore = [mainSurface, poolsSurface].flatMap(surface =>
    surface.routes.filter(candidate => limits.gateOf(surface, candidate) !== null),
  )
  t.strictSame(
    limitedInCore.map(({ id }) => id),
    ['createChangeWebhook'],
  )
  const unlimited = subnetSurface.routes.filter(
    candidate => limits.gateOf(subnetSurface, candidate) === null,
  )
  t.same(
    unlimited.map(({ id }) => id),
    ['officeHealth'],
  )
  t.equal(makeLimits(clock, false).limits.gateOf(subnetSurface, route), null, 'limits are off')
  t.throws(
    () => limits.gateOf(limitedSurface, { ...route, limit: 'fwe' }),
    /Route x uses limit fwe, which office does not define/,
  )
})
