// The two custom fields by which a host says how DNS publishes it.

import { invalid, type Refused } from '../decision.js'
import type { Publisher } from './published.js'

/** RFC 2181, section 8. */
export const TTL_MAX = 2 ** 31 - 1
export const NAME_FIELDS: readonly string[] = ['dns_ttl', 'dns_only']

/** Of its address record; undefined if that is the zone's. */
export function dnsTtlOf({ details }: Pick<Publisher, 'details'>): number | undefined {
  return ttlOf(details?.customFields?.dns_ttl)
}

/** The one of its two records that it gives; undefined if both. */
export function dnsOnlyOf({ details }: Pick<Publisher, 'details'>): 'address' | 'ptr' | undefined {
  const only = details?.customFields?.dns_only
  return only === 'address' || only === 'ptr' ? only : undefined
}

/** Forms and spreadsheets give a number as text. */
function ttlOf(value: unknown): number | undefined {
  const isWhole = value != null && /^\d+$/.test(String(value))
  return isWhole && Number(value) <= TTL_MAX ? Number(value) : undefined
}

export function checkNameField(name: string, value: unknown): Refused | null {
  if (name === 'dns_ttl' && value !== '' && ttlOf(value) === undefined)
    return invalid('custom_fields.dns_ttl', value, 'must be a whole number of seconds, such as 30')
  if (name === 'dns_only' && !['', 'address', 'ptr'].includes(value as string))
    return invalid('custom_fields.dns_only', value, 'must be address or ptr')
  return null
}
