// Which changes a webhook of /api/v1 is sent. It is decided from the history record, so that it does not matter what
// has become of the network or address since.
import { isFailure } from '../../../lib/index.js'
import type { Change } from '../../core/history/change.js'
import type { Image } from '../../declarations/image.js'
import { parseAddress } from '../../space/address/address-text.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { type Cidr, networkRange, rangesOverlap } from '../../space/address/range.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import type { ChangeAction } from '../kinds.js'
import type { WebhookFilter } from './entities.js'

/** @returns null if the reservation is no longer stored */
export type ReservationVrf = (reservationId: number) => number | null

/** What a filter calls all actions of this one's kind: `allocation.*` for `allocation.created`. */
export function actionKindOf(action: ChangeAction): string {
  return `${action.slice(0, action.indexOf('.'))}.*`
}

export function asksForAlerts(actions: readonly string[]): boolean {
  return actions.some(action => action.startsWith('alert.'))
}

/** What moves into or out of the VRF or CIDR matches too. What has no VRF or no addresses matches neither. */
export function matchesFilter(
  { actions, vrfId, cidr }: WebhookFilter,
  change: Change,
  reservationVrf: ReservationVrf,
): boolean {
  const { action, before, after } = change
  const isNamed = actions.includes(action) || actions.includes(actionKindOf(action))
  // An empty list stands for all changes to the plan. Alerts are sent only if the list names them.
  const isImplied = actions.length === 0 && change.entity !== 'alert'
  if (!isNamed && !isImplied) return false
  const wanted = cidr === null ? null : parseCidr(cidr)
  if (wanted !== null && isFailure(wanted)) return false
  return [before, after].some(
    image =>
      image !== null &&
      (wanted === null || overlapsCidr(addressesOf(change, image), wanted)) &&
      (vrfId === null || vrfIdOf(change, image, reservationVrf) === vrfId),
  )
}

/** @param addresses a CIDR, an address, or `first-last`; anything else overlaps nothing */
export function overlapsCidr(addresses: string, cidr: Cidr): boolean {
  const wanted = networkRange(cidr)
  if (addresses.includes('/')) {
    const block = parseCidr(addresses)
    if (isFailure(block)) return false
    return block.family === cidr.family && rangesOverlap(networkRange(block), wanted)
  }
  const [first = null, last = first] = addresses.split('-').map(text => parseAddress(text))
  if (first === null || last === null || first.family !== cidr.family) return false
  return rangesOverlap({ first: first.value, last: last.value }, wanted)
}

function addressesOf({ entity }: Change, image: Image): string {
  switch (entity) {
    case 'network':
    case 'reservation':
      return String(image.cidr ?? image.ip)
    case 'allocation':
      return `${image.ip}-${image.end_ip ?? image.ip}`
    case 'range':
      return `${image.first}-${image.last}`
    case 'alert':
      return String(image.subject)
    default:
      return ''
  }
}

function vrfIdOf(change: Change, image: Image, reservationVrf: ReservationVrf): unknown {
  if (change.entity === 'vrf') return change.entityId
  if (change.entity === 'alert') return image.vrf_id ?? DEFAULT_VRF_ID
  // History does not record the VRF of a reservation.
  return change.entity === 'reservation' ? reservationVrf(change.entityId) : image.vrf_id
}
