// Filters and sorts the zones that a caller sees. It works in memory, in time slices.
import {
  addressBits,
  type Cidr,
  cidrContains,
  cidrsOfZone,
  isReverseName,
  type Zone,
  type ZoneView,
} from '../../ledger/index.js'
import { foldCase, lazy } from '../../lib/index.js'
import type { Access } from '../access.js'
import { type SearchWord, searchTerms } from '../search/search-terms.js'
import { visitInSlices } from '../time-slicer.js'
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

/** What the caller may see of a zone. Each part is computed at most once, however many words the search has. */
type SearchedZone = {
  readonly zone: Zone
  readonly vrfName: string
  readonly networks: () => readonly string[]
  readonly cidrs: () => readonly Cidr[]
}
/** A test looks only at the one zone, so that all the work of a search happens within the time slices. */
type ZoneTest = (zone: SearchedZone) => boolean

/** The sort keys by zone id, for each load of the state. They stay valid because a zone cannot be renamed. */
const orderKeys = new WeakMap<ZoneView, Map<number, string>>()

export async function listZones(access: Access, query: ZoneQuery): Promise<readonly Zone[]> {
  const { ids, text, vrfId, isReverse, overlaps } = query
  const tests: ZoneTest[] = []
  if (ids !== null) tests.push(({ zone }) => ids.has(zone.id))
  if (vrfId !== null) tests.push(({ zone }) => zone.vrfId === vrfId)
  if (isReverse !== null) tests.push(({ zone }) => isReverseName(zone.name) === isReverse)
  if (overlaps !== null) tests.push(overlapTest(overlaps))
  for (const word of new Set(foldCase(text).match(/\S+/g))) tests.push(wordTest(word))
  const found: Zone[] = []
  await visitInSlices(access, zonesSeenBy(access), zone => {
    const searched = searchedZone(access, zone)
    if (tests.every(test => test(searched))) found.push(zone)
  })
  return query.order === 'name' ? sortedByName(access, found) : found
}

function searchedZone(access: Access, zone: Zone): SearchedZone {
  const networks = lazy(() => zoneNetworksSeenBy(access, zone))
  return {
    zone,
    vrfName: foldCase(access.view.reads.vrf(zone.vrfId)?.name ?? ''),
    networks,
    cidrs: lazy(() => cidrsOfZone({ name: zone.name, networks: networks() })),
  }
}

/** @param word in lower case */
function wordTest(word: string): ZoneTest {
  const cidr = cidrOfWord(searchTerms(word).words[0])
  const overlaps = cidr && overlapTest(cidr)
  return searched =>
    `${searched.zone.name}.`.includes(word) ||
    searched.vrfName.includes(word) ||
    searched.networks().some(network => network.includes(word)) ||
    (overlaps?.(searched) ?? false)
}

/** An address counts as a CIDR with the longest prefix. */
export function cidrOfWord(word: SearchWord | undefined): Cidr | null {
  if (word?.type === 'cidr') return word.cidr
  if (word?.type !== 'address') return null
  const { family, value } = word.address
  return { family, first: value, prefixLength: addressBits(family) }
}

function overlapTest(cidr: Cidr): ZoneTest {
  return ({ cidrs }) => cidrs().some(own => cidrContains(own, cidr) || cidrContains(cidr, own))
}

function orderKeyOf(name: string): string {
  // The name itself separates `a1` from `a01`, so that no two zones have the same key.
  return `${Number(isReverseName(name))}${nameOrderKey(name)}\n${name}`
}

/** @param zones sorted by name @returns the index of the first zone that sorts after `name`, which need not exist */
export function indexAfterZone(zones: readonly Zone[], name: string): number {
  const key = orderKeyOf(name)
  let from = 0
  let to = zones.length
  while (from < to) {
    const middle = (from + to) >> 1
    if (orderKeyOf(zones[middle]?.name ?? '') <= key) from = middle + 1
    else to = middle
  }
  return from
}

async function sortedByName(access: Access, zones: readonly Zone[]): Promise<Zone[]> {
  const table = access.view.reads.zones()
  const keys = orderKeys.get(table) ?? new Map<number, string>()
  orderKeys.set(table, keys)
  const isMostlyOfDeletedZones = keys.size > 2 * table.size
  if (isMostlyOfDeletedZones) keys.clear()
  const keyed: { readonly key: string; readonly zone: Zone }[] = []
  await visitInSlices(access, zones, zone => {
    const key = keys.get(zone.id) ?? orderKeyOf(zone.name)
    keys.set(zone.id, key)
    keyed.push({ key, zone })
  })
  return keyed.sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key)).map(({ zone }) => zone)
}
