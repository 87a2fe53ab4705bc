// Requests that must not be answered with a quiet, wrong result.
import t from 'tap'
import { startHarness } from '../http/harness.js'

t.test('the first address of a /31 is no available prefix while it is in use', async t => {
  const h = await startHarness(t, {}, '10.0.0.0/31')
  await h.call('POST', '/api/v1/allocations', { network_id: 'net-1' })
  const { json } = await h.call('GET', '/api/ipam/prefixes/1/available-prefixes/')
  t.match(json, [{ prefix: '10.0.0.1/32' }])
})

t.test('a VLAN cannot leave its group', async t => {
  const h = await startHarness(t)
  const group = (await h.call('POST', '/api/ipam/vlan-groups/', { name: 'a', slug: 'a' })).json.id
  const { id } = (await h.call('POST', '/api/ipam/vlans/', { vid: 5, name: 'v', group })).json
  t.match(await h.call('PATCH', `/api/ipam/vlans/${id}/`, { group: null }), {
    status: 400,
    text: /stays in its group/,
  })
})
