// Says which commands have a preview, and what a command would do to networks.

import { isFailure } from '../../lib/index.js'
import { placeOfNetwork } from '../core/access/places.js'
import { sees } from '../core/access/touch.js'
import { choosePoolBlock } from '../core/choice/next-free.js'
import type { PlaceChooser } from '../core/choice/uses.js'
import { checkMayAllocate } from '../core/claims/region-checks.js'
import type { CommandContext } from '../core/command-context.js'
import type { Command } from '../core/commands.js'
import type { Refused } from '../core/decision.js'
import type { Trial } from '../core/trial.js'
import { parseCidr } from '../space/address/cidr-text.js'
import type { Cidr } from '../space/address/range.js'
import type { NetworkNode } from '../space/networks/network-node.js'
import { nodesWithin } from '../space/networks/tree-queries.js'
import { prepareCreation } from './networks/network-creation.js'
import { prepareDeletion } from './networks/network-deletion.js'
import type { Prepared } from './networks/network-effects.js'
import {
  commonSupernet,
  prepareMerge,
  prepareMove,
  prepareResize,
  prepareSplit,
} from './networks/network-reshaping.js'
import { checkBlockLength } from './pools/blocks.js'

export type NetworkCommand =
  Command<`network.${'create' | 'resize' | 'split' | 'merge' | 'move' | 'delete'}`>

/**
 * The commands that have a preview, besides the steps of transactions. Their changes to the ledger's memory must be
 * pushed onto its undo list, which the random walk checks.
 */
export const PREVIEWS: ReadonlySet<string> = new Set([
  'transaction',
  'bulk',
  'network.split',
  'network.delete-with-contents',
  'site.delete',
  'site.rename',
  'deletion.undo',
  'reservation.cancel',
  'sightings.forget',
  'webhook.delete',
  'share.revoke',
  'source.forget',
  'pool.delete',
  'zone-key.delete',
  'zone-key.revoke',
  'user.delete',
  'api-token.revoke',
  'country.delete',
  'region.retire',
  'member.remove',
  'member.set-voting',
] satisfies Command['type'][])

/** Whether a copy of the state for the command's preview needs the rows that have ended, which can be most of it. */
export function mayReadEnded(command: Command): boolean {
  return command.type !== 'pool.delete' && !isNetworkCommand(command)
}

/** Charges a trial for what a command or step reads before its first change; see `Trial.admit`. @throws NeedsCopyError */
export function admitToTrial(context: CommandContext, command: Command, trial: Trial): void {
  for (const { liveClaims } of reshapedNodesOf(context, command)) trial.spend('claims', liveClaims)
}

function isNetworkCommand(command: Command): command is NetworkCommand {
  return /^network\.(create|resize|split|merge|move|delete)$/.test(command.type)
}

export function prepareNetworkCommand(
  context: CommandContext,
  command: NetworkCommand,
): Prepared | Refused {
  switch (command.type) {
    case 'network.create':
      return prepareCreation(context, command)
    case 'network.resize':
      return prepareResize(context, command)
    case 'network.split':
      return prepareSplit(context, command)
    case 'network.merge':
      return prepareMerge(context, command)
    case 'network.move':
      return prepareMove(context, command)
    case 'network.delete':
      return prepareDeletion(context, command)
  }
}

/** The networks whose allocations the command reads before it records its first change. */
function reshapedNodesOf(context: CommandContext, command: Command): Iterable<NetworkNode> {
  if (!isNetworkCommand(command) || command.type === 'network.create') return []
  const node = context.space.node(command.id)
  if (node === null || !sees(context, placeOfNetwork(node.network))) return []
  const area = otherCidrsOf(context, command, node)
    .filter(({ family }) => family === node.network.family)
    .reduce(commonSupernet, node.network)
  return nodesWithin(context.space, node.network.vrfId, area)
}

function otherCidrsOf(
  { space }: CommandContext,
  command: NetworkCommand,
  { parent }: NetworkNode,
): Cidr[] {
  switch (command.type) {
    case 'network.resize': {
      const cidr = parseCidr(command.cidr)
      return isFailure(cidr) ? [] : [cidr]
    }
    case 'network.merge':
      return command.others.flatMap(id => space.node(id)?.network ?? [])
    case 'network.delete':
      return command.toParent && parent !== null ? [parent.network] : []
    default:
      return []
  }
}

/** The block that `block.allocate` would hand out; null if it would be refused. */
export function nextBlock(
  context: PlaceChooser,
  node: NetworkNode,
  prefixLength: number,
): Cidr | null {
  if ((checkBlockLength(node.network, prefixLength) ?? checkMayAllocate(node)) !== null) return null
  const block = choosePoolBlock(context, node, prefixLength)
  return isFailure(block) ? null : { family: node.network.family, first: block.first, prefixLength }
}
