// Chooses free addresses, and remembers them for a moment so that clients who ask at once get different ones.
import { type AddressRange, type Network, rangeSize } from '../../ledger/index.js'
import type { DhcpReads } from '../../service/index.js'
import { RecentMap } from '../recent-map.js'

const OFFER_MS = 10_000
/** A flood can put a whole range on offer, and each packet would then pass all of it. */
const CANDIDATES_MAX = 1024

/** A MAC may have been seen on many addresses. */
const SEEN_MAX = 64

/** How many candidates are searched for a referenced address that the client had before. Each costs a query. */
const FORMER_CANDIDATES_MAX = 16

type ScopeRange = AddressRange & { readonly id: number }

/** Finds the first stretch of candidates from an address on. It may end beyond the range. */
type StretchFinder = (rangeId: number, from: bigint) => Iterable<AddressRange>

/** What a client can be given. */
export type Supply = {
  readonly reads: DhcpReads
  readonly network: Network
  readonly ranges: readonly ScopeRange[]
  /** Each is used up before the next, as those of a rule are. */
  readonly isInOrder?: boolean
}

export type Wish = {
  readonly key: string
  readonly requested: number
  readonly isBarred: (address: number) => boolean
  /** Whether the plan refers to the address, and this client has no claim to it. */
  readonly isLastResort: (address: number) => boolean
  /** Their neighbours are taken only if there is nothing else. */
  readonly declined: readonly number[]
  /** Other than 0, it moves the place where the search starts. */
  readonly salt: number
}

type Offer = { readonly key: string; address: number; readonly endMs: number }

export class Offers {
  readonly #byClient = new RecentMap<string, Offer>()
  readonly #byAddress = new RecentMap<number, Offer>()

  /**
   * The standing offer, else the requested address, else a new choice. A referenced address comes after all others,
   * even those on offer to other clients, so that a flood of DISCOVERs cannot force its use. null if nothing is free.
   */
  choose(supply: Supply, wish: Wish, nowMs: number): number | null {
    const { key, requested, isBarred, isLastResort, declined, salt } = wish
    // Addresses that were set by hand come in blocks.
    const isGood = (address: number): boolean =>
      this.isOpen(address, key, nowMs) && !declined.some(other => Math.abs(other - address) === 1)
    const wished = [this.standing(supply, key, nowMs), requested].filter(
      address => isInRange(supply, address) && isGood(address) && isFree(supply, address),
    )
    const isPreferred = (address: number): boolean => !isBarred(address) && !isLastResort(address)
    const granted = wished.find(isPreferred)
    if (granted !== undefined) return granted

    const { reads, network } = supply
    const hash = hashOf(salt === 0 ? key : `${salt} ${key}`)
    const free = () => freeFrom(supply, hash, (_, from) => reads.freeRanges(network.id, from, 1))
    const usual = bestOf(free(), isBarred, isGood)
    if (usual === null || !isLastResort(usual)) return usual

    // A returning client's former address is at or shortly after the place that its hash gives.
    for (const address of firstOf(free(), FORMER_CANDIDATES_MAX))
      if (isGood(address) && isPreferred(address)) return address
    const unreferenced = freeFrom(supply, hash, (id, from) =>
      reads.plan.unreferencedInRange(id, from),
    )
    return (
      bestOf(unreferenced, isBarred, isGood) ?? wished.find(address => !isBarred(address)) ?? usual
    )
  }

  /** Whether it is on offer to no other client. */
  isOpen(address: number, key: string, nowMs: number): boolean {
    const offer = this.#byAddress.get(address)
    return offer?.address !== address || offer.key === key || offer.endMs <= nowMs
  }

  /** 0 if the client has no offer. */
  standing({ network }: Supply, key: string, nowMs: number): number {
    const offer = this.#byClient.get(`${network.id} ${key}`)
    return offer !== undefined && offer.endMs > nowMs ? offer.address : 0
  }

  /** Ends the client's earlier offer in that network. */
  put({ network }: Supply, key: string, address: number, nowMs: number): void {
    const [client, offer] = [`${network.id} ${key}`, { key, address, endMs: nowMs + OFFER_MS }]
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

/** The addresses in the ranges that a scan has reserved, having seen this MAC there. They are free for it alone. */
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

/** The free addresses of the ranges, once around from the place that the hash gives. */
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
    for (let from = first; from <= last; ) {
      const [free] = find(id, from)
      if (free === undefined) break
      const end = Math.min(Number(free.last), Number(last))
      for (let address = Number(free.first); address <= end; address++) yield address
      from = free.last + 1n
    }
}

/** FNV-1a, with its high bits folded in. All nodes start at the same place, so their offers mostly agree. */
function hashOf(key: string): number {
  let hash = 0x811c9dc5
  for (let n = 0; n < key.length; n++) hash = Math.imul(hash ^ key.charCodeAt(n), 0x01000193)
  return (hash ^ (hash >>> 16)) >>> 0
}
