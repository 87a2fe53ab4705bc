// A short summary of an "occupant", which is whatever takes up an address or range: an allocation, hold, reservation or
// gateway.

import { Type } from '@sinclair/typebox'
import { formatAddress, isDhcpLease, type Network } from '../../../ledger/index.js'
import { isConflict, type Occupant, rangeOfOccupant } from '../../../service/index.js'
import {
  idSchema,
  noExtraFields,
  nullableTimestampSchema,
  stringOrNull,
} from '../../answer/schema-parts.js'
import { timestampOrNull as timeOrNull } from '../../answer/timestamps.js'
import { formatId } from '../../request/ids.js'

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
    mac_address: Type.Optional(stringOrNull),
    owner: Type.Optional(stringOrNull),
    tags: Type.Optional(Type.Array(Type.String())),
    dhcp: Type.Optional(Type.Boolean({ description: 'Whether the allocation is a DHCP lease.' })),
    discovered: Type.Optional(
      Type.Boolean({ description: 'Whether it is reserved because it was seen in use.' }),
    ),
    ends_at: nullableTimestampSchema,
  },
  { title: 'TakenAddress', ...noExtraFields },
)

export function presentTaken(occupant: Occupant) {
  const { first, last } = rangeOfOccupant(occupant)
  const defaults = { hostname: null, description: null, ends_at: null }
  const baseFields = (family: Network['family']) => ({
    ...defaults,
    ip: formatAddress(family, first),
    end_ip: first === last ? null : formatAddress(family, last),
  })
  switch (occupant.kind) {
    case 'gateway':
      return { ...baseFields(occupant.network.family), state: 'gateway' }
    case 'reservation': {
      const { id, family, reason, holder, expiresMs, details, discovered } = occupant.reservation
      const fields = {
        reservation: formatId.other('reservation', id),
        description: reason,
        owner: details?.owner ?? holder,
        discovered,
        ends_at: timeOrNull(expiresMs),
      }
      const given = details && {
        hostname: details.hostname,
        description: reason ?? details.description,
        mac_address: details.mac,
        tags: details.tags,
      }
      return { ...baseFields(family), state: 'reserved', ...fields, ...given }
    }
    case 'hold': {
      const { family, heldUntilMs } = occupant.allocation
      return { ...baseFields(family), state: 'held', ends_at: timeOrNull(heldUntilMs) }
    }
    case 'allocation': {
      const { id, family, hostname, description, owner, tags, details, expiresMs } =
        occupant.allocation
      return {
        ...baseFields(family),
        state: isConflict(occupant.allocation) ? 'conflict' : first === last ? 'used' : 'block',
        hostname,
        description,
        allocation: formatId.allocation(id),
        mac_address: details?.mac ?? null,
        owner,
        tags,
        dhcp: isDhcpLease(occupant.allocation),
        ends_at: timeOrNull(expiresMs),
      }
    }
  }
}
