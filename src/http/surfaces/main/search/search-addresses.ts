// The addresses that /api/v1/search finds. An address's "occupant" is whatever takes it up: an allocation, hold,
// reservation or gateway.

import {
  type Address,
  type Allocation,
  addressBits,
  cidrOfReverseName,
  DEFAULT_VRF_ID,
  formatAddress,
  fqdnOf,
  type Network,
  usableRange,
} from '../../../../ledger/index.js'
import { anyValuePattern } from '../../../../lib/index.js'
import {
  indexTerms,
  type Occupant,
  onlyWord,
  type Reads,
  rangeOfOccupant,
  type SearchIndexResult,
  type SearchWord,
  searchTerms,
  visitInSlices,
} from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import { requestedTags } from '../../../lists/tag-filter.js'
import {
  networkFields,
  occupantFields,
  type Result,
  siteField,
  writeResult,
} from './search-results.js'

/** Pages reach this far into the default VRF's matches, and into those of the other VRFs. */
const ROWS_MAX = 1000
const LABEL_AND_DOT = /^(?![\d.]+$)[\w-]+\./

export type AddressSearch = {
  readonly q: string
  /** null searches everywhere. */
  readonly networkId: number | null
  /** How many of the first results the caller needs. */
  readonly count: number
}

/** An address that was asked for comes first, once for each VRF, even if it is free. */
export async function findAddresses(
  call: Call,
  search: AddressSearch,
): Promise<SearchIndexResult<Result>> {
  const { reads } = call.view
  const word = search.networkId === null ? onlyWord(searchTerms(search.q)) : null
  const address = word && addressOf(word)
  const exact = address === null ? new Map<number, Result>() : await exactMatches(call, address)
  const named = await findByFullName(call, search)
  const namedIds = new Set(named.map(({ id }) => id))
  // The index finds the exact matches again. All of them must be seen, to be left out of the total.
  const found = await findOccupants(
    call,
    exact.size + named.length > 0 ? { ...search, count: ROWS_MAX } : search,
  )
  const others = found.rows
    .filter(row => row.kind !== 'allocation' || !namedIds.has(row.allocation.id))
    .filter(row => address === null || !exact.has(placeOf(row).vrfId) || !covers(row, address))
  const occupants = [
    ...named.map(allocation => ({ kind: 'allocation', allocation }) as const),
    ...others,
  ]
  return {
    rows: [...exact.values(), ...occupants.map(row => () => presentOccupant(reads, row))],
    total: exact.size + named.length + found.total - (found.rows.length - others.length),
    totalIsExact: found.totalIsExact && named.length < ROWS_MAX,
  }
}

/** Also reads the name of a PTR. */
function addressOf(word: SearchWord): Address | null {
  if (word.type === 'address') return word.address
  const cidr = word.text.endsWith('.arpa') ? cidrOfReverseName(word.text) : null
  if (cidr === null || cidr.prefixLength < addressBits(cidr.family)) return null
  return { family: cidr.family, value: cidr.first }
}

/** The index has `web-1`, and only the zones make that `web-1.corp.example`. The zone's name may be unfinished. */
async function findByFullName(call: Call, { q, networkId }: AddressSearch): Promise<Allocation[]> {
  const { words, vlanId } = searchTerms(q)
  const zones = call.view.reads.zones()
  const word = words.find(({ type, text }) => type === 'text' && LABEL_AND_DOT.test(text))
  if (word === undefined || zones.isEmpty) return []
  const query = {
    ...indexTerms({ words: words.filter(other => other !== word), vlanId }),
    ...{ vrfId: null, within: null, owner: null, field: null, states: [], tags: [] },
    ...({ order: 'ip', descending: false, after: null, limit: ROWS_MAX } as const),
    hostname: word.text.slice(0, word.text.indexOf('.')),
  }
  const { rows } = await withSignal(call, signal => call.view.searchIndex.listing(query, signal))
  return rows
    .flatMap(row => (row.kind === 'allocation' ? [row.allocation] : []))
    .filter(row => networkId === null || row.networkId === networkId)
    .filter(row => fqdnOf(row, zones)?.startsWith(word.text))
}

