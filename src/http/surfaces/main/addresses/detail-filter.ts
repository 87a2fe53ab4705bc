// The filters by owner and by custom field, which the list of addresses and the exports share.

import { Type } from '@sinclair/typebox'
import type { ListingQuery, Reads } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { parseFieldValue } from '../../../request/filter-values.js'

const text = (description: string, maxLength: number) =>
  Type.Optional(Type.String({ minLength: 1, maxLength, description }))

export const detailParameters = {
  owner: text('The whole owner, in any case.', 200),
  field: text('Only addresses that have the custom field of this name.', 200),
  value: text('The whole value that `field` must have, in any case.', 1000),
}

/** Parses the value as the field's type, if the field has a definition. @throws ApiError 400 */
export function fieldConditionOf(
  query: { readonly field?: string; readonly value?: string },
  reads: Reads,
): ListingQuery['field'] {
  const { field, value } = query
  if (value === undefined) return field === undefined ? null : { name: field, value: null }
  if (field === undefined)
    throw invalidValueError('value', value, 'it needs field, the name of a custom field')
  const definition = reads.catalogue().customFieldNamed('ip', field)
  const parsed = definition === null ? value : parseFieldValue(value, definition)
  if (typeof parsed !== 'string') throw invalidValueError('value', value, parsed)
  return { name: field, value: parsed }
}
