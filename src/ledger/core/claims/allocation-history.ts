// Records every change of an allocation, so that nothing which depends on allocations can miss one.

import type { ChangeAction } from '../../features/kinds.js'
import { regionOf } from '../../space/networks/region-table.js'
import type { CommandContext } from '../command-context.js'
import { advanceSerials } from '../dns/zone-serials.js'
import type { Allocation } from '../entities.js'
import { allocationImage } from '../history/images.js'

/**
 * Writes an allocation's audit log entry, which names its region unless the allocation is a block. It also updates what
 * depends on the allocation: the users' address counts, the name cache and the serials of DNS zones.
 */
export function recordAllocationChange(
  context: CommandContext,
  action: ChangeAction,
  before: Allocation | null,
  after: Allocation,
): void {
  const node = after.kind === 'block' ? null : context.space.node(after.networkId)
  const regionId = node === null ? null : (regionOf(node)?.network.id ?? null)
  const images = [before === null ? null : allocationImage(before), allocationImage(after)] as const
  context.state.holdings.allocationChanged(before, after)
  context.nameCache?.allocationChanged(before, after)
  context.hostChanges?.allocationChanged(before, after)
  advanceSerials(context, before, after)
  context.record(action, 'allocation', after.id, ...images, regionId)
}
