// A member can neither take over another team's host name nor write Ansible's settings.
import { t } from '../../support/tap.js'
import { type Ask, inDefault, listed, startScoped } from '../access/scoped.js'
import { lease } from '../dhcp/dhcp-leases.js'

const HOSTS = '/api/virtualization/virtual-machines/'
const NAME_REFUSED = { status: 400, text: /a host that you may not edit/ }
const SETTING_REFUSED = { status: 400, text: /is an Ansible setting/ }

type Address = { address: string } | null

async function inventory(ask: Ask, query = ''): Promise<string[]> {
  const { json } = await ask(`GET ${HOSTS}?${query}`)
  return json.results.map((host: { name: string; primary_ip4: Address; primary_ip6: Address }) =>
    [host.name, host.primary_ip4?.address, host.primary_ip6?.address].filter(Boolean).join(' '),
  )
}

async function targetNames(ask: Ask, query = ''): Promise<string[]> {
  const { json } = await ask(`GET /api/plugins/prometheus-sd/ip-addresses/?${query}`)
  return json.map(
    ({ labels }: { labels: Record<string, string> }) => labels.__meta_netbox_full_name,
  )
}

for (const hasZone of [true, false])
  t.test(`a member's address does not represent another's host, zone: ${hasZone}`, async t => {
    const { admin, anna, make, grant } = await startScoped(t)
    const hostname = 'db.corp.example'
    await make('networks', { cidr: '2001:db8::/64' })
    await make('networks', { cidr: '2001:db8:1::/64' })
    grant(inDefault('2001:db8::/64'))
    if (hasZone) await make('zones', { name: 'corp.example', networks: ['10.2.0.0/24'] })
    await anna('POST allocations', { ip: '10.1.2.1', tags: ['hers'] })
    await make('allocations', { ip: '10.2.0.1', hostname, tags: ['prod'] })
    await anna('PATCH allocations/alloc-1', { hostname })
    await anna('POST allocations', { ip: '2001:db8::1', hostname })

    for (const query of ['', 'tag=prod'])
      t.same(await inventory(admin, query), [`${hostname} 10.2.0.1/24`])
    t.equal((await inventory(anna)).length, hasZone ? 0 : 1, 'only a published name is public')
    t.same(await targetNames(admin), ['10.1.2.1', hostname, '2001:db8::1'])
    t.same(await targetNames(admin, 'tag=hers'), ['10.1.2.1'])
    t.same(await listed(admin, 'allocations/alloc-2/other-family', 'ip'), [])

    await make('allocations', { ip: '2001:db8:1::1', hostname })
    t.same(await inventory(admin), [`${hostname} 10.2.0.1/24 2001:db8:1::1/64`])
    t.same(await listed(admin, 'allocations/alloc-2/other-family', 'ip'), ['2001:db8:1::1'])
  })

t.test('outside zones, an older address cannot be given the name of a hidden host', async t => {
  const { admin, anna, make, grant, office, asking, gateway } = await startScoped(t, 'allocate')
  await office.addUser('ben', 'member')
  grant(inDefault('10.2.0.0/24'), 'allocate', 'ben')
  const ben = asking(await office.token('ben'))
  await anna('POST allocations', { ip: '10.1.2.1' })
  await make('allocations', { ip: '10.1.2.2', hostname: 'web' })
  await ben('POST allocations', { ip: '10.2.0.1', hostname: 'db' })
  for (const id of ['alloc-1', 'alloc-2'])
    t.match(await anna(`PATCH allocations/${id}`, { hostname: 'DB' }), NAME_REFUSED)
  t.match(await anna('POST allocations', { ip: '10.1.2.3', hostname: 'db' }), { status: 201 })
  t.match(await anna('PATCH allocations/alloc-1', { hostname: 'web' }), { status: 200 })

  const range = await make('ranges', {
    network_id: 'net-3',
    first: '10.1.2.100',
    last: '10.1.2.110',
  })
  await admin('PUT networks/net-3/dhcp', { ranges: [range.id] })
  lease(gateway, 3, '10.1.2.100', 'db')
  const leaseId = (await listed(admin, 'allocations?network_id=net-3', 'id')).at(-1)
  t.match(await anna(`POST allocations/${leaseId}/renew`, { ttl_hours: 1 }), NAME_REFUSED)
  t.same(await inventory(admin), ['web 10.1.2.1/24', 'db 10.2.0.1/24'])
  t.same(await targetNames(admin), ['web', 'web', '10.1.2.3', '10.1.2.100', 'db'])

  await make('zones', { name: 'lab.example', networks: ['10.1.2.0/24'] })
  const { id } = await make('allocations', { ip: '10.1.2.9', hostname: 'db' })
  t.match(
    await anna(`POST allocations/${id}/move`, { ip: '10.1.9.9' }),
    NAME_REFUSED,
    'leaves its zone',
  )
  t.ok((await anna(`POST allocations/${id}/move`, { ip: '10.1.2.10' })).status < 300)
})

