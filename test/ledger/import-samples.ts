// Steps of imports, of every kind that has a short form or comes close to one.
import type { ClaimStep, ImportCommand, ImportStep } from '../../src/ledger/index.js'
import { subnet } from './office.js'

export function host(ip: string, fields: Partial<ClaimStep> = {}): ClaimStep {
  return { type: 'allocation.create', vrf: 'default', place: { ip }, ...fields }
}

/** @param prefix two octets, of a /22 at least */
export function hostsIn(prefix: string, count: number): ClaimStep[] {
  return Array.from({ length: count }, (_, at) =>
    host(`${prefix}.${at >> 7}.${1 + (at & 127)}`, { hostname: `host-${at}` }),
  )
}

const commands: readonly ImportCommand[] = [
  { type: 'vrf.create', name: 'büro', description: null },
  subnet('10.80.0.0/22'),
  { ...subnet('10.80.0.0/24'), vrf: 'büro' },
  subnet('2001:db8:80::/64'),
  ...hostsIn('10.80', 12),
  // Refused, as it is taken. The ids go on without a gap, and the rows do not.
  host('10.80.0.1'),
  host('10.80.1.1'),
  host('10.80.1.2', { hostname: '', description: '' }),
  host('10.80.1.3', { description: 'Raum „3“ 🖨 "},["\n' }),
  host('10.80.1.4', { tags: ['rack=4', 'old'] }),
  host('10.80.1.5', { tags: [], facts: {} }),
  host('10.80.1.6', { facts: { mac: '02-00-00-00-80-AA', owner: 'Zoë', shared: true } }),
  host('10.80.1.7', { hostname: 'db', tags: ['a'], facts: { customFields: { floor: 2 } } }),
  host('10.80.1.8', { facts: { mac: 'none' } }),
  host('10.80.0.9', { vrf: 'büro' }),
  host('2001:db8:80::5', { hostname: 'six' }),
  { type: 'reservation.add', vrf: 'default', uid: 'short-1', ip: '10.80.1.9' },
  host('10.80.1.10', { expiresMs: 4_000_000_000_000 }),
  host('10.80.1.11', { holders: ['vm-1'] }),
  host('198.51.100.80', { outside: true }),
  host('198.51.100.81'),
  host('', { place: { first: '10.80.2.1', last: '10.80.2.9' } }),
  { type: 'block.place', vrf: 'default', network: '10.80.0.0/22', cidr: '10.80.3.0/26' },
]

/** Every ninth row has no step, as if it were unchanged. */
export const variedSteps: readonly ImportStep[] = commands.map((command, at) => ({
  row: at + (at >> 3),
  command,
}))
