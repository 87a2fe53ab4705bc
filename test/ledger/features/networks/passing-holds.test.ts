// What becomes of the holds of a network that is deleted without its contents.
import type { Command } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { deleteSite, deleteWithContents, undoDeletion } from '../../deletion-commands.js'
import {
  allocate,
  block,
  deleteNetwork,
  expire,
  HOUR_MS,
  network,
  pool,
  release,
  World,
} from '../../world.js'

const IP = '10.0.0.1'
const LAN = network('10.0.0.0/24', { holdHours: 24, tags: ['site=bonn'] })
const ON_HOLD = { code: 'address-taken', holder: { kind: 'hold' } }

/** @returns the world, and the id of a network in which `IP` is on hold */
function lanAfter(...commands: Command[]): [World, number] {
  const world = new World()
  for (const command of commands) world.result(command)
  const { id } = world.network(LAN)
  world.result(release(world.allocation(allocate(id)).id))
  return [world, id]
}

const surroundings = { 'a parent': [network('10.0.0.0/16')], 'no parent': [] }
for (const [name, commands] of Object.entries(surroundings))
  t.test(`with ${name}, the hold lasts through an undo and into the next network`, async t => {
    const [world, id] = lanAfter(...commands)
    world.result(deleteNetwork(id))
    t.has(world.refusal(allocate(0, { vrf: 'default', address: IP, outside: true })), ON_HOLD)
    world.result(undoDeletion(world.revision - 1))
    t.has(world.refusal(allocate(id, { ip: IP })), ON_HOLD)
    world.result(deleteNetwork(id))
    const next = allocate(world.network(LAN).id, { ip: IP })
    t.has(world.refusal(next), ON_HOLD)
    world.timeMs += 24 * HOUR_MS
    world.result(expire())
    t.ok(world.run(next).ok)
  })

t.test('a hold that fills its network passes to the parent', async t => {
  const world = new World()
  world.network('10.0.0.0/16')
  world.network(network(`${IP}/32`, { holdHours: 24 }))
  world.result(release(world.allocation(allocate(2)).id))
  world.result(deleteNetwork(2))
  t.has(world.refusal(allocate(1, { ip: IP })), ON_HOLD)
})

t.test('in a block, the hold prevents the deletion until it is due', async t => {
  const [world, id] = lanAfter(pool('lans', '10.0.0.0/16'), block('lans', 24))
  t.has(world.refusal(deleteNetwork(id)), { code: 'hold-would-end', ip: IP })
  world.timeMs += 24 * HOUR_MS
  t.ok(world.run(deleteNetwork(id)).ok)
})

t.test('a site with a hold is deleted only with its contents, which ends the hold', async t => {
  const [world, id] = lanAfter()
  t.has(world.refusal(deleteSite('bonn', false)), { code: 'hold-would-end', ip: IP })
  world.result(deleteWithContents(id))
  t.ok(world.run(allocate(world.network(LAN).id, { ip: IP })).ok)
})
