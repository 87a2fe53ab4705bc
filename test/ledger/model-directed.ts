// Fixed sequences of commands on which the ledger is compared with its slow reference model.
import type { Command } from '../../src/ledger/index.js'
import { deleteSite, deleteWithContents, forced, undoDeletion } from './deletion-commands.js'
import { lease, setScope } from './dhcp-scopes.js'
import { dualStack } from './dual-stack-commands.js'
import { grant } from './granted.js'
import { MEMBER } from './history.js'
import { MEMBER_ID } from './model-grants.js'
import { directedKept } from './model-kept-requests.js'
import { cancel, reserve, updateSubnet } from './office.js'
import { range } from './range-commands.js'
import { region, retire, updateRegion } from './regions-world.js'
import { merge, move, resize, split, vrf } from './reshaping.js'
import {
  allocate,
  block,
  deleteNetwork,
  moveHost,
  network,
  number,
  numberPool,
  pool,
  release,
  restore,
} from './world.js'

/** A fixed sequence for cases that random ones rarely reach. The first two commands create networks 1 and 2. */
const directedRegions: readonly Command[] = [
  network('10.0.0.0/24'),
  pool('kept', '10.0.1.0/24'),
  region('10.0.0.0/24', { name: 'north' }),
  region('10.0.1.0/24', { name: 'south' }),
  block('kept', 30),
  { type: 'pool.delete', name: 'kept', ifRevision: null },
  allocate(2),
  reserve('10.0.1.9'),
  reserve('10.0.1.10'),
  network('10.0.1.8/31'),
  retire(2),
  retire(2, true, 'moved'),
  updateRegion(1, { status: 'Reserved' }),
  { type: 'bulk', steps: [allocate(1)] },
  allocate(1),
]

const hosts = (networkId: number, ...ips: string[]) => ips.map(ip => allocate(networkId, { ip }))

/** The same for the shapes of networks. Networks and allocations get their ids in the order of creation. */
const directedShapes: readonly Command[] = [
  vrf('red'),
  network('10.0.0.0/26'),
  // Allocations 1 to 6 and 9 are released, 8 is on hold, and 7 and block 10 stay.
  allocate(1, { prefixLength: 30 }),
  allocate(1, { first: '10.0.0.30', last: '10.0.0.33' }),
  ...hosts(1, '10.0.0.40', '10.0.0.41', '10.0.0.16', '10.0.0.20', '10.0.0.42', '10.0.0.43'),
  allocate(1, { prefixLength: 29 }),
  allocate(1, { prefixLength: 29 }),
  ...[1, 2, 3, 4, 5, 6, 9].map(id => release(id)),
  { type: 'network.update', id: 1, ifRevision: null, set: { holdHours: 1 } },
  release(8),
  reserve('10.0.0.44'),
  updateSubnet(1, { gateway: '10.0.0.45' }),
  split(1, 27),
  restore(2),
  merge(1, 2),
  split(1, 27),
  move(3, 'red'),
  restore(3),
  resize(1, '10.0.0.0/28'),
  restore(6),
  network('10.0.0.16/28'),
  restore(5),
  move(4, 'red'),
  merge(3, 4),
  restore(4),
  deleteNetwork(1),
  network('10.0.0.0/25'),
  restore(1),
  // Network 6 grows over an address and a reservation of network 5, and is deleted with the address on hold.
  network('10.0.0.64/28', { holdHours: 1 }),
  ...hosts(5, '10.0.0.81'),
  reserve('10.0.0.82'),
  resize(6, '10.0.0.64/27'),
  resize(6, '10.0.0.0/24'),
  release(11),
  cancel(2),
  deleteNetwork(6),
  restore(11),
]

