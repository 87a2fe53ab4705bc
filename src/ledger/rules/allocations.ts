// Creates, updates, renews and releases allocations (also called "claims").
// An allocation is "live" until it is released or expires; its addresses may then stay on hold for a while.

import { assert, isFailure } from '../../lib/index.js'
import type { NetworkNode } from '../address-space/network-node.js'
import { childrenIn } from '../address-space/network-node.js'
import { claimText } from '../changes/images.js'
import { TIME_MS_MAX } from '../changes/iso-time.js'
import { PROMISE_VERSION } from '../command-versions.js'
import type {
  Command,
  CreateAllocationCommand,
  ReleaseAllocationCommand,
  UpdateAllocationCommand,
} from '../commands.js'
import { isDhcpLease } from '../dhcp/leases.js'
import type { Allocation } from '../entities.js'
import { HOLDERS_MAX, holdersOf, isShared } from '../holders/entities.js'
import type { ChangeAction } from '../kinds.js'
import {
  changedDetails,
  checkReason,
  newDetails,
  readFacts,
  releasedDetails,
} from './allocation-details.js'
import { checkRevision, checkTtl } from './checks.js'
import type { CommandContext } from './command-context.js'
import { answer, type Decision, invalid, type Refused, refuse } from './decision.js'
import {
  checkLeaseEdit,
  checkMayUseMac,
  keepingPromises,
  promisesIn,
  usedUntilMs,
  warnOfHandOver,
  warnOfPromise,
  withExpiry,
  withPromises,
} from './dhcp-guards.js'
import { checkMayEndHold, holdThatYields } from './dhcp-promises.js'
import { claimExpiryMs, noteExpiryChange } from './expiry-shift.js'
import { checkHolder, fits, heldAllocation, sharedAllocation } from './holders.js'
import { checkNoRangeAround } from './marked-runs.js'
import { changesNothing } from './no-change.js'
import { storedNode } from './outside.js'
import {
  addressNamedBy,
  type ChosenAddresses,
  chooseAddresses,
  chooseNetwork,
  reservationNamedBy,
} from './placement.js'
import { checkMayPublish } from './published-names.js'
import { checkMayAllocate, recordAllocationChange } from './region-checks.js'
import { withReservedDetails } from './reservation-details.js'
import { converting } from './reservation-life.js'
import { checkMaySkipHold } from './skip-hold.js'
import { readTags } from './tags.js'

const HOUR_MS = 3_600_000
/** A `block-in-use` refusal lists at most this many networks, lowest first. */
const BLOCK_NETWORKS_SHOWN_MAX = 100

/** The fields of a new allocation other than its addresses. */
type ClaimFacts = Pick<Allocation, 'hostname' | 'description' | 'owner' | 'tags' | 'details'> & {
  /** null = never expires. */
  readonly ttlMs: number | null
  readonly holder?: string | undefined
}

export function createAllocation(
  context: CommandContext,
  command: CreateAllocationCommand,
): Decision {
  return allocateAt(context, command, chooseAddresses)
}

