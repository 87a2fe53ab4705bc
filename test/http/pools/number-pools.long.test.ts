// `/api/v1/number-pools`: pools of VLAN ids, AS numbers, route targets and route distinguishers.

import { watchEvent } from '../../../src/http/history/events.js'
import { t } from '../../support/tap.js'
import { harnessStarter } from '../harness.js'

const start = harnessStarter()
const POOLS = '/api/v1/number-pools'
const vlan = { name: 'office', kind: 'vlan', range_start: 100, range_end: 102 }

t.test('VLAN ids: allocating a specific one or the lowest free one, and releasing', async t => {
  const harness = await start(t)
  const created = await harness.call('POST', POOLS, { ...vlan, admin_value: 'building 7' })
  t.equal(created.status, 201)
  t.same(created.json, {
    id: 'numpool-1',
    name: 'office',
    description: null,
    kind: 'vlan',
    format_type: null,
    admin_value: 'building 7',
    format_display: '{100-102}',
    range_start: 100,
    range_end: 102,
    total_values: 3,
    allocated_count: 0,
    available_count: 3,
    created_at: '2024-01-15T10:30:00Z',
    updated_at: '2024-01-15T10:30:00Z',
    revision: 2,
  })
  // 'it' is the IT department.
  const specificId = { value: '101', description: 'printers', allocated_to: 'it' }
  const allocated = await harness.call('POST', `${POOLS}/office/allocate`, specificId)
  t.same(allocated.json, {
    id: 'num-1',
    value: '101',
    pool_name: 'office',
    kind: 'vlan',
    name: null,
    description: 'printers',
    allocated_to: 'it',
    status: 'allocated',
    allocated_at: '2024-01-15T10:30:00Z',
    released_at: null,
    revision: 3,
  })
  t.equal(allocated.status, 201)
  const nextFree = async () => (await harness.call('GET', `${POOLS}/office`)).json.next_free
  t.equal(await nextFree(), '100')
  t.equal((await harness.call('POST', `${POOLS}/office/allocate`)).json.value, '100')
  t.equal(await nextFree(), '102', 'the explicitly allocated id is skipped')
  t.equal((await harness.call('POST', `${POOLS}/office/allocate`, {})).json.value, '102')
  t.equal(await nextFree(), null)
  t.match(await harness.call('POST', `${POOLS}/office/allocate`), {
    status: 409,
    json: { code: 409, reason: 'pool-exhausted', error: /'office'/ },
  })
  t.match(await harness.call('POST', `${POOLS}/office/allocate`, { value: '101' }), {
    status: 409,
    json: { reason: 'number-taken', holder: /it/ },
  })
  t.equal((await harness.call('GET', `${POOLS}/office/allocations`)).json.length, 3)
  const page = await harness.call('GET', `${POOLS}/office/allocations?limit=2`)
  t.equal(page.json.length, 2)
  t.match(page.headers.get('link'), 'rel="next"')
  const path = `${POOLS}/office/release`
  t.equal((await harness.call('POST', path, { value: '101', revision: 2 })).status, 412)
  t.equal(
    (await harness.call('POST', path, { value: '101', revision: 3 }, { 'if-match': '"2"' })).status,
    400,
  )
  t.equal((await harness.call('POST', path, { value: '101', revision: 3 })).status, 204)
  t.match(await harness.call('POST', path, { value: '101' }), {
    status: 404,
    json: { reason: 'number-not-found' },
  })
  t.match((await harness.call('GET', `${POOLS}/office`)).json, { allocated_count: 2 })
})

