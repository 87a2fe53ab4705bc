// Error responses under `/api/v1`: invalid input, and the status, message and reason code of every refusal (a command
// that the ledger rejects).

import { refusalMessage, refusalStatus, refusals } from '../../src/http/refusals/refusals.js'
import { formatId } from '../../src/http/request/ids.js'
import type { Refusal } from '../../src/ledger/index.js'
import { refusalSamples } from '../support/refusal-samples.js'
import { t } from '../support/tap.js'
import { harnessStarter } from './harness.js'

const start = harnessStarter('10.0.0.0/29')

t.test('bad input gets a 400 that names the field and its value', async t => {
  const harness = await start(t)
  const net = { network_id: 'net-1' }
  // Method, path, body, the field that the error must name, and text that its message must contain.
  const rows: readonly [string, string, object, string, string][] = [
    ['POST', '/networks', { cidr: '300.1.1.1/8' }, 'cidr', '300.1.1.1/8'],
    ['POST', '/networks', { cidr: '10.0.0.0/33' }, 'cidr', '10.0.0.0/33'],
    ['POST', '/networks', { cidr: '::1/129' }, 'cidr', '::1/129'],
    ['POST', '/networks', { cidr: '010.0.0.0/8' }, 'cidr', '010.0.0.0/8'],
    ['POST', '/networks', { cidr: '10.0.0.0/08' }, 'cidr', '10.0.0.0/08'],
    ['POST', '/networks', { cidr: '10.0.0.0' }, 'cidr', '10.0.0.0'],
    ['POST', '/networks', { cidr: 'fe80::%eth0/64' }, 'cidr', 'eth0'],
    ['POST', '/networks', { cidr: '' }, 'cidr', ''],
    ['POST', '/networks', { cidr: 10 }, 'cidr', '10'],
    ['POST', '/networks', {}, 'cidr', ''],
    ['POST', '/networks', { cdir: '10.0.0.0/8' }, 'cdir', 'cidr'],
    ['POST', '/networks', { cidr: '10.9.0.0/16', parent: 'net-1' }, 'parent', 'net-1'],
    ['POST', '/networks', { parent: 'net-1' }, 'prefix_length', ''],
    ['POST', '/networks', { parent: 'net-1', prefix_length: 129 }, 'prefix_length', '129'],
    ['POST', '/networks', { parent: 'net-1', prefix_length: 30, vrf: 'x' }, 'vrf', 'x'],
    ['POST', '/networks', { cidr: '10.9.0.0/16', tags: ['a', ''] }, 'tags[1]', ''],
    ['POST', '/networks', { cidr: '10.9.0.0/16', tags: ['a=1', 'a=2'] }, 'tags', 'a=2'],
    ['POST', '/networks', { cidr: '10.9.0.0/16', tags: Array(65).fill('x') }, 'tags', 'x'],
    ['POST', '/networks', { cidr: '10.9.0.0/16', tags: ['x'.repeat(101)] }, 'tags[0]', 'x'],
    ['POST', '/networks', { cidr: '10.9.0.0/16', hold_hours: -1 }, 'hold_hours', '-1'],
    ['POST', '/networks', { cidr: '10.9.0.0/16', hold_hours: 1.5 }, 'hold_hours', '1.5'],
    ['PATCH', '/networks/net-1', { hold_hours: 87_601 }, 'hold_hours', '87601'],
    [
      'POST',
      '/networks',
      { cidr: '10.9.0.0/16', description: 'x'.repeat(4097) },
      'description',
      'x',
    ],
    ['POST', '/networks', { cidr: '10.9.0.0/16', description: '\ud800' }, 'description', ''],
    ['POST', '/networks', { cidr: '10.9.0.0/16', description: 'a\u0000' }, 'description', 'a'],
    ['PATCH', '/networks/net-1', {}, 'body', '{}'],
    ['PATCH', '/networks/net-1', { cidr: '10.0.0.0/8' }, 'cidr', ''],
    ['POST', '/allocations', {}, 'network_id', ''],
    ['POST', '/allocations', { network_id: 1 }, 'network_id', '1'],
    ['POST', '/allocations', { ...net, count: 0 }, 'count', '0'],
    ['POST', '/allocations', { ...net, count: -1 }, 'count', '-1'],
    ['POST', '/allocations', { ...net, count: 1.5 }, 'count', '1.5'],
    ['POST', '/allocations', { ...net, count: '3' }, 'count', '"3"'],
    ['POST', '/allocations', { ...net, count: false }, 'count', 'false'],
    ['POST', '/allocations', { ...net, count: 1e30 }, 'count', '1e+30'],
    ['POST', '/allocations', { ...net, count: 2, ip: '10.0.0.1' }, 'count', '2'],
    ['POST', '/allocations', { ...net, ip: '10.0.0.999' }, 'ip', '10.0.0.999'],
    ['POST', '/allocations', { ...net, ip: '10.0.0.1/32' }, 'ip', '10.0.0.1/32'],
    ['POST', '/allocations', { ...net, ip: '10.0.0.1', prefix_length: 32 }, 'prefix_length', '32'],
    ['POST', '/allocations', { ...net, count: 2, prefix_length: 30 }, 'count', '2'],
    ['POST', '/allocations', { ...net, prefix_length: -1 }, 'prefix_length', '-1'],
    ['POST', '/allocations', { ...net, hostname: 'has space' }, 'hostname', 'has space'],
    ['POST', '/allocations', { ...net, hostname: '-a' }, 'hostname', '-a'],
    ['POST', '/allocations', { ...net, hostname: 'a..b' }, 'hostname', 'a..b'],
    ['POST', '/allocations', { ...net, hostname: 'a'.repeat(64) }, 'hostname', 'a'],
    ['POST', '/allocations', { ...net, hostname: 'a.'.repeat(128) }, 'hostname', 'a.'],
    ['POST', '/allocations', { ...net, ttl_hours: 0 }, 'ttl_hours', '0'],
    ['POST', '/allocations', { ...net, ttl_hours: -2 }, 'ttl_hours', '-2'],
    ['POST', '/allocations', { ...net, ttl_hours: '24' }, 'ttl_hours', '"24"'],
    ['POST', '/allocations', { ...net, ttl_hours: 1e9 }, 'ttl_hours', '1000000000'],
    ['POST', '/allocations', { ...net, __proto: 1 }, '__proto', ''],
    ['POST', '/allocations', [], 'body', '[]'],
    ['POST', '/allocations/alloc-1/renew', {}, 'ttl_hours', ''],
    ['POST', '/allocations/alloc-1/release', { revision: 0 }, 'revision', '0'],
    ['POST', '/allocations/bulk', { steps: [] }, 'steps', '[]'],
    ['POST', '/allocations/bulk', { steps: [{}] }, 'steps[0]', '{}'],
    [
      'POST',
      '/allocations/bulk',
      { steps: Array(401).fill({ release: { id: 'a' } }) },
      'steps',
      '',
    ],
    [
      'POST',
      '/allocations/bulk',
      { steps: [{ allocate: { ...net, count: 0 } }] },
      'steps[0].allocate.count',
      '0',
    ],
    [
      'POST',
      '/allocations/bulk',
      { steps: [{ allocate: { ...net, ip: 'x' } }] },
      'steps[0].allocate.ip',
      'x',
    ],
    ['POST', '/vrfs', { name: '' }, 'name', ''],
    ['POST', '/vrfs', { name: ' x' }, 'name', ' x'],
    ['GET', '/networks?limit=0', {}, 'limit', '0'],
    ['GET', '/networks?limit=1001', {}, 'limit', '1001'],
    ['GET', '/networks?limit=x', {}, 'limit', 'x'],
    ['GET', '/networks?cursor=!!', {}, 'cursor', '!!'],
    ['GET', '/networks?cursor=abcd', {}, 'cursor', 'abcd'],
    ['GET', '/allocations?all=maybe', {}, 'all', 'maybe'],
    ['GET', '/allocations?netwrok_id=net-1', {}, 'netwrok_id', ''],
  ]
  for (const [method, path, body, field, value] of rows) {
    const answer = await harness.call(method, `/api/v1${path}`, method === 'GET' ? undefined : body)
    const row = `${method} ${path} ${JSON.stringify(body).slice(0, 80)}`
    t.equal(answer.status, 400, row)
    t.equal(answer.json.code, 400, row)
    t.equal(answer.json.field, field, row)
    t.ok(answer.json.error.includes(value), `${row}: ${answer.json.error}`)
    t.match(answer.json.error, /\.$/, row)
  }
})