/** @param choose picks the addresses after all other checks pass */
export function allocateAt(
  context: CommandContext,
  request: CreateAllocationCommand,
  choose: typeof chooseAddresses,
): Decision {
  const { ttlMs, holder } = request
  const node = chooseNetwork(context, request)
  if (isFailure(node)) return node
  const again = allocateAgain(context, node, request)
  if (again !== null) return again
  const reserved = reservationNamedBy(context, node, request.place)
  const command = withReservedDetails(request, reserved?.details ?? null)
  const refused = checkTtl(ttlMs, context.timeMs) ?? checkMayAllocate(node)
  if (refused !== null) return refused
  const tagList = readTags(command.tags)
  if (isFailure(tagList)) return tagList
  const parsed = command.facts === undefined ? null : readFacts(context, command.facts)
  if (isFailure(parsed)) return parsed
  const mac = parsed?.facts.mac ?? null
  const named = addressNamedBy(node, command.place)
  const held =
    named === null ? null : holdThatYields(context, node, named, { mac, force: command.force })
  const chosen: ChosenAddresses | Refused = held ?? choose(context, node, command.place)
  if (isFailure(chosen)) return chosen

  const { hostname, description } = command
  const owner = parsed?.facts.owner ?? null
  const details = parsed === null ? null : newDetails(context, parsed.facts)
  const { vrfId, family } = node.network
  const { kind, first, last } = chosen
  const overlap =
    checkNoRangeAround(node, { first, last, kind, details }) ??
    checkSharing({ kind, details }) ??
    checkMayEndHold(context, node, held) ??
    checkMayUseMac(context, node, details?.mac) ??
    checkMayPublish(context, { vrfId, family, first, kind, hostname, status: 'allocated' })
  if (overlap !== null) return overlap
  const facts = { hostname, description, owner, tags: tagList.tags, details, ttlMs, holder }
  const allocation =
    held === null
      ? converting(context, chosen.reservation ?? null, () =>
          claimChosenAddresses(context, storedNode(context, node), chosen, facts),
        )
      : claimHeldAddress(context, node, held, facts)
  return answer({ type: 'allocation', allocation })
}

/** What the new MAC was promised goes along. The other promises end, as `force` said that their devices are gone. */
function claimHeldAddress(
  context: CommandContext,
  node: NetworkNode,
  held: Allocation,
  facts: ClaimFacts,
): Allocation {
  const own = promisesIn(context, held).filter(({ mac }) => mac === facts.details?.mac)
  endHold(context, held)
  const made = claimChosenAddresses(context, node, held, facts)
  if (own.length === 0) return made
  const allocation = withPromises(context, made, own)
  context.rows.updateAllocation(allocation)
  return allocation
}

/**
 * Answers a holder that has an allocation already, or that names a shared address. Only the expiry follows the request.
 * @returns null if a new allocation is to be made
 */
export function allocateAgain(
  context: CommandContext,
  node: NetworkNode,
  { holder: name, place, ttlMs }: Pick<CreateAllocationCommand, 'holder' | 'place' | 'ttlMs'>,
): Decision | null {
  if (name === undefined) return null
  const { timeMs, revision } = context
  const refused = checkHolder(name) ?? checkTtl(ttlMs, timeMs)
  if (refused !== null) return refused
  const asked = ttlMs === null ? null : timeMs + ttlMs
  const held = heldAllocation(context, node, name, place)
  if (held === null) {
    const shared = sharedAllocation(context, node, place)
    return shared && (checkMayAllocate(node) ?? join(context, shared, name, asked))
  }
  if (!fits(context, held, place))
    return refuse({ code: 'holder-differs', name, value: claimText(held) })
  const renewed = withExpiry(context, held, isShared(held) ? laterExpiry(held, asked) : asked)
  const allocation =
    asked === null || renewed.expiresMs === held.expiresMs
      ? held
      : replaceAllocation(context, 'allocation.renewed', held, { ...renewed, revision })
  return answer({ type: 'allocation', allocation, repeated: true })
}

function join(
  context: CommandContext,
  shared: Allocation,
  name: string,
  askedMs: number | null,
): Decision {
  const holders = [...holdersOf(shared), name]
  if (holders.length > HOLDERS_MAX)
    return refuse({ code: 'too-many-holders', ip: claimText(shared), max: HOLDERS_MAX })
  const expiresMs = laterExpiry(shared, askedMs)
  const after = { ...shared, holders, expiresMs, revision: context.revision }
  return saveIfChanged(context, 'allocation.updated', shared, after)
}

/** No holder cuts another's lease short. null is never. */
function laterExpiry({ expiresMs }: Allocation, askedMs: number | null): number | null {
  return expiresMs === null || askedMs === null ? null : Math.max(expiresMs, askedMs)
}

