// Schemas for number pools of all kinds and their allocated numbers ("claims"). Field names match those of
// /api/v1/rtrd-pools (route targets and distinguishers) where they overlap. A `view` defines a response object, each
// field as [schema, getter].

import { Type } from '@sinclair/typebox'
import {
  type NumberClaim as Claim,
  formatCidr,
  formatNumber,
  type Network,
  type NumberFigures,
  numberKinds,
  type NumberPool as Pool,
} from '../../../../ledger/index.js'
import type { Reads } from '../../../../service/index.js'
import { detailFields } from '../../../answer/detail-fields.js'
import { numberVrfsField } from '../../../answer/number-vrfs.js'
import {
  adminValue,
  allocatedToSchema,
  description,
  enumSchemaOf,
  formatType,
  idSchema,
  noExtraFields,
  poolName,
  poolNumberSchema,
  rangeNumber,
  revision,
  singleLineOptions,
  stringOrNull,
} from '../../../answer/schema-parts.js'
import { nullableTimestampField, timestampField, view } from '../../../answer/view.js'
import { holderInput, holdersField } from '../../../commands/holder-fields.js'
import { rangeText } from '../../../commands/number-text.js'
import { formatId, formatNumberId } from '../../../request/ids.js'
import { ERROR_CLAUSE } from '../../../request/validation.js'
import { networkCidr, networkId, networkVrf, vrfNameOf } from '../views.js'

export const numberKind = enumSchemaOf(numberKinds, {
  description:
    'Route targets, route distinguishers, VLAN ids (1-4094), AS numbers (1-4294967295), VXLAN network identifiers (1-16777215).',
})

const lastChange = Type.Integer({ description: 'Log index of its last change; its ETag.' })
const formatOrNull = { ...formatType, nullable: true }
const adminOrNull = {
  ...adminValue,
  nullable: true,
  description: 'ASN or IPv4 address; for vlan, the layer-2 domain.',
}

/** `next` is the next free number. If it is absent, the response omits `next_free`. */
type Usage = NumberFigures & { readonly next?: number | null; readonly bare?: number }

export const NumberPool = view<Pool, Usage>('NumberPool', {
  id: [idSchema('numpool-1'), ({ id }) => formatId.pool('number', id)],
  name: [Type.String(), ({ name }) => name],
  description: [stringOrNull, ({ description }) => description],
  kind: [numberKind, ({ kind }) => kind],
  format_type: [
    Type.Integer({ nullable: true, description: 'For rt and rd only.' }),
    ({ format }) => format,
  ],
  admin_value: [
    Type.String({
      nullable: true,
      description:
        'For rt and rd: an ASN or IPv4 address. For vlan: the layer-2 domain in which ids are unique.',
    }),
    ({ administrator }) => administrator,
  ],
  format_display: [Type.String({ examples: ['65000:{1000-1999}'] }), rangeText],
  range_start: [Type.Integer(), ({ rangeStart }) => rangeStart],
  range_end: [Type.Integer(), ({ rangeEnd }) => rangeEnd],
  total_values: [Type.Integer(), (_, { total }) => total],
  allocated_count: [Type.Integer(), (_, { allocated }) => allocated],
  available_count: [
    Type.Integer({
      description:
        'Numbers taken by other pools of the same kind, format and admin_value are not available.',
    }),
    (_, { available }) => available,
  ],
  bare_count: [
    Type.Optional(
      Type.Integer({
        description:
          'How many of the available VLAN ids are used by networks that name no VLAN. They are allocated only by value. Only returned by reads, and omitted if 0.',
      }),
    ),
    (_, { bare }) => bare || undefined,
  ],
  next_free: [
    Type.Optional(
      Type.String({
        nullable: true,
        description:
          'The next value to be allocated; null if none is free. Only returned by reads.',
      }),
    ),
    (pool, { next }) => (next == null ? next : formatNumber(pool, next)),
  ],
  created_at: timestampField(({ createdMs }) => createdMs),
  updated_at: timestampField(({ updatedMs }) => updatedMs),
  revision: [lastChange, ({ revision }) => revision],
  ...detailFields,
})

export const VlanNetworks = Type.Array(
  Type.Object({ id: networkId, cidr: networkCidr, vrf: networkVrf }, noExtraFields),
)

