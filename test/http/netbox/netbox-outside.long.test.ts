// Addresses and ranges without a prefix in the NetBox API, and NAT between addresses.
import { t } from '../../support/tap.js'
import { startNetBox } from './netbox.js'

const RANGES = 'ipam/ip-ranges/'
const ADDRESSES = 'ipam/ip-addresses/'

t.test('addresses without a prefix are listed in order with the others', async t => {
  const netbox = await startNetBox(t)
  const { id: vrf } = await netbox.create('ipam/vrfs/', { name: 'lab' })
  await netbox.create('ipam/prefixes/', [{ prefix: '10.5.1.0/24' }, { prefix: 'fd05::/64' }])
  const inOrder = [
    '10.5.0.0/24',
    '10.5.1.7/24',
    '10.5.2.1/32',
    'fd04::/64',
    'fd05::1/64',
    'fd06::1/48',
  ]
  await netbox.create(ADDRESSES, inOrder.map(address => ({ address })).reverse())
  await netbox.create(ADDRESSES, { address: '10.5.0.0/31', vrf, dns_name: 'lab-1' })
  const all = [...inOrder, '10.5.0.0/31']
  const cases: readonly (readonly [query: string, addresses: string[], count?: number])[] = [
    ['', all],
    ...all.map(
      (address, offset) => [`limit=1&offset=${offset}`, [address], 7] as [string, string[], number],
    ),
    ['limit=2&offset=3', all.slice(3, 5), 7],
    ['parent=10.5.0.0/16&vrf_id=null', inOrder.slice(0, 3)],
    ['parent=10.5.2.0/24', ['10.5.2.1/32']],
    ['address=10.5.0.0/24', ['10.5.0.0/24']],
    ['mask_length=48', ['fd06::1/48']],
    ['dns_name=lab-1', ['10.5.0.0/31']],
    ['q=fd06::1', ['fd06::1/48']],
  ]
  for (const [query, addresses, count = addresses.length] of cases) {
    const { json } = await netbox.callNetBoxApi('GET', `${ADDRESSES}?${query}`)
    const found = json.results.map(({ address }: { address: string }) => address)
    t.same([found, json.count], [addresses, count], query)
  }
  t.equal((await netbox.callNetBoxApi('GET', 'ipam/prefixes/')).json.count, 2)
})

t.test('an address without a prefix can be edited and deleted, but not repeated', async t => {
  const netbox = await startNetBox(t)
  const { id } = await netbox.create(ADDRESSES, { address: '10.5.0.9/24' })
  t.match(await netbox.callNetBoxApi('POST', ADDRESSES, { address: '10.5.0.9/32' }), {
    status: 400,
    json: { address: ['Duplicate IP address found in global table: 10.5.0.9/24'] },
  })
  const change = { address: '10.5.0.9/25', dns_name: 'db' }
  t.match((await netbox.callNetBoxApi('PATCH', `${ADDRESSES}${id}/`, change)).json, change)
  t.equal((await netbox.callNetBoxApi('DELETE', `${ADDRESSES}${id}/`)).status, 204)
  t.equal((await netbox.callNetBoxApi('GET', ADDRESSES)).json.count, 0)
})

t.test('a range without a prefix hands out addresses, and a new prefix adopts both', async t => {
  const netbox = await startNetBox(t)
  const body = { start_address: '10.5.0.1/25', end_address: '10.5.0.9/25' }
  const { id } = await netbox.create(RANGES, body)
  const next = `${RANGES}${id}/available-ips/`
  t.match(await netbox.create(next, {}), { address: '10.5.0.1/25' })
  await netbox.create(ADDRESSES, { address: '10.5.0.10/32' })
  t.match((await netbox.callNetBoxApi('GET', `${RANGES}?contains=10.5.0.5`)).json.results, [body])

  const prefix = await netbox.create('ipam/prefixes/', { prefix: '10.5.0.0/24' })
  t.match((await netbox.callNetBoxApi('GET', RANGES)).json, {
    count: 1,
    results: [{ id, ...body }],
  })
  t.match(await netbox.create(next, {}), { address: '10.5.0.2/25' })
  t.match(await netbox.create(`ipam/prefixes/${prefix.id}/available-ips/`, {}), {
    address: '10.5.0.11/24',
  })
  t.match((await netbox.callNetBoxApi('GET', `${ADDRESSES}?parent=10.5.0.0/24`)).json, {
    count: 4,
    results: ['1/25', '2/25', '10/32', '11/24'].map(end => ({ address: `10.5.0.${end}` })),
  })
})

t.test('a new prefix cannot cut a range, and needs is_pool to adopt its first address', async t => {
  const netbox = await startNetBox(t)
  await netbox.create(ADDRESSES, { address: '10.5.0.0/24' })
  await netbox.create(RANGES, { start_address: '10.5.1.100/24', end_address: '10.5.1.200/24' })
  for (const prefix of ['10.5.0.0/24', '10.5.1.0/25'])
    t.match(await netbox.callNetBoxApi('POST', 'ipam/prefixes/', { prefix }), {
      status: 400,
      json: { detail: new RegExp(`^${prefix} .* NetBox would accept this`) },
    })
  const { id } = await netbox.create('ipam/prefixes/', { prefix: '10.5.0.0/24', is_pool: true })
  t.match(await netbox.create(`ipam/prefixes/${id}/available-ips/`, {}), { address: '10.5.0.1/24' })
})

t.test('an inside address lists its outside addresses, as go-netbox decodes them', async t => {
  const netbox = await startNetBox(t)
  await netbox.create('ipam/prefixes/', { prefix: '10.7.0.0/24' })
  const inside = await netbox.create(ADDRESSES, { address: '10.7.0.1/24' })
  const [first, second, third] = await netbox.create(
    ADDRESSES,
    [2, 3, 4].map(last => ({ address: `10.7.0.${last}/24`, nat_inside: inside.id })),
  )
  const nested = ({ id, url, address }: typeof inside) => ({
    ...{ id, url, display_url: url, display: address, family: 4, address },
  })
  const get = async (path: string) => (await netbox.callNetBoxApi('GET', ADDRESSES + path)).json
  t.strictSame(first.nat_inside, nested(inside))
  t.strictSame((await get(`${inside.id}/`)).nat_outside, [first, second, third].map(nested))
  await netbox.callNetBoxApi('DELETE', `${ADDRESSES}${first.id}/`)
  await netbox.callNetBoxApi('PATCH', `${ADDRESSES}${second.id}/`, { nat_inside: null })
  t.strictSame((await get(`${inside.id}/`)).nat_outside, [nested(third)])
  t.match(await get(`?nat_inside_id=${inside.id}`), { count: 1, results: [{ id: third.id }] })
  t.equal((await get('?assigned=false')).count, 3)
})
