// The limit on the bytes that one command adds to the audit log.
import { deepStrictEqual } from 'node:assert'
import { UNDO_SIZE_VERSION } from '../../../src/ledger/declarations/command-versions.js'
import {
  CHANGE_BYTES_MAX,
  COMMAND_VERSION,
  type Command,
  SIZE_LIMIT_VERSION,
  stepText,
} from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { deleteSite, deleteWithContents, undoDeletion } from '../deletion-commands.js'
import { Caller, grant, MIA, ROOT, worldOfMembers } from '../granted.js'
import { heavyHost, LONGEST_FIELDS } from '../heavy-hosts.js'
import { keep } from '../holder-commands.js'
import { asUser, refusalOf, reserve, reserveCidr, subnet } from '../office.js'
import { move, split, vrf } from '../reshaping.js'
import {
  allocate,
  deletePool,
  expire,
  GENESIS,
  HOUR_MS,
  network,
  number,
  numberPool,
  pool,
  release,
  sweep,
  World,
} from '../world.js'

const BONN = { tags: ['site=bonn'] }
/** The changes of this many heavy hosts exceed the limit. */
const TOO_MANY = 90
const ids = Array.from({ length: TOO_MANY }, (_, index) => index + 1)

const rename: Command<'site.rename'> = {
  type: 'site.rename',
  from: ['bonn'],
  to: 'kiel',
  title: null,
  relabels: [
    { kind: 'network', value: 'kiel', ids: [2] },
    { kind: 'allocation', value: 'kiel', ids },
  ],
}
const releaseAll: Command<'transaction'> = {
  type: 'transaction',
  steps: ids.map(id => release(id)),
}
const items = ids.map(id => ({ key: String(id), id }))

/** Network 2 is Bonn's, lies in network 1, and has the hosts from 10.1.0.129 on. Mia manages both. */
function heavySite(version = COMMAND_VERSION): World {
  const world = worldOfMembers(new World(true, version))
  world.result(grant(MIA, 'manage', '10.0.0.0/8'))
  world.result(vrf('red'))
  world.network('10.0.0.0/8')
  world.network(network('10.1.0.0/22', { ...BONN, holdHours: 1 }))
  for (const id of ids) {
    const place = { ip: `10.1.0.${128 + id}` }
    world.result(heavyHost(2, { ...BONN, place, holder: `pod/${id}`, ttlMs: HOUR_MS }))
  }
  return world
}

function stateOf(world: World, ledger = world.ledger): unknown {
  const { rows } = world
  return {
    hosts: ids.map(id => rows.allocation(id)),
    changes: rows.changeCount(),
    networks: [...ledger.networksInTreeOrder(1)].map(one => [one, ledger.statistics(one.id)]),
    labels: ['site=bonn', 'site=kiel'].map(tag => ledger.tagUses().count(tag)),
  }
}

/** Runs the batches to their end. @returns the rows of each */
function batchesOf(world: World, next: (rowsDone: number) => Command): number[] {
  const batches: number[] = []
  for (let more = true; more;) {
    const result = world.result(next(batches.reduce((sum, rows) => sum + rows, 0)))
    if (result.type !== 'slice') throw new Error(`a ${result.type} is no batch`)
    batches.push(result.rows)
    more = result.more
  }
  return batches
}

t.test('a command that would record too many bytes is refused, and changes nothing', async t => {
  const world = heavySite()
  const before = stateOf(world)
  const commands: readonly Command[] = [
    deleteSite('bonn'),
    deleteWithContents(2),
    rename,
    move(2, 'red'),
    split(2, 25),
    network('10.1.0.0/24'),
    subnet('10.1.0.0/24'),
    { type: 'network.delete', id: 2, ifRevision: null, toParent: true },
    releaseAll,
    { type: 'bulk', steps: ids.map(id => release(id)) },
    { type: 'transaction', steps: [release(1), move(2, 'red')] },
    keep('pod/', world.revision),
  ]
  for (const command of commands) {
    const refusal = { code: 'too-many-bytes', command: command.type, bytesMax: CHANGE_BYTES_MAX }
    t.strictSame(world.refusal(command), refusal)
    const stamp = { revision: world.revision + 1, timeMs: world.timeMs }
    t.strictSame(refusalOf(world.ledger.rehearse(world.request(command), stamp)), refusal)
    deepStrictEqual(stateOf(world), before)
  }
  for (const command of [deleteSite('bonn'), rename, releaseAll])
    t.match(new Caller(world, MIA).tries(command), /^too-many-bytes/)
  deepStrictEqual(stateOf(world), before)
  deepStrictEqual(stateOf(world, world.reopened()), before)
})

