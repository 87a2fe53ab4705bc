// The rate limits of the `/ipam` endpoints, as clients see them.
import type { Test } from 'tap'
import { defaultHttpOptions, type IpamLimits } from '../../../src/http/index.js'
import { limitTable } from '../../../src/http/surfaces/region/limits.js'
import { regionSurface } from '../../../src/http/surfaces/region/surface.js'
import { t } from '../../support/tap.js'
import type { Reply } from '../harness.js'
import { PASSWORD } from '../subnet/office.js'
import { startIpam, statusAndCode } from './ipam.js'

const { limits } = defaultHttpOptions

function startWithLimits(t: Test, ipam: Partial<IpamLimits> = {}) {
  return startIpam(t, { limits: { ...limits, ipam: { ...limits.ipam, ...ipam } } })
}

/** The rate-limit headers as "<remaining> of <limit>". They describe the tightest limit that applies. */
const quotaLeft = ({ headers }: Reply) =>
  `${headers.get('x-ratelimit-remaining')} of ${headers.get('x-ratelimit-limit')}`

t.test('each limit applies to the intended routes', async t => {
  const routesOf = (wanted: string) => {
    const limit = limitTable(limits).find(({ name }) => name === wanted)
    if (typeof limit?.routes !== 'function') throw new Error(`${wanted} has no route predicate`)
    const { routes } = limit
    return regionSurface.routes
      .filter(route => routes(route))
      .map(({ method, paths }) => `${method} ${paths[0]}`)
  }
  t.strictSame(routesOf('ipam-dashboard'), ['GET /ipam/statistics/dashboard'])
  t.strictSame(routesOf('ipam-reservations'), ['POST /ipam/reservations'])
  t.strictSame(routesOf('ipam-shares'), ['POST /ipam/shares'])
  t.strictSame(routesOf('ipam-rules'), ['POST /ipam/notifications/rules'])
  t.strictSame(routesOf('ipam-webhooks'), ['POST /ipam/webhooks'])
  t.strictSame(routesOf('ipam-bulk'), ['POST /ipam/bulk/tags'])
  const queries = routesOf('ipam-queries')
  t.ok(queries.every(line => line.startsWith('GET ')))
  t.ok(queries.includes('GET /ipam/webhooks'))
  t.notOk(
    queries.includes('GET /ipam/shares/:share'),
    'public links have only the per-minute limit',
  )
})

t.test('every response has rate-limit headers, including errors', async t => {
  const ipam = await startWithLimits(t)
  const { harness } = ipam.office
  const nowSeconds = ipam.gateway.timeMs / 1000
  // `ipam.as` sends a request as that user; `harness.call` sends it anonymously.
  for (const [reply, status, left] of [
    [await ipam.callAs('reader', 'GET', '/ipam/quotas/me'), 200, '99 of 100'],
    [await ipam.callAs('reader', 'GET', '/ipam/quotas/me?colour=red'), 400, '98 of 100'],
    [await ipam.callAs('reader', 'POST', '/ipam/webhooks', {}), 403, '19 of 20'],
    [await ipam.callAs('manager', 'POST', '/ipam/webhooks', {}), 400, '19 of 20'],
    [await ipam.callAs('reader', 'DELETE', '/api/v1/ipam/shares/none'), 404, '96 of 100'],
    [await harness.call('GET', '/ipam/quotas/me'), 401, '99 of 100'],
    [await harness.call('GET', '/ipam/nowhere'), 404, '98 of 100'],
    [await harness.call('PUT', '/ipam/quotas/me', {}), 405, '97 of 100'],
    [await harness.call('GET', '/ipam/shares/%zz'), 400, '96 of 100'],
    [await harness.call('GET', '/ipam/shares/none'), 404, '95 of 100'],
  ] as const) {
    t.equal(reply.status, status, reply.text)
    t.equal(quotaLeft(reply), left, reply.text)
    const reset = Number(reply.headers.get('x-ratelimit-reset'))
    t.ok(reset > nowSeconds && reset <= nowSeconds + 3600, `epoch seconds: ${reset}`)
  }
  ipam.gateway.failure = new Error('no leader')
  const failed = await ipam.callAs('other', 'GET', '/ipam/quotas/me')
  t.match([failed.status, quotaLeft(failed)], [500, '99 of 100'])
})

t.test('a signed-in console counts only against the limits of single operations', async t => {
  const ipam = await startWithLimits(t, { perMinute: 2, queriesPerHour: 2, webhooksPerHour: 1 })
  const { harness } = ipam.office
  const admin = { username: 'admin', password: PASSWORD }
  const signedIn = await harness.call('POST', '/api/v1/session', admin)
  const [cookie = ''] = (signedIn.headers.get('set-cookie') ?? '').split(';', 1)
  const readThrice = async (headers: { [name: string]: string }) => {
    const read = async () =>
      (await harness.call('GET', '/ipam/countries', undefined, headers)).status
    return [await read(), await read(), await read()]
  }
  t.strictSame(await readThrice({ cookie }), [200, 200, 200])
  const createWebhook = () => harness.call('POST', '/ipam/webhooks', {}, { cookie })
  t.equal(quotaLeft(await createWebhook()), '0 of 1')
  t.equal((await createWebhook()).status, 429)

  const authorization = `Bearer ${await ipam.office.token('admin')}`
  t.strictSame(await readThrice({ cookie, authorization }), [200, 200, 429], 'a token is counted')
  t.strictSame(await readThrice({ cookie: `${cookie}x` }), [401, 401, 429], 'so is a wrong cookie')
})

