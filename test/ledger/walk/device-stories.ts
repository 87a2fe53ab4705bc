// Runs of commands that bring a static device into a place where chance alone would seldom take it.

import {
  type Command,
  dhcpOf,
  formatAddress,
  type ImportCommand,
  stepText,
} from '../../../src/ledger/index.js'
import { client, giveUp, lease, setHost, withMac } from '../dhcp-commands.js'
import { allocate, childNetwork, moveHost, release } from '../world.js'
import { importedStatic, macOf, served, statics } from './dhcp-generators.js'
import type { Draw } from './draw.js'
import { drawCommand } from './generators.js'
import { hasHosts } from './host-generators.js'
import { canCarry } from './reshape-stories.js'

/** A type of command, or what draws one when its turn has come. */
export type Scene = Command['type'] | ((draw: Draw) => Command)

export function deviceStory(draw: Draw): Scene[] {
  if (hasHosts(draw) && draw.chance(0.3)) return laptop(draw)
  if (canCarry(draw) && draw.chance(0.25)) return movedDevice(draw)
  return draw.chance(0.35) ? undoneImport : innerNetwork(draw)
}

const undoneImport: Scene[] = [
  draw => {
    const device = importedStatic(draw, 1) ?? { vrf: 'default', place: { ip: draw.ip() } }
    const command: ImportCommand = { type: 'allocation.create', ...device }
    const steps = `[${stepText({ row: 0, command }, 1)}]`
    return { ...drawCommand(draw, 'import.create'), partCount: 1, stepCount: 1, steps }
  },
  draw => ({ type: 'import.apply', uid: newestImport(draw) }),
  'import.advance',
  acknowledgeNewest,
  draw => ({ type: 'import.undo', uid: newestImport(draw) }),
  'import.advance',
]

/** A device is given another address, and perhaps its old one again, before or after it has asked. */
function movedDevice(draw: Draw): Scene[] {
  const { id: networkId } = draw.pick(draw.reads.plan.scopes()) ?? draw.network()
  const facts = { mac: `02:00:00:00:00:0${draw.integer(1, 5)}` }
  const move: Scene = later => {
    const { id = 99, details } = later.allocations().at(-1) ?? {}
    return moveHost(id, { networkId, ip: details?.movedFrom?.ip ?? null })
  }
  const afterwards = draw.list(0, 2, () => draw.oneOf(acknowledgeNewest, move))
  return [() => ({ ...allocate(networkId), facts }), acknowledgeNewest, move, ...afterwards]
}

/** A device with two MACs loses its static address in a range, and one of them asks for it again. */
function laptop(draw: Draw): Scene[] {
  const network = draw.pick(served(draw))
  if (network === undefined) return ['range.create', 'dhcp.set']
  const [rangeId = 99] = dhcpOf(network)?.rangeIds ?? []
  const newest = (later: Draw) =>
    later.allocations().at(-1) ?? { id: 99, first: 0n, expiresMs: null }
  const facts = { mac: client(6).mac, otherMacs: [client(7).mac] }
  const removal: Scene = later => setHost(newest(later).id, { otherMacs: [] })
  const askAgain: Scene = later => {
    const ip = formatAddress(4, newest(later).first % 2n ** 32n)
    return later.oneOf(lease, lease, withMac)(later.integer(6, 7), ip, { networkId: network.id })
  }
  return [
    () => ({ ...allocate(0, { rangeId }), facts }),
    acknowledgeNewest,
    acknowledgeNewest,
    ...(draw.chance(0.3) ? [removal] : []),
    later => release(newest(later).id),
    askAgain,
    ...draw.list(0, 2, () =>
      draw.oneOf<Scene[]>(
        later => giveUp(newest(later), later.chance(0.3)),
        'dhcp.give-up',
        askAgain,
      ),
    ),
  ]
}

/** A network inside a scope's gets a device, and is then reshaped, perhaps with the address on hold. */
function innerNetwork(draw: Draw): Scene[] {
  const scope = draw.pick(draw.reads.plan.scopes()) ?? draw.network()
  const inner = (later: Draw) => later.networks().at(-1) ?? later.network()
  const device: Scene = later => {
    const { id, family, first } = inner(later)
    const ip = formatAddress(family, first + BigInt(later.integer(1, 2)))
    return { ...allocate(id, { ip }), facts: { mac: `02:00:00:00:00:0${later.integer(1, 5)}` } }
  }
  const ending: Scene = later => release(later.allocations().at(-1)?.id ?? 99)
  const type = draw.oneOf('network.delete', 'network.move', 'network.resize', 'network.split')
  const reshaping: Scene = later => ({ ...drawCommand(later, type), id: inner(later).id })
  return [
    () => childNetwork(scope.id, Math.min(30, scope.prefixLength + draw.integer(2, 3))),
    device,
    acknowledgeNewest,
    ...(draw.chance(0.6) ? [ending] : []),
    draw.oneOf(reshaping, reshaping, 'network.merge', 'network.create'),
  ]
}

function newestImport(draw: Draw): string {
  return draw.reads.imports.newest()[0]?.uid ?? 'none'
}

function acknowledgeNewest(draw: Draw): Command {
  const newest = statics(draw).at(-1)
  const [command, mac] = [drawCommand(draw, 'dhcp.promise'), macOf(draw, newest)]
  if (!newest || !mac) return command
  return { ...command, id: newest.id, mac, key: `01${mac.replaceAll(':', '')}` }
}
