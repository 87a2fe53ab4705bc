// Gives holders to what an import step creates. Unlike a request, a step never repeats or joins, as its undo would
// then remove what it did not make.
import { isFailure } from '../../../lib/index.js'
import { replaceAllocation } from '../../core/claims/allocation-changes.js'
import { HOLDERS_MAX } from '../../core/claims/holder.js'
import {
  checkHolder,
  heldAllocation,
  holderTaken,
  sharedAllocation,
} from '../../core/claims/holders.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Decision, invalid, type Refused } from '../../core/decision.js'
import { isLeaseHolder } from '../../core/dhcp/dhcp-fields.js'
import type { Allocation } from '../../core/entities.js'
import { resolveVrfCidr } from '../../core/vrf-cidr.js'
import { HOLDER_REQUEST_VERSION } from '../../declarations/command-versions.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import type { CreateAllocationCommand } from '../allocations/commands.js'
import type { NetworkStep } from './steps.js'

/** @param node where `create` will allocate */
export function createHeld(
  context: CommandContext,
  node: NetworkNode,
  { holders, ...command }: CreateAllocationCommand & { readonly holders: readonly string[] },
  create: (command: CreateAllocationCommand) => Decision,
): Decision {
  const [holder] = holders
  // Without a holder, a shared address is refused as taken.
  if (holder === undefined || sharedAllocation(context, node, command.place)) return create(command)
  if (
    new Set(holders).size !== holders.length ||
    holders.length > (command.facts?.shared ? HOLDERS_MAX : 1)
  )
    return invalid('holders', holders.length, 'are too many, or one is named twice')
  // No request may name a client's holder, so a lease gets it afterwards.
  const isLease = 'ip' in command.place && holders.length === 1 && isLeaseHolder(holder)
  let isAddedLater = isLease
  for (const name of holders) {
    const held = heldAllocation(context, node, name, command.place)
    const refused = (isLease ? null : checkHolder(name)) ?? checkNoRival(context, node, name, held)
    if (refused !== null) return refused
    // A request under this name would return the allocation in the other network.
    isAddedLater ||= held !== null
  }
  const decision = create(isAddedLater ? command : { ...command, holder })
  if (
    (isAddedLater || holders.length > 1) &&
    decision.ok &&
    decision.result.type === 'allocation'
  ) {
    const { allocation } = decision.result
    replaceAllocation(context, 'allocation.updated', allocation, { ...allocation, holders })
  }
  return decision
}

/** A holder can have one allocation in each network. @param held what a request in the network would return */
function checkNoRival(
  { rows, version }: CommandContext,
  { network }: NetworkNode,
  name: string,
  held: Allocation | null,
): Refused | null {
  if (version < HOLDER_REQUEST_VERSION) return held && holderTaken(name, held)
  const [row] = rows.holders.named(name, 'allocation', network.id)
  const rival = row === undefined ? null : rows.allocation(row.id)
  return rival && holderTaken(name, rival)
}

/** Refuses if another child of the new network's parent has its holder. */
export function checkNetworkHolder(context: CommandContext, step: NetworkStep): Refused | null {
  const { holder } = step
  if (holder === undefined) return null
  const site = resolveVrfCidr(context, step.vrf, step.cidr)
  if (isFailure(site)) return site
  const { parent, exact } = context.space.locate(site.vrfId, site.cidr)
  const sibling = context.rows.holders
    .named(holder, 'network', null)
    .map(({ id }) => context.space.node(id))
    .find(node => parent !== null && node !== exact && node?.parent === parent)
  return checkHolder(holder) ?? (sibling ? holderTaken(holder, sibling.network) : null)
}
