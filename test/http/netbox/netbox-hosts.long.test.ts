// The named hosts, as Ansible's inventory reads them.
import { t } from '../../support/tap.js'
import { type Ask, startScoped } from '../access/scoped.js'
import { lease } from '../dhcp/dhcp-leases.js'

const PATH = '/api/virtualization/virtual-machines/'

async function namesOf(ask: Ask, query = ''): Promise<string[]> {
  const names: string[] = []
  for (let path: string | null = `${PATH}?${query}`; path !== null;) {
    const { json } = await ask(`GET ${path}`)
    names.push(...json.results.map(({ name }: { name: string }) => name))
    path = json.next?.slice(json.next.indexOf(PATH)) ?? null
  }
  return names
}

t.test('each name is one host, and only a static address has one', async t => {
  const { admin, anna, make } = await startScoped(t)
  await make('networks', { cidr: '2001:db8::/64' })
  await make('vrfs', { name: 'lab' })
  await make('networks', { cidr: '10.1.2.0/24', vrf: 'lab' })
  await admin('PATCH networks/net-2', { site: 'Berlin' })
  await make('allocations', { ip: '2001:db8::5', hostname: 'web' })
  const custom_fields = { rack: 'r4', note: '{{ lookup("env", "HOME") }}' }
  await make('allocations', { ip: '10.1.2.5', hostname: 'web', custom_fields })
  await make('allocations', { ip: '10.1.2.6' })
  await make('allocations', { network_id: 'net-3', count: 4, hostname: 'run' })
  await make('allocations', { ip: '10.1.2.5', vrf: 'lab', hostname: 'web' })
  await make('allocations', { ip: '10.2.0.1', hostname: 'db', tags: ['prod'] })
  await make('allocations', { ip: '10.2.0.2', hostname: 'db', tags: ['newer'] })
  const gone = await make('allocations', { ip: '10.2.0.3', hostname: 'gone' })
  await admin(`DELETE allocations/${gone.id}`)

  t.same(await namesOf(admin), ['web', 'web@lab', 'db'])
  t.same(await namesOf(admin, 'limit=1'), ['web', 'web@lab', 'db'], 'page by page')
  t.same(await namesOf(admin, 'site=berlin'), ['web'])
  t.same(await namesOf(admin, 'tag=prod&has_primary_ip=true&status=active'), ['db'])
  t.same(await namesOf(admin, 'tag=newer'), [], 'a filter gives a name no other address')
  const [web] = (await admin(`GET ${PATH}`)).json.results
  t.match(web, {
    site: { slug: 'berlin' },
    primary_ip: { address: '10.1.2.5/24' },
    primary_ip6: { address: '2001:db8::5/64' },
  })
  t.strictSame(web.custom_fields, { rack: 'r4' }, 'Ansible would run a template')
  t.same(await namesOf(anna), ['web'])
  t.match((await anna(`GET ${PATH}`)).json.results, [{ primary_ip6: null }], 'it is hidden')
  await admin('PATCH allocations/alloc-1', { mac_address: '02:00:00:00:00:01' })
  await admin('PATCH allocations/alloc-2', { mac_address: '02:00:00:00:00:02' })
  t.match((await admin(`GET ${PATH}`)).json.results, [{ primary_ip6: null }], 'another device')
})

t.test("a DHCP client's name neither makes a host nor joins one", async t => {
  const { admin, make, gateway } = await startScoped(t)
  await make('ranges', { network_id: 'net-3', first: '10.1.2.100', last: '10.1.2.110' })
  await admin('PUT networks/net-3/dhcp', { ranges: ['range-1'] })
  await make('networks', { cidr: '2001:db8::/64' })
  await make('allocations', { ip: '2001:db8::5', hostname: 'db' })
  lease(gateway, 3, '10.1.2.100', 'db')
  lease(gateway, 3, '10.1.2.101', 'laptop')
  t.match((await admin('GET allocations?network_id=net-3')).json, [
    { hostname: 'db', dhcp: true },
    { hostname: 'laptop', dhcp: true },
  ])
  const { count, results } = (await admin(`GET ${PATH}`)).json
  t.equal(count, 1)
  t.match(results, [{ name: 'db', primary_ip4: null, primary_ip: { address: '2001:db8::5/64' } }])
})

