// The error for a field that is optional in the schema, but that this particular request needs.
import { ApiError } from '../../answer/api-error.js'

/** @param why the reason the field is required, appended to the message */
export function missingFieldError(field: string, why: string | null = null): ApiError {
  const because = why === null ? '' : `: ${why}`
  const message = `Missing field ${field}${because}.`
  // The last arguments: no extra headers, and the short form of the message for lists of invalid fields.
  return new ApiError(400, 'invalid', message, { field }, [], `it is missing${because}`)
}
