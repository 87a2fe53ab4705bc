// The addresses that the running command has freed. Their devices cannot have been reconfigured yet, so a later step of
// the same command must not choose them. It follows the command's changes, so no rule can forget to update it.

import { isFailure } from '../../../lib/index.js'
import type { Image } from '../../declarations/image.js'
import { parseAddress } from '../../space/address/address-text.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { type AddressRange, networkRange, rangeContains } from '../../space/address/range.js'
import { firstTakenIn, freeParts } from '../../space/free-space/free-intervals.js'
import { FreeSpace } from '../../space/free-space/free-space.js'
import type { UndoList } from '../../space/undo-list.js'
import type { CommandContext } from '../command-context.js'
import type { Change } from '../history/change.js'
import type { VrfFamily } from '../references/referenced-addresses.js'

type Place = AddressRange & VrfFamily

export class FreedAddresses {
  /** The freed addresses of each VRF and family count as taken in its space. */
  readonly #spaces = new Map<string, FreeSpace>()

  constructor(private readonly undo: UndoList) {}

  /** The lowest run of freed addresses in the range. */
  firstIn(where: VrfFamily, range: AddressRange): AddressRange | null {
    const space = this.#spaces.get(keyOf(where))
    return space === undefined ? null : firstTakenIn(space, range)
  }

  add(place: Place): void {
    const space =
      this.#spaces.get(keyOf(place)) ??
      new FreeSpace(networkRange({ family: place.family, first: 0n, prefixLength: 0 }))
    this.#spaces.set(keyOf(place), space)
    for (const { part } of freeParts(space, place)) {
      space.take(part.first, part.last)
      this.undo.push(() => space.release(part.first, part.last))
    }
  }

  /** A freed run or block that becomes a range or a network is meant to supply addresses. */
  reopen(place: Place): void {
    const space = this.#spaces.get(keyOf(place))
    const freed = this.firstIn(place, place)
    if (space === undefined || freed === null || !rangeContains(freed, place)) return
    space.release(place.first, place.last)
    this.undo.push(() => space.take(place.first, place.last))
  }
}

export function noteFreedAddresses(context: CommandContext, change: Change): void {
  const { action, entity, before, after } = change
  if (action === 'network.created' || action === 'range.created') {
    const place = context.freed && after && placeOf(after)
    if (place) context.freed?.reopen(place)
    return
  }
  const isOccupant = entity === 'allocation' || entity === 'reservation'
  if (!isOccupant || before === null || !isOccupying(before) || isOccupying(after)) return
  const place = entity === 'allocation' ? placeOf(before) : reservedPlaceOf(context, change)
  if (place === null) return
  context.freed ??= new FreedAddresses(context.state.undo)
  context.freed.add(place)
}

/** A converted reservation has passed its addresses on. */
function isOccupying(image: Image | null): boolean {
  if (image === null) return false
  const { status, held_until: heldUntil } = image
  return status === 'allocated' || status === 'active' || status === 'converted' || !!heldUntil
}

/** @param image that of an allocation, a range or a network */
function placeOf(image: Image): Place | null {
  const vrfId = Number(image.vrf_id)
  if (typeof image.cidr === 'string') {
    const cidr = parseCidr(image.cidr)
    return isFailure(cidr) ? null : { vrfId, family: cidr.family, ...networkRange(cidr) }
  }
  const first = parseAddress(String(image.ip ?? image.first))
  const end = image.end_ip ?? image.last
  const last = typeof end === 'string' ? (parseAddress(end) ?? first) : first
  return first && last && { vrfId, family: first.family, first: first.value, last: last.value }
}

/** The image of a reservation has no VRF. */
function reservedPlaceOf({ rows }: CommandContext, { entityId }: Change): Place | null {
  const reservation = rows.reservation(entityId)
  return reservation && { ...reservation, ...networkRange(reservation) }
}

function keyOf({ vrfId, family }: VrfFamily): string {
  return `${vrfId} ${family}`
}
