// Chooses free addresses to offer. Offers are remembered briefly, so that concurrent clients get different addresses.
import { type AddressRange, type Network, rangeSize } from '../../ledger/index.js'
import type { DhcpReads } from '../../service/index.js'
import { RecentMap, shortKeyOf } from '../recent-map.js'

const OFFER_MS = 10_000
/** Limits each search. A flood can put a whole range on offer, and every packet would otherwise scan all of it. */
const CANDIDATES_MAX = 1024

/** Limits the query in `seenWith`, because scans may have seen one MAC at many addresses. */
const SEEN_MAX = 64

/** How many candidates are searched for a used address that the client had before. Each costs a query. */
const FORMER_CANDIDATES_MAX = 16

/** The same limit for the last search, after which the client would get no offer. */
const LAST_CANDIDATES_MAX = 256

type ScopeRange = AddressRange & { readonly id: number }

/** Finds the first block of consecutive candidates at or after `from`. The block may extend beyond the range. */
type StretchFinder = (rangeId: number, from: bigint) => Iterable<AddressRange>

/** The ranges from which a client may be given an address. */
export type Supply = {
  readonly reads: DhcpReads
  readonly network: Network
  readonly ranges: readonly ScopeRange[]
  /** Whether each range is exhausted before the next is used, as is the case for the ranges of a rule. */
  readonly isInOrder?: boolean
}

export type Wish = {
  readonly key: string
  readonly requested: number
  readonly isBarred: (address: number) => boolean
  /** Whether something such as a DNS record uses the address, and this client neither requests it nor had it last. */
  readonly isUsedByOthers: (address: number) => boolean
  /** The addresses that the client has declined. Adjacent addresses are chosen only if nothing else is available. */
  readonly declined: readonly number[]
  /** A non-zero value changes the position at which the search starts. */
  readonly salt: number
}

type Offer = { readonly key: string; address: number; readonly endMs: number }

export class Offers {
  readonly #byClient = new RecentMap<string, Offer>()
  readonly #byAddress = new RecentMap<number, Offer>()

  /**
   * Chooses the client's pending offer, or else the requested address, or else a new address that nothing uses.
   * @returns null if no address is available
   */
  choose(supply: Supply, wish: Wish, nowMs: number): number | null {
    const { key, requested, isBarred, isUsedByOthers, declined, salt } = wish
    // Manually configured addresses tend to be consecutive, so the neighbours of a declined address are avoided.
    const isGood = (address: number): boolean =>
      this.isOpen(address, key, nowMs) && !declined.some(other => Math.abs(other - address) === 1)
    const wanted = [this.standing(supply, key, nowMs), requested].filter(
      address => isInRange(supply, address) && isGood(address) && isFree(supply, address),
    )
    const isAllowed = (address: number): boolean => !isBarred(address) && !isUsedByOthers(address)
    const granted = wanted.find(isAllowed)
    if (granted !== undefined) return granted

    const { reads, network } = supply
    const hash = hashOf(salt === 0 ? key : `${salt} ${key}`)
    const free = () => freeFrom(supply, hash, (_, from) => reads.freeRanges(network.id, from, 1))
    const usual = bestOf(free(), isBarred, isGood)
    if (usual === null || !isUsedByOthers(usual)) return usual

    // A returning client's former address is at or shortly after the place that its hash gives.
    const firstAllowed = (limit: number): number | null => {
      for (const address of firstOf(free(), limit))
        if (isGood(address) && isAllowed(address)) return address
      return null
    }
    const unused = freeFrom(supply, hash, (id, from) => reads.plan.unusedInRange(id, from))
    return (
      firstAllowed(FORMER_CANDIDATES_MAX) ??
      bestOf(unused, isBarred, isGood) ??
      firstAllowed(LAST_CANDIDATES_MAX)
    )
  }

  /** Whether the address is not currently on offer to another client. */
  isOpen(address: number, key: string, nowMs: number): boolean {
    const offer = this.#byAddress.get(address)
    return offer?.address !== address || offer.endMs <= nowMs || offer.key === shortKeyOf(key)
  }

  /** The address that is currently on offer to the client, or 0 if there is none. */
  standing({ network }: Supply, key: string, nowMs: number): number {
    const offer = this.#byClient.get(`${network.id} ${key}`)
    return offer !== undefined && offer.endMs > nowMs ? offer.address : 0
  }

  /** Records an offer, which replaces the client's earlier offer in that network. */
  put({ network }: Supply, key: string, address: number, nowMs: number): void {
    const client = `${network.id} ${key}`
    const offer = { key: shortKeyOf(key), address, endMs: nowMs + OFFER_MS }
    const earlier = this.#byClient.get(client)
    if (earlier !== undefined) earlier.address = 0
    this.#byClient.set(client, offer)
    this.#byAddress.set(address, offer)
  }
}

export function isInRange({ ranges }: Supply, address: number): boolean {
  return ranges.some(({ first, last }) => first <= address && address <= last)
}

export function isFree({ reads, network }: Supply, address: number): boolean {
  const [free] = reads.freeRanges(network.id, BigInt(address), 1)
  return free !== undefined && free.first <= address
}

/** The addresses in the ranges that a scan reserved after seeing this MAC there. Only this client may be given them. */
export function seenWith(supply: Supply, mac: string): number[] {
  const found = supply.reads.plan.sightings.discoveredWithMac(supply.network.id, mac, SEEN_MAX)
  return found.map(Number).filter(address => isInRange(supply, address))
}

/** The first good candidate, or else the first that is not barred. */
function bestOf(
  candidates: Iterable<number>,
  isBarred: (address: number) => boolean,
  isGood: (address: number) => boolean,
): number | null {
  let first: number | null = null
  for (const address of firstOf(candidates, CANDIDATES_MAX)) {
    if (isBarred(address)) continue
    if (isGood(address)) return address
    first ??= address
  }
  return first
}

function* firstOf(addresses: Iterable<number>, limit: number): Generator<number> {
  let count = 0
  for (const address of addresses) {
    yield address
    if (++count === limit) return
  }
}

/** Yields the free addresses of the ranges, starting at a position derived from the hash and wrapping around once. */
function* freeFrom(supply: Supply, hash: number, find: StretchFinder): Generator<number> {
  const { reads, network, ranges, isInOrder } = supply
  if (ranges.length === 0) return
  if (isInOrder && ranges.length > 1) {
    for (const range of ranges) yield* freeFrom({ reads, network, ranges: [range] }, hash, find)
    return
  }
  let skip = BigInt(hash) % ranges.reduce((sum, range) => sum + rangeSize(range), 0n)
  const before: ScopeRange[] = []
  const after: ScopeRange[] = []
  for (const { id, first, last } of ranges) {
    if (skip > 0n) before.push({ id, first, last: first + skip <= last ? first + skip - 1n : last })
    if (first + skip <= last) after.push({ id, first: skip > 0n ? first + skip : first, last })
    skip -= last - first + 1n
  }
  for (const { id, first, last } of [...after, ...before])
    for (let from = first; from <= last;) {
      const [free] = find(id, from)
      if (free === undefined) break
      const end = Math.min(Number(free.last), Number(last))
      for (let address = Number(free.first); address <= end; address++) yield address
      from = free.last + 1n
    }
}

/** FNV-1a, with its high bits folded in. All nodes compute the same hash, so they usually offer the same address. */
function hashOf(key: string): number {
  let hash = 0x811c9dc5
  for (let n = 0; n < key.length; n++) hash = Math.imul(hash ^ key.charCodeAt(n), 0x01000193)
  return (hash ^ (hash >>> 16)) >>> 0
}
