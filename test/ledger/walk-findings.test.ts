// Bugs in the ledger's rules and memory that only showed where two features meet, each with its fewest commands.

import { type Command, formatCidr, stepText } from '../../src/ledger/index.js'
import { t } from '../support/tap.js'
import { client, lease, serve, withMac } from './dhcp-commands.js'
import { Caller, cidrScope, grant, MIA, ROOT, worldOfMembers } from './granted.js'
import { region, retire } from './regions-world.js'
import { resize } from './reshaping.js'
import { allocate, deleteNetwork, HOUR_MS, moveHost, release, restore, World } from './world.js'

const anywhere = { vrf: 'default', outside: true }

function range(first: string, last: string): Command {
  return { type: 'range.create', networkId: null, ...anywhere, first, last, details: {} }
}

t.test('a retired region leaves no range behind', async t => {
  const world = new World()
  const { id } = world.network(region('10.0.0.0/24'))
  world.result(range('10.0.0.10', '10.0.0.19'))
  t.match(world.refusal(retire(id)), { code: 'network-in-use', allocations: 0, ranges: 1 })
  world.result(retire(id, true))
  t.same(world.rows.ranges.all(), [])
  t.equal(world.ledger.plan.range(1), null)
})

t.test("a country's next region has no address or range from outside every network", async t => {
  const world = new World()
  world.result(allocate(0, { ...anywhere, address: '10.1.0.0' }))
  world.result(range('10.1.1.250', '10.1.2.5'))
  const country = world.ledger.regions().countryOfX(1)
  t.equal(formatCidr(world.network(region(country?.code ?? ''))), '10.1.3.0/24')
})

t.test('a dry run knows whether a promise to a static device is over', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  const inner = world.network('10.0.0.0/28')
  world.result(serve(1))
  const { id } = world.allocation(withMac(1, '10.0.0.5', { networkId: inner.id }))
  world.result({ type: 'dhcp.promise', id, ...client(1), seconds: 3600 })
  world.result(release(id))
  const deletion = deleteNetwork(inner.id) as Command<'network.delete'>
  const preview = () => world.ledger.plan.preview(deletion, null, world.timeMs)
  t.same(preview(), { refusal: world.refusal(deletion) })
  world.timeMs += 2 * HOUR_MS
  t.notOk('refusal' in preview())
  t.ok(world.run(deletion).ok)
})

t.test('a held lease that returns during a clock correction keeps its time', async t => {
  const world = new World()
  const { id: networkId } = world.network('10.0.0.0/24')
  world.result(range('10.0.0.10', '10.0.0.19'))
  world.result(serve(networkId, { rangeIds: [1] }))
  const { id, expiresMs } = world.allocation(lease(1, '10.0.0.10'))
  world.result(release(id))
  world.result({ type: 'clock.set', how: 'clocks', byMs: HOUR_MS, corrections: 0 })
  const fixed = world.allocation(withMac(1, '10.0.0.10'))
  t.equal(world.allocation(release(fixed.id)).heldUntilMs, Number(expiresMs) + HOUR_MS)
})

t.test('a dry run names a token that gains only a part of the new space', async t => {
  const world = worldOfMembers()
  const { id } = world.network('10.0.0.0/24')
  world.result(grant(MIA, 'manage', '10.0.0.0/24'))
  new Caller(world, MIA, { scopes: [cidrScope('10.0.1.0/24')], level: 'manage' })
  const epoch = world.ledger.identities().user(ROOT)?.epoch ?? 0
  const admin = { kind: 'access', tokenId: 't', epoch, userId: ROOT, permission: 'read' } as const
  const growth = { ...resize(id, '10.0.0.0/23'), carry: ['grants'] } as const
  const token = { token: 'ipam_1', from: null, to: 'manage', networks: ['10.0.1.0/24'] }
  t.has(world.ledger.plan.preview(growth, admin, world.timeMs), {
    impact: { access: { gain: { count: 2, first: [{ user: 'mia', token: null }, token] } } },
  })
})

t.test('only the undo of a move gives a team member the hidden NAT link of its host', async t => {
  const world = worldOfMembers()
  const inside = world.allocation(allocate(world.network('10.0.0.0/24').id))
  const { id: networkId } = world.network('10.1.0.0/24')
  world.result(grant(MIA, 'allocate', '10.1.0.0/24'))
  const facts = { customFields: { nat_inside: inside.id } }
  const old = world.allocation({ ...allocate(networkId), facts })
  const moved = world.allocation(moveHost(old.id, { networkId }))
  const mia = new Caller(world, MIA)
  const undo: Command = { type: 'transaction', steps: [release(moved.id), restore(old.id)] }
  const link = (id: number | null): Command => {
    const set = { customFields: { nat_inside: id } }
    return { type: 'allocation.update', id: moved.id, ifRevision: null, set }
  }
  t.match(mia.tries(restore(old.id)), /nat_inside.*may not see/)
  world.result(link(null))
  t.match(mia.tries(undo), /nat_inside.*may not see/)
  world.result(link(inside.id))
  t.equal(mia.tries(undo), 'ok')
})

t.test("an import's undo follows a rename, also if the host was restored after it", async t => {
  const world = new World()
  const { id: networkId } = world.network('10.0.0.0/24')
  const tagged = allocate(networkId, { count: 1 }, { tags: ['site=bonn'] })
  const { id } = world.allocation(tagged)
  const other = world.allocation(tagged)
  const uid = '00000000-0000-4000-8000-000000000001'
  const command = { type: 'allocation.update', id, ifRevision: null, set: { tags: [] } } as const
  const steps = `[${stepText({ row: 0, command }, 1)}]`
  const parts = { partCount: 1, stepCount: 1, rows: '', steps }
  world.result({ type: 'import.create', uid, name: null, about: '{}', ...parts })
  world.result({ type: 'import.apply', uid })
  world.result({ type: 'import.advance', uid, part: 0, step: 0 })
  world.result(release(id))
  const relabels = [{ kind: 'allocation', value: 'cologne', ids: [other.id] }] as const
  world.result({ type: 'site.rename', from: ['bonn'], to: 'cologne', title: null, relabels })
  world.result(restore(id))
  world.result({ type: 'import.undo', uid })
  world.result({ type: 'import.advance', uid, part: 1, step: 0 })
  t.same(world.rows.allocation(id)?.tags, ['site=cologne'])
})
