// Derives the DNS records that an allocation publishes. Query answers, zone transfers and serials all use these
// functions, so they cannot disagree.

import type { Zone } from '../../features/dns/entities.js'
import type { ZoneView } from '../../features/dns/zone-table.js'
import { formatAddress } from '../../space/address/address-text.js'
import { addressBits } from '../../space/address/family.js'
import type { Allocation, AllocationDetails } from '../entities.js'
import { dnsOnlyOf, servedTtlOf } from './name-fields.js'
import { DNS_NAME_LENGTH_MAX, dnsNameOf, isReverseName, nameKeyOf, reverseNameOf } from './names.js'

/** The fields of an allocation that determine its DNS records. */
export type Publisher = Pick<
  Allocation,
  'vrfId' | 'family' | 'first' | 'kind' | 'status' | 'hostname'
> & {
  readonly details?: Partial<
    Pick<AllocationDetails, 'mac' | 'otherMacs' | 'unpublished' | 'customFields' | 'ttlZoneId'>
  > | null
}

/** Any number of allocations may share a host name. A query reads at most this many, so the answer fits a message. */
export const PUBLISHERS_MAX = 2000

/** name-rule.ts reads at most this many rows for one name. If it reaches the limit, the name counts as `crowded`. */
export const NAMESAKES_MAX = 64

export type NameObstacle = 'reserved' | 'taken' | 'wildcard' | 'crowded'

type AnswerWarning<Code> = { readonly code: Code; readonly name: string; readonly ip: string }

export type NameWarning =
  /** The allocation has the host name, but DNS does not answer with it. */
  | { readonly code: 'name-not-published'; readonly name: string; readonly reason: NameObstacle }
  | AnswerWarning<'record-points-here'>
  | AnswerWarning<'record-left-behind'>
  | { readonly code: 'cname-left-behind'; readonly name: string; readonly target: string }
  /** For a record of another type that names a host, such as MX. */
  | {
      readonly code: 'target-left-behind'
      readonly type: string
      readonly name: string
      readonly target: string
    }
  /** `names` lists the first few of them. */
  | {
      readonly code: 'names-unpublished'
      readonly zone: string
      readonly count: number
      readonly names: string
    }
  | { readonly code: 'many-names-unpublished'; readonly zone: string }
  /** The API gives this warning, and it is not stored. */
  | { readonly code: 'txt-keeps-quotes' }
  | AnswerWarning<'name-hidden-by-cname'>
  | AnswerWarning<'name-delegated'>
  /** `name` is the target of the record that overrides the host's PTR. */
  | AnswerWarning<'ptr-overruled'>
  /** In the next two warnings, `ip` is the address that already had the name. */
  | AnswerWarning<'name-shared'>
  | AnswerWarning<'name-taken-from-client'>
  /** The next three warnings do not name the zone, because the caller may not be allowed to view it. */
  | { readonly code: 'dns-ttl-capped'; readonly ip: string }
  | { readonly code: 'dns-ttl-ignored' }
  | { readonly code: 'dns-only-ignored' }

export type PublishedRecord = {
  readonly zone: Zone
  readonly name: string
  readonly type: 'A' | 'AAAA' | 'PTR'
  readonly data: string
  /** The host's own TTL. If it is absent, the zone's TTL applies. */
  readonly ttl?: number
}

/**
 * Returns at most one address record (A or AAAA) and one PTR, in that order. Manually entered records are served
 * alongside these, and may duplicate them. Only a CNAME suppresses the address record; for the PTR, see `overrulesPtr`.
 */
export function recordsOf(
  allocation: Publisher,
  zones: ZoneView,
  hasCname: (name: string) => boolean,
): PublishedRecord[] {
  const fullName = fullNameOf(allocation, zones)
  if (fullName === null) return []
  const { name, zone } = fullName
  const { vrfId, family, first } = allocation
  const records: PublishedRecord[] = []
  const ttl = zone === null ? undefined : servedTtlOf(allocation, zone)
  if (zone !== null && !hasCname(name)) {
    const type = family === 4 ? 'A' : 'AAAA'
    const data = formatAddress(family, first)
    records.push(ttl === undefined ? { zone, name, type, data } : { zone, name, type, data, ttl })
  }
  if (dnsOnlyOf(allocation) === 'address') return records
  const reverseName = reverseNameOf({ family, first, prefixLength: addressBits(family) })
  const reverse = zones.longestFor(reverseName)
  if (reverse?.vrfId === vrfId && isReverseName(reverse.name))
    records.push({ zone: reverse, name: reverseName, type: 'PTR', data: name })
  return records
}

/** Whether a record of this type, under the reverse name of an address, is answered in place of its host's PTR. */
export function overrulesPtr({ type }: { readonly type: string }): boolean {
  return type === 'PTR' || type === 'CNAME'
}

export function missingFrom(
  others: readonly PublishedRecord[],
  records: readonly PublishedRecord[],
): readonly PublishedRecord[] {
  if (others.length === 0 || records.length === 0) return records
  return records.filter(
    ({ name, data, ttl }) =>
      !others.some(other => other.name === name && other.data === data && other.ttl === ttl),
  )
}

/** The allocation's name in one of our forward zones; null if it has none there. */
export function fqdnOf(allocation: Publisher, zones: ZoneView): string | null {
  const fullName = fullNameOf(allocation, zones)
  return fullName?.zone ? fullName.name : null
}

/**
 * The allocation without its `dns_only` setting. Name checks must ignore that setting, because anyone who may edit the
 * allocation can remove it at any time.
 */
export function withBothRecords(allocation: Publisher): Publisher {
  if (dnsOnlyOf(allocation) === undefined) return allocation
  return { ...allocation, details: { ...allocation.details, customFields: {} } }
}

export function isUnpublished({ details }: Pick<Publisher, 'details'>): boolean {
  return details?.unpublished === true
}

/**
 * The index key by which DNS finds the allocation. An unpublished name has none, so that it does not count towards the
 * limits on rows read.
 */
export function publishedKeyOf(allocation: Pick<Publisher, 'hostname' | 'details'>): string | null {
  return isUnpublished(allocation) ? null : nameKeyOf(allocation.hostname)
}

/** `zone` is the forward zone that publishes the name for this address; null if there is none. */
type FullName = { readonly name: string; readonly zone: Zone | null }

/** Appends the zone to a single-label host name. A name with dots is already complete, even outside our zones. */
function fullNameOf(allocation: Publisher, zones: ZoneView): FullName | null {
  const { hostname, kind, status } = allocation
  if (zones.isEmpty || hostname === null || kind !== 'address' || status !== 'allocated')
    return null
  const name = isUnpublished(allocation) ? null : dnsNameOf(hostname)
  if (name === null) return null
  const hasAddressRecord = dnsOnlyOf(allocation) !== 'ptr'
  if (name.includes('.')) {
    const zone = hasAddressRecord ? zones.longestFor(name) : null
    const coversAddress = zone !== null && zones.namesAround(allocation).includes(zone.name)
    return { name, zone: coversAddress ? zone : null }
  }
  const zoneName = zones.namesAround(allocation)[0]
  if (zoneName === undefined) return null
  const full = `${name}.${zoneName}`
  // A single-label name must not expand to the apex of a child zone, as `lab` would with a zone `lab.example.com`.
  const isUsable = full.length <= DNS_NAME_LENGTH_MAX && zones.byName(full) === null
  return isUsable ? { name: full, zone: hasAddressRecord ? zones.byName(zoneName) : null } : null
}