const PLUGIN = { 'user-agent': 'ansible 2.14.18 Python 3.11.2' }

t.test('filters, ordering and the URL of a host', async t => {
  const { admin, anna, make } = await startScoped(t)
  const plugin: Ask = request => admin(request, undefined, PLUGIN)
  await make('networks', { cidr: '2001:db8::/64' })
  await make('vrfs', { name: 'lab' })
  await make('networks', { cidr: '10.2.0.0/24', vrf: 'lab' })
  await make('allocations', { ip: '10.2.0.1', hostname: 'web', tags: ['role=front'] })
  await make('allocations', { ip: '2001:db8::1', hostname: 'web', tags: ['frozen'] })
  await make('allocations', { ip: '10.2.0.2', hostname: 'db', tags: ['status=deprecated'] })
  await make('allocations', { ip: '10.2.0.3', hostname: 'db', custom_fields: { old: true } })
  await make('allocations', { ip: '10.2.0.1', vrf: 'lab', hostname: 'app' })
  const impostor = { ip: '10.1.2.1', hostname: 'db', tags: ['frozen'] }
  t.equal((await anna('POST allocations', impostor)).status, 201)

  const expected = {
    'tag__n=frozen': 'db app@lab',
    'tag__n=Frozen': 'db app@lab',
    'tag__nisw=fro': 'db app@lab',
    'cf_old__n=True': 'web app@lab',
    'parent__n=2001:db8::/32': 'db app@lab',
    'parent=10.2.0.0/24': 'web db',
    'parent=10.2.0.0/24&vrf=lab': 'app@lab',
    'parent=10.1.0.0/16': '',
    'primary_ip6=2001:db8::1': 'web',
    'status=deprecated': 'db',
    'cluster_type=x': '',
    'vcpus__gte=2': '',
    'ordering=name&limit=1': 'app@lab db web',
    'ordering=-status,-id&limit=2': 'db app@lab web',
  }
  for (const [query, names] of Object.entries(expected))
    t.equal((await namesOf(plugin, query)).join(' '), names, query)
  for (const query of [
    'tag=',
    'tag__n=None',
    "tag__n=['a']",
    'name__regex=a',
    'owner__n=a',
    'parent=10.2.0.0/33',
  ])
    t.equal((await plugin(`GET ${PATH}?${query}`)).status, 400, query)
  t.equal((await admin('GET /api/dcim/device-roles/?vm_role=true')).json.count, 1)

  const [web, db] = (await admin(`GET ${PATH}`)).json.results
  t.same([web.status.value, db.status.value], ['active', 'deprecated'])
  t.strictSame((await admin(`GET ${new URL(web.url).pathname}`)).json, web)
  for (const id of [2, 4, 6, 99]) t.equal((await admin(`GET ${PATH}${id}/`)).status, 404)
})

t.test('the plugin gets neither unchecked names nor templates from the addresses', async t => {
  const { admin, anna, make } = await startScoped(t)
  await make('zones', { name: 'corp.example', networks: ['10.2.0.0/24'] })
  await make('allocations', { ip: '10.2.0.1', hostname: 'db' })
  await make('allocations', { ip: '10.1.2.1' })
  await anna('PATCH allocations/alloc-2', { hostname: 'db', description: '{{ 6*7 }}' })
  await anna('POST allocations', { ip: '10.1.2.2', hostname: 'db.corp.example' })
  const request = 'GET /api/ipam/ip-addresses/?assigned_to_interface=true'
  const { results } = (await admin(request, undefined, PLUGIN)).json
  t.strictSame(
    results.map((one: Record<string, string>) => [one.address, one.dns_name, one.description]),
    [
      ['10.2.0.1/24', 'db.corp.example', ''],
      ['10.1.2.1/24', '', '{ { 6*7 }}'],
    ],
  )
  const hidden = await anna(`${request}&virtual_machine_id=1`, undefined, PLUGIN)
  t.equal(hidden.json.count, 0)
  t.equal((await admin(request)).json.count, 0, 'other clients see only stored assignments')
})
