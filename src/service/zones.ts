// What a caller may see of DNS zones. `reads.zones()` has them all, since it decides each allocation's full name.
import {
  type Allocation,
  type Cidr,
  cidrOfReverseName,
  type PublishedRecord,
  parseCidr,
  placeOfNetwork,
  recordsOf,
  type Zone,
  zoneNameOf,
} from '../ledger/index.js'
import { isFailure } from '../lib/index.js'
import type { PageRequest, Reads } from '../store/index.js'
import type { Access } from './access.js'
import { allPages } from './all-pages.js'
import { Refused } from './refusals.js'
import { networksWithin } from './scope/sight.js'
import { visitInSlices } from './time-slicer.js'

export type PublishedName = PublishedRecord & { readonly allocation: Allocation }

/** In id order. */
export function zonesSeenBy(access: Pick<Access, 'view' | 'rights'>): readonly Zone[] {
  return access.view.reads
    .zones()
    .all()
    .filter(zone => isSeen(access, zone))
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

/** What the caller's visible allocations publish in the zone, by their ids. Few may have a name, so it reads in slices. */
export async function readPublishedNames(
  access: Access,
  zone: Zone,
  { afterId, limit }: PageRequest,
): Promise<readonly PublishedName[]> {
  const networkIds = access.rights?.visible ? null : networkIdsOf(access.view.reads, zone)
  const found: PublishedName[] = []
  function* candidates() {
    for (const allocation of allPages(next => {
      const { reads } = access.view
      const page = { ...next, afterId: next.afterId || afterId }
      return networkIds === null
        ? reads.allocationPage({ networkId: null, ended: false }, page)
        : reads.inNetworks(networkIds).allocationPage(false, page)
    })) {
      if (found.length === limit) return
      yield allocation
    }
  }
  await visitInSlices(access, candidates(), allocation => {
    const { reads } = access.view
    for (const record of recordsOf(allocation, reads.zones(), reads.names.hasCname))
      if (record.zone.id === zone.id) found.push({ ...record, allocation })
  })
  return found
}

function isSeen({ rights }: Pick<Access, 'rights'>, { id }: Zone): boolean {
  return rights?.visible?.zoneIds.has(id) ?? true
}

/** Of the networks that may have addresses of the zone. */
function networkIdsOf(reads: Reads, { name, networks, vrfId }: Zone): number[] {
  const cidrs = [cidrOfReverseName(name), ...networks.map(text => parseCidr(text))].filter(
    (cidr): cidr is Cidr => cidr !== null && !isFailure(cidr),
  )
  const found = cidrs.flatMap(cidr => [
    ...reads.surroundings(vrfId, cidr, 0).containing.slice(-1),
    ...networksWithin(reads, vrfId, cidr),
  ])
  return [...new Set([...found, ...reads.plan.outsideNetworks(vrfId)].map(({ id }) => id))]
}
