// The rest of the NetBox API: aggregates, custom fields, tokens, and the requests of inventory tools and Prometheus.
import { t } from '../../support/tap.js'
import { PASSWORD } from '../subnet/office.js'
import { startNetBox } from './netbox.js'

t.test(
  'an aggregate is a network with an RIR; deleting it keeps a prefix that existed before',
  async t => {
    const netbox = await startNetBox(t)
    const ask = netbox.callNetBoxApi.bind(netbox)
    const rir = await netbox.create('ipam/rirs/', { name: 'RFC 1918', is_private: true })
    t.equal(rir.slug, 'rfc-1918')
    const body = { prefix: '10.0.0.0/8', rir: rir.id, date_added: '2026-03-01' }
    const created = await netbox.create('ipam/aggregates/', body)
    t.match(created, { ...body, rir: { slug: 'rfc-1918' }, display: '10.0.0.0/8' })
    const twice = await ask('POST', 'ipam/aggregates/', body)
    t.match(twice, { status: 400, json: { prefix: [/Duplicate/] } })
    await netbox.create('ipam/prefixes/', { prefix: '172.16.0.0/12', description: 'Labs' })
    const fromPrefix = await netbox.create('ipam/aggregates/', {
      prefix: '172.16.0.0/12',
      rir: rir.id,
    })
    t.match(fromPrefix, { id: 2 })
    t.equal(fromPrefix.description, '')
    t.match(await ask('GET', `ipam/aggregates/?rir_id=${rir.id}`), { json: { count: 2 } })
    t.equal((await ask('DELETE', 'ipam/aggregates/2/')).status, 204)
    t.equal((await ask('GET', 'ipam/aggregates/2/')).status, 404)
    t.match(await ask('GET', 'ipam/prefixes/2/'), { json: { description: 'Labs' } })
    t.equal((await ask('DELETE', 'ipam/aggregates/1/')).status, 204)
    t.equal((await ask('GET', 'ipam/prefixes/1/')).status, 404)
  },
)

t.test('one custom field can apply to both addresses and prefixes', async t => {
  const netbox = await startNetBox(t)
  const ask = netbox.callNetBoxApi.bind(netbox)
  const object_types = ['ipam.ipaddress', 'ipam.prefix']
  const definition = { type: 'integer', label: 'Floor', description: 'Where it stands' }
  const created = await netbox.create('extras/custom-fields/', {
    name: 'floor',
    object_types,
    ...definition,
  })
  t.match(created, { object_types, type: { value: 'integer' }, label: 'Floor', display: 'Floor' })
  t.match(await ask('GET', 'extras/custom-fields/?name=floor'), { json: { results: [created] } })
  const prefix = await netbox.create('ipam/prefixes/', { prefix: '10.20.0.0/24' })
  t.same(prefix.custom_fields, { floor: null })
  const wrong = await ask('PATCH', 'ipam/prefixes/1/', { custom_fields: { floor: 'first' } })
  t.match(wrong, { status: 400, text: /must be a number/ })
  const path = `extras/custom-fields/${created.id}/`
  const changed = await ask('PATCH', path, { label: 'Storey', required: true })
  t.match(changed.json, { label: 'Storey', required: true, description: 'Where it stands' })
  t.equal((await ask('DELETE', path)).status, 204)
  t.match(await ask('GET', 'extras/custom-fields/'), { json: { count: 0 } })
  const device = { name: 'x', object_types: ['dcim.device'] }
  t.match(await ask('POST', 'extras/custom-fields/', device), { status: 400 })
})

t.test('a name and a password get a token that works', async t => {
  const { office, url } = await startNetBox(t)
  const provision = (password: string) =>
    office.harness.call('POST', '/api/users/tokens/provision/', { username: 'manager', password })
  t.match(await provision('wrong'), { status: 403, json: { detail: String } })
  const { status, json } = await provision(PASSWORD)
  t.match({ status, json }, { status: 201, json: { version: 1, key: /^ipam_/ } })
  t.ok(json.url.startsWith(`${url}/api/users/tokens/`))
  const headers = { authorization: `Token ${json.key}` }
  const fetched = await office.harness.call('GET', new URL(json.url).pathname, undefined, headers)
  t.match(fetched, { status: 200, json: { id: json.id, user: { username: 'manager' } } })
  t.notMatch(fetched.text, json.key)
})

