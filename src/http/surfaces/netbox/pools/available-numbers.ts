// Lists the free numbers in a VLAN group or ASN range, and allocates the lowest.

import { type TSchema, Type } from '@sinclair/typebox'
import type { NumberPool } from '../../../../ledger/index.js'
import { tagValue } from '../../../../lib/index.js'
import type { Route } from '../../../route.js'
import { commonFields } from '../common-fields.js'
import { type Context, contextOf } from '../context.js'
import { rawQueryReader, readListQuery, searchParamsOf } from '../lists/query.js'
import type { AnyKind } from '../object-kind.js'
import { pathId, schemasOf } from '../object-routes.js'
import { createWithCommand, requireObject } from '../writes.js'
import { asnKind, asnRangeKind } from './asns.js'
import { allocateNumberCommand } from './numbers.js'
import { presentVlanGroup, vlanGroupKind, vlanKind } from './vlans.js'

type AvailableEndpoint = {
  /** Last part of the path. */
  readonly name: string
  /** The object types of the pool (such as VLAN groups) and of its numbers (such as VLANs). */
  readonly pools: AnyKind
  readonly numbers: AnyKind
  /** The field that holds the allocated number, which the client cannot set. */
  readonly field: string
  /** Builds the response item for a free number. */
  readonly present: (number: number, pool: NumberPool, context: Context) => object
  /** The schema of that item. */
  readonly schema: TSchema
  /** An example POST body. */
  readonly example: object
}

function routesOf(available: AvailableEndpoint): readonly Route[] {
  const { name, pools, numbers, field, example } = available
  const base = {
    paths: [`/api/${pools.path}/:id/${name}/`],
    tag: pools.nouns,
    // Passes the query string to the handler unparsed, apart from the read consistency parameters.
    reader: rawQueryReader,
    bodyOptional: false,
  } as const
  const id = `${pools.path.replaceAll(/\W/g, '_')}_${name.replaceAll('-', '_')}`
  // The number and its group come from the pool, not from the body.
  const { [field]: _, group: __, ...otherFields } = numbers.fields
  const fields = { ...otherFields, ...commonFields }
  const { shown: responseSchema } = schemasOf(numbers)
  const body = Type.Object({}, { additionalProperties: true })
  return [
    {
      ...base,
      method: 'GET',
      id: `${id}_list`,
      summary: `List free ${numbers.nouns}`,
      permission: 'read',
      reads: 'in-handler',
      query: Type.Object({ limit: Type.Optional(Type.Integer({ minimum: 0 })) }),
      body: null,
      answers: { 200: { description: 'A plain list.', schema: Type.Array(available.schema) } },
      handle: async (call, { query }) => {
        const { limit } = readListQuery(searchParamsOf(query))
        await call.awaitRead()
        const context = contextOf(call)
        const pool = requireObject(pools, pathId(pools, call), context) as unknown as NumberPool
        const free = context.reads.freeNumbers(pool.id, limit)
        const list = free.map(number => available.present(number, pool, context))
        return { status: 200, body: JSON.stringify(list) }
      },
    },
    {
      ...base,
      method: 'POST',
      id: `${id}_create`,
      summary: `Allocate the lowest free ${numbers.noun}`,
      description:
        'Send an object for one, or a list for several (all or nothing). 409: no space left.',
      permission: 'allocate',
      query: null,
      body: Type.Union([body, Type.Array(body)]),
      example,
      answers: {
        201: {
          description: 'An object or a list, like the request.',
          schema: Type.Union([responseSchema, Type.Array(responseSchema)]),
        },
      },
      handle: (call, { query, body: requestBody }) => {
        const poolId = pathId(pools, call)
        const request = { kind: numbers, call, query, body: requestBody, id: null }
        return createWithCommand(request, fields, (input, context) => {
          const pool = requireObject(pools, poolId, context) as unknown as NumberPool
          // As in NetBox, an ASN gets the RIR of its range.
          const rir = tagValue(pool.details?.tags ?? [], 'rir')
          return allocateNumberCommand({ ...input, ...(rir && { rir }) }, pool.name, null)
        })
      },
    },
  ]
}

export const availableNumberRoutes: readonly Route[] = [
  ...routesOf({
    name: 'available-vlans',
    pools: vlanGroupKind,
    numbers: vlanKind,
    field: 'vid',
    present: (vid, pool, context) => ({ vid, group: presentVlanGroup(pool, context) }),
    schema: Type.Object({
      vid: Type.Integer(),
      group: Type.Object({}, { additionalProperties: true }),
    }),
    example: { name: 'guests' },
  }),
  ...routesOf({
    name: 'available-asns',
    pools: asnRangeKind,
    numbers: asnKind,
    field: 'asn',
    present: asn => ({ asn }),
    schema: Type.Object({ asn: Type.Integer() }),
    example: { description: 'Hamburg' },
  }),
]
