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
import type { TransactionStep } from './transactions/commands.js'

export type NetworkCommand =
  Command<`network.${'create' | 'resize' | 'split' | 'merge' | 'move' | 'delete'}`>

/**
 * The commands that have a preview, besides the steps of transactions. After most of them the ledger's memory can be
 * rolled back, which the random walk checks. The others are previewed with a ledger that is then discarded.
 */
export const PREVIEWS: ReadonlyMap<Command['type'], 'rollback' | 'discard'> = new Map([
  ['transaction', 'rollback'],
  ['network.split', 'rollback'],
  ['network.delete-with-contents', 'rollback'],
  ['site.delete', 'rollback'],
  ['site.rename', 'rollback'],
  ['deletion.undo', 'rollback'],
  ['reservation.cancel', 'rollback'],
  ['sightings.forget', 'rollback'],
  ['webhook.delete', 'rollback'],
  ['source.forget', 'rollback'],
  ['pool.delete', 'discard'],
  ['zone-key.delete', 'discard'],
  ['zone-key.revoke', 'discard'],
  ['team.delete', 'discard'],
  ['user.delete', 'discard'],
])

/** Whether a preview of the command leaves the ledger's memory changed. */
export function needsOwnLedger({ type }: Pick<Command, 'type'>): boolean {
  return PREVIEWS.get(type) === 'discard'
}

function isNetworkCommand(command: Command | TransactionStep): command is NetworkCommand {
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

/** A preview takes up to 0.1 ms for each allocation that the command reaches. */
const QUICK_CLAIMS_MAX = 1000

/** From memory alone. Every other command is limited to as many rows as a transaction. */
export function isLongPreview(
  context: CommandContext,
  command: Command | TransactionStep,
): boolean {
  if (command.type === 'transaction')
    return command.steps.some(step => isLongPreview(context, step))
  if (!isNetworkCommand(command) || command.type === 'network.create') return false
  const node = context.space.node(command.id)
  if (node === null || !sees(context, placeOfNetwork(node.network))) return false
  const area = otherCidrsOf(context, command, node)
    .filter(({ family }) => family === node.network.family)
    .reduce(commonSupernet, node.network)
  let claimCount = 0
  for (const { liveClaims } of nodesWithin(context.space, node.network.vrfId, area)) {
    claimCount += liveClaims
    if (claimCount > QUICK_CLAIMS_MAX) return true
  }
  return false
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
