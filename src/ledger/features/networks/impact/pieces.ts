// Cuts a reshaped area into pieces, each of which counts at one place before the command and at one after it.
import type { Scope } from '../../../core/access/entities.js'
import {
  type Place,
  placeCovers,
  placeOfNetwork,
  placeOfScope,
  type Span,
} from '../../../core/access/places.js'
import { spanOf } from '../../../core/access/touch.js'
import type { CommandContext } from '../../../core/command-context.js'
import type { Allocation, Network } from '../../../core/entities.js'
import { formatCidr } from '../../../space/address/cidr-text.js'
import { cidrContains, networkRange, rangeSize } from '../../../space/address/range.js'
import { nodesWithin } from '../../../space/networks/tree-queries.js'
import { carried } from '../carry/carry.js'
import { areaOf, leavesVrf, type Reshaping, type TargetPlan } from '../reshape-contents.js'
import { claimCountOf } from '../stretches.js'

export type Piece = {
  readonly cidr: string
  readonly before: Place
  readonly after: Place
  /** Live ones. */
  readonly allocations: number
}

export function piecesOf(context: CommandContext, reshaping: Reshaping): Piece[] {
  const { sources, plans, carry } = reshaping
  const [main] = plans as [TargetPlan]
  const [from] = sources.map(({ network }) => network) as [Network]
  if (leavesVrf(reshaping))
    return plans.map(({ target, claims }) =>
      pieceOf({ ...target, vrfId: from.vrfId }, target, liveCount(claims)),
    )
  const own =
    plans.length > 1
      ? plans.map(({ target, stretches }) =>
          pieceOf(from, target, claimCountOf(stretches.filter(isLive))),
        )
      : sources.map(({ network, liveClaims }) => pieceOf(network, main.target, liveClaims))
  // These keep their place, so only a grant that follows can change who has them.
  const area = areaOf(reshaping)
  const inner = carried(carry.grants).length > 0 ? nodesWithin(context.space, area.vrfId, area) : []
  const others = [...inner]
    .filter(node => !sources.includes(node))
    .map(({ network, liveClaims }) => pieceOf(network, network, liveClaims))
  return [...own, ...others, ...gainedPieces(context, reshaping, main)]
}

/** A token that is narrowed to a part of the new CIDR gets that part when its user's grant follows, network or not. */
export function piecesOfScopes({ plans }: Reshaping, scopes: readonly Scope[]): Piece[] {
  const whole = placeOfNetwork((plans[0] as TargetPlan).target)
  return scopes.flatMap(scope => {
    const place = placeOfScope(scope)
    if (scope.cidr === null || !placeCovers(whole, place)) return []
    return { cidr: scope.cidr, before: place, after: place, allocations: 0 }
  })
}

function pieceOf(from: Network, to: Network, allocations: number): Piece {
  const cidr = formatCidr(cidrContains(from, to) ? to : from)
  return { cidr, before: placeOfNetwork(from), after: placeOfNetwork(to), allocations }
}

/** What a network takes from the one around it, or from outside every network. */
function gainedPieces(
  { space }: CommandContext,
  { sources }: Reshaping,
  { target, adoption }: TargetPlan,
): Piece[] {
  if (sources.some(({ network }) => cidrContains(network, target))) return []
  const { vrfId } = target
  const { parent } = space.locate(vrfId, target)
  const covered = [...nodesWithin(space, vrfId, target)]
    .filter(node => node.parent === parent)
    .reduce((sum, { range }) => sum + rangeSize(range), 0n)
  if (covered === rangeSize(networkRange(target))) return []
  // Whoever has the new CIDR could make networks in its free space already.
  const free = pieceOf(target, target, 0)
  const { moved, reservations, ranges } = adoption
  if (moved.length + reservations.length + ranges.length === 0) return [free]
  if (parent !== null) return [pieceOf(parent.network, target, liveCount(moved)), free]
  const outside = (span: Span, allocations = 0) => ({
    ...free,
    before: { vrfId, span },
    allocations,
  })
  return [
    ...moved.map(claim => outside(claim, liveCount([claim]))),
    ...[...reservations.map(spanOf), ...ranges].map(span => outside(span)),
    free,
  ]
}

function liveCount(claims: readonly Allocation[]): number {
  return claims.filter(isLive).length
}

function isLive({ status }: Pick<Allocation, 'status'>): boolean {
  return status === 'allocated'
}
