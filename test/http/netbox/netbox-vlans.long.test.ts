// VLAN groups at several sites, the link from a prefix to its VLAN, and the filters and lists around them.
import { network } from '../../ledger/world.js'
import { t } from '../../support/tap.js'
import { startNetBox } from './netbox.js'

const [GROUPS, VLANS, PREFIXES] = ['ipam/vlan-groups/', 'ipam/vlans/', 'ipam/prefixes/']

t.test('a slug is unique among the VLAN groups of one site', async t => {
  const netbox = await startNetBox(t)
  const sites = await netbox.create('dcim/sites/', [{ name: 'a' }, { name: 'b' }, { name: 'c' }])
  const at = (index: number) => ({ name: 'Access', slug: 'access', scope_id: sites[index].id })
  const groups = [
    ...(await netbox.create(GROUPS, [at(0), at(1)])),
    await netbox.create(GROUPS, at(2)),
  ]
  t.match(groups, [0, 1, 2].map(at))
  t.strictSame(groups[1].custom_fields, {})
  const duplicate = { slug: ['VLAN group with this slug already exists.'] }
  t.strictSame((await netbox.callNetBoxApi('POST', GROUPS, at(1))).json, duplicate)
  const path = `${GROUPS}${groups[2].id}/`
  t.strictSame((await netbox.callNetBoxApi('PATCH', path, at(0))).json, duplicate)
  t.equal((await netbox.callNetBoxApi('PATCH', path, { slug: 'core' })).json.slug, 'core')
  for (const { id } of groups) await netbox.create(VLANS, { vid: 10, name: 'web', group: id })
  const vague = { vid: 11, name: 'web', group: { slug: 'access' } }
  t.match((await netbox.callNetBoxApi('POST', VLANS, vague)).json.group, [/^Multiple objects/])
})

t.test('a prefix does not get one of several VLANs that its reference matches', async t => {
  const netbox = await startNetBox(t)
  for (const name of ['east', 'west'])
    await netbox.create(VLANS, { vid: 10, name, group: (await netbox.create(GROUPS, { name })).id })
  const prefix = '10.0.0.0/24'
  const vague = await netbox.callNetBoxApi('POST', PREFIXES, { prefix, vlan: { vid: 10 } })
  t.match(vague.json.vlan, [/^Multiple objects/])
  const vlan = { vid: 10, group: { slug: 'west' } }
  t.equal((await netbox.create(PREFIXES, { prefix, vlan })).vlan.name, 'west')
})

t.test("NetBox's filters select what they do there", async t => {
  const netbox = await startNetBox(t)
  const [site] = await netbox.create('dcim/sites/', [{ name: 'a', facility: 'f' }, { name: 'b' }])
  const tag = await netbox.create('extras/tags/', { name: 'blue' })
  const [target] = await netbox.create('ipam/route-targets/', [{ name: '1:1' }, { name: '1:2' }])
  await netbox.create('ipam/vrfs/', [
    { name: 'a', rd: '2:2', import_targets: [target.id] },
    { name: 'b', export_targets: [target.id] },
  ])
  const low = { name: 'low', vid_ranges: [[1, 99]], scope_id: site.id }
  const [group] = await netbox.create(GROUPS, [low, { name: 'all' }])
  await netbox.create(VLANS, [
    { vid: 10, name: 'a', group: group.id },
    { vid: 100, name: 'b', site: { name: 'b' } },
  ])
  const inner = { prefix: '10.0.1.0/24', tags: [tag.id], scope_id: site.id, vlan: { vid: 10 } }
  await netbox.create(PREFIXES, [
    { prefix: '10.0.0.0/8' },
    inner,
    { prefix: '10.7.0.0/24', vrf: { name: 'b' } },
  ])
  await netbox.create('ipam/roles/', [{ name: 'a' }, { name: 'b', weight: 20 }])
  for (const [query, ...wanted] of [
    ['ipam/prefixes/?depth=0', '10.0.0.0/8', '10.7.0.0/24'],
    ['ipam/prefixes/?children=0', '10.0.1.0/24', '10.7.0.0/24'],
    [`ipam/prefixes/?tag_id=${tag.id}`, '10.0.1.0/24'],
    [`ipam/prefixes/?scope_id=${site.id}`, '10.0.1.0/24'],
    ['ipam/prefixes/?vlan_group=low', '10.0.1.0/24'],
    ['ipam/prefixes/?tenant_group=x'],
    ['ipam/prefixes/?present_in_vrf=2:2', '10.7.0.0/24'],
    ['ipam/vrfs/?import_target=1:1', 'a (2:2)'],
    [`ipam/vrfs/?export_target_id=${target.id}`, 'b'],
    ['ipam/route-targets/?importing_vrf=2:2', '1:1'],
    ['ipam/vlan-groups/?contains_vid=100', 'all'],
    [`ipam/vlans/?available_at_site=${site.id}`, 'a (10)'],
    ['ipam/vlans/?q=vlan+10', 'a (10)'],
    ['dcim/sites/?facility=f', 'a'],
    ['ipam/roles/?weight__lt=2000', 'b', 'a'],
  ] as const) {
    const { results } = (await netbox.callNetBoxApi('GET', query)).json
    t.strictSame(
      results.map(({ display }: { display: string }) => display),
      wanted,
      query,
    )
  }
})

