// Generates a fictional company with 5,000 networks and 1,000,000 allocations, by applying commands to a store.
// The store is kept on disk, so an interrupted run resumes where it stopped.
import type { Command, Outcome } from '../../../src/ledger/index.js'
import { StoreGateway } from '../../support/store-gateway.js'

const DAY_MS = 86_400_000
/** The most allocations in one bulk command. */
const BULK_SIZE_MAX = 400
const SITE_COUNT = 117
const POD_NETWORK_COUNT = 16
const PODS_PER_NETWORK = 34_000
const TEAM_COUNT = 97

const cities = [
  ['HAM', 'Hamburg'],
  ['RTM', 'Rotterdam'],
  ['SIN', 'Singapore'],
  ['SHA', '上海'],
  ['FRA', 'Data centre Frankfurt'],
  ['DFW', 'Data centre Dallas'],
  ['GRU', 'São Paulo'],
  ['BOM', 'Mumbai'],
] as const
/** A /20 of each site. `at` is its third octet, and `nets` names its /24s; an empty name leaves that /24 free. */
type Zone = { readonly name: string; readonly at: number; readonly nets: readonly string[] }
const zones: readonly Zone[] = [
  {
    name: 'Servers',
    at: 0,
    nets: ['Web', 'Application', 'Databases', 'Kubernetes nodes', '', 'Storage', 'Backup', 'Jobs'],
  },
  {
    name: 'Office',
    at: 16,
    nets: ['Floor 1', 'Floor 2', 'Floor 3', 'Wi-Fi staff', '', 'Printers', 'Phones', 'Guests'],
  },
  { name: 'Warehouse', at: 32, nets: ['Scanners', 'Forklifts', 'Gates', 'Cameras', 'Doors'] },
  { name: 'Shops', at: 48, nets: Array.from({ length: 15 }, (_, n) => `Shop ${n + 1}`) },
  { name: 'Network', at: 240, nets: ['Management', 'Links', 'Firewalls'] },
]
const hostPrefixes = ['varnish', 'app', 'pg', 'node', 'x', 'nas', 'bak', 'job']

/** Each step but the last applies exactly one command, so the store's applied index says where to resume. */
type BuildStep = (gateway: StoreGateway) => void

/** @param signal aborts the build; the next run resumes from there */
export async function openLargeSampleStore(
  directory: string,
  nowMs: number,
  signal: AbortSignal,
): Promise<StoreGateway> {
  const gateway = await StoreGateway.open(directory)
  const buildSteps = [...company()]
  // The first log entry initialized the cluster, so it is not a build step.
  for (let applied = gateway.store.appliedIndex() - 1; applied < buildSteps.length; applied++) {
    // Spread the changes over the past 30 days.
    gateway.timeMs = nowMs - 30 * DAY_MS + Math.floor((30 * DAY_MS * applied) / buildSteps.length)
    buildSteps[applied]?.(gateway)
    if (applied % 100 > 0) continue
    process.stdout.write(
      `\r${Math.floor((100 * applied) / buildSteps.length)} % of the company is made`,
    )
    await new Promise(resolve => setImmediate(resolve))
    if (signal.aborted) {
      await gateway.store.close()
      signal.throwIfAborted()
    }
  }
  gateway.timeMs = nowMs
  return gateway
}

function* company(): Generator<BuildStep> {
  yield network('10.0.0.0/8', 'Meridian Freight, company plan')
  yield gateway => apply(gateway, { type: 'vrf.create', name: 'kubernetes', description: null })
  const growingSubnets: (Subnet & { readonly used: number })[] = []
  for (let site = 0; site < SITE_COUNT; site++) {
    const [code, city] = cities[site % cities.length] ?? cities[0]
    const number = Math.floor(site / cities.length)
    yield network(`10.${site}.0.0/16`, number === 0 ? city : `${city} ${number + 1}`)
    for (const { name, at, nets } of zones) {
      yield network(`10.${site}.${at}.0/20`, name)
      for (const [index, net] of nets.entries()) {
        if (net === '') continue
        const partialSubnet = {
          start: `10.${site}.${at + index}`,
          code,
          name: net,
          host: hostPrefixes[index % 8],
        }
        const chance = pseudoRandom(site * 97 + at + index)
        // About 12 % of the subnets end up nearly full.
        const used = chance < 0.12 ? 246 - (site % 30) : Math.floor(12 + 210 * chance)
        const completeSubnet = {
          ...partialSubnet,
          host: partialSubnet.host ?? 'host',
          vlan: 2 + ((site * 40 + index) % 4000),
        }
        yield subnet(completeSubnet)
        yield addresses(completeSubnet, 10, chance < 0.12 ? 120 : used)
        if (chance < 0.12) growingSubnets.push({ ...completeSubnet, used })
      }
    }
  }
  for (let podNetwork = 0; podNetwork < POD_NETWORK_COUNT; podNetwork++) {
    yield network(`172.${16 + podNetwork}.0.0/16`, 'Kubernetes pods', 'kubernetes')
    for (let from = 0; from < PODS_PER_NETWORK; from += BULK_SIZE_MAX)
      yield podAddresses(podNetwork, from)
  }
  // Fill those subnets gradually, so the forecast predicts that they will be full soon.
  for (let filled = 120; filled < 246; filled += 14)
    for (const growing of growingSubnets)
      if (growing.used > filled)
        yield addresses(growing, 10 + filled, Math.min(14, growing.used - filled))
  yield addAddressInEachState
}

type Subnet = {
  /** The first three octets. */
  readonly start: string
  /** The site's code. */
  readonly code: string
  readonly name: string
  /** The prefix of its hostnames. */
  readonly host: string
  readonly vlan: number
}

