// `/ipam/webhooks`: creation (the secret is shown only once), updates, deletion, and the list of deliveries.

import { WEBHOOK_SECRET_PURPOSE } from '../../../src/auth/index.js'
import { t } from '../../support/tap.js'
import { type IpamHarness, startIpam, statusAndCode } from './ipam.js'

const PATH = '/ipam/webhooks'
const request = {
  webhook_url: 'https://app.example.com/hooks/ipam',
  events: ['region.created', 'host.allocated'],
  description: 'Production monitoring',
}

const createWebhook = (ipam: IpamHarness, more = {}, headers = {}) =>
  ipam.callAs('manager', 'POST', PATH, { ...request, ...more }, headers)
const listWebhooks = async (ipam: IpamHarness, name = 'manager') =>
  (await ipam.callAs(name, 'GET', PATH)).json.webhooks

t.test('the secret is returned only on creation, and stored encrypted', async t => {
  const ipam = await startIpam(t)
  const { sealer } = ipam.office.harness
  const created = await createWebhook(ipam)
  t.equal(created.status, 201)
  t.match(created.json, {
    ...request,
    webhook_id: /^[0-9a-f-]{36}$/,
    secret_key: /^whsec_[\w-]{43}$/,
    is_active: true,
    last_delivery: null,
    failure_count: 0,
    stopped_reason: null,
    created_at: '2025-11-12T10:00:00Z',
  })
  t.match(created.headers.get('cache-control'), 'no-store')
  const { command } = ipam.gateway.submitsAsked.at(-1) ?? {}
  if (command?.type !== 'webhook.create') throw new Error('no webhook was submitted')
  t.notMatch(command.secret, created.json.secret_key)
  t.equal(sealer.open(command.secret, WEBHOOK_SECRET_PURPOSE), created.json.secret_key)
  const { secret_key: _, ...withoutSecret } = created.json
  t.strictSame(await listWebhooks(ipam), [withoutSecret])
  t.strictSame(await listWebhooks(ipam, 'reader'), [])
  t.not((await createWebhook(ipam)).json.secret_key, created.json.secret_key)
})

t.test('a retry with the same Idempotency-Key returns the same webhook and secret', async t => {
  const ipam = await startIpam(t)
  const key = { 'idempotency-key': 'once' }
  const first = await createWebhook(ipam, {}, key)
  const again = await createWebhook(ipam, {}, key)
  t.equal(again.status, 201)
  t.strictSame(again.json, first.json)
  t.equal((await listWebhooks(ipam)).length, 1)
  await ipam.callAs('manager', 'DELETE', `${PATH}/${first.json.webhook_id}`)
  t.equal(
    statusAndCode(await createWebhook(ipam, {}, key)),
    '409 conflict',
    'once the webhook is deleted, a retry cannot return its secret',
  )
})

t.test('an invalid URL or event list is refused', async t => {
  const ipam = await startIpam(t)
  const many = Array.from({ length: 11 }, () => 'region.created')
  for (const more of [
    { webhook_url: 'ftp://app.example.com' },
    { webhook_url: 'app.example.com' },
    { webhook_url: '/hooks' },
    { webhook_url: 'https://user:pass@app.example.com/' },
    { webhook_url: 'http://' },
    { webhook_url: `https://app.example.com/${'x'.repeat(500)}` },
    { events: [] },
    { events: many },
    { events: ['region.exploded'] },
    { events: ['region.created', 'region.created'] },
    { secret_key: 'mine' },
  ])
    t.equal(
      statusAndCode(await createWebhook(ipam, more)),
      '400 validation_error',
      JSON.stringify(more),
    )
  t.equal(statusAndCode(await ipam.callAs('reader', 'POST', PATH, request)), '403 forbidden')
  t.equal(statusAndCode(await ipam.office.harness.call('POST', PATH, request)), '401 unauthorized')
})

t.test('a webhook can be partly updated, and switched off and on', async t => {
  const ipam = await startIpam(t)
  const { json } = await createWebhook(ipam)
  const path = `${PATH}/${json.webhook_id}`
  const change = (body: object, name = 'manager') => ipam.callAs(name, 'PATCH', path, body)
  const off = await change({ is_active: false })
  t.match(off.json, { webhook_id: json.webhook_id, is_active: false, events: request.events })
  t.notOk('secret_key' in off.json)
  const other = { webhook_url: 'http://other.example.com/', events: ['capacity.warning'] }
  t.match((await change({ ...other, description: null, is_active: true })).json, {
    ...other,
    description: null,
    is_active: true,
  })
  t.equal(statusAndCode(await change({})), '400 validation_error')
  t.equal(statusAndCode(await change({ webhook_url: 'gopher://x' })), '400 validation_error')
  t.equal(statusAndCode(await change({ is_active: false }, 'reader')), '403 forbidden')
  t.equal((await change({ is_active: false }, 'admin')).status, 200)
  const unknownPath = `${PATH}/${ipam.uuid('webhook', 99)}`
  t.equal(
    statusAndCode(await ipam.callAs('manager', 'PATCH', unknownPath, { is_active: true })),
    '404 not_found',
  )
})

