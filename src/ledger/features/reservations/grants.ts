// What the commands for reservations touch.

import { placeOfContent } from '../../core/access/places.js'
import {
  type GrantCheckContext,
  sees,
  spanOf,
  type Touch,
  type Touches,
} from '../../core/access/touch.js'
import {
  atAddress,
  type Located,
  natReference,
  ONE,
  sized,
} from '../../core/access/touch-addresses.js'
import {
  inNetwork,
  placeOf,
  seenNetwork,
  seenSite,
  using,
} from '../../core/access/touch-targets.js'
import { isUnheld } from '../../core/claims/address-holders.js'
import { reservationNamedBy } from '../../core/claims/choose-addresses.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import type { Command } from '../../core/commands.js'
import { refuse } from '../../core/decision.js'
import type { CustomFieldChanges } from '../../declarations/image.js'
import { rangeSize } from '../../space/address/range.js'
import { DEFAULT_VRF_NAME } from '../../space/networks/vrf-table.js'
import type { ReserveStep } from '../imports/steps.js'

export function ofNewReservation(
  context: GrantCheckContext,
  command: Command<`reservation.${'create' | 'add' | 'place'}`> | ReserveStep,
): Touches {
  const reference = natReference(context, command.details?.customFields)
  const holder = 'holder' in command ? command.holder : undefined
  const holderId =
    holder === undefined ? undefined : (context.identities.userNamed(holder)?.id ?? null)
  const forOther = holderId === undefined ? {} : { holderId, creators: () => [holderId] }
  const forHolder = 'keptBy' in command ? { holderId: null } : forOther
  const reserving = (touch: Touch) => [{ adds: ONE, ...touch, ...forHolder }, ...reference]
  if ('networkId' in command)
    return using(seenNetwork(context, command.networkId), node => reserving(inNetwork(node)))
  if ('ip' in command)
    return using(atAddress(context, command.vrf, command.ip, false), ({ touch }) =>
      reserving(touch),
    )
  return using(seenSite(context, command.vrf, command.cidr), ({ vrfId, cidr }) => {
    const { exact, parent } = context.space.locate(vrfId, cidr)
    const span = spanOf(cidr)
    const places = [placeOfContent((exact ?? parent)?.network ?? null, vrfId, span)]
    return reserving({ places, what: () => command.cidr, ...sized(cidr.family, rangeSize(span)) })
  })
}

/** @param adds what the caller gains if it is nobody's, and so has counted for nobody */
export function ofReservation(
  context: GrantCheckContext,
  command: { readonly id: number; readonly set?: { readonly customFields?: CustomFieldChanges } },
  adds = () => 0n,
): Touches {
  const { id, set } = command
  const found = context.rows.reservation(id)
  const place = found && placeOf(context, { ...found, ...spanOf(found) })
  if (found === null || place === null || !sees(context, place))
    return refuse({ code: 'reservation-not-found', id })
  return [
    {
      places: [place],
      what: () => reservationText(found),
      creators: () => holdersOf(found),
      ...(isUnheld(found) && { adds }),
    },
    ...natReference(context, set?.customFields, found.details?.customFields),
  ]
}

/** No grant makes a region. */
export function ofConversion(
  context: GrantCheckContext,
  { id, to }: Command<'reservation.convert'>,
): Touches {
  if ('host' in to) return ofReservation(context, { id, set: to.host.facts }, ONE)
  return refuse({ code: 'not-permitted', permission: 'allocate', userId: context.rights.userId })
}

export function ofReservedAddress(
  context: GrantCheckContext,
  command: Command<'reservation.drop'>,
): Touches {
  const { networkId, ip } = command
  const dropping = ({ node, touch }: Located) => {
    const found = () => node && reservationNamedBy(context, node, { ip })
    return [{ ...touch, what: () => ip, creators: () => holdersOf(found()) }]
  }
  return networkId === null
    ? using(atAddress(context, DEFAULT_VRF_NAME, ip, false), dropping)
    : using(seenNetwork(context, networkId), node => dropping({ node, touch: inNetwork(node) }))
}

function holdersOf(reservation: Reservation | null): readonly (number | null)[] {
  return reservation === null || isUnheld(reservation) ? [] : [reservation.holderId]
}