t.test('over an hourly limit, the 429 names the limit and when to retry', async t => {
  const ipam = await startWithLimits(t, { webhooksPerHour: 1 })
  const ask = () => ipam.callAs('manager', 'POST', '/ipam/webhooks', {})
  t.match(quotaLeft(await ask()), '0 of 1')
  const refused = await ask()
  t.equal(statusAndCode(refused), '429 rate_limit_exceeded')
  t.equal(refused.json.message, 'Too many requests. Please try again later.')
  const { retry_after, limit } = refused.json.details
  t.equal(limit, '1 requests per hour')
  t.ok(retry_after > 3590 && retry_after <= 3600, `${retry_after}`)
  t.equal(refused.headers.get('retry-after'), String(retry_after))
  t.equal(quotaLeft(refused), '0 of 1')
  t.equal((await ipam.callAs('manager', 'GET', '/ipam/webhooks')).status, 200, 'another operation')
  t.not((await ipam.callAs('admin', 'POST', '/ipam/webhooks', {})).status, 429, 'another user')
  const { text } = await ipam.office.harness.call('GET', '/metrics')
  t.match(text, /http_rate_limited_total\{rule="ipam-webhooks"\} 1\n/)
})

t.test('over the per-minute limit, requests are refused rather than queued', async t => {
  const ipam = await startWithLimits(t, { perMinute: 2 })
  const ask = () => ipam.callAs('reader', 'GET', '/ipam/quotas/me')
  for (let n = 0; n < 2; n++) t.equal((await ask()).status, 200)
  const refused = await ask()
  t.match(refused.json, {
    error: 'rate_limit_exceeded',
    details: { limit: '2 requests per minute' },
  })
  const { harness } = ipam.office
  for (let n = 0; n < 2; n++) t.equal((await harness.call('GET', '/ipam/nowhere')).status, 404)
  t.equal(statusAndCode(await harness.call('GET', '/ipam/nowhere')), '429 rate_limit_exceeded')
  t.equal(statusAndCode(await harness.call('GET', '/ipam/shares/x')), '429 rate_limit_exceeded')
  t.equal(
    (await ipam.callAs('manager', 'GET', '/ipam/quotas/me')).status,
    200,
    'a signed-in user has a separate quota',
  )
})

t.test('reads also have an hourly limit', async t => {
  const ipam = await startWithLimits(t, { queriesPerHour: 2 })
  for (const path of ['/ipam/webhooks', '/ipam/preferences'])
    t.equal((await ipam.callAs('reader', 'GET', path)).status, 200)
  const refused = await ipam.callAs('reader', 'GET', '/ipam/notifications')
  t.match(refused.json, { details: { limit: '2 requests per hour' } })
  t.equal((await ipam.callAs('reader', 'PUT', '/ipam/preferences', {})).status, 200)
})

t.test('with limits off, nothing is refused and no headers are sent', async t => {
  const ipam = await startIpam(t, { limits: { ...limits, enabled: false } })
  for (let n = 0; n < 120; n++) {
    const reply = await ipam.callAs('reader', 'GET', '/ipam/nowhere')
    t.match([reply.status, quotaLeft(reply)], [404, 'null of null'])
  }
  t.strictSame((await ipam.callAs('reader', 'GET', '/ipam/quotas/me')).json.rate_limits, [])
})

t.test('the /ipam limits do not apply to other paths', async t => {
  const ipam = await startWithLimits(t, { perMinute: 1 })
  const { harness } = ipam.office
  for (const path of ['/api/v1/networks', '/nowhere', '/api/v1/nowhere'])
    for (let n = 0; n < 2; n++)
      t.equal((await harness.call('GET', path)).headers.get('x-ratelimit-limit'), null, path)
  const { headers } = await harness.call('GET', '/api/nowhere')
  t.equal(headers.get('x-ratelimit-limit'), '10', '/api has its own limit')
})

t.test('a user can read their own quotas and limits', async t => {
  const ipam = await startWithLimits(t, { sharesPerHour: 7 })
  const { json } = await ipam.callAs('reader', 'GET', '/api/v1/ipam/quotas/me')
  t.equal(json.user_id, `user_${ipam.office.user('reader').id}`)
  t.match(json.quotas, {
    saved_filters: { used: 0, limit: 50 },
    preferences_bytes: { used: 0, limit: 51_200 },
    webhooks: { used: 0, limit: 50 },
  })
  t.strictSame(json.limits, {
    share_days: 90,
    reservation_days: 90,
    bulk_items: 500,
    webhook_events: 10,
    webhook_attempts: 3,
  })
  t.match(json.rate_limits, [
    { name: 'ipam', limit: 100, period: 'minute' },
    { name: 'ipam-dashboard', limit: 20, period: 'minute' },
    { name: 'ipam-reservations', limit: 100, period: 'hour' },
    { name: 'ipam-shares', limit: 7, period: 'hour' },
  ])
})
