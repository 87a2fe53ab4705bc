// A sorted index of a network's taken addresses. Any address not in it is free.

import { now } from '../api/clock'
import type { TakenAddress, TakenState } from '../api/types'
import { formatAddress, parseAddress, widthOf } from '../networks/cidr'
import type { Network, TreeNode } from '../networks/tree/tree'
import type { NamedRange } from './ranges/ranges'

/** `soon` is a used address that expires soon, `lease` one that DHCP gave out; `edge` is the network or broadcast address. */
export type AddressState = TakenState | 'free' | 'soon' | 'lease' | 'edge'

/** Whatever occupies an address or range: an allocation, a reservation, the gateway or a child network. */
export type Occupant = {
  readonly first: bigint
  readonly last: bigint
  readonly state: AddressState
  /** The API record; undefined for the network and broadcast addresses. */
  readonly record: TakenAddress | undefined
  /** The child network that owns this range, if any. */
  readonly network?: Network
}

const DAY_MS = 86_400_000
export const SOON_MS = 3 * DAY_MS

export const endsSoon = (time: string | null): boolean =>
  time !== null && Date.parse(time) - now() < SOON_MS

export function parseOccupant(record: TakenAddress): Occupant {
  const first = parseAddress(record.ip)?.value ?? 0n
  const last = record.end_ip === null ? first : (parseAddress(record.end_ip)?.value ?? first)
  // The node's reason for such a reservation is in English, and its verdict says the same.
  const shown = record.discovered ? { ...record, description: null } : record
  return { first, last, state: stateOf(record), record: shown }
}

function stateOf({ state, dhcp, ends_at: endsAt }: TakenAddress): AddressState {
  if (state !== 'used') return state
  // A lease always ends soon, and its client renews it.
  if (dhcp) return 'lease'
  return endsSoon(endsAt) ? 'soon' : state
}

/** What the tree does not say of a network. `isAllUsable`: its first and last address are handed out too. */
export type Layout = { readonly ranges: readonly NamedRange[]; readonly isAllUsable: boolean }

export class TakenIndex {
  readonly holders: readonly Occupant[]
  readonly #ranges: readonly NamedRange[]

  /** Takes a network with its child networks (a `TreeNode`), and the holders fetched from the API. */
  constructor({ network, children }: TreeNode, fetched: readonly Occupant[], layout: Layout) {
    this.#ranges = layout.ranges
    const all = [
      ...(layout.isAllUsable ? [] : edgesOf(network)),
      ...fetched,
      ...children.map(holderOf),
    ]
    // Deduplicate, because a range that spans two fetched chunks is in both.
    const byFirst = new Map(all.map(holder => [holder.first, holder]))
    this.holders = [...byFirst.values()].sort((a, b) => (a.first < b.first ? -1 : 1))
  }

  at(address: bigint): Occupant | undefined {
    const holder = this.holders[this.#indexBefore(address)]
    return holder && holder.last >= address ? holder : undefined
  }

  rangeAt(address: bigint): NamedRange | undefined {
    return this.#ranges.find(({ first, last }) => first <= address && address <= last)
  }

  /** Holders that overlap [first, last]. */
  between(first: bigint, last: bigint): readonly Occupant[] {
    const overlapping: Occupant[] = []
    for (let index = Math.max(0, this.#indexBefore(first)); index < this.holders.length; index++) {
      const holder = this.holders[index] as Occupant
      if (holder.first > last) break
      if (holder.last >= first) overlapping.push(holder)
    }
    return overlapping
  }

  /** The first free address in [from, end). Like the node, it skips ranges, unless it is to stay `within` one. */
  nextFree(from: bigint, end: bigint, within?: NamedRange): bigint | undefined {
    for (let address = from; address < (within ? within.last + 1n : end);) {
      const obstacle = this.at(address) ?? (within ? undefined : this.rangeAt(address))
      if (!obstacle) return address
      address = obstacle.last + 1n
    }
    return undefined
  }

  /** Index of the last holder that starts at or before `address`, or -1. */
  #indexBefore(address: bigint): number {
    let [low, high] = [0, this.holders.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if ((this.holders[middle] as Occupant).first <= address) low = middle + 1
      else high = middle
    }
    return low - 1
  }
}

/** Represents a child network as a block, since it owns its whole range. */
export function holderOf({ network }: TreeNode): Occupant {
  const { version, start, end, cidr, name } = network
  const [ip, end_ip] = [formatAddress(version, start), formatAddress(version, end - 1n)]
  const hostname = `${cidr} ${name}`.trim()
  const record = { ip, end_ip, state: 'block', hostname, description: null, ends_at: null } as const
  return { first: start, last: end - 1n, state: 'block', record, network }
}

/** The network address and the IPv4 broadcast address, which cannot be allocated. */
function edgesOf({ version, length, start, end }: Network): Occupant[] {
  // In a /31, /32, /127 or /128, every address is usable.
  if (widthOf(version) - length < 2) return []
  const edges = version === 4 ? [start, end - 1n] : [start]
  return edges.map(address => ({ first: address, last: address, state: 'edge', record: undefined }))
}
