// Finds the other zones whose content can change when a zone is added, edited or deleted.
//
// An incremental transfer interprets past changes with the present zones. A zone is therefore affected if any possible
// host would publish something else in it, whether or not that host exists. `zonesOfNamesakes` is the one exception.

import type { CommandContext } from '../../core/command-context.js'
import { isInZone, parentNameOf } from '../../core/dns/names.js'
import { NAMESAKES_MAX } from '../../core/dns/published.js'
import { addressBits } from '../../space/address/family.js'
import type { Cidr } from '../../space/address/range.js'
import type { Zone } from './entities.js'
import { delegationOf } from './transferred.js'
import { cidrsOfZone, storedCidr } from './zone-indexes.js'
import type { ZoneView } from './zone-table.js'

/**
 * Call it after the change has been stored.
 * @param zone the zone that was added, edited or deleted
 * @param old the zone before an edit; null if it was added or deleted
 */
export function zonesAffectedBy(context: CommandContext, zone: Zone, old: Zone | null): Zone[] {
  const { zones } = context.state
  const affected: Zone[][] = []
  const parent = zones.above(zone)
  if (parent !== null && (old === null || !hasSameDelegation(old, zone))) affected.push([parent])
  if (old === null) affected.push(zonesOfNamesakes(context, zone))

  const changedCidrs = [...cidrsOnlyIn(zone, old), ...(old ? cidrsOnlyIn(old, zone) : [])]
  if (changedCidrs.length > 0 || old?.ttl !== zone.ttl)
    affected.push(zonesWithGlueFrom(zones, zone))

  // Short host names move between this zone and the next one around the CIDR, and their PTR records follow.
  const outerZones = new Set<Zone>()
  for (const cidr of changedCidrs) {
    const outer = zones.networksAround(cidr).find(({ id }) => id !== zone.id)
    if (outer !== undefined) outerZones.add(zones.byName(outer.name) as Zone)
    affected.push(reverseZonesNamedBy(zones, zone, cidr))
  }
  for (const outer of outerZones) affected.push([outer], zonesWithGlueFrom(zones, outer))
  return [...new Set(affected.flat())].sort((a, b) => a.id - b.id)
}

type VrfCidr = Cidr & Pick<Zone, 'vrfId'>

function hasSameDelegation(a: Zone, b: Zone): boolean {
  return JSON.stringify(delegationOf(a)) === JSON.stringify(delegationOf(b))
}

function cidrsOnlyIn({ vrfId, networks }: Zone, other: Zone | null): VrfCidr[] {
  const shared = other?.vrfId === vrfId ? other.networks : []
  return networks
    .filter(text => !shared.includes(text))
    .map(text => ({ vrfId, ...storedCidr(text) }))
}

/** The reverse zones in which this CIDR of the forward zone can decide the full name of a host. */
function reverseZonesNamedBy(zones: ZoneView, zone: Zone, cidr: VrfCidr): Zone[] {
  const { vrfId } = cidr
  const belongsToInnerZone = (reversed: Cidr): boolean =>
    zones
      .networksAround({ vrfId, ...reversed })
      .some(({ id, prefixLength }) => id !== zone.id && prefixLength > cidr.prefixLength)
  return zones
    .reverseZonesOf(cidr)
    .filter(reverse => reverse.vrfId === vrfId && !cidrsOfZone(reverse).some(belongsToInnerZone))
}

/** The zones above this one that repeat the addresses of a name server in it. */
function zonesWithGlueFrom(zones: ZoneView, zone: Zone): Zone[] {
  if (zones.above(zone) === null) return []
  // If the zone has just been deleted, its parent answers for the server.
  const isOwn = (server: string): boolean =>
    isInZone(zone.name, zones.longestFor(server)?.name ?? '')
  return [...zones.serversWithin(zone.name)]
    .filter(isOwn)
    .flatMap(server => zones.namesWithGlue(server))
    .map(name => zones.byName(name) as Zone)
}

/**
 * While the zone lab.corp.example exists, a host in corp.example with the short name `lab` has no PTR record. Such a
 * host could be in any reverse zone of the company, so only those that exist are considered. `NameHistories` detects
 * the hosts that had the name earlier.
 */
function zonesOfNamesakes({ rows, state: { zones } }: CommandContext, { name }: Zone): Zone[] {
  const parent = zones.byName(parentNameOf(name))
  if (parent === null || parent.networks.length === 0) return []
  const hosts = rows.names.otherClaimsNamed(name.split('.', 1), 0)
  if (hosts.length >= NAMESAKES_MAX)
    return cidrsOnlyIn(parent, null).flatMap(cidr => reverseZonesNamedBy(zones, parent, cidr))
  return hosts
    .filter(host => zones.namesAround(host)[0] === parent.name)
    .flatMap(({ family, first }) =>
      zones.reverseZonesOf({ family, first, prefixLength: addressBits(family) }),
    )
    .filter(({ vrfId }) => vrfId === parent.vrfId)
}
