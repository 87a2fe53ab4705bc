// A host keeps its tenant, site and role unless a command names them, or the command is refused.

import type { Command, Network } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { deleteWithContents } from '../../deletion-commands.js'
import { merge, move, resize, split, vrf } from '../../reshaping.js'
import { allocate, deleteNetwork, deletePool, network, pool, World } from '../../world.js'

const ACME = 'tenant=acme'
const GLOBEX = 'tenant=globex'

/** The networks get the ids 1, 2 and so on. */
function plan(networks: Record<string, string[]>, version?: number): World {
  const world = new World(true, version)
  for (const [cidr, tags] of Object.entries(networks)) world.result(network(cidr, { tags }))
  return world
}

const tagsOf = (world: World, id: number): unknown => world.ledger.network(id)?.tags
const toParent = (id: number): Command => ({
  type: 'network.delete',
  id,
  ifRevision: null,
  toParent: true,
})
const edit = (id: number, set: Command<'subnet.update'>['set']): Command => ({
  type: 'subnet.update',
  id,
  ifRevision: null,
  set,
})

t.test('new tags keep the labels that they do not name', async t => {
  const old = [ACME, 'red', 'site=bonn', 'status=reserved']
  const edited = (tags: string[], version?: number): unknown => {
    const world = plan({ '10.0.0.0/24': old }, version)
    const { id } = world.allocation({ ...allocate(1), tags: old })
    const host = world.allocation({
      type: 'allocation.update',
      id,
      ifRevision: null,
      set: { tags },
    })
    t.same(world.network(edit(1, { tags })).tags, host.tags, 'a network and a host agree')
    return host.tags
  }
  t.same(edited(['pci']), ['pci', ACME, 'site=bonn', 'status=reserved'])
  t.same(edited([GLOBEX, 'site=', 'role=']), [GLOBEX, 'status=reserved'])
  t.same(edited(['red']), old, 'unchanged tags keep their order')
  t.same(edited(['pci'], 20), ['pci'])
})

t.test('a merge is refused if the networks disagree, and names the field', async t => {
  const conflictOf = (first: Command<'subnet.update'>['set'], second: typeof first): unknown => {
    const world = plan({ '10.0.0.0/16': [ACME], '10.0.0.0/25': [], '10.0.0.128/25': [] })
    world.result(edit(2, first))
    world.result(edit(3, second))
    const outcome = world.run(merge(2, 3))
    return !outcome.ok && outcome.refusal.code === 'merge-conflict'
      ? outcome.refusal.what
      : outcome.ok
  }
  t.equal(conflictOf({}, { tags: [GLOBEX] }), 'tenant')
  t.equal(conflictOf({}, { tags: ['tenant=Acme'] }), true)
  t.equal(conflictOf({}, { tags: ['site=bonn'] }), 'site')
  t.equal(conflictOf({ tags: ['role=lan'] }, {}), 'role')
  t.equal(conflictOf({}, { tags: ['status=reserved'] }), 'status')
  t.equal(conflictOf({ tags: ['env=a'] }, { tags: ['env=b'] }), 'tags.env')
  t.equal(conflictOf({ vlanId: 1 }, { vlanId: 2 }), 'vlan_id')
  t.equal(conflictOf({ holdHours: 1 }, { holdHours: 2 }), 'hold_hours')
  t.equal(conflictOf({ customFields: { a: 1 } }, { customFields: { a: 2 } }), 'custom_fields.a')
  const aggregate = (description: string) => ({
    tags: ['rir=ripe'],
    aggregate: JSON.stringify({ description, tags: [], custom_fields: {} }),
  })
  t.equal(conflictOf(aggregate('East'), aggregate('West')), 'aggregate')
})

t.test('a merged network takes the values that only the other has', async t => {
  const world = plan({ '10.0.0.0/25': ['red'], '10.0.0.128/25': ['pci', 'red'] })
  const subnet = { vlanId: 7, location: 'hall', customFields: { rack: 'A3' } }
  world.result(edit(2, { ...subnet, holdHours: 24, description: 'office' }))
  const merged: Network = world.network(merge(1, 2))
  t.has(merged, { tags: ['red', 'pci'], holdHours: 24, description: 'office', subnet })
  t.equal(world.run(split(1, 25)).ok, true)
  t.has(world.network(merge(1, 3)), { tags: ['red', 'pci'], subnet })
})

