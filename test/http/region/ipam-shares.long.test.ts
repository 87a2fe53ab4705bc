// Shares (public links to a country, region or host): who creates them, what they show, and how views are counted.
import type { Test } from 'tap'
import { GatewayError } from '../../../src/gateway/index.js'
import { t } from '../../support/tap.js'
import { type IpamHarness, startIpam, statusAndCode } from './ipam.js'

const DAY_MS = 86_400_000

async function begin(t: Test) {
  const ipam = await startIpam(t)
  // The region 10.5.23.0/24.
  const regionId = ipam.addRegion(5, 23, 'Production Network', ['environment=production', 'wan'])
  const [hostId = 0] = ipam.addHosts(regionId, 'db-1', 'db-2')
  const region = ipam.uuid('region', regionId)
  const host = ipam.uuid('host', hostId)
  return { ipam, region, host, regionId, hostId }
}

/** Creates a share as that user. */
const share = (ipam: IpamHarness, body: object, username = 'reader', headers = {}) =>
  ipam.callAs(username, 'POST', '/ipam/shares', body, headers)
/** Follows a share's link without signing in. */
const open = (ipam: IpamHarness, token: string) =>
  ipam.office.harness.call('GET', `/ipam/shares/${token}`)

t.test('any reader can create a share, valid for seven days by default', async t => {
  const { ipam, region } = await begin(t)
  const created = await share(ipam, { resource_type: 'region', resource_id: region })
  t.equal(created.status, 201)
  t.match(created.json, {
    share_id: /^[0-9a-f-]{36}$/,
    share_token: /^[a-z0-9]{26}$/,
    share_url: `${ipam.office.harness.url}/ipam/shares/${created.json.share_token}`,
    resource_type: 'region',
    resource_id: region,
    description: null,
    view_count: 0,
    last_accessed: null,
    created_at: '2025-11-12T10:00:00Z',
    expires_at: '2025-11-19T10:00:00Z',
    is_active: true,
  })
  t.match(created.headers.get('cache-control'), 'no-store')
  const long = { expires_in_days: 30, description: 'overview' }
  const other = await share(ipam, { resource_type: 'region', resource_id: region, ...long })
  t.match(other.json, { expires_at: '2025-12-12T10:00:00Z', description: 'overview' })
  t.not(other.json.share_token, created.json.share_token)
})

t.test('a share does not expose ids, owners or comments', async t => {
  const { ipam, region, host } = await begin(t)
  const sharedData = async (resource_type: string, resource_id: string) => {
    const { json, text } = await share(ipam, { resource_type, resource_id })
    t.ok(json.share_token, text)
    const seen = await open(ipam, json.share_token)
    t.match(seen.headers.get('cache-control'), 'no-store')
    t.match(seen.json, { resource_type, shared_by: 'reader', created_at: '2025-11-12T10:00:00Z' })
    return seen.json.resource_data
  }
  t.strictSame(await sharedData('region', region), {
    region_name: 'Production Network',
    cidr: '10.5.23.0/24',
    status: 'Active',
    utilization: 0.8,
    host_count: 2,
    tags: { environment: 'production', wan: '' },
  })
  const country = {
    country_code: 'US',
    country_name: 'United States',
    continent: 'North America',
    region_count: 1,
    host_count: 2,
    utilization: 0.8,
  }
  t.strictSame(await sharedData('country', 'US'), country)
  t.strictSame(await sharedData('country', 'united states'), country, 'by its name as well')
  t.strictSame(await sharedData('host', host), {
    hostname: 'db-1',
    ip_address: '10.5.23.1',
    status: 'Active',
    region_name: 'Production Network',
    device_type: null,
    os_type: null,
    application: null,
    tags: {},
  })
})

