// What a caller may see of DNS zones. `reads.zones()` has them all, since it decides each allocation's full name.
import {
  type Allocation,
  type Cidr,
  cidrOfReverseName,
  claimText,
  keyOfName,
  overrulesPtr,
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
import { matchesRecord } from './search-matcher.js'
import type { SearchTerms } from './search-terms.js'
import { visitInSlices } from './time-slicer.js'

const SORTED_DIGITS_MAX = 10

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

type NamesRequest = PageRequest & { readonly terms: SearchTerms }

/** What the caller's visible allocations publish in the zone, by their ids. */
export async function readPublishedNames(
  access: Access,
  zone: Zone,
  request: NamesRequest,
): Promise<readonly PublishedName[]> {
  const found: PublishedName[] = []
  await visitNames(access, zone, request, name => found.push(name))
  return found
}

/** The first `limit` names in the order of `nameOrderKey`. Reads the whole zone, but keeps few more than those. */
export async function readSortedNames(
  access: Access,
  zone: Zone,
  { terms, limit }: Omit<NamesRequest, 'afterId'>,
): Promise<readonly PublishedName[]> {
  let kept: { readonly key: string; readonly name: PublishedName }[] = []
  const first = () =>
    kept.sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key)).slice(0, limit)
  await visitNames(access, zone, { terms, afterId: 0, limit: Number.POSITIVE_INFINITY }, name => {
    if (kept.push({ key: nameOrderKey(name), name }) > 2 * limit) kept = first()
  })
  return first().map(({ name }) => name)
}

/** Label by label from the right, with web-2 before web-10. A reverse zone is then in the order of its addresses. */
function nameOrderKey({ name, type }: PublishedRecord): string {
  const labels = name.split('.').reverse().join(' ')
  return `${labels.replace(/\d+/g, digits => digits.padStart(SORTED_DIGITS_MAX, '0'))}\n${type}`
}

/** Few allocations may have a name, so it reads in slices. */
async function visitNames(
  access: Access,
  zone: Zone,
  { afterId, limit, terms }: NamesRequest,
  visit: (name: PublishedName) => void,
): Promise<void> {
  const networkIds = access.rights?.visible ? null : networkIdsOf(access.view.reads, zone)
  let count = 0
  function* candidates() {
    for (const allocation of allPages(next => {
      const { reads } = access.view
      const page = { ...next, afterId: next.afterId || afterId }
      return networkIds === null
        ? reads.allocationPage({ networkId: null, ended: false }, page)
        : reads.inNetworks(networkIds).allocationPage(false, page)
    })) {
      if (count === limit) return
      yield allocation
    }
  }
  await visitInSlices(access, candidates(), allocation => {
    const { reads } = access.view
    for (const record of recordsOf(allocation, reads.zones(), reads.names.hasCname))
      if (record.zone.id === zone.id && matchesName(record, allocation, terms)) {
        const entered =
          record.type === 'PTR' ? reads.names.recordsNamed(keyOfName(record.name)) : []
        if ([...entered].some(overrulesPtr)) continue
        count++
        visit({ ...record, allocation })
      }
  })
}

/** A PTR is found by its address too. */
function matchesName(record: PublishedRecord, allocation: Allocation, terms: SearchTerms): boolean {
  const data = record.type === 'PTR' ? `${record.data} ${claimText(allocation)}` : record.data
  return matchesRecord({ ...record, data }, terms)
}

function isSeen({ rights }: Pick<Access, 'rights'>, { id }: Zone): boolean {
  return rights?.visible?.zoneIds.has(id) ?? true
}

/** Of the networks that may have addresses of the zone. */
export function networkIdsOf(reads: Reads, { name, networks, vrfId }: Zone): number[] {
  const cidrs = [cidrOfReverseName(name), ...networks.map(text => parseCidr(text))].filter(
    (cidr): cidr is Cidr => cidr !== null && !isFailure(cidr),
  )
  const found = cidrs.flatMap(cidr => [
    ...reads.surroundings(vrfId, cidr, 0).containing.slice(-1),
    ...networksWithin(reads, vrfId, cidr),
  ])
  return [...new Set([...found, ...reads.plan.outsideNetworks(vrfId)].map(({ id }) => id))]
}
