// Restores a released or expired allocation ("claim"), as long as its addresses are on hold or still free.
// From command version 9 it returns into the network that contains it now; before that, only into its former network.

import { isFailure } from '../../../lib/index.js'
import { checkRevision, checkTtl } from '../../core/checks.js'
import {
  addressTaken,
  checkAddressInNetwork,
  isAllocatable,
  unheldAt,
} from '../../core/claims/address-holders.js'
import { replaceAllocation } from '../../core/claims/allocation-changes.js'
import { restoredDetails, withNaming } from '../../core/claims/allocation-details.js'
import { checkHoldersFree } from '../../core/claims/holders.js'
import { endKept, keptIn, lowestTaken } from '../../core/claims/import-reservations.js'
import { checkMarking } from '../../core/claims/marked-runs.js'
import { namedRange } from '../../core/claims/range-places.js'
import { checkMayAllocate } from '../../core/claims/region-checks.js'
import { converting } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, type Refused, refuse } from '../../core/decision.js'
import { withExpiry } from '../../core/dhcp/dhcp-guards.js'
import { checkArrivingHost } from '../../core/dhcp/host-guards.js'
import { warnOfHost } from '../../core/dhcp/host-warnings.js'
import { DECLINED, isClientNamed, isDhcpLease } from '../../core/dhcp/leases.js'
import { checkMayBeStatic } from '../../core/dhcp/shared-macs.js'
import { checkNoLostLease } from '../../core/dhcp/unsure-ranges.js'
import { handleNewHostname } from '../../core/dns/answer-warnings.js'
import { withNameIfFree } from '../../core/dns/lease-names.js'
import { decideArrival } from '../../core/dns/published-names.js'
import type { Allocation } from '../../core/entities.js'
import { withNameAuthor } from '../../core/hosts/name-author.js'
import {
  HISTORY_READS_MAX,
  oncePerCommand,
  readsSpent,
  spendReads,
} from '../../core/read-budget.js'
import { warnOfRecordsTo } from '../../core/references/reference-warnings.js'
import { PROMISE_VERSION } from '../../declarations/command-versions.js'
import { isoTime } from '../../declarations/iso-time.js'
import { formatAddress } from '../../space/address/address-text.js'
import { rangeContains } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { nodeAtAddress, relatedNetworksOf } from '../../space/networks/tree-queries.js'
import { bringBack } from '../restoring/bring-back.js'
import { currentVrfId, type NetworkLookup } from './current-vrf.js'

