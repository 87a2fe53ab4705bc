// VLANs, AS numbers and route targets in the NetBox API. They are stored in number pools; those without a group or
// range go into hidden pools.
import { t } from '../../support/tap.js'
import { startNetBox } from './netbox.js'

t.test('VLANs belong to a group with its own id range, or to none', async t => {
  const netbox = await startNetBox(t)
  const ask = netbox.callNetBoxApi.bind(netbox)
  await netbox.create('dcim/sites/', { name: 'HQ', slug: 'hq' })
  await netbox.create('ipam/roles/', { name: 'Servers', slug: 'servers' })
  const campus = await netbox.create('ipam/vlan-groups/', {
    ...{ name: 'Campus LAN', slug: 'campus', vid_ranges: [[100, 102]] },
    ...{ scope_type: 'dcim.site', scope_id: 1, scope: 1 },
  })
  t.match(campus, { name: 'Campus LAN', slug: 'campus', scope_id: 1, total_vlan_ids: 3 })
  const web = await netbox.create('ipam/vlans/', {
    ...{ vid: 101, name: 'web', group: campus.id, status: 'reserved' },
    ...{ role: { slug: 'servers' }, site: 1 },
  })
  t.match(web, { vid: 101, display: 'web (101)', group: { slug: 'campus' }, site: { slug: 'hq' } })
  t.match(web, { status: { value: 'reserved' }, role: { slug: 'servers' } })
  const taken = await ask('POST', 'ipam/vlans/', { vid: 101, name: 'x', group: campus.id })
  t.match(taken, { status: 400, json: { vid: [/101 is taken/] } })
  // Without a group, each site has its own VLAN ids.
  const ungrouped = [
    { vid: 101, name: 'a' },
    { vid: 102, name: 'b' },
    { vid: 101, name: 'c', site: 1 },
  ]
  t.match(await ask('POST', 'ipam/vlans/', ungrouped), { status: 201, json: [{ group: null }] })
  t.match(await ask('GET', 'ipam/vlans/?vid=101'), { json: { count: 3 } })
  t.match(await ask('GET', `ipam/vlans/?vid=101&group_id=${campus.id}`), { json: { count: 1 } })
  t.match(await ask('GET', 'ipam/vlan-groups/'), { json: { count: 1 } })

  const free = await ask('GET', `ipam/vlan-groups/${campus.id}/available-vlans/`)
  t.match(free.json, [{ vid: 100, group: { slug: 'campus' } }, { vid: 102 }])
  const next = await ask('POST', `ipam/vlan-groups/${campus.id}/available-vlans/`, [
    { name: 'guests' },
    { name: 'phones' },
  ])
  t.match(next, { status: 201, json: [{ vid: 100, name: 'guests' }, { vid: 102 }] })
  const full = await ask('POST', `ipam/vlan-groups/${campus.id}/available-vlans/`, { name: 'x' })
  t.match(full, { status: 409, json: { detail: /Insufficient resources/ } })

  const path = `ipam/vlans/${web.id}/`
  t.match(await ask('PATCH', path, { vid: 102 }), { status: 400, json: { vid: [String] } })
  const renamed = await ask('PUT', path, { vid: 101, name: 'www', status: 'active', tags: [] })
  t.match(renamed.json, { name: 'www', status: { value: 'active' }, role: { slug: 'servers' } })
  const { json } = await netbox.callNativeApi('GET', 'number-pools/campus')
  t.match(json, { name: 'campus', title: 'Campus LAN', tags: ['site=hq'] })
  const numbers = await netbox.callNativeApi('GET', 'number-pools/campus/allocations')
  t.match(numbers.json.items ?? numbers.json, [{ name: 'www', tags: ['site=hq', 'role=servers'] }])
  t.equal((await ask('DELETE', path)).status, 204)
  t.equal((await ask('GET', path)).status, 404)
})

