// A sighting has no history, but the reservation that it makes has. These are its sentences, and those of a kept address.
import type { Change } from '../../ledger/index.js'

/** @returns null if the action's own sentence fits */
export function sightingDetails({ action, before, after }: Change): string | null {
  const image = after ?? before
  if (image?.kept && action === 'reservation.created')
    return `Kept ${image.ip} from automatic choice. ${image.reason}`
  if (!image?.discovered) return null
  const { ip, reason } = image
  switch (action) {
    case 'reservation.created':
      return `Reserved ${ip} for an unknown device. ${reason}`
    case 'reservation.converted':
      return `Allocated ${ip}, where an unknown device was seen`
    case 'reservation.cancelled':
      return `Cancelled the reservation of ${ip} for an unknown device`
    default:
      return null
  }
}
