// Tenant, site, role, status and the gateway's name as fields of a network on /api/v1.
import type { Test } from 'tap'
import { t } from '../../support/tap.js'
import { startNetBox } from '../netbox/netbox.js'

async function start(t: Test, fields: object) {
  const netbox = await startNetBox(t)
  const call = netbox.callNativeApi.bind(netbox)
  await netbox.create('tenancy/tenants/', { name: 'Acme Ltd.', slug: 'acme' })
  const { json: created } = await call('POST', 'networks', { cidr: '10.0.0.0/24', ...fields })
  const path = `networks/${created.id}`
  const patch = async (body: object) => (await call('PATCH', path, body)).json
  const hosts = async () =>
    (await call('GET', `allocations?network_id=${created.id}`)).json.map(
      ({ ip, hostname }: { ip: string; hostname: string }) => `${ip} ${hostname}`,
    )
  return { netbox, call, created, path, patch, hosts }
}

t.test("labels are the values of NetBox's API, and filter the list", async t => {
  const given = { tenant: 'Acme Ltd.', site: 'New York', role: 'lan', status: 'reserved' }
  const { netbox, call, created, patch } = await start(t, given)
  t.match(created, { tenant: 'acme', site: 'new-york', role: 'lan', status: 'reserved' })
  t.match((await netbox.callNetBoxApi('GET', 'ipam/prefixes/1/')).json, {
    tenant: { slug: 'acme', name: 'Acme Ltd.' },
    site: { slug: 'new-york' },
    role: { slug: 'lan' },
    status: { value: 'reserved' },
  })
  await call('POST', 'networks', { cidr: '10.0.1.0/24', site: 'new-york' })
  const listed = async (query: string) =>
    (await call('GET', `networks?${query}`)).json.map(({ id }: { id: string }) => id)
  t.same(await listed('site=new-york'), ['net-1', 'net-2'])
  t.same(await listed('site=new-york&status=active&limit=1'), ['net-2'])
  t.same(await listed('tenant=acme&cidr=10.0.1.0/24'), [])
  t.same((await call('GET', 'networks/labels')).json.site, [{ slug: 'new-york', name: 'New York' }])
  t.match(await patch({ status: 'gone' }), { code: 400, field: 'status' })
  t.same((await patch({ status: 'active', role: null })).tags, ['tenant=acme', 'site=New York'])
})

t.test('of a field and its tag, the one that was changed counts', async t => {
  const { call, path, patch } = await start(t, { site: 'New York', tags: ['a'] })
  const read = async () => (await call('GET', path)).json
  const first = await read()
  t.same(await patch(first), first)
  t.same((await patch({ ...first, site: 'rome' })).tags, ['a', 'site=rome'])
  t.equal((await patch({ ...(await read()), tags: ['site=oslo'] })).site, 'oslo')
  t.same((await patch({ site: 'oslo', tags: ['b'] })).tags, ['b', 'site=oslo'])
  t.match(await patch({ site: 'bern', tags: ['site=rome'] }), { code: 400, field: 'site' })
  t.same((await patch({ tags: ['c'] })).tags, ['c', 'site=oslo'], 'tags alone keep the labels')
  t.same((await patch({ site: 'oslo', tags: ['c', 'site='] })).tags, ['c'])
})

t.test("the gateway's name is created, changed, moved and released", async t => {
  const fields = { gateway: '10.0.0.1', gateway_name: 'rtr', hold_hours: 1 }
  const { call, created, patch, hosts } = await start(t, fields)
  t.equal(created.gateway_name, 'rtr')
  t.equal(created.adopted_allocations, undefined)
  t.equal((await patch({ gateway_name: 'core' })).gateway_name, 'core')
  await patch({ gateway: '10.0.0.254', gateway_name: 'core' })
  t.same(await hosts(), ['10.0.0.1 null', '10.0.0.254 core'], 'only the name moves')
  await call('DELETE', 'allocations/alloc-1')
  await patch({ gateway_name: null })
  t.same(await hosts(), [])
  await patch({ gateway_name: 'again' })
  t.same(await hosts(), ['10.0.0.254 again'], 'in spite of the hold')

  await call('PATCH', 'allocations/alloc-2', { mac_address: '02:00:00:00:00:01' })
  await patch({ gateway_name: null })
  t.same(await hosts(), ['10.0.0.254 null'], 'its MAC is kept')
})

for (const body of [
  { gateway: null },
  { gateway: null, gateway_name: 'rtr' },
  { gateway: null, gateway_name: null },
  { gateway: '10.0.0.254', gateway_name: null },
])
  t.test(`a named router stays as a host after ${JSON.stringify(body)}`, async t => {
    const { patch, hosts } = await start(t, { gateway: '10.0.0.1', gateway_name: 'rtr' })
    t.equal((await patch(body)).gateway, body.gateway)
    t.same(await hosts(), ['10.0.0.1 rtr'])
  })

t.test('a former gateway is listed as such, and an undo makes it the gateway again', async t => {
  const { call, path, patch } = await start(t, { gateway: '10.0.0.1' })
  const { revision } = await patch({ gateway: '10.0.0.254' })
  const reservations = async () => (await call('GET', 'reservations')).json
  t.match(await reservations(), [{ ip: '10.0.0.1', kept: true, former_gateway: true }])
  t.equal((await call('POST', `changes/${revision}/undo`)).status, 200)
  t.equal((await call('GET', path)).json.gateway, '10.0.0.1')
  t.same(await reservations(), [])
})

t.test('a refused name changes nothing', async t => {
  const { call, created, path, patch } = await start(t, {})
  await call('POST', 'allocations', { ip: '10.0.0.5', hostname: 'web' })
  t.match(await patch({ gateway_name: 'rtr' }), { code: 400, field: 'gateway_name' })
  t.match(await patch({ gateway: '10.0.0.5', gateway_name: 'rtr' }), { error: /already named web/ })
  t.same((await call('GET', path)).json, created)
  const linkLocal = { cidr: '2001:db8::/64', gateway: 'fe80::1', gateway_name: 'rtr' }
  t.match((await call('POST', 'networks', linkLocal)).json, { code: 409, error: /fe80::1/ })
  t.equal((await call('GET', 'networks')).json.length, 1)
})
