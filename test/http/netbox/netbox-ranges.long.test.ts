// IP ranges in the NetBox API. netbox-range-addresses.long.test.ts covers the addresses inside them.
import { t } from '../../support/tap.js'
import { startNetBox } from './netbox.js'

const RANGES = 'ipam/ip-ranges/'

t.test('a range takes its addresses, and no other may overlap it', async t => {
  const netbox = await startNetBox(t)
  const { id: vrf } = await netbox.create('ipam/vrfs/', { name: 'Mgmt' })
  const prefix = await netbox.create('ipam/prefixes/', { prefix: '10.20.0.0/24', vrf })
  const body = { start_address: '10.20.0.1/24', end_address: '10.20.0.99/24', vrf }
  const range = await netbox.create(RANGES, { ...body, mark_populated: true, status: 'reserved' })
  t.match(range, {
    ...{ display: '10.20.0.1-99/24', size: 99, mark_populated: true, mark_utilized: false },
    ...{ start_address: '10.20.0.1/24', end_address: '10.20.0.99/24', vrf: { id: vrf } },
    status: { value: 'reserved' },
  })
  const nextFree = await netbox.create(`ipam/prefixes/${prefix.id}/available-ips/`, {})
  t.equal(nextFree.address, '10.20.0.100/24')

  const overlap = { start_address: '10.20.0.90/24', end_address: '10.20.0.95/24', vrf }
  t.match(await netbox.callNetBoxApi('POST', RANGES, overlap), {
    status: 400,
    json: { __all__: ['Defined addresses overlap with range 10.20.0.1-99/24 in VRF Mgmt'] },
  })
  const endBeforeStart = { ...overlap, end_address: '10.20.0.89/24' }
  t.match(await netbox.callNetBoxApi('POST', RANGES, endBeforeStart), {
    status: 400,
    json: { end_address: [String] },
  })

  const path = `${RANGES}${range.id}/`
  const replacement = { ...body, status: 'active', description: 'DHCP', mark_populated: false }
  t.match(await netbox.callNetBoxApi('PUT', path, replacement), {
    status: 200,
    json: { description: 'DHCP', status: { value: 'active' }, mark_populated: false },
  })

  const countMatches = async (query: string) =>
    (await netbox.callNetBoxApi('GET', `${RANGES}?${query}`)).json.count
  t.equal(await countMatches('contains=10.20.0.50'), 1)
  t.equal(await countMatches('contains=10.20.0.100'), 0)
  t.equal(await countMatches('start_address=10.20.0.1'), 1)
  t.equal(await countMatches(`parent=10.20.0.0/16&vrf_id=${vrf}&status=active`), 1)
  t.equal(await countMatches('vrf_id=null'), 0)
  t.equal((await netbox.callNetBoxApi('GET', 'ipam/ip-addresses/')).json.count, 1)
  t.equal((await netbox.callNetBoxApi('DELETE', path)).status, 204)
  t.equal((await netbox.callNetBoxApi('GET', path)).status, 404)
})

t.test(
  'a range can be created without a VRF and get it in an update, as Terraform does',
  async t => {
    const netbox = await startNetBox(t)
    const [a, b] = await netbox.create('ipam/vrfs/', [{ name: 'a', rd: '1:1' }, { name: 'b' }])
    await netbox.create('ipam/prefixes/', { prefix: '10.20.0.0/24', vrf: { rd: '1:1' } })
    const body = { start_address: '10.20.0.1/24', end_address: '10.20.0.9/24', vrf: null }
    const { id } = await netbox.create(RANGES, body)
    t.match(await netbox.callNetBoxApi('PUT', `${RANGES}${id}/`, { ...body, vrf: a.id }), {
      status: 200,
      json: { vrf: { id: a.id } },
    })
    await netbox.create('ipam/prefixes/', { prefix: '10.20.0.0/24', vrf: b.id })
    t.match(await netbox.callNetBoxApi('POST', RANGES, body), {
      status: 400,
      json: { vrf: [/^Several/] },
    })
  },
)
