// The error for a field that is optional in the schema, but that this particular request needs.
import { becauseIt } from '../../../lib/index.js'
import { ApiError } from '../../answer/api-error.js'

/** @param why the reason the field is required, appended to the message */
export function missingFieldError(field: string, why: string | null = null): ApiError {
  const suffix = why === null ? '' : `: ${why}`
  const message = `Missing field ${field}${suffix}.`
  const clause = { ...becauseIt('missing'), text: `it is missing${suffix}` }
  // The last arguments: no extra headers, and the short form of the message for lists of invalid fields.
  return new ApiError(400, 'invalid', message, { field }, [], clause)
}
