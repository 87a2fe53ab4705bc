// Ends the source's own entries at the place that one of its rows is about to take.

import { isFailure } from '../../../../lib/index.js'
import type { Span } from '../../../core/access/places.js'
import { endHold, releaseClaim } from '../../../core/claims/allocation-changes.js'
import { checkMayEnd } from '../../../core/claims/ending.js'
import { endReservationAsCancelled } from '../../../core/claims/reservation-life.js'
import { isOwnedByRun } from '../../../core/claims/source-marks.js'
import type { CommandContext } from '../../../core/command-context.js'
import { type Refused, refuse } from '../../../core/decision.js'
import { promisesIn } from '../../../core/dhcp/dhcp-guards.js'
import { hasMac } from '../../../core/dhcp/host.js'
import { isDhcpLease } from '../../../core/dhcp/leases.js'
import type { Allocation } from '../../../core/entities.js'
import { claimText } from '../../../core/history/images.js'
import { isoTime } from '../../../declarations/iso-time.js'
import { COMMAND_ROWS_MAX } from '../../../declarations/limits.js'
import type { NetworkNode } from '../../../space/networks/network-node.js'
import { nodeAtAddress } from '../../../space/networks/tree-queries.js'
import { checkOwned, liveEntry } from '../../sources/entries.js'
import { refuseUngrantedRemoval } from '../../sources/grants.js'
import { leavePlaceholder } from './placeholders.js'
import type { Clearing } from './steps.js'

/** `successor` has the MAC addresses of the host that takes the place, if it is a host. */
export type Place = Span & {
  readonly vrf: string
  readonly successor: Pick<Allocation, 'details'>
}

export function nodeAt(context: CommandContext, place: Span & { vrf: string }): NetworkNode | null {
  const vrf = context.vrfs.named(place.vrf)
  return vrf && nodeAtAddress(context.space, vrf.id, { family: place.family, value: place.first })
}

/** The live or held allocations that overlap the place. */
export function claimsAt(context: CommandContext, place: Span & { vrf: string }): Allocation[] {
  const { first, last } = place
  const node = nodeAt(context, place)
  if (node === null || first > last || node.space.isFree(first, last)) return []
  return context.rows.claimsIn(node.network.id, first, last, COMMAND_ROWS_MAX + 1)
}

/** Call it tentatively, because it may have written before it refuses. Other owners' entries are left to refuse the row. */
export function clearPlace(
  context: CommandContext,
  place: Place,
  { reservationIds = [], endsHolds }: Clearing,
): Refused | null {
  const claims = claimsAt(context, place).filter(
    claim => isOwnedByRun(context, claim) && claim.kind !== 'block' && !isDhcpLease(claim),
  )
  const rows = claims.length + reservationIds.length
  if (rows > COMMAND_ROWS_MAX)
    return refuse({ code: 'too-many-rows', rows, rowsMax: COMMAND_ROWS_MAX })
  for (const id of reservationIds) {
    const refused = cancel(context, id)
    if (refused !== null) return refused
  }
  for (const claim of claims) {
    if (claim.status !== 'allocated' && !endsHolds) continue
    const refused =
      refuseUngrantedRemoval(context, { kind: 'allocation', id: claim.id }) ??
      checkNoOtherClient(context, claim, place) ??
      (claim.status === 'allocated'
        ? release(context, claim, place)
        : endOwnHold(context, claim, place))
    if (refused !== null) return refused
  }
  return null
}

/** Two devices would have the address if one that still has its lease were replaced. */
function checkNoOtherClient(
  context: CommandContext,
  claim: Allocation,
  { successor }: Place,
): Refused | null {
  const promise = promisesIn(context, claim).find(({ mac }) => !hasMac(successor, mac))
  if (promise === undefined) return null
  const { mac, untilMs } = promise
  return refuse({ code: 'source-awaits-lease', ip: claimText(claim), mac, until: isoTime(untilMs) })
}

function cancel(context: CommandContext, id: number): Refused | null {
  const reference = { kind: 'reservation', id } as const
  const entry = liveEntry(context, reference)
  // An earlier step may have cancelled it for another part of its CIDR.
  if (isFailure(entry) || entry.kind !== 'reservation') return null
  const refused = refuseUngrantedRemoval(context, reference) ?? checkOwned(context, entry)
  if (refused !== null) return refused
  endReservationAsCancelled(context, entry.row, 'pruned', 'Its source lists another entry there.')
  context.taken?.push({ kind: 'own-reservation', id })
  return null
}

/** The parts of a range that lie outside the place stay allocated. */
function release(context: CommandContext, claim: Allocation, place: Span): Refused | null {
  if (checkMayEnd(context, { allocation: claim }, 'pruned') !== null)
    return refuse({ code: 'source-cannot-remove', what: claimText(claim), why: 'holder' })
  const released = releaseClaim(context, claim, 'pruned', claim.details, 0)
  if (!released.ok) return released
  context.taken?.push({ kind: 'own-allocation', id: claim.id })
  leaveRests(context, claim, place)
  return null
}

function leaveRests(context: CommandContext, claim: Allocation, place: Span): Allocation[] {
  const ended = { ...claim, heldUntilMs: null }
  const below = { first: claim.first, last: place.first - 1n }
  const above = { first: place.last + 1n, last: claim.last }
  return [below, above]
    .filter(({ first, last }) => first <= last)
    .flatMap(rest => leavePlaceholder(context, ended, rest) ?? [])
}

/**
 * A hold with promises is left to the allocation of its own device, which takes them over. For the parts of a range
 * that lie outside the place, the hold begins anew.
 */
function endOwnHold(context: CommandContext, held: Allocation, place: Span): null {
  if (promisesIn(context, held).length > 0) return null
  endHold(context, held, 'forced')
  context.taken?.push({ kind: 'own-hold', id: held.id })
  for (const rest of leaveRests(context, held, place)) releaseClaim(context, rest, 'pruned')
  return null
}
