// Updates, renews and releases allocations (also called "claims").
// An allocation is "live" until it is released or expires; its addresses may then stay on hold for a while.

import { assert, isFailure } from '../../../lib/index.js'
import { PROMISE_VERSION } from '../../declarations/command-versions.js'
import { TIME_MS_MAX } from '../../declarations/iso-time.js'
import type {
  ReleaseAllocationCommand,
  UpdateAllocationCommand,
} from '../../features/allocations/commands.js'
import type { ChangeAction } from '../../features/kinds.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { childrenIn } from '../../space/networks/network-node.js'
import { changeTags } from '../catalogue/tags.js'
import { checkRevision, checkTtl } from '../checks.js'
import type { CommandContext } from '../command-context.js'
import type { Command } from '../commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../decision.js'
import {
  checkLeaseEdit,
  displacedPromise,
  editedTags,
  promisesIn,
  usedUntilMs,
  warnOfPromise,
  withExpiry,
  withPromises,
  withPromisesPreserved,
} from '../dhcp/dhcp-guards.js'
import { hasMac, macsOf } from '../dhcp/host.js'
import { changesHostTerms, checkEditedHost } from '../dhcp/host-guards.js'
import { warnOfHost } from '../dhcp/host-warnings.js'
import { isClientNamed, isDhcpLease } from '../dhcp/leases.js'
import { checkMayMarkAsScope } from '../dhcp/scope-marks.js'
import { checkMayBeStatic } from '../dhcp/shared-macs.js'
import { handleNewHostname } from '../dns/answer-warnings.js'
import { withNameIfFree } from '../dns/lease-names.js'
import { withNameSource } from '../dns/name-source.js'
import { decideAddressRecord, decidePublication } from '../dns/published-names.js'
import { warnIfTtlCapped, withTtlRights } from '../dns/ttl-rights.js'
import type { Allocation } from '../entities.js'
import { withNameAuthor } from '../hosts/name-author.js'
import { changesNothing } from '../no-change.js'
import { warnOfReferencesLeft } from '../references/reference-warnings.js'
import {
  changedDetails,
  checkReason,
  readFacts,
  releasedDetails,
  withNaming,
} from './allocation-details.js'
import { recordAllocationChange } from './allocation-history.js'
import { checkMayEnd, type EndCause, requireMayEnd } from './ending.js'
import { claimExpiryMs, noteExpiryChange } from './expiry-shift.js'
import { warnOfEarlierExpiry } from './expiry-warnings.js'
import { holdersOf, isShared } from './holder.js'
import { forgetLeases } from './holder-leases.js'
import { checkMarking } from './marked-runs.js'
import { releaseCauseOf } from './release-cause.js'
import { checkMaySkipHold } from './skip-hold.js'

const HOUR_MS = 3_600_000
/** A `block-in-use` refusal lists at most this many networks, lowest first. */
const BLOCK_NETWORKS_SHOWN_MAX = 100

/** Ended allocations are history and cannot be edited. */
export function updateAllocation(
  context: CommandContext,
  command: UpdateAllocationCommand,
): Decision {
  const existing = liveAllocation(context, command)
  return isFailure(existing) ? existing : changeAllocation(context, existing, command.set, command)
}

/**
 * Applies an edit to an allocation, and returns a refusal without writing anything if the edit is not allowed.
 * @param old must be live
 * @param correctsMac true if the old MAC address was a mistake, so that replacing it is not reported as a conflict
 * @param force states that the device with the old MAC address is gone
 */
export function changeAllocation(
  context: CommandContext,
  old: Allocation,
  set: UpdateAllocationCommand['set'],
  { correctsMac, force }: { readonly correctsMac?: true; readonly force?: true } = {},
): Decision {
  const tagList = changeTags(context, old.tags, set.tags)
  if (isFailure(tagList)) return tagList
  const parsed = readFacts(context, set, old.details?.customFields ?? {})
  if (isFailure(parsed)) return parsed
  const details = changedDetails(old.details, parsed.facts)
  const allocation: Allocation = {
    ...old,
    hostname: set.hostname === undefined ? old.hostname : set.hostname,
    description: set.description === undefined ? old.description : set.description,
    owner: set.owner === undefined ? old.owner : set.owner,
    tags: editedTags(context, old, tagList.tags),
    details: correctsMac && details ? { ...details, formerMacs: [] } : details,
    revision: context.revision,
  }
  const { mac } = parsed.facts
  const hasNewMac = mac !== undefined && mac !== old.details?.mac
  const changesDhcpHost = hasNewMac || changesHostTerms(old, allocation)
  const displaced = changesDhcpHost ? displacedPromise(context, old, allocation) : null
  if (displaced !== null) warnOfPromise(context, 'address-handed-over', old, displaced)
  // All MACs of an address belong to one device, so an edit that keeps one of them does not replace that device.
  const isSameDevice = macsOf(allocation).some(one => hasMac(old, one))
  const withName =
    checkLeaseEdit(old, allocation) ??
    checkSharing(allocation) ??
    checkMarking(context, networkOf(context, old), allocation, old) ??
    checkMayMarkAsScope(context, networkOf(context, old), allocation, old) ??
    checkEditedHost(context, networkOf(context, old), { old, edited: allocation }, set) ??
    (displaced && !isSameDevice
      ? checkMayEnd(context, { promise: displaced, of: old }, force ? 'forced' : 'displaced')
      : null) ??
    (set.hostname === undefined ? allocation : withAssignedHostname(context, old, allocation, set))
  if (isFailure(withName)) return withName
  const publication = decideAddressRecord(context, withName, old)
  if (isFailure(publication)) return publication
  const withTtlCap = withTtlRights(context, withNaming(withName, publication ?? {}), old, set)
  const withAuthor = withNameAuthor(context, withTtlCap, old, set)
  const updated = withNameSource(context, old, withAuthor, set)
  // A DHCP client may use the address for as long as it was promised, even if the MAC address or settings change.
  const after = changesDhcpHost ? withPromisesPreserved(context, old, updated) : updated
  const decision = saveIfChanged(context, 'allocation.updated', old, after)
  warnIfTtlCapped(context, after, set.customFields?.dns_ttl === undefined ? old : undefined)
  if (hasNewMac || set.otherMacs || set.hostname !== undefined)
    handleNewHostname(context, after, old)
  if (details?.dhcpSettings !== old.details?.dhcpSettings) warnOfHost(context, after)
  return decision
}

