// The state as the import planner reads it.

import type { Holder, NumberPoolView, PlanningState } from '../../import/index.js'
import {
  type Address,
  type AddressRange,
  type Cidr,
  formatNumber,
  type Network,
  type NumberKind,
  type NumberPool,
  parseCidr,
} from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import { type Occupant, type Reads, rangeOfOccupant } from '../../store/index.js'
import { allPages } from '../all-pages.js'
import type { View } from '../view.js'

/** Does not cache `view.reads`, as a snapshot may replace the state between event loop turns. */
export class ImportState implements PlanningState {
  readonly #poolsByKind = new Map<NumberKind, readonly NumberPoolView[]>()

  constructor(readonly view: View) {}

  hasVrf(name: string): boolean {
    return this.view.reads.vrfNamed(name) !== null
  }

  hasIpPool(name: string): boolean {
    return this.view.reads.pool(name) !== null
  }

  hasExactReservation(vrf: string, cidr: Cidr): boolean {
    const { reads } = this.view
    const storedVrf = reads.vrfNamed(vrf)
    return storedVrf !== null && reads.hasExactReservation(storedVrf.id, cidr)
  }

  /** The network with exactly this CIDR; null if there is none or the text is not a CIDR. */
  network(vrf: string, text: string): Network | null {
    const { reads } = this.view
    const storedVrf = reads.vrfNamed(vrf)
    const cidr = parseCidr(text)
    return storedVrf === null || isFailure(cidr)
      ? null
      : reads.surroundings(storedVrf.id, cidr, 0).exact
  }

  networkAt(vrf: string, address: Address): Network | null {
    const { reads } = this.view
    const storedVrf = reads.vrfNamed(vrf)
    return storedVrf === null ? null : reads.networkAt(storedVrf.id, address)
  }

  /** What occupies the range: allocations, holds, reservations and the gateway. */
  holders({ id }: Network, { first, last }: AddressRange, limit: number): readonly Holder[] {
    return this.view.reads.occupants(id, first, last, limit).map(holderOf)
  }

  /** The number pools of this kind, as they were at the first call. */
  numbers(kind: NumberKind): readonly NumberPoolView[] {
    let numbers = this.#poolsByKind.get(kind)
    if (numbers === undefined) {
      const { reads } = this.view
      const pools = allPages(page => reads.numberPoolPage([kind], page))
      numbers = Array.from(pools, pool => new NumberPoolSnapshot(reads, pool))
      this.#poolsByKind.set(kind, numbers)
    }
    return numbers
  }
}

function holderOf(occupant: Occupant): Holder {
  return occupant.kind === 'allocation'
    ? { kind: 'allocation', allocation: occupant.allocation }
    : { kind: occupant.kind, range: rangeOfOccupant(occupant) }
}

class NumberPoolSnapshot implements NumberPoolView {
  /** The pool's name. */
  readonly pool: string
  readonly first: number
  readonly last: number
  readonly #taken = new Set<number>()
  readonly #pool: NumberPool

  constructor(reads: Reads, pool: NumberPool) {
    const { id, name, rangeStart, rangeEnd } = pool
    this.#pool = pool
    this.pool = name
    this.first = rangeStart
    this.last = rangeEnd
    for (const { value } of allPages(page => reads.numberPage(id, page))) this.#taken.add(value)
  }

  isAllocated(value: number): boolean {
    return this.#taken.has(value)
  }

  text(value: number): string {
    return formatNumber(this.#pool, value)
  }
}
