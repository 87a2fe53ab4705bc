// Part of the script for the golden log. It covers what command version 10 brought: ranges, addresses outside every
// network, `allUsable`, named VLANs, and the details of reservations.
import type { Command } from '../../../src/ledger/index.js'
import { anywhere, inRange, openRun, range } from '../../ledger/range-commands.js'
import {
  allocate,
  childNetwork,
  deleteNetwork,
  network,
  number,
  numberPool,
  pool,
  release,
  releaseNumber,
  restore,
} from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

const NO_FACTS = { gateway: null, vlanId: null, location: null, customFields: {} }

function create(cidr: string, fields: Partial<Command<'network.create'>>): Command {
  return { ...(network(cidr) as Command<'network.create'>), ...fields }
}

export function ranges(script: GoldenScript): void {
  const id = script.runAndGetId(network('172.28.0.0/24', { holdHours: 24 }))
  const target = { id, ifRevision: null }
  const run = script.runAndGetId(allocate(id, { count: 3 }, { hostname: 'scope' }))
  const details = { name: 'printers', tags: ['site=a'], customFields: { floor: 2 } }
  const printers = script.runAndGetId({ ...range(id, '172.28.0.4', '172.28.0.140'), details })
  script.run({
    type: 'transaction',
    steps: [openRun(run), inRange(run), inRange(run), inRange(run)],
  })
  script.expectRefusal('range-full', inRange(run))
  script.expectRefusal('run-is-open', restore(run))
  script.run(allocate(id))
  script.run(childNetwork(id, 28))
  script.expectRefusal('range-in-the-way', range(id, '172.28.0.140', '172.28.0.141'))
  script.expectRefusal('range-in-the-way', pool('ranged', '172.28.0.0/24'))
  script.expectRefusal('range-in-the-way', { type: 'network.split', ...target, prefixLength: 25 })
  script.run({
    type: 'range.update',
    id: printers,
    ifRevision: null,
    set: { first: '172.28.0.130' },
  })
  script.run({ type: 'network.split', ...target, prefixLength: 25 })
  script.run(inRange(printers))
  script.run({ type: 'range.delete', id: run, ifRevision: null })
  script.expectRefusal('range-not-found', inRange(run))
}

export function outsideNetworks(script: GoldenScript): void {
  const released = script.runAndGetId(anywhere('198.18.0.0'))
  script.run(anywhere('198.18.1.7'))
  script.run(anywhere('2001:db8:28::1'))
  script.run(inRange(script.runAndGetId(range(null, '198.18.1.20', '198.18.1.29'))))
  script.expectRefusal('claim-in-the-way', network('198.18.0.0/24'))
  script.run(release(released))
  script.restart()
  script.run(restore(released))
  script.expectRefusal(
    'network-in-use',
    deleteNetwork(script.runAndGetId(network('198.18.1.0/24'))),
  )
}

export function networkFields(script: GoldenScript): void {
  const vlans = {
    kind: 'vlan',
    format: null,
    administrator: 'west',
    rangeStart: 700,
    rangeEnd: 709,
  } as const
  script.run(numberPool('west', vlans))
  const subnet = { ...NO_FACTS, gateway: '172.29.0.1', vlanId: 700 }
  const id = script.runAndGetId(create('172.29.0.0/29', { allUsable: true, subnet }))
  script.run(allocate(id))
  script.run(allocate(id, { ip: '172.29.0.1' }, { hostname: 'router' }))
  script.expectRefusal('invalid', {
    type: 'subnet.update',
    id,
    ifRevision: null,
    set: { allUsable: false },
  })
  script.run(create('172.29.1.0/24', { vlanClaimId: script.runAndGetId(number('west')) }))
  script.run({
    type: 'number.update',
    pool: 'west',
    value: '701',
    ifRevision: null,
    set: { value: '705' },
  })
  script.expectRefusal('vlan-in-use', { ...releaseNumber('west', '705'), unlessUsed: true })
  script.run(releaseNumber('west', '705'))

  const place = { networkId: id, ip: '172.29.0.7', reason: null, expiresMs: null }
  const details = { hostname: 'nas', mac: '02:00:00:00:00:07' }
  const reserved = script.runAndGetId({ type: 'reservation.add', uid: 'nas', ...place, details })
  script.run({ type: 'reservation.update', id: reserved, ifRevision: null, set: { owner: 'ada' } })
  script.run(allocate(id, { ip: place.ip }))
}