t.test('device lists are empty, and Prometheus discovery lists active host names', async t => {
  const netbox = await startNetBox(t)
  const schemaResponse = await fetch(`${netbox.url}/api/schema/?format=json`)
  const schema = (await schemaResponse.json()) as {
    paths: { [path: string]: { get: { parameters: unknown } } }
  }
  for (const path of [
    'dcim/devices/',
    'ipam/services/',
    'virtualization/virtual-machines/',
    'tenancy/tenant-groups/',
  ]) {
    t.match(await netbox.callNetBoxApi('GET', `${path}?limit=0`), {
      status: 200,
      json: { count: 0 },
    })
    t.match(await netbox.callNetBoxApi('POST', path, { name: 'x' }), {
      status: 400,
      json: { detail: /not kept/ },
    })
    t.ok(Array.isArray(schema.paths[`/api/${path}`]?.get.parameters), path)
  }
  await netbox.create('tenancy/tenants/', { name: 'Acme', slug: 'acme' })
  await netbox.create('ipam/prefixes/', { prefix: '10.20.0.0/24' })
  const web = { address: '10.20.0.7/24', dns_name: 'web-1.example.com', tenant: 1 }
  await netbox.create('ipam/ip-addresses/', { ...web, custom_fields: { rack: 4 } })
  await netbox.create('ipam/ip-addresses/', { address: '10.20.0.8/24' })
  await netbox.create('ipam/ip-addresses/', {
    address: '10.20.0.9/24',
    dns_name: 'old',
    status: 'reserved',
  })
  const found = await netbox.callNetBoxApi(
    'GET',
    'plugins/prometheus-sd/ip-addresses/?status=active',
  )
  t.match(found.json, [
    {
      targets: ['web-1.example.com'],
      labels: {
        __meta_netbox_ip: '10.20.0.7',
        __meta_netbox_status: 'active',
        __meta_netbox_family: '4',
        __meta_netbox_full_name: 'web-1.example.com',
        __meta_netbox_tenant_slug: 'acme',
        __meta_netbox_custom_field_rack: '4',
      },
    },
  ])
  t.equal(found.json.length, 1)
})

t.test('Prometheus discovery shows and filters by the inherited site and tenant', async t => {
  const netbox = await startNetBox(t)
  for (const slug of ['acme', 'bank']) await netbox.create('tenancy/tenants/', { name: slug, slug })
  await netbox.create('dcim/sites/', { name: 'Berlin', slug: 'berlin' })
  const scope = { scope_type: 'dcim.site', scope_id: { slug: 'berlin' } }
  await netbox.create('ipam/prefixes/', {
    prefix: '10.20.0.0/16',
    tenant: { slug: 'acme' },
    ...scope,
  })
  await netbox.create('ipam/prefixes/', { prefix: '10.20.1.0/24' })
  for (const address of [
    { address: '10.20.1.7/24', dns_name: 'web' },
    { address: '10.20.1.8/24', dns_name: 'db', tenant: { slug: 'bank' } },
    { address: '10.30.0.9/24', dns_name: 'far' },
  ])
    await netbox.create('ipam/ip-addresses/', address)
  for (const [query, expected] of Object.entries({
    'site=berlin': ['web acme', 'db bank'],
    'site=paris': [],
    'site__n=berlin': ['far none'],
    'tenant=acme': ['web acme'],
    'tenant=bank&site=berlin': ['db bank'],
    'site=berlin&dns_name=db': ['db bank'],
  })) {
    const path = `plugins/prometheus-sd/ip-addresses/?${query}`
    const found: { targets: string[]; labels: Record<string, string> }[] = (
      await netbox.callNetBoxApi('GET', path)
    ).json
    const shown = found.map(one => `${one.targets} ${one.labels.__meta_netbox_tenant ?? 'none'}`)
    t.same(shown, expected, query)
  }
})

t.test('a token gets the requested restrictions, or is refused', async t => {
  const { harness } = (await startNetBox(t)).office
  const user = { username: 'manager', password: PASSWORD }
  const provision = (restrictions: object) =>
    harness.call('POST', '/api/users/tokens/provision/', { ...user, ...restrictions })
  const statusWith = async ({ key }: { key: string }) =>
    (await harness.call('GET', '/api/ipam/vrfs/', undefined, { authorization: `Token ${key}` }))
      .status
  const { json: localToken } = await provision({
    expires: '2030-01-15T12:00:00+01:00',
    allowed_ips: ['127.0.0.1'],
  })
  t.match(localToken, { expires: '2030-01-15T11:00:00Z', allowed_ips: ['127.0.0.1/32'] })
  t.equal(await statusWith(localToken), 200)
  t.equal(await statusWith((await provision({ allowed_ips: ['192.0.2.0/24'] })).json), 403)
  // An error body has one key for each invalid field.
  for (const wrong of [{ write_enabled: false }, { expires: '2020-01-01' }, { allowed_ips: ['x'] }])
    t.same(Object.keys((await provision(wrong)).json), Object.keys(wrong))
  harness.gateway.timeMs = Date.parse(localToken.expires)
  t.equal(await statusWith(localToken), 403)
})

t.test('an impossible date is refused', async t => {
  const netbox = await startNetBox(t)
  const { id: rir } = await netbox.create('ipam/rirs/', { name: 'RIPE' })
  for (const [date_added, status] of [
    ['2027-02-30', 400],
    ['soon', 400],
    ['2028-02-29', 201],
  ])
    t.match(
      await netbox.callNetBoxApi('POST', 'ipam/aggregates/', {
        prefix: '10.0.0.0/8',
        rir,
        date_added,
      }),
      { status },
    )
})
