// The two custom fields by which a host says how DNS publishes it.

import { because } from '../../../lib/index.js'
import { TTL_RIGHTS_VERSION } from '../../declarations/command-versions.js'
import type { Zone } from '../../features/dns/entities.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused } from '../decision.js'
import type { Publisher } from './published.js'

/** RFC 2181, section 8. */
export const TTL_MAX = 2 ** 31 - 1
export const NAME_FIELDS: readonly string[] = ['dns_ttl', 'dns_only']
/** As a `ttlZoneId`: the author of `dns_ttl` did not manage the host's zone. */
export const NO_ZONE_ID = 0

/** As it was written; undefined if it has none that means something. */
export function dnsTtlOf({ details }: Pick<Publisher, 'details'>): number | undefined {
  return ttlOf(details?.customFields?.dns_ttl)
}

/** Of its address record in that zone; undefined if that is the zone's. */
export function servedTtlOf(host: Pick<Publisher, 'details'>, zone: Zone): number | undefined {
  const ttl = ttlOf(host.details?.customFields?.dns_ttl)
  return ttl !== undefined && ttl > zone.ttl && isTtlCappedIn(host, zone) ? undefined : ttl
}

export function isTtlCappedIn({ details }: Pick<Publisher, 'details'>, zone: Zone | null): boolean {
  return details?.ttlZoneId !== undefined && details.ttlZoneId !== zone?.id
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

/** @param name one of `NAME_FIELDS` */
export function isMeaningless(name: string, value: unknown): boolean {
  if (value == null || value === '') return false
  return name === 'dns_ttl' ? ttlOf(value) === undefined : value !== 'address' && value !== 'ptr'
}

/** Programs may have used these names before they meant something, so any value is stored. Version 17 refused some. */
export function checkNameField(
  context: CommandContext,
  name: string,
  value: unknown,
): Refused | null {
  if (!isMeaningless(name, value)) return null
  const isTtl = name === 'dns_ttl'
  if (context.version < TTL_RIGHTS_VERSION) {
    const reason = isTtl ? because('seconds', { example: 30 }) : 'must be address or ptr'
    return invalid(`custom_fields.${name}`, value, reason)
  }
  const code = isTtl ? 'dns-ttl-ignored' : 'dns-only-ignored'
  // Once is enough for a bulk, whose other warnings need the room.
  if (!context.warnings?.some(warning => warning.code === code)) context.warn({ code })
  return null
}
