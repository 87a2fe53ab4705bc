// Grants end or shrink with their networks, return with an undo, and keep automatic choice out of their free space.
import {
  type Command,
  formatCidr,
  GRANT_END_VERSION,
  type Outcome,
  type TransactionStep,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { deleteSite, deleteWithContents, undoDeletion } from '../../deletion-commands.js'
import { Caller, cidrScope, grant, JOE, MAX, MIA, ROOT, worldOfMembers } from '../../granted.js'
import { region } from '../../regions-world.js'
import { merge, move, resize, split, vrf } from '../../reshaping.js'
import { removal } from '../../source-commands.js'
import {
  allocate,
  block,
  childNetwork,
  deleteNetwork,
  deletePool,
  network,
  pool,
  World,
} from '../../world.js'
import { networkStep, SourceWorld } from '../sources/source-world.js'

/** The networks get the ids 2, 3 and so on, inside 10.0.0.0/16. mia manages `granted`. */
function worldWith(granted: string, cidrs = [granted], empty?: World): World {
  const world = worldOfMembers(empty)
  world.network('10.0.0.0/16')
  for (const cidr of cidrs) world.network(network(cidr, { tags: ['site=cologne'] }))
  world.result(grant(MIA, 'manage', granted))
  return world
}

function scopesOf(world: World, userId = MIA): string {
  const grants = world.ledger.identities().grantsOf(userId)
  return grants.map(({ scope }) => scope.cidr).join(' ')
}

function warningsOf(outcome: Outcome): string[] {
  return outcome.ok ? (outcome.warnings ?? []).map(({ code }) => code) : [outcome.refusal.code]
}

function undoing(undoes: number, ...steps: TransactionStep[]): Command {
  return { type: 'transaction', steps, undoes }
}

const HALVES = ['10.0.0.0/24', '10.0.1.0/24']
const WHOLE = '10.0.0.0/23'

t.test('a grant loses exactly the space that its networks give up', t => {
  const cases: readonly [string, string, readonly string[], Command, string][] = [
    ['deleted', WHOLE, [WHOLE], deleteNetwork(2), ''],
    ['handed over', WHOLE, [WHOLE], { ...deleteNetwork(2), toParent: true } as Command, ''],
    ['site deleted', '10.0.0.0/20', HALVES, deleteSite('cologne'), ''],
    ['shrunk', WHOLE, [WHOLE], resize(2, '10.0.1.0/24'), '10.0.1.0/24'],
    ['grown out of it', WHOLE, [WHOLE], resize(2, '10.0.0.0/22'), ''],
    ['grown inside it', WHOLE, ['10.0.0.0/24'], resize(2, WHOLE), WHOLE],
    ['moved', WHOLE, [WHOLE], move(2, 'lab'), ''],
    ['split', WHOLE, [WHOLE], split(2, 24), WHOLE],
    ['merged inside it', WHOLE, HALVES, merge(2, 3), WHOLE],
    ['merged with another', '10.0.1.0/24', HALVES, merge(2, 3), ''],
    ['one of several', '10.0.0.0/22', HALVES, deleteNetwork(2), '10.0.1.0/24 10.0.2.0/23'],
    ['a subnet of its network', WHOLE, [WHOLE, ...HALVES], deleteNetwork(3), WHOLE],
    ['its container', WHOLE, [WHOLE, '10.0.1.0/24'], deleteNetwork(2), '10.0.1.0/24'],
    ['never a network', '10.0.1.0/24', [WHOLE], deleteNetwork(2), '10.0.1.0/24'],
    [
      'deleted and created in one transaction',
      WHOLE,
      [WHOLE],
      { type: 'transaction', steps: [deleteNetwork(2), network(WHOLE)] as TransactionStep[] },
      '',
    ],
  ]
  for (const [name, granted, cidrs, command, expected] of cases) {
    const world = worldWith(granted, [...cidrs])
    world.result(vrf('lab'))
    world.result(command)
    t.equal(scopesOf(world), expected, name)
    t.same(world.reopened().identities().grants(), world.ledger.identities().grants(), name)
  }
  const world = worldWith(WHOLE, [])
  world.result(pool('links', WHOLE))
  world.result(deletePool('links'))
  t.equal(scopesOf(world), '', 'pool deleted')
  t.end()
})

t.test('before the upgrade is final, grants stay and automatic choice ignores them', t => {
  const world = worldWith(WHOLE, [WHOLE], new World(true, GRANT_END_VERSION - 1))
  world.result(deleteNetwork(2))
  t.equal(scopesOf(world), WHOLE)
  t.equal(formatCidr(world.network(childNetwork(1, 24))), '10.0.0.0/24')
  t.end()
})

t.test('the holder keeps her grant, and automatic choice skips its space for others', t => {
  const world = worldWith(WHOLE)
  world.result(grant(MAX, 'view', WHOLE))
  const mia = new Caller(world, MIA)
  t.same(warningsOf(mia.run(deleteNetwork(2))), ['grants-end'])
  t.same([scopesOf(world), scopesOf(world, MAX)], [WHOLE, ''])
  t.equal(formatCidr(world.network(childNetwork(1, 24))), '10.0.2.0/24', 'inside the scope')
  t.equal(formatCidr(world.network(childNetwork(1, 22))), '10.0.4.0/22', 'around the scope')
  const { first } = world.allocation(allocate(1, { prefixLength: 24 }))
  t.equal(formatCidr({ family: 4, first, prefixLength: 24 }), '10.0.3.0/24', 'a block')
  world.result(grant(MIA, 'manage', '10.0.0.0/16'))
  t.match(mia.run(childNetwork(1, 23)), { result: { network: { first: 0x0a000000n } } })
  t.end()
})

t.test('every pool strategy skips granted space, and the refusal names the cause', t => {
  for (const strategy of ['first', 'last', 'best', 'least_recently_released'] as const) {
    const world = worldOfMembers()
    world.result(pool('links', '10.0.0.0/22', { strategy }))
    for (const cidr of [WHOLE, '10.0.3.0/24']) world.result(grant(MIA, 'view', cidr))
    t.equal(world.block(block('links', 24)), '10.0.2.0/24', strategy)
    t.equal(world.refusal(block('links', 24)).code, 'space-set-aside')
    world.result({ type: 'grant.delete', id: 2 })
    t.equal(world.block(block('links', 24)), '10.0.3.0/24')
  }
  t.end()
})

t.test('an admin in the team does not count as the holder', t => {
  const world = worldWith(WHOLE)
  world.result(grant(ROOT, 'manage', WHOLE))
  t.match(new Caller(world, ROOT).run(deleteNetwork(2)), {
    warnings: [{ code: 'grants-end', count: 2, names: /^mia: 10.0.0.0\/23, / }],
  })
  t.end()
})

t.test('automatic choice skips the scope of a token that outlives its network', t => {
  const world = worldWith(WHOLE)
  for (const userId of [JOE, MIA])
    new Caller(world, userId, { scopes: [cidrScope(WHOLE)], level: 'view' })
  t.match(world.run(deleteNetwork(2)), { warnings: [{}, { code: 'tokens-stay-wider', count: 1 }] })
  t.equal(formatCidr(world.network(childNetwork(1, 23))), '10.0.2.0/23')
  world.result({ type: 'api-token.revoke', id: 1 })
  t.equal(formatCidr(world.network(childNetwork(1, 23))), WHOLE, "mia's token ended with her grant")
  t.end()
})

t.test('an undo brings a grant back with its id, and so does the undo of a shrink', t => {
  const world = worldWith(WHOLE)
  const [before] = world.ledger.identities().grants()
  world.result(undoDeletion(world.run(deleteWithContents(2)).revision))
  t.same(world.ledger.identities().grants(), [{ ...before, revision: world.revision }])
  const shrunk = world.run(resize(2, '10.0.0.0/24'))
  t.same(warningsOf(shrunk), ['grants-shrink'])
  const undone = world.run(undoing(shrunk.revision, resize(2, WHOLE)))
  t.same(world.ledger.identities().grants(), [{ ...before, revision: undone.revision }])
  world.result(undoing(undone.revision, resize(2, '10.0.0.0/24')))
  t.equal(scopesOf(world), '10.0.0.0/24', 'undoing the undo shrinks it again')
  t.end()
})

t.test('an undo brings back neither revoked access nor access to a later tenant', t => {
  const revoked = worldWith(WHOLE, HALVES)
  const first = revoked.run(deleteNetwork(2))
  revoked.result({ type: 'grant.delete', id: 2 })
  t.same(warningsOf(revoked.run(undoDeletion(first.revision))), ['grants-not-restored'])
  t.equal(scopesOf(revoked), '')

  const reused = worldWith(WHOLE, ['10.0.0.0/24'])
  const second = reused.run(deleteNetwork(2))
  reused.network('10.0.1.0/24')
  t.same(warningsOf(reused.run(undoDeletion(second.revision))), ['grants-not-restored'])
  t.equal(scopesOf(reused), '')
  t.end()
})

t.test("a source's removal ends a grant, and an import's undo ends only later grants", t => {
  const world = worldOfMembers(new SourceWorld()) as SourceWorld
  world.result(grant(MAX, 'view', WHOLE))
  world.sync([networkStep(WHOLE)])
  const creation = world.lastUid
  world.result(grant(MIA, 'manage', WHOLE))
  world.undo(creation)
  t.same([scopesOf(world), scopesOf(world, MAX)], ['', WHOLE])

  world.sync([networkStep(WHOLE)])
  t.same(world.sync([removal('network', world.networkRow(2))]), [])
  t.equal(scopesOf(world, MAX), '')
  t.same(world.undo(), [])
  t.equal(scopesOf(world, MAX), WHOLE)
  t.end()
})

t.test('a change that would cut too many grants is refused', t => {
  const world = worldOfMembers()
  for (const cidr of ['2001:db8::/127', '2001:db8::2/127']) world.network(cidr)
  for (let addressesMax = 1; addressesMax <= 11; addressesMax++)
    world.result(grant(MIA, 'manage', '2001:db8::/32', { addressesMax }))
  t.match(world.refusal(deleteNetwork(1)), { code: 'too-many-grant-changes', rows: 11 * 96 })
  t.end()
})

t.test("the next free region skips the space of somebody else's grant", t => {
  const world = worldOfMembers()
  const lowest = worldOfMembers().network(region('US'))
  world.result(grant(MIA, 'manage', formatCidr(lowest)))
  t.equal(world.network(region('US')).first, lowest.first + 256n)
  t.end()
})
