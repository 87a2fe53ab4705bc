// Randomly resizes, splits, merges and moves networks in use. No allocation may be lost, and all statistics must match
// those of a reference model (ModelSpace) that counts each address. A World is a ledger with in-memory storage.
import * as fc from 'fast-check'
import { type Command, formatAddress, formatCidr } from '../../../../src/ledger/index.js'
import { isDeep, runs } from '../../../support/depth.js'
import { t } from '../../../support/tap.js'
import { isLive, ModelSpace } from '../../model-space.js'
import { subnet } from '../../office.js'
import { allocate, network, World } from '../../world.js'

const RUNS = 100
const BASE = 10n << 24n
const outcomeCounts = new Map<string, number>()

/** @param at the offset from 10.0.0.0 */
const address = (at: number) => formatAddress(4, BASE + BigInt(at))
const cidrOf = (at: number, prefixLength: number) => {
  const size = 2 ** (32 - prefixLength)
  return `${address(at - (at % size))}/${prefixLength}`
}

const offset = fc.nat(63)
const id = fc.integer({ min: 1, max: 6 })
/** A prefix length. */
const length = fc.integer({ min: 26, max: 31 })
const anyRevision = { ifRevision: null }
const reshapeCommands: fc.Arbitrary<Command> = fc.oneof(
  fc.record({ id, at: offset, length }).map(
    ({ id, at, length }): Command => ({
      ...{ type: 'network.resize', id, ...anyRevision, cidr: cidrOf(at, length) },
    }),
  ),
  fc
    .record({ id, prefixLength: length })
    .map((set): Command => ({ type: 'network.split', ...anyRevision, ...set })),
  fc
    .record({ id, others: fc.array(id, { minLength: 1, maxLength: 3 }) })
    .map((set): Command => ({ type: 'network.merge', ...anyRevision, ...set })),
  fc
    .record({ id, vrf: fc.constantFrom('default', 'red') })
    .map((set): Command => ({ type: 'network.move', ...anyRevision, ...set })),
)
const fillCommands: fc.Arbitrary<Command> = fc.oneof(
  fc.record({ at: offset, length }).map(({ at, length }) => network(cidrOf(at, length))),
  fc
    .record({ at: offset, length, gateway: offset })
    .map(({ at, length, gateway }) => subnet(cidrOf(at, length), { gateway: address(gateway) })),
  fc.record({ id, at: offset }).map(({ id, at }) => allocate(id, { ip: address(at) })),
  fc
    .record({ id, count: fc.integer({ min: 1, max: 5 }) })
    .map(({ id, count }) => allocate(id, { count })),
  fc.record({ id, length }).map(({ id, length }) => allocate(id, { prefixLength: length })),
  fc.record({ id, at: offset }).map(
    ({ id, at }): Command => ({
      ...{ type: 'reservation.add', networkId: id, uid: `r${at}`, ip: address(at) },
      ...{ reason: null, expiresMs: null },
    }),
  ),
  id.map((id): Command => ({ type: 'allocation.release', id, ifRevision: null })),
)
const commands = fc.array(
  fc.oneof({ arbitrary: fillCommands, weight: 3 }, { arbitrary: reshapeCommands, weight: 2 }),
  {
    minLength: 15,
    maxLength: 50,
  },
)

/** The allocations, without the ids of their network and VRF, which may change. */
const allocationsWithoutNetwork = (world: World) =>
  world.rows.allocations().map(({ id, first, last, status, hostname }) => ({
    ...{ id, first, last, status, hostname },
  }))

/** Checks the statistics, also after a restart, and that each live allocation matches its network. */
function checkLedger(world: World): void {
  const space = new ModelSpace()
  const image = world.rows.image()
  space.networks = [...image.networks]
  space.allocations = [...world.rows.allocations()]
  space.reservations = [...world.rows.reservations()]
  const reopened = world.reopened()
  for (const network of space.networks) {
    const counted = space.statistics(network)
    const name = formatCidr(network)
    assertSame(world.ledger.statistics(network.id), counted, `${name}, before a restart`)
    assertSame(reopened.statistics(network.id), counted, `${name}, after a restart`)
  }
  for (const claim of space.allocations.filter(isLive)) {
    const containing = space.network(claim.networkId)
    if (
      containing === undefined ||
      containing.vrfId !== claim.vrfId ||
      !(containing.first <= claim.first)
    )
      throw new Error(`allocation ${claim.id} is not inside its network ${claim.networkId}`)
  }
}

function assertSame(found: unknown, wanted: unknown, what: string): void {
  const text = (value: unknown) =>
    JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? String(part) : part))
  if (text(found) !== text(wanted)) throw new Error(`${what}: ${text(found)}, not ${text(wanted)}`)
}

t.test('reshaping networks in use loses no allocation', async t => {
  await fc.assert(
    fc.property(commands, commands => {
      const world = new World()
      world.result({ type: 'vrf.create', name: 'red', description: null })
      world.result(network('10.0.0.0/26', { holdHours: 1 }))
      for (const command of commands) {
        const before = allocationsWithoutNetwork(world)
        const outcome = world.run(command)
        const isReshape = /^network\.(?:resize|split|merge|move)$/.test(command.type)
        if (!isReshape) continue
        const what = outcome.ok ? command.type : outcome.refusal.code
        outcomeCounts.set(what, (outcomeCounts.get(what) ?? 0) + 1)
        assertSame(allocationsWithoutNetwork(world), before, command.type)
        checkLedger(world)
      }
    }),
    runs(RUNS),
  )
  const expected = [
    ...['network.resize', 'network.split', 'network.merge', 'network.move'],
    ...['left-outside', 'network-exists', 'network-in-the-way', 'network-not-found', 'invalid'],
  ]
  if (isDeep)
    for (const what of expected) t.ok((outcomeCounts.get(what) ?? 0) > 0, `${what} happens`)
  t.end()
})