/** The same for a range that lies across the middle of its network, and for a VLAN of a pool. */
const directedRangeAndVlan: readonly Command[] = [
  network('10.0.0.0/26'),
  range(1, '10.0.0.30', '10.0.0.35'),
  split(1, 27),
  resize(1, '10.0.0.0/27'),
  numberPool('vlans', { kind: 'vlan', format: null, administrator: null, rangeStart: 1 }),
  number('vlans'),
  updateSubnet(1, { vlanClaimId: 1 }),
  // The pool passes over a number that a subnet uses without having claimed it.
  network('10.0.0.64/26'),
  updateSubnet(2, { vlanId: 2, gateway: '10.0.0.65' }),
  number('vlans'),
  reserve('10.0.0.65'),
  range(2, '10.0.0.70', '10.0.0.75'),
  merge(1, 2),
]

/** Fills a range and the rest of its network, whose lowest addresses another network's scope refers to. */
const directedReferences: readonly Command[] = [
  network('10.0.0.0/29'),
  network('10.0.1.0/30'),
  range(1, '10.0.0.4', '10.0.0.6'),
  setScope(2, [], { dnsServers: ['10.0.0.1', '10.0.0.4'] }),
  allocate(1),
  allocate(1),
  moveHost(2, { networkId: 1 }),
  ...Array.from({ length: 4 }, () => allocate(1, { rangeId: 1 })),
]

/** Fills two pools and a network with blocks, although a scope refers to some of their addresses. */
const directedReferencedBlocks: readonly Command[] = [
  network('10.0.0.0/29'),
  network('10.0.1.0/30'),
  pool('high', '10.0.2.0/30', { strategy: 'last' }),
  pool('links', '10.0.3.0/30'),
  setScope(2, [], { dnsServers: ['10.0.0.1', '10.0.0.5', '10.0.2.3', '10.0.3.1'] }),
  ...[32, 31, 32, 32, 32].map(prefixLength => allocate(1, { prefixLength })),
  ...Array.from({ length: 4 }, () => block('high', 32)),
  block('links', 31),
]

const withMac = (ip: string, digit: number): Command => ({
  ...allocate(1, { ip }),
  facts: { mac: `02:00:00:00:00:0${digit}` },
})

/** Released hosts are restored in a network that DHCP serves, while other hosts have their MACs. */
const directedMacs: readonly Command[] = [
  network('10.0.0.0/28'),
  setScope(1, []),
  // Host 2 gets the MAC of host 1 later.
  withMac('10.0.0.1', 1),
  release(1),
  withMac('10.0.0.2', 1),
  restore(1),
  // Host 3 shares it with host 2, which then moves and becomes host 4.
  withMac('10.0.0.3', 1),
  release(3),
  moveHost(2, { networkId: 1, ip: '10.0.0.4' }),
  restore(3),
  // Host 4 gets the MAC of host 5 later, and its earlier move does not matter.
  withMac('10.0.0.5', 2),
  release(5),
  { type: 'allocation.update', id: 4, ifRevision: null, set: { mac: '02:00:00:00:00:02' } },
  restore(5),
]

/** The member's grant stays as it is when a child fills the freed half, and then keeps the next region out of its space. */
const directedGrants: readonly Command[] = [
  network('10.0.0.0/26'),
  ...MEMBER,
  network('10.0.0.32/27'),
  resize(1, '10.0.0.0/27'),
  ...[1, 2].map(id => deleteNetwork(id)),
  grant(MEMBER_ID, 'view', '10.0.0.128/28'),
  { type: 'country.create', code: 'ZZ', name: 'Zed', continent: 'Far', xFirst: 0, xLast: 0 },
  region('ZZ'),
]

/** A host's site follows its first move, and stays on the other two. */
const directedSites: readonly Command[] = [
  network('10.0.0.0/29', { tags: ['site=A'] }),
  network('10.0.0.8/29', { tags: ['site=b'] }),
  network('10.0.0.16/29'),
  { ...allocate(1), tags: ['site=a', 'red'] },
  ...[2, 3, 1].map((networkId, index) => moveHost(index + 1, { networkId })),
]

