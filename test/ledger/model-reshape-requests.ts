// Random commands that resize, split, merge and move networks, for the model tests. Values are drawn blindly, then
// "aimed": rewritten to refer to entities that exist. Until then, ids are indexes and prefix lengths are relative.
import * as fc from 'fast-check'
import {
  addressBits,
  type Command,
  formatAddress,
  type Network,
  networkSize,
  type ReshapeCommand,
} from '../../src/ledger/index.js'
import type { Targets } from './model-requests.js'
import { merge, move, resize, split } from './reshaping.js'

/** No network grows beyond this, so that the model can go on counting addresses. */
const SHORTEST = { 4: 25, 6: 123 } as const

const picks = fc.nat(20)
const ifRevisions = fc.constantFrom(...Array<null>(12).fill(null), 0, 1)

/** The `cidr` carries a change of the prefix length, and an offset from the network's first address. */
const resizes = fc
  .tuple(picks, fc.constantFrom(-3, -2, -1, -1, -1, 0, 1, 1, 2), fc.nat(64))
  .map(([id, longer, offset]) => resize(id, `${longer} ${offset}`))
const splits = fc
  .tuple(picks, fc.constantFrom(1, 1, 1, 1, 2, 2, 0))
  .map(([id, longer]) => split(id, longer))
const merges = fc
  .tuple(picks, fc.array(picks, { minLength: 1, maxLength: 2 }))
  .map(([id, others]) => merge(id, ...others))
/** `other` stands for the VRF that the network is not in. */
const moves = fc
  .tuple(picks, fc.constantFrom(...Array<string>(8).fill('other'), 'default', 'none'))
  .map(([id, vrf]) => move(id, vrf))

export const reshapeCommands: fc.Arbitrary<Command> = fc
  .tuple(fc.oneof<fc.Arbitrary<ReshapeCommand>[]>(resizes, splits, merges, moves), ifRevisions)
  .map(([command, ifRevision]) => ({ ...command, ifRevision }))

/** An ifRevision of 0 becomes the current revision. */
export function aimedAtShape(drawn: ReshapeCommand, { networks }: Targets): ReshapeCommand {
  const network = networks[drawn.id % Math.max(networks.length, 1)]
  if (network === undefined) return drawn
  const ifRevision = drawn.ifRevision === 0 ? network.revision : drawn.ifRevision
  const command = { ...drawn, id: network.id, ifRevision }
  switch (command.type) {
    case 'network.resize':
      return { ...command, cidr: resized(network, command.cidr) }
    case 'network.split':
      return { ...command, prefixLength: network.prefixLength + command.prefixLength }
    case 'network.merge':
      return { ...command, others: command.others.map(pick => partner(network, networks, pick)) }
    case 'network.move': {
      const other = network.vrfId === 1 ? 'red' : 'default'
      return { ...command, vrf: command.vrf === 'other' ? other : command.vrf }
    }
  }
}

/** A CIDR around or in the network, and now and then just beside it. */
function resized(network: Network, drawn: string): string {
  const { family, first, prefixLength } = network
  const [longer = 0, offset = 0] = drawn.split(' ').map(Number)
  const shortest = Math.min(SHORTEST[family], prefixLength)
  const length = Math.min(Math.max(prefixLength + longer, shortest), addressBits(family))
  const size = networkSize(network)
  const address = first + (offset % 16 === 15 ? size : BigInt(offset) % size)
  return `${formatAddress(family, address)}/${length}`
}

/** Mostly a network that could be merged with it; never one so far away that the result would be large. */
function partner(network: Network, networks: readonly Network[], pick: number): number {
  const { family, vrfId, first } = network
  const bits = BigInt(addressBits(family) - SHORTEST[family])
  const near = networks.filter(one => one.family !== family || one.first >> bits === first >> bits)
  const fit = near.filter(one => one !== network && one.family === family && one.vrfId === vrfId)
  const among = pick % 10 === 9 || fit.length === 0 ? near : fit
  return among[pick % among.length]?.id ?? pick
}
