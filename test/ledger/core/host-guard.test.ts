// The ledger judges the host names and Ansible settings that a member's command writes, whatever its type.
import { replaceAllocation } from '../../../src/ledger/core/claims/allocation-changes.js'
import type { CommandContext } from '../../../src/ledger/core/command-context.js'
import { type Decision, done } from '../../../src/ledger/core/decision.js'
import {
  type Allocation,
  COMMAND_VERSION,
  type Command,
  HOST_GUARD_VERSION,
  type ImportCommand,
  type ImportExceptions,
  partId,
  type TransactionStep,
} from '../../../src/ledger/index.js'
import { commandTable } from '../../../src/ledger/registry.js'
import { t } from '../../support/tap.js'
import { deleteWithContents, undoDeletion } from '../deletion-commands.js'
import { Caller, grant, MIA, ROOT } from '../granted.js'
import { host } from '../import-samples.js'
import { reserveCidr, toHost } from '../office.js'
import { worldOfUsers } from '../users.js'
import { allocate, moveHost, release, restore, type World } from '../world.js'
import { hostWith, rename } from '../zone-commands.js'

const [HERS, THEIRS] = [1, 2]
const UID = '5f0c1a2b3c4d'
const SETTING = { ansible_connection: 'local' }
const NAME_REFUSED = /hostname db is the name of a host that you may not edit/
const SETTING_REFUSED = /custom_fields.ansible_connection local is an Ansible setting/

/** Mia manages the first of two networks. */
function start() {
  const world = worldOfUsers()
  world.result({ type: 'service-account.create', username: 'mia', role: 'member' })
  world.network('10.1.0.0/24')
  world.network('10.2.0.0/24')
  world.result(grant(MIA, 'manage', '10.1.0.0/16'))
  const add = (networkId: number, hostname: string): number =>
    world.allocation(allocate(networkId, { count: 1 }, { hostname })).id
  return { world, add, mia: new Caller(world, MIA) }
}

function transaction(...steps: TransactionStep[]): Command {
  return { type: 'transaction', steps }
}

function importOf(commands: readonly ImportCommand[]): Command {
  const steps = JSON.stringify(commands.map((command, row) => ({ row, command })))
  const counts = { partCount: 1, stepCount: commands.length }
  return { type: 'import.create', uid: UID, name: null, about: '{}', rows: '', ...counts, steps }
}

function finishImport(world: World): ImportExceptions {
  const { imports, parts } = world.rows.imports
  for (let now = imports.byKey(UID); now?.state.endsWith('ing'); now = imports.byKey(UID))
    world.result({ type: 'import.advance', uid: UID, part: now.part, step: now.step })
  return JSON.parse(parts.byKey(partId(UID, 0))?.news ?? '{}')
}

t.test('a command type that no check knows is refused and rolled back', async t => {
  const { world, add, mia } = start()
  const id = add(HERS, 'spare')
  add(THEIRS, 'db')
  const stored = world.rows.allocation(id) as Allocation
  const rule = (context: CommandContext, { set }: { set: Partial<Allocation> }): Decision => {
    const after = { ...stored, ...set, revision: context.revision }
    replaceAllocation(context, 'allocation.updated', stored, after)
    return done()
  }
  const planted = { ...commandTable['allocation.release'], rule }
  Object.assign(commandTable, { planted })
  t.teardown(() => void Reflect.deleteProperty(commandTable, 'planted'))
  const plant = (set: object) => ({ ...release(id), type: 'planted', set }) as unknown as Command
  const { details } = world.allocation(hostWith(THEIRS, '10.2.0.9', 'other', SETTING))

  t.match(mia.tries(plant({ hostname: 'db' })), NAME_REFUSED)
  t.match(mia.tries(plant({ details })), SETTING_REFUSED)
  t.strictSame(world.rows.allocation(id), stored)
  t.strictSame(world.lastChanges(), [])
  t.equal(mia.tries(plant({ hostname: 'web' })), 'ok')
  const narrowed = new Caller(world, ROOT, { level: 'manage', scopes: [] })
  t.equal(narrowed.tries(plant({ hostname: 'db', details })), 'ok', 'an admin may')
})