t.test('a refusal reads only a part of the contents, and writes none of them', async t => {
  const world = heavySite()
  for (let count = 0; count < 300; count++) world.result(heavyHost(2))
  const { rows } = world
  const claimsIn = rows.claimsIn.bind(rows)
  const work = { read: 0, written: 0 }
  rows.claimsIn = (...values) => {
    const claims = claimsIn(...values)
    work.read += claims.length
    return claims
  }
  rows.updateAllocation = () => void work.written++
  for (const command of [deleteSite('bonn'), move(2, 'red'), network('10.1.0.0/23')]) {
    work.read = 0
    t.equal(world.refusal(command).code, 'too-many-bytes')
    t.ok(work.read > 0 && work.read < 150, `${command.type} read ${work.read} hosts`)
  }
  t.equal(work.written, 0)
})

t.test('reading by pages finds each reservation once', async t => {
  const world = worldOfMembers()
  world.network(network('10.1.0.0/22', BONN))
  // The first page ends between a CIDR and the address at which it begins.
  for (let host = 1; host <= 127; host++) asUser(world, ROOT, reserve(`10.1.0.${host}`))
  for (let host = 0; host < 200; host++) asUser(world, ROOT, reserve(`10.1.1.${host}`))
  asUser(world, ROOT, reserveCidr('10.1.1.0/24'))
  world.result(deleteSite('bonn'))
  const cancelled = world.lastChanges().filter(({ entity }) => entity === 'reservation')
  t.equal(cancelled.length, 328)
  t.equal(new Set(cancelled.map(({ entityId }) => entityId)).size, 328)
})

t.test('released hosts do not count while they are on hold', async t => {
  const world = heavySite()
  world.result({ type: 'transaction', steps: releaseAll.steps.slice(0, 20) })
  t.ok(world.run(deleteSite('bonn')).ok)
})

t.test('a pool with heavy blocks is deleted once some are released', async t => {
  const world = new World()
  world.pool(pool('edge', '10.1.0.0/16'))
  for (const _ of ids) world.result(heavyHost(1, { place: { prefixLength: 28 } }))
  const before = stateOf(world)
  t.equal(world.refusal(deletePool('edge')).code, 'too-many-bytes')
  deepStrictEqual(stateOf(world), before)
  for (const id of ids.slice(0, 20)) world.result(release(id))
  t.ok(world.run(deletePool('edge')).ok)
})

t.test("a pool's deletion is refused cleanly if its last change exceeds the limit", async t => {
  const world = new World()
  world.result(subnet('10.1.0.0/16', { customFields: LONGEST_FIELDS }))
  world.pool(pool('edge', '10.1.0.0/16'))
  for (const _ of ids) world.result(heavyHost(1, { place: { prefixLength: 28 } }))
  // The network's change is as large as a block's, so at one of these sizes it is the change that exceeds the limit.
  let releasedCount = 0
  while (!world.run(deletePool('edge')).ok) {
    deepStrictEqual(stateOf(world), stateOf(world, world.reopened()))
    world.result(release(++releasedCount))
  }
  t.ok(releasedCount > 0)
})

t.test('an undo has a limit only if it can reach more than its change did', async t => {
  const restoreAll = ids.map(id => ({ type: 'allocation.restore', id, ifRevision: null }) as const)
  const relabels = rename.relabels.map(one => ({ ...one, value: 'bonn' }))
  const pairs: readonly (readonly [Command, (undoes: number) => Command])[] = [
    [deleteSite('bonn'), undoDeletion],
    [releaseAll, undoes => ({ type: 'transaction', steps: restoreAll, undoes })],
    [move(2, 'red'), undoes => ({ type: 'transaction', steps: [move(2, 'default')], undoes })],
    [rename, undoes => ({ ...rename, from: ['kiel'], to: 'bonn', relabels, undoes })],
  ]
  for (const version of [UNDO_SIZE_VERSION - 1, UNDO_SIZE_VERSION])
    for (const [command, undoOf] of pairs) {
      const world = heavySite(SIZE_LIMIT_VERSION - 1)
      world.result(command)
      const undo = undoOf(world.revision)
      world.apply(world.request(GENESIS, { version }))
      t.equal(world.ledger.version(), version)
      const canGrow = command.type === 'network.move' || command.type === 'site.rename'
      if (canGrow && version === UNDO_SIZE_VERSION) {
        const before = stateOf(world)
        t.has(world.refusal(undo), { code: 'too-many-bytes', command: command.type })
        deepStrictEqual(stateOf(world), before)
        continue
      }
      world.result(undo)
      t.match(world.rows.allocation(TOO_MANY), { status: 'allocated', vrfId: 1, ...BONN })
    }
})

