// What an allocation publishes in DNS. Answers, transfers and serials all come from here, so they cannot disagree.

import type { Zone } from '../../features/dns/entities.js'
import type { ZoneView } from '../../features/dns/zone-table.js'
import { formatAddress } from '../../space/address/address-text.js'
import { addressBits } from '../../space/address/family.js'
import type { Allocation, AllocationDetails } from '../entities.js'
import { dnsOnlyOf, servedTtlOf } from './name-fields.js'
import { DNS_NAME_LENGTH_MAX, dnsNameOf, isReverseName, nameKeyOf, reverseNameOf } from './names.js'

/** All that decides what an allocation publishes. */
export type Publisher = Pick<
  Allocation,
  'vrfId' | 'family' | 'first' | 'kind' | 'status' | 'hostname'
> & {
  readonly details?: Partial<
    Pick<AllocationDetails, 'mac' | 'otherMacs' | 'unpublished' | 'customFields' | 'ttlZoneId'>
  > | null
}

/** Any number of allocations may share a host name. One question reads this many, whose records fit a message. */
export const PUBLISHERS_MAX = 2000

/** The rule on what may be published reads this many rows of one name. If it finds that many, the name is `crowded`. */
export const NAMESAKES_MAX = 64

export type NameObstacle = 'reserved' | 'taken' | 'wildcard' | 'crowded'

type AnswerWarning<Code> = { readonly code: Code; readonly name: string; readonly ip: string }

export type NameWarning =
  /** The allocation has the host name, but DNS does not answer with it. */
  | { readonly code: 'name-not-published'; readonly name: string; readonly reason: NameObstacle }
  | AnswerWarning<'record-points-here'>
  | AnswerWarning<'record-left-behind'>
  | AnswerWarning<'name-hidden-by-cname'>
  | AnswerWarning<'name-delegated'>
  /** `name` is what the record of the address says. */
  | AnswerWarning<'ptr-overruled'>
  /** In these two, `ip` had the name before. */
  | AnswerWarning<'name-shared'>
  | AnswerWarning<'name-taken-from-client'>
  /** These three name no zone, as the caller may not see it. */
  | { readonly code: 'dns-ttl-capped'; readonly ip: string }
  | { readonly code: 'dns-ttl-ignored' }
  | { readonly code: 'dns-only-ignored' }

export type PublishedRecord = {
  readonly zone: Zone
  readonly name: string
  readonly type: 'A' | 'AAAA' | 'PTR'
  readonly data: string
  /** The host's own. */
  readonly ttl?: number
}

/**
 * At most an address record and a PTR, in that order. Records entered by hand stand beside them, and may be equal to
 * them; only a CNAME displaces the address record. For the PTR, see `overrulesPtr`.
 */
export function recordsOf(
  allocation: Publisher,
  zones: ZoneView,
  hasCname: (name: string) => boolean,
): PublishedRecord[] {
  const name = fullNameOf(allocation, zones)
  if (name === null) return []
  const { vrfId, family, first } = allocation
  const records: PublishedRecord[] = []
  const zone = forwardZoneOf(allocation, zones, name)
  const ttl = zone === null ? undefined : servedTtlOf(allocation, zone)
  if (zone !== null && !hasCname(name))
    records.push({
      zone,
      name,
      type: family === 4 ? 'A' : 'AAAA',
      data: formatAddress(family, first),
      ...(ttl !== undefined && { ttl }),
    })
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
): PublishedRecord[] {
  return records.filter(
    ({ name, data, ttl }) =>
      !others.some(other => other.name === name && other.data === data && other.ttl === ttl),
  )
}

/** The allocation's name in one of our forward zones; null if it has none there. */
export function fqdnOf(allocation: Publisher, zones: ZoneView): string | null {
  const name = fullNameOf(allocation, zones)
  return name !== null && forwardZoneOf(allocation, zones, name) !== null ? name : null
}

/** As the rule on names must see it: whoever may edit the allocation can take `dns_only` away at any time. */
export function withBothRecords(allocation: Publisher): Publisher {
  if (dnsOnlyOf(allocation) === undefined) return allocation
  return { ...allocation, details: { ...allocation.details, customFields: {} } }
}

export function isUnpublished({ details }: Pick<Publisher, 'details'>): boolean {
  return details?.unpublished === true
}

/** The key by which DNS finds the allocation. Unpublished names have none, so that they use up no bound on reads. */
export function publishedKeyOf(allocation: Pick<Publisher, 'hostname' | 'details'>): string | null {
  return isUnpublished(allocation) ? null : nameKeyOf(allocation.hostname)
}

/** A name with dots is full, even if it lies in none of our zones. */
function fullNameOf(allocation: Publisher, zones: ZoneView): string | null {
  const { hostname, kind, status } = allocation
  if (zones.isEmpty || hostname === null || kind !== 'address' || status !== 'allocated')
    return null
  const name = isUnpublished(allocation) ? null : dnsNameOf(hostname)
  if (name === null || name.includes('.')) return name
  const [zoneName] = zones.namesAround(allocation)
  const full = `${name}.${zoneName}`
  // A bare name must not reach the apex of a zone further down.
  const isUsable = full.length <= DNS_NAME_LENGTH_MAX && zones.byName(full) === null
  return zoneName !== undefined && isUsable ? full : null
}

function forwardZoneOf(allocation: Publisher, zones: ZoneView, name: string): Zone | null {
  const zone = dnsOnlyOf(allocation) === 'ptr' ? null : zones.longestFor(name)
  return zone !== null && zones.namesAround(allocation).includes(zone.name) ? zone : null
}
