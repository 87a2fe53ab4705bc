// Request and response schemas for subnets.
import { type Static, Type } from '@sinclair/typebox'
import {
  addressBits,
  formatAddress,
  formatCidr,
  hostBits,
  type Network,
  type NetworkStatistics,
} from '../../../../ledger/index.js'
import { largeCount } from '../../../answer/large-counts.js'
import { percentHundredths } from '../../../answer/percent.js'
import { description, noExtraFields, stringOrNull, tags } from '../../../answer/schema-parts.js'
import { timestampField, view } from '../../../answer/view.js'
import {
  customFields,
  customFieldsResponse,
  location,
  vlanId,
} from '../../../commands/address-facts.js'
import { pageFields, pageQueryParams } from '../../../lists/numbered-pages.js'
import { tagsParameter } from '../../../lists/tag-filter.js'
import { ADDRESS_CHARS_MAX } from '../addresses/address-text.js'

const CIDR_CHARS_MAX = 64
const TEXT_CHARS_MAX = 200

const network = Type.String({
  minLength: 1,
  maxLength: CIDR_CHARS_MAX,
  description: 'A CIDR; host bits are cleared.',
  examples: ['192.168.1.0/24'],
})
const gateway = Type.String({
  maxLength: ADDRESS_CHARS_MAX,
  nullable: true,
  description: 'An address in the subnet; it is then excluded from allocation.',
  examples: ['192.168.1.1'],
})

/** Each field is a pair: its schema, and a function that reads its value from the network and its statistics. */
export const Subnet = view<Network, NetworkStatistics>('Subnet', {
  id: [Type.Integer(), ({ id }) => id],
  network: [Type.String({ examples: ['192.168.1.0/24'] }), formatCidr],
  netmask: [Type.String({ nullable: true, description: 'null for IPv6.' }), netmaskOf],
  gateway: [stringOrNull, gatewayOf],
  description: [stringOrNull, ({ description }) => description],
  vlan_id: [Type.Integer({ nullable: true }), ({ subnet }) => subnet?.vlanId ?? null],
  location: [stringOrNull, ({ subnet }) => subnet?.location ?? null],
  total_ips: [
    largeCount('Exact number of usable addresses, excluding child subnets.'),
    (_, { total }) => total,
  ],
  allocated_ips: [largeCount('Includes the gateway.'), (_, { allocated }) => allocated],
  reserved_ips: [
    largeCount('Reserved, or on hold after a release.'),
    (_, { reserved }) => reserved,
  ],
  available_ips: [largeCount(), (_, { available }) => available],
  utilization: [
    Type.Number({ description: 'allocated_ips / total_ips in percent.' }),
    (_, { allocated, total }) => percentHundredths(allocated, total),
  ],
  tags: [Type.Array(Type.String()), ({ tags }) => tags],
  custom_fields: [customFieldsResponse, ({ subnet }) => subnet?.customFields ?? {}],
  created_by: [
    Type.Integer({ nullable: true, description: 'A user.' }),
    ({ subnet }) => subnet?.createdBy ?? null,
  ],
  created_at: timestampField(({ createdMs }) => createdMs),
  updated_at: timestampField(({ updatedMs }) => updatedMs),
})

function gatewayOf({ family, subnet }: Network): string | null {
  const gateway = subnet?.gateway ?? null
  return gateway === null ? null : formatAddress(family, gateway)
}

function netmaskOf({ family, prefixLength }: Network): string | null {
  if (family === 6) return null
  const allBits = (1n << BigInt(addressBits(family))) - 1n
  const hostMask = (1n << BigInt(hostBits(family, prefixLength))) - 1n
  return formatAddress(family, allBits - hostMask)
}

export const SubnetPage = Type.Object(
  { data: Type.Array(Subnet.schema), ...pageFields },
  { title: 'Subnets', ...noExtraFields },
)

const editableFields = {
  gateway: Type.Optional(gateway),
  description: Type.Optional(description),
  vlan_id: Type.Optional(vlanId),
  location: Type.Optional(location),
  tags: Type.Optional(tags),
  custom_fields: Type.Optional(customFields),
}

export const NewSubnet = Type.Object(
  { network, ...editableFields },
  { title: 'NewSubnet', ...noExtraFields },
)

export const SubnetChange = Type.Object(
  {
    network: Type.Optional({
      ...network,
      description: 'Must stay the same: the range of a subnet is fixed.',
    }),
    ...editableFields,
  },
  { title: 'SubnetChange', minProperties: 1, ...noExtraFields },
)

/** Query parameters of the subnet list. */
export const ListQuery = Type.Object({
  ...pageQueryParams,
  search: Type.Optional(
    Type.String({
      maxLength: TEXT_CHARS_MAX,
      description:
        'Each word must appear in the description, location or tags, or match the start of the CIDR.',
    }),
  ),
  vlan_id: Type.Optional(Type.Integer({ minimum: 1, maximum: 4094 })),
  tags: Type.Optional(tagsParameter),
  sort: Type.Optional(
    Type.Unsafe<'network' | 'id'>(
      Type.String({ enum: ['network', 'id'], description: 'Default: network.' }),
    ),
  ),
  order: Type.Optional(
    Type.Unsafe<'asc' | 'desc'>(
      Type.String({ enum: ['asc', 'desc'], description: 'Default: asc.' }),
    ),
  ),
})

export const SubnetToValidate = Type.Object(
  {
    network: Type.String({ maxLength: TEXT_CHARS_MAX, examples: ['192.168.1.0/24'] }),
    ...editableFields,
  },
  { title: 'SubnetWish', ...noExtraFields },
)

/** The response to a request to validate a subnet. */
export const SubnetValidationResult = Type.Object(
  {
    is_valid: Type.Boolean({ description: 'Whether the subnet can be created.' }),
    message: Type.String(),
    overlapping_subnets: Type.Array(
      Type.Object(
        {
          id: Type.Integer(),
          network: Type.String(),
          relation: Type.String({
            enum: ['same', 'contains', 'inside'],
            description: 'contains: it contains the requested network; inside: it lies within it.',
          }),
        },
        { title: 'OverlappingSubnet', ...noExtraFields },
      ),
      { description: 'All networks that contain it, and at most 100 directly inside it.' },
    ),
  },
  { title: 'SubnetVerdict', ...noExtraFields },
)

export type SubnetInput = Omit<Static<typeof SubnetChange>, 'network'>
export type SubnetListParams = Static<typeof ListQuery>