t.test('delivery attempts are listed newest first, for the owner and admins', async t => {
  const ipam = await startIpam(t)
  const { json } = await createWebhook(ipam)
  // Creating a region raises the event. Its position in history is the log index and the change's number `n` in it.
  ipam.addRegion(5, 1)
  const position = { revision: ipam.gateway.store.appliedIndex(), n: 0 }
  const attempt = { position, event: 'region.created', responseMs: 145, retryMs: 2000 } as const
  const failed = { ...attempt, attempt: 1, statusCode: 500, error: 'HTTP 500' }
  const delivered = { ...attempt, attempt: 2, statusCode: 200, error: null }
  for (const reported of [failed, delivered]) {
    ipam.gateway.timeMs += 1000
    ipam.gateway.apply({
      type: 'deliveries.record',
      // `seen`: every event up to this position has been attempted.
      reports: [{ webhookId: 1, seen: position, attempts: [reported] }],
    })
  }
  const path = `${PATH}/${json.webhook_id}/deliveries`
  const page = (await ipam.callAs('manager', 'GET', path)).json
  t.match(page.deliveries, [
    {
      event_type: 'region.created',
      status_code: 200,
      response_time_ms: 145,
      attempt_number: 2,
      delivered_at: '2025-11-12T10:00:02Z',
      error_message: null,
    },
    { status_code: 500, attempt_number: 1, error_message: 'HTTP 500' },
  ])
  const [{ delivery_id: id }, { delivery_id: otherId }] = page.deliveries
  t.match(id, /^[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/)
  t.equal(id, otherId, 'attempts of one event share an id')
  t.match(page.pagination, { total_count: 2, total_pages: 1 })
  t.match((await ipam.callAs('admin', 'GET', `${path}?page=2&page_size=1`)).json, {
    deliveries: [{ attempt_number: 1 }],
    pagination: { page: 2, has_prev: true },
  })
  t.match(await listWebhooks(ipam), [{ last_delivery: '2025-11-12T10:00:02Z', failure_count: 0 }])
  t.equal(
    statusAndCode(await ipam.callAs('reader', 'GET', path)),
    '404 not_found',
    "another user's webhook",
  )
  t.equal(
    statusAndCode(await ipam.callAs('manager', 'GET', `${PATH}/x/deliveries`)),
    '404 not_found',
  )
})

t.test('a deleted webhook is gone', async t => {
  const ipam = await startIpam(t)
  const path = `${PATH}/${(await createWebhook(ipam)).json.webhook_id}`
  t.equal(statusAndCode(await ipam.callAs('reader', 'DELETE', path)), '403 forbidden')
  t.equal((await ipam.callAs('manager', 'DELETE', path)).status, 204)
  t.equal(statusAndCode(await ipam.callAs('manager', 'DELETE', path)), '404 not_found')
  t.equal(statusAndCode(await ipam.callAs('manager', 'GET', `${path}/deliveries`)), '404 not_found')
  t.strictSame(await listWebhooks(ipam), [])
})

t.test('an admin can page through all webhooks, without their secrets', async t => {
  const ipam = await startIpam(t)
  const { secret_key: _, ...first } = (await createWebhook(ipam)).json
  ipam.gateway.timeMs += 1000
  const own = await ipam.callAs('admin', 'POST', PATH, request)
  const path = `${PATH}?all=true`
  const { json } = await ipam.callAs('admin', 'GET', `${path}&page=2&page_size=1`)
  t.strictSame(json.webhooks, [first])
  t.equal(first.created_by, 'manager')
  t.match(json.pagination, { page: 2, page_size: 1, total_count: 2, has_next: false })
  t.strictSame(
    (await listWebhooks(ipam, 'admin')).map(({ webhook_id }: { webhook_id: string }) => webhook_id),
    [own.json.webhook_id],
  )
  t.equal(statusAndCode(await ipam.callAs('manager', 'GET', path)), '403 forbidden')
  const paged = await ipam.callAs('manager', 'GET', `${PATH}?page_size=10`)
  t.strictSame(paged.json.details, { page_size: 'It can only be used with all=true' })
})

t.test('whoever may change a webhook can send it a test, even while it is off', async t => {
  const ipam = await startIpam(t)
  const { webhook_id: id } = (await createWebhook(ipam)).json
  await ipam.callAs('manager', 'PATCH', `${PATH}/${id}`, { is_active: false })
  const delivered = await ipam.callAs('manager', 'POST', `${PATH}/${id}/test`)
  t.strictSame(delivered.json, { status_code: 204, response_time_ms: 12, error_message: null })
  ipam.office.harness.testDeliveryError = 'the connection was refused'
  t.strictSame((await ipam.callAs('admin', 'POST', `${PATH}/${id}/test`)).json, {
    ...{ status_code: null, response_time_ms: null },
    error_message: 'the connection was refused',
  })
  t.strictSame(ipam.office.harness.testDeliveries, [request.webhook_url, request.webhook_url])
  t.equal((await ipam.callAs('reader', 'POST', `${PATH}/${id}/test`)).status, 403)
  t.equal((await ipam.callAs('manager', 'POST', `${PATH}/none/test`)).status, 404)
})
