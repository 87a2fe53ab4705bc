// The parameter `:revision` of the history's routes.
import { becauseIt } from '../../../../lib/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'

/** @throws ApiError 400 */
export function revisionOf(call: Call): number {
  const text = call.param('revision')
  if (/^[1-9]\d{0,14}$/.test(text)) return Number(text)
  throw invalidValueError('revision', text, becauseIt('whole-number'))
}