t.test('an older command version applies the command unchecked', async t => {
  const { world, add, mia } = start()
  const id = add(HERS, 'spare')
  add(THEIRS, 'db')
  const cluster = world.ledger.cluster()
  t.equal(cluster?.commandVersion, COMMAND_VERSION)
  if (cluster !== null)
    world.rows.saveCluster({ ...cluster, commandVersion: HOST_GUARD_VERSION - 1 })
  world.ledger = world.reopened()
  t.equal(mia.tries(rename(id, 'db')), 'ok')
})

t.test('a transaction is judged by its result, and the refusal names the step', async t => {
  const { world, add, mia } = start()
  const id = add(HERS, 'spare')
  add(THEIRS, 'db')
  const figures = world.figures(HERS)
  const tries = (...steps: TransactionStep[]) => mia.tries(transaction(allocate(HERS), ...steps))
  t.match(tries(rename(id, 'db'), allocate(HERS)), /^step-refused 1 invalid hostname db/)
  t.match(tries(rename(id, 'db'), release(id)), NAME_REFUSED, 'an admin might restore it')
  t.match(tries(hostWith(HERS, '10.1.0.9', 'web', SETTING)), /^step-refused 1 invalid custom/)
  t.equal(world.figures(HERS), figures)
  t.equal(tries(rename(id, 'db'), rename(id, 'web')), 'ok')
})

t.test('two addresses that get a name together do not vouch for each other', async t => {
  const { world, add, mia } = start()
  add(HERS, 'db')
  add(HERS, 'db')
  const { revision } = mia.run(deleteWithContents(HERS))
  add(THEIRS, 'db')
  t.match(mia.tries(undoDeletion(revision)), NAME_REFUSED)
  t.equal(world.ledger.network(HERS), null)
})

t.test('a member does not become the one who ended an address by ending it again', async t => {
  const { world, add, mia } = start()
  add(THEIRS, 'db')
  const id = add(HERS, 'db')
  world.result(release(id))
  t.match(mia.tries(transaction(restore(id), release(id))), NAME_REFUSED)
})

t.test(
  'a stored setting stays with a host that moves, and passes on from a reservation',
  async t => {
    const { world, mia } = start()
    const { id } = world.allocation(hostWith(HERS, '10.1.0.1', 'web', SETTING))
    t.equal(mia.tries(transaction(release(id), restore(id))), 'ok')
    t.equal(mia.tries(moveHost(id, { ip: '10.1.0.2' })), 'ok')
    t.match(mia.tries(restore(id)), SETTING_REFUSED)

    const reserved = reserveCidr('10.1.0.3/32', { details: { customFields: SETTING } })
    t.match(mia.tries(reserved), SETTING_REFUSED)
    const request = world.request(reserved, { version: COMMAND_VERSION })
    world.apply({ ...request, origin: { ...request.origin, actor: 'mia', userId: MIA } })
    t.equal(mia.tries(toHost(1, 'app')), 'ok')
    t.match(world.rows.allocation(id + 2)?.details?.customFields, SETTING)
  },
)

t.test('an import and its undo skip only the steps that are not allowed', async t => {
  const { world, add, mia } = start()
  const [first, second] = [add(HERS, 'spare'), add(HERS, 'mail')]
  const steps = [
    host('10.1.0.10', { facts: { customFields: SETTING } }),
    rename(first, 'db'),
    rename(second, 'old-mail'),
    host('10.1.0.11'),
  ]
  t.equal(mia.tries(importOf(steps)), 'ok')
  add(THEIRS, 'db')
  t.ok(new Caller(world, ROOT).run({ type: 'import.apply', uid: UID }).ok, 'her rights count')
  t.match(finishImport(world).refused, [
    [0, 'allocation.create', { field: 'custom_fields.ansible_connection' }],
    [1, 'allocation.update', { field: 'hostname' }],
  ])
  t.match(world.figures(HERS), /^\d+ 3 /)

  add(THEIRS, 'mail')
  t.equal(mia.tries({ type: 'import.undo', uid: UID }), 'ok')
  t.match(finishImport(world).kept, [[2, { field: 'hostname', value: 'mail' }]])
  t.match(world.figures(HERS), /^\d+ 2 /)
  const nameOf = (id: number) => world.rows.allocation(id)?.hostname
  t.same([nameOf(first), nameOf(second)], ['spare', 'old-mail'])
})