t.test('a trial gives up on heavy hosts, and the planning of an undo stops reading', async t => {
  const world = heavySite()
  const before = stateOf(world)
  const stamp = { revision: world.revision + 1, timeMs: world.timeMs }
  for (const command of [rename, releaseAll])
    t.equal(world.ledger.tryToRehearse(world.request(command), stamp), null, command.type)
  deepStrictEqual(stateOf(world), before)
  t.match(world.ledger.plan.effectsOf(move(2, 'red')), { refusal: { code: 'too-many-bytes' } })
})

t.test('a batch of a background job ends early, and later batches do the rest', async t => {
  const expected = [21, 21, 21, 21, 6]
  const world = heavySite()
  world.result({ type: 'clock.set', how: 'clocks', byMs: -60_000, corrections: 0 })
  t.strictSame(
    batchesOf(world, () => ({ type: 'clock.move', rowsMax: 250 })),
    expected,
  )
  world.timeMs += 2 * HOUR_MS
  t.strictSame(
    batchesOf(world, () => expire(250)),
    expected,
  )
  t.equal(world.rows.allocation(TOO_MANY)?.status, 'expired')
})

t.test('tagging heavy hosts is refused at once, and done by a job', async t => {
  const world = worldOfMembers()
  const region = { name: 'north', owner: null, description: null, tags: [] }
  world.result({ type: 'region.create', place: { cidr: '10.5.1.0/24' }, region })
  for (const _ of ids) world.result(heavyHost(1))
  const work = { resourceType: 'host', operation: 'add', tags: ['a=1'], items } as const
  t.equal(refusalOf(asUser(world, ROOT, { type: 'tags.apply', ...work })).code, 'too-many-bytes')
  asUser(world, ROOT, { type: 'job.create', ...work })
  const batches = batchesOf(world, from => ({ type: 'job.advance', id: 1, from, count: 100 }))
  t.strictSame(batches, [21, 21, 21, 21, 6])
  t.strictSame(world.rows.allocation(TOO_MANY)?.tags, ['a=1'])
})

t.test('a sweep that ends early keeps its deletion pending', async t => {
  const world = new World()
  world.result(numberPool('targets', { rangeEnd: 999 }))
  for (let count = 0; count < 900; count++) world.result(number('targets'))
  const details = { customFields: LONGEST_FIELDS }
  for (let count = 0; count < 30; count++) world.result({ ...number('targets'), details })
  world.result({ type: 'number-pool.delete', name: 'targets', ifRevision: null })
  t.strictSame(
    batchesOf(world, () => sweep(250)),
    [21, 10],
  )
  t.strictSame(world.rows.numberClaims(1, 1), [])
})

t.test('an import skips a network that would take over too much, and goes on', async t => {
  const world = heavySite()
  const commands = [subnet('10.1.0.0/24'), subnet('10.1.1.0/24')]
  const steps = commands.map((command, row) => stepText({ row, command }, COMMAND_VERSION))
  const header = { uid: 'one', name: null, about: '{}', partCount: 1, stepCount: 2 }
  world.result({ type: 'import.create', ...header, rows: '', steps: `[${steps.join(',')}]` })
  world.result({ type: 'import.apply', uid: 'one' })
  world.result({ type: 'import.advance', uid: 'one', part: 0, step: 0 })
  t.match(world.rows.imports.imports.byKey('one'), { state: 'applied', made: 1, refused: 1 })
  t.equal(world.rows.allocation(1)?.networkId, 2)
})

t.test('3,900 ordinary hosts stay below the limit', async t => {
  const world = new World()
  world.network(network('10.1.0.0/19', BONN))
  for (let index = 0; index < 3900; index++) {
    const hostname = `server-${index}.corp.example`
    const description = `Application server ${index} in rack ${index % 40}`
    const tags = ['prod', 'linux', 'site=bonn']
    const customFields = { rack: `r${index % 40}`, ticket: `T-${index}`, serial: 'CZ20481234' }
    const facts = { owner: 'servers', customFields }
    world.result({ ...allocate(1, { count: 1 }, { hostname, description, tags }), facts })
  }
  world.result(deleteSite('bonn'))
  const images = world.lastChanges().map(({ before, after }) => [before, after])
  t.ok(JSON.stringify(images).length < 0.7 * CHANGE_BYTES_MAX, 'there is room to spare')
})
