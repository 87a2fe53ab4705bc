// Translates a host query's regions, region order and address ranges to ranges of index row ids, which are in address
// order (see row-keys.ts). A region is a 10.X.Y.0/24 network. Its key is X * 256 + Y, and its rank is its place in the
// requested order.

import { hasBit, REGION_KEYS } from '../region-bits.js'
import { ipv4Id, lastRowIdOfAddress } from '../row-keys.js'
import type { HostQuery } from '../search-index-queries.js'
import type { FindEnclosing } from './conditions.js'
import { type AddressMatches, type AddressSpan, partialAddressRanges } from './partial-addresses.js'

/** An inclusive range of row ids. */
export type IdRange = { readonly first: number; readonly last: number }
/** An inclusive address range. */
type Span = { readonly first: number; readonly last: number }

const TEN_SLASH_8 = 0x0a00_0000
const REGION_SIZE = 256
const IDS_PER_REGION = ipv4Id(BigInt(REGION_SIZE), 0)
const FIRST_ID = ipv4Id(BigInt(TEN_SLASH_8), 0)
/** Maximum regions per id range, because each range is read in one go. */
const REGIONS_PER_RANGE_MAX = 64
const ALL_SPANS: readonly Span[] = [{ first: TEN_SLASH_8, last: TEN_SLASH_8 + 0xff_ffff }]

export class HostSearchScope {
  /** In address order. */
  readonly ranges: readonly IdRange[]
  /** Indexed by region key: 1 if the region exists and the query includes it. */
  readonly #wanted: Uint8Array
  /** Rank by region key; null unless the query orders its regions. */
  readonly #ranks: Uint16Array | null
  /** The keys of the regions that the query names; null if it covers all regions. */
  readonly #keys: Uint16Array | null
  /** The address ranges that the query is limited to; null if it covers whole regions. */
  readonly #spans: readonly Span[] | null
  /** Ids of multi-address allocations (runs) that start before the queried address and cover it. */
  readonly #covering: ReadonlySet<number>

