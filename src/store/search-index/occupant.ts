// The indexed form of an occupant: an allocation, hold, reservation or gateway.
import {
  type Allocation,
  type CustomFields,
  type Family,
  holdersOf,
  isSingleAddress,
  lastAddress,
  type Network,
  type Reservation,
} from '../../ledger/index.js'
import { foldCase, searchableValues } from '../../lib/index.js'
import { otherMacLine } from './full-text.js'
import type { ListingState } from './listing-queries.js'
import { CODE_ADDRESS, CODE_GATEWAY, CODE_RESERVATION, CODE_RUN } from './row-keys.js'

export const KIND_ALLOCATION = 0
export const KIND_RESERVATION = 1
export const KIND_GATEWAY = 2
export const STATUS_ALLOCATED = 0
export const STATUS_RESERVED = 1

/**
 * The default VRF. Only its occupants are in the table `occupants`; other VRFs have text search
 * (other-vrf-index.ts) and the listing.
 */
export const DEFAULT_VRF = 1

/** Network id for a reservation outside any network. 0 already means all networks (search-index-database.ts). */
const NO_NETWORK = -1

export type IndexedOccupant = {
  readonly kind: number
  /** The allocation or reservation id; for a gateway, the network id. */
  readonly ref: number
  readonly vrfId: number
  readonly family: Family
  readonly first: bigint
  readonly last: bigint
  /** Orders occupants that start at the same address: a block's prefix length, or a CODE_ constant (row-keys.ts). */
  readonly code: number
  readonly networkId: number
  readonly status: number
  /** Lower case. */
  readonly hostname: string | null
  /** All other searchable text, in lower case. */
  readonly description: string
  /** Twelve hexadecimal digits. */
  readonly mac: string | null
  /** When it was allocated or created. */
  readonly takenMs: number
  /** Log index of its last change. */
  readonly revision: number
  /** Id of the user who allocated it. */
  readonly takenBy: number | null
  readonly tags: readonly string[]
  /** True for a live address or range (`run`). It counts as a host only if it is in a region (a 10.X.Y.0/24). */
  readonly isHost: boolean
  /** Lower case. */
  readonly deviceType: string | null
  /** Lower case. */
  readonly owner: string | null
  readonly state: ListingState | 'gateway'
  /** Lower case. A reservation without an owner has its holder. */
  readonly listedOwner: string | null
  /** When its lease, hold or reservation ends. */
  readonly expiresMs: number | null
  readonly customFields: CustomFields
}

const NOT_A_HOST = { isHost: false, deviceType: null, owner: null }

export function allocationOccupant(allocation: Allocation): IndexedOccupant {
  const { id, networkId, vrfId, family, first, last } = allocation
  const { hostname, description, owner, tags } = allocation
  const { deviceType = null, location = null, mac = null, customFields } = allocation.details ?? {}
  return {
    kind: KIND_ALLOCATION,
    ref: id,
    vrfId,
    family,
    first,
    last,
    networkId,
    tags,
    code: orderCode(allocation),
    status: allocation.status === 'allocated' ? STATUS_ALLOCATED : STATUS_RESERVED,
    hostname: hostname === null ? null : foldCase(hostname),
    description: searchText(
      { assigned_to: owner, device_type: deviceType, location },
      description ?? '',
      ...searchableValues(customFields),
      ...holdersOf(allocation),
      ...(allocation.details?.otherMacs?.map(otherMacLine) ?? []),
    ),
    mac: mac?.replaceAll(':', '') ?? null,
    takenMs: allocation.allocatedMs,
    revision: allocation.revision,
    takenBy: allocation.details?.allocatedBy ?? null,
    isHost: allocation.status === 'allocated' && allocation.kind !== 'block',
    deviceType: deviceType === null ? null : foldCase(deviceType),
    owner: owner === null ? null : foldCase(owner),
    state: stateOf(allocation),
    listedOwner: owner === null ? null : foldCase(owner),
    expiresMs: allocation.status === 'allocated' ? allocation.expiresMs : allocation.heldUntilMs,
    customFields: customFields ?? {},
  }
}

export function reservationOccupant(reservation: Reservation): IndexedOccupant {
  const { id, vrfId, family, first, prefixLength, networkId } = reservation
  const { reason, holder, createdMs, details } = reservation
  const { hostname = null, mac = null, owner = null, description = null } = details ?? {}
  const values = searchableValues(details?.customFields)
  return {
    kind: KIND_RESERVATION,
    ref: id,
    vrfId,
    family,
    first,
    last: lastAddress(reservation),
    networkId: networkId ?? NO_NETWORK,
    code: isSingleAddress(reservation) || family === 6 ? CODE_RESERVATION : prefixLength,
    status: STATUS_RESERVED,
    hostname: hostname === null ? null : foldCase(hostname),
    description: searchText({ assigned_to: owner }, reason, holder, description, ...values),
    mac: mac?.replaceAll(':', '') ?? null,
    takenMs: createdMs,
    revision: reservation.revision,
    takenBy: null,
    tags: details?.tags ?? [],
    state: 'reserved',
    listedOwner: foldCase(owner ?? holder),
    expiresMs: reservation.expiresMs,
    customFields: details?.customFields ?? {},
    ...NOT_A_HOST,
  }
}

/** A gateway inherits its network's description, location and tags. */
export function gatewayOccupant(network: Network, address: bigint): IndexedOccupant {
  const { id, vrfId, family, description, subnet, tags } = network
  return {
    kind: KIND_GATEWAY,
    ref: id,
    vrfId,
    family,
    first: address,
    last: address,
    networkId: id,
    tags,
    code: CODE_GATEWAY,
    status: STATUS_ALLOCATED,
    hostname: null,
    description: searchText({ location: subnet?.location ?? null }, description),
    mac: null,
    takenMs: network.createdMs,
    revision: network.revision,
    takenBy: null,
    state: 'gateway',
    listedOwner: null,
    expiresMs: null,
    customFields: {},
    ...NOT_A_HOST,
  }
}

/** The first lines of `IndexedOccupant.description`. Each field has its own line, so that lists can sort by it. */
export const sortableTextFields = ['assigned_to', 'device_type', 'location'] as const
type TextFields = { readonly [Line in (typeof sortableTextFields)[number]]?: string | null }

/** One line per field and text. `foldCase` lowercases them and normalizes their Unicode form. */
function searchText(fields: TextFields, ...texts: readonly (string | null)[]): string {
  const lines = sortableTextFields.map(line => fields[line] ?? '')
  return foldCase([...lines, ...texts.filter(text => text !== null)].join('\n'))
}

function stateOf({ status, details, first, last }: Allocation): ListingState {
  if (status !== 'allocated') return 'held'
  if (details !== null && details.formerMacs.length > 0) return 'conflict'
  if (details?.dhcp) return 'lease'
  return first === last ? 'used' : 'block'
}

function orderCode({ kind, prefixLength }: Allocation): number {
  if (kind === 'block') return prefixLength ?? CODE_RUN
  return kind === 'run' ? CODE_RUN : CODE_ADDRESS
}