t.test('what cannot be shared is refused', async t => {
  const { ipam, region, host } = await begin(t)
  for (const [body, expected] of [
    [{ resource_type: 'region', resource_id: host }, '404 not_found'],
    [{ resource_type: 'region', resource_id: ipam.uuid('region', 99) }, '404 not_found'],
    [{ resource_type: 'host', resource_id: 'none' }, '404 not_found'],
    [{ resource_type: 'country', resource_id: 'Atlantis' }, '404 not_found'],
    [{ resource_type: 'continent', resource_id: 'x' }, '400 validation_error'],
    [{ resource_type: 'region' }, '400 validation_error'],
    [{ resource_type: 'region', resource_id: region, expires_in_days: 0 }, '400 validation_error'],
    [{ resource_type: 'region', resource_id: region, expires_in_days: 91 }, '400 validation_error'],
    [
      { resource_type: 'region', resource_id: region, description: 'x'.repeat(501) },
      '400 validation_error',
    ],
  ] as const)
    t.equal(statusAndCode(await share(ipam, body)), expected, JSON.stringify(body).slice(0, 100))
  const anonymous = await ipam.office.harness.call('POST', '/ipam/shares', {})
  t.equal(statusAndCode(anonymous), '401 unauthorized')
})

t.test('a link works until it expires, is revoked, or its resource or user is gone', async t => {
  const { ipam, region, regionId, host, hostId } = await begin(t)
  const make = async (resource_type: string, resource_id: string, name = 'reader') =>
    (await share(ipam, { resource_type, resource_id }, name)).json
  const [revoked, other] = [await make('region', region), await make('region', region, 'other')]
  const ofHost = await make('host', host)
  t.equal(statusAndCode(await open(ipam, 'nothing')), '404 not_found')
  for (const { share_token } of [revoked, other, ofHost])
    t.equal((await open(ipam, share_token)).status, 200)

  const path = `/ipam/shares/${revoked.share_id}`
  t.equal(
    statusAndCode(await ipam.callAs('other', 'DELETE', path)),
    '404 not_found',
    "another user's share",
  )
  t.equal((await ipam.callAs('reader', 'DELETE', path)).status, 204)
  t.equal(statusAndCode(await ipam.callAs('reader', 'DELETE', path)), '404 not_found', 'twice')
  t.equal(statusAndCode(await open(ipam, revoked.share_token)), '404 not_found', 'revoked')

  ipam.gateway.apply({ type: 'allocation.release', id: hostId, ifRevision: null })
  t.equal(statusAndCode(await open(ipam, ofHost.share_token)), '404 not_found', 'the host is gone')

  const set = { isActive: false }
  const { id } = ipam.office.user('other')
  ipam.gateway.apply({ type: 'user.update', id, ifRevision: null, set })
  t.equal(
    statusAndCode(await open(ipam, other.share_token)),
    '404 not_found',
    'its user is deactivated',
  )
  ipam.gateway.apply({ type: 'user.update', id, ifRevision: null, set: { isActive: true } })
  t.equal((await open(ipam, other.share_token)).status, 200)

  const retire = { ifRevision: null, cascade: true, reason: null }
  const last = await make('region', region)
  ipam.gateway.timeMs += 8 * DAY_MS
  t.equal(statusAndCode(await open(ipam, last.share_token)), '404 not_found', 'expired')
  const fresh = await make('region', region, 'admin')
  ipam.gateway.apply({ type: 'region.retire', id: regionId, ...retire })
  t.equal(statusAndCode(await open(ipam, fresh.share_token)), '404 not_found', 'the region is gone')
})

t.test('an admin may revoke what somebody else shares', async t => {
  const { ipam, region } = await begin(t)
  const { json } = await share(ipam, { resource_type: 'region', resource_id: region })
  t.equal((await ipam.callAs('admin', 'DELETE', `/ipam/shares/${json.share_id}`)).status, 204)
  t.equal(statusAndCode(await open(ipam, json.share_token)), '404 not_found')
})

