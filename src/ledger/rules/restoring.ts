// Restores a released or expired allocation ("claim"), as long as its addresses are on hold or still free.

import type { NetworkNode } from '../address-space/network-node.js'
import { nodeAtAddress } from '../address-space/tree-queries.js'
import { isoTime } from '../changes/iso-time.js'
import type { Command } from '../commands.js'
import type { Allocation } from '../entities.js'
import { freeParts } from '../free-space/free-intervals.js'
import { addressTaken, checkAddressInNetwork } from './address-holders.js'
import { restoredDetails } from './allocation-details.js'
import { replaceAllocation } from './allocations.js'
import { checkRevision, checkTtl } from './checks.js'
import type { CommandContext } from './command-context.js'
import { answer, type Decision, refuse } from './decision.js'
import { checkMayAllocate } from './region-checks.js'

/** Succeeds without a change if the allocation is already live. */
export function restoreAllocation(
  context: CommandContext,
  command: Command<'allocation.restore'>,
): Decision {
  const { id, ifRevision } = command
  const found = context.rows.allocation(id)
  if (found === null) return refuse({ code: 'allocation-not-found', id })
  const node = context.space.node(found.networkId)
  if (node === null) return refuse({ code: 'network-not-found', id: found.networkId })
  const stale = checkRevision(ifRevision, found.revision)
  if (stale !== null) return stale
  if (found.status === 'allocated') return answer({ type: 'allocation', allocation: found })
  const expiry = restoredExpiry(context, found, command.ttlMs)
  if ('ok' in expiry) return expiry // a refusal
  const isHeld = found.heldUntilMs !== null
  const refused = checkMayAllocate(node) ?? (isHeld ? null : checkFree(context, node, found))
  if (refused !== null) return refused

  if (isHeld) context.space.resumeClaim(node, found)
  else context.space.claim(node, found)
  context.forgetEndedClaim(id)
  const allocation = replaceAllocation(context, 'allocation.restored', found, {
    ...found,
    blockId: blockIdOf(context, node, found),
    details: restoredDetails(found.details),
    status: 'allocated',
    expiresMs: expiry.expiresMs,
    releasedMs: null,
    heldUntilMs: null,
    revision: context.revision,
  })
  return answer({ type: 'allocation', allocation })
}

/** With `ttlMs` undefined, the old expiry time is kept, and the restore is refused if that has passed. */
function restoredExpiry(
  { timeMs, expiryCutoffMs }: CommandContext,
  { id, expiresMs }: Allocation,
  ttlMs: number | null | undefined,
): { readonly expiresMs: number | null } | Decision {
  if (ttlMs === undefined) {
    const isExpired = expiresMs !== null && expiresMs <= expiryCutoffMs
    return isExpired ? refuse({ code: 'lease-over', id, until: isoTime(expiresMs) }) : { expiresMs }
  }
  return checkTtl(ttlMs, timeMs) ?? { expiresMs: ttlMs === null ? null : timeMs + ttlMs }
}

/**
 * Checks that a claim that is not on hold can get its addresses back. The refusal names the holder of its lowest taken
 * address.
 */
function checkFree(context: CommandContext, node: NetworkNode, claim: Allocation): Decision | null {
  const { network, space } = node
  if (!space.isFree(claim.first, claim.last)) {
    const value = lowestTaken(node, claim)
    const address = { family: network.family, value }
    const [holder] = context.rows.claimsIn(network.id, value, value, 1)
    // Inside a block, the address may belong to a child network.
    const isInOwnNetwork = nodeAtAddress(context.space, network.vrfId, address) === node
    const refused =
      holder === undefined || !isInOwnNetwork
        ? checkAddressInNetwork(context, network, address)
        : null
    return refused ?? addressTaken(context, node, value)
  }
  // Refuse an address whose release still affects which block a `least_recently_released` pool chooses. Such a pool
  // rebuilds its release history from the network's rows at startup. A restored address could later move to another
  // network (a block cannot), and restarted nodes would then choose differently from the others.
  const isRememberedByPool = claim.kind !== 'block' && node.choice?.remembers(claim) === true
  if (!isRememberedByPool) return null
  return refuse({ code: 'allocation-rests', id: claim.id, pool: network.pool?.name ?? '' })
}

function lowestTaken({ space }: NetworkNode, claim: Allocation): bigint {
  const [lowest] = freeParts(space, claim)
  return lowest?.part.first === claim.first ? lowest.part.last + 1n : claim.first
}

/** Assigns a block id if the network has become a pool since the release. */
function blockIdOf(
  { rows }: CommandContext,
  { network }: NetworkNode,
  { kind, blockId }: Allocation,
): number | null {
  const needsBlockId = kind === 'block' && blockId === null && network.pool !== null
  return needsBlockId ? rows.nextId('block') : blockId
}
