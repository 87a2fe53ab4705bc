// The answer to "who had this address then?", which an address's history gives with `at`.
import { Type } from '@sinclair/typebox'
import { isDhcpLease } from '../../../../ledger/index.js'
import type { PastOccupant, Reads } from '../../../../service/index.js'
import { listOf, noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { timestampOrNull, wholeSeconds } from '../../../answer/timestamps.js'
import { allocatedRangeText, reservedRangeText } from '../../../history/actions.js'
import { WatchEvent } from '../../../history/events.js'
import { formatId } from '../../../request/ids.js'
import { TakenAddress } from '../addresses/taken-address.js'

const nullableText = (description: string) => Type.String({ nullable: true, description })

const Holder = Type.Object(
  {
    resource: Type.String({
      description: 'The allocation or reservation; of a gateway, its network.',
    }),
    addresses: Type.String({
      description:
        'The address, or the run or CIDR that it was part of; of a gateway, its network.',
      examples: ['10.0.0.5', '10.0.0.5-10.0.0.9', '10.0.0.64/26'],
    }),
    vrf: nullableText('The VRF it was in then, which its network may have left; null if deleted.'),
    network_id: stringOrNull,
    hostname: stringOrNull,
    mac_address: stringOrNull,
    owner: stringOrNull,
    description: stringOrNull,
    tags: Type.Array(Type.String()),
    custom_fields: Type.Object({}, { additionalProperties: true }),
    dhcp: Type.Boolean({ description: 'Whether it was a DHCP lease.' }),
    discovered: Type.Boolean({ description: 'Whether it was reserved for an unknown device.' }),
    kept: TakenAddress.properties.kept,
    former_gateway: TakenAddress.properties.former_gateway,
    expires_at: nullableText('When it was due to end; of a DHCP lease, after its last renewal.'),
  },
  { nullable: true, description: 'With the details it had then.', ...noExtraFields },
)

export const AddressTenure = Type.Object(
  {
    ip: Type.String(),
    vrf: Type.String(),
    at: Type.String(),
    state: Type.String({
      enum: ['allocation', 'hold', 'reservation', 'gateway', 'nobody', 'unknown'],
      description: 'unknown: `at` is before `history_starts_at`.',
    }),
    holder: Holder,
    since: nullableText('null if that was before the history starts.'),
    until: nullableText('null if it still lasts.'),
    history_starts_at: stringOrNull,
    changes: listOf(WatchEvent.schema),
  },
  { title: 'AddressTenure', ...noExtraFields },
)

export function presentHolder(reads: Reads, occupant: PastOccupant) {
  const { kind, id, vrfId, image } = occupant
  const text = (value: unknown) => (typeof value === 'string' ? value : null)
  const isClaim = kind === 'allocation' || kind === 'hold'
  const isLease = kind === 'allocation' && image.dhcp === true
  const networkId = kind === 'gateway' ? id : image.network_id
  const endsAt = text(kind === 'hold' ? image.held_until : image.expires_at)
  return {
    resource:
      kind === 'reservation'
        ? `reservation-${id}`
        : formatId[isClaim ? 'allocation' : 'network'](id),
    addresses: isClaim ? allocatedRangeText(image) : reservedRangeText(image),
    vrf: reads.vrfs().find(vrf => vrf.id === vrfId)?.name ?? null,
    network_id: typeof networkId === 'number' ? formatId.network(networkId) : null,
    hostname: text(image.hostname),
    mac_address: text(image.mac_address),
    owner: text(image.owner ?? image.holder),
    description: text(image.description ?? image.reason),
    tags: Array.isArray(image.tags) ? image.tags : [],
    custom_fields: image.custom_fields ?? {},
    dhcp: isLease,
    discovered: image.discovered === true,
    ...(image.kept === true && { kept: true }),
    ...(image.former_gateway === true && { former_gateway: true }),
    expires_at: isLease ? leaseExpiryOf(reads, id) : endsAt && wholeSeconds(endsAt),
  }
}

/** History has no expiry for a lease. @returns null if it was made static since, or is no longer kept */
function leaseExpiryOf(reads: Reads, id: number): string | null {
  const allocation = reads.allocation(id)
  return allocation && isDhcpLease(allocation) ? timestampOrNull(allocation.expiresMs) : null
}
