// Tells a request that the server does not know from one with a value that it refuses.
import { RefusedError } from '../client/index.js'

const UNKNOWN_ROUTE_REASONS: readonly (string | null)[] = [
  'no-such-path',
  'method-not-allowed',
  'no-dry-run',
]

/** @returns the query parameter or body field that the server does not know; null for any other error */
export function unknownParameterOf(error: unknown): string | null {
  const body = error instanceof RefusedError ? Object(error.body) : {}
  return 'known' in body ? String(body.field) : null
}

export function isUnknownRequest(error: unknown): boolean {
  if (!(error instanceof RefusedError)) return false
  return UNKNOWN_ROUTE_REASONS.includes(error.reason) || unknownParameterOf(error) !== null
}

/** For a lookup that tries the user's text in a filter, which refuses text that it could never match. */
export function nullIfValueRefused(error: unknown): null {
  const isBadRequest = error instanceof RefusedError && error.status === 400
  if (isBadRequest && !isUnknownRequest(error)) return null
  throw error
}
