// The rows that /api/v1/search answers with.
import { Type } from '@sinclair/typebox'
import { formatCidr, type Network, type Vrf } from '../../../../ledger/index.js'
import { tagValue } from '../../../../lib/index.js'
import type { Occupant, Reads } from '../../../../service/index.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { largeCount, withExactSchemas } from '../../../answer/large-counts.js'
import { idSchema, noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { entryNamed } from '../../../commands/catalogue-entries.js'
import { formatId } from '../../../request/ids.js'
import { Range } from '../addresses/range-view.js'
import { Reservation } from '../addresses/reservation-view.js'
import { presentTakenWithSource, TakenAddress } from '../addresses/taken-address.js'
import { DnsRecord } from '../dns/zone-views.js'
import { HostPeriod } from '../history/host-history.js'
import { Vrf as VrfView } from '../networks/vrf-schemas.js'
import { siteOf } from '../sites/sites.js'

export const resultKinds = [
  'address',
  'range',
  'vlan',
  'network',
  'zone',
  'record',
  'former',
  'site',
  'prefix',
  'vrf',
  'number',
] as const

const textOrNull = (description: string) =>
  Type.Union([Type.String(), Type.Null()], { description })

const FoundVlan = Type.Object(
  { id: idSchema('num-4'), pool: Type.String(), number: Type.Integer(), name: stringOrNull },
  { title: 'FoundVlan', ...noExtraFields },
)

const FoundNumber = Type.Object(
  {
    id: idSchema('num-4'),
    pool: Type.String(),
    kind: Type.String({ description: "The pool's kind: asn, vni, rt or rd." }),
    value: Type.String({ examples: ['65000:100'] }),
    name: stringOrNull,
  },
  { title: 'FoundNumber', ...noExtraFields },
)

const FoundSite = Type.Object(
  { slug: Type.String(), name: Type.String() },
  {
    title: 'FoundSite',
    description: 'The site that was found, or the one that the result has or inherits.',
    ...noExtraFields,
  },
)

const FoundPrefix = Type.Object(
  {
    cidr: Type.String({ description: 'The prefix in the query, without host bits.' }),
    first_used: textOrNull('A network or address in it that is in use; null if it is free.'),
  },
  { title: 'FoundPrefix', ...noExtraFields },
)

export const SearchResult = Type.Object(
  withExactSchemas({
    kind: Type.String({ enum: [...resultKinds] }),
    network_id: textOrNull(
      'null for a VLAN, number, VRF, zone, record or site, and for a reservation, prefix or former address outside every network.',
    ),
    cidr: textOrNull("The network's CIDR; null outside every network."),
    vrf: textOrNull('Name of its address space; null for a VLAN, number, zone, record or site.'),
    description: textOrNull("The network's description, or that of the VLAN, number, VRF or site."),
    location: textOrNull("The network's location."),
    free: Type.Optional(largeCount('Free addresses; networks only.')),
    for_hosts: Type.Optional(
      Type.Boolean({
        description: 'For networks: false for a container, and if you may not allocate in it.',
      }),
    ),
    site: Type.Optional(FoundSite),
    prefix: Type.Optional(FoundPrefix),
    ip: Type.Optional(Type.String({ description: 'For addresses only, used or free.' })),
    taken: Type.Optional(
      Type.Union([TakenAddress, Type.Null()], {
        description: 'What uses it; null if nothing does.',
      }),
    ),
    unusable: Type.Optional(
      Type.String({
        enum: ['network', 'broadcast'],
        description:
          "Present if it is its network's own or broadcast address, which no host can get.",
      }),
    ),
    reservation: Type.Optional(Reservation.schema),
    range: Type.Optional(Range.schema),
    vlan: Type.Optional(FoundVlan),
    number: Type.Optional(FoundNumber),
    vrf_details: Type.Optional(VrfView.schema),
    zone: Type.Optional(Type.String({ description: "The zone's name; for zones and records." })),
    record: Type.Optional(DnsRecord.schema),
    former: Type.Optional(HostPeriod.schema),
  }),
  { title: 'SearchResult', ...noExtraFields },
)
export const writeResult = jsonWriter(SearchResult)

/** Gives a result as JSON. It is called only for those on the page. */
export type Result = () => string

export function occupantFields(occupant: Occupant, reads: Reads) {
  const taken = presentTakenWithSource(occupant, reads)
  if (occupant.kind !== 'reservation') return { taken }
  return { taken, reservation: Reservation.toObject(occupant.reservation, reads) }
}

/** @param tags the result's own, whose site takes precedence over the network's */
export function siteField(reads: Reads, network: Network | null, tags: readonly string[] = []) {
  const value = tagValue(tags, 'site') ?? (network && reads.plan.labelOf(network.id, 'site'))
  if (value === null) return {}
  const { slug, name } = siteOf(entryNamed(`site=${value}`, { reads }), reads)
  return { site: { slug, name } }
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
