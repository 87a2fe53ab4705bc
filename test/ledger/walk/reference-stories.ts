// Refers to the lowest free addresses of a network or range, changes something, and then leaves a choice there.
// Random records and settings seldom name exactly the address that would be chosen next.
import {
  ANY_NETWORK,
  addressBits,
  type Command,
  DEFAULT_VRF_ID,
  dhcpOf,
  formatAddress,
  formatCidr,
  type Network,
  NO_BOOT,
  type TransactionStep,
} from '../../../src/ledger/index.js'
import { rule, setScope } from '../dhcp-scopes.js'
import { move } from '../reshaping.js'
import { allocate, block, childNetwork, moveHost, release } from '../world.js'
import type { Draw } from './draw.js'
import { drawCommand } from './generators.js'
import { anyMac } from './host-generators.js'
import { undoOfLastChange } from './mix.js'

type Step = Command<TransactionStep['type']>

const ZONE = 'referring.test'
const REFUSED_STEP = { type: 'vrf.delete', id: DEFAULT_VRF_ID, ifRevision: null } as const

/** Each command must be applied before the next one is drawn. */
export function* referenceStory(newDraw: () => Draw): Generator<Command> {
  const draw = newDraw()
  const { reads } = draw
  const range = draw.chance(0.5) ? draw.pick(draw.ranges()) : undefined
  const network = range ? reads.network(range.networkId) : draw.pick(draw.networks())
  if (!network) return
  const vrf = reads.vrfs().find(({ id }) => id === network.vrfId)?.name ?? 'default'
  const hasZone = reads
    .zones()
    .all()
    .some(({ name }) => name === ZONE)
  yield hasZone ? moveZone(vrf) : { type: 'zone.create', name: ZONE, set: { vrf } }

  const free = range ? [...reads.plan.freeInRange(range.id)] : reads.plan.offered(network.id, 0n, 3)
  const lowest = free
    .flatMap(({ first, last }) => [first, first + 1n, first + 2n].filter(value => value <= last))
    .slice(0, draw.integer(1, 3))
  for (const value of lowest) {
    const step = referenceTo(newDraw(), network, formatAddress(network.family, value))
    yield draw.chance(0.15) ? { type: 'transaction', steps: [step, REFUSED_STEP] } : step
  }

  const next = allocate(network.id, range ? { rangeId: range.id } : { count: 1 })
  const target = range ? { rangeId: range.id } : { networkId: network.id }
  const prefixLength = addressBits(network.family) - draw.oneOf(0, 0, 2)
  const nextBlock = network.pool
    ? block(network.pool.name, prefixLength)
    : allocate(network.id, { prefixLength })
  for (let round = 0; round < 2; round++) {
    if (draw.chance(0.6)) {
      const step = disturbance(newDraw(), network)
      yield draw.chance(0.25) ? { type: 'transaction', steps: [step, REFUSED_STEP] } : step
    }
    if (draw.chance(0.3)) yield undoOfLastChange(newDraw())
    const moved = moveHost(draw.id(newDraw().liveAllocations()), target)
    yield draw.oneOf<Command[]>(next, next, nextBlock, moved, { type: 'bulk', steps: [next, next] })
  }
  const parentCidr = formatCidr({ ...network, first: 0n, prefixLength: 0 })
  yield draw.oneOf<Command[]>(
    allocate(network.id, { count: 2 }),
    childNetwork(network.id, addressBits(network.family) - 2),
    { ...allocate(0), among: { ids: [], filter: { ...ANY_NETWORK, vrf, parentCidr } } },
  )
  yield* reuseStory(newDraw(), vrf, next, target)
}

/** Frees an address that the command itself or a scan knows to be in use, and asks for the next free one. */
function* reuseStory(
  draw: Draw,
  vrf: string,
  next: Command<'allocation.create'>,
  target: Partial<Command<'allocation.move'>>,
): Generator<Command> {
  const hosts = draw.liveAllocations().filter(({ networkId }) => networkId === next.networkId)
  const host = draw.pick(hosts)
  if (host === undefined) return
  if (draw.chance(0.6)) {
    const leaving = draw.oneOf<Step[]>(release(host.id), moveHost(host.id, target))
    return yield { type: 'transaction', steps: [leaving, next] }
  }
  const ip = formatAddress(host.family, host.first)
  const sightings = [{ ip, mac: null, source: draw.oneOf('ping', 'snmp') }] as const
  yield { type: 'sightings.record', vrf, sightings, scanned: [] }
  yield release(host.id)
  yield next
}

function referenceTo(draw: Draw, { family, vrfId }: Network, ip: string): Step {
  const other = draw.pick(draw.networks().filter(one => one.vrfId === vrfId && one.family === 4))
  if (family === 6 || other === undefined || draw.chance(0.5)) {
    const name = `host${draw.integer(1, 9)}`
    return {
      type: 'record.create',
      zone: ZONE,
      name,
      recordType: family === 4 ? 'A' : 'AAAA',
      data: ip,
    }
  }
  const settings = draw.oneOf(
    { dnsServers: [ip] },
    { ntpServers: [ip] },
    { boot: { ...NO_BOOT, server: ip, file: 'boot.efi' } },
  )
  if (vrfId !== DEFAULT_VRF_ID || draw.chance(0.4)) {
    const facts = { mac: anyMac(draw), dhcpSettings: JSON.stringify(settings) }
    return { ...allocate(other.id, { ip: draw.ipIn(other) }), facts }
  }
  const rules = [rule('referring', { settings: { dns_servers: [ip] } })]
  return setScope(other.id, [], { ...dhcpOf(other), ...draw.oneOf(settings, { rules }) })
}

/** A command that may remove a reference, or move it or its address to another VRF. */
function disturbance(draw: Draw, network: Network): Step {
  if (draw.chance(0.2)) return moveZone(draw.anyVrf())
  if (draw.chance(0.25)) return move(network.id, draw.anyVrf())
  const type = draw.oneOf(
    'record.update',
    'record.delete',
    'zone.delete',
    'dhcp.off',
    'allocation.release',
    'allocation.move',
    'network.move',
    'network.delete',
  )
  return drawCommand(draw, type)
}

function moveZone(vrf: string): Command<'zone.update'> {
  return { type: 'zone.update', name: ZONE, ifRevision: null, set: { vrf } }
}
