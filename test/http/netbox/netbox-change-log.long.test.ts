// NetBox's change log at /api/core/object-changes/.
import { allocate } from '../../ledger/world.js'
import { t } from '../../support/tap.js'
import { AccessWorld } from '../access/access-world.js'
import type { Reply } from '../harness.js'
import { type NetBoxHarness, startNetBox } from './netbox.js'

const LOG = 'core/object-changes/'
type Entry = Reply['json']

const summaryOf = ({ action, changed_object_type: type, object_repr: text }: Entry) =>
  `${action.value} ${type} ${text}`

async function read(netbox: NetBoxHarness, query = ''): Promise<Entry> {
  // NetBox's MCP server sends these headers with every request.
  const headers = { 'content-type': 'application/json', accept: 'application/json' }
  return (await netbox.callNetBoxApi('GET', `${LOG}?${query}`, undefined, headers)).json
}

const summaries = async (netbox: NetBoxHarness, query = '') =>
  (await read(netbox, query)).results.map(summaryOf)

const named = (name: string) => ({ name, slug: name.toLowerCase() })

t.test('each object appears with the type, id and name under which it is served', async t => {
  const netbox = await startNetBox(t)
  const objects = [
    ['extras/tags', 'extras.tag', named('Blue')],
    ['tenancy/tenants', 'tenancy.tenant', named('Acme')],
    ['dcim/sites', 'dcim.site', named('Berlin')],
    ['ipam/roles', 'ipam.role', named('Servers')],
    ['ipam/rirs', 'ipam.rir', named('Private')],
    ['ipam/vrfs', 'ipam.vrf', { name: 'red', rd: '65000:1' }],
    ['ipam/aggregates', 'ipam.aggregate', { prefix: '172.16.0.0/12', rir: { slug: 'private' } }],
    ['ipam/prefixes', 'ipam.prefix', { prefix: '10.0.0.0/24' }],
    ['ipam/ip-addresses', 'ipam.ipaddress', { address: '10.0.0.5/24' }],
    ['ipam/ip-addresses', 'ipam.ipaddress', { address: '192.0.2.5/32' }],
    [
      'ipam/ip-ranges',
      'ipam.iprange',
      { start_address: '10.0.0.10/24', end_address: '10.0.0.19/24' },
    ],
    ['ipam/vlan-groups', 'ipam.vlangroup', named('Campus')],
    ['ipam/vlans', 'ipam.vlan', { vid: 30, name: 'web' }],
    ['ipam/asn-ranges', 'ipam.asnrange', { ...named('Own'), start: 64600, end: 64609 }],
    ['ipam/asns', 'ipam.asn', { asn: 65001 }],
    ['ipam/route-targets', 'ipam.routetarget', { name: '65000:7' }],
  ] as const
  const created = []
  for (const [path, type, body] of objects) {
    const { id, url, display } = await netbox.create(`${path}/`, body)
    const [entry] = (await read(netbox, `changed_object_type=${type}&changed_object_id=${id}`))
      .results
    t.equal(summaryOf(entry), `create ${type} ${display}`)
    t.match(entry, {
      changed_object: { id, url },
      prechange_data: null,
      user: { username: 'manager' },
    })
    t.same((await netbox.callNetBoxApi('GET', `${LOG}${entry.id}/`)).json, entry)
    created.unshift({ path: `${path}/${id}/`, text: `${type} ${display}` })
  }
  t.same(
    await summaries(netbox),
    created.map(({ text }) => `create ${text}`),
    'and nothing else',
  )

  for (const { path, text } of created) {
    t.equal((await netbox.callNetBoxApi('DELETE', path)).status, 204, path)
    const [entry] = (await read(netbox, 'limit=1')).results
    t.equal(summaryOf(entry), `delete ${text}`)
    t.same([entry.changed_object, entry.postchange_data], [null, null])
  }
})

