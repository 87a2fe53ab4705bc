// Decides which of the resulting networks gets each claim, reservation and range when networks are reshaped.
// The old networks are the "sources" and the new ones the "targets". A "claim" is an allocation, live or on hold.

import { gatewayHolder, holderOf, reservationHolderOf } from '../../core/claims/address-holders.js'
import { ContentsReader } from '../../core/claims/contents-reader.js'
import type { Range } from '../../core/claims/range.js'
import { checkRangeCount, rangeInTheWay } from '../../core/claims/range-places.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import type { Allocation, Network } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import type { ClaimHolder } from '../../core/outcomes.js'
import type { ClaimStretch, LedgerRows } from '../../core/ports.js'
import { FORMER_GATEWAY_VERSION } from '../../declarations/command-versions.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import {
  type AddressRange,
  isSingleAddress,
  networkRange,
  rangeContains,
  rangesOverlap,
  usableRange,
} from '../../space/address/range.js'
import { gatewayOf, type NetworkNode } from '../../space/networks/network-node.js'
import type { GrantCuts } from '../teams/grant-cuts.js'
import type { Adoption, NetworkContents } from './adoption.js'
import type { Carry } from './carry/carry.js'
import type { KeptLabels } from './kept-labels.js'
import { claimCountOf, claimsOf, cutAfter, firstClaimOf } from './stretches.js'

/** A network's desired state; `id` is 0 for a new one. */
export type TargetNetwork = Network
/** One target with what it takes over from its parent (`adoption`) and from the sources. */
export type TargetPlan = {
  readonly target: TargetNetwork
  readonly adoption: Adoption
  /** All its claims from the sources. */
  readonly stretches: ClaimStretch[]
  /** Of those, the ones that change their network or VRF. */
  readonly claims: Allocation[]
  readonly reservations: Reservation[]
  readonly ranges: Range[]
}

/** All that a command will do, once it has passed its checks. */
export type Reshaping = {
  /** Largest first, as are the plans. */
  readonly sources: readonly NetworkNode[]
  readonly plans: readonly TargetPlan[]
  /** The network that is deleted and gives its contents to its parent; null for any other command. */
  readonly deleted: Network | null
  readonly carry: Carry
  readonly grantCuts: GrantCuts
  /** The claims whose names are not published in their new VRF. */
  readonly unpublishedIds: ReadonlySet<number>
  /** The claims whose names stay out of a zone that grows with the network. */
  readonly withheldIds: ReadonlySet<number>
  /** The inner networks that keep an inherited label. */
  readonly labels: KeptLabels
}

export function leavesVrf({ sources, plans }: Reshaping): boolean {
  return sources[0]?.network.vrfId !== plans[0]?.target.vrfId
}

/** The source or target that contains all the others. */
export function areaOf({ sources, plans }: Reshaping): Network {
  const [{ network }, { target }] = [sources[0] as NetworkNode, plans[0] as TargetPlan]
  return target.prefixLength < network.prefixLength ? target : network
}

/** As they are in their new VRF, without those that are not published there. */
export function movedClaims({ plans, unpublishedIds }: Reshaping): Allocation[] {
  return plans.flatMap(({ target: { vrfId }, claims }) =>
    claims.filter(({ id }) => !unpublishedIds.has(id)).map(claim => ({ ...claim, vrfId })),
  )
}

type PlanFinder = (
  networkId: number | null,
  fits: (target: TargetNetwork) => boolean,
) => TargetPlan | undefined