/** @returns results by VRF id */
async function exactMatches(call: Call, address: Address): Promise<Map<number, Result>> {
  const { reads } = call.view
  const found = new Map<number, Result>()
  await visitInSlices(call.access, reads.vrfs(), vrf => {
    const use = reads.plan.useOf(vrf.id, address)
    if (use.network === null && use.occupant === null) return
    const occupant =
      use.occupant === null
        ? { taken: null, ...unusableField(use.network, address) }
        : occupantFields(use.occupant, reads)
    const ip = formatAddress(address.family, address.value)
    found.set(vrf.id, () =>
      writeResult({
        kind: 'address',
        ...networkFields(use.network, vrf),
        ...siteField(reads, use.network, tagsOf(use.occupant)),
        ip,
        ...occupant,
      }),
    )
  })
  return found
}

function unusableField(network: Network | null, { value }: Address) {
  if (network === null || network.isOutside) return {}
  const { first, last } = usableRange(network)
  if (value < first) return { unusable: 'network' }
  return value > last ? { unusable: 'broadcast' } : {}
}

/** Queries the search index. The default VRF's occupants come first. */
function findOccupants(
  call: Call,
  { q, networkId, count }: AddressSearch,
): Promise<SearchIndexResult<Occupant>> {
  const { searchIndex, reads } = call.view
  const vrfId = networkId === null ? null : (reads.network(networkId)?.vrfId ?? DEFAULT_VRF_ID)
  const query = { ...indexTerms(searchTerms(q)), networkId, limit: ROWS_MAX }
  // A search for a key also finds it with a value.
  const orTags = requestedTags(q).map(tag => (tag.includes('=') ? tag : anyValuePattern(tag)))
  // `isClaimed` leaves out gateways, which would match on their network's text and so repeat that network's result.
  const filters = { fields: [], tags: [], orTags, status: null, isClaimed: true }
  const page = { descending: false, skip: 0, limit: Math.min(count, ROWS_MAX) }
  return withSignal(call, async signal => {
    const { rows, total, totalIsExact } =
      vrfId === null || vrfId === DEFAULT_VRF_ID
        ? await searchIndex.addresses(
            { ...query, ...filters, ...page, order: 'ip_address' },
            signal,
          )
        : { rows: [], total: 0, totalIsExact: true }
    const elsewhere =
      vrfId === DEFAULT_VRF_ID ? [] : await searchIndex.searchOtherVrfs(query, signal)
    return {
      rows: [...rows, ...elsewhere],
      total: total + elsewhere.length,
      totalIsExact: totalIsExact && elsewhere.length < ROWS_MAX,
    }
  })
}

function presentOccupant(reads: Reads, occupant: Occupant): string {
  const { networkId, vrfId } = placeOf(occupant)
  const network = networkId === null ? null : reads.network(networkId)
  const own = occupantFields(occupant, reads)
  const fields = networkFields(network, reads.vrf(vrfId))
  const site = siteField(reads, network, tagsOf(occupant))
  return writeResult({ kind: 'address', ...fields, ...site, ip: own.taken.ip, ...own })
}

function tagsOf(occupant: Occupant | null): readonly string[] {
  if (occupant === null || occupant.kind === 'gateway') return []
  if (occupant.kind === 'reservation') return occupant.reservation.details?.tags ?? []
  return occupant.allocation.tags
}

function covers(occupant: Occupant, { family, value }: Address): boolean {
  const { first, last } = rangeOfOccupant(occupant)
  return placeOf(occupant).family === family && first <= value && value <= last
}

function placeOf(occupant: Occupant) {
  if (occupant.kind === 'gateway') return { ...occupant.network, networkId: occupant.network.id }
  return occupant.kind === 'reservation' ? occupant.reservation : occupant.allocation
}
