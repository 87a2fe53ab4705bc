// Commands that keep addresses, for the model tests. Random ones are drawn blindly, then "aimed" at addresses that other
// commands are likely to want.
import * as fc from 'fast-check'
import {
  type Command,
  formatAddress,
  type Network,
  networkSize,
  usableRange,
} from '../../src/ledger/index.js'
import type { Targets } from './model-requests.js'
import { contains, isLive, rangeOf } from './model-space.js'
import { cancel, reserve, reserveCidr, subnet, toHost, updateSubnet } from './office.js'
import { inRange, range } from './range-commands.js'
import { region, retire } from './regions-world.js'
import { merge, move, resize, split, vrf } from './reshaping.js'
import {
  allocate,
  block,
  childNetwork,
  deleteNetwork,
  moveHost,
  network,
  pool,
  release,
  restore,
} from './world.js'

type Keeping = Command<'reservation.add'>

const AIMS = ['anywhere', 'low', 'inner end', 'inner end', 'own end', 'ended', 'range'] as const
const ORIGINS = [{}, { mentionedAs: 'address' }, { mentionedAs: 'range' }] as const
type Aim = (typeof AIMS)[number]

export function keep(networkId: number, ip: string, reason: string | null = null): Keeping {
  const facts = { uid: 'kept', reason, expiresMs: null, keptBy: 'import 000000000001' }
  return { type: 'reservation.add', networkId, ip, ...facts }
}

/** Until it is aimed, `ip` carries the aim and a number to choose by. */
export const keepings: fc.Arbitrary<Command> = fc
  .tuple(fc.nat(20), fc.constantFrom(...AIMS), fc.nat(255), fc.constantFrom(null, 'text'))
  .map(([networkId, aim, pick, reason]) => keep(networkId, `${aim}:${pick}`, reason))

export function aimedKeeping(command: Keeping, targets: Targets): Keeping {
  const { networks } = targets
  const home = networks[command.networkId % Math.max(networks.length, 1)]
  if (home === undefined) return { ...command, ip: '10.0.0.1' }
  const [aim, pick] = command.ip.split(':') as [Aim, string]
  const candidates = addressesAt(aim, home, targets)
  // Without a candidate, it is any address of the network, or one just beside it.
  const anywhere = home.first - 1n + (BigInt(pick) % (networkSize(home) + 2n))
  const address = candidates[Number(pick) % candidates.length] ?? anywhere
  const origin = ORIGINS[Number(pick) % ORIGINS.length]
  return { ...command, ...origin, networkId: home.id, ip: formatAddress(home.family, address) }
}

function addressesAt(aim: Aim, home: Network, { allocations, ranges }: Targets): bigint[] {
  const { first, last } = usableRange(home)
  switch (aim) {
    case 'anywhere':
      return []
    case 'low':
      return [first, first + 1n, first + 2n]
    case 'own end':
      return [first, last]
    case 'inner end':
      // Both sides of each border between the network's eighths; twice as often for the quarters.
      return [1n, 2n, 2n, 3n, 4n, 4n, 4n, 4n, 5n, 6n, 6n, 7n]
        .map(eighths => home.first + (networkSize(home) * eighths) / 8n)
        .flatMap(border => [border - 1n, border])
    case 'ended':
      return allocations
        .filter(one => !isLive(one) && one.family === home.family && contains(rangeOf(home), one))
        .flatMap(one => [one.first, one.last])
    case 'range':
      return ranges
        .filter(one => one.networkId === home.id)
        .flatMap(one => [one.first - 1n, one.first, one.last + 1n])
  }
}

/** @param ends the last numbers of addresses in 10.0.0.0/24 */
function keepAll(networkId: number, ...ends: number[]): Command[] {
  return ends.map(end => keep(networkId, `10.0.0.${end}`))
}

function handOver(id: number): Command {
  return { type: 'network.delete', id, ifRevision: null, toParent: true }
}

function allUsable(cidr: string): Command {
  return { ...(network(cidr) as Command<'network.create'>), allUsable: true }
}

