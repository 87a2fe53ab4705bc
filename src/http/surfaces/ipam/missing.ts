// The error for a field that is optional in the schema but needed here.
import { ApiError } from '../../answer/api-error.js'

/** @param why why the field is required, e.g. "a host has one" */
export function missing(field: string, why: string | null = null): ApiError {
  const because = why === null ? '' : `: ${why}`
  const message = `Missing field ${field}${because}.`
  return new ApiError(400, 'invalid', message, { field }, [], `it is missing${because}`)
}
