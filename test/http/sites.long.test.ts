// Listing, showing and renaming sites, and what a rename does to firewall lists.
import type { Test } from 'tap'
import { SITE_RENAME_OBJECTS_MAX } from '../../src/ledger/index.js'
import { allocate } from '../ledger/world.js'
import { t } from '../support/tap.js'
import { type Ask, inDefault, listed, startScoped } from './access/scoped.js'

/** anna manages Bonn, which is net-2 with net-3 in it. net-4 is Rome. */
async function start(t: Test) {
  const world = await startScoped(t, 'manage')
  await world.admin('PATCH networks/net-2', { site: 'Bonn' })
  await world.admin('PATCH networks/net-4', { site: 'rome' })
  await world.make('allocations', { ip: '10.1.2.1', tags: ['a', 'site=bonn', 'z'] })
  return world
}

const rename = (ask: Ask, from: string, name: string, query = '') =>
  ask(`POST sites/${encodeURIComponent(from)}/rename${query}`, { name })
const firewallList = (ask: Ask, filter: string) => ask(`GET export?format=list&${filter}`)
const refused = (reason: string) => ({ json: { reason } })
const vlanPool = { name: 'bonn', kind: 'vlan', range_start: 1, range_end: 99 }

t.test('a site shows what the caller may see of it', async t => {
  const { admin, anna, make } = await start(t)
  await make('/api/dcim/sites/', { name: 'Oslo Harbour', slug: 'osl' })
  await make('networks', { cidr: 'fd00::/64', site: 'bonn' })
  await make('number-pools', vlanPool)
  await make('number-pools/bonn/allocate', { value: '7' })
  await make('teams', { name: 'ops' })
  await make('grants', { team: 'ops', scope: { cidr: '10.1.2.0/24' }, level: 'allocate' })
  await admin('PUT networks/net-3/dhcp', { enabled: false })
  t.same(await listed(admin, 'sites', 'slug'), ['bonn', 'osl', 'rome'])
  t.same(await listed(admin, 'sites', 'network_count'), [3, 0, 1])
  t.same(await listed(anna, 'sites', 'network_count'), [2])
  t.match((await admin('GET sites/BONN')).json, {
    ipv4_size: 254,
    ipv4_used: 1,
    networks: [{ depth: 0 }, { depth: 1, dhcp: 'off' }, { cidr: 'fd00::/64', depth: 0 }],
    vlans: [{ pool: 'bonn', value: 7 }],
    teams: [{ name: 'ops', level: 'allocate' }],
  })
  t.same((await admin('GET sites/rome')).json.teams, [])
  t.equal((await admin('GET sites/Oslo%20Harbour')).json.slug, 'osl')
  const { json: seen } = await anna('GET sites/bonn')
  t.same([seen.networks.length, seen.vlans, seen.teams], [2, [], []])
  for (const name of ['rome', 'osl', 'none'])
    t.match(await anna(`GET sites/${name}`), refused('site-not-found'))
})

t.test('a rename covers every kind of object, and its undo restores each', async t => {
  const { admin, anna, make, gateway } = await start(t)
  const tags = ['site=bonn']
  await make('/api/dcim/sites/', { name: 'Bonn HQ', slug: 'bonn' })
  await make('ranges', { first: '10.1.2.10', last: '10.1.2.19', tags })
  await anna('POST reservations', { cidr: '10.1.2.3', tags })
  await make('number-pools', vlanPool)
  const details = { tags }
  gateway.apply({
    type: 'number.allocate',
    pool: 'bonn',
    value: '7',
    description: null,
    owner: null,
    details,
  })
  gateway.apply({ type: 'vrf.create', name: 'lab', description: null, details })
  const exported = async () => (await admin('GET export?format=csv')).text
  const before = await exported()
  const { json: preview } = await rename(admin, 'Bonn HQ', 'Köln Süd', '?dry_run=true')
  t.same(Object.values(preview.changed), Array(8).fill(1))
  t.match(preview, { to: { slug: 'köln-süd' }, kept_pool_names: ['bonn'], notes: [/firewall/] })
  t.equal(await exported(), before)

  const send = () =>
    admin('POST sites/bonn/rename', { name: 'Köln Süd' }, { 'idempotency-key': 'k' })
  const { json: done } = await send()
  t.same({ ...done, dry_run: true, revision: null }, preview)
  t.same((await send()).json, done, 'a retry gets the same response')
  t.same(await listed(admin, 'sites', 'name'), ['Köln Süd', 'rome'])
  t.same((await admin('GET allocations/alloc-1')).json.tags, ['a', 'site=köln-süd', 'z'])
  t.notMatch(await exported(), /site=bonn/i)

  await make(`changes/${done.revision}/undo`, {})
  t.equal(await exported(), before)
  t.same(await listed(admin, 'sites', 'name'), ['Bonn HQ', 'rome'])
  t.equal((await admin(`POST changes/${done.revision}/undo`, {})).status, 409)
})

