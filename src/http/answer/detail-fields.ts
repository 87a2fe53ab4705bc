// Optional response fields of VRFs, numbers and number pools; omitted when empty.
import { type TSchema, Type } from '@sinclair/typebox'
import type { Details } from '../../ledger/index.js'

type WithDetails = { readonly details: Details | null }
type DetailField = readonly [schema: TSchema, value: (source: WithDetails) => unknown]

const NOTE = 'Present only if set, typically by a NetBox client.'

export const detailFields: { readonly [name: string]: DetailField } = {
  title: [
    Type.Optional(Type.String({ description: `Display name. ${NOTE}` })),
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
