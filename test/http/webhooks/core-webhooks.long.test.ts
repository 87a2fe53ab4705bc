// /api/v1/webhooks and /api/v1/alerts. Nothing is sent here: see test/system/change-webhooks.release.test.ts.

import { defaultHttpOptions } from '../../../src/http/index.js'
import { t } from '../../support/tap.js'
import { startIpam } from '../region/ipam.js'

const PATH = '/api/v1/webhooks'
const url = 'http://127.0.0.1:9/hook'

t.test('a webhook is created, read, edited and deleted', async t => {
  const ipam = await startIpam(t)
  const ask = ipam.callAs.bind(ipam, 'manager')
  await ask('POST', '/api/v1/vrfs', { name: 'lab' })
  const filter = { actions: ['ip_released', 'network.*'], vrf: 'lab' }
  const created = await ask('POST', PATH, { url, ...filter, cidr: '2001:DB8:0::/32' })
  t.equal(created.status, 201)
  t.equal(created.headers.get('location'), `${PATH}/webhook-1`)
  t.match(created.headers.get('cache-control'), 'no-store')
  const { secret_key: secret, ...shown } = created.json
  t.match(secret, /^whsec_[\w-]{43}$/)
  t.has(shown, { id: 'webhook-1', url, ...filter, cidr: '2001:db8::/32', created_by: 'manager' })
  t.strictSame((await ask('GET', PATH)).json, [shown])
  t.strictSame((await ask('PATCH', `${PATH}/webhook-1`, shown)).json, shown, 'sent back')
  await ask('PATCH', '/api/v1/vrfs/vrf-2', { name: 'test' })
  const edited = await ask('PATCH', `${PATH}/webhook-1`, { cidr: null })
  t.strictSame(edited.json, { ...shown, vrf: 'test', cidr: null, revision: edited.json.revision })
  t.ok(edited.json.revision > shown.revision)
  t.strictSame((await ask('GET', `${PATH}/webhook-1`)).json, edited.json)
  t.equal((await ask('DELETE', `${PATH}/webhook-1`)).status, 204)
  t.equal((await ask('GET', `${PATH}/webhook-1`)).status, 404)
})

