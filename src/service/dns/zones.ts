// What a caller may see of DNS zones. `reads.zones()` has them all, since it decides each allocation's full name.
import {
  cidrsOfZone,
  parseCidr,
  placeOfNetwork,
  type Zone,
  zoneNameOf,
} from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import type { Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { Refused } from '../refusals.js'
import { networksWithin } from '../visibility/visibility.js'

const SORTED_DIGITS_MAX = 10

/** In id order. */
export function zonesSeenBy(access: Pick<Access, 'view' | 'rights'>): readonly Zone[] {
  const zones = access.view.reads.zones()
  const ids = access.rights?.visible?.zoneIds
  if (ids === undefined) return zones.all()
  return [...ids].sort((a, b) => a - b).flatMap(id => zones.byId(id) ?? [])
}

/** null if the zone is missing or hidden. */
export function zoneSeenBy(access: Pick<Access, 'view' | 'rights'>, id: number): Zone | null {
  const zone = access.view.reads.zones().byId(id)
  return zone !== null && isSeen(access, zone) ? zone : null
}

/** @param name or the CIDR of a reverse zone @throws Refused if it is missing or hidden */
export function requireZone(access: Access, name: string): Zone {
  const zone = access.view.reads.zones().byName(zoneNameOf(name) ?? '')
  if (zone !== null && isSeen(access, zone)) return zone
  throw new Refused({ code: 'zone-not-found', name })
}

export function zoneNetworksSeenBy(
  { rights }: Pick<Access, 'rights'>,
  { networks, vrfId }: Pick<Zone, 'networks' | 'vrfId'>,
): readonly string[] {
  if (!rights?.visible) return networks
  return networks.filter(text => {
    const cidr = parseCidr(text)
    return !isFailure(cidr) && rights.allows('view', placeOfNetwork({ ...cidr, vrfId }))
  })
}

/** Label by label from the right, with web-2 before web-10. A reverse zone is then in the order of its addresses. */
export function nameOrderKey(name: string): string {
  const labels = name.split('.').reverse().join(' ')
  return labels.replace(/\d+/g, digits => digits.padStart(SORTED_DIGITS_MAX, '0'))
}

export function isSeen({ rights }: Pick<Access, 'rights'>, { id }: Zone): boolean {
  return rights?.visible?.zoneIds.has(id) ?? true
}

/** Of the networks that may have addresses of the zone. */
export function networkIdsOf(reads: Reads, { name, networks, vrfId }: Zone): number[] {
  const found = cidrsOfZone({ name, networks }).flatMap(cidr => [
    ...reads.surroundings(vrfId, cidr, 0).containing.slice(-1),
    ...networksWithin(reads, vrfId, cidr),
  ])
  return [...new Set([...found, ...reads.plan.outsideNetworks(vrfId)].map(({ id }) => id))]
}
