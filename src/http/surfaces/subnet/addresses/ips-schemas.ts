// Request and response schemas for IP addresses.

import { type Static, Type } from '@sinclair/typebox'
import { type AddressOrder, addressOrders } from '../../../../service/index.js'
import {
  description,
  hostname,
  noExtraFields,
  nullableTimestampSchema,
  singleLineOptions,
  stringOrNull,
  tags,
  timestampOptions,
} from '../../../answer/schema-parts.js'
import {
  customFieldsResponse,
  factInputSchemas,
  textFieldSchemas,
} from '../../../commands/address-facts.js'
import { pageFields, pageQueryParams } from '../../../lists/numbered-pages.js'
import { tagsParameter } from '../../../lists/tag-filter.js'
import { expiryTimeSchema } from '../../../request/dates.js'
import { ADDRESS_CHARS_MAX } from './address-text.js'
import { HistoryEntry } from './ips-history.js'

const RESERVE_REASON_CHARS_MAX = 1000
const RELEASE_REASON_CHARS_MAX = 500
const SEARCH_CHARS_MAX = 200
const FIELD_LIST_CHARS_MAX = 1000

const time = Type.String(timestampOptions)
export const subnetId = Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER })

export type Status = 'available' | 'allocated' | 'reserved' | 'conflict'
const statuses: readonly Status[] = ['available', 'allocated', 'reserved', 'conflict']

export const IpAddress = Type.Object(
  {
    id: Type.Integer({
      nullable: true,
      description: 'Id of the allocation; null for free and reserved addresses and gateways.',
    }),
    ip_address: Type.String({ examples: ['192.168.1.100'] }),
    subnet_id: Type.Integer({ nullable: true, description: 'null: outside every subnet.' }),
    status: Type.String({
      enum: [...statuses],
      description: 'conflict: allocated, and has had several MAC addresses.',
    }),
    mac_address: stringOrNull,
    hostname: stringOrNull,
    ...textFieldSchemas,
    assigned_to: stringOrNull,
    description: Type.String({ nullable: true, description: 'For a reservation, its reason.' }),
    allocated_at: nullableTimestampSchema,
    allocated_by: Type.Integer({ nullable: true, description: 'A user.' }),
    tags: Type.Array(Type.String()),
    custom_fields: customFieldsResponse,
    created_at: time,
    updated_at: time,
    end_ip_address: Type.Optional(
      Type.String({ description: 'Last address of a range or block shown as one entry.' }),
    ),
    former_mac_addresses: Type.Optional(
      Type.Array(Type.String(), { description: 'For a conflict; latest first.' }),
    ),
    expires_at: Type.Optional(
      Type.String({ ...timestampOptions, description: 'When the lease expires.' }),
    ),
    reserved_by: Type.Optional(Type.String({ description: 'User name.' })),
    reserved_until: Type.Optional(
      Type.String({
        ...timestampOptions,
        description: 'When the reservation or hold expires, if it does.',
      }),
    ),
    is_gateway: Type.Optional(Type.Boolean({ description: "Whether it is its subnet's gateway." })),
  },
  { title: 'IpAddress', ...noExtraFields },
)

export const IpPage = Type.Object(
  { data: Type.Array(IpAddress), ...pageFields },
  { title: 'IpAddresses', ...noExtraFields },
)

export const IpChanged = Type.Object(
  { ...IpAddress.properties, message: Type.String() },
  { title: 'IpAddressChanged', ...noExtraFields },
)

const status = Type.Unsafe<Status>(Type.String({ enum: [...statuses] }))
const searchText = (description: string) =>
  Type.String({ maxLength: SEARCH_CHARS_MAX, description })

const sort = Type.Unsafe<AddressOrder>(
  Type.String({ enum: [...addressOrders], description: 'Default: ip_address.' }),
)
const order = Type.Unsafe<'asc' | 'desc'>(
  Type.String({ enum: ['asc', 'desc'], description: 'Default: asc.' }),
)

/** Query parameters for listing the addresses of one subnet. */
export const subnetAddressListParams = {
  ...pageQueryParams,
  status: Type.Optional(status),
  search: Type.Optional(
    searchText(
      'Words to find in address, hostname, MAC and description. An address matches from its start or after a dot, a MAC at its start or end.',
    ),
  ),
  sort: Type.Optional(sort),
  order: Type.Optional(order),
}

/** Query parameters of the address list. */
export const ListQuery = Type.Object({
  subnet_id: Type.Optional(subnetId),
  ...subnetAddressListParams,
})

/** Query parameters of the address search. */
export const IpSearchQuery = Type.Object({
  q: Type.Optional(searchText('Words that must all be found.')),
  fields: Type.Optional(
    Type.String({
      maxLength: FIELD_LIST_CHARS_MAX,
      description:
        'Fields to search, comma-separated: ip_address, hostname, mac_address, description; default: all.',
    }),
  ),
  subnet_id: Type.Optional(subnetId),
  status: Type.Optional(status),
  tags: Type.Optional(tagsParameter),
  ...pageQueryParams,
})

export type IpListParams = Static<typeof ListQuery>
export type IpSearchParams = Static<typeof IpSearchQuery>

export const NewIp = Type.Object(
  {
    subnet_id: subnetId,
    ip_address: Type.Optional(
      Type.String({
        maxLength: ADDRESS_CHARS_MAX,
        nullable: true,
        description: 'Default: the lowest free one.',
      }),
    ),
    hostname: Type.Optional(hostname),
    description: Type.Optional(description),
    tags: Type.Optional(tags),
    ...factInputSchemas,
  },
  { title: 'NewIpAddress', ...noExtraFields },
)

/** `singleLineOptions(min, max)` allows one line of text of that length, and `expiryTimeSchema` an expiry date or time. */
export const IpReservation = Type.Object(
  {
    reason: Type.Optional(
      Type.String({
        ...singleLineOptions(0, RESERVE_REASON_CHARS_MAX),
        nullable: true,
        examples: ['server'],
      }),
    ),
    reserved_until: Type.Optional(
      expiryTimeSchema('A future time; null or left out: until it is released.'),
    ),
  },
  { title: 'IpReservation', ...noExtraFields },
)

export const IpRelease = Type.Object(
  {
    reason: Type.Optional(
      Type.String({
        ...singleLineOptions(0, RELEASE_REASON_CHARS_MAX),
        nullable: true,
        examples: ['retired'],
      }),
    ),
  },
  { title: 'IpRelease', ...noExtraFields },
)

export const IpHistory = Type.Object(
  {
    data: Type.Array(HistoryEntry.schema),
    ...pageFields,
  },
  { title: 'IpHistory', ...noExtraFields },
)
