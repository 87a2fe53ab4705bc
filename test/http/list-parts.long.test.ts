// The parameters with which the console reads parts of the tree and of long lists.
import { t } from '../support/tap.js'
import { listed, startScoped } from './access/scoped.js'

t.test('a part of the tree has the selected networks and their ancestors', async t => {
  const { admin, make } = await startScoped(t)
  await make('vrfs', { name: 'lab' })
  const plan = {
    root: '10.0.0.0/8',
    a: '10.1.0.0/16',
    a1: '10.1.1.0/24',
    a2: '10.1.2.0/29',
    b: '10.2.0.0/16',
    b1: '10.2.1.0/24',
    b6: '2001:db8::/64',
  }
  const sites: Record<string, string> = { a: 'oslo', b: 'bern', b6: 'bern' }
  const id: Record<string, string> = {}
  for (const [description, cidr] of Object.entries(plan))
    id[description] = (
      await make('networks', { cidr, description, vrf: 'lab', site: sites[description] })
    ).id
  for (let n = 0; n < 6; n++) await make('allocations', { network_id: id.a2 })
  for (const [query, expected] of [
    ['top=1', 'root b6'],
    ['top=6', 'root a b b6'],
    ['top=7', 'root a a1 a2 b b1 b6'],
    [`top=2&within=${id.b}`, 'root b b1'],
    [`ids=${id.b1},net-999,net-1`, 'root b b1'],
    [`children_of=${id.a}`, 'root a a1 a2'],
    [`beside=${id.b1}`, 'root a a2 b b1 b6'],
    [`site_roots_of=${id.b1}`, 'root b b6'],
    ['contains=10.1.1.128/25', 'root a a1'],
    ['q=10.1.1.7', 'root a a1'],
    ['q=SITE%3Dbern+/24', 'root b b1'],
    [`q=/24&within=${id.a}`, 'root a a1'],
    ['nearly_full=true', 'root a a2'],
    [`for_hosts=true&family=4&limit=1&near=${id.b6}`, 'root b b1'],
  ] as const)
    t.equal(
      (await listed(admin, `networks/tree?vrf=lab&${query}`, 'description')).join(' '),
      expected,
      query,
    )
  t.match((await admin('GET networks/tree?vrf=lab&top=1&outline=true')).json[0], {
    child_count: 2,
    child_cidrs: [plan.a, plan.b],
  })
  for (const query of ['ids=1', 'contains=x', 'children_of=net-1,net-2'])
    t.equal((await admin(`GET networks/tree?${query}`)).status, 400, query)
})

t.test('no part of the tree shows a team member a hidden network', async t => {
  const { admin, anna } = await startScoped(t)
  const visible = await listed(anna, 'networks/tree', 'id')
  for (const query of ['top=200', 'q=10', 'contains=10.1.2.0/25'])
    t.same(await listed(anna, `networks/tree?${query}`, 'id'), visible, query)
  for (const id of await listed(admin, 'networks/tree', 'id'))
    for (const name of ['ids', 'children_of', 'beside', 'top=9&within', 'site_roots_of']) {
      const found = await listed(anna, `networks/tree?${name}=${id}`, 'id')
      const allowed = visible.includes(id) ? visible : []
      t.same(
        found.filter(each => !allowed.includes(each)),
        [],
        `${name}=${id}`,
      )
    }
})

t.test('scopes are selected by network, and counted by state', async t => {
  const { admin, anna, make } = await startScoped(t)
  const parent = await make('networks', { cidr: '172.16.0.0/16' })
  const ids: string[] = []
  for (const n of [0, 1, 2, 3]) {
    const { id } = await make('networks', { cidr: `172.16.${n}.0/24` })
    const range = await make('ranges', {
      network_id: id,
      first: `172.16.${n}.10`,
      last: `172.16.${n}.99`,
    })
    await admin(`PUT networks/${id}/dhcp`, { ranges: [range.id], enabled: n > 0 })
    ids.push(id)
  }
  await make('allocations', { ip: '172.16.2.10' })
  for (const [query, expected] of [
    [`covering=${ids[3]}`, [ids[3]]],
    [`worst_in=${parent.id}`, [ids[2]]],
    ['any=true', [ids[1]]],
    ['per_state=1', [ids[2], ids[0]]],
  ] as const) {
    t.same(await listed(admin, `dhcp/scopes?${query}`, 'network_id'), expected, query)
    t.same(await listed(anna, `dhcp/scopes?${query}`, 'network_id'), [], query)
  }
  t.same(await listed(admin, 'dhcp/scopes?per_state=1', 'omitted'), [2, undefined])
})

t.test('pools and grants are searched, and history is read from an entry on', async t => {
  const { admin, anna, make } = await startScoped(t)
  const pool = await make('number-pools', {
    name: 'Tiny',
    kind: 'vlan',
    range_start: 1,
    range_end: 1,
  })
  await make('number-pools', { name: 'wide', kind: 'vlan', range_start: 2, range_end: 99 })
  await make('grants', { user: 'anna', scope: { pool: 'Tiny' }, level: 'view' })
  await make('grants', { user: 'anna', scope: { pool: 'wide' }, level: 'allocate' })
  const [newest] = (await admin('GET changes')).json.data
  await make('number-pools/Tiny/allocate', {})
  for (const query of ['q=tin', 'nearly_full=true', `ids=${pool.id}`])
    t.same(await listed(admin, `number-pools?${query}`, 'name'), ['Tiny'], query)
  t.same(await listed(anna, 'number-pools?may_allocate=true', 'name'), ['wide'])
  t.same(await listed(admin, 'grants?q=anna+tiny', 'level'), ['view'])
  t.match((await admin(`GET changes?after_id=${newest.id}`)).json.data, {
    length: 1,
    0: { entity_type: 'number' },
  })
})
