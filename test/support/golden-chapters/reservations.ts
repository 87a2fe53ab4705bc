// Golden log commands for reservations: created, moved between networks, converted to allocations by their holder,
// cancelled and expired (command version 5).
import type { Command, TransactionStep } from '../../../src/ledger/index.js'
import { cancel, reserve, subnet, updateSubnet } from '../../ledger/office.js'
import {
  allocate,
  deleteNetwork,
  deletePool,
  expire,
  HOUR_MS,
  network,
  pool,
  release,
} from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import { allocateWithFacts, releaseWithReason } from './allocations.js'
import type { ScriptUsers } from './identities.js'
import { REQUIRED_SUBNET_FIELDS } from './subnets.js'

export function reservations(script: GoldenScript, users: ScriptUsers): void {
  const networkId = script.runAndGetId(network('10.40.0.0/24', { holdHours: 1 }))
  refusals(script, networkId)
  holders(script, networkId, users)
  moves(script, networkId, users)
  bulkAndTransactions(script, networkId, users)
  expiry(script, networkId, users)
  inTheWay(script)
}

function refusals(script: GoldenScript, networkId: number): void {
  const wrong: readonly Partial<Command<'reservation.create'>>[] = [
    { ip: '10.40.0' },
    { uid: '' },
    { uid: 'u'.repeat(101) },
    { reason: 'r'.repeat(1001) },
    { expiresMs: -1 },
    { expiresMs: 400_000_000_000_000 },
  ]
  for (const set of wrong) script.expectRefusal('invalid', reserve('10.40.0.10', set))
  script.expectRefusal('vrf-not-found', reserve('10.40.0.10', { vrf: 'nowhere' }))
  script.expectRefusal('address-in-no-network', reserve('10.99.0.1'))
  script.expectRefusal('address-in-no-network', reserve('10.40.0.10', { vrf: 'lab' }))
  for (const ip of ['10.40.0.0', '10.40.0.255'])
    script.expectRefusal('address-not-usable', reserve(ip))
  const first = script.runAndGetId(allocate(networkId))
  script.expectRefusal('address-taken', reserve('10.40.0.1'))
  script.run(release(first))
  script.expectRefusal('address-taken', reserve('10.40.0.1'))
  script.run(updateSubnet(networkId, { gateway: '10.40.0.2' }))
  script.expectRefusal('address-taken', reserve('10.40.0.2'))
}

/** Only the holder can allocate a reserved address. */
function holders(
  script: GoldenScript,
  networkId: number,
  { admin, manager, reader }: ScriptUsers,
): void {
  const mona = script.signedIn(manager, 'allocate')
  const first = script.runAndGetId(reserve('10.40.0.3', { reason: 'Drucker “3”' }), mona)
  script.expectRefusal('address-taken', reserve('10.40.0.3'), mona)
  script.expectRefusal('address-taken', updateSubnet(networkId, { gateway: '10.40.0.3' }), mona)
  const allocateReserved = allocate(networkId, { ip: '10.40.0.3' })
  script.expectRefusal('address-taken', allocateReserved, script.signedIn(admin, 'allocate'))
  // Using mona's name as the actor is not the same as being signed in as mona.
  script.expectRefusal('address-taken', allocateReserved, { actor: 'mona' })
  script.run(allocate(networkId))
  script.run(allocateWithFacts(networkId, { owner: 'mona' }, { ip: '10.40.0.3' }), mona)
  script.expectRefusal('reservation-ended', cancel(first), mona)
  const anonymous = script.runAndGetId(reserve('10.40.0.6'), { actor: 'carol' })
  script.expectRefusal('address-taken', allocate(networkId, { ip: '10.40.0.6' }), { actor: 'dave' })
  script.run(allocate(networkId, { ip: '10.40.0.6' }), { actor: 'carol' })
  script.expectRefusal('reservation-ended', cancel(anonymous), { actor: 'carol' })
  const monasReservation = script.runAndGetId(reserve('10.40.0.7'), mona)
  const asReader = script.signedIn(reader)
  script.expectRefusal('reservation-not-yours', cancel(monasReservation), asReader)
  script.expectRefusal('reservation-not-yours', cancel(monasReservation), { actor: 'mona' })
  script.expectRefusal('revision-mismatch', cancel(monasReservation, null, 1), mona)
  script.expectRefusal('invalid', cancel(monasReservation, 'r'.repeat(1001)), mona)
  script.run(cancel(monasReservation, 'not needed'), mona)
  script.expectRefusal('reservation-ended', cancel(monasReservation), mona)
  script.expectRefusal('reservation-not-found', cancel(99), mona)
  const readersReservation = script.runAndGetId(reserve('10.40.0.7'), asReader)
  script.run(cancel(readersReservation), script.signedIn(admin, 'admin'))
  script.run(allocate(networkId))
}

