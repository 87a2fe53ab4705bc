// What a caller who depends on grants needs in order to bring an object back: the same as to create it.
import { isFailure } from '../../../lib/index.js'
import { placeOfNetwork } from '../../core/access/places.js'
import type { GrantCheckContext, Touch, Touches } from '../../core/access/touch.js'
import { placeOf, seenAllocation } from '../../core/access/touch-targets.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { invalid, type Refused } from '../../core/decision.js'
import type { Allocation, Network } from '../../core/entities.js'
import type { Change } from '../../core/history/change.js'
import { claimText } from '../../core/history/images.js'
import { oncePerCommand } from '../../core/read-budget.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { networkRange, rangeSize } from '../../space/address/range.js'
import { vlanOf } from '../networks/vlan-links.js'

const HIDDEN_NAT_LINK =
  'is an address that you may not see, so only an admin or manager can restore the link to it'

export function networkTouches(context: GrantCheckContext, network: Network): Touches {
  const size = { family: network.family, count: rangeSize(networkRange(network)) }
  const own: Touch = { places: [placeOfNetwork(network)], what: () => formatCidr(network), size }
  const vlan = vlanOf(context, network.subnet)
  if (vlan === null) return [own]
  const what = (): string => `the VLAN of ${formatCidr(network)}`
  return [own, { places: [{ poolId: vlan.pool.id }], level: 'view', what }]
}

/** A caller who ended the allocation only returns to the state that somebody with more rights had given them. */
export function allocationTouches(context: GrantCheckContext, ended: Allocation): Touches {
  const count = rangeSize(ended)
  // Without a hold, the command's own grant check covers the size.
  const isHeldBlock = count > 1n && ended.heldUntilMs !== null
  const size = { family: ended.family, count }
  const sized: Touch[] = isHeldBlock
    ? [{ places: [placeOf(context, ended)], level: 'allocate', what: () => claimText(ended), size }]
    : []
  const touches = [
    ...sized,
    ...(takesLinkBack(context, ended) ? [] : hiddenNatLink(context, ended)),
  ]
  return touches.length === 0 || wasEndedByCaller(context, 'allocation', ended) ? [] : touches
}

export function reservationTouches(context: GrantCheckContext, ended: Reservation): Touches {
  const refusals = hiddenNatLink(context, ended)
  return refusals.length === 0 || wasEndedByCaller(context, 'reservation', ended) ? [] : refusals
}

/**
 * The undo of a move restores the host's NAT link wherever it leads, as the move took it along. That undo has just
 * released the newer address. Restoring the former address on its own would add a second link.
 */
function takesLinkBack({ rows, revision }: GrantCheckContext, { details }: Allocation): boolean {
  const newer = details?.movedTo ? rows.allocation(details.movedTo.id) : null
  const isJustReleased = newer?.status === 'released' && newer.revision === revision
  return (
    isJustReleased && newer.details?.customFields.nat_inside === details?.customFields.nat_inside
  )
}

function hiddenNatLink(
  context: GrantCheckContext,
  { details }: Allocation | Reservation,
): Refused[] {
  const id = details?.customFields?.nat_inside
  if (typeof id !== 'number' || context.rows.allocation(id) === null) return []
  return isFailure(seenAllocation(context, id)) ? [invalid('nat_inside', id, HIDDEN_NAT_LINK)] : []
}

/** False if the history no longer tells. */
function wasEndedByCaller(
  context: GrantCheckContext,
  entity: 'allocation' | 'reservation',
  { id, revision }: Pick<Allocation, 'id' | 'revision'>,
): boolean {
  const changes = oncePerCommand(context, `endings of ${entity} in ${revision}`, () => {
    const own = context.rows.changesOf(revision).filter(change => change.entity === entity)
    return new Map<number, Change>(own.map(change => [change.entityId, change]))
  })
  const { before, origin } = changes.get(id) ?? {}
  if (!before) return false
  const wasLive = before.status === 'allocated' || before.status === 'active'
  if (wasLive) return origin?.userId === context.rights.userId
  // An ended address gets a later revision when its hold ends, so that change leads back to the one before it.
  const earlier = Number(before.revision)
  return earlier < revision && wasEndedByCaller(context, entity, { id, revision: earlier })
}