t.test('bad input is refused by its name', async t => {
  const ipam = await startIpam(t, { auth: 'required' })
  for (const [fields, status, text] of [
    [{ url: 'ftp://127.0.0.1' }, 400, / url.*http:\/\//],
    [{ url: 'http://anna:hidden@127.0.0.1' }, 400, /^(?!.*hidden).* url.*user name/],
    [{ actions: ['ip_taken'] }, 400, /ip_allocated/],
    [{ actions: ['user.*'] }, 400, /actions/],
    [{ vrf: 'none' }, 404, /VRF none not found/],
    [{ cidr: '10.0.0.0' }, 400, /10\.0\.0\.0.*prefix length/],
  ] as const) {
    const reply = await ipam.callAs('manager', 'POST', PATH, { url, ...fields })
    t.equal(reply.status, status, JSON.stringify(fields))
    t.match(reply.json.error, text)
  }
  t.equal((await ipam.callAs('reader', 'POST', PATH, { url })).status, 403)
})

t.test('each API has only its own webhooks, and each user only theirs', async t => {
  const ipam = await startIpam(t)
  await ipam.callAs('manager', 'POST', PATH, { url })
  const regional = { webhook_url: url, events: ['region.created'] }
  await ipam.callAs('manager', 'POST', '/ipam/webhooks', regional)
  await ipam.callAs('admin', 'POST', PATH, { url })
  const ids = async (name: string) =>
    (await ipam.callAs(name, 'GET', PATH)).json.map(({ id }: { id: string }) => id)
  t.strictSame(await ids('manager'), ['webhook-1'])
  t.strictSame(await ids('admin'), ['webhook-1', 'webhook-3'])
  t.strictSame(await ids('reader'), [])
  const { webhooks } = (await ipam.callAs('admin', 'GET', '/ipam/webhooks?all=true')).json
  t.equal(webhooks.length, 1)
  const others = [
    `/ipam/webhooks/${ipam.uuid('webhook', 1)}`,
    `${PATH}/webhook-2`,
    `${PATH}/webhook-3`,
  ]
  for (const path of others) {
    const replies = [
      await ipam.callAs('manager', 'GET', `${path}/deliveries`),
      await ipam.callAs('manager', 'POST', `${path}/test`),
      await ipam.callAs('manager', 'PATCH', path, { is_active: false }),
      await ipam.callAs('manager', 'DELETE', path),
    ]
    t.strictSame(
      replies.map(({ status }) => status),
      [404, 404, 404, 404],
      path,
    )
  }
})

t.test('where sign-in is optional, only other machines need a token', async t => {
  const ipam = await startIpam(t, { auth: 'open', trustedProxies: ['127.0.0.1'] })
  const { harness } = ipam.office
  await ipam.callAs('manager', 'POST', PATH, { url })
  const remote = { 'x-forwarded-for': '192.0.2.7' }
  t.equal((await harness.call('POST', PATH, { url }, remote)).status, 401)
  t.equal((await harness.call('GET', PATH, undefined, remote)).status, 401)
  t.equal((await ipam.callAs('reader', 'POST', PATH, { url }, remote)).status, 403)
  t.has((await harness.call('POST', PATH, { url })).json, { id: 'webhook-2', created_by: null })
  t.equal((await harness.call('GET', PATH)).json.length, 1)
  t.equal((await harness.call('DELETE', `${PATH}/webhook-1`)).status, 404)
  t.equal((await ipam.callAs('admin', 'GET', `${PATH}/webhook-2`)).status, 200)
  t.equal((await harness.call('DELETE', `${PATH}/webhook-2`)).status, 204)
})

t.test('new webhooks are limited, and nothing else under /api/v1 is', async t => {
  const { limits } = defaultHttpOptions
  const ipam = await startIpam(t, {
    limits: { ...limits, enabled: true, ipam: { ...limits.ipam, webhooksPerHour: 1 } },
  })
  t.equal((await ipam.callAs('manager', 'POST', PATH, { url })).status, 201)
  t.equal((await ipam.callAs('manager', 'POST', PATH, { url })).status, 429)
  t.equal((await ipam.callAs('manager', 'GET', PATH)).headers.get('x-ratelimit-limit'), null)
})

t.test('/api/v1 lists the alerts of every VRF, and /api those of the default', async t => {
  const ipam = await startIpam(t)
  const ask = ipam.callAs.bind(ipam, 'manager')
  await ask('POST', '/api/v1/vrfs', { name: 'lab' })
  await ask('POST', '/api/v1/networks', { cidr: '10.80.0.0/24' })
  await ask('POST', '/api/v1/reservations', { cidr: '10.80.0.128/25' })
  await ask('POST', '/api/v1/allocations', { network_id: 'net-1', count: 127 })
  await ask('POST', '/api/v1/networks', { cidr: '10.81.0.0/29', vrf: 'lab' })
  await ask('POST', '/api/v1/allocations', { network_id: 'net-2', count: 6 })
  const subjects = { networkIds: [1, 2], allocationIds: [] }
  ipam.gateway.apply({ type: 'alerts.review', ...subjects, forgetBeforeMs: 0 })
  const message =
    'Subnet 10.80.0.0/24 ran out of addresses: 50.00 % allocated, the rest reserved or on hold.'
  t.has((await ask('GET', '/api/v1/alerts')).json, [
    { id: 'alert-2', kind: 'utilization', vrf: 'lab', subject: '10.81.0.0/29' },
    { id: 'alert-1', kind: 'full', severity: 'critical', vrf: 'default', message },
  ])
  for (const [query, expected] of [
    ['vrf=lab', ['alert-2']],
    ['cidr=10.80.0.0/16', ['alert-1']],
    ['status=resolved', []],
    ['severity=high', []],
  ] as const) {
    const { json } = await ask('GET', `/api/v1/alerts?${query}`)
    t.strictSame(
      json.map(({ id }: { id: string }) => id),
      expected,
      query,
    )
  }
  const link = (await ask('GET', '/api/v1/alerts?limit=1')).headers.get('link') ?? ''
  t.has((await ask('GET', link.slice(1, link.indexOf('>')))).json, [{ id: 'alert-1' }])
  t.equal((await ask('GET', '/api/v1/alerts?vrf=none')).status, 404)
  t.equal((await ask('GET', '/api/v1/alerts?cidr=10.80')).status, 400)
  for (const query of ['', '?status=all', '?severity=critical']) {
    const { json } = await ask('GET', `/api/reports/alerts${query}`)
    t.equal(json.data.length, 1)
    t.has(json, {
      data: [{ type: 'utilization', value: 50, alert_message: message }],
      pagination: { total: 1 },
    })
  }
})
