// A plan in which ranges, addresses outside every network, usable ends, an allocated gateway and reservations with
// details all meet, for the tests of what each API makes of them.
import { randomUUID } from 'node:crypto'
import type { Test } from 'tap'
import { type Command, DEFAULT_VRF_ID } from '../../src/ledger/index.js'
import { expectResult } from '../../src/service/index.js'
import { startIpam } from './region/ipam.js'

const plain = { description: null, tags: [] } as const

export async function startMixedPlan(t: Test) {
  const ipam = await startIpam(t)
  const apply = (command: Command) => {
    const outcome = ipam.gateway.apply(command)
    if (!outcome.ok) throw new Error(`refused: ${JSON.stringify(outcome.refusal)}`)
    return outcome.result
  }
  const addSubnet = (cidr: string, gateway: string | null = null, allUsable = false) => {
    const subnet = { gateway, vlanId: null, location: null, customFields: {} }
    const command = { vrf: 'default', cidr, subnet, allUsable, ...plain }
    return expectResult(apply({ type: 'subnet.create', ...command }), 'network').network.id
  }
  const allocate = (address: string, hostname: string) => {
    const place = { vrf: 'default', address, outside: true }
    const command = { networkId: 0, place, hostname, ttlMs: null, ...plain }
    return expectResult(apply({ type: 'allocation.create', ...command }), 'allocation').allocation
      .id
  }
  const addRange = (first: string, last: string, name: string) => {
    const command = { networkId: null, vrf: 'default', outside: true, first, last }
    const result = apply({ type: 'range.create', ...command, details: { name } })
    return expectResult(result, 'range').range.id
  }
  const reserve = (cidr: string, hostname: string) => {
    const details = { hostname, mac: '00:11:22:33:44:55', owner: 'ann', tags: ['soon'] }
    const command = { uid: randomUUID(), vrf: 'default', cidr, reason: null, ttlMs: null, details }
    return expectResult(apply({ type: 'reservation.place', ...command }), 'reservation').reservation
  }

  const office = addSubnet('192.168.1.0/24', '192.168.1.1')
  const nat = addSubnet('198.51.100.0/30', null, true)
  const region = ipam.addRegion(5, 23)
  apply({ type: 'subnet.update', id: region, ifRevision: null, set: { allUsable: true } })
  apply({
    type: 'pool.create',
    name: 'links',
    cidr: '172.16.0.0/24',
    description: null,
    strategy: 'first',
  })
  const ranges = [
    addRange('192.168.1.2', '192.168.1.49', 'printers'),
    addRange('10.5.23.0', '10.5.23.9', 'routers'),
    addRange('203.0.113.100', '203.0.113.199', 'far pool'),
  ]
  const allocations = [
    allocate('192.168.1.1', 'router'),
    allocate('192.168.1.20', 'printer'),
    allocate('198.51.100.0', 'nat'),
    allocate('10.5.23.255', 'top'),
    allocate('203.0.113.5', 'far'),
    allocate('10.5.99.1', 'far-ten'),
    allocate('2001:db8::5', 'far-six'),
  ]
  const reservations = [
    reserve('192.168.1.60/32', 'planned'),
    reserve('10.5.23.60/32', 'planned-host'),
    reserve('203.0.113.6/32', 'far-planned'),
  ]
  const hidden = ipam.gateway.store.reads.plan.outsideNetworks(DEFAULT_VRF_ID).map(({ id }) => id)
  const call = (method: string, path: string, body?: unknown) =>
    ipam.callAs('admin', method, path, body)
  const get = async (path: string) => (await call('GET', path)).json
  const ids = { office, nat, region, hidden, ranges, allocations, reservations }
  return { ipam, call, get, addSubnet, ...ids }
}
