// After a restore or a recovery, automatic choice waits until an admin confirms the data.

import type { LedgerState } from '../../../../src/ledger/core/command-context.js'
import { COMMAND_VERSION, type Command, RECOVERY_VERSION } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { inRange, range } from '../../range-commands.js'
import { region } from '../../user-data-commands.js'
import {
  allocate,
  block,
  childNetwork,
  moveHost,
  number,
  numberPool,
  pool,
  World,
} from '../../world.js'

const REFUSAL = { code: 'data-unconfirmed' } as const
const HELD = { ...allocate(1), holder: 'vm' }

/** Marks the state as a restore does. */
function restoredWorld(version = COMMAND_VERSION) {
  const world = new World(true, version)
  world.network('192.168.0.0/16')
  world.result(range(1, '192.168.0.100', '192.168.0.109'))
  world.pool(pool('links', '172.16.0.0/24'))
  world.result(numberPool('targets'))
  const regionId = region(world, '10.1.0.0/24').id
  const held = world.allocation(HELD)
  const state = Reflect.get(world.ledger, 'state') as LedgerState
  state.cluster &&= { ...state.cluster, isUnconfirmed: true }
  return { world, regionId, held }
}

t.test('every automatic choice waits for the confirmation', async t => {
  const { world, regionId, held } = restoredWorld()
  const facts = { owner: null, description: null, tags: [] }
  const commands: Command[] = [
    allocate(1),
    allocate(1, { count: 4 }),
    allocate(1, { prefixLength: 30 }),
    inRange(world.rows.ranges.all()[0]?.id ?? 0),
    { ...allocate(0), among: { ids: [1], filter: null } },
    childNetwork(1, 24),
    { ...childNetwork(0, 24), among: { ids: [1], filter: null } } as Command,
    block('links', 31),
    number('targets'),
    moveHost(held.id, { networkId: regionId }),
    { type: 'region.create', place: { country: 'US' }, region: { name: 'east', ...facts } },
    { type: 'hosts.create', regionId, hostnames: ['web'], description: null, tags: [], facts: {} },
  ]
  for (const command of commands) t.strictSame(world.refusal(command), REFUSAL, command.type)
  world.result({ type: 'data.confirm' })
  t.match(world.lastChanges(), [{ action: 'cluster.confirmed' }])
  for (const command of commands) t.ok(world.run(command).ok, command.type)
})

t.test('named addresses and existing holders are served meanwhile', async t => {
  const { world, held } = restoredWorld()
  t.equal(world.allocation(HELD).id, held.id)
  t.ok(world.run(allocate(1, { ip: '192.168.0.9' })).ok)
  t.equal(world.network('192.168.5.0/24').prefixLength, 24)
  for (const on of [false, true, true]) world.result({ type: 'effects.switch', on })
  t.strictSame(world.refusal(allocate(1)), REFUSAL, 'no switch of effects ends the wait')
})

t.test('an older cluster waits too, and confirms with a command that it knows', async t => {
  const { world } = restoredWorld(RECOVERY_VERSION - 1)
  world.result({ type: 'effects.switch', on: false })
  t.strictSame(world.refusal(allocate(1)), REFUSAL)
  world.result({ type: 'effects.switch', on: false })
  t.strictSame(world.lastChanges(), [])
  t.ok(world.run(allocate(1)).ok)
  t.has(world.ledger.cluster(), { effects: 'off', commandVersion: RECOVERY_VERSION - 1 })
})
