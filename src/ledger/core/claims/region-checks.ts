// Helpers for regions (10.X.Y.0/24 networks): validating names, checking that allocation is allowed, and recording an
// allocation's region in history.

import { because } from '../../../lib/index.js'
import type { ChangeAction } from '../../features/kinds.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { regionOf } from '../../space/networks/region-table.js'
import { checkLine } from '../checks.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused, refuse } from '../decision.js'
import { advanceSerials } from '../dns/zone-serials.js'
import type { Allocation } from '../entities.js'
import { allocationImage } from '../history/images.js'

/** In code points. */
const NAME_CHARACTERS_MAX = 100
const HTML_SPECIAL_CHARACTERS = /[<>&"']/

/** Country and region names may not contain characters that need HTML escaping. @param field named in the refusal */
export function checkPlainName(field: string, name: string, charactersMin: number): Refused | null {
  const refused = checkLine(field, name, NAME_CHARACTERS_MAX)
  if (refused !== null) return refused
  if (Array.from(name).length < charactersMin) {
    return invalid(field, name, because('characters-min', { min: charactersMin }))
  }
  return HTML_SPECIAL_CHARACTERS.test(name)
    ? invalid(field, name, `must not hold < > & " or '`)
    : null
}

/** Nothing can be allocated in a region whose status is Reserved, or in the networks inside it. */
export function checkMayAllocate(node: NetworkNode): Refused | null {
  const network = regionOf(node)?.network
  if (network?.region?.status !== 'Reserved') return null
  return refuse({ code: 'region-reserved', id: network.id, name: network.region.name })
}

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
  advanceSerials(context, before, after)
  context.record(action, 'allocation', after.id, ...images, regionId)
}