t.test('an unknown id gets a 404 that names it, even if it is malformed', async t => {
  const harness = await start(t)
  for (const id of [
    'net-99',
    'net-0',
    'net-01',
    'net-',
    'net-1x',
    '1',
    'alloc-1',
    'net-99999999999999999999',
  ]) {
    const answer = await harness.call('GET', `/api/v1/networks/${id}`)
    t.match(answer, { status: 404, json: { code: 404 } }, id)
    t.ok(answer.json.error.includes(`${id} not found`), answer.json.error)
  }
  for (const [method, path, body] of [
    ['GET', '/networks/net-9/stats'],
    ['DELETE', '/networks/net-9'],
    ['DELETE', '/networks/x'],
    ['PATCH', '/networks/net-9', { description: 'x' }],
    ['GET', '/allocations/alloc-9'],
    ['GET', '/allocations/bulk'],
    ['PATCH', '/allocations/alloc-9', { description: 'x' }],
    ['POST', '/allocations/alloc-9/release'],
    ['POST', '/allocations/x/release'],
    ['POST', '/allocations/alloc-9/renew', { ttl_hours: 1 }],
    ['POST', '/allocations', { network_id: 'net-9' }],
    ['POST', '/allocations', { network_id: 'x' }],
    ['POST', '/networks', { parent: 'net-9', prefix_length: 30 }],
    ['POST', '/networks', { cidr: '10.9.0.0/16', vrf: 'red' }],
    ['GET', '/vrfs/vrf-9'],
    ['DELETE', '/vrfs/vrf-9'],
  ] as const)
    t.equal((await harness.call(method, `/api/v1${path}`, body)).status, 404, `${method} ${path}`)
  t.same((await harness.call('GET', '/api/v1/allocations?network_id=net-9')).json, [])
})

