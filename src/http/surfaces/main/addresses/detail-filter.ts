// The filters by owner and by custom field, which the list of addresses and the exports share.
import { Type } from '@sinclair/typebox'
import type { ListingQuery } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'

const text = (description: string, maxLength: number) =>
  Type.Optional(Type.String({ minLength: 1, maxLength, description }))

export const detailParameters = {
  owner: text('A part of the owner, in any case.', 200),
  field: text('Only addresses that have the custom field of this name.', 200),
  value: text('The whole value that `field` must have, in any case.', 1000),
}

/** @throws ApiError 400 */
export function fieldConditionOf(query: {
  readonly field?: string
  readonly value?: string
}): ListingQuery['field'] {
  const { field, value = null } = query
  if (field !== undefined) return { name: field, value }
  if (value === null) return null
  throw invalidValueError('value', value, 'it needs field, the name of a custom field')
}
