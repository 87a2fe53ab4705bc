// Creates allocations (also called "claims"). A request may carry a "holder", a name chosen by the client. If that
// holder already has an allocation, the request returns it instead of creating another.
// A holder is unrelated to a "hold", which keeps an address unavailable for a while after its allocation has ended.

import type { Writable } from '../../../lib/index.js'
import { isFailure } from '../../../lib/index.js'
import type { CreateAllocationCommand } from '../../features/allocations/commands.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { readTags } from '../catalogue/tags.js'
import { checkTtl } from '../checks.js'
import { inFirstWithRoom, obstacleOf, type Wish } from '../choice/first-with-room.js'
import { warnOfChosenParent } from '../choice/parent-warning.js'
import type { NetworkChoice } from '../choice/terms.js'
import type { CommandContext } from '../command-context.js'
import { answer, type Decision, invalid, type Refused } from '../decision.js'
import { promisesIn, withPromises } from '../dhcp/dhcp-guards.js'
import { checkMayEndHold, holdThatYields } from '../dhcp/held-addresses.js'
import { macsOf } from '../dhcp/host.js'
import { checkArrivingHost } from '../dhcp/host-guards.js'
import { warnOfHost } from '../dhcp/host-warnings.js'
import { warnOfNodeAddress } from '../dhcp/node-addresses.js'
import { deviceAt } from '../dhcp/promises.js'
import { checkMayMarkAsScope } from '../dhcp/scope-marks.js'
import { checkNoLostLease } from '../dhcp/unsure-ranges.js'
import { handleNewHostname } from '../dns/answer-warnings.js'
import { decidePublication } from '../dns/published-names.js'
import { warnIfTtlCapped, withTtlRights } from '../dns/ttl-rights.js'
import type { Allocation } from '../entities.js'
import { withNameAuthor } from '../hosts/name-author.js'
import { warnOfReferencedChoice } from '../references/chosen-warning.js'
import { warnOfRecordsTo } from '../references/reference-warnings.js'
import { checkSharing, endHold } from './allocation-changes.js'
import { newDetails, readFacts, withNaming } from './allocation-details.js'
import { recordAllocationChange } from './allocation-history.js'
import { warnIfMissing, warnOfAllocation } from './allocation-warnings.js'
import {
  addressNamedBy,
  type ChosenAddresses,
  chooseAddresses,
  chooseNetwork,
  reservationNamedBy,
} from './choose-addresses.js'
import { noteExpiryChange } from './expiry-shift.js'
import { repeatAllocation, reuseHolderAllocation } from './holder-repeats.js'
import { noteIfAllocated } from './holder-requests.js'
import { heldInFormerNetwork } from './holders.js'
import { endKeptWithWarning } from './kept-in-range.js'
import { checkNoRangeAround } from './marked-runs.js'
import { storedNode } from './outside.js'
import { checkMayAllocate } from './region-checks.js'
import { withReservedDetails } from './reservation-details.js'
import { converting } from './reservation-life.js'

/** The fields of a new allocation other than its addresses. */
type ClaimFacts = Pick<Allocation, 'hostname' | 'description' | 'owner' | 'tags' | 'details'> & {
  /** null = never expires. */
  readonly ttlMs: number | null
  readonly holder?: string | undefined
  readonly ttlCapped?: boolean | undefined
  /** In a move, the host's previous allocation. The new allocation keeps its creator and holders. */
  readonly former?: Allocation
  /** Set for the placeholder of a source, which is no host and so causes no warnings. */
  readonly missing?: { readonly sourceId: number; readonly sinceMs: number }
}

/** The rule of `allocation.create`. */
export function createAllocation(
  context: CommandContext,
  command: CreateAllocationCommand,
): Decision {
  const { holder, among } = command
  if (among === undefined && holder === undefined)
    return allocateAt(context, command, chooseAddresses)
  const withNetwork = among === undefined ? command : withChosenNetwork(context, command, among)
  if (isFailure(withNetwork)) return withNetwork
  const decision =
    holder === undefined
      ? allocateAt(context, withNetwork, chooseAddresses)
      : allocateForHolder(context, { ...withNetwork, holder })
  warnOfChosenParent(context, command, decision)
  return decision
}