t.test('hosts do not pass to a network with other labels', async t => {
  const world = plan({ '10.0.0.0/16': [ACME], '10.0.0.0/24': [GLOBEX] })
  const outer = world.allocation(allocate(1, { ip: '10.0.1.5' }))
  world.allocation(allocate(2))
  const refusal = { code: 'label-would-change', key: 'tenant' }
  t.has(world.refusal(resize(2, '10.0.0.0/23')), { ...refusal, what: '10.0.1.5', to: 'globex' })
  t.has(world.refusal(toParent(2)), { ...refusal, what: '10.0.0.1', to: 'acme' })
  world.result({ type: 'allocation.update', id: outer.id, ifRevision: null, set: { tags: [ACME] } })
  t.equal(world.run(resize(2, '10.0.0.0/23')).ok, true, 'a label of its own is safe')
  world.result(edit(2, { tags: ['tenant=', 'role=lan'] }))
  t.has(world.refusal(toParent(2)), { key: 'role', from: 'lan', to: null })
  world.result(edit(2, { tags: ['role='] }))
  t.equal(world.run(toParent(2)).ok, true)
})

t.test('an inner network keeps the labels that it would no longer inherit', async t => {
  const tagsAfter = (commands: Command[], version?: number): unknown => {
    const world = plan(
      { '10.0.0.0/16': [ACME, 'site=bonn'], '10.0.200.0/24': ['site=ulm'] },
      version,
    )
    for (const command of commands) world.result(command)
    return tagsOf(world, 2)
  }
  for (const commands of [
    [deleteNetwork(1)],
    [toParent(1)],
    [deleteWithContents(1)],
    [pool('all', '10.0.0.0/16'), deletePool('all')],
    [resize(1, '10.0.0.0/17')],
    [vrf('lab'), move(2, 'lab')],
    [network('10.0.201.0/24', { tags: [GLOBEX] }), resize(3, '10.0.200.0/23')],
  ])
    t.same(tagsAfter(commands), ['site=ulm', ACME], commands.map(({ type }) => type).join())
  t.same(tagsAfter([network('10.0.0.0/8', { tags: [ACME] }), deleteNetwork(1)]), ['site=ulm'])
  t.same(tagsAfter([deleteNetwork(1)], 20), ['site=ulm'])
})

t.test('a network without a tenant gains one only while it has no hosts', async t => {
  const world = plan({ '10.0.0.0/24': [ACME], '10.0.1.0/24': [], '10.0.2.0/24': [] })
  world.allocation(allocate(3))
  t.equal(world.run(resize(1, '10.0.0.0/23')).ok, true)
  t.has(world.refusal(resize(1, '10.0.0.0/22')), { what: '10.0.2.0/24', from: null, to: 'acme' })
})

t.test('the undo of a deletion takes the passed labels back', async t => {
  const world = plan({ '10.0.0.0/16': [ACME], '10.0.1.0/24': ['red'] })
  const { revision } = world.run(deleteNetwork(1))
  world.result({ type: 'deletion.undo', revision })
  t.same([tagsOf(world, 1), tagsOf(world, 2)], [[ACME], ['red']])
})

t.test('the undo of a creation returns only older networks to their former labels', async t => {
  const world = plan({ '10.0.1.0/24': [] })
  const { revision: undoes } = world.run(network('10.0.0.0/16', { tags: [ACME] }))
  world.result(network('10.0.2.0/24'))
  world.result({
    type: 'transaction',
    steps: [{ type: 'network.delete', id: 2, ifRevision: null }],
    undoes,
  })
  t.same([tagsOf(world, 1), tagsOf(world, 3)], [[], [ACME]])
})

t.test('nat_inside must be the id of an allocated address', async t => {
  const world = plan({ '10.0.0.0/24': [] })
  const inside = world.allocation(allocate(1))
  const { id } = world.allocation(allocate(1))
  const link = (value: string | number | null): boolean =>
    world.run({
      type: 'allocation.update',
      id,
      ifRevision: null,
      set: { customFields: { nat_inside: value } },
    }).ok
  t.same([inside.id, '10.0.0.1', 99, null].map(link), [true, false, false, true])
})
