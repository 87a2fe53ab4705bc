// Golden log commands for the optional facts of allocations (command version 5): devices, MAC addresses, custom
// fields and release reasons, in single commands, bulk commands and transactions. A golden log is a recorded Raft log
// that must always replay to the same result.
import type {
  AllocationFacts,
  Command,
  CreateAllocationCommand,
  TransactionStep,
} from '../../../src/ledger/index.js'
import {
  allocate,
  expire,
  HOUR_MS,
  network,
  numberPool,
  pool,
  release,
} from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

type UpdateSet = Extract<Command, { type: 'allocation.update' }>['set']

export function allocateWithFacts(
  networkId: number,
  facts: AllocationFacts,
  place: CreateAllocationCommand['place'] = { count: 1 },
  ttlMs: number | null = null,
): CreateAllocationCommand {
  return { ...allocate(networkId, place, { ttlMs }), facts }
}

export function update(id: number, set: UpdateSet, ifRevision: number | null = null): Command {
  return { type: 'allocation.update', id, ifRevision, set }
}

/** A release command with a reason. */
export function releaseWithReason(id: number, reason: string) {
  return { ...release(id), reason }
}

const mac = (n: number) => `02:00:00:00:00:${n.toString(16).padStart(2, '0')}`

export function allocations(script: GoldenScript, { manager, reader }: ScriptUsers): void {
  const asManager = script.signedIn(manager, 'allocate')
  const networkId = script.runAndGetId(network('10.30.0.0/24', { holdHours: 2 }))
  refusedFacts(script, networkId)
  const allocationId = script.runAndGetId(
    allocateWithFacts(networkId, {
      mac: '02-00-00-AA-bb-01',
      deviceType: 'server',
      location: 'rack “7”',
      customFields: { asset: 'own', Seriennummer: 0, free: '' },
      owner: 'mona',
    }),
    asManager,
  )
  for (const spelling of ['0200.00aa.bb02', '020000AABB03', '02:00:00:aa:bb:04', '020000-aabb05'])
    script.run(allocateWithFacts(networkId, { mac: spelling }), asManager)
  script.run(allocateWithFacts(networkId, {}))
  script.expectRefusal(
    'not-permitted',
    allocateWithFacts(networkId, {}),
    script.signedIn(reader, 'allocate'),
  )
  updates(script, networkId, allocationId)
  releases(script, networkId)
  bulks(script, networkId)
  transactions(script)
}

function refusedFacts(script: GoldenScript, networkId: number): void {
  const wrong: readonly AllocationFacts[] = [
    { mac: '02:00:00:00:00' },
    { mac: '02:00:00-00:00:01' },
    { mac: '' },
    { deviceType: '' },
    { deviceType: 'd'.repeat(51) },
    { location: 'l'.repeat(201) },
    { location: 'a\u0007b' },
    { owner: '' },
    { owner: 'o'.repeat(101) },
    { customFields: { asset: 'Miete' } },
    { customFields: { Seriennummer: '7' } },
  ]
  for (const facts of wrong) script.expectRefusal('invalid', allocateWithFacts(networkId, facts))
  script.expectRefusal('network-not-found', allocateWithFacts(99, {}))
}

function updates(script: GoldenScript, networkId: number, allocationId: number): void {
  script.run(update(allocationId, { mac: mac(1), deviceType: null }))
  script.run(update(allocationId, { mac: mac(2) }))
  script.run(update(allocationId, { mac: mac(1) }))
  script.expectRefusal('invalid', update(allocationId, { mac: 'x' }))
  script.expectRefusal('invalid', update(allocationId, { customFields: { asset: 1 } }))
  script.expectRefusal('revision-mismatch', update(allocationId, { mac: mac(3) }, 1))
  script.run(update(allocationId, { mac: mac(1).toUpperCase(), hostname: 'web-1' }))
  for (let n = 2; n <= 12; n++) script.run(update(allocationId, { mac: mac(n) }))
  script.run(update(allocationId, { customFields: {}, location: null, owner: null }))
  script.run(update(allocationId, { mac: null, tags: ['env=live'] }))
  const withoutFacts = script.runAndGetId(allocate(networkId))
  script.run(update(withoutFacts, { hostname: 'web-2' }))
  script.run(update(withoutFacts, { owner: 'Ülkü' }))
  script.run(update(withoutFacts, { deviceType: 'printer' }))
  script.expectRefusal('allocation-not-found', update(9999, { owner: 'x' }))
}