function allocateForHolder(
  context: CommandContext,
  command: CreateAllocationCommand & { readonly holder: string },
): Decision {
  const held = heldInFormerNetwork(context, command)
  if (held !== null)
    return (
      checkTtl(command.ttlMs, context.timeMs) ??
      repeatAllocation(context, held, command, command.networkId)
    )
  const decision = allocateAt(context, command, chooseAddresses)
  noteIfAllocated(context, command.holder, decision)
  return decision
}

function withChosenNetwork(
  context: CommandContext,
  command: CreateAllocationCommand,
  among: NetworkChoice,
): CreateAllocationCommand | Refused {
  const { place } = command
  if (!('count' in place || 'prefixLength' in place))
    return invalid('network_id', '', 'is needed for anything but the next free addresses')
  return inFirstWithRoom(context, among, allocationWish(context, command, place))
}

/** Describes the request to the search for a network: how to test one for room, and the command to run in it. */
export function allocationWish(
  context: CommandContext,
  { among: _, ...command }: CreateAllocationCommand,
  place: { readonly count: number } | { readonly prefixLength: number },
): Wish<CreateAllocationCommand> {
  return {
    kind: 'allocation',
    holder: command.holder,
    wanted: 'count' in place ? String(place.count) : `/${place.prefixLength}`,
    hasRoom: node => {
      const chosen = chooseAddresses(context, node, place)
      if (isFailure(chosen)) return obstacleOf(chosen)
      return checkNoLostLease(context, node, chosen) ?? true
    },
    naming: ({ network }) => ({ ...command, networkId: network.id }),
  }
}

/**
 * Validates the request, chooses its addresses and creates the allocation. All checks come before the first write, so a
 * refusal has nothing to roll back.
 * @param choose picks the addresses, after the request's own fields have been validated
 * @param mayBeInReservedRegion allows the allocation even in a region whose status is Reserved
 */
export function allocateAt(
  context: CommandContext,
  request: CreateAllocationCommand,
  choose: typeof chooseAddresses,
  mayBeInReservedRegion = false,
): Decision {
  const { ttlMs, holder } = request
  const node = chooseNetwork(context, request)
  if (isFailure(node)) return node
  const repeated = reuseHolderAllocation(context, node, request)
  if (repeated !== null) return repeated
  const reserved = reservationNamedBy(context, node, request.place)
  const command = withReservedDetails(context, request, reserved?.details ?? null)
  const refused =
    checkTtl(ttlMs, context.timeMs) ?? (mayBeInReservedRegion ? null : checkMayAllocate(node))
  if (refused !== null) return refused
  const tagList = readTags(command.tags)
  if (isFailure(tagList)) return tagList
  const parsed = command.facts === undefined ? null : readFacts(context, command.facts)
  if (isFailure(parsed)) return parsed
  const details = parsed === null ? null : newDetails(context, parsed.facts)
  const requestedAddress = addressNamedBy(node, command.place)
  // A specific address that is on hold for a DHCP client can be allocated to that same device, or with `force`.
  const holdToEnd =
    requestedAddress === null
      ? null
      : holdThatYields(context, node, requestedAddress, {
          macs: macsOf({ details }),
          force: command.force,
        })
  const chosen: ChosenAddresses | Refused = holdToEnd ?? choose(context, node, command.place)
  if (isFailure(chosen)) return chosen

  const { hostname, description } = command
  const owner = parsed?.facts.owner ?? null
  const { vrfId, family } = node.network
  const { kind, first, last } = chosen
  const conflict =
    checkNoRangeAround(node, { first, last, kind, details }) ??
    checkSharing({ kind, details }) ??
    (kind === 'run'
      ? checkMayMarkAsScope(context, node, { kind, first, tags: tagList.tags })
      : null) ??
    (command.force && requestedAddress !== null ? null : checkNoLostLease(context, node, chosen)) ??
    checkMayEndHold(context, node, holdToEnd) ??
    (details && checkArrivingHost(context, node, { first, last, kind, details }))
  if (conflict !== null) return conflict
  const publication =
    hostname !== null && parsed?.facts.unpublished
      ? { unpublished: true }
      : decidePublication(context, {
          vrfId,
          family,
          first,
          kind,
          hostname,
          details,
          status: 'allocated',
        })
  if (isFailure(publication)) return publication
  const { tags } = tagList
  const ttlCapped = parsed?.facts.ttlCapped
  const requestedFacts = { hostname, description, owner, tags, details, ttlMs, holder, ttlCapped }
  const facts = publication.unpublished ? withNaming(requestedFacts, publication) : requestedFacts
  return answer({
    type: 'allocation',
    allocation: claimPlace(context, node, chosen, holdToEnd, facts),
  })
}

