// A placeholder keeps addresses allocated after their entry has gone, until the source gives them to another row or
// prunes them. It is an allocation without any fields, which the source owns and which is marked as missing.

import { endHold } from '../../../core/claims/allocation-changes.js'
import { claimChosenAddresses } from '../../../core/claims/allocation-creation.js'
import { EMPTY_DETAILS } from '../../../core/claims/allocation-details.js'
import type { CommandContext } from '../../../core/command-context.js'
import { promisesIn, withPromises } from '../../../core/dhcp/dhcp-guards.js'
import type { DhcpPromise } from '../../../core/dhcp/promises.js'
import type { Allocation } from '../../../core/entities.js'
import type { AddressRange } from '../../../space/address/range.js'
import { gatewayOf, type NetworkNode } from '../../../space/networks/network-node.js'

export function isPlaceholder(claim: Allocation): boolean {
  const { missingSinceMs, hostname, description, owner, tags, details } = claim
  const hasFields = (hostname ?? description ?? owner ?? details?.mac ?? null) !== null
  return missingSinceMs !== undefined && !hasFields && tags.length === 0
}

/**
 * A DHCP client may still use the address, so the placeholder takes over its promises.
 * @param ended has just ended, without the network's address hold
 * @param part all of its addresses, or some of them
 */
export function leavePlaceholder(
  context: CommandContext,
  ended: Allocation,
  { first, last }: AddressRange = ended,
): Allocation | null {
  const node = context.space.nodeOfClaims(ended.networkId)
  if (node === null || (first === last && gatewayOf(node.network) === first)) return null
  const promises = promisesIn(context, ended)
  if (ended.heldUntilMs !== null) endHold(context, ended, 'forced')
  const missing = { sourceId: ended.sourceId ?? 0, sinceMs: ended.missingSinceMs ?? context.timeMs }
  return createPlaceholder(context, node, { first, last }, missing, promises)
}

/** The addresses must be free. */
export function createPlaceholder(
  context: CommandContext,
  node: NetworkNode,
  { first, last }: AddressRange,
  missing: { readonly sourceId: number; readonly sinceMs: number },
  promises: readonly DhcpPromise[] = [],
): Allocation {
  const kind = first === last ? 'address' : 'run'
  const placeholder = claimChosenAddresses(
    context,
    node,
    { first, last, kind, prefixLength: null },
    {
      hostname: null,
      description: null,
      owner: null,
      tags: [],
      details: promises.length === 0 ? null : EMPTY_DETAILS,
      ttlMs: null,
      missing,
    },
  )
  if (promises.length > 0)
    context.rows.updateAllocation(withPromises(context, placeholder, promises))
  context.taken?.push({ kind: 'placeholder', id: placeholder.id })
  return placeholder
}
