// Says what a command would do, by running the part of its rule that writes nothing.
import { isFailure } from '../../lib/index.js'
import type { Cidr } from '../address/range.js'
import type { NetworkNode } from '../address-space/network-node.js'
import type { Command } from '../commands.js'
import type { Refusal } from '../outcomes.js'
import type { LedgerRows } from '../ports.js'
import { checkBlockLength } from './blocks.js'
import { CommandContext, type LedgerState } from './command-context.js'
import { findFreeBlock } from './placement.js'
import { checkMayAllocate } from './region-checks.js'
import { prepareSubnet } from './subnets.js'

const NOBODY = { actor: '', clientAddress: null, userAgent: null }

/** Why the command would be refused; null if it would be applied. */
export function subnetRefusal(
  rows: LedgerRows,
  state: LedgerState,
  command: Command<'subnet.create'>,
): Refusal | null {
  // Revision, time and caller matter only to what is written.
  const context = new CommandContext(rows, state, 0, 0, NOBODY, state.cluster?.commandVersion ?? 1)
  const prepared = prepareSubnet(context, command)
  return isFailure(prepared) ? prepared.refusal : null
}

/** The block that `block.allocate` would hand out; null if it would be refused. */
export function nextBlock(node: NetworkNode, prefixLength: number): Cidr | null {
  if ((checkBlockLength(node.network, prefixLength) ?? checkMayAllocate(node)) !== null) return null
  const block = findFreeBlock(node, prefixLength)
  return block && { family: node.network.family, first: block.first, prefixLength }
}
