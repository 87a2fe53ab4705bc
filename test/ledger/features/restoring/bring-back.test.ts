// What a restore or an undo does about the changes since the object was stored.
import type { Command, Outcome } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { deleteSite, deleteWithContents, undoDeletion } from '../../deletion-commands.js'
import { Caller, grant, MIA, worldOfMembers } from '../../granted.js'
import { reserve, updateSubnet } from '../../office.js'
import { range } from '../../range-commands.js'
import {
  allocate,
  expire,
  GENESIS,
  HOUR_MS,
  network,
  number,
  numberPool,
  release,
  releaseNumber,
  restore,
  World,
} from '../../world.js'

const BONN = { tags: ['site=bonn'] }
const VLANS = numberPool('vlans', {
  kind: 'vlan',
  format: null,
  administrator: null,
  rangeStart: 1,
  rangeEnd: 9,
})

/** Networks 1 and 2 are Bonn's, 3 is Trier's, and allocation 1 in network 1 has Bonn's label. */
function company(world = worldOfMembers()): World {
  world.network(network('10.1.0.0/24', { ...BONN, holdHours: 1 }))
  world.network(network('10.2.0.0/24', BONN))
  world.network(network('10.3.0.0/24', { tags: ['site=trier'] }))
  world.allocation({ ...allocate(1), tags: ['site=Bonn', 'web'] })
  return world
}

function rename(world: World, from: string, to: string, ids: number[]): void {
  world.timeMs += 1_000
  const relabels = [{ kind: 'network', value: to, ids }] as const
  world.result({ type: 'site.rename', from: [from], to, title: null, relabels })
}

function deleted(world: World, command: Command): Command {
  world.result(command)
  return undoDeletion(world.revision)
}

function warningsOf(outcome: Outcome): unknown {
  return outcome.ok ? (outcome.warnings ?? []) : outcome.refusal
}

t.test('a released address follows its site, and not the name', async t => {
  const world = company()
  world.result(release(1))
  rename(world, 'bonn', 'cologne', [1, 2])
  rename(world, 'trier', 'bonn', [3])
  // The end of the hold gives the address a revision that is later than the renames.
  world.timeMs += 2 * HOUR_MS
  world.result(expire())
  t.same(warningsOf(world.run(restore(1))), [])
  t.same(world.rows.allocation(1)?.tags, ['site=cologne', 'web'])
})

t.test('a rename before the release does not apply to the site that has the name now', async t => {
  const world = company()
  world.result(release(1))
  rename(world, 'bonn', 'cologne', [1, 2])
  rename(world, 'trier', 'bonn', [3])
  const { id } = world.allocation({ ...allocate(3), ...BONN })
  world.result(release(id))
  t.same(world.allocation(restore(id)).tags, ['site=bonn'])
})

t.test(
  'under command version 19 the old name returns, and the upgrade finds the rename',
  async t => {
    const world = company(new World(true, 19))
    const { id } = world.allocation({ ...allocate(1), ...BONN })
    for (const each of [1, id]) world.result(release(each))
    rename(world, 'bonn', 'cologne', [1, 2])
    t.same(world.allocation(restore(1)).tags, ['site=Bonn', 'web'])
    t.same(world.rows.siteChanges.all(), [], 'nothing keeps the node from a rollback')
    world.apply(world.request(GENESIS, { version: 20 }))
    t.same(world.allocation(restore(id)).tags, ['site=cologne'])
  },
)

t.test('a deleted network returns into its renamed site, with its contents', async t => {
  const world = company()
  world.result({ ...range(1, '10.1.0.100', '10.1.0.109'), details: BONN })
  world.result({ ...reserve('10.1.0.9'), details: BONN } as Command)
  const undo = deleted(world, deleteWithContents(1))
  rename(world, 'bonn', 'cologne', [2])
  t.match(world.result(undo), { results: [{ network: { tags: ['site=cologne'] } }] })
  const uses = world.ledger.tagUses()
  t.same([uses.count('site=bonn'), uses.count('site=Bonn')], [0, 0])
  t.same(world.rows.ranges.all()[0]?.tags, ['site=cologne'])
  t.same(world.rows.reservation(1)?.details?.tags, ['site=cologne'])
})

t.test('the steps of an undo get the current name, and those of a caller do not', async t => {
  const world = company()
  world.result(release(1))
  const undoes = world.revision
  rename(world, 'bonn', 'cologne', [1, 2])
  const steps = [{ type: 'network.update', id: 3, ifRevision: null, set: BONN }] as const
  world.result({ type: 'transaction', steps, undoes })
  t.same(world.ledger.network(3)?.tags, ['site=cologne'])
  world.result({ type: 'transaction', steps })
  t.same(world.ledger.network(3)?.tags, ['site=bonn'])
})

