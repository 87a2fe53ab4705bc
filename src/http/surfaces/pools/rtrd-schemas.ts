// Request and response schemas for route target (RT) and route distinguisher (RD) pools and their values. In the value
// 65000:1000, 65000 is the pool's `admin_value`. A `view` gives each response field as [schema, getter].

import { Type } from '@sinclair/typebox'
import {
  formatNumber,
  type NumberClaim,
  type NumberFigures,
  type NumberPool,
} from '../../../ledger/index.js'
import type { Reads } from '../../../service/index.js'
import { numberVrfsField } from '../../answer/number-vrfs.js'
import {
  adminValue,
  allocatedToSchema,
  description,
  formatType,
  noExtraFields,
  poolName,
  poolNumberSchema,
  rangeNumber,
  stringOrNull,
} from '../../answer/schema-parts.js'
import { timestampField, view } from '../../answer/view.js'
import { holderInput, holdersField } from '../../commands/holder-fields.js'
import { rangeText } from '../../commands/number-text.js'
import { allocationListSchema } from './schemas.js'

const rtrdPoolType = Type.String({ enum: ['rt', 'rd'] })

export const RtrdPool = view<NumberPool, NumberFigures>('RtrdPool', {
  id: [Type.Integer(), pool => pool.id],
  name: [Type.String(), pool => pool.name],
  description: [stringOrNull, pool => pool.description],
  pool_type: [rtrdPoolType, pool => pool.kind],
  format_type: [formatType, pool => pool.format],
  admin_value: [Type.String(), pool => pool.administrator],
  format_display: [Type.String({ examples: ['65000:{1000-1999}'] }), rangeText],
  range_start: [Type.Integer(), pool => pool.rangeStart],
  range_end: [Type.Integer(), pool => pool.rangeEnd],
  total_values: [Type.Integer(), (_, usage) => usage.total],
  allocated_count: [Type.Integer(), (_, usage) => usage.allocated],
  available_count: [
    Type.Integer({
      description:
        'Numbers taken by other pools of the same kind, format and admin_value are not available.',
    }),
    (_, usage) => usage.available,
  ],
  created_at: timestampField(pool => pool.createdMs),
})

export const RtrdValue = view<NumberClaim, NumberPool & { readonly reads: Reads }>('RtrdValue', {
  id: [Type.Integer(), number => number.id],
  value: [
    Type.String({ examples: ['65000:1000'] }),
    (number, pool) => formatNumber(pool, number.value),
  ],
  pool_name: [Type.String(), (_, pool) => pool.name],
  pool_type: [rtrdPoolType, (_, pool) => pool.kind],
  description: [stringOrNull, number => number.description],
  allocated_to: [stringOrNull, number => number.owner],
  status: [Type.String({ enum: ['allocated', 'released'] }), number => number.status],
  allocated_at: timestampField(number => number.allocatedMs),
  holders: holdersField,
  vrfs: numberVrfsField,
})

export const RtrdPoolDetail = Type.Object(
  { ...RtrdPool.schema.properties, allocations: Type.Array(RtrdValue.schema) },
  {
    title: 'RtrdPoolDetail',
    description:
      'All current allocations. During concurrent writes, the counts may lag slightly behind a long list.',
    ...noExtraFields,
  },
)

export const NewRtrdPool = Type.Object(
  {
    name: poolName,
    description: Type.Optional(description),
    pool_type: rtrdPoolType,
    format_type: formatType,
    admin_value: adminValue,
    range_start: rangeNumber,
    range_end: rangeNumber,
  },
  { title: 'NewRtrdPool', ...noExtraFields },
)

export const RtrdPoolPatch = Type.Object(
  {
    description: Type.Optional(description),
    range_start: Type.Optional(rangeNumber),
    range_end: Type.Optional(rangeNumber),
  },
  { title: 'RtrdPoolPatch', minProperties: 1, ...noExtraFields },
)

export const NewRtrdValue = Type.Object(
  {
    description: Type.Optional(description),
    allocated_to: Type.Optional(allocatedToSchema),
    ...holderInput,
  },
  { title: 'NewRtrdValue', ...noExtraFields },
)

export const ValueRelease = Type.Object(
  { value: poolNumberSchema },
  { title: 'ValueRelease', ...noExtraFields },
)

export const RtrdValueList = allocationListSchema(RtrdValue.schema, 'RtrdValueList')
