// Random commands about ranges, addresses outside networks, `allUsable` and named VLANs, for the model tests. Values
// are drawn blindly, then "aimed": rewritten to refer to entities that exist.
import * as fc from 'fast-check'
import { type Address, type Command, formatAddress, parseAddress } from '../../src/ledger/index.js'
import type { Targets } from './model-requests.js'
import { addressIn } from './model-reservation-requests.js'
import { updateSubnet } from './office.js'
import { allocate, number, numberPool } from './world.js'

type RangeCommand = Command<`range.${'create' | 'update' | 'delete' | 'open'}`>

const picks = fc.nat(20)
const target = { id: picks, ifRevision: fc.constantFrom(...Array<null>(12).fill(null), 1) }
const names = fc.constantFrom(null, 'printers')
const anywhere = {
  vrf: fc.constantFrom('default', 'default', 'red'),
  outside: fc.constantFrom(true, true, true, false),
}

export function rangeCommands(
  networks: fc.Arbitrary<Command>,
  addresses: fc.Arbitrary<{ readonly text: string }>,
  ttls: fc.Arbitrary<number | null>,
): fc.Arbitrary<Command> {
  const ips = addresses.map(({ text }) => text)
  const ends = fc
    .tuple(ips, fc.constantFrom(0n, 0n, 1n, 2n, 5n, 11n, -1n))
    .map(([first, more]) => ({ first, last: after(first, more) }))
  const creations = fc
    .tuple(fc.record({ ...anywhere, networkId: fc.option(picks, { freq: 2 }) }), ends, names)
    .map(
      ([place, ends, name]): Command => ({
        type: 'range.create',
        ...place,
        ...ends,
        details: { name },
      }),
    )
  const updates = fc
    .tuple(fc.record(target), fc.oneof(ends, fc.record({ name: names }), fc.record({ last: ips })))
    .map(([facts, set]): Command => ({ type: 'range.update', ...facts, set }))
  const endings = fc.record({
    ...target,
    type: fc.constantFrom('range.delete', 'range.open', 'range.open'),
  })
  const allocations = fc
    .tuple(fc.oneof(fc.record({ rangeId: picks }), fc.record({ ...anywhere, address: ips })), ttls)
    .map(([place, ttlMs]) => allocate(0, place, { ttlMs }))
  const runs = picks.map(id => allocate(id, { count: 3 }))
  const usable = fc.oneof(
    networks.map(command => ({ ...command, allUsable: true }) as Command),
    fc.tuple(picks, fc.boolean()).map(([id, allUsable]) => updateSubnet(id, { allUsable })),
  )
  const vlans = fc.oneof(
    fc.constant(
      numberPool('vlans', { kind: 'vlan', format: null, administrator: null, rangeStart: 1 }),
    ),
    fc.constant(number('vlans')),
    fc
      .tuple(picks, fc.option(fc.nat(1)))
      .map(([id, vlanClaimId]) => updateSubnet(id, { vlanClaimId })),
    fc
      .tuple(picks, fc.integer({ min: 1, max: 2 }))
      .map(([id, vlanId]) => updateSubnet(id, { vlanId })),
  )
  return fc.oneof(
    { weight: 6, arbitrary: creations },
    { weight: 2, arbitrary: updates },
    { weight: 3, arbitrary: endings },
    { weight: 8, arbitrary: allocations },
    { weight: 2, arbitrary: runs },
    { weight: 4, arbitrary: usable },
    { weight: 4, arbitrary: vlans },
  )
}

export function aimedAtRange(command: RangeCommand, targets: Targets): RangeCommand {
  const pick = <Item>(index: number, among: readonly Item[]) =>
    among[index % Math.max(among.length, 1)]
  if (command.type !== 'range.create') {
    const runs = targets.allocations.filter(({ kind }) => kind === 'run')
    const among = command.type === 'range.open' ? runs : targets.ranges
    return { ...command, id: pick<{ id: number }>(command.id, among)?.id ?? command.id }
  }
  const network = command.networkId === null ? undefined : pick(command.networkId, targets.networks)
  if (network === undefined) return command
  const more = addressOf(command.last).value - addressOf(command.first).value
  const first = addressIn(network, command.first)
  return { ...command, networkId: network.id, first, last: after(first, more) }
}

function addressOf(text: string): Address {
  return parseAddress(text) as Address
}

function after(text: string, more: bigint): string {
  const { family, value } = addressOf(text)
  return formatAddress(family, value + more)
}