t.test("the next ASN has its range's RIR", async t => {
  const netbox = await startNetBox(t)
  const rir = (await netbox.create('ipam/rirs/', { name: 'Private' })).id
  const { id } = await netbox.create('ipam/asn-ranges/', {
    name: 'a',
    rir,
    start: 64600,
    end: 64610,
  })
  t.equal((await netbox.create(`ipam/asn-ranges/${id}/available-asns/`, {})).rir.id, rir)
})

t.test('each app lists its endpoints, and devices say that they are not kept', async t => {
  const netbox = await startNetBox(t)
  for (const app of ['core', 'dcim', 'extras', 'ipam', 'plugins', 'tenancy', 'virtualization']) {
    const { json } = await netbox.callNetBoxApi('GET', `${app}/`)
    for (const name of Object.keys(json))
      t.equal((await netbox.callNetBoxApi('GET', `${app}/${name}/`)).status, 200, name)
  }
  t.equal((await netbox.callNetBoxApi('GET', 'ipam/')).json.vlans, `${netbox.url}/api/${VLANS}`)
  t.match((await netbox.callNetBoxApi('OPTIONS', 'dcim/devices/')).json.detail, /not kept here/)
})

t.test('a prefix keeps its VLAN through a new number, and the VLAN cannot be deleted', async t => {
  const netbox = await startNetBox(t)
  const [east, west] = await netbox.create(GROUPS, [{ name: 'east' }, { name: 'west' }])
  await netbox.create(VLANS, { vid: 60, name: 'east', group: east.id })
  await netbox.create(VLANS, { vid: 62, name: 'other', group: west.id })
  const vlan = await netbox.create(VLANS, { vid: 60, name: 'west', group: west.id })
  const { id } = await netbox.create(PREFIXES, { prefix: '10.6.0.0/24', vlan: vlan.id })
  const [vlanPath, prefixPath] = [`${VLANS}${vlan.id}/`, `${PREFIXES}${id}/`]
  const detail = 'Unable to delete object. 1 dependent objects were found: 10.6.0.0/24'
  for (const path of [vlanPath, `${GROUPS}${west.id}/`])
    t.match(await netbox.callNetBoxApi('DELETE', path), { status: 409, json: { detail } }, path)
  t.match((await netbox.callNetBoxApi('PATCH', vlanPath, { vid: 62 })).json.vid, [/62 is taken/])
  t.equal((await netbox.callNetBoxApi('PATCH', vlanPath, { vid: 61 })).json.id, vlan.id)
  t.match((await netbox.callNetBoxApi('GET', prefixPath)).json.vlan, { id: vlan.id, vid: 61 })
  t.equal((await netbox.callNetBoxApi('PATCH', prefixPath, { vlan: null })).json.vlan, null)
  t.equal((await netbox.callNetBoxApi('DELETE', vlanPath)).status, 204)
})

