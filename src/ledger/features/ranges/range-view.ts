// What the ledger says about one range: its fullness, and its free addresses.

import type { Range } from '../../core/claims/range.js'
import { freeInRange } from '../../core/claims/range-places.js'
import type { LedgerState } from '../../core/command-context.js'
import { sharedWiresOf, type Wire } from '../../core/dhcp/shared-wires.js'
import type { LedgerRows } from '../../core/ports.js'
import { type AddressRange, rangeSize } from '../../space/address/range.js'
import { type OutsideRanges, shortageOutsideRanges } from '../../space/networks/outside-ranges.js'

/** `used` is whatever is not free: allocations, holds, reservations, the gateway and inner networks. */
export type Fullness = { readonly size: bigint; readonly used: bigint; readonly free: bigint }

export class RangeView {
  /** @param state gives the memory in use, which loading replaces */
  constructor(
    protected readonly rows: LedgerRows,
    protected readonly state: () => LedgerState,
  ) {}

  range(id: number): Range | null {
    return this.state().space.ranges.get(id)?.range ?? null
  }

  /** The ranges of all VRFs, by id. */
  allRanges(): readonly Range[] {
    return this.state().space.ranges.inIdOrder()
  }

  /** O(log n); outside every network, O(free intervals). null if there is no such range. */
  rangeFullness(id: number): Fullness | null {
    const place = this.state().space.ranges.get(id)
    if (place === null) return null
    const { node, range } = place
    let free = 0n
    if (!node.network.isOutside) free = node.ranges?.freeCountOf(range) ?? 0n
    else for (const part of freeInRange({ rows: this.rows }, place)) free += rangeSize(part)
    return { size: rangeSize(range), used: rangeSize(range) - free, free }
  }

  /** The space outside the network's ranges if hosts have nearly filled it, otherwise null. */
  shortageOutsideRanges(networkId: number): OutsideRanges | null {
    const node = this.state().space.node(networkId)
    return node === null ? null : shortageOutsideRanges(node, this.rows)
  }

  /** In address order. Valid until the next command. */
  freeInRange(id: number, from?: bigint): Iterable<AddressRange> {
    const place = this.state().space.ranges.get(id)
    return place === null ? [] : freeInRange({ rows: this.rows }, place, from)
  }

  /** The scopes that share a wire with that network's, itself too; null if it neither names a place nor is named. */
  wireOf(networkId: number): Wire | null {
    return sharedWiresOf(this.state().space).of(networkId)
  }
}