t.test('a run is an IP range, and the VLANs of a deleted group stay VLANs', async t => {
  const netbox = await startNetBox(t)
  await netbox.create('ipam/prefixes/', { prefix: '10.0.0.0/24' })
  const range = { start_address: '10.0.0.10/24', end_address: '10.0.0.19/24', mark_populated: true }
  const run = await netbox.create('ipam/ip-ranges/', range)
  t.equal((await netbox.callNativeApi('GET', `allocations/alloc-${run.id}`)).status, 200)
  const group = await netbox.create('ipam/vlan-groups/', named('Campus'))
  await netbox.create('ipam/vlans/', { vid: 30, name: 'web', group: group.id })
  await netbox.callNetBoxApi('DELETE', `ipam/vlan-groups/${group.id}/`)
  // Only this first search builds the index, so the group is already gone when its VLAN is indexed.
  t.match(await summaries(netbox, 'changed_object_type=ipam.vlan&action=create'), [
    'create ipam.vlan web (30)',
  ])
  t.match((await read(netbox, 'changed_object_type=ipam.iprange')).results, [
    {
      changed_object_id: run.id,
      object_repr: run.display,
      postchange_data: { end_address: '10.0.0.19/24' },
    },
  ])
})

t.test("the filters that NetBox's MCP server documents", async t => {
  const netbox = await startNetBox(t)
  await netbox.create('ipam/prefixes/', { prefix: '10.0.0.0/24' })
  const { id } = await netbox.create('ipam/ip-addresses/', {
    address: '10.0.0.5/24',
    dns_name: 'gw-1',
  })
  await netbox.callNetBoxApi('PATCH', `ipam/ip-addresses/${id}/`, { dns_name: 'gw-2' })
  await netbox.callNetBoxApi('DELETE', `ipam/ip-addresses/${id}/`)
  const [last, update, , first] = (await read(netbox)).results
  t.match(update, {
    prechange_data: { dns_name: 'gw-1' },
    postchange_data: { dns_name: 'gw-2', status: 'active' },
  })
  const counts = {
    [`user_id=${last.user.id}`]: 4,
    'user_id=999': 0,
    'user=manager': 4,
    'user=nobody': 0,
    [`user=admin&user_id=${last.user.id}`]: 0,
    'user=nobody&user=manager': 4,
    'user_name__ic=MAN': 4,
    'changed_object_id=999': 0,
    'object_repr=10.0.0.5%2F24': 3,
    'q=GW-1': 2,
    'action=created': 2,
    'action=update&action=delete': 2,
    'action__n=create': 2,
    'action=delete&time_after=2023-01-01T00%3A00%3A00Z': 1,
    'time_before=2023-01-01': 0,
    [`time_after=${first.time}&time_before=${last.time}`]: 4,
    [`request_id=${update.request_id}`]: 1,
    'request_id=00000000-0000-8000-8000-ffffffffffff&time_after=2023-01-01': 0,
    [`id=${update.id}`]: 1,
    [`id__gt=${first.id}&id__lt=${last.id}`]: 2,
    'ordering=-time': 4,
  }
  for (const [query, count] of Object.entries(counts)) {
    const page = await read(netbox, query)
    t.same([page.count, page.results?.length], [count, count], query)
  }
  t.same((await read(netbox, 'fields=id&limit=1')).results, [{ id: last.id }])

  const refused = `typo=1 typo= changed_object_type_id=21 changed_object_type=dcim.device action=moved user_id=x
    changed_object_id=-1 time_after=yesterday request_id=1 id__gt=x ordering=time start=0`
  for (const query of refused.split(/\s+/)) {
    const { status, json } = await netbox.callNetBoxApi('GET', `${LOG}?${query}`)
    t.same([status, Object.keys(json)], [400, [query.split('=')[0]]], query)
  }
  for (const entryId of ['x', '1', '9007199254740991', '99999999999999999999'])
    t.equal((await netbox.callNetBoxApi('GET', `${LOG}${entryId}/`)).status, 404, entryId)
  t.equal((await netbox.callNetBoxApi('DELETE', `${LOG}${last.id}/`)).status, 405)
  t.same((await netbox.callNetBoxApi('GET', 'core/')).json, {
    'object-changes': `${netbox.url}/api/${LOG}`,
  })
})