/**
 * Handles an edit that sets the host name. Whether the name is published in DNS is decided again, even if the name is
 * unchanged. On a DHCP lease, the name then counts as assigned by a user instead of chosen by the client, unless an
 * undo says otherwise with `isNamed: false`.
 */
function withAssignedHostname(
  context: CommandContext,
  old: Allocation,
  edited: Allocation,
  set: UpdateAllocationCommand['set'],
): Allocation | Refused {
  const hasName = edited.hostname !== null && context.version >= PROMISE_VERSION
  const requested = withNaming(edited, {
    isNamed: hasName && isDhcpLease(old) && set.isNamed !== false,
    unpublished: hasName && set.unpublished === true,
  })
  const publication = decidePublication(context, requested, old)
  if (isFailure(publication)) return publication
  const named = withNaming(requested, publication)
  return hasName && isClientNamed(named) ? withNameIfFree(context, named) : named
}

/** Also renews an overdue lease that the `expire` command has not processed yet. A DHCP lease becomes static. */
export function renewAllocation(
  context: CommandContext,
  command: Command<'allocation.renew'>,
): Decision {
  const { ttlMs } = command
  const existing = liveAllocation(context, command)
  if (isFailure(existing)) return existing
  const refused = checkTtl(ttlMs, context.timeMs) ?? checkMayBeStatic(context, existing)
  if (refused !== null) return refused
  const renewed = withExpiry(context, existing, ttlMs === null ? null : context.timeMs + ttlMs)
  warnOfEarlierExpiry(context, existing, renewed)
  if (ttlMs === null) forgetLeases(context, existing)
  return saveIfChanged(context, 'allocation.renewed', existing, {
    ...withNameAuthor(context, renewed, existing),
    revision: context.revision,
  })
}

/** Only a single address can be shared, and it must remain shared while it has more than one holder. */
export function checkSharing(
  claim: Pick<Allocation, 'kind' | 'details' | 'holders'>,
): Refused | null {
  if (isShared(claim))
    return claim.kind === 'address' ? null : invalid('shared', true, 'is only for a single address')
  const { length } = holdersOf(claim)
  return length > 1 ? invalid('shared', false, `must stay while there are ${length} holders`) : null
}

export function saveIfChanged(
  context: CommandContext,
  action: ChangeAction,
  before: Allocation,
  after: Allocation,
): Decision {
  const isSame = changesNothing(context, before, after)
  const allocation = isSame ? before : replaceAllocation(context, action, before, after)
  return answer({ type: 'allocation', allocation })
}

export function releaseAllocation(
  context: CommandContext,
  command: ReleaseAllocationCommand,
): Decision {
  const { reason } = command
  // `hold: false` skips the hold. `checkMaySkipHold` allows that only to the caller who just created the allocation.
  const keepsHold = command.hold === undefined
  const existing = liveAllocation(context, command)
  if (isFailure(existing)) return existing
  const { holdHours } = networkOf(context, existing).network
  const refused =
    (reason === undefined ? null : checkReason(reason)) ??
    (keepsHold ? null : checkMaySkipHold(context, existing, holdHours))
  if (refused !== null) return refused
  const details =
    reason === undefined ? existing.details : releasedDetails(existing.details, reason)
  const cause = releaseCauseOf(context, existing, command)
  return releaseClaim(context, existing, cause, details, keepsHold ? holdHours : 0)
}

/**
 * Refuses if the claim may not end for this cause, or is a block that contains networks.
 * @param details the details to store on release
 */