t.test('pools of all kinds are listed, or filtered by kind', async t => {
  const harness = await start(t)
  // Route targets and distinguishers of type 0 have the form <AS number>:<n>.
  const routeFormat = { format_type: 0, admin_value: '65000', range_start: 1, range_end: 9 }
  for (const body of [
    vlan,
    { name: 'as', kind: 'asn', range_start: 4200000000, range_end: 4294967294 },
    { name: 'rt', kind: 'rt', ...routeFormat },
    { name: 'rd', kind: 'rd', ...routeFormat },
  ])
    t.equal((await harness.call('POST', POOLS, body)).status, 201, body.name)
  const namesOf = async (path: string) =>
    (await harness.call('GET', path)).json.map(({ name }: { name: string }) => name)
  t.same(await namesOf(POOLS), ['office', 'as', 'rt', 'rd'])
  t.same(await namesOf(`${POOLS}?kind=asn`), ['as'])
  t.same(await namesOf('/api/v1/rtrd-pools'), ['rt', 'rd'])
  t.equal((await harness.call('POST', `${POOLS}/rt/allocate`)).json.value, '65000:1')
  t.equal((await harness.call('POST', '/api/v1/rtrd-pools/rt/allocate')).json.value, '65000:2')
  t.equal((await harness.call('POST', `${POOLS}/as/allocate`)).json.value, '4200000000')
  const changed = await harness.call('PATCH', `${POOLS}/as`, { description: 'private' })
  t.match(changed, { status: 200, json: { description: 'private' } })
  const refused = await harness.call('DELETE', `${POOLS}/as`)
  t.match(refused, { status: 409, json: { reason: 'pool-has-numbers' } })
  const deleted = await harness.call('DELETE', `${POOLS}/as?with_contents=true`)
  t.equal(deleted.status, 204)
  const undo = `/api/v1/changes/${deleted.headers.get('ipam-revision')}/undo`
  t.equal((await harness.call('POST', undo, {})).status, 200)
  t.match(await harness.call('GET', `${POOLS}/as`), { json: { description: 'private' } })
  t.equal((await harness.call('DELETE', `${POOLS}/as?with_contents=true`)).status, 204)
  t.match(await harness.call('GET', `${POOLS}/as`), { status: 404, json: { code: 404 } })
})

t.test('bad input gets a 400 that names the field and its value', async t => {
  const harness = await start(t)
  await harness.call('POST', POOLS, vlan)
  const asn = { name: 'q', kind: 'asn', range_start: 1, range_end: 9 }
  for (const [path, body, field, value] of [
    [POOLS, { ...vlan, name: 'q', kind: 'mac' }, 'kind', 'mac'],
    [POOLS, { ...vlan, name: 'q', range_start: 0 }, 'range_start', '0'],
    [POOLS, { ...vlan, name: 'q', range_end: 4095 }, 'range_end', '4095'],
    [POOLS, { ...vlan, name: 'q', format_type: 0 }, 'format_type', '0'],
    [POOLS, { ...vlan, name: 'q', admin_value: '' }, 'admin_value', ''],
    [POOLS, { ...asn, range_start: 0 }, 'range_start', '0'],
    [POOLS, { ...asn, admin_value: 'x' }, 'admin_value', 'x'],
    [POOLS, { ...asn, kind: 'rt' }, 'format_type', 'null'],
    [POOLS, { ...asn, pool_type: 'asn' }, 'pool_type', 'kind'],
    [`${POOLS}/office/allocate`, { value: '103' }, 'value', '103'],
    [`${POOLS}/office/allocate`, { value: '0100' }, 'value', '0100'],
    [`${POOLS}/office/allocate`, { value: 100.5 }, 'value', '100.5'],
    [`${POOLS}/office/release`, {}, 'value', ''],
  ] as const) {
    const answer = await harness.call('POST', path, body)
    const row = `${path} ${JSON.stringify(body)}: ${answer.text}`
    t.match(answer, { status: 400, json: { code: 400, field } }, row)
    t.ok(answer.json.error.includes(value), row)
  }
  t.equal((await harness.call('GET', `${POOLS}?kind=mac`)).status, 400)
})