/**
 * Creates the allocation, and ends any reservation or hold that it replaces.
 * @param held the ended allocation whose hold the new allocation replaces, if any
 */
export function claimPlace(
  context: CommandContext,
  node: NetworkNode,
  chosen: ChosenAddresses,
  held: Allocation | null,
  facts: ClaimFacts,
): Allocation {
  if (chosen.kept !== undefined) endKeptWithWarning(context, chosen.kept)
  const allocation =
    held === null
      ? converting(context, chosen.reservation ?? null, () =>
          claimChosenAddresses(context, storedNode(context, node), chosen, facts),
        )
      : claimHeldAddress(context, node, held, facts)
  // These warnings concern only a network's status tag and required custom fields, so most allocations skip them.
  if (context.space.index.withStatus.has(node) || context.catalogue.customFieldsById.size > 0)
    warnOfAllocation(context, node.network, allocation)
  warnIfMissing(context, node.network)
  return allocation
}

/**
 * Allocates an address that is on hold for DHCP clients. Promises to the new allocation's own device are carried over.
 * Promises to other devices are dropped, because the caller declared with `force` that those devices are gone.
 */
function claimHeldAddress(
  context: CommandContext,
  node: NetworkNode,
  held: Allocation,
  facts: ClaimFacts,
): Allocation {
  const deviceMacs = deviceAt(held, macsOf(facts))
  const ownPromises = promisesIn(context, held).filter(({ mac }) => deviceMacs.includes(mac))
  endHold(context, held, 'client')
  const created = claimChosenAddresses(context, node, held, facts)
  if (ownPromises.length === 0) return created
  const allocation = withPromises(context, created, ownPromises)
  context.rows.updateAllocation(allocation)
  return allocation
}

/**
 * Writes a new allocation: inserts its row, removes its addresses from the free space, and records it in the audit log.
 * A block allocated in a pool's network belongs to the pool, whichever command requested it.
 */
export function claimChosenAddresses(
  context: CommandContext,
  node: NetworkNode,
  chosen: ChosenAddresses,
  facts: ClaimFacts,
): Allocation {
  const { rows, timeMs } = context
  const { former } = facts
  const creatorId = former === undefined ? context.creatorId : (former.creatorId ?? null)
  const { id: networkId, vrfId, family, pool } = node.network
  const created: Writable<Allocation> = {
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
  if (creatorId !== null) created.creatorId = creatorId
  if (context.sourceId !== null) created.sourceId = context.sourceId
  if (facts.missing !== undefined) {
    created.sourceId = facts.missing.sourceId
    created.missingSinceMs = facts.missing.sinceMs
  }
  if (facts.holder !== undefined) created.holders = [facts.holder]
  if (former?.holders !== undefined) created.holders = former.holders
  const hasNewTtl = former === undefined && facts.details?.customFields.dns_ttl !== undefined
  const named = facts.hostname === null ? created : withNameAuthor(context, created, former ?? null)
  const allocation = hasNewTtl ? withTtlRights(context, named, null, facts) : named
  if (chosen.isReferenced) warnOfReferencedChoice(context, node.network, chosen)
  rows.insertAllocation(allocation)
  context.space.claim(node, chosen)
  // A clock correction that is in progress must be told about every new or changed expiry time.
  noteExpiryChange(
    context,
    { kind: 'claim', id: allocation.id },
    { before: null, after: allocation.expiresMs },
  )
  recordAllocationChange(context, 'allocation.created', null, allocation)
  if (facts.hostname !== null) handleNewHostname(context, allocation)
  if (allocation.details?.ttlZoneId !== undefined) warnIfTtlCapped(context, allocation, former)
  // The remaining warnings do not apply to DHCP leases.
  if (facts.details?.dhcp || facts.missing) return allocation
  if (facts.details?.dhcpSettings) warnOfHost(context, allocation)
  warnOfNodeAddress(context, allocation)
  warnOfRecordsTo(context, allocation)
  return allocation
}
