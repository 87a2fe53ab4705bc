// The rows that /api/v1/search answers with.
import { Type } from '@sinclair/typebox'
import { formatCidr, type Network, type Vrf } from '../../../../ledger/index.js'
import type { Occupant } from '../../../../service/index.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { largeCount, withExactSchemas } from '../../../answer/large-counts.js'
import { idSchema, noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { formatId } from '../../../request/ids.js'
import { Range } from '../addresses/range-view.js'
import { Reservation } from '../addresses/reservation-view.js'
import { presentTaken, TakenAddress } from '../addresses/taken-address.js'
import { DnsRecord } from '../dns/zone-views.js'
import { HostPeriod } from '../history/host-history.js'

export const resultKinds = [
  'address',
  'range',
  'vlan',
  'network',
  'zone',
  'record',
  'former',
] as const

const textOrNull = (description: string) =>
  Type.Union([Type.String(), Type.Null()], { description })

const FoundVlan = Type.Object(
  { id: idSchema('num-4'), pool: Type.String(), number: Type.Integer(), name: stringOrNull },
  { title: 'FoundVlan', ...noExtraFields },
)

export const SearchResult = Type.Object(
  withExactSchemas({
    kind: Type.String({ enum: [...resultKinds] }),
    network_id: textOrNull(
      'null for a VLAN, zone or record, and for a reservation or former address outside every network.',
    ),
    cidr: textOrNull("The network's CIDR; null outside every network."),
    vrf: textOrNull('Name of its address space; null for a VLAN, zone or record.'),
    description: textOrNull("The network's description, or the VLAN's."),
    location: textOrNull("The network's location."),
    free: Type.Optional(largeCount('Free addresses; networks only.')),
    ip: Type.Optional(Type.String({ description: 'For addresses only, used or free.' })),
    taken: Type.Optional(
      Type.Union([TakenAddress, Type.Null()], { description: 'What uses it; null if free.' }),
    ),
    reservation: Type.Optional(Reservation.schema),
    range: Type.Optional(Range.schema),
    vlan: Type.Optional(FoundVlan),
    zone: Type.Optional(Type.String({ description: "The zone's name; for zones and records." })),
    record: Type.Optional(DnsRecord.schema),
    former: Type.Optional(HostPeriod.schema),
  }),
  { title: 'SearchResult', ...noExtraFields },
)
export const writeResult = jsonWriter(SearchResult)

/** Gives a result as JSON. It is called only for those on the page. */
export type Result = () => string

export function occupantFields(occupant: Occupant) {
  const taken = presentTaken(occupant)
  if (occupant.kind !== 'reservation') return { taken }
  return { taken, reservation: Reservation.toObject(occupant.reservation) }
}

export function networkFields(network: Network | null, vrf: Vrf | null) {
  return {
    network_id: network && formatId.network(network.id),
    cidr: network === null || network.isOutside ? null : formatCidr(network),
    vrf: vrf?.name ?? null,
    description: network?.description ?? null,
    location: network?.subnet?.location ?? null,
  }
}
