// Answers a request whose holder already has an allocation, or that adds its holder to a shared address. Of the
// request's attributes, only the lifetime is applied to the existing allocation.

import type { CreateAllocationCommand } from '../../features/allocations/commands.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { checkTtl } from '../checks.js'
import type { CommandContext } from '../command-context.js'
import { answer, type Decision, refuse } from '../decision.js'
import { withExpiry } from '../dhcp/dhcp-guards.js'
import type { Allocation } from '../entities.js'
import { claimText } from '../history/images.js'
import { withNameAuthor } from '../hosts/name-author.js'
import { replaceAllocation } from './allocation-changes.js'
import { warnOfEarlierExpiry } from './expiry-warnings.js'
import { HOLDERS_MAX, holdersOf, isShared } from './holder.js'
import { noteLease } from './holder-leases.js'
import { noteRepeat } from './holder-requests.js'
import { checkHolder, fits, heldAllocation, sharedAllocation } from './holders.js'
import { checkMayAllocate } from './region-checks.js'

type Request = Pick<CreateAllocationCommand, 'holder' | 'place' | 'ttlMs'> & {
  readonly permanent?: boolean
}

/** @returns null if a new allocation must be created */
export function reuseHolderAllocation(
  context: CommandContext,
  node: NetworkNode,
  request: Request,
): Decision | null {
  const { holder: name, place, ttlMs } = request
  if (name === undefined) return null
  const refused = checkHolder(name) ?? checkTtl(ttlMs, context.timeMs)
  if (refused !== null) return refused
  const existing = heldAllocation(context, node, name, place)
  if (existing !== null)
    return repeatAllocation(context, existing, { ...request, holder: name }, node.network.id)
  const shared = sharedAllocation(context, node, place)
  return shared && (checkMayAllocate(node) ?? addHolder(context, shared, name, ttlMs))
}

/** @param request its TTL must have been checked @param networkId the network that the request named */
export function repeatAllocation(
  context: CommandContext,
  before: Allocation,
  { holder: name, place, ttlMs, permanent }: Request & { readonly holder: string },
  networkId: number,
): Decision {
  if (!fits(context, before, place))
    return refuse({ code: 'holder-differs', name, value: claimText(before) })
  const renews = ttlMs !== null || permanent === true
  const after = renews ? renew(context, before, ttlMs) : before
  if (renews) noteLease(context, { before, after }, name, ttlMs)
  noteRepeat(context, name, after, networkId)
  warnOfEarlierExpiry(context, before, after)
  return answer({ type: 'allocation', allocation: after, repeated: true })
}

function renew(context: CommandContext, before: Allocation, ttlMs: number | null): Allocation {
  const renewed = withExpiry(context, before, requestedExpiry(context, before, ttlMs))
  if (renewed.expiresMs === before.expiresMs) return before
  const after = { ...withNameAuthor(context, renewed, before), revision: context.revision }
  return replaceAllocation(context, 'allocation.renewed', before, after)
}

function addHolder(
  context: CommandContext,
  before: Allocation,
  name: string,
  ttlMs: number | null,
): Decision {
  const holders = [...holdersOf(before), name]
  if (holders.length > HOLDERS_MAX)
    return refuse({ code: 'too-many-holders', ip: claimText(before), max: HOLDERS_MAX })
  const expiresMs = requestedExpiry(context, before, ttlMs)
  const after = { ...before, holders, expiresMs, revision: context.revision }
  replaceAllocation(context, 'allocation.updated', before, after)
  noteLease(context, { before, after }, name, ttlMs)
  return answer({ type: 'allocation', allocation: after })
}

/** A shared address keeps the later expiry, so that one holder cannot shorten it for the others. null means never. */
function requestedExpiry(
  { timeMs }: CommandContext,
  allocation: Allocation,
  ttlMs: number | null,
): number | null {
  if (ttlMs === null) return null
  if (!isShared(allocation)) return timeMs + ttlMs
  return allocation.expiresMs === null ? null : Math.max(allocation.expiresMs, timeMs + ttlMs)
}