  /** @param bits one bit per region key, set if that network is a region */
  constructor(query: HostQuery, bits: Uint8Array, findEnclosing: FindEnclosing) {
    const { regions } = query
    this.#keys = regions?.keys ?? null
    this.#ranks = regions === undefined ? null : ranksOf(regions)
    this.#wanted = wantedRegions(bits, this.#keys)
    // `beginning` is the start of an address as text, such as `10.5.2`. If it is a whole address or CIDR, `covered` is
    // its range.
    const partial = matchPartialAddress(query.beginning, this.#wanted)
    this.#spans = spansOf(query, partial)
    const { covered = null } = partial ?? {}
    const runs = covered?.family === 4 ? findEnclosing(covered) : []
    // A run that starts inside the spans is found there, and must not be listed twice.
    this.#covering = new Set(runs.filter(id => !isIn(this.#spans ?? ALL_SPANS, addressOfId(id))))
    const coveringRanges = [...this.#covering].map(id => ({ first: id, last: id }))
    const spanRanges = (this.#spans ?? ALL_SPANS).flatMap(span => this.#rangesIn(span))
    const ranges = [...coveringRanges.filter(({ first }) => this.#isWanted(first)), ...spanRanges]
    this.ranges = ranges.sort((a, b) => a.first - b.first)
  }

  get isOrdered(): boolean {
    return this.#ranks !== null
  }

  /** Whether the query restricts regions or addresses. */
  get isNarrow(): boolean {
    return this.#keys !== null || this.#spans !== null
  }

  has(id: number): boolean {
    if (!this.#isWanted(id)) return false
    return this.#spans === null || isIn(this.#spans, addressOfId(id)) || this.#covering.has(id)
  }

  rankOf(id: number): number {
    return this.#ranks?.[regionKeyOfId(id)] ?? 0
  }

  /** Yields the ranges of each rank in turn, in address order within a rank. */
  *groups(): Iterable<readonly IdRange[]> {
    const byRank = Uint16Array.from(this.#keys ?? [])
      .filter(key => this.#wanted[key] === 1)
      .sort((a, b) => this.#rankOfKey(a) - this.#rankOfKey(b) || a - b)
    for (let from = 0; from < byRank.length;) {
      const rank = this.#rankOfKey(byRank[from] as number)
      let to = from + 1
      while (to < byRank.length && this.#rankOfKey(byRank[to] as number) === rank) to++
      yield this.#rangesOf(byRank.subarray(from, to))
      from = to
    }
  }

  #rankOfKey(key: number): number {
    return this.#ranks?.[key] ?? 0
  }

  #isWanted(id: number): boolean {
    const key = regionKeyOfId(id)
    return key >= 0 && key < REGION_KEYS && this.#wanted[key] === 1
  }

  /** @param keys ascending */
  #rangesOf(keys: Uint16Array): IdRange[] {
    const ranges: IdRange[] = []
    for (let index = 0; index < keys.length;) {
      const begin = index
      while (
        keys[index + 1] === (keys[index] as number) + 1 &&
        index + 1 - begin < REGIONS_PER_RANGE_MAX
      )
        index++
      const first = firstIdOfRegion(keys[begin] as number)
      ranges.push(
        ...this.#clipToSpans({ first, last: firstIdOfRegion((keys[index] as number) + 1) - 1 }),
      )
      index++
    }
    return ranges
  }

  #clipToSpans(range: IdRange): IdRange[] {
    const coveringRanges = [...this.#covering]
      .filter(id => id >= range.first && id <= range.last)
      .map(id => ({ first: id, last: id }))
    if (this.#spans === null) return [range]
    const parts = overlapping(this.#spans, range).map(span => ({
      first: Math.max(range.first, ipv4Id(BigInt(span.first), 0)),
      last: Math.min(range.last, lastRowIdOfAddress(BigInt(span.last))),
    }))
    return [...coveringRanges, ...parts]
  }

  #rangesIn({ first, last }: Span): IdRange[] {
    const ranges: IdRange[] = []
    const [from, to] = [regionKeyOfAddress(first), regionKeyOfAddress(last)]
    for (let key = from; key <= to; key++) {
      if (this.#wanted[key] !== 1) continue
      const begin = key
      while (key < to && this.#wanted[key + 1] === 1 && key + 1 - begin < REGIONS_PER_RANGE_MAX)
        key++
      ranges.push({
        first: Math.max(firstIdOfRegion(begin), ipv4Id(BigInt(first), 0)),
        last: Math.min(firstIdOfRegion(key + 1) - 1, lastRowIdOfAddress(BigInt(last))),
      })
    }
    return ranges
  }
}

/** Text that starts with a dot can match at any dot: `.23.1` matches 10.5.23.1 and 10.5.23.10. */
function matchPartialAddress(text: string | null, wanted: Uint8Array): AddressMatches | null {
  if (text === null) return null
  if (!text.startsWith('.')) return partialAddressRanges(text)
  const upToLastDot = text.slice(0, text.lastIndexOf('.') + 1)
  const spans: AddressSpan[] = []
  for (let key = 0; key < REGION_KEYS; key++) {
    if (wanted[key] !== 1) continue
    const region = `10.${key >> 8}.${key & 255}.`
    if (region.includes(text)) spans.push(...partialAddressRanges(region).spans)
    else if (region.endsWith(upToLastDot))
      spans.push(...partialAddressRanges(region + text.slice(upToLastDot.length)).spans)
  }
  return { spans, covered: null }
}

function regionKeyOfId(id: number): number {
  return Math.floor((id - FIRST_ID) / IDS_PER_REGION)
}

function firstIdOfRegion(key: number): number {
  return FIRST_ID + key * IDS_PER_REGION
}

function regionKeyOfAddress(address: number): number {
  return Math.floor((address - TEN_SLASH_8) / REGION_SIZE)
}

function addressOfId(id: number): number {
  return Math.floor(id / ipv4Id(1n, 0))
}

function wantedRegions(bits: Uint8Array, keys: Uint16Array | null): Uint8Array {
  const wanted = new Uint8Array(REGION_KEYS)
  if (keys === null) {
    for (let key = 0; key < REGION_KEYS; key++) wanted[key] = hasBit(bits, key) ? 1 : 0
  } else {
    for (const key of keys) wanted[key] = hasBit(bits, key) ? 1 : 0
  }
  return wanted
}

/** Returns null if all regions have the same rank. */
function ranksOf({ keys, ranks }: NonNullable<HostQuery['regions']>): Uint16Array | null {
  const [first] = ranks
  if (ranks.every(rank => rank === first)) return null
  const byKey = new Uint16Array(REGION_KEYS)
  keys.forEach((key, index) => {
    byKey[key] = ranks[index] ?? 0
  })
  return byKey
}

/** Intersects the query's ranges with the partial address and with 10.0.0.0/8. */
function spansOf(
  { ranges }: HostQuery,
  partial: ReturnType<typeof partialAddressRanges> | null,
): readonly Span[] | null {
  if (ranges.length === 0 && partial === null) return null
  const [whole] = ALL_SPANS as [Span]
  const requested =
    ranges.length === 0 ? ALL_SPANS : ranges.flatMap(range => intersect(range, whole))
  if (partial === null) return requested
  const partialSpans = partial.spans.filter(({ family }) => family === 4)
  return partialSpans.flatMap(range => requested.flatMap(span => intersect(range, span)))
}

function intersect(range: { readonly first: bigint; readonly last: bigint }, within: Span): Span[] {
  const first = Math.max(Number(range.first), within.first)
  const last = Math.min(Number(range.last), within.last)
  return first <= last ? [{ first, last }] : []
}

/** @param spans disjoint, in order */
function isIn(spans: readonly Span[], address: number): boolean {
  const span = spans[firstEndingAtOrAfter(spans, address)]
  return span !== undefined && span.first <= address
}

function overlapping(spans: readonly Span[], { first, last }: IdRange): Span[] {
  const result: Span[] = []
  const [from, to] = [addressOfId(first), addressOfId(last)]
  for (let index = firstEndingAtOrAfter(spans, from); index < spans.length; index++) {
    const span = spans[index] as Span
    if (span.first > to) break
    result.push(span)
  }
  return result
}

/** Index of the first span that ends at or after the address. */
function firstEndingAtOrAfter(spans: readonly Span[], address: number): number {
  let [low, high] = [0, spans.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((spans[middle] as Span).last < address) low = middle + 1
    else high = middle
  }
  return low
}
