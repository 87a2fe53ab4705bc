// A host's `dns_ttl` may exceed its zone's TTL only if the user who set it managed that zone. The host can later end up
// in another zone, so the allocation stores in `ttlZoneId` the zone for which the user had that right. `servedTtlOf`
// caps the TTL in every other zone. Without a `ttlZoneId`, the TTL is never capped.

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

/** The zone that contains the host's name or, if there is none, the zone in which a short name would be published. */
function zoneOfHost(host: Publisher, zones: ZoneView): Zone | null {
  const name = fqdnOf({ ...host, details: null }, zones)
  if (name !== null) return zones.longestFor(name)
  const [zoneName] = zones.namesAround(host)
  return zoneName === undefined ? null : zones.byName(zoneName)
}

/** The `ttlZoneId` to store when a caller with these rights sets `dns_ttl`. */
export function ttlZoneIdFor(
  rights: Rights | null,
  host: Publisher,
  zones: ZoneView,
): number | undefined {
  if (rights === null || rights.permits('update')) return undefined
  const zone = zoneOfHost(host, zones)
  return zone !== null && rights.allows('manage', { zoneId: zone.id }) ? zone.id : NO_ZONE_ID
}

/** Whether the host's `dns_ttl` is limited to the TTL of its current zone. */
export function isTtlCapped(host: Publisher, zones: ZoneView): boolean {
  return host.details?.ttlZoneId !== undefined && isTtlCappedIn(host, zoneOfHost(host, zones))
}

/**
 * Whether to warn the caller that the host's `dns_ttl` is capped. A caller who cannot view the host's zone is warned
 * regardless of the value, so that the warning reveals neither the zone's TTL nor whether the zone exists.
 */
export function shouldWarnOfTtlCap(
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
 * Stores in `ttlZoneId` the rights of the user who sets a new `dns_ttl`. If an edit resends the same value, the rights
 * of the user who originally set it still apply.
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
  // The undo of an import omits `ttlZoneId` only for a value that predates this rule, and such a value is not capped.
  if (context.isReverting) return undefined
  return ttlZoneIdFor(context.rights, host, context.state.zones)
}

/** @param before if given, there is no warning when this earlier state of the host was already capped */
export function warnIfTtlCapped(
  context: CommandContext,
  host: Allocation,
  before?: Allocation,
): void {
  const { rights, state } = context
  if (!shouldWarnOfTtlCap(rights, host, state.zones)) return
  if (before !== undefined && isTtlCapped(before, state.zones)) return
  context.warn({ code: 'dns-ttl-capped', ip: formatAddress(host.family, host.first) })
}