/** Reservations move into a new inner network that covers them, and back when it is deleted. */
function moves(script: GoldenScript, networkId: number, { manager }: ScriptUsers): void {
  const mona = script.signedIn(manager, 'allocate')
  script.run(reserve('10.40.0.33', { expiresMs: script.timeMs + HOUR_MS }), mona)
  script.run(reserve('10.40.0.35'), mona)
  script.run(allocate(networkId, { ip: '10.40.0.34' }))
  script.expectRefusal('reservation-in-the-way', network('10.40.0.33/32'))
  script.expectRefusal('reservation-in-the-way', network('10.40.0.32/30'))
  const gateway = '10.40.0.33'
  // SINCE supplies a custom field that an earlier chapter made mandatory for subnets.
  const child = subnet('10.40.0.32/29', { gateway, customFields: REQUIRED_SUBNET_FIELDS })
  script.expectRefusal('address-taken', child)
  const inner = script.runAndGetId(
    subnet('10.40.0.32/29', { customFields: REQUIRED_SUBNET_FIELDS }),
  )
  script.expectRefusal('address-taken', updateSubnet(inner, { gateway }))
  script.expectRefusal('address-in-child', allocate(networkId, { ip: gateway }), mona)
  script.expectRefusal('network-in-use', deleteNetwork(inner))
  script.run(allocate(inner, { ip: gateway }), mona)
  script.run(reserve('10.40.0.66'), mona)
  script.run(pool('block of desks', '10.40.0.64/28'))
  script.expectRefusal('network-in-use', deletePool('block of desks'))
  script.run({
    ...{ type: 'block.allocate', pool: 'block of desks', prefixLength: 30 },
    ...{ description: null, owner: null, ttlMs: null },
  } as const)
}

function bulkAndTransactions(
  script: GoldenScript,
  networkId: number,
  { manager }: ScriptUsers,
): void {
  const mona = script.signedIn(manager, 'allocate')
  for (const ip of ['10.40.0.90', '10.40.0.91']) script.run(reserve(ip), mona)
  const steps = [
    allocateWithFacts(networkId, { deviceType: 'phone' }, { ip: '10.40.0.90' }),
    allocate(networkId),
  ]
  const duplicate = allocate(networkId, { ip: '10.40.0.90' })
  script.expectRefusal('step-refused', { type: 'bulk', steps: [...steps, duplicate] }, mona)
  script.expectRefusal('step-refused', { type: 'bulk', steps }, { actor: 'mona' })
  script.run({ type: 'bulk', steps }, mona)
  const validSteps: readonly TransactionStep[] = [
    allocateWithFacts(networkId, { owner: 'mona' }, { ip: '10.40.0.91' }),
    { ...releaseWithReason(0, 'tried out'), id: { step: 0 } },
  ]
  const refusedStep = childOf(9999)
  script.expectRefusal(
    'step-refused',
    { type: 'transaction', steps: [...validSteps, refusedStep] },
    mona,
  )
  script.run({ type: 'transaction', steps: validSteps }, mona)
  script.expectRefusal('address-taken', reserve('10.40.0.91'), mona)
}

function childOf(parentId: number): TransactionStep {
  const plain = { vrf: 'default', description: null, tags: [], holdHours: 0 }
  return { type: 'network.create', place: { parentId, prefixLength: 28 }, ...plain }
}

/** Expiry order: leases first, then holds, then reservations. */
function expiry(script: GoldenScript, networkId: number, { manager, reader }: ScriptUsers): void {
  const mona = script.signedIn(manager, 'allocate')
  const alreadyExpired = script.runAndGetId(reserve('10.40.0.120', { expiresMs: 0 }), mona)
  const expiresMs = script.timeMs + HOUR_MS
  const expiresInAnHour = script.runAndGetId(
    reserve('10.40.0.121', { expiresMs }),
    script.signedIn(reader),
  )
  script.run(allocate(networkId, { ip: '10.40.0.122' }, { ttlMs: 1000 }))
  script.wait(1000)
  const expireOne: Command = expire(1)
  for (let times = 0; times < 2; times++) script.run(expireOne)
  script.run(expire())
  script.expectRefusal('reservation-ended', cancel(alreadyExpired), mona)
  script.run(allocate(networkId, { ip: '10.40.0.120' }), { actor: 'dave' })
  script.until(expiresMs - 1)
  script.run(expire())
  script.until(expiresMs)
  script.run(expire())
  script.expectRefusal('reservation-ended', cancel(expiresInAnHour), mona)
  script.run(expire())
}

/** A reservation gets in the way of allocations in its network, and prevents that network's deletion. */
function inTheWay(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('10.41.0.0/29'))
  const reservation = script.runAndGetId(
    reserve('10.41.0.1', { expiresMs: script.timeMs + HOUR_MS }),
  )
  script.expectRefusal('network-in-use', deleteNetwork(networkId))
  script.expectRefusal('no-space', allocate(networkId, { count: 6 }))
  script.run(allocate(networkId, { prefixLength: 31 }))
  script.expectRefusal('address-taken', reserve('10.41.0.3'))
  script.run(cancel(reservation, 'moved'))
  script.expectRefusal('network-in-use', deleteNetwork(networkId))
  const ipv6 = script.runAndGetId(network('2001:db8:41::/64'))
  script.run(reserve('2001:DB8:41:0::7', { expiresMs: script.timeMs + HOUR_MS }))
  script.expectRefusal('reservation-in-the-way', network('2001:db8:41::7/128'))
  script.run(network('2001:db8:41::/126'))
  script.run(allocate(ipv6))
}