t.test('conflicts are 409 and name what they conflict with', async t => {
  const harness = await start(t)
  const path = '/api/v1/allocations'
  await harness.call('POST', path, { network_id: 'net-1', ip: '10.0.0.2', hostname: 'web' })
  t.match(await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.3/29' }), {
    status: 409,
    json: { reason: 'network-exists', existing_id: 'net-1', error: /10\.0\.0\.0\/29.*net-1/ },
  })
  t.match(await harness.call('POST', path, { network_id: 'net-1', ip: '10.0.0.2' }), {
    status: 409,
    json: {
      reason: 'address-taken',
      holder: { kind: 'allocation', id: 'alloc-1', hostname: 'web' },
    },
  })
  for (const [body, reason] of [
    [{ ip: '10.0.0.0' }, 'address-not-usable'],
    [{ ip: '10.0.1.1' }, 'address-outside-network'],
    [{ ip: '::1' }, 'address-outside-network'],
    [{ count: 5 }, 'no-space'],
    [{ count: 7 }, 'larger-than-network'],
    [{ prefix_length: 28 }, 'larger-than-network'],
  ] as const)
    t.match(await harness.call('POST', path, { network_id: 'net-1', ...body }), {
      status: 409,
      json: { code: 409, reason },
    })
  t.match(await harness.call('DELETE', '/api/v1/vrfs/vrf-1'), {
    status: 409,
    json: { reason: 'vrf-fixed' },
  })
  t.match(await harness.call('POST', '/api/v1/vrfs', { name: 'default' }), {
    status: 409,
    json: { reason: 'vrf-exists', existing_id: 'vrf-1' },
  })
})

/** Only the `/api` ("office") endpoints return these. Their ids do not match the `/api/v1` response schema. */
const officeOnly: ReadonlySet<Refusal['code']> = new Set<Refusal['code']>([
  'user-exists',
  'tag-exists',
  'custom-field-exists',
])

/** Only joining returns these, with a status that other routes do not have. invitations.long.test.ts validates them. */
const joiningOnly: ReadonlySet<Refusal['code']> = new Set<Refusal['code']>([
  'invitation-expired',
  'invitation-revoked',
  'invitation-used',
])

t.test('every refusal has a status, a full sentence and a reason code', async t => {
  const harness = await start(t)
  // `openApiValidator` validates each response against the OpenAPI document; null turns that off.
  const { openApiValidator } = harness
  for (const refusal of Object.values(refusalSamples)) {
    const message = refusalMessage(refusal, formatId)
    t.match(message, /^[A-Z1-9].*\.$/s, refusal.code)
    const isOfOtherRoutes = officeOnly.has(refusal.code) || joiningOnly.has(refusal.code)
    harness.openApiValidator = isOfOtherRoutes ? null : openApiValidator
    harness.gateway.submit = async () => ({ revision: 9, originalRevision: 9, ok: false, refusal })
    const answer = await harness.call('PATCH', '/api/v1/allocations/alloc-1', { description: 'x' })
    t.equal(answer.status, refusalStatus(refusal, {}), refusal.code)
    t.equal(answer.headers.get('ipam-revision'), '9')
    t.match(answer.json, { error: message, code: answer.status, reason: refusal.code })
  }
  t.equal(
    refusalStatus(refusalSamples['step-refused'], {}),
    412,
    'a step has the status of its refusal',
  )
  t.equal(refusalStatus(refusalSamples['address-taken'], { 'address-taken': 422 }), 422)
  t.same(Object.keys(refusals).sort(), Object.keys(refusalSamples).sort())
})
