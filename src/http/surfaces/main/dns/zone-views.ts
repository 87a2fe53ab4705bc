// Requests and answers of /api/v1/zones. The ledger judges names, addresses and the lengths of lists.
import { Type } from '@sinclair/typebox'
import {
  DATA_BYTES_MAX,
  DATA_TEXT_MAX,
  formatAddress,
  formatSecondary,
  hasClientsName,
  isReverseName,
  type DnsRecord as RecordRow,
  recordTypes,
  SERIAL_MAX,
  serialOf,
  TTL_MAX,
  textsOfStrings,
  type Zone as ZoneRow,
} from '../../../../ledger/index.js'
import {
  LEFT_OUT_SHOWN_MAX,
  leftOutRecordsOf,
  type PublishedName as PublishedRow,
  zoneNetworksSeenBy,
} from '../../../../service/index.js'
import {
  idSchema,
  listOf,
  noExtraFields,
  singleLineOptions,
  stringOrNull,
} from '../../../answer/schema-parts.js'
import { timestampField, type ViewFields, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { formatId } from '../../../request/ids.js'
import { ERROR_CLAUSE } from '../../../request/validation.js'
import { vrfName } from '../schemas.js'
import { networkId, networkVrf, vrfNameOf } from '../views.js'

export type ShownZone = Omit<ZoneRow, 'tsig'>

export const word = (description: string) =>
  Type.String({ ...singleLineOptions(1, 256), description })
export const words = (description: string) =>
  Type.Array(Type.String(singleLineOptions(1, 256)), { maxItems: 1000, description })
const strings = listOf(Type.String())

export const secret = Type.String({
  minLength: 24,
  maxLength: 1024,
  pattern: '^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$',
  [ERROR_CLAUSE]: 'it must be at least 16 bytes in base64, as tsig-keygen prints it',
  writeOnly: true,
})
const tsig = Type.Object(
  { name: word("The key's name."), secret },
  {
    description: 'An HMAC-SHA256 key that transfers must be signed with; null removes it.',
    nullable: true,
    writeOnly: true,
    ...noExtraFields,
  },
)

const ttlOrNull = (description: string) =>
  Type.Unsafe<number | null>({
    type: 'integer',
    minimum: 0,
    maximum: TTL_MAX,
    nullable: true,
    description,
  })

const settings = Type.Partial(
  Type.Object({
    vrf: vrfName,
    networks: words('CIDRs whose host names it publishes.'),
    ttl: Type.Integer({ minimum: 0, maximum: TTL_MAX, description: 'Seconds; default 60.' }),
    ns: words('Its name servers; default localhost.'),
    ns_ttl: ttlOrNull('Of the NS records at its top; null is its `ttl`.'),
    contact: word('A name or a mail address; default hostmaster in the zone.'),
    secondaries: words('Who may transfer it: addresses, with a port unless it is 53.'),
    tsig,
    // Not `serial`: a client that sends back what it has read would set an old one.
    set_serial: Type.Integer({
      minimum: 0,
      maximum: SERIAL_MAX,
      writeOnly: true,
      description:
        'The serial to go on from. Secondaries follow only one that is newer than theirs.',
    }),
  }),
).properties

export const NewZone = Type.Object(
  {
    name: word('A CIDR on an octet or nibble boundary means its reverse zone.'),
    ...settings,
    reverse: Type.Optional(
      Type.Boolean({ description: 'Also add the missing reverse zones of its networks.' }),
    ),
  },
  { title: 'NewZone', ...noExtraFields },
)
export const ZonePatch = Type.Object(settings, {
  title: 'ZonePatch',
  minProperties: 1,
  ...noExtraFields,
})

const recordType = Type.String({
  description: `${recordTypes.names.join(', ')}, or another type by its name or as TYPE65280.`,
})
const recordTerms = {
  name: word("Relative, unless it ends in a dot or in the zone's name; `@` is the zone itself."),
  type: { ...recordType, ...singleLineOptions(1, 16) },
  data: Type.Optional(
    Type.String({
      ...singleLineOptions(1, DATA_TEXT_MAX),
      description:
        'As in a zone file: an address, a name, `10 mail`, `0 issue "ca.example"`, `\\# 2 beef`. For a TXT, its plain text.',
    }),
  ),
  strings: Type.Optional(
    Type.Unsafe<string[] | null>({
      ...Type.Array(Type.String({ maxLength: 255 }), { minItems: 1, maxItems: DATA_BYTES_MAX }),
      nullable: true,
      description: 'The strings of a TXT, in place of `data`.',
    }),
  ),
  ttl: Type.Optional(
    ttlOrNull("Seconds, for all records of this name and type; null is the zone's."),
  ),
}

export const NewDnsRecord = Type.Object(recordTerms, { title: 'NewDnsRecord', ...noExtraFields })

export const DnsRecordPatch = Type.Partial(Type.Object(recordTerms), {
  title: 'DnsRecordPatch',
  minProperties: 1,
  ...noExtraFields,
})

const LeftOutRecord = Type.Object(
  {
    id: idSchema('record-1'),
    name: Type.String(),
    type: Type.String(),
    reason: Type.String(),
  },
  { title: 'LeftOutRecord', ...noExtraFields },
)

const zoneFields: ViewFields<ShownZone, Call> = {
  id: [idSchema('zone-1'), ({ id }) => formatId.other('zone', id)],
  name: [Type.String(), ({ name }) => name],
  vrf: [networkVrf, (zone, call) => vrfNameOf(zone, call.view.reads)],
  networks: [strings, (zone, call) => zoneNetworksSeenBy(call.access, zone)],
  ttl: [Type.Integer(), ({ ttl }) => ttl],
  ns: [strings, ({ ns }) => ns],
  contact: [Type.String(), ({ contact }) => contact],
  secondaries: [strings, ({ secondaries }) => secondaries.map(formatSecondary)],
  tsig_key: [stringOrNull, ({ tsigKey }) => tsigKey],
  serial: [Type.Integer({ readOnly: true }), serialOf],
  record_count: [
    Type.Integer({ readOnly: true, description: 'Without the names of allocations.' }),
    ({ id }, call) => call.view.reads.names.recordCount(id),
  ],
  is_reverse: [Type.Boolean(), ({ name }) => isReverseName(name)],
  created_at: timestampField(({ createdMs }) => createdMs),
  updated_at: timestampField(({ updatedMs }) => updatedMs),
  revision: [Type.Integer(), ({ revision }) => revision],
  ns_ttl: [ttlOrNull('null is its `ttl`.'), ({ nsTtl }) => nsTtl ?? null],
  left_out_records: [
    {
      ...listOf(LeftOutRecord),
      readOnly: true,
      description: `Up to ${LEFT_OUT_SHOWN_MAX} records that transfers and zone files leave out, as a secondary would refuse them.`,
    },
    (zone, call) =>
      leftOutRecordsOf(call.view.reads, zone).map(record => ({
        ...record,
        id: formatId.other('record', record.id),
      })),
  ],
}
export const Zone = view('Zone', zoneFields)

export const CreatedZone = Type.Object(
  {
    ...Zone.schema.properties,
    reverse_zones: Type.Optional({ ...strings, description: 'Those that `reverse` added.' }),
  },
  { title: 'MadeZone', ...noExtraFields },
)

export const ZoneList = Type.Object(
  {
    zones: listOf(Zone.schema),
    listening: { ...strings, description: 'Where this node answers DNS: its option dns.listen.' },
    total: Type.Optional(
      Type.Integer({ description: 'How many zones match. Only a page has this field.' }),
    ),
  },
  { title: 'ZoneList', ...noExtraFields },
)

/** Its context is the name of its zone. */
export const DnsRecord = view<RecordRow, string>('DnsRecord', {
  id: [idSchema('record-1'), ({ id }) => formatId.other('record', id)],
  zone: [Type.String(), (_, zone) => zone],
  name: [Type.String(), ({ name }) => name],
  type: [recordType, ({ type }) => type],
  data: [Type.String(), ({ data }) => data],
  created_at: timestampField(({ createdMs }) => createdMs),
  strings: [
    Type.Unsafe<string[] | null>({
      ...strings,
      nullable: true,
      description: 'Those of a TXT, unless they are `data` cut every 255 bytes.',
    }),
    record => (record.strings === undefined ? null : textsOfStrings(record.strings)),
  ],
  ttl: [ttlOrNull("null is the zone's."), ({ ttl }) => ttl ?? null],
  revision: [Type.Integer(), ({ revision }) => revision],
})

export function recordJson({ view: { reads } }: Call, record: RecordRow): string {
  const zone = reads.zones().byId(record.zoneId)
  return DnsRecord.toJson(record, zone?.name ?? formatId.other('zone', record.zoneId))
}

export const PublishedName = view<PublishedRow>('PublishedName', {
  name: [Type.String(), ({ name }) => name],
  type: [Type.String({ enum: ['A', 'AAAA', 'PTR'] }), ({ type }) => type],
  data: [Type.String(), ({ data }) => data],
  allocation_id: [idSchema('alloc-789'), ({ allocation }) => formatId.allocation(allocation.id)],
  ip: [Type.String(), ({ allocation: { family, first } }) => formatAddress(family, first)],
  network_id: [networkId, ({ allocation }) => formatId.network(allocation.networkId)],
  ttl: [
    ttlOrNull("The host's custom field `dns_ttl`, if it counts; null is the zone's."),
    ({ ttl }) => ttl ?? null,
  ],
  chosen_by_client: [
    Type.Boolean({
      description:
        'Whether this is the name of a DHCP lease that its client chose, or of an imported lease.',
    }),
    ({ allocation }) => hasClientsName(allocation),
  ],
})