t.test('pages neither repeat nor miss an entry while the log grows', async t => {
  const netbox = await startNetBox(t)
  const prefix = await netbox.create('ipam/prefixes/', { prefix: '10.0.0.0/24' })
  const addHosts = (count: number) =>
    netbox.create(`ipam/prefixes/${prefix.id}/available-ips/`, Array(count).fill({}))
  await addHosts(7)
  for (const filter of ['action=create', 'q=10.0']) {
    const all = await summaries(netbox, filter)
    t.same(await summaries(netbox, `${filter}&offset=2&limit=3`), all.slice(2, 5))
    const walked = []
    for (let query: string | undefined = `${filter}&limit=3`; query !== undefined;) {
      const page = await read(netbox, query)
      t.equal(page.count, all.length)
      walked.push(...page.results.map(summaryOf))
      await addHosts(1)
      query = page.next?.split('?')[1]
    }
    t.same(walked, all, filter)
  }
})

t.test(
  'a long log has a minimum count, and refuses a text search that it cannot finish',
  async t => {
    const netbox = await startNetBox(t)
    const network = (await netbox.callNativeApi('POST', 'networks', { cidr: '10.0.0.0/16' })).json
    // These bypass HTTP, which would present and validate every address.
    const steps = Array(400).fill(allocate(Number(network.id.replace('net-', ''))))
    for (let batch = 0; batch < 51; batch += 1)
      t.ok(netbox.office.harness.gateway.apply({ type: 'bulk', steps }).ok)
    for (const query of ['limit=2', 'limit=2&q=10.0'])
      t.match(await read(netbox, query), { count_is_minimum: true, results: { length: 2 } }, query)
    t.match(await read(netbox, 'q=absent'), { detail: /Narrow the search/ })
    t.match(await read(netbox, 'q=absent&changed_object_type=ipam.prefix'), { count: 0 })
  },
)

t.test('callers see what the history shows them elsewhere, and nothing about accounts', async t => {
  const world = await AccessWorld.open(t, ['blue', 'red'])
  await world.make('tenant', ['POST /api/tenancy/tenants/', named('Acme')])
  const get = (token: string, path: string) => world.send(token, [`GET /api/${path}`])
  const entries = async (token: string): Promise<Entry[]> =>
    (await get(token, `${LOG}?limit=0`)).json.results
  const admin = await world.office.token('admin')
  const all = await entries(admin)
  const isTenant = (entry: Entry) => entry.changed_object_type === 'tenancy.tenant'
  t.ok(all.some(isTenant))
  for (const token of [
    await world.office.token('reader'),
    await world.narrowedToken('blue', 'view'),
  ]) {
    const seen = new Set((await entries(token)).map(({ id }) => id))
    const history = (await get(token, 'v1/changes?size=1000')).json.data.map(({ id }: Entry) => id)
    t.ok(seen.size > 0 && seen.size < all.length)
    t.same(
      [...seen].filter(id => !history.includes(id)),
      [],
    )
    for (const { id } of all)
      t.equal((await get(token, `${LOG}${id}/`)).status, seen.has(id) ? 200 : 404)
  }
  const [account] = (await get(admin, 'audit-logs?entity_type=user')).json.data
  t.equal((await get(admin, `${LOG}${account.id}/`)).status, 404)
})

t.test('the log needs a token unless the core API is open', async t => {
  for (const [auth, status] of [
    ['required', 403],
    ['open', 200],
  ] as const) {
    const { office } = await startNetBox(t, { auth })
    t.equal((await office.harness.call('GET', `/api/${LOG}`)).status, status)
  }
})
