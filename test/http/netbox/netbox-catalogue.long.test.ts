// Tags, tenants, sites, roles and RIRs in the NetBox API: referenced by id or slug, and stored as plain tags (such as
// `tenant=acme`) that the other APIs see too.
import { t } from '../../support/tap.js'
import { startNetBox } from './netbox.js'

t.test('a tenant is referenced by slug, and cannot be deleted while in use', async t => {
  const netbox = await startNetBox(t)
  const { url } = netbox
  const acme = await netbox.create('tenancy/tenants/', { name: 'Acme', slug: 'acme' })
  t.match(acme, { name: 'Acme', slug: 'acme', group: null, display: 'Acme', tags: [] })
  const prefix = await netbox.create('ipam/prefixes/', {
    prefix: '10.20.0.0/24',
    tenant: { slug: 'acme' },
  })
  const nestedTenant = { id: acme.id, url: `${url}/api/tenancy/tenants/${acme.id}/`, name: 'Acme' }
  t.match(prefix.tenant, nestedTenant)
  const network = await netbox.callNativeApi('GET', 'networks/net-1')
  t.match(network, { status: 200, json: { tags: ['tenant=acme'] } })

  const path = `tenancy/tenants/${acme.id}/`
  t.match(await netbox.callNetBoxApi('DELETE', path), {
    status: 409,
    json: { detail: /1 thing has/ },
  })
  const slugChange = await netbox.callNetBoxApi('PATCH', path, { slug: 'other' })
  t.match(slugChange, { status: 400, json: { slug: [/objects using it: 1/] } })
  const renamed = await netbox.callNetBoxApi('PATCH', path, {
    name: 'Acme Ltd',
    comments: 'since 1949',
  })
  t.match(renamed, {
    status: 200,
    json: { name: 'Acme Ltd', slug: 'acme', comments: 'since 1949' },
  })
  t.match(await netbox.callNetBoxApi('GET', 'ipam/prefixes/?tenant=acme'), { json: { count: 1 } })
  await netbox.callNetBoxApi('PATCH', 'ipam/prefixes/1/', { tenant: null })
  t.equal((await netbox.callNetBoxApi('DELETE', path)).status, 204)
  t.equal((await netbox.callNetBoxApi('GET', path)).status, 404)
})

t.test('tenants, sites, roles and RIRs store the fields that clients send', async t => {
  const netbox = await startNetBox(t)
  await netbox.create('extras/tags/', { name: 'Blue', slug: 'blue', color: '2196F3' })
  await netbox.create('tenancy/tenants/', { name: 'Acme', slug: 'acme', tags: [1] })
  const cases = [
    [
      'tenancy/tenants/',
      { name: 'Bolt', slug: 'bolt', description: 'x', tags: [{ slug: 'blue' }] },
    ],
    ['dcim/sites/', { name: 'HQ', slug: 'hq', status: 'planned', tenant: 2, latitude: 48.1 }],
    ['ipam/roles/', { name: 'Servers', slug: 'servers', weight: 10 }],
    ['ipam/rirs/', { name: 'RFC 1918', slug: 'rfc-1918', is_private: true }],
  ] as const
  for (const [path, body] of cases) {
    const created = await netbox.create(path, body)
    const listed = await netbox.callNetBoxApi('GET', `${path}?slug=${body.slug}`)
    t.match(listed, { json: { count: 1, results: [created] } }, path)
    t.equal(created.name, body.name)
    const same = await netbox.callNetBoxApi('PUT', `${path}${created.id}/`, body)
    t.match(
      same,
      { status: 200, json: { last_updated: created.last_updated } },
      `${path} unchanged`,
    )
    const duplicate = await netbox.callNetBoxApi('POST', path, body)
    t.match(duplicate, { status: 400, json: { slug: [/already exists/] } }, path)
  }
  const site = (await netbox.callNetBoxApi('GET', 'dcim/sites/?name=HQ')).json.results[0]
  t.match(site, { status: { value: 'planned' }, tenant: { slug: 'acme' }, latitude: 48.1 })
  t.match((await netbox.callNetBoxApi('GET', 'ipam/roles/?slug=servers')).json.results[0], {
    weight: 10,
  })
  t.match((await netbox.callNetBoxApi('GET', 'ipam/rirs/')).json.results[0], { is_private: true })
  t.match((await netbox.callNetBoxApi('GET', 'extras/tags/1/')).json, {
    color: '2196f3',
    tagged_items: 2,
  })
})

t.test('tags set through /api/v1 appear as NetBox objects without being defined', async t => {
  const netbox = await startNetBox(t)
  const created = await netbox.callNativeApi('POST', 'networks', {
    cidr: '10.20.0.0/24',
    tags: ['env=prod', 'tenant=Big Corp'],
  })
  t.equal(created.status, 201, created.text)
  const { tags, tenant } = (await netbox.callNetBoxApi('GET', 'ipam/prefixes/1/')).json
  t.match(tags, [{ name: 'env=prod', slug: 'env-prod' }])
  t.match(tenant, { name: 'Big Corp', slug: 'big-corp' })
  const path = `tenancy/tenants/${tenant.id}/`
  t.match(await netbox.callNetBoxApi('GET', path), { status: 200, json: { slug: 'big-corp' } })
  t.match(await netbox.callNetBoxApi('GET', 'extras/tags/?slug=env-prod'), { json: { count: 1 } })
  const named = await netbox.callNetBoxApi('PATCH', path, { name: 'Big Corporation' })
  t.match(named, { status: 200, json: { name: 'Big Corporation', slug: 'big-corp' } })
  t.match(await netbox.callNetBoxApi('GET', 'ipam/prefixes/1/'), {
    json: { tenant: { name: 'Big Corporation' } },
  })
})

t.test('the id of a tenant without a definition still works after its first edit', async t => {
  const netbox = await startNetBox(t)
  await netbox.callNativeApi('POST', 'networks', { cidr: '10.20.0.0/24', tenant: 'acme' })
  const [{ id }] = (await netbox.callNetBoxApi('GET', 'tenancy/tenants/')).json.results
  const path = `tenancy/tenants/${id}/`
  for (const description of ['First', 'Second'])
    t.match(await netbox.callNetBoxApi('PATCH', path, { description }), { json: { description } })
  const prefix = await netbox.create('ipam/prefixes/', { prefix: '10.21.0.0/24', tenant: id })
  t.match(prefix.tenant, { slug: 'acme' })
})
