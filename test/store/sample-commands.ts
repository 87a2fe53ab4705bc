// Sample commands with subnets, reservations and alerts, for tests of reads and of `ipam check`. sampleCommands[n] gets
// log index n + 1.
import type { Command } from '../../src/ledger/index.js'
import { createAllocation, createPool, genesis, START_MS } from './support.js'

const DAY_MS = 86_400_000
const emptySubnet = { gateway: null, vlanId: null, location: null, customFields: {} }

export function createSubnet(
  cidr: string,
  set: Partial<Extract<Command, { type: 'subnet.create' }>['subnet']> = {},
): Command {
  const subnet = { ...emptySubnet, ...set }
  return { type: 'subnet.create', vrf: 'default', cidr, description: null, tags: [], subnet }
}

export function reserve(ip: string, expiresMs: number | null = null): Command {
  const uid = `00000000-0000-4000-8000-${ip.replaceAll(/\D/g, '').padStart(12, '0')}`
  return { type: 'reservation.create', uid, vrf: 'default', ip, reason: 'printer', expiresMs }
}

/** Sets the MAC address of allocation `id`. */
export const updateMac = (id: number, mac: string): Command => ({
  type: 'allocation.update',
  id,
  ifRevision: null,
  set: { mac },
})
/** Checks these networks and allocations, and raises or resolves their alerts. */
export const reviewAlerts = (networkIds: number[], allocationIds: number[] = []): Command => ({
  type: 'alerts.review',
  networkIds,
  allocationIds,
  forgetBeforeMs: 0,
})

/**
 * Network 1 has a gateway (.1), two allocations with details (.2 with a MAC conflict, .3 a lease), a hold (.4) and a
 * reservation (.9). Network 2 has a pool and empty subnet fields. Network 3 is full and has an alert.
 * Reservations 2 to 4 have ended; alert 2 is open.
 */
export const sampleCommands: readonly Command[] = [
  genesis,
  createSubnet('10.0.0.0/24', {
    gateway: '10.0.0.1',
    vlanId: 100,
    location: 'Büro “3”',
    customFields: { floor: 3, name: 'a' },
  }),
  { type: 'network.update', id: 1, ifRevision: null, set: { holdHours: 1 } },
  createAllocation(1, { facts: { mac: 'aabbcc000001', customFields: { isLeased: false } } }),
  createAllocation(1, { facts: { deviceType: 'printer', owner: 'anna' }, ttlMs: 8 * DAY_MS }),
  createAllocation(1, { facts: {} }),
  updateMac(1, 'aabbcc000002'),
  { type: 'allocation.release', id: 3, ifRevision: null, reason: 'gone' },
  reserve('10.0.0.9'),
  reserve('10.0.0.10', START_MS),
  reserve('10.0.0.11'),
  reserve('10.0.0.12'),
  { type: 'expire', rowsMax: 10 },
  createAllocation(1, { place: { ip: '10.0.0.11' } }),
  { type: 'reservation.cancel', id: 4, ifRevision: null, reason: 'not needed' },
  createPool('10.1.0.0/16'),
  createSubnet('10.1.0.0/16'),
  createSubnet('10.2.0.0/30', { gateway: '10.2.0.1' }),
  createAllocation(3),
  reviewAlerts([1, 3], [1, 2]),
  { type: 'alert.mailed', id: 2, number: 0 },
]
