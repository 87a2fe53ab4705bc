// An imported plan takes the addresses that scans have reserved, and those that earlier imports keep.
import { isFailure } from '../../../lib/index.js'
import type { Span } from '../../core/access/places.js'
import { keptIn } from '../../core/claims/import-reservations.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { endReservationAsCancelled } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Decision } from '../../core/decision.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { parseAddress } from '../../space/address/address-text.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { networkRange } from '../../space/address/range.js'
import { nodeAtAddress } from '../../space/networks/tree-queries.js'
import type { BlockStep, ClaimStep, ReserveStep } from './steps.js'

type Step = BlockStep | ClaimStep | ReserveStep

/** Cancels the reservations of nobody's in the step's way, unless the step is refused all the same. */
export function overDiscovered<Taking extends Step>(
  context: CommandContext,
  step: Taking,
  apply: (context: CommandContext, step: Taking) => Decision,
): Decision {
  const found = discoveredUnder(context, step)
  if (found.length === 0) return apply(context, step)
  let decision!: Decision
  context.atomically(() => {
    for (const one of found)
      endReservationAsCancelled(context, one, 'displaced', 'An import took the address.')
    decision = apply(context, step)
    return decision.ok
  })
  return decision
}

function discoveredUnder(context: CommandContext, step: Step): Reservation[] {
  const { vrfs, space, rows } = context
  const [vrf, span] = [vrfs.named(step.vrf), spanOf(step)]
  if (vrf === null || span === null) return []
  const node = nodeAtAddress(space, vrf.id, { family: span.family, value: span.first })
  if (!node?.reservations) return []
  const found = rows.reservationsIn(node.network.id, span.first, span.last, COMMAND_ROWS_MAX)
  const discovered = found.filter(reservation => reservation.discovered)
  return [...discovered, ...keptIn(context, node, span)]
}

/** null also for a single allocation, which converts its reservation. */
export function spanOf(step: Step): Span | null {
  if (step.type === 'allocation.create')
    return 'first' in step.place ? between(step.place.first, step.place.last) : null
  if ('ip' in step) return between(step.ip)
  const cidr = parseCidr(step.cidr)
  return isFailure(cidr) ? null : { family: cidr.family, ...networkRange(cidr) }
}

function between(from: string, to = from): Span | null {
  const [first, last] = [parseAddress(from), parseAddress(to)]
  if (first === null || first.family !== last?.family) return null
  return { family: first.family, first: first.value, last: last.value }
}
