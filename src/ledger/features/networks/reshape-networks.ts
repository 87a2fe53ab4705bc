// Resizes, splits, merges or moves networks that are in use. Their contents move with them, or nothing changes.
// The old networks are the "sources" and the new ones the "targets". A "claim" is an allocation, live or on hold.

import { isFailure } from '../../../lib/index.js'
import { spanOf } from '../../core/access/touch.js'
import { holderOf, reservationHolderOf } from '../../core/claims/address-holders.js'
import { isKept } from '../../core/claims/import-reservations.js'
import { rangeInTheWay } from '../../core/claims/range-places.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { reservationsAt } from '../../core/claims/reservation-placement.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import { withoutMarks } from '../../core/claims/source-marks.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import type { NameUse } from '../../core/dns/name-rule.js'
import { decideArrival } from '../../core/dns/published-names.js'
import type { Network } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import type { ClaimStretch } from '../../core/ports.js'
import { READS_MAX, readsSpent, spendReads } from '../../core/read-budget.js'
import {
  CARRY_VERSION,
  POOL_RESIZE_VERSION,
  PROMISE_VERSION,
  REVERSAL_VERSION,
} from '../../declarations/command-versions.js'
import { CHANGES_PER_REVISION, COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { cidrContains } from '../../space/address/range.js'
import { gatewayOf, type NetworkNode } from '../../space/networks/network-node.js'
import { checkArrivingNames } from '../dns/arriving-names.js'
import { cutChangeCount, planGrantCuts } from '../teams/grant-cuts.js'
import { type Adoption, type NetworkContents, planAdoption } from './adoption.js'
import {
  carried,
  carryChangeCount,
  keepsNames,
  planCarry,
  shiftsOf,
  withoutShrinkingGrants,
} from './carry/carry.js'
import type { CarryRequest } from './carry/zones-and-grants.js'
import { checkChildrenMayRegroup, checkClaimsMayMeet } from './holder-clashes.js'
import { impactOf } from './impact/impact.js'
import { checkNoNameVanishes } from './impact/names.js'
import { planLabelsAfterReshaping } from './kept-labels.js'
import { effectsOf, type Prepared } from './network-effects.js'
import { enclosingBlockStateOf, fieldsMissingFromImage } from './networks.js'
import { checkPoolAdoptsNothing, isResizablePool } from './pool-resizing.js'
import {
  checkBlocksEmpty,
  distribute,
  losingGateways,
  mayReserve,
  mustMove,
  overlappingNetworkRefusal,
  type TargetNetwork,
  type TargetPlan,
} from './reshape-contents.js'
import { placeScope } from './reshape-scopes.js'
import { warnOfEndedOwnerships, warnOfReshaping } from './reshape-warnings.js'
import { writeReshaping } from './reshape-writes.js'

/**
 * @param sources the networks to replace; each is deleted unless a target has its id
 * @param wanted the targets, largest first
 * @param asked what is to follow; null if nothing can, as for a network that is deleted
 * @param answerWith gets the resulting networks, in the order of the targets
 */
export function prepareReshaping(
  context: CommandContext,
  sources: readonly NetworkNode[],
  wanted: readonly TargetNetwork[],
  asked: CarryRequest | null,
  answerWith: (networks: readonly Network[]) => Decision,
): Prepared | Refused {
  const before = sources.map(({ network }) => network)
  // A region that only takes the addresses of a deleted network keeps its CIDR.
  const heirId = asked === null ? wanted[0]?.id : null
  const fixed = before.find(({ id, pool, region }) => pool !== null || (region && id !== heirId))
  if (fixed !== undefined && !(isResize(before, wanted) && isResizablePool(context, fixed)))
    return networkFixed(context, fixed)
  // A network that a person reshapes is no longer the one that its import source lists. The parent of a deleted
  // network stays as it is.
  const endsOwnership = asked !== null && context.sourceId === null
  const targets = placeScope(context, sources, endsOwnership ? wanted.map(withoutMarks) : wanted)
  if (isFailure(targets)) return targets
  const placed = planTargets(context, sources, targets)
  if (isFailure(placed)) return placed
  const kept = planLabelsAfterReshaping(context, sources, placed)
  if (isFailure(kept)) return kept
  // A network that moves gets its labels in the same change.
  const plans = placed.map(plan => {
    const tags = kept.get(plan.target.id)
    return tags === undefined ? plan : { ...plan, target: { ...plan.target, tags } }
  })
  const labels = new Map([...kept].filter(([id]) => id !== plans[0]?.target.id))
  const unpublishedIds = decideNames(context, plans)
  if (isFailure(unpublishedIds)) return unpublishedIds
  const offered = planCarry(context, asked === null ? [] : shiftsOf(before, targets), asked ?? {})
  if (isFailure(offered)) return offered
  const grantCuts = planGrantCuts(context, {
    nodes: sources,
    successors: targets,
    carried: carried(offered.grants).map(change => change.before),
  })
  if (isFailure(grantCuts)) return grantCuts
  const carry = withoutShrinkingGrants(offered, grantCuts)
  // A zone that follows its network to another VRF keeps its hosts, but one that grows covers further hosts.
  const grown = carried(carry.zones).filter(zone => zone.before?.vrfId === zone.after.vrfId)
  const withheldIds = checkArrivingNames(context, grown)
  if (isFailure(withheldIds)) return withheldIds
  const sideEffectCount =
    carryChangeCount(carry) + cutChangeCount(grantCuts) + withheldIds.size + labels.size
  const refused = checkRoomInHistory(
    context,
    changeCountOf(context, sources, plans) + sideEffectCount,
  )
  if (refused !== null) return refused
  const deleted = asked === null ? (before.find(({ id }) => id !== heirId) ?? null) : null
  const reshaping = {
    sources,
    plans,
    deleted,
    carry,
    grantCuts,
    unpublishedIds,
    withheldIds,
    labels,
  }
  const loss =
    asked !== null && keepsNames(context, asked) && checkNoNameVanishes(context, reshaping)
  if (loss) return loss
  if (context.version >= CARRY_VERSION) warnOfReshaping(context, reshaping)
  if (endsOwnership) warnOfEndedOwnerships(context, reshaping)
  return {
    effects: () => effectsOf(context, before, plans),
    impact: () => impactOf(context, reshaping),
    write: () => answerWith(writeReshaping(context, reshaping)),
  }
}

function isResize(sources: readonly Network[], targets: readonly TargetNetwork[]): boolean {
  return sources.length === 1 && targets.length === 1 && sources[0]?.vrfId === targets[0]?.vrfId
}

/** Gives each target its contents. */
function planTargets(
  context: CommandContext,
  sources: readonly NetworkNode[],
  targets: readonly TargetNetwork[],
): readonly TargetPlan[] | Refused {
  const isMove = sources[0]?.network.vrfId !== targets[0]?.vrfId
  // Counted twice: the checks below would take seconds for a tree that is far too large.
  const obstacle =
    checkRoomInHistory(context, targets.length) ??
    checkNoNetworkBetween(sources, targets) ??
    checkLinkLocal(sources, targets)
  if (obstacle !== null) return obstacle
  const content = (isMove && checkSightings(context, sources)) || contentOf(context, sources)
  if (isFailure(content)) return content
  const plans: TargetPlan[] = []
  const vrfIds = new Set(sources.map(({ network }) => network.vrfId))
  const blocks = content.stretches.filter(({ kind }) => kind === 'block')
  // A move leaves inner networks as they are; otherwise all sources become one level.
  const isInBlock = ({ first }: Reservation): boolean =>
    !isMove && blocks.some(block => block.first <= first && first <= block.last)
  const isHomeless = (one: Reservation): boolean =>
    isKept(one) && (isInBlock(one) || !targets.some(target => mayReserve(target, one)))
  const homeless = new Set(content.reservations.filter(isHomeless))
  for (const target of targets) {
    const found = adoptionOf(context, sources, targets, target)
    if (isFailure(found)) return found
    const occupied = target.pool === null ? null : checkPoolAdoptsNothing(target, found)
    if (occupied !== null) return occupied
    const isArriving = !vrfIds.has(target.vrfId)
    const inTheWay = isArriving ? found.reservations.filter(isKept) : []
    const adoption = displacing(found, plans.length === 0 ? [...inTheWay, ...homeless] : inTheWay)
    const taken = isArriving ? checkTargetFree(target, adoption) : null
    if (taken !== null) return taken
    plans.push({ target, adoption, stretches: [], claims: [], reservations: [], ranges: [] })
  }
  return (
    distribute(
      context,
      sources,
      { ...content, reservations: content.reservations.filter(one => !homeless.has(one)) },
      plans,
      context.version < PROMISE_VERSION ? COMMAND_ROWS_MAX : CHANGES_PER_REVISION,
    ) ??
    checkBlocksEmpty(context, plans) ??
    checkHolders(context, sources, plans) ??
    plans
  )
}

function displacing(adoption: Adoption, kept: readonly Reservation[]): Adoption {
  if (kept.length === 0) return adoption
  return {
    ...adoption,
    reservations: adoption.reservations.filter(reservation => !kept.includes(reservation)),
    displaced: [...(adoption.displaced ?? []), ...kept],
  }
}

/** Refuses if a name would be twice among the live claims of a network, or among its children. */
function checkHolders(
  context: CommandContext,
  sources: readonly NetworkNode[],
  plans: readonly TargetPlan[],
): Refused | null {
  // A move leaves all as it is inside the first target, and the parts of a split only share out what one network had.
  const [plan, second] = plans as [TargetPlan, ...TargetPlan[]]
  if (second?.target.id === 0) return null
  return (
    checkClaimsMayMeet(context, sources, plan.target, [...plan.claims, ...plan.adoption.moved]) ??
    checkChildrenMayRegroup(context, sources, plan.target)
  )
}

/** Before version 9, a command that overran the room threw. */
function checkRoomInHistory({ version }: CommandContext, rows: number): Refused | null {
  if (version < 9 || rows <= CHANGES_PER_REVISION) return null
  return refuse({ code: 'too-many-rows', rows, rowsMax: CHANGES_PER_REVISION })
}

/** How many changes the networks and their contents make. */
function changeCountOf(
  context: CommandContext,
  sources: readonly NetworkNode[],
  plans: readonly TargetPlan[],
): number {
  const keptIds = new Set(plans.map(({ target }) => target.id))
  const deleted = sources.filter(({ network }) => !keptIds.has(network.id))
  let count = deleted.length
  if (context.version >= REVERSAL_VERSION)
    count += deleted.filter(({ network }) => fieldsMissingFromImage(context, network)).length
  count += losingGateways(sources, plans).length
  for (const plan of plans) {
    const { claims, reservations, ranges, adoption } = plan
    const moved = [...claims, ...reservations, ...ranges].filter(item => mustMove(plan, item))
    count += 1 + moved.length + (adoption.displaced?.length ?? 0)
    count += adoption.moved.length + adoption.reservations.length + adoption.ranges.length
  }
  return count
}

/**
 * Refuses if a link-local gateway would end up inside its network, where it would occupy an address that may be in use.
 */
function checkLinkLocal(
  sources: readonly NetworkNode[],
  targets: readonly TargetNetwork[],
): Refused | null {
  const oldGateways = new Set(sources.map(({ network }) => gatewayOf(network)))
  for (const target of targets) {
    const gateway = gatewayOf(target)
    if (gateway === null || oldGateways.has(gateway)) continue
    const text = formatAddress(target.family, gateway)
    return invalid('gateway', text, 'would lie inside the network; take it away first')
  }
  return null
}

/** Refuses if another network is nested between a source and its target, as the addresses would belong to it. */
function checkNoNetworkBetween(
  sources: readonly NetworkNode[],
  targets: readonly TargetNetwork[],
): Refused | null {
  for (const target of targets)
    for (const { parent } of sources)
      for (let ancestor = parent; ancestor !== null; ancestor = ancestor.parent)
        if (!sources.includes(ancestor) && contains(target, ancestor.network))
          return overlappingNetworkRefusal(target, ancestor.network)
  return null
}

/** The refusal for a region, whose CIDR and VRF cannot change, or for a pool, which can only be resized. */
function networkFixed({ version }: CommandContext, { id, pool, ...network }: Network): Refused {
  const isRegion = pool === null || (network.region !== null && version >= POOL_RESIZE_VERSION)
  const facet = isRegion ? 'region' : 'pool'
  return refuse({ code: 'network-fixed', id, cidr: formatCidr(network), facet })
}

function contentOf(
  context: CommandContext,
  sources: readonly NetworkNode[],
): NetworkContents | Refused {
  const stretches: ClaimStretch[] = []
  let claimCount = 0
  const reservations: Reservation[] = []
  const spent = readsSpent(context, 'contents')
  for (const node of sources) {
    const { id, vrfId } = node.network
    const limit = READS_MAX + 1 - spent - claimCount - reservations.length
    const claimCountMax = claimCount + limit
    for (const stretch of context.rows.claimStretches(id)) {
      stretches.push(stretch)
      claimCount = Math.min(claimCount + stretch.count, claimCountMax)
      if (claimCount === claimCountMax) break
    }
    reservations.push(...reservationsAt(context, { node, vrfId, cidr: node.network }, limit))
    const rows = spent + claimCount + reservations.length
    if (rows > READS_MAX) return refuse({ code: 'too-many-rows', rows, rowsMax: READS_MAX })
  }
  spendReads(context, 'contents', claimCount + reservations.length)
  const ranges = sources.flatMap(node => node.ranges?.overlapping(node.range) ?? [])
  return { stretches, reservations, ranges }
}

/** Sightings move with the outermost source, in one statement. */
function checkSightings(context: CommandContext, [source]: readonly NetworkNode[]): Refused | null {
  if (context.version < PROMISE_VERSION || source === undefined) return null
  const { network } = source
  const spent = readsSpent(context, 'contents')
  const count = context.rows.sightings.count(network.vrfId, spanOf(network), READS_MAX + 1 - spent)
  spendReads(context, 'contents', count)
  const rows = spent + count
  return rows > READS_MAX ? refuse({ code: 'too-many-rows', rows, rowsMax: READS_MAX }) : null
}

/** Refuses a move if the addresses are already taken in the target VRF. */
function checkTargetFree(
  target: TargetNetwork,
  { moved: [claim], reservations: [reservation], ranges: [range] }: Adoption,
): Refused | null {
  const cidr = formatCidr(target)
  if (claim !== undefined)
    return refuse({ code: 'place-taken', cidr, taken: claimText(claim), holder: holderOf(claim) })
  if (reservation === undefined) return range === undefined ? null : rangeInTheWay(cidr, range)
  const taken = reservationText(reservation)
  return refuse({ code: 'place-taken', cidr, taken, holder: reservationHolderOf(reservation) })
}

/** What the target adopts from its parent once the source networks are removed. */
function adoptionOf(
  context: CommandContext,
  sources: readonly NetworkNode[],
  targets: readonly TargetNetwork[],
  target: TargetNetwork,
): Adoption | Refused {
  const outer = targets.find(other => other !== target && contains(other, target))
  if (outer !== undefined) {
    const node = sources.find(({ network }) => network.id === target.id)
    // The enclosure is `live` if the network lies inside a block that is allocated in its parent.
    const isInBlock = node !== undefined && enclosingBlockStateOf(context, node) === 'live'
    return { moved: [], reservations: [], ranges: [], enclosure: isInBlock ? 'live' : 'none' }
  }
  const { vrfId } = target
  const { exact, parent: directParent } = context.space.locate(vrfId, target)
  if (exact !== null && !sources.includes(exact)) {
    const { network } = exact
    return refuse({ code: 'network-exists', id: network.id, cidr: formatCidr(network) })
  }
  let parent = directParent
  while (parent !== null && sources.includes(parent)) parent = parent.parent
  const enclosing = parent?.network
  if (enclosing !== undefined && sources.some(old => contains(old.network, enclosing)))
    return overlappingNetworkRefusal(target, enclosing)
  return planAdoption(context, {
    vrfId,
    cidr: target,
    parent,
    gateway: gatewayOf(target),
    converting: null,
  })
}

/** In another VRF, host names fall into other zones. @returns the ids of the claims that are not published there */
function decideNames(context: CommandContext, plans: readonly TargetPlan[]): Set<number> | Refused {
  const [ids, uses] = [new Set<number>(), new Map<string, NameUse>()]
  for (const { target, claims } of plans)
    for (const claim of claims) {
      const { vrfId } = target
      if (claim.vrfId === vrfId) continue
      const publication = decideArrival(context, { ...claim, vrfId }, claim, uses)
      if (isFailure(publication)) return publication
      if (publication.unpublished) ids.add(claim.id)
    }
  return ids
}

function contains(outer: Network, inner: Network): boolean {
  return (
    outer.vrfId === inner.vrfId &&
    outer.prefixLength < inner.prefixLength &&
    cidrContains(outer, inner)
  )
}