/** Assigns each claim, reservation and range to a target, preferring its current network. @returns a refusal, or null */
export function distribute(
  context: CommandContext,
  sources: readonly NetworkNode[],
  { stretches, reservations, ranges }: NetworkContents,
  plans: readonly TargetPlan[],
  movesMax: number,
): Refused | null {
  const { rows } = context
  const cidr = plans.map(({ target }) => formatCidr(target)).join(', ')
  const leftOutside = (what: string, holder: ClaimHolder) =>
    refuse({ code: 'left-outside', cidr, what, holder })
  const plansById = new Map(plans.map(plan => [plan.target.id, plan]))
  const planFor: PlanFinder = (networkId, fits) => {
    const plan = plansById.get(networkId ?? 0)
    return plan !== undefined && fits(plan.target) ? plan : plans.find(other => fits(other.target))
  }
  const homeless = placeStretches(stretches, plans, planFor)
  if (homeless !== null) {
    const claim = firstClaimOf(rows, homeless)
    return leftOutside(claimText(claim), holderOf(claim))
  }
  const vrfId = sources[0]?.network.vrfId ?? 0
  const movingIn = (plan: TargetPlan) =>
    plan.stretches.filter(({ networkId }) => mustMove(plan, { networkId, vrfId }))
  let moveCount = claimCountOf(plans.flatMap(movingIn))
  for (const reservation of reservations) {
    const plan = planFor(reservation.networkId, target => mayReserve(target, reservation))
    if (plan === undefined)
      return leftOutside(reservationText(reservation), reservationHolderOf(reservation))
    plan.reservations.push(reservation)
    if (mustMove(plan, reservation)) moveCount++
  }
  for (const range of ranges) {
    const plan = planFor(range.networkId, target => rangeContains(networkRange(target), range))
    if (plan === undefined) {
      // Of a split's many parts, name the first that would cut the range.
      const part = plans.find(({ target }) => rangesOverlap(networkRange(target), range))
      return rangeInTheWay(part === undefined ? cidr : formatCidr(part.target), range)
    }
    plan.ranges.push(range)
    if (mustMove(plan, range)) moveCount++
  }
  const overlapping = plans
    .map(
      plan =>
        checkNoOverlap(rows, plan) ??
        checkRangeCount(plan.target, plan.ranges.length + plan.adoption.ranges.length),
    )
    .find(refused => refused !== null)
  if (overlapping) return overlapping
  const isMerge = context.version >= FORMER_GATEWAY_VERSION && sources.length > plans.length
  // A merge may drop a gateway that DHCP clients do not rely on. Its result must be able to use the gateway that it gets.
  const networkLosingGateway = losingGateways(sources, plans).find(
    network =>
      !isMerge ||
      network.dhcp !== undefined ||
      plans.some(({ target }) => gatewayOf(target) === gatewayOf(network)),
  )
  if (networkLosingGateway !== undefined)
    return leftOutside(
      formatAddress(networkLosingGateway.family, gatewayOf(networkLosingGateway) ?? 0n),
      gatewayHolder(networkLosingGateway),
    )
  if (moveCount > movesMax)
    return refuse({ code: 'too-many-rows', rows: moveCount, rowsMax: movesMax })
  const reader = new ContentsReader(context)
  for (const plan of plans) plan.claims.push(...claimsOf(reader, movingIn(plan)))
  return null
}

/** Cuts them where a target ends. @returns what begins with the first claim that fits no target */
function placeStretches(
  stretches: readonly ClaimStretch[],
  plans: readonly TargetPlan[],
  planFor: PlanFinder,
): ClaimStretch | null {
  // The target that fitted last is tried first. Only those of a move lie inside each other.
  const areDisjoint = plans.length === 1 || plans[1]?.target.id === 0
  let plan: TargetPlan | undefined
  let usable: AddressRange = { first: 1n, last: 0n }
  for (const stretch of stretches)
    for (let rest: ClaimStretch | null = stretch; rest !== null;) {
      const head: AddressRange = rest.count > 1 ? { first: rest.first, last: rest.first } : rest
      const isPreferred = areDisjoint || plan?.target.id === rest.networkId
      if (plan === undefined || !isPreferred || !rangeContains(usable, head)) {
        plan = planFor(rest.networkId, target => rangeContains(roomFor(stretch, target), head))
        if (plan === undefined) return rest
        usable = usableRange(plan.target)
      }
      const room = plan.target.pool === null ? usable : roomFor(stretch, plan.target)
      const [taken, left] = cutAfter(rest, room.last)
      plan.stretches.push(taken)
      rest = left
    }
  return null
}

/** Only the blocks of a pool may include the first and last address of their network. */
function roomFor({ kind }: ClaimStretch, target: TargetNetwork): AddressRange {
  return kind === 'block' && target.pool !== null ? networkRange(target) : usableRange(target)
}

