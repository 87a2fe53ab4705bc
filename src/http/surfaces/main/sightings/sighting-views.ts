// The bodies of the routes about sightings.
import { Type } from '@sinclair/typebox'
import {
  formatAddress,
  formatCidr,
  SIGHTINGS_PER_COMMAND,
  sightingSources,
} from '../../../../ledger/index.js'
import {
  actionsFor,
  type Finding,
  type Reads,
  type ScanSummary,
  sightingActions,
} from '../../../../service/index.js'
import {
  enumSchemaOf,
  idSchema,
  noExtraFields,
  nullableTimestampSchema,
  stringOrNull,
} from '../../../answer/schema-parts.js'
import { nullableTimestampField, view } from '../../../answer/view.js'
import { formatId } from '../../../request/ids.js'
import { addressText, vrfName } from '../schemas.js'

const REPORT_SIGHTINGS_MAX = 5000

export const verdictNames = {
  silent: 'silent',
  unknown: 'unknown',
  'other-mac': 'other_mac',
  seen: 'seen',
} as const
export const verdictSchema = Type.String({ enum: Object.values(verdictNames) })

const count = (description: string) => Type.Integer({ description })

const Reported = Type.Object(
  {
    ip: addressText,
    mac_address: Type.Optional(Type.String({ maxLength: 64, nullable: true })),
    source: enumSchemaOf(sightingSources),
  },
  noExtraFields,
)

export const SightingReport = Type.Object(
  {
    vrf: Type.Optional(vrfName),
    sightings: Type.Array(Reported, { maxItems: REPORT_SIGHTINGS_MAX }),
    scanned: Type.Optional(
      Type.Array(addressText, {
        maxItems: SIGHTINGS_PER_COMMAND,
        description: "The CIDRs that were covered: in a scan's last request, if no source failed.",
      }),
    ),
  },
  { title: 'SightingReport', ...noExtraFields },
)

const device = { ip: Type.String(), mac_address: stringOrNull }

export const SightingReceipt = Type.Object(
  {
    received: Type.Integer(),
    written: count('Those that were new, had changed, or were last written over an hour ago.'),
    ignored: count('Those outside all networks that you manage.'),
    new: Type.Array(Type.Object({ ...device, network_id: idSchema('net-123') }, noExtraFields), {
      description: 'The addresses that were reserved now.',
    }),
    other_mac: Type.Array(Type.Object({ ...device, expected: Type.String() }, noExtraFields)),
  },
  { title: 'SightingReceipt', ...noExtraFields },
)

export const Sighting = view<Finding>('Sighting', {
  ip: [Type.String(), ({ address }) => formatAddress(address.family, address.value)],
  verdict: [verdictSchema, ({ verdict }) => verdictNames[verdict]],
  mac_address: [stringOrNull, ({ sighting }) => sighting?.mac ?? null],
  source: [
    Type.String({ nullable: true, description: 'ping, neighbor, snmp or dhcp; null: never seen.' }),
    ({ sighting }) => sighting?.source ?? null,
  ],
  first_seen_at: nullableTimestampField(({ sighting }) => sighting?.firstSeenMs ?? null),
  seen_at: nullableTimestampField(({ sighting }) => sighting?.seenMs ?? null),
  silent_since: nullableTimestampField(({ silentSinceMs }) => silentSinceMs),
  allocation_id: [
    stringOrNull,
    ({ allocation }) => allocation && formatId.allocation(allocation.id),
  ],
  reservation_id: [
    stringOrNull,
    ({ reservation }) => reservation && formatId.other('reservation', reservation.id),
  ],
  hostname: [
    stringOrNull,
    ({ allocation, reservation }) => (allocation ?? reservation?.details)?.hostname ?? null,
  ],
  expected_mac_address: [stringOrNull, ({ allocation }) => allocation?.details?.mac ?? null],
  actions: [Type.Array(Type.String({ enum: [...sightingActions] })), actionsFor],
  revision: [
    Type.Integer({
      nullable: true,
      description: 'Of the allocation or reservation: for If-Match.',
    }),
    ({ allocation, reservation }) => (allocation ?? reservation)?.revision ?? null,
  ],
})

export const SightingPage = Type.Object(
  {
    sightings: Type.Array(Sighting.schema),
    next: Type.String({ nullable: true, description: 'For `after`; null on the last page.' }),
    last_scan_at: nullableTimestampSchema,
  },
  { title: 'SightingPage', ...noExtraFields },
)

export const ScannedNetwork = view<ScanSummary, Reads>('ScannedNetwork', {
  network_id: [idSchema('net-123'), ({ network }) => formatId.network(network.id)],
  cidr: [Type.String(), ({ network }) => formatCidr(network)],
  vrf: [Type.String(), ({ network }, reads) => reads.vrf(network.vrfId)?.name ?? ''],
  last_scan_at: nullableTimestampField(({ lastScanMs }) => lastScanMs),
  seen: [Type.Integer(), ({ counts }) => counts.seen],
  unknown: [Type.Integer(), ({ counts }) => counts.unknown],
  silent: [Type.Integer(), ({ counts }) => counts.silent],
  other_mac: [Type.Integer(), ({ counts }) => counts['other-mac']],
  last_partial_scan_at: nullableTimestampField(({ lastPartialScanMs }) => lastPartialScanMs),
})