/** Succeeds without a change if the allocation is already live. */
export function restoreAllocation(
  context: CommandContext,
  command: Command<'allocation.restore'>,
): Decision {
  const { id, ifRevision } = command
  const found = context.rows.allocation(id)
  if (found === null) return refuse({ code: 'allocation-not-found', id })
  const opened = context.space.ranges.get(id)
  if (opened !== null) return refuse({ code: 'run-is-open', ...namedRange(opened.range) })
  const node = networkToRestoreIn(context, found)
  if (isFailure(node)) return node
  const stale = checkRevision(ifRevision, found.revision)
  if (stale !== null) return stale
  if (found.status === 'allocated') return answer({ type: 'allocation', allocation: found })
  const since = { revision: found.revision, timeMs: found.releasedMs ?? context.timeMs }
  const ended = bringBack(context, 'allocation', withClientsTime(context, found), since)
  if (isFailure(ended)) return ended
  const expiry = restoredExpiry(context, ended, command.ttlMs)
  if (isFailure(expiry)) return expiry
  // With a new expiry, a DHCP lease returns as a static address.
  const revived = command.ttlMs === undefined ? ended : withExpiry(context, ended, expiry.expiresMs)
  // A hold ends with its network, although the row says so only later.
  const isHeld = found.heldUntilMs !== null && node.network.id === found.networkId
  const refused =
    checkMayAllocate(node) ??
    (isHeld ? null : checkPlace(context, node, found)) ??
    checkNoLostLease(context, node, found) ??
    (command.ttlMs === undefined ? null : checkMayBeStatic(context, found)) ??
    checkMarking(context, node, found) ??
    checkHoldersFree(context, node.network.id, revived) ??
    checkArrivingHost(context, node, revived, found)
  if (refused !== null) return refused
  const publication = decideArrival(context, {
    ...found,
    vrfId: node.network.vrfId,
    status: 'allocated',
  })
  if (isFailure(publication)) return publication

  const live: Allocation = {
    ...revived,
    networkId: node.network.id,
    vrfId: context.version >= 9 ? node.network.vrfId : found.vrfId,
    blockId: blockIdOf(context, node, found),
    details: restoredDetails(revived.details),
    status: 'allocated',
    releasedMs: null,
    heldUntilMs: null,
    revision: context.revision,
  }
  const named = withNameAuthor(context, withNaming(live, publication), found)
  const isClients = context.version >= PROMISE_VERSION && isClientNamed(found)
  const restored = isClients ? withNameIfFree(context, named) : named
  if (!isHeld && found.kind !== 'address') endKept(context, keptIn(context, node, found))
  const allocation = converting(context, unheldAt(context, node, found.first), () => {
    if (isHeld) context.space.resumeClaim(node, found)
    else context.space.claim(node, found)
    context.forgetEndedClaim(id)
    return replaceAllocation(context, 'allocation.restored', found, restored)
  })
  handleNewHostname(context, allocation)
  warnOfHost(context, allocation)
  warnOfRecordsTo(context, allocation, found.revision)
  return answer({ type: 'allocation', allocation })
}

/** The network that the claim is in, or returns into. It may lack the claim's last addresses. */
export function networkToRestoreIn(
  context: CommandContext,
  claim: Allocation,
): NetworkNode | Refused {
  const { networkId, family, first, status } = claim
  const former = context.space.nodeOfClaims(networkId)
  // A live claim without a network is a block of a deleted pool, which `sweep` has yet to release.
  if (context.version < 9 || status === 'allocated')
    return former ?? refuse({ code: 'network-not-found', id: networkId })
  if (former !== null && claim.heldUntilMs !== null) return former
  const vrfId = currentVrfId(lookupOf(context), claim)
  if (vrfId === null && context.version >= PROMISE_VERSION)
    return refuse({ code: 'network-untraceable', id: claim.id })
  let node = nodeAtAddress(context.space, vrfId ?? claim.vrfId, { family, value: first })
  if (node === null && former?.network.isOutside) return former
  if (node === null)
    return refuse({ code: 'address-in-no-network', ip: formatAddress(family, first) })
  while (node.parent !== null && !isAround(node, claim)) node = node.parent
  return node
}

/** Another network with a block's own CIDR counts as lying inside the block. */
function isAround({ network, range }: NetworkNode, claim: Allocation): boolean {
  const isInBlock = network.prefixLength === claim.prefixLength && network.id !== claim.networkId
  return rangeContains(range, claim) && !isInBlock
}

function lookupOf(context: CommandContext): NetworkLookup {
  const { space, vrfs } = context
  return {
    vrfs: vrfs.all(),
    network: id => space.nodeOfClaims(id)?.network ?? null,
    surroundings: (vrfId, cidr) => relatedNetworksOf(space, vrfId, cidr, 0),
    networkChangesOf: revision =>
      isReadable(context, revision) ? context.networkChangesOf(revision) : null,
  }
}

/** Whether history has the whole entry, and the command may still read it. */
function isReadable(context: CommandContext, revision: number): boolean {
  if (context.version < PROMISE_VERSION || revision === context.revision) return true
  return oncePerCommand(context, `entry ${revision}`, () => {
    if (readsSpent(context, 'history') > HISTORY_READS_MAX) return false
    const changes = context.rows.changesOf(revision)
    spendReads(context, 'history', changes.length)
    return changes[0]?.n === 0
  })
}