export const presentVlanNetwork = (network: Network, reads: Reads) => ({
  id: formatId.network(network.id),
  cidr: formatCidr(network),
  vrf: vrfNameOf(network, reads),
})

export const NumberClaim = view<Claim, Pool & { readonly reads: Reads }>('NumberClaim', {
  id: [idSchema('num-1'), ({ id }) => formatNumberId(id)],
  value: [
    Type.String({ examples: ['65000:1000', '100'] }),
    ({ value }, pool) => formatNumber(pool, value),
  ],
  pool_name: [Type.String(), (_, { name }) => name],
  kind: [numberKind, (_, { kind }) => kind],
  description: [stringOrNull, ({ description }) => description],
  allocated_to: [stringOrNull, ({ owner }) => owner],
  name: [Type.String({ nullable: true, description: 'E.g. a VLAN name.' }), ({ name }) => name],
  status: [Type.String({ enum: ['allocated', 'released'] }), ({ status }) => status],
  allocated_at: timestampField(({ allocatedMs }) => allocatedMs),
  released_at: nullableTimestampField(({ releasedMs }) => releasedMs),
  revision: [lastChange, ({ revision }) => revision],
  ...detailFields,
  networks: [
    Type.Optional({
      ...VlanNetworks,
      description: 'The networks that name this VLAN. Omitted if none.',
    }),
    (claim, { reads }) => {
      const networks = reads.plan.networksInVlan(claim).map(each => presentVlanNetwork(each, reads))
      return networks.length === 0 ? undefined : networks
    },
  ],
  holders: holdersField,
  vrfs: numberVrfsField,
})

const rangeLimit = Type.Union([rangeNumber, Type.String({ pattern: '^\\d{1,5}\\.\\d{1,5}$' })], {
  description: 'An AS number may also be a string in asdot notation, such as "1.10".',
  [ERROR_CLAUSE]: `it must be an integer from 0 to ${rangeNumber.maximum}, or an AS number in a string like "1.10"`,
})

export const NewNumberPool = Type.Object(
  {
    name: poolName,
    kind: numberKind,
    description: Type.Optional(description),
    format_type: Type.Optional(formatOrNull),
    admin_value: Type.Optional(adminOrNull),
    range_start: rangeLimit,
    range_end: rangeLimit,
  },
  { title: 'NewNumberPool', ...noExtraFields },
)

export const NumberPoolPatch = Type.Object(
  {
    description: Type.Optional(description),
    admin_value: Type.Optional({
      ...adminOrNull,
      description: "A VLAN pool's layer-2 domain. In other pools it cannot change.",
    }),
    range_start: Type.Optional(rangeLimit),
    range_end: Type.Optional(rangeLimit),
  },
  { title: 'NumberPoolPatch', minProperties: 1, ...noExtraFields },
)

const valueOptions = {
  description: 'A VLAN id, VNI or AS number may also be a JSON number.',
  [ERROR_CLAUSE]: `it must be a whole number from 0 to ${rangeNumber.maximum}, or a string like "65000:1000"`,
}
export const numberValue = Type.Union([poolNumberSchema, rangeNumber], valueOptions)

export const NewNumber = Type.Object(
  {
    value: Type.Optional(
      Type.Union([{ ...poolNumberSchema, nullable: true }, rangeNumber], valueOptions),
    ),
    description: Type.Optional(description),
    allocated_to: Type.Optional(allocatedToSchema),
    // A single line of 1 to 100 characters.
    name: Type.Optional({ ...Type.String(singleLineOptions(1, 100)), nullable: true }),
    ...holderInput,
  },
  {
    title: 'NewNumber',
    description: 'Allocates the given value, or the lowest free one.',
    ...noExtraFields,
  },
)

const { holder: _holder, ...numberChanges } = NewNumber.properties

export const NumberUpdate = Type.Object(
  { ...numberChanges, value: numberValue, revision: Type.Optional(revision) },
  {
    title: 'NumberUpdate',
    description: '`value` names the number. Omitted fields are unchanged.',
    ...noExtraFields,
  },
)

export const NumberRelease = Type.Object(
  { value: numberValue, revision: Type.Optional(revision) },
  { title: 'NumberRelease', ...noExtraFields },
)
