// NetBox clients see each address and range with a mask, which is normally the prefix length of its network. Adding or
// deleting an inner network reconfigures no host, so what passes to another network then keeps its mask.

import { READ_BACK_VERSION } from '../../declarations/command-versions.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation, Network } from '../entities.js'
import { deepEqual } from '../no-change.js'
import { EMPTY_DETAILS } from './allocation-details.js'
import type { Range } from './range.js'

/** `from` is null for what was outside all networks, and so had no mask to keep. */
export type Passage = { readonly from: Network | null; readonly to: Network }

/** The mask that a client has set or that was kept; null if the item follows its network. */
export function ownMaskOf(item: Allocation | Range): number | null {
  const fields = 'customFields' in item ? item : item.details
  const mask = fields?.customFields.mask_length
  return typeof mask === 'number' ? mask : (fields?.keptMask ?? null)
}

export function claimWithKeptMask(
  context: CommandContext,
  claim: Allocation,
  passage: Passage,
): Allocation {
  // The listing of a source says which network its hosts are in, so they always follow that network.
  if (claim.kind === 'block' || claim.status !== 'allocated' || claim.sourceId !== undefined)
    return claim
  const old = claim.details ?? EMPTY_DETAILS
  const details = withKeptMask(context, old, passage)
  if (details === old) return claim
  return { ...claim, details: deepEqual(details, EMPTY_DETAILS) ? null : details }
}

/** An item that returns to a network with its mask follows that network again. */
export function withKeptMask<Fields extends Pick<Range, 'customFields' | 'keptMask'>>(
  { version }: CommandContext,
  fields: Fields,
  { from, to }: Passage,
): Fields {
  const hasSetMask = typeof fields.customFields.mask_length === 'number'
  if (version < READ_BACK_VERSION || hasSetMask) return fields
  const mask = fields.keptMask ?? from?.prefixLength ?? to.prefixLength
  return mask === to.prefixLength ? withoutKeptMask(fields) : { ...fields, keptMask: mask }
}

export function withoutKeptMask<Fields extends Pick<Range, 'keptMask'>>(fields: Fields): Fields {
  if (fields.keptMask === undefined) return fields
  const { keptMask: _, ...others } = fields
  return others as Fields
}
