// Edge cases in which the NetBox-compatible API could silently return a wrong result.

import { startHarness } from '../http/harness.js'
import { t } from '../support/tap.js'

t.test('an allocated address of a /31 is not listed as an available prefix', async t => {
  const server = await startHarness(t, {}, '10.0.0.0/31')
  await server.call('POST', '/api/v1/allocations', { network_id: 'net-1' })
  const { json } = await server.call('GET', '/api/ipam/prefixes/1/available-prefixes/')
  t.match(json, [{ prefix: '10.0.0.1/32' }])
})

t.test('a VLAN cannot leave its group', async t => {
  const server = await startHarness(t)
  const group = (await server.call('POST', '/api/ipam/vlan-groups/', { name: 'a', slug: 'a' })).json
    .id
  const { id } = (await server.call('POST', '/api/ipam/vlans/', { vid: 5, name: 'v', group })).json
  t.match(await server.call('PATCH', `/api/ipam/vlans/${id}/`, { group: null }), {
    status: 400,
    text: /stays in its group/,
  })
})
