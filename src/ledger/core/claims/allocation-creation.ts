// Creates allocations (also called "claims"), or answers a holder that asks for one again.

import { isFailure } from '../../../lib/index.js'
import type { CreateAllocationCommand } from '../../features/allocations/commands.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { readTags } from '../catalogue/tags.js'
import { checkTtl } from '../checks.js'
import { inFirstWithRoom, type Wish } from '../choice/first-with-room.js'
import { warnOfChosenParent } from '../choice/parent-warning.js'
import type { NetworkChoice } from '../choice/terms.js'
import type { CommandContext } from '../command-context.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../decision.js'
import { promisesIn, withExpiry, withPromises } from '../dhcp/dhcp-guards.js'
import { checkMayEndHold, holdThatYields } from '../dhcp/held-addresses.js'
import { macsOf } from '../dhcp/host.js'
import { checkArrivingHost } from '../dhcp/host-guards.js'
import { warnOfHost } from '../dhcp/host-warnings.js'
import { warnOfNodeAddress } from '../dhcp/node-addresses.js'
import { deviceAt } from '../dhcp/promises.js'
import { checkMayMarkAsScope } from '../dhcp/scope-marks.js'
import { checkNoLostLease } from '../dhcp/unsure-ranges.js'
import { publishName } from '../dns/answer-warnings.js'
import { decidePublication } from '../dns/published-names.js'
import { warnIfTtlCapped, withTtlRights } from '../dns/ttl-rights.js'
import type { Allocation } from '../entities.js'
import { claimText } from '../history/images.js'
import { warnOfReferencedChoice } from '../references/chosen-warning.js'
import { warnOfRecordsTo } from '../references/reference-warnings.js'
import { newDetails, readFacts, withNaming } from './allocation-details.js'
import { warnOfAllocation } from './allocation-warnings.js'
import { checkSharing, endHold, replaceAllocation, saveIfChanged } from './allocations.js'
import { noteExpiryChange } from './expiry-shift.js'
import { HOLDERS_MAX, holdersOf, isShared } from './holder.js'
import { checkHolder, fits, heldAllocation, sharedAllocation } from './holders.js'
import { endKeptWithWarning } from './kept-in-range.js'
import { checkNoRangeAround } from './marked-runs.js'
import { storedNode } from './outside.js'
import {
  addressNamedBy,
  type ChosenAddresses,
  chooseAddresses,
  chooseNetwork,
  reservationNamedBy,
} from './placement.js'
import { checkMayAllocate, recordAllocationChange } from './region-checks.js'
import { withReservedDetails } from './reservation-details.js'
import { converting } from './reservation-life.js'

/** The fields of a new allocation other than its addresses. */
type ClaimFacts = Pick<Allocation, 'hostname' | 'description' | 'owner' | 'tags' | 'details'> & {
  /** null = never expires. */
  readonly ttlMs: number | null
  readonly holder?: string | undefined
  readonly ttlCapped?: boolean | undefined
  /** The host's allocation before a move, whose creator and holders stay. */
  readonly former?: Allocation
}

export function createAllocation(
  context: CommandContext,
  command: CreateAllocationCommand,
): Decision {
  if (command.among === undefined) return allocateAt(context, command, chooseAddresses)
  const chosen = withChosenNetwork(context, command, command.among)
  if (isFailure(chosen)) return chosen
  const decision = allocateAt(context, chosen, chooseAddresses)
  warnOfChosenParent(context, command, decision)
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
      return !isFailure(chosen) && (checkNoLostLease(context, node, chosen) ?? true)
    },
    naming: ({ network }) => ({ ...command, networkId: network.id }),
  }
}

