// Converts a reservation into a region (a 10.X.Y.0/24 network), or into a host in the network that contains its
// address.

import { assert, isFailure } from '../../../lib/index.js'
import { readTags } from '../../core/catalogue/tags.js'
import { checkRevision } from '../../core/checks.js'
import { checkNoEnclosingReservation, isOpenToCaller } from '../../core/claims/address-holders.js'
import { claimChosenAddresses } from '../../core/claims/allocation-creation.js'
import { newDetails, readFacts, withNaming } from '../../core/claims/allocation-details.js'
import { checkMayAllocate } from '../../core/claims/region-checks.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { withReservedDetails } from '../../core/claims/reservation-details.js'
import { endReservation, freeReserved } from '../../core/claims/reservation-life.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import { checkArrivingHost } from '../../core/dhcp/host-guards.js'
import { checkNoLostLease } from '../../core/dhcp/unsure-ranges.js'
import { decidePublication } from '../../core/dns/published-names.js'
import type { Allocation } from '../../core/entities.js'
import { formatAddress } from '../../space/address/address-text.js'
import { isSingleAddress } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { isRegionCidr } from '../../space/networks/region-cidr.js'
import { regionOf } from '../../space/networks/region-table.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { checkNamesFree, readHostname } from '../regions/hosts.js'
import { makeRegion, planRegion } from '../regions/regions.js'

type ConversionTarget = Command<'reservation.convert'>['to']
type RegionFacts = Extract<ConversionTarget, { readonly region: unknown }>['region']
type HostFacts = Extract<ConversionTarget, { readonly host: unknown }>['host']

/** Only the holder may convert a reservation, unless it was discovered. Everyone else, including admins, gets "not found". */
export function convertReservation(
  context: CommandContext,
  { id, ifRevision, to }: Command<'reservation.convert'>,
): Decision {
  const reservation = context.rows.reservation(id)
  if (reservation === null || !isOpenToCaller(context, reservation)) {
    return refuse({ code: 'reservation-not-found', id })
  }
  const { status } = reservation
  if (status !== 'active') return refuse({ code: 'reservation-ended', id, status })
  const refused = checkRevision(ifRevision, reservation.revision) ?? checkKind(reservation, to)
  if (refused !== null) return refused
  return 'region' in to
    ? toRegion(context, reservation, to.region)
    : toHost(context, reservation, withReservedDetails(context, to.host, reservation.details))
}

/** Only a 10.X.Y.0/24 can become a region, and only a single address can become a host. */
function checkKind(reservation: Reservation, to: ConversionTarget): Refused | null {
  const isRegion = reservation.vrfId === DEFAULT_VRF_ID && isRegionCidr(reservation)
  const isHost = isSingleAddress(reservation)
  if ('region' in to ? isRegion : isHost) return null
  if (isHost) return invalid('hostname', '', 'must be given for the reservation of an address')
  if (isRegion) return invalid('region_name', '', 'must be given for the reservation of a region')
  const reserved = reservationText(reservation)
  if ('host' in to) return invalid('hostname', to.host.hostname, `is not for ${reserved}`)
  return invalid('region_name', to.region.name, `is not for ${reserved}, which is no 10.X.Y.0/24`)
}

/** Addresses that the holder reserved inside the CIDR move to the region's network. */
function toRegion(context: CommandContext, source: Reservation, facts: RegionFacts): Decision {
  const description = facts.description ?? defaultDescription(source)
  const plan = planRegion(context, source, { ...facts, description }, source)
  if (isFailure(plan)) return plan
  freeReserved(context, source)
  const network = makeRegion(context, plan)
  const end = { status: 'converted', madeNetworkId: network.id } as const
  const reservation = endReservation(context, source, end, 'converted')
  return answer({ type: 'conversion', reservation, network, allocation: null })
}

function toHost(context: CommandContext, source: Reservation, facts: HostFacts): Decision {
  const node = findHostNetwork(context, source)
  if (isFailure(node)) return node
  const tagList = readTags(facts.tags)
  if (isFailure(tagList)) return tagList
  const parsed = readFacts(context, facts.facts)
  if (isFailure(parsed)) return parsed
  const hostname = readHostname(facts.hostname)
  if (typeof hostname !== 'string') return hostname
  const { vrfId, family, first } = source
  const place = { first, last: first, kind: 'address', prefixLength: null } as const
  const region = regionOf(node)
  const named = { hostname, details: newDetails(context, parsed.facts) }
  const publication =
    checkMayAllocate(node) ??
    checkNoLostLease(context, node, place) ??
    checkArrivingHost(context, node, { ...place, ...named }) ??
    decidePublication(context, { ...place, ...named, vrfId, family, status: 'allocated' })
  if (isFailure(publication)) return publication
  const refused = region === null ? null : checkNamesFree(context, region, [hostname], null)
  if (refused !== null) return refused
  freeReserved(context, source)
  const allocation: Allocation = claimChosenAddresses(context, node, place, {
    ...withNaming(named, publication),
    description: facts.description ?? defaultDescription(source),
    owner: parsed.facts.owner ?? callerName(context),
    tags: tagList.tags,
    ttlMs: null,
  })
  const end = { status: 'converted', allocationId: allocation.id } as const
  const reservation = endReservation(context, source, end, 'converted')
  return answer({ type: 'conversion', reservation, network: null, allocation })
}

/**
 * Finds the host's network. Refuses if the address lies inside a reserved CIDR; that is checked first, since converting
 * that CIDR would create the missing network.
 */
function findHostNetwork(context: CommandContext, reservation: Reservation): NetworkNode | Refused {
  const { networkId, family, first } = reservation
  const refused = checkNoEnclosingReservation(context, reservation)
  if (refused !== null) return refused
  if (networkId === null) {
    return refuse({ code: 'address-in-no-network', ip: formatAddress(family, first) })
  }
  const node = context.space.node(networkId)
  assert(node !== null, `active reservation ${reservation.id} lies in no network`)
  return node
}

function defaultDescription({ reason }: Reservation): string | null {
  return reason === null || reason === '' ? null : `Converted from reservation: ${reason}`
}

function callerName({ origin }: CommandContext): string | null {
  return origin.userId === undefined ? null : origin.actor
}
