// A command ends only what it names: shared addresses, the targets of moves, and undone expiries.
import { type Command, ENDING_VERSION, OVERDUE_TTL_MS } from '../../../src/ledger/index.js'
import { IMPORTED_TAG } from '../../../src/lib/index.js'
import { t } from '../../support/tap.js'
import { promise, serve, setHost, withMac } from '../dhcp-commands.js'
import { take } from '../holder-commands.js'
import { reserve, subnet } from '../office.js'
import { allocate, HOUR_MS, moveHost, release, restore, World } from '../world.js'

const [GATEWAY, IP] = ['10.0.0.1', '10.0.0.5']
const HAS_HOLDERS = { code: 'address-has-holders', ip: IP, holders: ['a', 'b'] }
const SHARING = [take('a', 1, { ip: IP }, { facts: { shared: true } }), take('b', 1, { ip: IP })]

function worldAfter(commands: readonly Command[], version = ENDING_VERSION): World {
  const world = new World(true, version)
  for (const command of [subnet('10.0.0.0/24', { gateway: GATEWAY }), ...commands])
    world.result(command)
  return world
}

function undoOfLast(world: World, ...steps: Command<'transaction'>['steps']): Command {
  return { type: 'transaction', steps, undoes: world.revision }
}

t.test('an address with several holders is released only by force', async t => {
  const world = worldAfter(SHARING)
  t.strictSame(world.refusal(release(1)), HAS_HOLDERS)
  t.has(world.refusal({ type: 'bulk', steps: [release(1)] }), { refusal: HAS_HOLDERS })
  t.equal(world.allocation({ ...release(1), force: true }).status, 'released')
  world.result(restore(1))
  t.has(
    world.refusal(undoOfLast(world, release(1))),
    { refusal: HAS_HOLDERS },
    'the undo of a restore',
  )
  t.ok(worldAfter(SHARING, ENDING_VERSION - 1).run(release(1)).ok, 'the former rule')
})

t.test('an undo takes back the creation or the move of a shared address', async t => {
  const created = worldAfter([{ type: 'transaction', steps: SHARING }])
  t.ok(created.run(undoOfLast(created, release(1))).ok)
  const moved = worldAfter([...SHARING, moveHost(1, { ip: '10.0.0.6' })])
  t.ok(moved.run(undoOfLast(moved, release(2), restore(1))).ok)
  t.ok(moved.run(undoOfLast(moved, release(1), restore(2))).ok, 'the undo of that undo')
})

t.test('a move takes a reservation or the gateway only by force', async t => {
  const world = worldAfter([allocate(1), allocate(1), reserve(IP)])
  const [ontoReserved, ontoGateway] = [moveHost(1, { ip: IP }), moveHost(2, { ip: GATEWAY })]
  t.strictSame(world.refusal(ontoReserved), { code: 'address-reserved', ip: IP, holder: 'alice' })
  t.strictSame(world.refusal(ontoGateway), { code: 'address-is-gateway', ip: GATEWAY })
  t.ok(world.run({ ...ontoGateway, force: true }).ok)
  world.result({ ...ontoReserved, force: true })
  t.equal(world.rows.reservation(1)?.status, 'converted')
})

t.test('a promised address gets another MAC only by force, also in two edits', async t => {
  const world = worldAfter([serve(1), withMac(1, IP), promise(1, 1, 3600)])
  const replacement = setHost(1, { mac: '02:00:00:00:00:02' })
  t.has(world.refusal(replacement), { code: 'address-promised', ip: IP, mac: '02:00:00:00:00:01' })
  world.result(setHost(1, { mac: null }))
  t.equal(world.refusal(replacement).code, 'address-promised')
  t.has(world.run({ ...replacement, force: true }), { warnings: [{ code: 'address-handed-over' }] })
})

t.test('a take-over does not give the address of a holder to a DHCP client', async t => {
  const world = worldAfter([withMac(1, IP, { holder: 'a', tags: [IMPORTED_TAG], ttlMs: HOUR_MS })])
  t.strictSame(world.refusal(serve(1, {}, true)), { ...HAS_HOLDERS, holders: ['a'] })
})

t.test('an undo brings back a future expiry, and none that has passed', async t => {
  const world = worldAfter([allocate(1, { ip: IP }), reserve('10.0.0.6')])
  const target = { id: 1, ifRevision: null }
  const renewal = (ttlMs: number) =>
    undoOfLast(world, { type: 'allocation.renew', ...target, ttlMs })
  const edit = (expiresMs: number) =>
    undoOfLast(world, { type: 'reservation.update', ...target, set: { expiresMs } })
  t.has(world.refusal(renewal(OVERDUE_TTL_MS)), { refusal: { code: 'expiry-has-passed', ip: IP } })
  t.has(world.refusal(edit(world.timeMs)), {
    refusal: { code: 'expiry-has-passed', ip: '10.0.0.6' },
  })
  t.ok(world.run(renewal(HOUR_MS)).ok)
  t.ok(world.run(edit(world.timeMs + HOUR_MS)).ok)
})
