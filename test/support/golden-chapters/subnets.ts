// Golden log commands for subnets and their gateways (command version 5): a gateway whose address is still allocated or
// on hold, gateways that move to inner networks, and gateways in pools.
// `script.tryRun` runs a command that may either succeed or be refused.

import { subnet, updateSubnet } from '../../ledger/office.js'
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
import type { ScriptUsers } from './identities.js'

/** The custom field that the chapter in catalogue.ts makes mandatory for subnets. */
export const REQUIRED_SUBNET_FIELDS = { since: '2024-02-29' }

export function subnets(script: GoldenScript, users: ScriptUsers): void {
  invalidSubnets(script)
  const office = subnetFields(script, users)
  gatewaysOnAllocatedAddresses(script)
  gatewaysOfChildren(script, office)
  gatewaysOfPools(script)
  specialNetworks(script)
}

function invalidSubnets(script: GoldenScript): void {
  const customFields = REQUIRED_SUBNET_FIELDS
  script.expectRefusal('vrf-not-found', { ...subnet('10.20.0.0/24', { customFields }), vrf: 'lab' })
  script.expectRefusal('invalid', subnet('10.20.0.0/33', { customFields }))
  script.expectRefusal('invalid', {
    ...subnet('10.20.0.0/24', { customFields }),
    tags: ['a=1', 'a=2'],
  })
  for (const vlanId of [0, 4095, 1.5]) {
    script.expectRefusal('invalid', subnet('10.20.0.0/24', { vlanId, customFields }))
  }
  for (const location of ['', 'l'.repeat(201), 'two\nlines'])
    script.expectRefusal('invalid', subnet('10.20.0.0/24', { location, customFields }))
  for (const wrong of [
    {},
    { asset: 'x' },
    { since: '2023-02-29' },
    { since: '1900-02-29' },
    { since: 20240229 },
    { ...REQUIRED_SUBNET_FIELDS, asset: 7 },
    { ...REQUIRED_SUBNET_FIELDS, '': 'x' },
    { ...REQUIRED_SUBNET_FIELDS, free: 'v'.repeat(1001) },
    { ...REQUIRED_SUBNET_FIELDS, ['__proto__']: 'x' },
    { ...REQUIRED_SUBNET_FIELDS, ['n'.repeat(101)]: true },
    Object.fromEntries(Array.from({ length: 51 }, (_, n) => [`field ${n}`, n])),
  ])
    script.expectRefusal('invalid', subnet('10.20.0.0/24', { customFields: wrong }))
  script.expectRefusal('invalid', subnet('10.20.0.0/24', { gateway: '10.20.0', customFields }))
  for (const gateway of ['10.20.1.1', '2001:db8::1'])
    script.expectRefusal(
      'address-outside-network',
      subnet('10.20.0.0/24', { gateway, customFields }),
    )
  for (const gateway of ['10.20.0.0', '10.20.0.255'])
    script.expectRefusal('address-not-usable', subnet('10.20.0.0/24', { gateway, customFields }))
}

/** @returns the id of subnet 10.20.0.0/24, whose gateway is .1 */
function subnetFields(script: GoldenScript, { manager }: ScriptUsers): number {
  const asManager = script.signedIn(manager, 'update')
  const facts = { gateway: '10.20.0.1', vlanId: 4094, location: 'Köln', description: 'Büro' }
  const customFields = {
    ...REQUIRED_SUBNET_FIELDS,
    free: 'anything',
    on: true,
    floor: -3.25,
    7: 'seven',
  }
  const office = script.runAndGetId(subnet('10.20.0.0/24', { ...facts, customFields }), asManager)
  script.expectRefusal(
    'subnet-exists',
    subnet('10.20.0.0/24', { customFields: REQUIRED_SUBNET_FIELDS }),
    asManager,
  )
  script.run(allocate(office))
  script.expectRefusal('address-taken', allocate(office, { ip: '10.20.0.1' }))
  script.run(updateSubnet(office, { vlanId: 1, location: null, description: null }), asManager)
  script.expectRefusal('invalid', updateSubnet(office, { customFields: {} }), asManager)
  script.expectRefusal('revision-mismatch', updateSubnet(office, { vlanId: 2 }, 1), asManager)
  script.expectRefusal('network-not-found', updateSubnet(99, { vlanId: 2 }), asManager)
  for (const gateway of ['10.20.0.255', '10.21.0.1', 'x'])
    script.tryRun(updateSubnet(office, { gateway }), asManager)
  script.run(
    updateSubnet(office, { tags: ['env=', 'site=cgn'], customFields: REQUIRED_SUBNET_FIELDS }),
    asManager,
  )
  // Two existing networks become subnets: one by subnet.create, the other by subnet.update.
  const plain = script.runAndGetId(network('10.21.0.0/24', { description: 'old', holdHours: 1 }))
  script.run(
    subnet('10.21.0.0/24', { gateway: '10.21.0.254', customFields: REQUIRED_SUBNET_FIELDS }),
    asManager,
  )
  script.run(updateSubnet(plain, { gateway: null }), asManager)
  const other = script.runAndGetId(network('10.22.0.0/29'))
  script.run(updateSubnet(other, { vlanId: 12 }))
  script.expectRefusal(
    'subnet-exists',
    subnet('10.22.0.0/29', { customFields: REQUIRED_SUBNET_FIELDS }),
  )
  script.run(deleteNetwork(other))
  return office
}

