// What a reservation keeps for the allocation that it will become.
import { isFailure } from '../../../lib/index.js'
import type { CreateAllocationCommand } from '../../features/allocations/commands.js'
import type { ReservationChanges } from '../../features/reservations/commands.js'
import { isSingleAddress } from '../../space/address/range.js'
import { changeTags, withFormerLabels } from '../catalogue/tags.js'
import type { CommandContext } from '../command-context.js'
import type { Refused } from '../decision.js'
import { servingNode } from '../dhcp/served.js'
import { changesNothing } from '../no-change.js'
import { readFacts } from './allocation-details.js'
import type { Reservation, ReservationDetails } from './reservation.js'
import { reservationText } from './reservation-text.js'

export const NO_RESERVATION_DETAILS: ReservationDetails = {
  hostname: null,
  mac: null,
  owner: null,
  description: null,
  tags: [],
  customFields: {},
}

type Described = Pick<CreateAllocationCommand, 'hostname' | 'description' | 'tags' | 'facts'>

/** Checks them as an allocation's. Empty details are null, both in `old` and in the result. */
export function changeReservationDetails(
  context: CommandContext,
  old: ReservationDetails | null,
  set: ReservationChanges = {},
): { readonly details: ReservationDetails | null } | Refused {
  const before = old ?? NO_RESERVATION_DETAILS
  const { hostname = before.hostname, description = before.description, tags, ...others } = set
  const tagList = changeTags(context, before.tags, tags)
  if (isFailure(tagList)) return tagList
  const parsed = readFacts(context, others, old?.customFields ?? null)
  if (isFailure(parsed)) return parsed
  const {
    mac = before.mac,
    owner = before.owner,
    customFields = before.customFields,
  } = parsed.facts
  const details = { hostname, mac, owner, description, tags: tagList.tags, customFields }
  return {
    details: changesNothing({ version: 10 }, NO_RESERVATION_DETAILS, details) ? null : details,
  }
}

/** In Kea and Windows a reservation with a MAC is what DHCP serves. Here that is an allocation. */
export function warnIfNotServed(context: CommandContext, reservation: Reservation): void {
  const { networkId, details, discovered } = reservation
  if (!details?.mac || discovered || networkId === null || !isSingleAddress(reservation)) return
  if (servingNode(context.space.node(networkId)) === null) return
  context.warn({
    code: 'reservation-not-served',
    ip: reservationText(reservation),
    mac: details.mac,
  })
}

/** Fills in what the request leaves open. */
export function withReservedDetails<Request extends Described>(
  context: CommandContext,
  request: Request,
  details: ReservationDetails | null,
): Request {
  if (details === null) return request
  const { facts = {} } = request
  const customFields = { ...details.customFields, ...facts.customFields }
  return {
    ...request,
    hostname: request.hostname ?? details.hostname,
    description: request.description ?? details.description,
    tags:
      request.tags.length > 0
        ? withFormerLabels(context, details.tags, request.tags)
        : details.tags,
    facts: {
      ...facts,
      mac: facts.mac ?? details.mac,
      owner: facts.owner ?? details.owner,
      ...(Object.keys(customFields).length === 0 ? {} : { customFields }),
    },
  }
}
