// Counts each user's addresses in a CIDR, for the `addresses_max` limit of grants. Allocations and holds count for
// their creator, and reservations for the user who holds them.
// A CIDR is counted from the database when a limit is first checked for it, and the cached count is updated on every
// change. The counts are therefore the same on every node, regardless of when it started.

import { valueAt } from '../../../lib/index.js'
import type { Family } from '../../space/address/family.js'
import { addressBits } from '../../space/address/family.js'
import {
  type AddressRange,
  type Cidr,
  networkRange,
  rangeContains,
  rangeSize,
} from '../../space/address/range.js'
import type { AddressSpace } from '../../space/networks/address-space.js'
import { childrenIn, indexAfter, indexFrom } from '../../space/networks/network-node.js'
import type { UndoList } from '../../space/undo-list.js'
import type { Reservation } from '../claims/reservation.js'
import type { Allocation } from '../entities.js'
import type { LedgerRows } from '../ports.js'

/** The number of addresses by user id. The key null collects the addresses that belong to no user. */
export type Tally = Map<number | null, bigint>
/** `count` claims of one creator, each as large as first..last. */
export type ClaimGroup = AddressRange & {
  readonly creatorId: number | null
  readonly count: number
}
type VrfRange = AddressRange & { readonly vrfId: number; readonly family: Family }

const FAMILIES: readonly Family[] = [4, 6]

export class Holdings {
  /** The cached counts, by VRF and family, then by the CIDR's number of host bits, then by its prefix bits. */
  readonly #tallies = new Map<number, Map<bigint, Map<bigint, Tally>>>()

  constructor(
    private readonly rows: LedgerRows,
    private readonly space: AddressSpace,
    private readonly undo: UndoList,
  ) {}

  /** @param cidr null for the whole VRF */
  of(userId: number, vrfId: number, cidr: Cidr | null): bigint {
    if (cidr !== null) return this.#tallyOf(vrfId, cidr).get(userId) ?? 0n
    const inFamily = (family: Family) =>
      this.of(userId, vrfId, { family, first: 0n, prefixLength: 0 })
    return FAMILIES.reduce((sum, family) => sum + inFamily(family), 0n)
  }

  /** Counts, from the database, everything that lies entirely in the CIDR, whichever network it belongs to. */
  count(vrfId: number, cidr: Cidr): Tally {
    const { rows, space } = this
    const span = networkRange(cidr)
    const { first, last } = span
    const tally: Tally = new Map()
    const { exact, parent } = space.locate(vrfId, cidr)
    const roots = space.roots(vrfId, cidr.family)
    const nodes = exact
      ? [exact]
      : parent
        ? [...childrenIn(parent, span)]
        : roots.slice(indexFrom(roots, first), indexAfter(roots, last))
    for (const node of nodes) for (const child of node.children) nodes.push(child)
    for (let node = parent; node !== null; node = node.parent) nodes.push(node)
    const outside = space.outside.of(vrfId, cidr.family)
    if (outside !== null) nodes.push(outside)
    const addAll = (reservations: readonly Reservation[]) => {
      for (const reservation of reservations) {
        const range = networkRange(reservation)
        if (rangeContains(span, range)) add(tally, reservation.holderId, rangeSize(range))
      }
    }
    for (const { network, reservations } of nodes) {
      for (const group of rows.claimGroups(network.id, first, last))
        add(tally, group.creatorId, BigInt(group.count) * rangeSize(group))
      if (reservations > 0) addAll(rows.reservationsIn(network.id, first, last, reservations))
    }
    addAll(rows.reservationsOutside({ vrfId, family: cidr.family, ...span }, 2 ** 31))
    return tally
  }

  allocationChanged(before: Allocation | null, after: Allocation): void {
    if (this.#tallies.size === 0) return
    if (before?.creatorId !== undefined && this.#isCounted(before))
      this.#change(before.creatorId, before, -1n)
    if (after.creatorId !== undefined && this.#isCounted(after))
      this.#change(after.creatorId, after, 1n)
  }

  reservationChanged(before: Reservation | null, after: Reservation): void {
    const { holderId } = after
    if (holderId === null || this.#tallies.size === 0) return
    const held = (one: Reservation) => ({ ...one, ...networkRange(one) })
    if (before?.status === 'active') this.#change(holderId, held(before), -1n)
    if (after.status === 'active') this.#change(holderId, held(after), 1n)
  }

  /**
   * Holds and blocks end when their network is deleted, but their rows are updated only later. The cached counts of all
   * overlapping CIDRs are therefore dropped, and are recounted when they are next needed.
   */
  networkDeleted(network: Cidr & { readonly vrfId: number }): void {
    const { first, last } = networkRange(network)
    for (const [bits, tallies] of this.#tallies.get(keyOf(network)) ?? []) {
      const [from, to] = [first >> bits, last >> bits]
      for (const key of from === to ? [from] : tallies.keys())
        if (from <= key && key <= to) tallies.delete(key)
    }
  }

  #isCounted({ status, heldUntilMs, networkId }: Allocation): boolean {
    const isClaim = status === 'allocated' || heldUntilMs !== null
    return isClaim && this.space.nodeOfClaims(networkId) !== null
  }

  #change(userId: number, held: VrfRange, sign: bigint): void {
    for (const [bits, tallies] of this.#tallies.get(keyOf(held)) ?? []) {
      const key = held.first >> bits
      const tally = tallies.get(key)
      if (tally === undefined || held.last >> bits !== key) continue
      const size = sign * rangeSize(held)
      add(tally, userId, size)
      this.undo.push(() => add(tally, userId, -size))
    }
  }

  #tallyOf(vrfId: number, cidr: Cidr): Tally {
    const bits = BigInt(addressBits(cidr.family) - cidr.prefixLength)
    const [spaceKey, key] = [keyOf({ vrfId, family: cidr.family }), cidr.first >> bits]
    const known = this.#tallies.get(spaceKey)?.get(bits)?.get(key)
    if (known !== undefined) return known
    const tallies = valueAt(valueAt(this.#tallies, spaceKey, new Map()), bits, new Map())
    const tally = this.count(vrfId, cidr)
    tallies.set(key, tally)
    this.undo.push(() => tallies.delete(key))
    return tally
  }
}

function keyOf({ vrfId, family }: Pick<VrfRange, 'vrfId' | 'family'>): number {
  return family === 4 ? vrfId : -vrfId
}

function add(tally: Tally, userId: number | null, size: bigint): void {
  tally.set(userId, (tally.get(userId) ?? 0n) + size)
}
