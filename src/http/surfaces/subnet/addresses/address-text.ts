// Parses the IP addresses in requests to /api. Invalid ones get the error code INVALID_IP_FORMAT.

import {
  type Address,
  explainInvalidAddress,
  formatAddress,
  parseAddress,
} from '../../../../ledger/index.js'
import { asReason } from '../../../../lib/index.js'
import { ApiError, quoted } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'

/** Longer than any IPv6 address. */
export const ADDRESS_CHARS_MAX = 64

/** @param field the field name to use in errors @throws ApiError 422 */
export function readAddress(field: string, text: string): Address {
  const address = parseAddress(text)
  if (address !== null) return address
  const why = explainInvalidAddress(text) ?? asReason('it is not an address')
  throw new ApiError(
    422,
    'invalid-ip-format',
    `Invalid address ${quoted(text)} for ${field}: ${why.text}.`,
    { field, value: text.slice(0, ADDRESS_CHARS_MAX) },
    [],
    why,
  )
}

/** Parses the address in the path. @throws ApiError 422 */
export function addressOf(call: Call): Address {
  return readAddress('ip_address', call.param('ip_address'))
}

/** The address in canonical form, or null if none is given. @throws ApiError 422 */
export function canonicalOrNull(field: string, text: string | null | undefined): string | null {
  if (text === undefined || text === null || text === '') return null
  return canonicalAddress(readAddress(field, text))
}

export function canonicalAddress({ family, value }: Address): string {
  return formatAddress(family, value)
}
