// Updates through the NetBox API: sending an object back unchanged, lease expiry, ETags and bulk requests.
import { t } from '../../support/tap.js'
import { startNetBox } from './netbox.js'

const PREFIX = 'ipam/prefixes/1/'
const IP = 'ipam/ip-addresses/1/'

t.test('a PUT of what GET returned changes nothing, for every kind of object', async t => {
  const netbox = await startNetBox(t)
  const { office, token } = netbox
  // Include values that the NetBox API would refuse, normalize or hide.
  await office.callWithToken(token, 'POST', '/api/subnets', { network: '10.0.0.0/24', vlan_id: 77 })
  const tags = ['status=odd', 'büro', 'tenant=other', 'a']
  const lease = { network_id: 'net-1', hostname: 'Web', tags, ttl_hours: 2 }
  t.equal((await netbox.callNativeApi('POST', 'allocations', lease)).status, 201)
  const kinds = {
    'tenancy/tenants': { name: 'Acme' },
    'dcim/sites': { name: 'HQ', tenant: 1 },
    'ipam/rirs': { name: 'RIPE' },
    'ipam/roles': { name: 'Web' },
    'extras/tags': { name: 'Grün', slug: 'grün' },
    'extras/custom-fields': { name: 'rack' },
    'ipam/route-targets': { name: '65000:1' },
    'ipam/vrfs': { name: 'a', rd: '1:1', import_targets: [1] },
    'ipam/vlan-groups': { name: 'Campus', scope_id: { slug: 'hq' } },
    'ipam/vlans': { vid: 3, name: 'web' },
    'ipam/asn-ranges': { name: 'Own', start: 64512, end: 64600 },
    'ipam/asns': { asn: 64512 },
    'ipam/aggregates': { prefix: '10.0.0.0/8', rir: { slug: 'ripe' } },
    'ipam/prefixes': { prefix: '10.1.0.0/24', scope_id: { slug: 'hq' }, status: 'reserved' },
    'ipam/ip-ranges': { start_address: '10.1.0.5/24', end_address: '10.1.0.9/24' },
    'ipam/ip-addresses': { address: '10.1.0.1/24', role: 'vip' },
  }
  for (const [kind, body] of Object.entries(kinds)) {
    await netbox.create(kind, body)
    for (const { id } of (await netbox.callNetBoxApi('GET', kind)).json.results) {
      const { json, headers } = await netbox.callNetBoxApi('GET', `${kind}/${id}`)
      const back = await netbox.callNetBoxApi('PUT', `${kind}/${id}`, json)
      t.same([back.json, back.headers.get('etag')], [json, headers.get('etag')], kind)
      const changed = await netbox.callNetBoxApi('PUT', `${kind}/${id}`, {
        ...json,
        description: 'new',
      })
      t.match(changed, { status: 200, json: { description: 'new' } }, kind)
    }
  }
  t.equal((await office.callWithToken(token, 'GET', '/api/subnets/1')).json.vlan_id, 77)
  const [range] = (await netbox.callNetBoxApi('GET', 'ipam/asn-ranges')).json.results
  t.equal(
    (await netbox.callNetBoxApi('PATCH', `ipam/asn-ranges/${range.id}`, { start: '64512' })).status,
    200,
  )
})

t.test(
  'a PATCH changes nothing if it sends null for a list or flag, or repeats current values',
  async t => {
    const netbox = await startNetBox(t)
    await netbox.callNativeApi('POST', 'networks', {
      cidr: '10.0.0.0/24',
      tags: ['status=reserved', 'a', 'b'],
    })
    const { headers } = await netbox.callNetBoxApi('PATCH', PREFIX, { is_pool: true })
    for (const body of [
      { tags: null, custom_fields: null, is_pool: null },
      { status: { value: 'reserved' } },
      { tags: [{ slug: 'b' }, { slug: 'a' }] },
    ])
      t.equal(
        (await netbox.callNetBoxApi('PATCH', PREFIX, body)).headers.get('etag'),
        headers.get('etag'),
      )
  },
)