t.test('an undo includes later additions, but never renames another site', async t => {
  const { admin, make } = await start(t)
  const { json: first } = await rename(admin, 'bonn', 'kiel')
  await make('networks', { cidr: '10.9.0.0/24', site: 'kiel' })
  await make(`changes/${first.revision}/undo`, {})
  t.same(await listed(admin, 'sites', 'network_count'), [3, 1])
  await rename(admin, 'bonn', 'ulm')
  await rename(admin, 'rome', 'kiel')
  t.match(await admin(`POST changes/${first.revision}/undo`, {}), refused('changed-since'))
})

t.test('a rename needs a free name, and manage on everything', async t => {
  const { admin, anna, make, grant } = await start(t)
  t.match(await rename(admin, 'bonn', ' ROME '), refused('site-exists'))
  for (const name of ['rome', ' ', '..']) t.equal((await rename(admin, 'rome', name)).status, 400)
  const { json: hidden } = await rename(admin, 'rome', 'Rome')
  t.match(await anna(`POST changes/${hidden.revision}/undo`, {}), refused('change-not-found'))
  await make('allocations', { ip: '10.2.0.1', tags: ['site=bonn'] })
  t.match(await rename(anna, 'bonn', 'kiel', '?dry_run=true'), refused('not-granted'))
  grant(inDefault('10.2.0.0/24'), 'allocate')
  t.match(await rename(anna, 'bonn', 'kiel'), refused('not-granted'))
  grant(inDefault('10.2.0.0/24'), 'manage')
  const { json } = await rename(anna, 'bonn', 'kiel')
  t.equal((await anna(`POST changes/${json.revision}/undo`, {})).status, 200)
})

t.test('the largest site is renamed, and a larger one is refused', async t => {
  const { admin, gateway } = await start(t)
  const add = () => gateway.apply({ ...allocate(1), tags: ['site=rome'] })
  for (let objects = 1; objects <= SITE_RENAME_OBJECTS_MAX; objects++) add()
  t.match(await rename(admin, 'rome', 'pisa'), refused('site-too-large'))
  await admin('PATCH networks/net-4', { site: null })
  t.equal((await rename(admin, 'rome', 'pisa')).json.changed.allocations, SITE_RENAME_OBJECTS_MAX)
})

t.test('a firewall list for the old name fails until the name is used again', async t => {
  const { admin, anna, make } = await start(t)
  const expectAll = async (expected: object) => {
    for (const ask of [admin, anna])
      for (const filter of ['site=bonn', 'tags=site=bonn'])
        t.match(await firewallList(ask, filter), expected, filter)
  }
  await rename(admin, 'bonn', 'kiel')
  await expectAll({ status: 404, text: /renamed/ })
  const { id } = await make('allocations', { ip: '10.1.2.2', tags: ['site=bonn'] })
  await expectAll({ status: 200, text: '10.1.2.2/32' })
  await make(`allocations/${id}/release`, {})
  await expectAll({ status: 200, text: /^$/ })

  // anna sees nothing of this rename, because her network only inherits the site.
  await admin('PATCH networks/net-2', { site: null })
  await admin('PATCH networks/net-1', { site: 'bonn' })
  await rename(admin, 'bonn', 'ulm')
  await expectAll({ status: 404 })
})

t.test('deleting a renamed site empties only the list for its new name', async t => {
  const { admin } = await start(t)
  await rename(admin, 'bonn', 'kiel')
  await admin('DELETE sites/kiel?with_contents=true')
  t.match(await firewallList(admin, 'site=kiel'), { status: 200, text: /^$/ })
  t.match(await firewallList(admin, 'site=bonn'), { status: 404 })
})
