// Filters and sorts the zones that a caller sees. It works in memory, in time slices.
import {
  addressBits,
  type Cidr,
  cidrContains,
  cidrsOfZone,
  isReverseName,
  type Zone,
  type ZoneView,
} from '../ledger/index.js'
import { foldCase } from '../lib/index.js'
import type { Access } from './access.js'
import { type SearchWord, searchTerms } from './search-terms.js'
import { visitInSlices } from './time-slicer.js'
import { nameOrderKey, zoneNetworksSeenBy, zonesSeenBy } from './zones.js'

export type ZoneQuery = {
  readonly ids: ReadonlySet<number> | null
  readonly text: string
  readonly vrfId: number | null
  readonly isReverse: boolean | null
  readonly overlaps: Cidr | null
  /** By name, forward zones come first, and reverse zones follow in the order of their addresses. */
  readonly order: 'id' | 'name'
}
type ZoneTest = (zone: Zone) => boolean

/** The sort keys by zone id, for each load of the state. They stay valid because a zone cannot be renamed. */
const orderKeys = new WeakMap<ZoneView, Map<number, string>>()

export async function listZones(access: Access, query: ZoneQuery): Promise<readonly Zone[]> {
  const { ids, text, vrfId, isReverse, overlaps } = query
  const tests = (text.match(/\S+/g) ?? []).map(word => wordTest(access, word))
  if (ids !== null) tests.push(zone => ids.has(zone.id))
  if (vrfId !== null) tests.push(zone => zone.vrfId === vrfId)
  if (isReverse !== null) tests.push(zone => isReverseName(zone.name) === isReverse)
  if (overlaps !== null) tests.push(overlapTest(access, overlaps))
  const found: Zone[] = []
  await visitInSlices(access, zonesSeenBy(access), zone => {
    if (tests.every(test => test(zone))) found.push(zone)
  })
  return query.order === 'name' ? sortedByName(access, found) : found
}

function wordTest(access: Access, typed: string): ZoneTest {
  const text = foldCase(typed)
  const cidr = cidrOfWord(searchTerms(typed).words[0])
  const overlaps = cidr && overlapTest(access, cidr)
  const vrfs = access.view.reads.vrfs().filter(({ name }) => foldCase(name).includes(text))
  const vrfIds = new Set(vrfs.map(({ id }) => id))
  return zone =>
    `${zone.name}.`.includes(text) ||
    vrfIds.has(zone.vrfId) ||
    zoneNetworksSeenBy(access, zone).some(network => network.includes(text)) ||
    (overlaps?.(zone) ?? false)
}

/** An address counts as a CIDR with the longest prefix. */
export function cidrOfWord(word: SearchWord | undefined): Cidr | null {
  if (word?.type === 'cidr') return word.cidr
  if (word?.type !== 'address') return null
  const { family, value } = word.address
  return { family, first: value, prefixLength: addressBits(family) }
}

function overlapTest(access: Access, cidr: Cidr): ZoneTest {
  const zones = access.view.reads.zones()
  const reverseIds = new Set<number>()
  // The zones further up count too. Otherwise, their absence would reveal a zone that the caller may not see.
  for (const lowest of zones.reverseZonesOf(cidr))
    for (let zone: Zone | null = lowest; zone && isReverseName(zone.name); zone = zones.above(zone))
      reverseIds.add(zone.id)
  return zone => {
    if (zone.networks.length === 0) return reverseIds.has(zone.id)
    const visible = cidrsOfZone({ name: zone.name, networks: zoneNetworksSeenBy(access, zone) })
    return visible.some(own => cidrContains(own, cidr) || cidrContains(cidr, own))
  }
}

async function sortedByName(access: Access, zones: readonly Zone[]): Promise<Zone[]> {
  const table = access.view.reads.zones()
  const keys = orderKeys.get(table) ?? new Map<number, string>()
  orderKeys.set(table, keys)
  const isMostlyOfDeletedZones = keys.size > 2 * table.size
  if (isMostlyOfDeletedZones) keys.clear()
  const keyed: { readonly key: string; readonly zone: Zone }[] = []
  await visitInSlices(access, zones, zone => {
    const key = keys.get(zone.id) ?? `${Number(isReverseName(zone.name))}${nameOrderKey(zone.name)}`
    keys.set(zone.id, key)
    keyed.push({ key, zone })
  })
  return keyed.sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key)).map(({ zone }) => zone)
}
