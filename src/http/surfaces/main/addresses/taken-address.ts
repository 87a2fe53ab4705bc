// A short summary of an "occupant", which is whatever takes up an address or range: an allocation, hold, reservation or
// gateway.

import { Type } from '@sinclair/typebox'
import {
  type AddressRange,
  type Allocation,
  DECLINED,
  formatAddress,
  isDhcpLease,
  isKept,
  type Network,
  type Reservation,
} from '../../../../ledger/index.js'
import {
  isConflict,
  type Occupant,
  type Reads,
  rangeOfOccupant,
} from '../../../../service/index.js'
import {
  idSchema,
  noExtraFields,
  nullableTimestampSchema,
  stringOrNull,
} from '../../../answer/schema-parts.js'
import { timestampOrNull as timeOrNull } from '../../../answer/timestamps.js'
import { formatId } from '../../../request/ids.js'
import { missingSinceOf, sourceNameOf, sourceSchemas } from '../sources/source-fields.js'

export const takenStates = ['used', 'block', 'conflict', 'reserved', 'held', 'gateway'] as const

export const TakenAddress = Type.Object(
  {
    ip: Type.String({ examples: ['10.0.0.10'] }),
    end_ip: Type.String({ nullable: true, description: 'Last address of a range or block.' }),
    state: Type.String({
      enum: [...takenStates],
      description:
        'held: released, but not available yet. conflict: has had several MAC addresses.',
    }),
    hostname: stringOrNull,
    description: stringOrNull,
    allocation: Type.Optional(idSchema('alloc-789')),
    reservation: Type.Optional(idSchema('reservation-12')),
    mac_address: Type.Optional({
      ...stringOrNull,
      description: 'If held: the DHCP client that it is held for.',
    }),
    owner: Type.Optional(stringOrNull),
    tags: Type.Optional(Type.Array(Type.String())),
    dhcp: Type.Optional(Type.Boolean({ description: 'Whether the allocation is a DHCP lease.' })),
    discovered: Type.Optional(
      Type.Boolean({ description: 'Whether it is reserved because it was seen in use.' }),
    ),
    kept: Type.Optional(
      Type.Boolean({
        description:
          'Present if an import keeps it, or it was a gateway: whoever names it gets it.',
      }),
    ),
    former_gateway: Type.Optional(
      Type.Boolean({ description: 'Present if it is kept because it was the gateway.' }),
    ),
    ends_at: nullableTimestampSchema,
    ...sourceSchemas,
  },
  { title: 'TakenAddress', ...noExtraFields },
)

/** Adds the source of an allocation or reservation to `presentTaken`. */
export function presentTakenWithSource(occupant: Occupant, reads: Reads) {
  const taken = presentTaken(occupant)
  if (occupant.kind === 'gateway') return taken
  const entry = occupant.kind === 'reservation' ? occupant.reservation : occupant.allocation
  const source = sourceNameOf(entry, reads)
  if (source === undefined) return taken
  return { ...taken, source, missing_since: missingSinceOf(entry, reads) }
}

export function keptMarks(reservation: Reservation): { kept?: true; former_gateway?: true } {
  return {
    ...(isKept(reservation) && { kept: true }),
    ...(reservation.isFormerGateway && { former_gateway: true }),
  }
}

export function presentTaken(occupant: Occupant) {
  const range = rangeOfOccupant(occupant)
  switch (occupant.kind) {
    case 'gateway':
      return { ...baseFields(occupant.network.family, range), state: 'gateway' }
    case 'reservation': {
      const { id, family, reason, holder, expiresMs, details, discovered } = occupant.reservation
      const fields = {
        reservation: formatId.other('reservation', id),
        description: reason,
        owner: details?.owner ?? holder,
        discovered,
        ...keptMarks(occupant.reservation),
        ends_at: timeOrNull(expiresMs),
      }
      const given = details && {
        hostname: details.hostname,
        description: reason ?? details.description,
        mac_address: details.mac,
        tags: details.tags,
      }
      return { ...baseFields(family, range), state: 'reserved', ...fields, ...given }
    }
    case 'hold': {
      const { family, heldUntilMs } = occupant.allocation
      const mac = clientOfHold(occupant.allocation)
      const fields = { ends_at: timeOrNull(heldUntilMs), ...(mac && { mac_address: mac }) }
      return { ...baseFields(family, range), state: 'held', ...fields }
    }
    case 'allocation':
      return presentAllocation(occupant.allocation)
  }
}

/** The MAC of the DHCP client that was told that it may use the address. */
function clientOfHold({ details }: Allocation): string | null | undefined {
  if (details?.releaseReason === DECLINED) return null
  return isDhcpLease({ details }) ? details?.mac : details?.promises?.[0]?.mac
}

function baseFields(family: Network['family'], { first, last }: AddressRange) {
  return {
    ip: formatAddress(family, first),
    end_ip: first === last ? null : formatAddress(family, last),
    hostname: null,
    description: null,
    ends_at: null,
  }
}

/** Without spreads, for speed: an answer may have thousands of these. */
function presentAllocation(allocation: Allocation) {
  const { family, first, last } = allocation
  return {
    ip: formatAddress(family, first),
    end_ip: first === last ? null : formatAddress(family, last),
    state: isConflict(allocation) ? 'conflict' : first === last ? 'used' : 'block',
    hostname: allocation.hostname,
    description: allocation.description,
    allocation: formatId.allocation(allocation.id),
    mac_address: allocation.details?.mac ?? null,
    owner: allocation.owner,
    tags: allocation.tags,
    dhcp: isDhcpLease(allocation),
    ends_at: timeOrNull(allocation.expiresMs),
  }
}
