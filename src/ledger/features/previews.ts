// Says what a command would do, by running the part of its rule that writes nothing.

import { findFreeBlock } from '../core/claims/placement.js'
import { checkMayAllocate } from '../core/claims/region-checks.js'
import type { CommandContext } from '../core/command-context.js'
import type { Command } from '../core/commands.js'
import type { Refused } from '../core/decision.js'
import type { Cidr } from '../space/address/range.js'
import type { NetworkNode } from '../space/networks/network-node.js'
import { prepareCreation } from './networks/network-creation.js'
import { prepareDeletion } from './networks/network-deletion.js'
import type { Prepared } from './networks/network-effects.js'
import {
  prepareMerge,
  prepareMove,
  prepareResize,
  prepareSplit,
} from './networks/network-reshaping.js'
import { checkBlockLength } from './pools/blocks.js'

export type NetworkCommand =
  Command<`network.${'create' | 'resize' | 'split' | 'merge' | 'move' | 'delete'}`>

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

/** The block that `block.allocate` would hand out; null if it would be refused. */
export function nextBlock(node: NetworkNode, prefixLength: number): Cidr | null {
  if ((checkBlockLength(node.network, prefixLength) ?? checkMayAllocate(node)) !== null) return null
  const block = findFreeBlock(node, prefixLength)
  return block && { family: node.network.family, first: block.first, prefixLength }
}