/** Refuses overlapping claims, which arise when a block and the allocations inside it end up in one network. */
function checkNoOverlap(rows: LedgerRows, { target, stretches }: TargetPlan): Refused | null {
  // They come network by network, and those of one never overlap.
  if (stretches[0]?.networkId === stretches.at(-1)?.networkId) return null
  const sorted = [...stretches].sort(byFirstAddress)
  const index = sorted.findIndex((claim, n) => claim.first <= (sorted[n - 1]?.last ?? -1n))
  const stretch = sorted[index]
  return stretch === undefined ? null : claimInTheWay(target, firstClaimOf(rows, stretch))
}

/**
 * Refuses if a block would end up in one network with a reservation or claim inside it, in the cases that
 * `checkNoOverlap` does not see: reservations, and a block on hold that is adopted from the parent. It comes after all
 * other checks, because before version 9 these cases passed them and then threw.
 */
export function checkBlocksEmpty(
  context: CommandContext,
  plans: readonly TargetPlan[],
): Refused | null {
  for (const plan of plans) {
    const block = occupiedBlockOf(plan)
    if (block === null) continue
    if (context.version < 9) return refuse({ code: 'internal-error' })
    return claimInTheWay(plan.target, firstClaimOf(context.rows, block))
  }
  return null
}

function occupiedBlockOf({
  adoption,
  stretches,
  reservations,
}: TargetPlan): Allocation | ClaimStretch | null {
  const allClaims = [...adoption.moved, ...stretches]
  const blocks = allClaims.filter(({ kind }) => kind === 'block')
  if (blocks.length === 0) return null
  const others = [
    ...allClaims.filter(({ kind }) => kind !== 'block'),
    ...[...adoption.reservations, ...reservations].map(networkRange),
  ]
  // The sort is stable, so a block stays before what begins with it.
  const sorted = [...blocks, ...others].sort(byFirstAddress)
  const isOccupied = (block: AddressRange, index: number) => {
    const next = sorted[index + 1]
    return next !== undefined && next.first <= block.last
  }
  const occupied = new Set(sorted.filter(isOccupied))
  return blocks.find(block => occupied.has(block)) ?? null
}

export function byFirstAddress(a: AddressRange, b: AddressRange): number {
  return a.first < b.first ? -1 : a.first > b.first ? 1 : 0
}

export function overlappingNetworkRefusal(target: Network, network: Network): Refused {
  const obstacle = { networkId: network.id, network: formatCidr(network) }
  return refuse({ code: 'network-in-the-way', cidr: formatCidr(target), ...obstacle })
}

function claimInTheWay(target: TargetNetwork, claim: Allocation): Refused {
  const [cidr, allocationId] = [formatCidr(target), claim.id]
  return refuse({ code: 'claim-in-the-way', cidr, allocationId, claim: claimText(claim) })
}

/** A CIDR reservation may include the network and broadcast addresses; a single address may not. */
export function mayReserve(target: TargetNetwork, reservation: Reservation): boolean {
  const range = networkRange(reservation)
  return isSingleAddress(reservation)
    ? rangeContains(usableRange(target), range)
    : reservation.prefixLength > target.prefixLength && rangeContains(networkRange(target), range)
}

export function mustMove(
  { target }: TargetPlan,
  item: { readonly networkId: number | null; readonly vrfId: number },
): boolean {
  return target.id !== item.networkId || target.vrfId !== item.vrfId
}

/** The sources whose gateway is not that of any target. Only networks that become one may have such a gateway. */
export function losingGateways(
  sources: readonly NetworkNode[],
  plans: readonly TargetPlan[],
): Network[] {
  return sources.map(({ network }) => network).filter(network => !keepsGateway(network, plans))
}

/** Whether the network's gateway, if any, is still the gateway and a usable address of some target. */
function keepsGateway(network: Network, plans: readonly TargetPlan[]): boolean {
  const gateway = gatewayOf(network)
  return (
    gateway === null ||
    plans.some(
      ({ target }) =>
        gatewayOf(target) === gateway &&
        rangeContains(usableRange(target), { first: gateway, last: gateway }),
    )
  )
}
