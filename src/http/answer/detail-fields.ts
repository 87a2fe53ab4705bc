// Optional response fields of VRFs, numbers and number pools; omitted when empty.
import { type TSchema, Type } from '@sinclair/typebox'
import type { Details } from '../../ledger/index.js'

type Detailed = { readonly details: Details | null }
type ShownOf = readonly [schema: TSchema, value: (source: Detailed) => unknown]

const NOTE = 'Only where somebody has said it, as programs written against NetBox do.'

export const detailFields: { readonly [name: string]: ShownOf } = {
  title: [
    Type.Optional(Type.String({ description: `What people read instead of the name. ${NOTE}` })),
    ({ details }) => details?.title ?? undefined,
  ],
  tags: [
    Type.Optional(Type.Array(Type.String(), { description: NOTE })),
    ({ details }) => (details?.tags.length ? details.tags : undefined),
  ],
  custom_fields: [
    Type.Optional(Type.Object({}, { additionalProperties: true, description: NOTE })),
    ({ details }) =>
      Object.keys(details?.customFields ?? {}).length === 0 ? undefined : details?.customFields,
  ],
}
