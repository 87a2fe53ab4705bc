// The view of the node's state that the import planner reads.

import type { Holder, NumberPoolView, PlanningState } from '../../../import/index.js'
import {
  type Address,
  type AddressRange,
  type Cidr,
  formatNumber,
  type Network,
  type NumberKind,
  type NumberPool,
  networkRange,
  parseCidr,
} from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'
import type { Occupant, Reads, StoreView } from '../../../service/index.js'

const PAGE_ROWS = 1000

/** Does not cache `store.reads`, as a snapshot may replace the state between event loop turns. */
export class ImportState implements PlanningState {
  readonly #poolsByKind = new Map<NumberKind, readonly NumberPoolView[]>()

  constructor(readonly store: Pick<StoreView, 'reads'>) {}

  hasVrf(name: string): boolean {
    return this.store.reads.vrfNamed(name) !== null
  }

  hasIpPool(name: string): boolean {
    return this.store.reads.pool(name) !== null
  }

  hasExactReservation(vrf: string, cidr: Cidr): boolean {
    const { reads } = this.store
    const storedVrf = reads.vrfNamed(vrf)
    return storedVrf !== null && reads.hasExactReservation(storedVrf.id, cidr)
  }

  /** The network with exactly this CIDR; null if there is none or the text is not a CIDR. */
  network(vrf: string, text: string): Network | null {
    const { reads } = this.store
    const storedVrf = reads.vrfNamed(vrf)
    const cidr = parseCidr(text)
    return storedVrf === null || isFailure(cidr)
      ? null
      : reads.surroundings(storedVrf.id, cidr, 0).exact
  }

  networkAt(vrf: string, address: Address): Network | null {
    const { reads } = this.store
    const storedVrf = reads.vrfNamed(vrf)
    return storedVrf === null ? null : reads.networkAt(storedVrf.id, address)
  }

  /** What occupies the range: allocations, holds, reservations and the gateway. */
  holders({ id }: Network, { first, last }: AddressRange, limit: number): readonly Holder[] {
    return this.store.reads.occupants(id, first, last, limit).map(holderOf)
  }

  /** The number pools of this kind, as they were at the first call. */
  numbers(kind: NumberKind): readonly NumberPoolView[] {
    let numbers = this.#poolsByKind.get(kind)
    if (numbers === undefined) {
      const { reads } = this.store
      const pools = allPages(page => reads.numberPoolPage([kind], page))
      numbers = Array.from(pools, pool => new NumberPoolSnapshot(reads, pool))
      this.#poolsByKind.set(kind, numbers)
    }
    return numbers
  }
}

function* allPages<Row extends { readonly id: number }>(
  read: (page: { afterId: number; limit: number }) => readonly Row[],
): Generator<Row> {
  for (let afterId = 0; ; ) {
    const rows = read({ afterId, limit: PAGE_ROWS })
    yield* rows
    if (rows.length < PAGE_ROWS) return
    afterId = rows.at(-1)?.id ?? 0
  }
}

function holderOf(occupant: Occupant): Holder {
  switch (occupant.kind) {
    case 'allocation':
      return { kind: 'allocation', allocation: occupant.allocation }
    case 'hold':
      return { kind: 'hold', range: occupant.allocation }
    case 'gateway':
      return { kind: 'gateway', range: { first: occupant.address, last: occupant.address } }
    case 'reservation':
      return { kind: 'reservation', range: occupant.part ?? networkRange(occupant.reservation) }
  }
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