t.test(
  'the custom field "expires" is the lease expiry, unless a field of that name is defined',
  async t => {
    const netbox = await startNetBox(t)
    await netbox.create('ipam/prefixes/', { prefix: '10.0.0.0/24' })
    const withExpiry = (expires: string | null) => ({ custom_fields: { expires } })
    const leaseExpiry = async () =>
      (await netbox.callNativeApi('GET', 'allocations/alloc-1')).json.expires_at ?? null
    const [first, second] = ['2030-02-01T00:00:00Z', '2030-03-01T00:00:00Z'] as const
    await netbox.create(`${PREFIX}available-ips/`, withExpiry(first))
    t.equal(await leaseExpiry(), first)
    const renew = () =>
      netbox.callNetBoxApi('PATCH', IP, withExpiry(second), { 'idempotency-key': 'once' })
    t.match((await renew()).json, withExpiry(second))
    t.match((await renew()).json, withExpiry(second), 'sent again')
    t.equal(await leaseExpiry(), second)
    t.equal((await netbox.callNetBoxApi('PATCH', IP, withExpiry('2020-01-01'))).status, 400)
    t.same((await netbox.callNetBoxApi('PATCH', IP, withExpiry(null))).json.custom_fields, {})
    await netbox.create('extras/custom-fields/', { name: 'expires' })
    t.match((await netbox.callNetBoxApi('PATCH', IP, withExpiry(first))).json, withExpiry(first))
    t.equal(await leaseExpiry(), null)
  },
)

t.test('an ETag changes with nested objects too, and If-Match is enforced', async t => {
  const netbox = await startNetBox(t)
  const { id: vrf } = await netbox.create('ipam/vrfs/', { name: 'a' })
  await netbox.create('ipam/prefixes/', { prefix: '10.0.0.0/24', vrf })
  const tagOf = async (path: string) =>
    (await netbox.callNetBoxApi('GET', path)).headers.get('etag')
  const tag = await tagOf(PREFIX)
  await netbox.callNetBoxApi('PATCH', `ipam/vrfs/${vrf}/`, { name: 'b' })
  t.equal(
    (await netbox.callNetBoxApi('GET', PREFIX, undefined, { 'if-none-match': tag })).status,
    200,
  )
  const move = (to: number | null) =>
    netbox.callNetBoxApi('PATCH', PREFIX, { vrf: to }, { 'if-match': `"1", ${tag}` })
  t.equal((await move(null)).status, 200)
  t.equal((await move(vrf)).status, 412)
  const field = await netbox.create('extras/custom-fields/', { name: 'rack' })
  const path = `extras/custom-fields/${field.id}/`
  t.equal(
    (await netbox.callNetBoxApi('DELETE', path, undefined, { 'if-match': '"1"' })).status,
    412,
  )
  t.same((await netbox.callNetBoxApi('GET', path)).json, field)
  t.equal(
    (await netbox.callNetBoxApi('DELETE', path, undefined, { 'if-match': await tagOf(path) }))
      .status,
    204,
  )
})

t.test('a bulk request may not use a route distinguisher twice', async t => {
  const netbox = await startNetBox(t)
  const [path, rd] = ['ipam/vrfs/', '65000:1']
  const refused = { status: 400, json: [{}, { rd: [String] }] }
  t.match(
    await netbox.callNetBoxApi(
      'POST',
      path,
      ['a', 'b'].map(name => ({ name, rd })),
    ),
    refused,
  )
  await netbox.create(path, [{ name: 'a' }, { name: 'b' }])
  t.match(
    await netbox.callNetBoxApi(
      'PATCH',
      path,
      [2, 3].map(id => ({ id, rd })),
    ),
    refused,
  )
  const renamed = await netbox.callNetBoxApi(
    'PATCH',
    path,
    [2, 3].map(id => ({ id, name: 'a' })),
  )
  t.match(renamed.json, [{}, { name: [String] }], 'the error is at the index of its item')
  for (const attempt of ['first', 'again'])
    t.equal(
      (await netbox.callNetBoxApi('POST', path, { name: 'c', rd }, { 'idempotency-key': 'c' }))
        .status,
      201,
      attempt,
    )
})
