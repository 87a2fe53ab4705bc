// A host's `dns_ttl` may exceed its zone's TTL only if its author managed that zone. Names and zones change later, so
// the allocation keeps what its author was allowed, and `servedTtlOf` applies that to the zone of the moment.

import { TTL_RIGHTS_VERSION } from '../../declarations/command-versions.js'
import type { Zone } from '../../features/dns/entities.js'
import type { ZoneView } from '../../features/dns/zone-table.js'
import { formatAddress } from '../../space/address/address-text.js'
import type { Rights } from '../access/rights.js'
import type { AllocationFacts } from '../allocation-facts.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'
import { dnsTtlOf, isTtlCappedIn, NO_ZONE_ID } from './name-fields.js'
import { fqdnOf, type Publisher } from './published.js'

type TtlFacts = {
  readonly [Fact in 'ttlCapped' | 'ttlZoneId']?: AllocationFacts[Fact] | undefined
}

/** The zone of the host's name or, while it has none there, the zone that a short name would go into. */
function zoneOfHost(host: Publisher, zones: ZoneView): Zone | null {
  const name = fqdnOf({ ...host, details: null }, zones)
  if (name !== null) return zones.longestFor(name)
  const [zoneName] = zones.namesAround(host)
  return zoneName === undefined ? null : zones.byName(zoneName)
}

/** The `ttlZoneId` of a `dns_ttl` that is written with these rights. */
export function ttlZoneIdFor(
  rights: Rights | null,
  host: Publisher,
  zones: ZoneView,
): number | undefined {
  if (rights === null || rights.permits('update')) return undefined
  const zone = zoneOfHost(host, zones)
  return zone !== null && rights.allows('manage', { zoneId: zone.id }) ? zone.id : NO_ZONE_ID
}

/** Whether its `dns_ttl` counts only up to the TTL of the zone that it is in now. */
export function isTtlCapped(host: Publisher, zones: ZoneView): boolean {
  return host.details?.ttlZoneId !== undefined && isTtlCappedIn(host, zoneOfHost(host, zones))
}

/**
 * Whether to tell the caller that the host's `dns_ttl` is capped. Who sees no zone of the host is told whatever the
 * value, so she learns neither a hidden zone's TTL nor that there is one.
 */
export function isCapWorthTelling(
  rights: Rights | null,
  host: Publisher,
  zones: ZoneView,
): boolean {
  if (host.kind !== 'address' || !isTtlCapped(host, zones)) return false
  const zone = zoneOfHost(host, zones)
  const isSeen = zone !== null && (rights?.allows('view', { zoneId: zone.id }) ?? true)
  return !isSeen || (dnsTtlOf(host) ?? 0) > zone.ttl
}

/**
 * Notes what the author of a new `dns_ttl` is allowed. A value that is sent back unchanged keeps its author.
 * @param before null for a new allocation
 */
export function withTtlRights(
  context: CommandContext,
  host: Allocation,
  before: Allocation | null,
  set: TtlFacts,
): Allocation {
  if (context.version < TTL_RIGHTS_VERSION || host.details === null) return host
  const ttlZoneId = nextTtlZoneId(context, host, before, set)
  if (ttlZoneId === host.details.ttlZoneId) return host
  const { ttlZoneId: _, ...others } = host.details
  return { ...host, details: ttlZoneId === undefined ? others : { ...others, ttlZoneId } }
}

function nextTtlZoneId(
  context: CommandContext,
  host: Allocation,
  before: Allocation | null,
  set: TtlFacts,
): number | undefined {
  const ttl = dnsTtlOf(host)
  if (ttl === undefined) return undefined
  if (set.ttlZoneId !== undefined) return set.ttlZoneId ?? undefined
  if (set.ttlCapped) return NO_ZONE_ID
  const isUnchanged = before !== null && ttl === dnsTtlOf(before) && set.ttlCapped === undefined
  if (isUnchanged) return host.details?.ttlZoneId
  // The undo of an import names no `ttlZoneId` only if the value is older than this rule.
  if (context.isReverting) return undefined
  return ttlZoneIdFor(context.rights, host, context.state.zones)
}

/** @param before if given, a cap that it had already is no news */
export function warnIfTtlCapped(
  context: CommandContext,
  host: Allocation,
  before?: Allocation,
): void {
  const { rights, state } = context
  if (!isCapWorthTelling(rights, host, state.zones)) return
  if (before !== undefined && isTtlCapped(before, state.zones)) return
  context.warn({ code: 'dns-ttl-capped', ip: formatAddress(host.family, host.first) })
}
