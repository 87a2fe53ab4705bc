// The named hosts, as Ansible's inventory reads them.
import { t } from '../support/tap.js'
import { lease } from './dhcp-leases.js'
import { type Ask, startScoped } from './scoped.js'

const PATH = '/api/virtualization/virtual-machines/'

async function namesOf(ask: Ask, query = ''): Promise<string[]> {
  const names: string[] = []
  for (let path: string | null = `${PATH}?${query}`; path !== null; ) {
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