t.test('users list their own shares, newest first, with view counts', async t => {
  const { ipam, region } = await begin(t)
  const body = { resource_type: 'region', resource_id: region }
  const first = (await share(ipam, body)).json
  await share(ipam, body, 'other')
  ipam.gateway.timeMs += 1000
  const second = (await share(ipam, body)).json
  await open(ipam, first.share_token)
  ipam.gateway.timeMs += 1000
  await open(ipam, first.share_token)
  await ipam.office.harness.call('HEAD', `/ipam/shares/${first.share_token}`)
  const { json, headers } = await ipam.callAs('reader', 'GET', '/ipam/shares')
  t.match(json.shares, [
    { share_id: second.share_id, view_count: 0, last_accessed: null, is_active: true },
    { share_id: first.share_id, view_count: 2, last_accessed: '2025-11-12T10:00:02Z' },
  ])
  t.equal(json.shares.length, 2)
  t.equal(json.shares[0].share_url, second.share_url)
  t.match(headers.get('cache-control'), 'no-store')
})

t.test(
  'views that arrive while one is being recorded are batched into the next command',
  async t => {
    const { ipam, region } = await begin(t)
    const { json } = await share(ipam, { resource_type: 'region', resource_id: region })
    // Each submit blocks until the test calls its resolver.
    const blockedSubmits: (() => void)[] = []
    ipam.gateway.beforeSubmit = () => new Promise(resolve => blockedSubmits.push(() => resolve()))
    const before = ipam.gateway.submitsAsked.length
    let readCount = 0
    const read = ipam.gateway.read.bind(ipam.gateway)
    ipam.gateway.read = context => {
      readCount += 1
      return read(context)
    }
    const viewRequests = Array.from({ length: 6 }, () => open(ipam, json.share_token))
    const commands = () => ipam.gateway.submitsAsked.slice(before).map(({ command }) => command)
    while (blockedSubmits.length === 0) await new Promise(setImmediate)
    // Keep the first view's command blocked until all six requests have arrived.
    while (readCount < viewRequests.length) await new Promise(setImmediate)
    await new Promise(resolve => setTimeout(resolve, 100))
    t.equal(commands().length, 1, 'one at a time')
    blockedSubmits.shift()?.()
    while (blockedSubmits.length === 0) await new Promise(setImmediate)
    blockedSubmits.shift()?.()
    for (const reply of await Promise.all(viewRequests)) t.equal(reply.status, 200)
    ipam.gateway.beforeSubmit = () => Promise.resolve()
    const counts = commands().map(command =>
      command.type === 'shares.viewed' ? command.views.map(({ count }) => count) : command.type,
    )
    t.strictSame(counts, [[1], [5]])
    const { shares } = (await ipam.callAs('reader', 'GET', '/ipam/shares')).json
    t.equal(shares[0].view_count, 6)
  },
)

t.test('a view that cannot be counted is answered all the same', async t => {
  const { ipam, region } = await begin(t)
  const { json } = await share(ipam, { resource_type: 'region', resource_id: region })
  ipam.gateway.beforeSubmit = () => Promise.reject(new GatewayError('timeout', 'unknown', 'late'))
  t.equal((await open(ipam, json.share_token)).status, 200)
  ipam.gateway.beforeSubmit = () => new Promise(() => undefined)
  const startedMs = Date.now()
  t.equal((await open(ipam, json.share_token)).status, 200, 'it waits a second at most')
  t.ok(Date.now() - startedMs < 5000)
})

t.test('a 500 on a share link does not log the token', async t => {
  const { ipam, region } = await begin(t)
  const { json } = await share(ipam, { resource_type: 'region', resource_id: region })
  ipam.gateway.failure = new Error('a bug')
  t.equal((await open(ipam, json.share_token)).status, 500)
  const { logged } = ipam.office.harness
  t.match(logged.at(-1), { level: 'error', fields: { url: '/ipam/shares/:share' } })
  t.notMatch(JSON.stringify(logged), json.share_token)
})