function checkSharing(claim: Pick<Allocation, 'kind' | 'details' | 'holders'>): Refused | null {
  if (isShared(claim))
    return claim.kind === 'address' ? null : invalid('shared', true, 'is only for a single address')
  const { length } = holdersOf(claim)
  return length > 1 ? invalid('shared', false, `must stay while there are ${length} holders`) : null
}

/**
 * Creates an allocation of the chosen addresses. A block allocated in a pool's network belongs to the pool, whichever
 * command requested it.
 */
export function claimChosenAddresses(
  context: CommandContext,
  node: NetworkNode,
  chosen: ChosenAddresses,
  facts: ClaimFacts,
): Allocation {
  const { rows, timeMs, creatorId } = context
  const { id: networkId, vrfId, family, pool } = node.network
  const allocation: Allocation & { creatorId?: number; holders?: readonly string[] } = {
    id: rows.nextId('allocation'),
    networkId,
    vrfId,
    family,
    first: chosen.first,
    last: chosen.last,
    kind: chosen.kind,
    prefixLength: chosen.prefixLength,
    blockId: chosen.kind === 'block' && pool !== null ? rows.nextId('block') : null,
    hostname: facts.hostname,
    description: facts.description,
    owner: facts.owner,
    tags: facts.tags,
    details: facts.details,
    status: 'allocated',
    allocatedMs: timeMs,
    expiresMs: facts.ttlMs === null ? null : timeMs + facts.ttlMs,
    releasedMs: null,
    heldUntilMs: null,
    revision: context.revision,
  }
  if (creatorId !== null) allocation.creatorId = creatorId
  if (facts.holder !== undefined) allocation.holders = [facts.holder]
  rows.insertAllocation(allocation)
  context.space.claim(node, chosen)
  // A clock correction in progress must know of every new or changed expiry time ("end").
  noteExpiryChange(
    context,
    { kind: 'claim', id: allocation.id },
    { before: null, after: allocation.expiresMs },
  )
  recordAllocationChange(context, 'allocation.created', null, allocation)
  return allocation
}

/** Ended allocations are history and cannot be edited. */
export function updateAllocation(
  context: CommandContext,
  command: UpdateAllocationCommand,
): Decision {
  const existing = liveAllocation(context, command)
  return isFailure(existing) ? existing : changeAllocation(context, existing, command.set)
}

/** @param old must be live */
export function changeAllocation(
  context: CommandContext,
  old: Allocation,
  set: UpdateAllocationCommand['set'],
): Decision {
  const tagList = readTags(set.tags ?? old.tags)
  if (isFailure(tagList)) return tagList
  const parsed = readFacts(context, set, old.details?.customFields ?? {})
  if (isFailure(parsed)) return parsed
  const allocation: Allocation = {
    ...old,
    hostname: set.hostname === undefined ? old.hostname : set.hostname,
    description: set.description === undefined ? old.description : set.description,
    owner: set.owner === undefined ? old.owner : set.owner,
    tags: tagList.tags,
    details: changedDetails(old.details, parsed.facts),
    revision: context.revision,
  }
  const { mac } = parsed.facts
  const hasNewMac = mac !== undefined && mac !== old.details?.mac
  if (hasNewMac) warnOfHandOver(context, old, mac)
  return (
    checkLeaseEdit(old, allocation) ??
    checkSharing(allocation) ??
    checkMayUseMac(context, networkOf(context, old), mac === old.details?.mac ? null : mac) ??
    checkMayPublish(context, allocation, old) ??
    saveIfChanged(
      context,
      'allocation.updated',
      old,
      hasNewMac ? keepingPromises(context, old, allocation) : allocation,
    )
  )
}

