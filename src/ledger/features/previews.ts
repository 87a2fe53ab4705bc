// Says which commands have a preview, which of them need a copy of the state, and what a command would do to networks.

import { isFailure } from '../../lib/index.js'
import { placeOfNetwork } from '../core/access/places.js'
import { sees } from '../core/access/touch.js'
import { choosePoolBlock } from '../core/choice/next-free.js'
import type { PlaceChooser } from '../core/choice/uses.js'
import { checkMayAllocate } from '../core/claims/region-checks.js'
import type { CommandContext } from '../core/command-context.js'
import type { Command } from '../core/commands.js'
import type { Refused } from '../core/decision.js'
import { NeedsCopyError, type Trial } from '../core/trial.js'
import { parseCidr } from '../space/address/cidr-text.js'
import type { Cidr } from '../space/address/range.js'
import type { NetworkNode } from '../space/networks/network-node.js'
import { nodesWithin } from '../space/networks/tree-queries.js'
import { keyToRevoke, seenKey } from './dns/updates/zone-keys.js'
import { userToDelete } from './identity/users.js'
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
 * The commands whose changes to the ledger's memory cannot be rolled back, so that they are previewed with a ledger
 * that is then discarded. Loading one is expensive, so each names the check with which its rule begins. That check
 * must write nothing, and runs on the node's own ledger first.
 */
const FIRST_CHECKS = {
  'zone-key.delete': seenKey,
  'zone-key.revoke': keyToRevoke,
  'user.delete': userToDelete,
} satisfies { readonly [Type in Command['type']]?: FirstCheck<Command<Type>> }

type FirstCheck<Checked> = (context: CommandContext, command: Checked) => object | Refused

/**
 * The commands that have a preview, besides the steps of transactions. After those without a first check, the ledger's
 * memory can be rolled back, which the random walk checks.
 */
export const PREVIEWS: ReadonlySet<string> = new Set([
  ...([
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
    'api-token.revoke',
    'country.delete',
    'region.retire',
  ] satisfies Command['type'][]),
  ...Object.keys(FIRST_CHECKS),
])

/** Whether a preview of the command leaves the ledger's memory changed. */
export function needsOwnLedger({ type }: Pick<Command, 'type'>): boolean {
  return Object.hasOwn(FIRST_CHECKS, type)
}

/** Whether a copy of the state for the command's preview needs the rows that have ended, which can be most of it. */
export function mayReadEnded(command: Command): boolean {
  return !needsOwnLedger(command) && command.type !== 'pool.delete' && !isNetworkCommand(command)
}

/** Decides whether a trial may run the rule of a command or step; see `Trial.admit`. @throws NeedsCopyError */
export function admitToTrial(
  context: CommandContext,
  command: Command,
  trial: Trial,
): Refused | null {
  if (needsOwnLedger(command)) {
    const check = FIRST_CHECKS[command.type as keyof typeof FIRST_CHECKS] as FirstCheck<Command>
    const target = check(context, command)
    if (isFailure(target)) return target as Refused
    throw new NeedsCopyError()
  }
  for (const { liveClaims } of reshapedNodesOf(context, command)) trial.spend('claims', liveClaims)
  return null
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