t.test('a member sets an Ansible setting only if it is defined', async t => {
  const { admin, anna, make } = await startScoped(t, 'manage')
  const stored = { ansible_user: 'deploy' }
  const custom_fields = { ansible_user: 'root' }
  const address = { network_id: 'net-3', ip: '10.1.2.9', custom_fields }
  await make('allocations', { ip: '10.1.2.1', hostname: 'web', custom_fields: stored })
  const reserved = await anna('POST reservations', { cidr: '10.1.2.2/32' })
  const writes: [string, unknown][] = [
    ['POST allocations', address],
    ['PATCH allocations/alloc-1', { custom_fields }],
    ['POST allocations/bulk', { steps: [{ allocate: address }] }],
    ['POST transactions', { steps: [{ allocate: address }] }],
    ['POST reservations', { cidr: '10.1.2.9/32', custom_fields }],
    [`PATCH reservations/${reserved.json.id}`, { custom_fields }],
    ['POST /api/ipam/ip-addresses/', [{ address: '10.1.2.9/24', custom_fields }]],
    ['PATCH /api/ipam/ip-addresses/1/', { custom_fields }],
    ['POST /api/ipam/prefixes/3/available-ips/', { custom_fields }],
  ]
  for (const [request, body] of writes) t.match(await anna(request, body), SETTING_REFUSED, request)

  const edit = { description: '{{{ 6*7 }} {% x %}', custom_fields: stored }
  t.match(await anna('PATCH allocations/alloc-1', edit), { status: 200 }, 'an unchanged value')
  t.match((await admin(`GET ${HOSTS}`)).json.results, [
    { description: '{ { { 6*7 }} { % x %}', custom_fields: stored },
  ])
  const removed = await admin('PATCH allocations/alloc-1', {
    custom_fields: { ansible_user: null },
  })
  t.match(await anna(`POST changes/${removed.json.revision}/undo`, {}), {
    text: SETTING_REFUSED.text,
  })

  await make('reservations', { cidr: '10.1.2.3/32', custom_fields })
  const copy = () =>
    anna('POST networks/copy', { pairs: [{ from: '10.1.2.0/24', to: '10.1.3.0/24' }] })
  t.match((await copy()).json, { summary: { refused: 1 } }, 'a copy is an import')

  const definition = { entity_type: 'ip', field_name: 'ansible_user', field_type: 'text' }
  t.match(await anna('POST /api/custom-fields', definition), { status: 403 })
  const field = await make('/api/custom-fields', definition)
  t.match(await anna('POST allocations', address), { status: 201 })
  const preview = await copy()
  t.match(preview.json, { summary: { refused: 0 } })
  await admin(`DELETE /api/custom-fields/${field.id}`)
  t.match(await anna(`POST imports/${preview.json.id}/apply`, {}), SETTING_REFUSED)
  t.match(
    await admin(`POST imports/${preview.json.id}/apply`, {}),
    SETTING_REFUSED,
    'her rights count',
  )
})
