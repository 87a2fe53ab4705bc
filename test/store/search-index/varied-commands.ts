// Commands that give the search index every kind of row: both families, a second VRF, ranges, nested blocks, holds,
// reservations, gateways, regions, and text, tags and details beyond ASCII.
import type { Command } from '../../../src/ledger/index.js'
import { subnet } from '../../ledger/office.js'
import { region } from '../../ledger/regions-world.js'
import { deleteNetwork, expire, network, release, restore } from '../../ledger/world.js'
import { createVrf, move } from '../../support/misplaced.js'
import { allocateBlock, createAllocation, createPool, genesis } from '../support.js'

const NETWORK_COUNT = 6
const hostnames = ['web.example.com', 'WEB-2', null, 'Straße', '数据库一号', 'a"b', 'x']
const descriptions = ['Rack 7', null, '服务器 机房', 'ÄRGER 100% 😀', 'two\nlines']
const tagLists = [[], ['prod'], ['env=prod', 'web'], []]

const cycle = <T>(list: readonly T[], at: number) => list[at % list.length] as T

function textsAt(at: number) {
  const [hostname, description] = [cycle(hostnames, at), cycle(descriptions, at)]
  return { hostname, description, tags: cycle(tagLists, at) }
}

function factsAt(at: number) {
  const mac = (0x020000000000 + at).toString(16).padStart(12, '0')
  const customFields = { rack: `Ré ${at % 3}` }
  return cycle(
    [{}, { mac, owner: 'Åsa' }, { deviceType: 'Printer', location: 'B', customFields }],
    at,
  )
}

function allocation(at: number): Command {
  const place = { count: at % 11 === 0 ? 3 : 1 }
  const ttlMs = at % 13 === 0 ? 500 : null
  // Mostly in runs, as an import makes them.
  const networkId = 1 + ((at % 17 === 0 ? at : at >> 6) % NETWORK_COUNT)
  return createAllocation(networkId, { ...textsAt(at), place, ttlMs, facts: factsAt(at) })
}

function reservation(at: number): Command {
  const ip = cycle([`10.1.200.${at}`, `2001:db8::f:${at}`, `10.2.200.${at}`], at)
  return {
    type: 'reservation.create',
    uid: `u${at}`,
    vrf: 'default',
    ip,
    reason: 'Büro',
    expiresMs: null,
  }
}

const times = (count: number, make: (at: number) => Command) =>
  Array.from({ length: count }, (_, at) => make(at + 1))

export const variedCommands: readonly Command[] = [
  genesis,
  createVrf('red'),
  subnet('10.1.0.0/16', { gateway: '10.1.0.1' }),
  subnet('2001:db8::/64', { gateway: '2001:db8::1' }),
  network('10.2.0.0/16', { holdHours: 1 }),
  network('10.1.0.0/16', { vrf: 'red' }),
  network('10.3.0.0/16'),
  region('10.4.7.0/24'),
  createPool('172.16.0.0/16'),
  createPool('2001:db8:1::/48'),
  ...times(1200, allocation),
  ...times(20, at => allocateBlock('172.16.0.0/16', 24 + (at % 9))),
  ...times(20, at => allocateBlock('2001:db8:1::/48', 56 + at)),
  ...times(30, reservation),
  ...times(5, id => ({ type: 'reservation.cancel', id, ifRevision: null, reason: null })),
  ...times(150, at => release(at * 7)),
  ...times(30, at => restore(at * 14)),
  ...times(200, at => {
    const set = { ...textsAt(at), ...factsAt(at) }
    return { type: 'allocation.update', id: at * 5, ifRevision: null, set }
  }),
  { type: 'subnet.update', id: 1, ifRevision: null, set: { gateway: '10.1.255.1' } },
  expire(),
  move(5, 'red'),
  ...times(1200, at => release(at)).filter((_, at) => (at >> 6) % NETWORK_COUNT === 2),
  network('10.9.0.0/24', { holdHours: 1 }),
  createAllocation(9),
  release(1241),
  deleteNetwork(9),
  ...times(300, allocation),
]