t.test('the audit log and the watch stream report number changes', async t => {
  const harness = await start(t)
  await harness.call('POST', POOLS, vlan)
  await harness.call('PATCH', `${POOLS}/office`, { description: 'x' })
  await harness.call('POST', `${POOLS}/office/allocate`, { allocated_to: 'it' })
  await harness.call('POST', `${POOLS}/office/release`, { value: '100' })
  await harness.call('DELETE', `${POOLS}/office`)
  const lines = (await harness.call('GET', '/api/v1/audit')).json.map(
    (entry: { action: string; resource: string; details: string }) =>
      `${entry.action} ${entry.resource} ${entry.details}`,
  )
  // The two oldest entries come from setting up the cluster.
  t.same(lines.reverse().slice(2), [
    'number_pool_created numpool-1 Created number pool office',
    'number_pool_updated numpool-1 Updated number pool office',
    'number_allocated num-1 Allocated 100 of office to it',
    'number_released num-1 Released 100 of office from it',
    'number_pool_deleted numpool-1 Deleted number pool office',
  ])
  // The first change after the PATCH, which has revision 3.
  const changes = harness.gateway.store.reads.changesAfter({ revision: 3, n: 0 }, 1)
  t.match(
    changes.map(change => JSON.parse(watchEvent(change)?.json ?? '')),
    [
      {
        action: 'number_allocated',
        resource: 'num-1',
        before: null,
        after: { id: 'num-1', pool_id: 'numpool-1', value: '100', allocated_to: 'it' },
      },
    ],
  )
})

t.test('a full pool of VNIs grows, is searched, and the growth is undone', async t => {
  const harness = await start(t)
  const path = `${POOLS}/fabric`
  const pool = { name: 'fabric', kind: 'vni', range_start: 10_100, range_end: 10_100 }
  t.equal((await harness.call('POST', POOLS, pool)).status, 201)
  const held = await harness.call('POST', `${path}/allocate`, { holder: 'ci/web' })
  t.has(held.json, { kind: 'vni', value: '10100' })
  t.has((await harness.call('GET', POOLS)).json, [pool])
  const grown = await harness.call('PATCH', path, { range_end: 10_199 })
  t.has(grown.json, { range_end: 10_199, available_count: 99 })
  const again = await harness.call('POST', `${path}/allocate`, { holder: 'ci/web' })
  t.has(again, { status: 200, json: { value: '10100' } })
  t.equal((await harness.call('POST', `${path}/allocate`)).json.value, '10101')
  for (const [query, count] of [
    ['VNI 10101', 1],
    ['10101', 1],
    ['AS10101', 0],
  ] as const) {
    const { text } = await harness.call(
      'GET',
      `/api/v1/search?kinds=number&q=${encodeURIComponent(query)}`,
    )
    t.equal(text.split('"kind":"vni"').length - 1, count, query)
  }

  const undo = `/api/v1/changes/${grown.headers.get('ipam-revision')}/undo`
  t.match(await harness.call('POST', undo, {}), {
    status: 409,
    text: /'10101' would be allocated outside/,
  })
  await harness.call('POST', `${path}/release`, { value: 10_101 })
  t.equal((await harness.call('POST', undo, {})).status, 200)
  t.has((await harness.call('GET', path)).json, { range_end: 10_100 })
})

t.test('the other APIs change a range too', async t => {
  const harness = await start(t)
  const targets = { name: 'rt', pool_type: 'rt', format_type: 0, admin_value: '65000' }
  await harness.call('POST', '/api/v1/rtrd-pools', { ...targets, range_start: 1, range_end: 2 })
  const grown = await harness.call('PATCH', '/api/v1/rtrd-pools/rt', { range_end: 9 })
  t.has(grown, { status: 200, json: { range_start: 1, range_end: 9 } })
  await harness.call('POST', POOLS, { name: 'as', kind: 'asn', range_start: 1, range_end: 2 })
  const dotted = await harness.call('PATCH', `${POOLS}/as`, { range_end: '1.10' })
  t.has(dotted.json, { range_end: 65_546 })
})