function gatewaysOnAllocatedAddresses(script: GoldenScript): void {
  const id = script.runAndGetId(network('10.23.0.0/29', { holdHours: 1 }))
  const first = script.runAndGetId(allocate(id))
  script.run(subnet('10.23.0.0/29', { gateway: '10.23.0.1', customFields: REQUIRED_SUBNET_FIELDS }))
  script.expectRefusal('address-taken', allocate(id, { ip: '10.23.0.1' }))
  script.run(release(first))
  script.expectRefusal('address-taken', allocate(id, { ip: '10.23.0.1' }))
  script.run(allocate(id))
  script.wait(HOUR_MS)
  script.run(expire())
  // The hold has ended, so the address now belongs to the gateway.
  script.expectRefusal('address-taken', allocate(id, { ip: '10.23.0.1' }))
  script.run(updateSubnet(id, { gateway: '10.23.0.2' }))
  const again = script.runAndGetId(allocate(id, { ip: '10.23.0.1' }, { ttlMs: 1000 }))
  script.run(updateSubnet(id, { gateway: null }))
  script.run(updateSubnet(id, { gateway: '10.23.0.1' }))
  script.wait(5000)
  script.run(expire())
  script.expectRefusal('allocation-ended', release(again))
  const run = script.runAndGetId(allocate(id, { count: 3 }))
  script.expectRefusal('no-space', allocate(id, { count: 2 }))
  script.run(updateSubnet(id, { gateway: '10.23.0.4' }))
  script.run(release(run))
  script.expectRefusal('network-in-use', deleteNetwork(id))
}

function gatewaysOfChildren(script: GoldenScript, office: number): void {
  const customFields = REQUIRED_SUBNET_FIELDS
  script.expectRefusal('gateway-in-the-way', network('10.20.0.0/28'))
  script.expectRefusal('gateway-in-the-way', subnet('10.20.0.0/28', { customFields }))
  const other = { gateway: '10.20.0.3', customFields }
  script.expectRefusal('gateway-in-the-way', subnet('10.20.0.0/28', other))
  script.expectRefusal('gateway-in-the-way', pool('rack', '10.20.0.0/28'))
  script.run(network('10.20.0.64/28'))
  script.expectRefusal('address-in-child', updateSubnet(office, { gateway: '10.20.0.65' }))
  const child = script.runAndGetId(subnet('10.20.0.0/28', { gateway: '10.20.0.1', customFields }))
  script.run(updateSubnet(office, { gateway: '10.20.0.254' }))
  script.run(allocate(child, { ip: '10.20.0.5' }))
  const inner = script.runAndGetId(subnet('10.20.0.0/30', { gateway: '10.20.0.1', customFields }))
  script.expectRefusal('network-in-use', deleteNetwork(inner))
  script.expectRefusal('no-space', allocate(inner))
  const beside = script.runAndGetId(
    subnet('10.20.0.128/30', { gateway: '10.20.0.129', customFields }),
  )
  script.run(deleteNetwork(beside))
  script.run(allocate(office, { ip: '10.20.0.129' }))
}

function gatewaysOfPools(script: GoldenScript): void {
  const id = script.runAndGetId(pool('links', '10.24.0.0/29'))
  script.run(subnet('10.24.0.0/29', { gateway: '10.24.0.1', customFields: REQUIRED_SUBNET_FIELDS }))
  const block = { type: 'block.allocate', pool: 'links', ttlMs: null } as const
  const blockFields = { description: null, owner: 'rt-1' }
  script.run({ ...block, ...blockFields, prefixLength: 31 })
  script.expectRefusal('pool-exhausted', { ...block, ...blockFields, prefixLength: 29 })
  script.run({ ...block, ...blockFields, prefixLength: 30 })
  script.expectRefusal('pool-exhausted', { ...block, ...blockFields, prefixLength: 31 })
  script.run({ ...block, ...blockFields, prefixLength: 32 })
  script.run(updateSubnet(id, { gateway: '10.24.0.5' }))
  script.run({ ...block, ...blockFields, prefixLength: 32 })
  const release = { type: 'block.release', pool: 'links', ifRevision: null } as const
  script.run({ ...release, cidr: '10.24.0.4/30' })
  script.expectRefusal('pool-exhausted', { ...block, ...blockFields, prefixLength: 30 })
  script.run(deletePool('links'))
  script.expectRefusal('pool-not-found', { ...block, ...blockFields, prefixLength: 32 })
  script.run(allocate(id, { count: 4 }))
}

/** Another VRF, IPv6, and the /31 and /32, in which every address is usable. */
function specialNetworks(script: GoldenScript): void {
  const customFields = REQUIRED_SUBNET_FIELDS
  script.run({ type: 'vrf.create', name: 'lab', description: null })
  const inLab = { ...subnet('10.20.0.0/24', { gateway: '10.20.0.1', customFields }), vrf: 'lab' }
  script.run(inLab)
  script.expectRefusal('subnet-exists', inLab)
  const gateway = '2001:db8:20::1'
  const ipv6 = script.runAndGetId(subnet('2001:db8:20::/64', { gateway, customFields }))
  script.expectRefusal('address-not-usable', updateSubnet(ipv6, { gateway: '2001:db8:20::' }))
  script.expectRefusal('gateway-in-the-way', network('2001:db8:20::/126'))
  script.run(allocate(ipv6, { prefixLength: 80 }))
  script.run(subnet('10.25.0.0/31', { gateway: '10.25.0.0', customFields }))
  const host = script.runAndGetId(subnet('10.25.0.4/32', { gateway: '10.25.0.4', customFields }))
  script.expectRefusal('no-space', allocate(host))
}