export function releaseClaim(
  context: CommandContext,
  claim: Allocation,
  cause: EndCause,
  details = claim.details,
  holdHours = networkOf(context, claim).network.holdHours,
): Decision {
  const inside = claim.kind === 'block' ? childrenIn(networkOf(context, claim), claim) : []
  if (inside.length > 0) {
    const networkIds = inside.slice(0, BLOCK_NETWORKS_SHOWN_MAX).map(child => child.network.id)
    return refuse({ code: 'block-in-use', id: claim.id, networkIds })
  }
  const refused = checkMayEnd(context, { allocation: claim }, cause)
  if (refused !== null) return refused
  const allocation = endAllocation(context, claim, cause, details, holdHours)
  const [promise] = promisesIn(context, allocation)
  if (promise !== undefined) warnOfPromise(context, 'held-for-client', allocation, promise)
  warnOfReferencesLeft(context, allocation)
  return answer({ type: 'allocation', allocation })
}

/**
 * Ends a live allocation. Its addresses stay on hold for the network's hold period, or until no DHCP client may still
 * be using them, whichever is later. The network's hold period does not apply to DHCP leases.
 * A forced ending declares that the device is gone, so promises to DHCP clients are dropped.
 */
export function endAllocation(
  context: CommandContext,
  allocation: Allocation,
  cause: EndCause,
  details = allocation.details,
  holdHours = networkOf(context, allocation).network.holdHours,
): Allocation {
  const status = cause === 'due' ? 'expired' : 'released'
  const isDeviceGone = cause === 'forced'
  const hours = isDhcpLease(allocation) ? 0 : holdHours
  const networkHoldEndMs =
    hours > 0 ? Math.min(context.timeMs + hours * HOUR_MS, TIME_MS_MAX) : null
  // A release can come before the end of the lease time that the client was promised. So can the expiry of a static
  // address, because it may have been set to an earlier time than the client was told.
  const mayEndBeforePromise =
    status === 'released' || (context.version >= PROMISE_VERSION && !isDhcpLease(allocation))
  const inUseUntilMs =
    mayEndBeforePromise && !isDeviceGone ? usedUntilMs(context, allocation) : null
  const isStillInUse = inUseUntilMs !== null && inUseUntilMs > context.expiryCutoffMs
  const heldUntilMs = isStillInUse
    ? Math.max(inUseUntilMs, networkHoldEndMs ?? 0)
    : networkHoldEndMs
  const edited = { ...allocation, details }
  const ended =
    isDeviceGone && details?.promises !== undefined
      ? withPromises(context, edited, [])
      : isDeviceGone
        ? edited
        : withPromisesPreserved(context, allocation, edited)
  return endClaim(context, allocation, { ...ended, status, heldUntilMs }, cause)
}

/** Stores the ended allocation, and frees its addresses unless they are on hold. Networks inside a block remain. */
export function endClaim(
  context: CommandContext,
  before: Allocation,
  ended: Allocation & { readonly status: 'released' | 'expired' },
  cause: EndCause,
): Allocation {
  requireMayEnd(context, { allocation: before }, cause)
  const after = { ...ended, releasedMs: context.timeMs, revision: context.revision }
  const isOnHold = after.heldUntilMs !== null
  context.space.endClaim(networkOf(context, before), after, isOnHold)
  if (!isOnHold) context.noteEndedClaim(after)
  return replaceAllocation(context, `allocation.${after.status}`, before, after)
}

/** Ends a hold: the address may be handed out again. */
export function endHold(context: CommandContext, allocation: Allocation, cause: EndCause): void {
  requireMayEnd(context, { hold: allocation }, cause)
  // If the network was deleted, its holds are already gone from memory and only the row needs updating.
  const node = context.space.nodeOfClaims(allocation.networkId)
  const after = { ...allocation, heldUntilMs: null, revision: context.revision }
  if (node !== null) context.space.endHold(node, after)
  replaceAllocation(context, 'allocation.hold-ended', allocation, after)
}

export function liveAllocation(
  context: CommandContext,
  command: { readonly id: number; readonly ifRevision: number | null },
): Allocation | Refused {
  const { id, ifRevision } = command
  const existing = context.rows.allocation(id)
  if (existing === null) return refuse({ code: 'allocation-not-found', id })
  const { status } = existing
  if (status !== 'allocated') return refuse({ code: 'allocation-ended', id, status })
  // The allocation was deleted with its pool, but the background `sweep` command has not updated its row yet.
  if (context.space.nodeOfClaims(existing.networkId) === null) {
    return refuse({ code: 'allocation-ended', id, status: 'released' })
  }
  return checkRevision(ifRevision, existing.revision) ?? existing
}

function networkOf(context: CommandContext, allocation: Allocation): NetworkNode {
  const node = context.space.nodeOfClaims(allocation.networkId)
  assert(node !== null, `live allocation ${allocation.id} lies in no network`)
  return node
}

/** Stores the changed allocation and records the change in history. @returns `after` */
export function replaceAllocation(
  context: CommandContext,
  action: ChangeAction,
  before: Allocation,
  after: Allocation,
): Allocation {
  context.rows.updateAllocation(after, before)
  const expiryTimes = { before: claimExpiryMs(before), after: claimExpiryMs(after) }
  noteExpiryChange(context, { kind: 'claim', id: after.id }, expiryTimes)
  recordAllocationChange(context, action, before, after)
  return after
}