/** A clock correction moves the hold of an ended DHCP lease, and not its expiry. Without a hold, no client has it. */
function withClientsTime({ expiryCutoffMs }: CommandContext, claim: Allocation): Allocation {
  if (!isDhcpLease(claim)) return claim
  const usedUntilMs = claim.details?.releaseReason === DECLINED ? null : claim.heldUntilMs
  return { ...claim, expiresMs: usedUntilMs ?? Math.min(claim.expiresMs ?? 0, expiryCutoffMs) }
}

/** With `ttlMs` undefined, the old expiry time is kept, and the restore is refused if that has passed. */
function restoredExpiry(
  { timeMs, expiryCutoffMs }: CommandContext,
  { id, expiresMs }: Allocation,
  ttlMs: number | null | undefined,
): { readonly expiresMs: number | null } | Refused {
  if (ttlMs === undefined) {
    const isExpired = expiresMs !== null && expiresMs <= expiryCutoffMs
    return isExpired ? refuse({ code: 'lease-over', id, until: isoTime(expiresMs) }) : { expiresMs }
  }
  return checkTtl(ttlMs, timeMs) ?? { expiresMs: ttlMs === null ? null : timeMs + ttlMs }
}

/** Checks that a claim that is not on hold can get its addresses back. */
function checkPlace(context: CommandContext, node: NetworkNode, claim: Allocation): Refused | null {
  return (
    (context.version >= 9 ? checkEnds(context, node, claim) : null) ??
    checkFree(context, node, claim) ??
    checkPoolOrder(context, node, claim)
  )
}

/** Free space alone does not tell: it ends with the network, and a pool's includes addresses that hosts cannot use. */
function checkEnds(context: CommandContext, node: NetworkNode, claim: Allocation): Refused | null {
  const check = (value: bigint) =>
    checkAddressInNetwork(context, node.network, { family: claim.family, value })
  if (!rangeContains(node.range, claim)) return check(claim.last)
  return claim.kind === 'block' ? null : (check(claim.first) ?? check(claim.last))
}

/** The refusal names the holder of the claim's lowest taken address. */
function checkFree(context: CommandContext, node: NetworkNode, claim: Allocation): Refused | null {
  const { network } = node
  const isAddress = claim.kind === 'address'
  if (isAddress && unheldAt(context, node, claim.first) !== null) return null
  if (isAddress && isAllocatable(context, node, claim.first)) return null
  const value = isAddress ? claim.first : lowestTaken(node, claim, keptIn(context, node, claim))
  if (value === null) return null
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

/**
 * Refuses a claim whose release still affects which block a `least_recently_released` pool chooses. Such a pool rebuilds
 * its release history from the network's rows at startup. If the row went to another network, now or later (a live block
 * does not), restarted nodes would choose differently from the others.
 */
function checkPoolOrder(
  { space }: CommandContext,
  node: NetworkNode,
  claim: Allocation,
): Refused | null {
  const former = space.node(claim.networkId)
  const pool = former?.network.pool
  if (pool?.strategy !== 'least_recently_released') return null
  // Under a restored block, what a pool remembers depends on when its node started. Only a claim that leaves the pool,
  // for a network inside that block, can be free there; so for such claims the rows alone decide.
  const isNeeded =
    former === node
      ? claim.kind !== 'block' && node.choice?.remembers(claim) === true
      : claim.revision >= pool.strategyRevision
  return isNeeded ? refuse({ code: 'allocation-rests', id: claim.id, pool: pool.name }) : null
}

/** Assigns a block id if the block returns into a pool, and was not in one before. */
function blockIdOf(
  { rows }: CommandContext,
  { network }: NetworkNode,
  { kind, blockId }: Allocation,
): number | null {
  const needsBlockId = kind === 'block' && blockId === null && network.pool !== null
  return needsBlockId ? rows.nextId('block') : blockId
}