/** Fixed sequences for meetings that random ones rarely reach. Everything gets its id in the order of creation. */
export const directedKept: readonly (readonly Command[])[] = [
  // Automatic choices pass over kept addresses, and whoever names one gets it.
  [
    network('10.0.0.0/26'),
    ...keepAll(1, 1, 3, 9, 20, 21, 22, 23, 24, 25, 33, 41, 42, 45, 45, 46),
    allocate(1),
    allocate(1, { count: 2 }),
    allocate(1, { prefixLength: 30 }),
    childNetwork(1, 30),
    ...[1, 2, 3].map(id => release(id)),
    ...keepAll(1, 2, 5, 12),
    ...[1, 2, 3].map(id => restore(id)),
    moveHost(1, { networkId: 1, ip: '10.0.0.20' }),
    allocate(1, { first: '10.0.0.21', last: '10.0.0.21' }),
    allocate(1, { first: '10.0.0.22', last: '10.0.0.23' }),
    updateSubnet(1, { gateway: '10.0.0.24' }),
    reserve('10.0.0.25'),
    reserveCidr('10.0.0.32/30'),
    toHost(1),
    cancel(2),
    range(1, '10.0.0.40', '10.0.0.43'),
    ...keepAll(1, 40, 49),
    inRange(8),
    { type: 'range.update', id: 8, ifRevision: null, set: { last: '10.0.0.46' } },
    subnet('10.0.0.48/28', { gateway: '10.0.0.49' }),
  ],
  // A range ends those that fill most of it, and a move ends one whose address is kept in the new VRF too.
  [
    vrf('red'),
    network('10.0.0.0/28'),
    ...keepAll(1, 2, 3, 4, 9),
    range(1, '10.0.0.2', '10.0.0.5'),
    network('10.0.0.0/24', { vrf: 'red' }),
    ...keepAll(2, 9),
    move(1, 'red'),
  ],
  // They lose their place, or go along, when networks change.
  [
    vrf('red'),
    allUsable('10.0.0.0/25'),
    ...keepAll(1, 0, 15, 20, 31, 32, 40, 50, 63, 70, 127),
    updateSubnet(1, { allUsable: false }),
    network('10.0.0.0/28'),
    resize(2, '10.0.0.0/27'),
    split(1, 26),
    resize(3, '10.0.0.96/27'),
    network('10.0.0.32/29'),
    allUsable('10.0.0.40/29'),
    ...keepAll(5, 47, 42),
    merge(4, 5),
    network('10.0.0.0/24', { vrf: 'red' }),
    ...keepAll(6, 42, 43),
    move(4, 'red'),
    handOver(4),
    deleteNetwork(6),
    handOver(1),
  ],
  // Networks 2 and 3 lie in a block of network 1, which has no place for their kept addresses.
  [
    network('10.0.0.0/26'),
    allocate(1, { prefixLength: 28 }),
    network('10.0.0.16/29'),
    network('10.0.0.24/29'),
    keep(2, '10.0.0.17'),
    keep(3, '10.0.0.25'),
    merge(1, 2),
    handOver(3),
  ],
  // They go to a parent that has its own gateway, and to a pool.
  [
    subnet('10.0.0.0/26', { gateway: '10.0.0.1' }),
    subnet('10.0.0.16/28', { gateway: '10.0.0.17' }),
    keep(2, '10.0.0.18'),
    handOver(2),
    pool('kept', '10.0.1.0/26'),
    subnet('10.0.1.0/28', { gateway: '10.0.1.1' }),
    keep(4, '10.0.1.2'),
    handOver(4),
    block('kept', 30),
    { type: 'pool.delete', name: 'kept', ifRevision: null },
  ],
  // They end with their region, whatever reason is given for that.
  [
    region('10.0.0.0/24', { name: 'north' }),
    region('10.0.1.0/24', { name: 'south' }),
    keep(1, '10.0.0.1'),
    keep(2, '10.0.1.1'),
    retire(1),
    retire(2, true, 'moved'),
  ],
]