/** Also renews an overdue lease that the `expire` command has not processed yet. A DHCP lease becomes static. */
export function renewAllocation(
  context: CommandContext,
  command: Command<'allocation.renew'>,
): Decision {
  const { ttlMs } = command
  const existing = liveAllocation(context, command)
  if (isFailure(existing)) return existing
  const refused = checkTtl(ttlMs, context.timeMs)
  if (refused !== null) return refused
  return saveIfChanged(context, 'allocation.renewed', existing, {
    ...withExpiry(context, existing, ttlMs === null ? null : context.timeMs + ttlMs),
    revision: context.revision,
  })
}

function saveIfChanged(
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
  // `hold: false` skips the hold. `checkMaySkipHold` allows that only to the caller who has just created the allocation.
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
  return releaseClaim(context, existing, details, keepsHold ? holdHours : 0, command.force)
}

/** Refuses if the claim is a block that contains networks. @param details the details to store on release */
export function releaseClaim(
  context: CommandContext,
  claim: Allocation,
  details = claim.details,
  holdHours = networkOf(context, claim).network.holdHours,
  isDeviceGone = false,
): Decision {
  const inside = claim.kind === 'block' ? childrenIn(networkOf(context, claim), claim) : []
  if (inside.length > 0) {
    const networkIds = inside.slice(0, BLOCK_NETWORKS_SHOWN_MAX).map(child => child.network.id)
    return refuse({ code: 'block-in-use', id: claim.id, networkIds })
  }
  const allocation = endAllocation(context, claim, 'released', details, holdHours, isDeviceGone)
  const [promise] = promisesIn(context, allocation)
  if (promise !== undefined) warnOfPromise(context, 'held-for-client', allocation, promise)
  return answer({ type: 'allocation', allocation })
}

/** Ends a live claim. It is held for the network's hold period, or as long as a DHCP client may use it. */
export function endAllocation(
  context: CommandContext,
  allocation: Allocation,
  status: 'released' | 'expired',
  details = allocation.details,
  holdHours = networkOf(context, allocation).network.holdHours,
  isDeviceGone = false,
): Allocation {
  const hours = isDhcpLease(allocation) ? 0 : holdHours
  const holdMs = hours > 0 ? Math.min(context.timeMs + hours * HOUR_MS, TIME_MS_MAX) : null
  // A static address may have been given an earlier expiry than its client was told.
  const endsEarly =
    status === 'released' || (context.version >= PROMISE_VERSION && !isDhcpLease(allocation))
  const usedMs = endsEarly && !isDeviceGone ? usedUntilMs(context, allocation) : null
  const isUsed = usedMs !== null && usedMs > context.expiryCutoffMs
  const heldUntilMs = isUsed ? Math.max(usedMs, holdMs ?? 0) : holdMs
  const edited = { ...allocation, details }
  const ended =
    isDeviceGone && details?.promises !== undefined
      ? withPromises(context, edited, [])
      : isDeviceGone
        ? edited
        : keepingPromises(context, allocation, edited)
  return endClaim(context, allocation, { ...ended, status, heldUntilMs })
}

/** Networks inside a block remain. */
export function endClaim(
  context: CommandContext,
  before: Allocation,
  ended: Allocation & { readonly status: 'released' | 'expired' },
): Allocation {
  const after = { ...ended, releasedMs: context.timeMs, revision: context.revision }
  const isOnHold = after.heldUntilMs !== null
  context.space.endClaim(networkOf(context, before), after, isOnHold)
  if (!isOnHold) context.noteEndedClaim(after)
  return replaceAllocation(context, `allocation.${after.status}`, before, after)
}

/** Ends a hold: the address may be handed out again. */
export function endHold(context: CommandContext, allocation: Allocation): void {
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
  context.rows.updateAllocation(after)
  const expiryTimes = { before: claimExpiryMs(before), after: claimExpiryMs(after) }
  noteExpiryChange(context, { kind: 'claim', id: after.id }, expiryTimes)
  recordAllocationChange(context, action, before, after)
  return after
}
