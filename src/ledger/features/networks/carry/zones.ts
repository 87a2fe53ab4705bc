// Which DNS zones follow a reshaped network, and what they become. Writes nothing.
import { isFailure } from '../../../../lib/index.js'
import type { CommandContext } from '../../../core/command-context.js'
import { cidrOfReverseName, isReverseName, reverseZoneNamesOf } from '../../../core/dns/names.js'
import type { Network } from '../../../core/entities.js'
import { formatCidr, parseCidr } from '../../../space/address/cidr-text.js'
import { cidrContains } from '../../../space/address/range.js'
import { type Zone, zonesMaxOf } from '../../dns/entities.js'
import type { ZoneView } from '../../dns/zone-table.js'
import { ZONE_LIST_LIMITS } from '../../dns/zone-terms.js'
import { freshZone, readNewZoneName } from '../../dns/zones.js'
import type { CarryObstacle, Followers, Shift } from './zones-and-grants.js'

/** `before` is null for a new reverse zone, whose id is 0. */
export type ZoneChange = {
  readonly before: Zone | null
  readonly after: Zone
  readonly obstacle: CarryObstacle | null
}

export function zonesFollowing(
  context: CommandContext,
  shifts: readonly Shift[],
): Followers<ZoneChange> {
  const { zones } = context.state
  const [first] = shifts
  if (first === undefined || zones.isEmpty) return { changes: [], obstacle: null }
  const changes =
    first.from.vrfId === first.to.vrfId
      ? [...resizedZone(zones, shifts), ...missingReverseZones(context, shifts, first.to)]
      : movedZones(zones, shifts, first)
  if (changes.length > 0 && context.rights !== null) return { changes, obstacle: 'not-permitted' }
  return { changes, obstacle: changes.find(({ obstacle }) => obstacle !== null)?.obstacle ?? null }
}

function zoneNaming(zones: ZoneView, network: Network): Zone | null {
  const cidr = formatCidr(network)
  const around = zones.namesAround(network).map(name => zones.byName(name))
  return around.find(zone => zone?.networks.includes(cidr)) ?? null
}

/** A CIDR is in one zone, so of merged networks only the first one's follows. The others keep their parts and names. */
function resizedZone(zones: ZoneView, shifts: readonly Shift[]): ZoneChange[] {
  const named = shifts.flatMap(shift => {
    const zone = zoneNaming(zones, shift.from)
    return zone === null ? [] : { zone, ...shift }
  })
  if (named[0] === undefined) return []
  const { zone, to } = named[0]
  const owner = zoneNaming(zones, to)
  if (owner === zone && cidrContains(to, named[0].from)) return []
  const replaced = named
    .filter(shift => shift.zone === zone && !hasZoneBetween(zones, zone, shift))
    .map(({ from }) => formatCidr(from))
  const cidr = formatCidr(to)
  const networks = [
    ...new Set([...zone.networks.map(text => (replaced.includes(text) ? cidr : text)), cidr]),
  ]
  const isFull = networks.length > ZONE_LIST_LIMITS.networks
  const obstacle = owner !== null && owner !== zone ? 'taken' : isFull ? 'limit' : null
  return [{ before: zone, after: { ...zone, networks }, obstacle }]
}

/** Such a zone would get the network's short names, if its own zone gave the old CIDR up. */
function hasZoneBetween(zones: ZoneView, own: Zone, { from, to }: Shift): boolean {
  const isBetween = (text: string) => {
    const cidr = parseCidr(text)
    return !isFailure(cidr) && cidrContains(to, cidr) && cidrContains(cidr, from)
  }
  return zones
    .namesAround(from)
    .some(name => name !== own.name && zones.byName(name)?.networks.some(isBetween))
}

/** A network that had a reverse zone gets those that it lacks, with the same servers and key. */
function missingReverseZones(
  context: CommandContext,
  shifts: readonly Shift[],
  to: Network,
): ZoneChange[] {
  const { zones } = context.state
  const answering = (name: string) => {
    const zone = zones.longestFor(name)
    return zone !== null && isReverseName(zone.name) ? zone : null
  }
  const model = shifts
    .filter(({ from }) => cidrContains(to, from))
    .flatMap(({ from }) => reverseZoneNamesOf(from))
    .map(answering)
    .find(zone => zone?.vrfId === to.vrfId)
  if (!model) return []
  const { vrfId, ttl, ns, contact, secondaries, tsigKey, tsig } = model
  const names = reverseZoneNamesOf(to).filter(name => answering(name)?.vrfId !== vrfId)
  const isFull = zones.size + names.length > zonesMaxOf(context.version)
  const hasOwnContact = contact !== freshZone(context, model.name).contact
  const settings = { vrfId, ttl, ns, secondaries, tsigKey, tsig, ...(hasOwnContact && { contact }) }
  return names.map(name => {
    const isTaken = answering(name) !== null || isFailure(readNewZoneName(context, name))
    const obstacle = isTaken ? 'taken' : isFull ? 'limit' : null
    return { before: null, after: { ...freshZone(context, name), ...settings }, obstacle }
  })
}

/** @param whole the outermost network, which takes the others along */
function movedZones(zones: ZoneView, shifts: readonly Shift[], whole: Shift): ZoneChange[] {
  const { vrfId } = whole.to
  const named = new Set(shifts.map(({ from }) => zoneNaming(zones, from)))
  const isInside = (text: string) => {
    const cidr = parseCidr(text)
    return !isFailure(cidr) && cidrContains(whole.from, cidr)
  }
  const liesInside = ({ name, networks }: Zone) => {
    const reversed = isReverseName(name) ? cidrOfReverseName(name) : null
    if (reversed !== null) return cidrContains(whole.from, reversed)
    return networks.length > 0 && networks.every(isInside)
  }
  const isTaken = (text: string) => {
    const cidr = parseCidr(text)
    return !isFailure(cidr) && zoneNaming(zones, { ...whole.to, ...cidr }) !== null
  }
  return zones.all().flatMap((before): ZoneChange | [] => {
    if (before.vrfId !== whole.from.vrfId) return []
    const after = { ...before, vrfId }
    if (liesInside(before))
      return { before, after, obstacle: before.networks.some(isTaken) ? 'taken' : null }
    return named.has(before) ? { before, after, obstacle: 'other-networks' } : []
  })
}