t.test('an undo is refused while another site has the name of the deleted one', async t => {
  const rows: readonly (readonly [(world: World) => unknown, number])[] = [
    [world => rename(world, 'trier', 'bonn', [3]), 3],
    [world => world.network(network('10.4.0.0/24', BONN)), 4],
  ]
  for (const [meanwhile, otherId] of rows) {
    const world = company()
    world.result(release(1))
    const undo = deleted(world, deleteSite('bonn'))
    meanwhile(world)
    t.same(world.refusal(undo), { code: 'site-name-taken', site: 'bonn' })
    rename(world, 'bonn', 'cologne', [otherId])
    t.same(warningsOf(world.run(undo)), [])
    t.same(world.ledger.network(1)?.tags, ['site=bonn'], "it does not follow the other's rename")
    t.same(world.allocation(restore(1)).tags, ['site=Bonn', 'web'])
  }
})

t.test('an undo is refused if the VLAN id now belongs to another VLAN', async t => {
  const taken = { code: 'vlan-id-taken', cidr: '10.3.0.0/24', vlan: 5, pool: 'vlans' }
  const linkAgain = updateSubnet(3, { vlanId: 5, vlanClaimId: 1 }) as Command<'subnet.update'>
  for (const isDeleted of [true, false])
    for (const isTaken of [true, false]) {
      const world = company()
      for (const command of [VLANS, number('vlans', '5'), linkAgain]) world.result(command)
      world.result(isDeleted ? deleteWithContents(3) : updateSubnet(3, { vlanId: null }))
      const undo: Command = isDeleted
        ? undoDeletion(world.revision)
        : { type: 'transaction', steps: [linkAgain], undoes: world.revision }
      world.result(releaseNumber('vlans', '5'))
      if (isTaken) {
        world.result(number('vlans', '5'))
        t.has(world.refusal(undo), isDeleted ? taken : { refusal: taken })
        world.result(releaseNumber('vlans', '5'))
      }
      t.same(warningsOf(world.run(undo)), [])
      t.equal(world.ledger.network(3)?.subnet?.vlanId, 5)
    }
})

t.test('a team member restores no network that she could not create', async t => {
  const wire = { customFields: { dhcp_shares_wire_with: '10.2.0.0/24' } }
  const rows: readonly (readonly [readonly Command[], number | null, RegExp])[] = [
    [[], 24, /^ok$/],
    [[], 25, /prefix_length_min/],
    [[VLANS, number('vlans', '5'), updateSubnet(3, { vlanClaimId: 1 })], null, /VLAN of 10\.3/],
    [[updateSubnet(3, wire)], null, /to share its wire/],
  ]
  for (const [commands, prefixLengthMin, answer] of rows) {
    const world = company()
    for (const command of commands) world.result(command)
    const undo = deleted(world, deleteWithContents(3))
    world.result(grant(MIA, 'manage', '10.3.0.0/16', { prefixLengthMin }))
    const said = new Caller(world, MIA).tries(undo)
    t.match(said, answer)
    if (said !== 'ok') t.ok(world.run(undo).ok, 'an admin still can')
  }
})

t.test("others' addresses count against a quota, unless the member deleted them", async t => {
  for (const [version, answer] of [
    [19, /^ok$/],
    [20, /addresses_max/],
  ] as const) {
    const world = company(worldOfMembers(new World(true, version)))
    world.result(grant(MIA, 'manage', '10.1.0.0/16', { addressesMax: 5 }))
    const mia = new Caller(world, MIA)
    t.equal(mia.tries(deleteWithContents(1)), 'ok')
    t.equal(mia.tries(undoDeletion(world.revision)), 'ok')
    t.match(mia.tries(deleted(world, deleteWithContents(1))), answer)
  }
})

t.test('a team member restores a hidden NAT link only if she released the address', async t => {
  const world = company()
  world.result(grant(MIA, 'allocate', '10.3.0.0/24'))
  world.result({ type: 'network.update', id: 3, ifRevision: null, set: { holdHours: 1 } })
  const mia = new Caller(world, MIA)
  const { id } = world.allocation({ ...allocate(3), facts: { customFields: { nat_inside: 1 } } })
  t.equal(mia.tries(release(id)), 'ok')
  world.timeMs += 2 * HOUR_MS
  world.result(expire())
  t.equal(mia.tries(restore(id)), 'ok')
  world.result(release(id))
  t.match(mia.tries(restore(id)), /nat_inside.*may not see/)
})
