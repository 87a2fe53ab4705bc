// Renders addresses for `/api`. An "occupant" is whatever takes up an address or range: an allocation, a hold (the
// waiting period after a release), a reservation or a gateway.

import {
  type AddressRange,
  type Allocation,
  formatAddress,
  gatewayOf,
  type Network,
  type Reservation,
} from '../../../../ledger/index.js'
import {
  isConflict,
  type Occupant,
  type Reads,
  rangeOfOccupant,
} from '../../../../service/index.js'
import { timestamp, timestampOrNull } from '../../../answer/timestamps.js'
import { textFieldsOf } from '../../../commands/address-facts.js'
import type { Status } from './ips-schemas.js'

/** `revisionTimeMs` knows a revision's time as long as it is still in history. */
type Lookups = Pick<Reads, 'revisionTimeMs' | 'network' | 'plan'>

/** Defaults for fields that a presenter does not set. */
const defaults = {
  id: null as number | null,
  ip_address: '',
  subnet_id: 0 as number | null,
  status: 'available' as Status,
  mac_address: null as string | null,
  hostname: null as string | null,
  ...textFieldsOf(null),
  assigned_to: null as string | null,
  description: null as string | null,
  allocated_at: null as string | null,
  allocated_by: null as number | null,
  tags: [] as readonly string[],
  custom_fields: {},
}

export function presentFree(network: Network, address: bigint) {
  const createdAt = timestamp(network.createdMs)
  return {
    ...defaults,
    ip_address: formatAddress(network.family, address),
    subnet_id: network.id,
    status: 'available' as Status,
    created_at: createdAt,
    updated_at: createdAt,
  }
}

/** Renders an occupant as a single entry, even if it covers a range. */
export function presentOccupant(reads: Lookups, occupant: Occupant) {
  switch (occupant.kind) {
    case 'allocation': {
      const { family, first, last } = occupant.allocation
      const entry = presentAllocation(reads, occupant.allocation, first)
      return first === last ? entry : { ...entry, end_ip_address: formatAddress(family, last) }
    }
    case 'hold': {
      const { family, first, last } = occupant.allocation
      const entry = presentHold(occupant.allocation, first)
      return first === last ? entry : { ...entry, end_ip_address: formatAddress(family, last) }
    }
    case 'reservation':
      return presentReservedRange(reads, occupant.reservation, rangeOfOccupant(occupant))
    case 'gateway':
      return presentGateway(occupant.network, occupant.address)
  }
}

/** Renders a single address within an occupant's range. */
export function presentTaken(reads: Lookups, occupant: Occupant, address: bigint) {
  if (occupant.kind === 'allocation') return presentAllocation(reads, occupant.allocation, address)
  if (occupant.kind === 'hold') return presentHold(occupant.allocation, address)
  if (occupant.kind === 'reservation') {
    return presentReservation(reads, occupant.reservation, address)
  }
  return presentOccupant(reads, occupant)
}

export function statusOf(occupant: Occupant): Exclude<Status, 'available'> {
  switch (occupant.kind) {
    case 'hold':
    case 'reservation':
      return 'reserved'
    case 'gateway':
      return 'allocated'
    case 'allocation':
      return isConflict(occupant.allocation) ? 'conflict' : 'allocated'
  }
}

/** The revision used as the occupant's ETag. */
export function revisionOf(occupant: Occupant): number {
  if (occupant.kind === 'gateway') return occupant.network.revision
  return occupant.kind === 'reservation'
    ? occupant.reservation.revision
    : occupant.allocation.revision
}