t.test('a retry with the same Idempotency-Key returns the same link', async t => {
  const { ipam, region } = await begin(t)
  const body = { resource_type: 'region', resource_id: region }
  const key = { 'idempotency-key': 'once' }
  const first = await share(ipam, body, 'reader', key)
  const again = await share(ipam, body, 'reader', key)
  t.equal(again.status, 201)
  t.equal(again.json.share_token, first.json.share_token)
  t.ok(again.headers.get('ipam-original-revision'))
  await ipam.callAs('reader', 'DELETE', `/ipam/shares/${first.json.share_id}`)
  t.equal(
    statusAndCode(await share(ipam, body, 'reader', key)),
    '404 not_found',
    'revoked meanwhile',
  )
})

t.test('a share URL uses the public URL, or the host forwarded by a trusted proxy', async t => {
  const forwarded = { 'x-forwarded-proto': 'https', 'x-forwarded-host': 'ipam.example.com' }
  for (const [options, headers, base] of [
    [{ publicUrl: 'https://ipam.example.com/' }, {}, 'https://ipam.example.com'],
    [{ trustedProxies: ['127.0.0.1'] }, forwarded, 'https://ipam.example.com'],
    [
      { trustedProxies: ['127.0.0.1'] },
      { 'x-forwarded-host': 'evil.example, ipam.example.com:8443' },
      'http://ipam.example.com:8443',
    ],
    [{ trustedProxies: ['127.0.0.1'] }, { 'x-forwarded-host': 'a/b?c' }, null],
    [{}, forwarded, null],
  ] as const) {
    const ipam = await startIpam(t, options)
    const body = { resource_type: 'country', resource_id: 'US' }
    const { json } = await share(ipam, body, 'reader', headers)
    const expected = `${base ?? ipam.office.harness.url}/ipam/shares/${json.share_token}`
    t.equal(json.share_url, expected, JSON.stringify([options, headers]))
  }
})

t.test('an expiry out of range is refused with the allowed range', async t => {
  const { ipam, region } = await begin(t)
  for (const expires_in_days of [0, 91]) {
    const body = { resource_type: 'region', resource_id: region, expires_in_days }
    const { json } = await share(ipam, body)
    t.strictSame(json.details, { expires_in_days: 'Must be between 1 and 90' })
  }
})

t.test('an admin can list all users’ shares, a page at a time', async t => {
  const { ipam, region } = await begin(t)
  const shareIds: string[] = []
  for (const name of ['reader', 'other', 'manager']) {
    ipam.gateway.timeMs += 1000
    const body = { resource_type: 'region', resource_id: region }
    shareIds.unshift((await share(ipam, body, name)).json.share_id)
  }
  const path = '/ipam/shares?all=true'
  const { json } = await ipam.callAs('admin', 'GET', `${path}&page_size=2`)
  t.match(json.shares, [
    { share_id: shareIds[0], created_by: 'manager' },
    { share_id: shareIds[1], created_by: 'other' },
  ])
  t.equal(json.shares.length, 2)
  t.match(json.pagination, { page: 1, total_count: 3, total_pages: 2, has_next: true })
  const second = (await ipam.callAs('admin', 'GET', `${path}&page_size=2&page=2`)).json
  t.match(second.shares, [{ share_id: shareIds[2], created_by: 'reader' }])
  t.equal(second.shares.length, 1)
  t.equal(statusAndCode(await ipam.callAs('manager', 'GET', path)), '403 forbidden')
  const own = (await ipam.callAs('admin', 'GET', '/ipam/shares?all=false')).json
  t.strictSame(own, { shares: [] }, 'one’s own list is not paged')
  const paged = await ipam.callAs('reader', 'GET', '/ipam/shares?page=1')
  t.strictSame(paged.json.details, { page: 'It can only be used with all=true' })
})
