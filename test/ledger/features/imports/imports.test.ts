// Imports in the ledger: stored in parts, applied step by step exactly once, and undone. A step is one command.
// An import counts the steps run so far (`taken`), the entities created or changed (`made`), and those that an undo
// skipped because they were modified since (`kept`).

import {
  type Command,
  IMPORTS_MAX,
  type Import,
  type ImportCommand,
  type ImportExceptions,
  PREVIEW_LIMIT_VERSION,
  partId,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { asUser, refusalOf, subnet } from '../../office.js'
import { worldOfUsers } from '../../users.js'
import { allocate, block, deletePool, network, pool, release, sweep, World } from '../../world.js'

const UID = '5f0c1a2b3c4d'
const [ANN, BEN] = [2, 3]

const stepsJson = (commands: readonly ImportCommand[], from = 0) =>
  JSON.stringify(commands.map((command, at) => ({ row: from + at, command })))

function create(commands: readonly ImportCommand[], set: object = {}): Command {
  const fileFields = { uid: UID, name: 'plan.csv', about: '{}', rows: '' }
  const counts = { partCount: 1, stepCount: commands.length }
  return {
    type: 'import.create',
    ...fileFields,
    ...counts,
    steps: stepsJson(commands),
    ...set,
  } as Command
}

const storedImport = (world: World, uid = UID) => world.rows.imports.imports.byKey(uid) as Import
/** The rows that did not go as planned: `refused`, `same` (already existed) and `kept` (could not be undone). */
const exceptionsOf = (world: World, part = 0) =>
  JSON.parse(world.rows.imports.parts.byKey(partId(UID, part))?.news ?? '{}') as ImportExceptions

/** Advances the import to its end, as the leader does. @returns the number of commands needed */
function runToEnd(world: World): number {
  for (let count = 1; ; count++) {
    const { part, step } = storedImport(world)
    const result = world.result({ type: 'import.advance', uid: UID, part, step })
    // A `slice` is the result of one batch: how many `rows` it handled, and whether `more` remain.
    if (result.type !== 'slice' || !result.more) return count
  }
}

const host = (ip: string, hostname: string): ImportCommand => ({
  ...{ type: 'allocation.create', vrf: 'default', place: { ip }, hostname },
})
const sampleCommands: readonly ImportCommand[] = [
  { type: 'vrf.create', name: 'guest', description: null },
  { ...(subnet('10.0.0.0/24', { gateway: '10.0.0.1' }) as ImportCommand) } as ImportCommand,
  host('10.0.0.5', 'a'),
  { type: 'allocation.create', vrf: 'default', place: { first: '10.0.0.10', last: '10.0.0.20' } },
  { type: 'reservation.add', vrf: 'default', uid: 'r1', ip: '10.0.0.6', reason: 'later' },
  {
    ...{ type: 'number-pool.create', name: 'vlans', description: null, kind: 'vlan', format: null },
    ...{ administrator: null, rangeStart: 1, rangeEnd: 4094 },
  },
  { type: 'number.allocate', pool: 'vlans', value: '30', description: 'web', owner: null },
]

t.test('undoing an import removes everything it created', t => {
  const world = new World()
  const vrfs = world.ledger.vrfs().length
  world.result(create(sampleCommands))
  t.match(storedImport(world), { state: 'planned', stepCount: sampleCommands.length })
  t.equal(world.ledger.vrfs().length, vrfs, 'nothing has happened yet')
  const step = { uid: UID, part: 0, step: 0 }
  t.match(world.result({ type: 'import.advance', ...step }), { rows: 0, more: false })

  world.result({ type: 'import.apply', uid: UID })
  runToEnd(world)
  t.match(storedImport(world), {
    state: 'applied',
    taken: sampleCommands.length,
    refused: 0,
    made: sampleCommands.length,
  })
  const [change] = world.rows.changes().slice(-1)
  t.match(change?.origin, { actor: 'alice', userAgent: `import ${UID} of plan.csv` })
  t.match(
    world.result({ type: 'import.advance', ...step }),
    { rows: 0, more: false },
    'a repeated step does nothing',
  )

  world.result({ type: 'import.undo', uid: UID })
  runToEnd(world)
  t.match(storedImport(world), { state: 'undone', made: 0, kept: 0 })
  t.equal(world.ledger.vrfs().length, vrfs)
  t.equal(world.ledger.network(1), null)
  t.equal(world.ledger.numberPool('vlans'), null)
  t.end()
})

t.test('undo keeps anything that was modified after the import', t => {
  const world = new World()
  world.result(network('10.1.0.0/24', { holdHours: 24 }))
  world.result(allocate(1, { ip: '10.1.0.9' }, { hostname: 'old' }))
  const set = { hostname: 'new', description: 'said', customFields: { rack: '1' } }
  const updateHost = { type: 'allocation.update', id: 1, ifRevision: null, set } as const
  const networkChanges = { description: 'Office', customFields: { rack: '1' } }
  const updateNetwork = {
    type: 'subnet.update',
    id: 1,
    ifRevision: null,
    set: networkChanges,
  } as const
  world.result(
    create([
      host('10.1.0.1', 'a'),
      host('10.1.0.2', 'b'),
      host('10.1.0.3', 'c'),
      updateHost,
      updateNetwork,
    ]),
  )
  world.result({ type: 'import.apply', uid: UID })
  runToEnd(world)
  t.match(world.rows.allocation(1), { hostname: 'new', details: { customFields: { rack: '1' } } })
  world.result({ type: 'allocation.update', id: 3, ifRevision: null, set: { hostname: 'mine' } })
  world.result(release(4))

  world.result({ type: 'import.undo', uid: UID })
  runToEnd(world)
  t.match(storedImport(world), { state: 'undone', kept: 1 })
  t.match(exceptionsOf(world).kept, [[1, { code: 'revision-mismatch' }]])
  t.match(
    world.rows.allocation(2),
    { status: 'released', heldUntilMs: null },
    'released without a hold',
  )
  t.match(world.rows.allocation(3), { status: 'allocated', hostname: 'mine' })
  t.match(world.rows.allocation(1), { hostname: 'old', description: null })
  t.match(world.ledger.network(1), { description: null, subnet: { customFields: {} } })
  t.end()
})

t.test('existing and invalid rows do not stop the other rows', t => {
  const world = new World()
  world.result(network('10.0.0.0/24'))
  world.result(allocate(1, { ip: '10.0.0.5' }))
  const existingVrf = { type: 'vrf.create', name: 'default', description: null } as const
  const expiredHost = { ...host('10.0.0.8', 'd'), expiresMs: 1 } as ImportCommand
  world.result(
    create([
      existingVrf,
      host('10.0.0.5', 'a'),
      host('10.9.0.1', 'b'),
      host('10.0.0.7', 'c'),
      expiredHost,
    ]),
  )
  world.result({ type: 'import.apply', uid: UID })
  runToEnd(world)
  t.match(storedImport(world), { state: 'applied', taken: 5, refused: 3, made: 1 })
  t.match(exceptionsOf(world), {
    same: [[0, 'vrf.create']],
    refused: [
      [1, 'allocation.create', { code: 'address-taken' }],
      [2, 'allocation.create', { code: 'address-in-no-network' }],
      [4, 'allocation.create', { code: 'invalid', reason: 'is over by now' }],
    ],
  })
  t.end()
})

t.test('a large import runs in small commands and resumes at the exact step', t => {
  const world = new World()
  world.result(network('10.2.0.0/16'))
  const hosts = Array.from({ length: 600 }, (_, at) =>
    host(`10.2.${1 + (at >> 8)}.${at & 255}`, `h${at}`),
  )
  world.result(create(hosts.slice(0, 300), { partCount: 2, stepCount: 600 }))
  const refusal = refusalOf(world.run({ type: 'import.apply', uid: UID }))
  t.match(refusal, { code: 'import-state', state: 'filling' })
  // The import is `filling` until all its parts have arrived. Sending a part twice does no harm.
  const second = { uid: UID, part: 1, rows: '', steps: stepsJson(hosts.slice(300), 300) }
  world.result({ type: 'import.fill', ...second })
  world.result({ type: 'import.fill', ...second })
  world.result({ type: 'import.apply', uid: UID })
  world.result({ type: 'import.advance', uid: UID, part: 0, step: 0 })
  t.match(storedImport(world), { part: 0, step: 250, taken: 250 })
  world.result({ type: 'import.advance', uid: UID, part: 0, step: 0 })
  t.match(storedImport(world), { taken: 250 }, 'a repeated step does nothing')
  t.equal(runToEnd(world), 3)
  t.match(storedImport(world), { state: 'applied', taken: 600, made: 600 })
  world.result({ type: 'import.undo', uid: UID })
  runToEnd(world)
  t.match(world.ledger.statistics(1), { allocated: 0n })
  t.end()
})

t.test('an undo leaves the blocks of a deleted pool to the sweep', t => {
  const world = new World()
  world.result(pool('links', '10.4.0.0/22'))
  for (let count = 0; count < 900; count++) world.result(block('links', 32))
  const place = { vrf: 'default', network: '10.4.0.0/22', cidr: '10.4.3.252/30' }
  world.result(create([{ type: 'block.place', ...place }]))
  world.result({ type: 'import.apply', uid: UID })
  runToEnd(world)
  world.result(deletePool('links'))
  t.match(world.rows.allocation(901), { status: 'allocated' })
  world.result({ type: 'import.undo', uid: UID })
  runToEnd(world)
  t.match(storedImport(world), { state: 'undone', kept: 0 })
  world.result(sweep())
  t.match(world.rows.allocation(901), { status: 'released' })
  t.end()
})

t.test('an import is private to its user, and stops if that user is deactivated', t => {
  const world = worldOfUsers()
  world.result(network('10.3.0.0/24'))
  asUser(world, ANN, create([host('10.3.0.1', 'a')]))
  const apply = { type: 'import.apply', uid: UID } as const
  t.match(refusalOf(asUser(world, BEN, apply)), { code: 'import-not-found' })
  asUser(world, ANN, apply)
  world.result({
    type: 'user.update',
    id: ANN,
    ifRevision: null,
    set: { isActive: false },
  } as never)
  runToEnd(world)
  t.match(storedImport(world), { state: 'stopped', taken: 0 })
  t.end()
})

t.test('earlier command versions delete the oldest import that is not running', t => {
  const world = new World(true, PREVIEW_LIMIT_VERSION - 1)
  const uid = (at: number) => `import-${at}`
  for (let at = 0; at < IMPORTS_MAX; at++) world.result(create([], { uid: uid(at) }))
  world.result({ type: 'import.apply', uid: uid(0) })
  world.result(create([]))
  t.equal(storedImport(world, uid(1)), null)
  t.equal(world.rows.imports.parts.byKey(partId(uid(1), 0)), null)
  t.match(storedImport(world, uid(0)), { state: 'applying' })
  t.end()
})

t.test('a preview evicts only previews, and applying one evicts an applied import', async t => {
  const world = new World()
  const uidsOf = (name: string) => Array.from({ length: IMPORTS_MAX }, (_, at) => `${name}-${at}`)
  const applied = uidsOf('applied')
  const previews = uidsOf('preview')
  const evicted = () => [...applied, ...previews].filter(uid => storedImport(world, uid) === null)
  for (const uid of applied) {
    world.result(create([], { uid }))
    world.result({ type: 'import.apply', uid })
  }
  for (const uid of previews) world.result(create([], { uid }))
  t.match(world.refusal({ type: 'import.apply', uid: 'preview-0' }), { code: 'too-many-imports' })
  for (const uid of applied.slice(1))
    world.result({ type: 'import.advance', uid, part: 0, step: 0 })
  world.result(create([]))
  t.same(evicted(), ['preview-0'])
  for (const attempt of ['the running import stays', 'a retry evicts nothing']) {
    world.result({ type: 'import.apply', uid: UID })
    t.same(evicted(), ['applied-1', 'preview-0'], attempt)
  }
})