t.test('AS numbers are unique across pools, and route targets must be well formed', async t => {
  const netbox = await startNetBox(t)
  const ask = netbox.callNetBoxApi.bind(netbox)
  await netbox.create('ipam/rirs/', { name: 'RFC 6996', slug: 'rfc-6996' })
  const range = await netbox.create('ipam/asn-ranges/', {
    ...{ name: 'Private', slug: 'private', start: 64512, end: 64600, rir: 1 },
  })
  const asn = await netbox.create('ipam/asns/', { asn: 64512, rir: 1, description: 'Berlin' })
  t.match(asn, { asn: 64512, display: 'AS64512', rir: { slug: 'rfc-6996' } })
  const next = await ask('POST', `ipam/asn-ranges/${range.id}/available-asns/`, { rir: 1 })
  t.match(next, { status: 201, json: { asn: 64513 } })
  t.equal((await netbox.create('ipam/asns/', { asn: 4_200_000_000 })).asn, 4_200_000_000)
  t.match(await ask('POST', 'ipam/asns/', { asn: 64513 }), { status: 400, json: { asn: Array } })
  t.match(await ask('GET', 'ipam/asns/?asn=64513'), { json: { count: 1 } })
  t.match(await ask('GET', 'ipam/asn-ranges/'), { json: { count: 1, results: [{ asn_count: 2 }] } })
  const grown = await ask('PATCH', `ipam/asn-ranges/${range.id}/`, { end: 64_700 })
  t.match(grown, { status: 200, json: { end: 64_700 } })

  for (const name of ['65000:100', '192.0.2.1:7', '4200000000:9'])
    t.match(await netbox.create('ipam/route-targets/', { name }), { name, display: name })
  t.match(await ask('GET', 'ipam/route-targets/?name=192.0.2.1:7'), { json: { count: 1 } })
  const wrong = await ask('POST', 'ipam/route-targets/', { name: 'blue' })
  t.match(wrong, { status: 400, json: { name: [/like 65000:100/] } })
})

t.test('a VRF keeps its route distinguisher, tenant and tags', async t => {
  const netbox = await startNetBox(t)
  await netbox.create('tenancy/tenants/', { name: 'Acme', slug: 'acme' })
  await netbox.create('extras/tags/', { name: 'Blue', slug: 'blue' })
  // Tenants are stored as tags, so the tag Blue has id 2.
  const body = { name: 'Mgmt', rd: '65000:1', tenant: 1, tags: [2], custom_fields: { floor: 3 } }
  const created = await netbox.create('ipam/vrfs/', body)
  t.match(created, { rd: '65000:1', tenant: { slug: 'acme' }, custom_fields: { floor: 3 } })
  t.match(created.tags, [{ slug: 'blue' }])
  t.match(await netbox.callNetBoxApi('GET', 'ipam/vrfs/?tenant_id=1&rd=65000:1'), {
    json: { count: 1 },
  })
  const target = await netbox.create('ipam/route-targets/', { name: '65000:100' })
  const update = { rd: null, tags: [], import_targets: [target.id] }
  const changed = await netbox.callNetBoxApi('PATCH', `ipam/vrfs/${created.id}/`, update)
  t.match(changed.json.import_targets, [{ name: '65000:100', id: target.id }])
  t.match(changed.json, { rd: null, tags: [], tenant: { slug: 'acme' } })
})

t.test('a prefix references its VLAN, and a bulk create is all or nothing', async t => {
  const netbox = await startNetBox(t)
  const web = await netbox.create('ipam/vlans/', { vid: 30, name: 'web' })
  await netbox.create('ipam/vlan-groups/', { name: 'Lab' })
  const other = await netbox.create('ipam/vlans/', { vid: 30, name: 'lab', group: { slug: 'lab' } })
  const body = { vlan: web.id, comments: 'x', is_pool: true }
  const created = await netbox.create('ipam/prefixes/', { prefix: '10.20.0.0/24', ...body })
  t.match(created, { vlan: { id: web.id, name: 'web', vid: 30 }, comments: 'x', is_pool: true })
  const path = `ipam/prefixes/${created.id}/`
  t.match((await netbox.callNetBoxApi('PATCH', path, { vlan: other.id })).json, {
    vlan: { name: 'lab' },
  })
  t.match((await netbox.callNetBoxApi('PATCH', path, { vlan: null })).json, { vlan: null })

  const twoPrefixes = (gateway: string) => [
    { prefix: '10.21.0.0/24', custom_fields: { gateway: '10.21.0.1' } },
    { prefix: '10.22.0.0/24', custom_fields: { gateway }, vlan: { vid: 30, name: 'web' } },
  ]
  const wrong = await netbox.callNetBoxApi('POST', 'ipam/prefixes/', twoPrefixes('10.9.0.1'))
  t.equal(wrong.status, 400)
  t.match(await netbox.callNetBoxApi('GET', 'ipam/prefixes/'), { json: { count: 1 } })
  const right = await netbox.callNetBoxApi('POST', 'ipam/prefixes/', twoPrefixes('10.22.0.1'))
  t.match(right, { status: 201, json: [{ vlan: null }, { vlan: { name: 'web' } }] })
})

t.test('a group has a tenant, and one VLAN gives it a utilization above zero', async t => {
  const netbox = await startNetBox(t)
  const { id: tenant } = await netbox.create('tenancy/tenants/', { name: 'Acme' })
  const { id: group } = await netbox.create('ipam/vlan-groups/', { name: 'Campus', tenant })
  await netbox.create('ipam/vlans/', { vid: 3, name: 'web', group })
  const { json } = await netbox.callNetBoxApi('GET', `ipam/vlan-groups/${group}/`)
  t.same([json.utilization, json.tenant.id], ['0.02', tenant])
})
