// Checks old values that name an address or a network: gateways, DHCP servers, secondaries and shared segments.
import { isFailure } from '../../../lib/index.js'
import { knownPlaceOf, sees } from '../../core/access/touch.js'
import { placeOf } from '../../core/access/touch-targets.js'
import type { Moment } from '../../core/catalogue/site-changes.js'
import type { Reservation } from '../../core/claims/reservation.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Refused } from '../../core/decision.js'
import { isDhcpLease } from '../../core/dhcp/leases.js'
import type { Allocation } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import { oncePerCommand } from '../../core/read-budget.js'
import { referencesTo } from '../../core/references/lookup.js'
import { serversOfScope } from '../../core/references/servers.js'
import { type Address, parseAddress } from '../../space/address/address-text.js'
import { formatCidr, parseCidr } from '../../space/address/cidr-text.js'
import { networkRange, rangeContains } from '../../space/address/range.js'
import { useOfAddress } from '../../space/networks/address-use.js'
import type { Secondary } from '../dns/entities.js'
import { splitSecondary } from '../dns/zone-terms.js'
import { isNewcomer, type Owner } from './later-owners.js'
import type { Subject } from './subjects.js'
import { type ReferenceCheck, refuseTaken, textsIn } from './taken-value.js'

/** `host` is null for a reservation. */
type AddressOwner = Owner & { readonly host: Allocation | null }

export const addresses: ReferenceCheck = {
  read: stored =>
    ([stored].flat() as readonly (string | Secondary)[]).map(one =>
      typeof one === 'string' ? splitSecondary(one).host : one.address,
    ),
  check: (context, ip, subject, since) => {
    const owner = laterOwnerOf(context, ip, subject, since)
    return owner && refuseTaken('address', ip, owner)
  },
}

export const servers: ReferenceCheck = {
  read: (stored, field) => serversOfScope({ [field]: stored }).map(({ ip }) => ip),
  check: checkServer,
}

export const segments: ReferenceCheck = { read: textsIn, check: checkSegment }

/**
 * A host or network cannot be restored without its settings, so a server that was replaced at the same address must not
 * prevent that. Such a successor is recognized by the DHCP settings that name it now.
 */
function checkServer(
  context: CommandContext,
  ip: string,
  subject: Subject,
  since: Moment,
): Refused | null {
  const owner = laterOwnerOf(context, ip, subject, since)
  if (owner === null) return null
  const { host } = owner
  const isSuccessor =
    subject.isRestored && host !== null && !isDhcpLease(host) && isNamedAsServer(context, host)
  return isSuccessor ? null : refuseTaken('address', ip, owner)
}

function isNamedAsServer(
  context: CommandContext,
  { id, vrfId, family, first }: Allocation,
): boolean {
  return oncePerCommand(context, `server ${id}`, () => {
    for (const { kind } of referencesTo(context, vrfId, { family, value: first }))
      if (kind !== 'record') return true
    return false
  })
}

/** The host or reservation that has been created at the address since that moment. */
export function laterOwnerOf(
  context: CommandContext,
  ip: string,
  subject: Subject,
  since: Moment,
): AddressOwner | null {
  const address = parseAddress(ip)
  if (address === null || isFreed(subject, address)) return null
  const owner = ownerOfAddress(context, subject.vrfId, address)
  return owner !== null && isNewcomer(context, owner, since) ? owner : null
}

function isFreed({ freed }: Subject, { family, value }: Address): boolean {
  if (freed?.family !== family) return false
  return rangeContains(networkRange(freed), { first: value, last: value })
}

function ownerOfAddress(
  context: CommandContext,
  vrfId: number,
  address: Address,
): AddressOwner | null {
  const { occupant } = useOfAddress(context, vrfId, address)
  if (occupant?.kind === 'allocation') return ownerOfHost(context, occupant.allocation)
  if (occupant?.kind !== 'reservation') return null
  // These reservations only keep others away from a device, which may well be the one that the old value names.
  const { isKept, discovered } = occupant.reservation
  return isKept || discovered ? null : ownerOfReservation(context, occupant.reservation)
}

export function ownerOfHost(context: CommandContext, host: Allocation): AddressOwner {
  const { id: entityId, revision, allocatedMs: createdMs, hostname } = host
  const text = hostname === null ? claimText(host) : `${hostname} (${claimText(host)})`
  const name = sees(context, placeOf(context, host)) ? text : null
  return { entity: 'allocation', entityId, revision, createdMs, name, host }
}

function ownerOfReservation(context: CommandContext, reservation: Reservation): AddressOwner {
  const { id: entityId, revision, createdMs, holder } = reservation
  const place = placeOf(context, { ...reservation, ...networkRange(reservation) })
  const name = sees(context, place) ? holder : null
  return { entity: 'reservation', entityId, revision, createdMs, name, host: null }
}

/** The scope would give its addresses to the clients of another network that now has the CIDR. */
function checkSegment(
  context: CommandContext,
  place: string,
  { vrfId }: Subject,
  since: Moment,
): Refused | null {
  const cidr = parseCidr(place)
  const network = isFailure(cidr) ? null : context.space.locate(vrfId, cidr).exact?.network
  if (!network) return null
  const { id: entityId, revision, createdMs } = network
  const name = sees(context, knownPlaceOf(network)) ? formatCidr(network) : null
  const owner: Owner = { entity: 'network', entityId, revision, createdMs, name }
  return isNewcomer(context, owner, since) ? refuseTaken('network', place, owner) : null
}