function releases(script: GoldenScript, networkId: number): void {
  const allocateWith = (facts: AllocationFacts) =>
    script.runAndGetId(allocateWithFacts(networkId, facts))
  const first = allocateWith({ mac: mac(20) })
  script.expectRefusal('invalid', releaseWithReason(first, 'r'.repeat(501)))
  script.run(releaseWithReason(first, 'broken, “really”'))
  script.expectRefusal('allocation-ended', releaseWithReason(first, 'again'))
  script.expectRefusal('allocation-ended', update(first, { mac: mac(21) }))
  script.run(release(allocateWith({ deviceType: 'phone' })))
  script.run(releaseWithReason(script.runAndGetId(allocate(networkId)), ''))
  const lease = script.runAndGetId(
    allocateWithFacts(networkId, { mac: mac(22) }, { count: 1 }, HOUR_MS),
  )
  script.run({ type: 'allocation.renew', id: lease, ifRevision: null, ttlMs: 2 * HOUR_MS })
  script.run(allocateWithFacts(networkId, { mac: mac(23) }, { ip: '10.30.0.200' }, HOUR_MS))
  script.expectRefusal('address-taken', allocateWithFacts(networkId, {}, { ip: '10.30.0.200' }))
  script.wait(HOUR_MS)
  script.run(expire())
  script.expectRefusal('address-taken', allocateWithFacts(networkId, {}, { ip: '10.30.0.200' }))
  script.wait(2 * HOUR_MS)
  script.run(expire(2))
  script.run(expire())
  script.run(allocateWithFacts(networkId, { location: 'after the hold' }, { ip: '10.30.0.200' }))
}

function bulks(script: GoldenScript, networkId: number): void {
  const live = script.runAndGetId(allocateWithFacts(networkId, { mac: mac(30) }))
  const facts = { mac: mac(31), customFields: { asset: 'lease' } }
  const steps = [
    allocateWithFacts(networkId, facts, { count: 4 }),
    releaseWithReason(live, 'moved'),
    allocate(networkId),
  ]
  const idempotency = { scopeHash: 'bulk', requestHash: 'r1' }
  script.expectRefusal('step-refused', {
    type: 'bulk',
    steps: [...steps, releaseWithReason(live, 'twice')],
  })
  script.expectRefusal('step-refused', {
    type: 'bulk',
    steps: [...steps, allocateWithFacts(networkId, { mac: 'x' })],
  })
  script.run({ type: 'bulk', steps }, { idempotency })
  script.run({ type: 'bulk', steps }, { idempotency })
  script.expectRefusal('step-refused', { type: 'bulk', steps: [releaseWithReason(live, 'late')] })
  script.expectRefusal('invalid', { type: 'bulk', steps: [] })
}

/** Builds a site in one transaction: a pool, a block, a network in it and addresses, one of which is released again. */
function transactions(script: GoldenScript): void {
  const facts = { mac: mac(40), customFields: { asset: 'own', floor: 3 }, owner: 'mona' }
  const block = { type: 'block.allocate', description: null, owner: 'dc', ttlMs: null } as const
  const plain = { vrf: 'default', description: null, tags: [], holdHours: 0 }
  // `{ step: n }` stands for the result of step n. It replaces the placeholder id 0 given to the helpers.
  const steps: readonly TransactionStep[] = [
    pool('site', '10.31.0.0/24'),
    { ...block, pool: { step: 0 }, prefixLength: 26 },
    { type: 'network.create', place: { cidr: { step: 1 } }, ...plain },
    { ...allocateWithFacts(0, facts), networkId: { step: 2 } },
    { ...allocateWithFacts(0, { deviceType: 'vm' }, { ip: '10.31.0.9' }), networkId: { step: 2 } },
    { ...releaseWithReason(0, 'no longer'), id: { step: 3 } },
    numberPool('rts'),
    { type: 'number.allocate', pool: { step: 6 }, value: null, description: null, owner: 'dc' },
  ]
  const again: TransactionStep = { ...releaseWithReason(0, 'twice'), id: { step: 3 } }
  script.expectRefusal('step-refused', { type: 'transaction', steps: [...steps, again] })
  const wrong: TransactionStep = { ...allocateWithFacts(0, { owner: '' }), networkId: { step: 2 } }
  script.expectRefusal('step-refused', { type: 'transaction', steps: [...steps, wrong] })
  script.run({ type: 'transaction', steps })
  script.expectRefusal('step-refused', { type: 'transaction', steps })
}
