// NetBox's error format: messages by field, or a single `detail`. Bulk requests get one entry per item.
import { Type } from '@sinclair/typebox'
import { ApiError } from '../../answer/api-error.js'

/** Error messages by field name. */
export type FieldErrors = { readonly [field: string]: readonly string[] }

/** An invalid value in a body or query. The code that catches it adds the field name. */
export class WrongValue extends Error {
  override readonly name = 'WrongValue'
}

/** The validation errors of one object, by field. */
export class WrongFields extends Error {
  override readonly name = 'WrongFields'
  constructor(readonly errors: FieldErrors) {
    super(Object.values(errors).flat().join(' '))
  }
}

/** @param errors for a bulk request, one entry per item, empty if the item is valid */
export function invalidBody(errors: FieldErrors | readonly FieldErrors[]): ApiError {
  return new ApiError(400, 'invalid', 'The body is not valid.', { errors })
}

export function notFound(noun: string): ApiError {
  return new ApiError(404, 'not-found', `No ${noun} matches the given query.`)
}

/** The schema of an error response: messages by field, or a list of such maps. */
export const ErrorBody = Type.Unsafe<object>({
  title: 'Error',
  description: '`{"detail": "…"}` or `{"field": ["…"]}`; for a bulk request, a list of the latter.',
})

/** Serializes an error response. `clause` says what is wrong with one field, such as "it must be a whole number". */
export function envelope({ message, fields, clause }: ApiError): string {
  const { errors, field } = fields
  if (errors !== undefined) return JSON.stringify(errors)
  if (clause !== null && typeof field === 'string' && field !== '')
    return JSON.stringify({ [field]: [toSentence(clause.text)] })
  return JSON.stringify({ detail: message })
}

function toSentence(clause: string): string {
  return `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`
}
