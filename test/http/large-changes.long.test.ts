// The refusal of a change with too many bytes, its advice, and who can make a node read a large revision.
import type { Test } from 'tap'
import { SIZE_LIMIT_VERSION } from '../../src/ledger/index.js'
import { heavyHost } from '../ledger/heavy-hosts.js'
import { allocate, GENESIS } from '../ledger/world.js'
import { atFullDepth } from '../support/depth.js'
import { t } from '../support/tap.js'
import { inDefault, listed, startScoped } from './access/scoped.js'

const DELETE_SITE = 'DELETE sites/bonn?with_contents=true'
const ids = Array.from({ length: 90 }, (_, index) => `alloc-${index + 1}`)

function tooLarge(advice: RegExp): object {
  return { status: 409, json: { reason: 'too-many-bytes', max_mib: 8, error: advice } }
}

/** net-4 (10.2.0.0/24) is Bonn, and has 90 heavy hosts with that label. */
async function startHeavy(t: Test, version?: number) {
  const world = await startScoped(t, 'manage', version)
  await world.admin('PATCH networks/net-4', { site: 'bonn' })
  for (const _ of ids) world.gateway.apply(heavyHost(4, { tags: ['site=bonn'] }))
  return world
}

t.test('a site is deleted once some hosts are released', async t => {
  const { admin, make } = await startHeavy(t)
  for (const request of [`${DELETE_SITE}&dry_run=true`, DELETE_SITE])
    t.match(await admin(request), tooLarge(/release some of its addresses/))
  const releaseOf = (some: readonly string[]) => ({ steps: some.map(id => ({ release: { id } })) })
  t.match(await admin('POST transactions', releaseOf(ids)), tooLarge(/fewer objects/))
  await make('transactions', releaseOf(ids.slice(0, 20)))
  const { revision } = (await admin(DELETE_SITE)).json
  await make(`changes/${revision}/undo`, {})
  t.equal((await listed(admin, 'allocations', 'id')).length, 70)
})

atFullDepth(t)?.test('a site is renamed once its hosts inherit the label', async t => {
  const { admin } = await startHeavy(t)
  for (const query of ['?dry_run=true', ''])
    t.match(await admin(`POST sites/bonn/rename${query}`, { name: 'kiel' }), tooLarge(/inherit/))
  for (const id of ids.slice(0, 20)) await admin(`PATCH allocations/${id}`, { tags: ['site='] })
  t.equal((await admin('POST sites/bonn/rename', { name: 'kiel' })).status, 200)
  t.same(await listed(admin, 'sites', 'slug'), ['kiel'])
})

t.test('a network is moved in smaller networks', async t => {
  const { admin, make } = await startHeavy(t)
  await make('vrfs', { name: 'red' })
  for (const query of ['?dry_run=true', ''])
    t.match(await admin(`POST networks/net-4/move${query}`, { vrf: 'red' }), tooLarge(/all_usable/))
  for (const cidr of ['10.2.0.0/26', '10.2.0.64/26']) {
    const { id } = await make('networks', { cidr, all_usable: true })
    await make(`networks/${id}/move`, { vrf: 'red' })
  }
  await make('networks', { cidr: '10.2.0.0/24', vrf: 'red' })
  t.equal((await listed(admin, 'allocations?vrf=red', 'id')).length, ids.length)
})

atFullDepth(t)?.test(
  'a network is created or dissolved once a smaller one has some hosts',
  async t => {
    const { admin, make } = await startHeavy(t)
    const create = () => admin('POST networks', { cidr: '10.2.0.0/25' })
    const dissolve = (id: string) => admin(`DELETE networks/${id}?to_parent=true`)
    t.match(await create(), tooLarge(/all_usable/))
    t.match(await dissolve('net-4'), tooLarge(/all_usable/))
    const part = await make('networks', { cidr: '10.2.0.0/26', all_usable: true })
    const { json: half } = await create()
    for (const id of [half.id, 'net-4', part.id]) t.ok((await dissolve(id)).status < 300, id)
    t.equal((await listed(admin, 'allocations?network_id=net-1', 'id')).length, ids.length)
  },
)

t.test('a rename that an earlier version accepted can be undone', async t => {
  const { admin, make, gateway } = await startHeavy(t, SIZE_LIMIT_VERSION - 1)
  const { revision } = await make('sites/bonn/rename', { name: 'kiel' })
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  const context = { origin, idempotency: null, timeoutMs: 1000 }
  gateway.apply(GENESIS, { ...context, version: SIZE_LIMIT_VERSION })
  t.match(await admin('POST sites/kiel/rename', { name: 'bonn' }), tooLarge(/inherit/))
  await make(`changes/${revision}/undo`, {})
  t.same(await listed(admin, 'sites', 'slug'), ['bonn'])
})

atFullDepth(t)?.test(
  'the undo of a rename or a split is refused if too much has been added since',
  async t => {
    const { admin, make, gateway } = await startScoped(t, 'manage')
    await admin('PATCH networks/net-4', { site: 'kiel' })
    const renamed = await make('sites/kiel/rename', { name: 'bonn' })
    const split = await admin('POST networks/net-4/split', { prefix_length: 25 })
    for (const _ of ids) gateway.apply(heavyHost(5, { tags: ['site=bonn'] }))
    const undos = [
      [renamed.revision, /inherit/],
      [split.headers.get('ipam-revision'), /all_usable/],
    ] as const
    for (const [revision, advice] of undos)
      for (const prefix of ['/dry-run', ''])
        t.match(await admin(`POST ${prefix}/api/v1/changes/${revision}/undo`, {}), tooLarge(advice))
    for (const id of ids.slice(0, 20)) await admin(`PATCH allocations/${id}`, { tags: ['site='] })
    await make(`changes/${renamed.revision}/undo`, {})
    t.same(await listed(admin, 'sites', 'slug'), ['kiel'])
  },
)

t.test('an undo checks permissions before it reads a large revision', async t => {
  const { admin, anna, make, grant, gateway, office, asking } = await startScoped(t, 'manage')
  await office.addUser('otto', 'user')
  const otto = asking(await office.token('otto'))
  await admin('PATCH networks/net-4', { site: 'rome' })
  for (let count = 0; count < 250; count++) gateway.apply({ ...allocate(4), tags: ['site=rome'] })
  const renamed = await make('sites/rome/rename', { name: 'bonn' })
  const { json: deleted } = await admin(DELETE_SITE)
  const { reads } = gateway.store
  const changesAfter = reads.changesAfter.bind(reads)
  let changesRead = 0
  reads.changesAfter = (position, limit) => {
    const changes = changesAfter(position, limit)
    changesRead += changes.length
    return changes
  }
  const expectEarly = async (ask: typeof anna, revision: number, reason: string) => {
    changesRead = 0
    t.equal((await ask(`POST changes/${revision}/undo`, {})).json.reason, reason)
    t.ok(changesRead < 50, `${reason} after ${changesRead} changes`)
  }
  for (const { revision } of [renamed, deleted]) {
    await expectEarly(anna, revision, 'change-not-found')
    await expectEarly(otto, revision, 'not-permitted')
  }
  grant(inDefault('10.2.0.0/24'), 'allocate')
  await expectEarly(anna, deleted.revision, 'not-granted')
  grant(inDefault('10.2.0.0/24'), 'manage')
  for (const { revision } of [deleted, renamed])
    t.equal((await anna(`POST changes/${revision}/undo`, {})).status, 200)
  t.ok(changesRead >= 500, 'an undo that is allowed reads everything')
})