/** @param choose picks the addresses after all other checks pass */
export function allocateAt(
  context: CommandContext,
  request: CreateAllocationCommand,
  choose: typeof chooseAddresses,
  mayBeInReservedRegion = false,
): Decision {
  const { ttlMs, holder } = request
  const node = chooseNetwork(context, request)
  if (isFailure(node)) return node
  const again = allocateAgain(context, node, request)
  if (again !== null) return again
  const reserved = reservationNamedBy(context, node, request.place)
  const command = withReservedDetails(request, reserved?.details ?? null)
  const refused =
    checkTtl(ttlMs, context.timeMs) ?? (mayBeInReservedRegion ? null : checkMayAllocate(node))
  if (refused !== null) return refused
  const tagList = readTags(command.tags)
  if (isFailure(tagList)) return tagList
  const parsed = command.facts === undefined ? null : readFacts(context, command.facts)
  if (isFailure(parsed)) return parsed
  const details = parsed === null ? null : newDetails(context, parsed.facts)
  const named = addressNamedBy(node, command.place)
  const held =
    named === null
      ? null
      : holdThatYields(context, node, named, { macs: macsOf({ details }), force: command.force })
  const chosen: ChosenAddresses | Refused = held ?? choose(context, node, command.place)
  if (isFailure(chosen)) return chosen

  const { hostname, description } = command
  const owner = parsed?.facts.owner ?? null
  const { vrfId, family } = node.network
  const { kind, first, last } = chosen
  const overlap =
    checkNoRangeAround(node, { first, last, kind, details }) ??
    checkSharing({ kind, details }) ??
    (kind === 'run'
      ? checkMayMarkAsScope(context, node, { kind, first, tags: tagList.tags })
      : null) ??
    (command.force && named !== null ? null : checkNoLostLease(context, node, chosen)) ??
    checkMayEndHold(context, node, held) ??
    (details && checkArrivingHost(context, node, { first, last, kind, details }))
  if (overlap !== null) return overlap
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
  const given = { hostname, description, owner, tags, details, ttlMs, holder, ttlCapped }
  const facts = publication.unpublished ? withNaming(given, publication) : given
  return answer({ type: 'allocation', allocation: claimPlace(context, node, chosen, held, facts) })
}

/** Ends the reservation or the hold that yields to the new allocation, and makes it. */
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
  if (context.space.index.withStatus.has(node) || context.catalogue.customFieldsById.size > 0)
    warnOfAllocation(context, node.network, allocation)
  return allocation
}

/** What the new device was promised goes along. The other promises end, as `force` said that their devices are gone. */
function claimHeldAddress(
  context: CommandContext,
  node: NetworkNode,
  held: Allocation,
  facts: ClaimFacts,
): Allocation {
  const device = deviceAt(held, macsOf(facts))
  const own = promisesIn(context, held).filter(({ mac }) => device.includes(mac))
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
  const { rows, timeMs } = context
  const { former } = facts
  const creatorId = former === undefined ? context.creatorId : (former.creatorId ?? null)
  const { id: networkId, vrfId, family, pool } = node.network
  const made: Allocation & { creatorId?: number; holders?: readonly string[] } = {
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
  if (creatorId !== null) made.creatorId = creatorId
  if (facts.holder !== undefined) made.holders = [facts.holder]
  if (former?.holders !== undefined) made.holders = former.holders
  const hasNewTtl = former === undefined && facts.details?.customFields.dns_ttl !== undefined
  const allocation = hasNewTtl ? withTtlRights(context, made, null, facts) : made
  if (chosen.isReferenced) warnOfReferencedChoice(context, node.network, chosen.first)
  rows.insertAllocation(allocation)
  context.space.claim(node, chosen)
  // A clock correction in progress must know of every new or changed expiry time ("end").
  noteExpiryChange(
    context,
    { kind: 'claim', id: allocation.id },
    { before: null, after: allocation.expiresMs },
  )
  recordAllocationChange(context, 'allocation.created', null, allocation)
  if (facts.hostname !== null) publishName(context, allocation)
  if (allocation.details?.ttlZoneId !== undefined) warnIfTtlCapped(context, allocation, former)
  if (facts.details?.dhcp) return allocation
  if (facts.details?.dhcpSettings) warnOfHost(context, allocation)
  warnOfNodeAddress(context, allocation)
  warnOfRecordsTo(context, allocation)
  return allocation
}
