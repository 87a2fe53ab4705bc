// Response schemas and helpers shared by IP pools and route target / route distinguisher pools.
import { type TSchema, Type } from '@sinclair/typebox'
import { errorFieldSchemas, noExtraFields } from '../../answer/schema-parts.js'
import { Block } from '../../resources/ip-pools.js'

export const ErrorBody = Type.Object(
  {
    detail: Type.String({ description: 'A readable message.' }),
    ...errorFieldSchemas,
    existing_id: Type.Optional(Type.Integer({ description: 'The existing pool.' })),
  },
  { title: 'PoolsError', additionalProperties: true },
)

export const Released = Type.Object(
  { message: Type.String({ examples: ["Block '10.100.0.0/30' released successfully"] }) },
  { title: 'Released', ...noExtraFields },
)

/** The schema of a response that lists a pool's allocations. */
export const allocationListSchema = <Item extends TSchema>(item: Item, title: string) =>
  Type.Object(
    {
      pool_name: Type.String(),
      total_allocations: Type.Integer({ description: 'Total, not only on this page.' }),
      allocations: Type.Array(item),
    },
    { title, ...noExtraFields },
  )
/** Reopens the pool's JSON object and starts its `allocations` list, which the caller continues. */
export function poolDetailJsonHead(pool: string): string {
  return `${pool.slice(0, -1)},"allocations":[`
}

/** The JSON of an `allocationListSchema` response up to the `[` of its list. */
export function allocationsHead(poolName: string, total: number): string {
  return `{"pool_name":${JSON.stringify(poolName)},"total_allocations":${total},"allocations":[`
}

export const presentReleased = (noun: 'Block' | 'Value', text: string): string =>
  JSON.stringify({ message: `${noun} '${text}' released successfully` })

export const BlockList = allocationListSchema(Block.schema, 'BlockList')