/** Dual-stack hosts fill the only shared VLAN, and then fall back to a parent network. */
const directedPairs: readonly Command[] = [
  ...['10.0.0.0/27', '10.0.0.8/29', 'fd00::/124', 'fd00::10/126'].map(cidr => network(cidr)),
  updateSubnet(2, { vlanId: 7 }),
  updateSubnet(3, { vlanId: 8 }),
  updateSubnet(4, { vlanId: 7 }),
  ...['a', 'b', 'c', 'd', 'e', 'a'].map(holder => dualStack({}, { holder })),
]

/** A site and a network are deleted and restored. The first command has revision 2. */
const directedDeletions: readonly Command[] = [
  network('10.0.0.0/24'),
  network('10.0.0.0/25', { tags: ['site=a'], holdHours: 1 }),
  network('10.0.0.32/28', { tags: ['site=b'] }),
  pool('links', '10.0.0.64/27'),
  block('links', 30),
  ...hosts(2, '10.0.0.1', '10.0.0.2'),
  release(3),
  reserve('10.0.0.3'),
  range(2, '10.0.0.4', '10.0.0.6'),
  deleteSite('a'),
  allocate(1),
  undoDeletion(12),
  release(5),
  undoDeletion(12),
  deleteWithContents(2),
  undoDeletion(17),
  allocate(2),
  block('links', 30),
]

/** A site has a lease, a released lease and a static client. The first command has revision 2. */
const directedForcedDeletions: readonly Command[] = [
  network('10.0.0.0/28', { tags: ['site=a'] }),
  range(1, '10.0.0.4', '10.0.0.6'),
  setScope(1, [1]),
  { ...allocate(1), facts: { mac: '02:00:00:00:00:07' } },
  { type: 'dhcp.promise', id: 2, key: '01', mac: '02:00:00:00:00:07', seconds: 7200 },
  lease(1, '10.0.0.4', 1),
  lease(1, '10.0.0.5', 2),
  release(4),
  deleteSite('a'),
  forced(deleteSite('a')),
  setScope(1, [1], { enabled: false }),
  deleteWithContents(1),
  forced(deleteSite('a')),
  undoDeletion(14),
  deleteSite('a'),
  forced(deleteWithContents(1)),
  undoDeletion(17),
  allocate(1, { rangeId: 1 }),
]

function undoOf(type: 'creation.undo' | 'merge.undo', id: number, revision: number): Command {
  const target = { id, ifRevision: revision, revision }
  return type === 'merge.undo' ? { type, ...target } : { type, kind: 'network', ...target }
}

/** Creations, a merge and a transfer to the parent are undone. The first command has revision 2. */
const directedReversals: readonly Command[] = [
  network('10.0.0.0/25', { holdHours: 1 }),
  ...hosts(1, '10.0.0.1', '10.0.0.2', '10.0.0.20', '10.0.0.50'),
  release(2),
  reserve('10.0.0.3'),
  range(1, '10.0.0.4', '10.0.0.6'),
  network('10.0.0.0/28'),
  allocate(2),
  undoOf('creation.undo', 2, 10),
  release(6),
  undoOf('creation.undo', 2, 10),
  network('10.0.0.0/28'),
  network('10.0.0.48/28'),
  merge(4, 3),
  ...hosts(4, '10.0.0.9', '10.0.0.15', '10.0.0.30'),
  undoOf('merge.undo', 4, 17),
  release(8),
  undoOf('merge.undo', 4, 17),
  release(9),
  undoOf('merge.undo', 4, 17),
  { type: 'network.delete', id: 4, ifRevision: null, toParent: true },
  undoOf('merge.undo', 1, 26),
  allocate(1),
]

export const directed: readonly (readonly Command[])[] = [
  directedRegions,
  directedDeletions,
  directedForcedDeletions,
  directedReversals,
  directedShapes,
  directedRangeAndVlan,
  directedReferences,
  directedReferencedBlocks,
  directedMacs,
  directedGrants,
  directedSites,
  directedPairs,
  ...directedKept,
]