t.test('a bare VLAN number stands for no VLAN, and is not offered', async t => {
  const netbox = await startNetBox(t)
  const { token } = netbox
  const [east, west] = await netbox.create(GROUPS, [{ name: 'east' }, { name: 'west' }])
  await netbox.create(VLANS, { vid: 1, name: 'east', group: east.id })
  await fetch(`${netbox.url}/api/subnets`, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
    body: JSON.stringify({ network: '10.0.0.0/24', vlan_id: 1, tags: ['status=odd'] }),
  })
  const { results } = (await netbox.callNetBoxApi('GET', PREFIXES)).json
  t.match(results, [{ vlan: null, status: null }], 'nor is a status shown that NetBox lacks')
  const available = `${GROUPS}${west.id}/available-vlans/`
  t.equal((await netbox.callNetBoxApi('GET', available)).json[0].vid, 2)
  t.equal((await netbox.create(available, { name: 'next' })).vid, 2)
})

t.test(
  'what a prefix got before the upgrade reads the same; is_pool counts once it is sent again',
  async t => {
    const netbox = await startNetBox(t, {}, 'manager', 9)
    const vlan = (await netbox.create(VLANS, { vid: 10, name: 'web' })).id
    const { gateway } = netbox.office.harness
    gateway.apply(network('10.8.0.0/29'))
    // Release 1.0.0 stored both values as custom fields.
    const set = { vlanId: 10, customFields: { is_pool: true, vlan } }
    gateway.apply({ type: 'subnet.update', id: 1, ifRevision: null, set })
    // This gateway raises the cluster's version with the first command that needs it.
    await netbox.create('extras/custom-fields/', { name: 'note', object_types: ['ipam.vlan'] })
    const path = `${PREFIXES}1/`
    const countFree = async () =>
      (await netbox.callNetBoxApi('GET', `${path}available-ips/`)).json.length
    t.match((await netbox.callNetBoxApi('GET', path)).json, { is_pool: true, vlan: { id: vlan } })
    t.equal(await countFree(), 6)
    t.equal((await netbox.callNetBoxApi('DELETE', `${VLANS}${vlan}/`)).status, 409)
    for (const [is_pool, free] of [
      [true, 8],
      [false, 6],
    ] as const) {
      t.match((await netbox.callNetBoxApi('PATCH', path, { is_pool })).json, { is_pool })
      t.equal(await countFree(), free)
    }
    const pool = await netbox.create(PREFIXES, { prefix: '10.9.0.0/29', is_pool: true })
    t.equal(
      (await netbox.create(`${PREFIXES}${pool.id}/available-ips/`, {})).address,
      '10.9.0.0/29',
    )
  },
)

t.test('add_tags and remove_tags leave the other tags', async t => {
  const netbox = await startNetBox(t)
  const [red, blue, green] = await netbox.create('extras/tags/', [
    { name: 'red' },
    { name: 'blue' },
    { name: 'green' },
  ])
  const { id } = await netbox.create(VLANS, { vid: 1, name: 'a', add_tags: [red.id, blue.id] })
  const change = { add_tags: [{ name: 'green' }], remove_tags: [red.id] }
  const { tags } = (await netbox.callNetBoxApi('PATCH', `${VLANS}${id}/`, change)).json
  t.strictSame(
    tags.map((tag: { id: number }) => tag.id),
    [blue.id, green.id],
  )
})

t.test('the hidden network of an address without a prefix is no prefix', async t => {
  const netbox = await startNetBox(t)
  const { id } = await netbox.create('ipam/ip-addresses/', { address: '192.0.2.1/24' })
  const { network_id } = (await netbox.callNativeApi('GET', `allocations/alloc-${id}`)).json
  t.match(network_id, /^net-\d+$/)
  const path = `${PREFIXES}${network_id.replace('net-', '')}/`
  for (const below of ['', 'available-ips/', 'available-prefixes/'])
    t.equal((await netbox.callNetBoxApi('GET', path + below)).status, 404, below)
})