function presentAllocation(reads: Lookups, allocation: Allocation, address: bigint) {
  const { details, expiresMs, allocatedMs, revision } = allocation
  const formerMacs = details?.formerMacs ?? []
  const network = reads.network(allocation.networkId)
  const isGateway = allocation.kind === 'address' && network && gatewayOf(network) === address
  return {
    id: allocation.id,
    ip_address: formatAddress(allocation.family, address),
    subnet_id: subnetIdOf(reads, allocation),
    status: statusOf({ kind: 'allocation', allocation }) as Status,
    mac_address: details?.mac ?? null,
    hostname: allocation.hostname,
    ...textFieldsOf(details),
    assigned_to: allocation.owner,
    description: allocation.description,
    allocated_at: timestampOrNull(allocatedMs),
    allocated_by: details?.allocatedBy ?? null,
    tags: allocation.tags,
    custom_fields: details?.customFields ?? {},
    created_at: timestamp(allocatedMs),
    updated_at: timestamp(reads.revisionTimeMs(revision) ?? allocatedMs),
    ...(formerMacs.length === 0 ? {} : { former_mac_addresses: formerMacs }),
    ...(expiresMs === null ? {} : { expires_at: timestamp(expiresMs) }),
    ...(isGateway ? { is_gateway: true } : {}),
  }
}

/** The hidden network of the addresses outside every network is no subnet. */
function subnetIdOf({ plan }: Lookups, { networkId }: Allocation): number | null {
  return plan.isOutside(networkId) ? null : networkId
}

/** An address that has been released but is still in its hold period. */
function presentHold(allocation: Allocation, address: bigint) {
  const { family, networkId, allocatedMs, releasedMs, heldUntilMs } = allocation
  return {
    ...defaults,
    ip_address: formatAddress(family, address),
    subnet_id: networkId,
    status: 'reserved' as Status,
    created_at: timestamp(allocatedMs),
    updated_at: timestamp(releasedMs ?? allocatedMs),
    ...(heldUntilMs === null ? {} : { reserved_until: timestamp(heldUntilMs) }),
  }
}

function presentReservedRange(
  reads: Lookups,
  reservation: Reservation,
  { first, last }: AddressRange,
) {
  const entry = presentReservation(reads, reservation, first)
  if (first === last) return entry
  return { ...entry, end_ip_address: formatAddress(reservation.family, last) }
}

/** @param address an address within the reservation */
export function presentReservation(reads: Lookups, reservation: Reservation, address: bigint) {
  const { family, networkId, holder, createdMs, expiresMs, revision } = reservation
  return {
    ...defaults,
    ip_address: formatAddress(family, address),
    subnet_id: networkId,
    status: 'reserved' as Status,
    ...reservationFields(reservation),
    created_at: timestamp(createdMs),
    updated_at: timestamp(reads.revisionTimeMs(revision) ?? createdMs),
    reserved_by: holder,
    ...(expiresMs === null ? {} : { reserved_until: timestamp(expiresMs) }),
  }
}

/** What the reservation keeps for its allocation. */
export function reservationFields({ reason, details }: Reservation) {
  return {
    mac_address: details?.mac ?? null,
    hostname: details?.hostname ?? null,
    assigned_to: details?.owner ?? null,
    description: reason ?? details?.description ?? null,
    tags: details?.tags ?? [],
    custom_fields: details?.customFields ?? {},
  }
}

function presentGateway(network: Network, address: bigint) {
  const { family, id, createdMs, updatedMs } = network
  return {
    ...defaults,
    ip_address: formatAddress(family, address),
    subnet_id: id,
    status: 'allocated' as Status,
    created_at: timestamp(createdMs),
    updated_at: timestamp(updatedMs),
    is_gateway: true,
  }
}

/** A released address shows as available, or as reserved during its hold period. */
export function presentReleased(reads: Lookups, allocation: Allocation) {
  const { family, first, allocatedMs, releasedMs, heldUntilMs } = allocation
  if (heldUntilMs !== null) return presentHold(allocation, first)
  return presentFreed(
    formatAddress(family, first),
    subnetIdOf(reads, allocation),
    allocatedMs,
    releasedMs,
  )
}

export function presentUnreserved({ family, first, networkId, createdMs, endedMs }: Reservation) {
  return presentFreed(formatAddress(family, first), networkId, createdMs, endedMs)
}

function presentFreed(
  ip: string,
  subnetId: number | null,
  createdMs: number,
  endedMs: number | null,
) {
  return {
    ...defaults,
    ip_address: ip,
    subnet_id: subnetId,
    status: 'available' as Status,
    created_at: timestamp(createdMs),
    updated_at: timestamp(endedMs ?? createdMs),
  }
}

export type AddressEntry = ReturnType<typeof presentOccupant> | ReturnType<typeof presentFree>
