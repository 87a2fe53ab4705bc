// The rate limits of the `/api` endpoints (the "office" API), as clients see them.
import type { Test } from 'tap'
import { defaultHttpOptions, type LimitOptions } from '../../../src/http/index.js'
import { t } from '../../support/tap.js'
import { type OfficeHarness, startOffice, statusAndCode } from '../subnet/office.js'

const PROFILE = '/api/auth/profile'
/** A window so long that it never ends during a test, unless the test moves the clock. */
const HOUR = 3_600_000

/** Starts a server that allows `points` requests an hour. */
function startWithLimit(
  t: Test,
  points: number,
  more: Partial<LimitOptions> = {},
): Promise<OfficeHarness> {
  const api = { points, windowMs: HOUR }
  return startOffice(t, { limits: { ...defaultHttpOptions.limits, api, ...more } })
}

const remaining = ({ headers }: { headers: Headers }) => headers.get('x-ratelimit-remaining')

t.test('every response has rate-limit headers; over the limit it is a 429', async t => {
  const office = await startWithLimit(t, 3)
  const token = await office.token('manager')
  const first = await office.callWithToken(token, 'GET', PROFILE)
  t.equal(first.status, 200)
  t.equal(first.headers.get('x-ratelimit-limit'), '3')
  t.equal(remaining(first), '2', "the login counted against the client's IP address, not the user")
  const resetSeconds = Number(first.headers.get('x-ratelimit-reset'))
  const maxSeconds = Math.ceil((office.harness.gateway.timeMs + HOUR) / 1000)
  t.ok(resetSeconds > maxSeconds - 3600 && resetSeconds <= maxSeconds, `${resetSeconds}`)
  const refused = await office.callWithToken(token, 'GET', '/api/users/999')
  t.match([refused.status, remaining(refused)], [403, '1'], 'refused requests count too')
  t.equal((await office.callWithToken(token, 'PUT', PROFILE, { theme: 'dark' })).status, 200)

  const over = await office.callWithToken(token, 'GET', PROFILE, undefined, {
    'accept-language': 'zh',
  })
  t.equal(statusAndCode(over), '429 RATE_LIMITED')
  t.match(over.json.error, { message: '请求过于频繁，请稍后再试', details: { limit: 'api' } })
  t.equal(remaining(over), '0')
  const seconds = Number(over.headers.get('retry-after'))
  t.ok(seconds >= 1 && seconds <= 3600, `Retry-After: ${seconds}`)

  const other = await office.token('reader')
  t.equal(
    (await office.callWithToken(other, 'GET', PROFILE)).status,
    200,
    'another user, the same address',
  )
  t.match(
    (await office.harness.call('GET', '/metrics')).text,
    /http_rate_limited_total\{rule="api"\} 1\n/,
  )
})

t.test('a request without a valid token counts against its address', async t => {
  const office = await startWithLimit(t, 5)
  const token = await office.token('manager')
  const bad = await office.callWithToken(`${token.slice(0, -4)}AAAA`, 'GET', PROFILE)
  t.match([bad.status, remaining(bad)], [401, '3'])
  t.match(remaining(await office.harness.call('GET', PROFILE)), '2', 'no token at all')
  const badTimeout = { 'request-timeout': 'soon' }
  t.match(
    remaining(await office.callWithToken(token, 'GET', PROFILE, undefined, badTimeout)),
    '1',
    'refused before authentication',
  )
  t.match(remaining(await office.login('manager', 'wrong one')), '0')
  t.equal(statusAndCode(await office.login('manager')), '429 RATE_LIMITED')
  t.equal(statusAndCode(await office.harness.call('GET', PROFILE)), '429 RATE_LIMITED')
  const { status, headers } = await office.callWithToken(token, 'GET', PROFILE)
  t.match(
    [status, headers.get('x-ratelimit-remaining')],
    [200, '4'],
    'a signed-in user is still served',
  )
})

t.test('the body of a rate-limited request is not parsed', async t => {
  const office = await startWithLimit(t, 1)
  t.equal(
    statusAndCode(await office.harness.call('POST', '/api/auth/login', '{')),
    '400 INVALID_REQUEST',
  )
  t.equal(
    statusAndCode(await office.harness.call('POST', '/api/auth/login', '{')),
    '429 RATE_LIMITED',
  )
})

t.test('/api/v1, probes and health checks have no limits', async t => {
  const office = await startWithLimit(t, 1)
  const { harness } = office
  const token = await office.token('manager')
  t.equal((await office.callWithToken(token, 'GET', PROFILE)).status, 200)
  t.equal((await office.callWithToken(token, 'GET', PROFILE)).status, 429)
  for (const path of ['/api/health', '/api/v1/networks', '/api/v1/ip-pools', '/health', '/livez'])
    for (let n = 0; n < 3; n++) {
      const answer = await office.callWithToken(token, 'GET', path)
      t.match([answer.status, remaining(answer)], [200, null], path)
    }
  t.equal(
    (await harness.call('OPTIONS', PROFILE)).status,
    204,
    'a CORS preflight has no limit either',
  )
})

t.test('with limits off, nothing is refused and no headers are sent', async t => {
  const office = await startWithLimit(t, 1, { enabled: false })
  const token = await office.token('manager')
  for (let n = 0; n < 5; n++) {
    const answer = await office.callWithToken(token, 'GET', PROFILE)
    t.match([answer.status, remaining(answer)], [200, null])
  }
})

t.test('a request does not wait longer than its Request-Timeout', async t => {
  const office = await startWithLimit(t, 1, { waitMs: HOUR })
  const token = await office.token('manager')
  t.equal((await office.callWithToken(token, 'GET', PROFILE)).status, 200)
  const shortTimeout = { 'request-timeout': '1' }
  const answer = await office.callWithToken(token, 'GET', PROFILE, undefined, shortTimeout)
  t.equal(statusAndCode(answer), '429 RATE_LIMITED')
})

t.test('a request over the limit waits, and is served in the next window', async t => {
  const office = await startWithLimit(t, 1, { waitMs: 250_000 })
  const { harness } = office
  const token = await office.token('manager')
  const startedMs = Date.now()
  let aheadMs = 0
  t.intercept(Date, 'now', { value: () => startedMs + aheadMs })
  t.equal((await office.callWithToken(token, 'GET', PROFILE)).status, 200)
  aheadMs = HOUR - 200_000
  // Capture the server's timers, to fire them by hand.
  const timers: (() => void)[] = []
  const { setTimer } = harness
  harness.setTimer = (_delayMs, callback) => {
    timers.push(callback)
    return () => undefined
  }
  const longTimeout = { 'request-timeout': '300' }
  const waiting = office.callWithToken(token, 'GET', PROFILE, undefined, longTimeout)
  while (timers.length === 0) await new Promise(setImmediate)
  const next = await office.callWithToken(token, 'GET', PROFILE, undefined, longTimeout)
  t.equal(
    statusAndCode(next),
    '429 RATE_LIMITED',
    "the waiting request takes the next window's only slot",
  )
  aheadMs = HOUR + 10
  for (const fire of timers) fire()
  harness.setTimer = setTimer
  t.match([(await waiting).status, remaining(await waiting)], [200, '0'])
})