/** A deterministic value from 0 to 1 (Knuth's multiplicative hash). */
const pseudoRandom = (n: number): number => ((n * 2_654_435_761) % 2 ** 32) / 2 ** 32

function apply(gateway: StoreGateway, command: Command): Extract<Outcome, { ok: true }>['result'] {
  const outcome = gateway.apply(command)
  if (!outcome.ok) throw new Error(JSON.stringify(outcome))
  return outcome.result
}

const network =
  (cidr: string, description: string, vrf = 'default'): BuildStep =>
  gateway => {
    const facts = { description, tags: [], holdHours: 0 }
    apply(gateway, { type: 'network.create', vrf, place: { cidr }, ...facts })
  }

const subnet =
  ({ start, name, code, vlan }: Subnet): BuildStep =>
  gateway => {
    const facts = { gateway: `${start}.1`, vlanId: vlan, location: code, customFields: {} }
    const attributes = {
      description: name,
      tags: code === 'FRA' ? ['data-centre'] : [],
      subnet: facts,
    }
    apply(gateway, { type: 'subnet.create', vrf: 'default', cidr: `${start}.0/24`, ...attributes })
  }

/** The id of the most specific network that contains the address. */
function networkIdAt({ store }: StoreGateway, vrfId: number, address: string): number {
  const value = address.split('.').reduce((sum, octet) => sum * 256n + BigInt(octet), 0n)
  return store.reads.networkAt(vrfId, { family: 4, value })?.id ?? 0
}

/** Allocates most of `count` addresses in the subnet, starting at last octet `first`. */
const addresses =
  ({ start, host, code }: Subnet, first: number, count: number): BuildStep =>
  gateway => {
    const networkId = networkIdAt(gateway, 1, `${start}.5`)
    const steps = Array.from({ length: count }, (_, n) => first + n)
      // Leave about every eleventh address free, as in a real network.
      .filter(at => at < 255 && (at * 7 + count) % 11 !== 3)
      .map(at => ({
        type: 'allocation.create' as const,
        networkId,
        place: { ip: `${start}.${at}` },
        hostname: `${host}-${String(at).padStart(2, '0')}.${code.toLowerCase()}`,
        description: null,
        tags: [],
        ttlMs: at % 9 === 4 ? DAY_MS * (31 + (at % 60)) : null,
        facts: { mac: `00:50:56:${hex(at)}:${hex(count)}:${hex(networkId)}` },
      }))
    apply(gateway, { type: 'bulk', steps })
  }

const hex = (n: number): string => (n % 256).toString(16).padStart(2, '0')

const podAddresses =
  (podNetwork: number, from: number): BuildStep =>
  gateway => {
    const networkId = networkIdAt(gateway, 2, `172.${16 + podNetwork}.0.5`)
    const steps = Array.from(
      { length: Math.min(BULK_SIZE_MAX, PODS_PER_NETWORK - from) },
      (_, n) => {
        // Use about every second address.
        const at = 2 + Math.floor((from + n) * 1.9)
        return {
          type: 'allocation.create' as const,
          networkId,
          place: { ip: `172.${16 + podNetwork}.${at >> 8}.${at & 255}` },
          hostname: `pod-${podNetwork}-${from + n}`,
          facts: { owner: `team-${(from + n) % TEAM_COUNT}` },
          description: null,
          tags: [],
          ttlMs: null,
        }
      },
    )
    apply(gateway, { type: 'bulk', steps })
  }

/** Gives one network an address in each state, and adds an IPv6 network. */
function addAddressInEachState(gateway: StoreGateway): void {
  const networkId = networkIdAt(gateway, 1, '10.4.0.5')
  const defaults = { hostname: null, description: null, tags: [], ttlMs: null }
  const allocate = (ip: string, attributes: object = {}): number => {
    const command = { type: 'allocation.create' as const, networkId, place: { ip }, ...defaults }
    const result = apply(gateway, { ...command, ...attributes })
    return result.type === 'allocation' ? result.allocation.id : 0
  }
  const range = { ...defaults, hostname: 'dhcp-range', place: { count: 8 } }
  apply(gateway, { type: 'allocation.create', networkId, ...range })
  const macs = [{ mac: 'a4:bb:6d:66:7a:20' }, { mac: '3c:ec:ef:49:53:c1' }] as const
  const conflictingId = allocate('10.4.0.251', { hostname: 'varnish-edge-02.fra', facts: macs[0] })
  apply(gateway, { type: 'allocation.update', id: conflictingId, ifRevision: null, set: macs[1] })
  allocate('10.4.0.252', { hostname: 'for-a-day.fra', ttlMs: DAY_MS })
  const set = { holdHours: 24 }
  apply(gateway, { type: 'network.update', id: networkId, ifRevision: null, set })
  const held = allocate('10.4.0.253', { hostname: 'gone.fra' })
  apply(gateway, { type: 'allocation.release', id: held, ifRevision: null })
  for (const at of [248, 249, 250])
    apply(gateway, {
      type: 'reservation.create',
      uid: `00000000-0000-4000-8000-0000000000${at % 100}`,
      vrf: 'default',
      ip: `10.4.0.${at}`,
      reason: 'New load balancer',
      expiresMs: gateway.timeMs + 2 * DAY_MS,
    })
  apply(gateway, {
    type: 'network.create',
    vrf: 'default',
    place: { cidr: '2001:db8:0:1::/64' },
    description: 'Servers, IPv6',
    tags: [],
    holdHours: 0,
  })
}
