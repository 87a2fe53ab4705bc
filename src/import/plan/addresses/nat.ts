// Finds the inside address of a NAT mapping. One that this import creates is found when the step runs, so it must come
// first.
import { addressFrom } from '../../address-from.js'
import { type Clause, isClause } from '../../clauses/clause.js'
import type { AddressItem } from '../../rows.js'
import type { VrfPlanner } from '../networks/vrfs.js'
import type { PlannedRow } from '../types.js'
import type { AddressPlanner } from './addresses.js'

export class NatPlanner {
  /** VRF and address → the index of its row, and the key of its inside address. */
  readonly #waiting = new Map<string, { readonly at: number; readonly inside: string }>()
  #isResumed = false

  constructor(
    readonly addresses: AddressPlanner,
    readonly vrfs: VrfPlanner,
  ) {}

  /** @returns the item with what is known of its inside address, or null if the row has to wait for `resume` */
  resolve(at: number, vrf: string, item: AddressItem): AddressItem | null {
    if (item.natInside === undefined) return item
    const inside = { ...item.natInside, vrf: this.vrfs.nameHere(item.natInside.vrf) }
    const address = addressFrom(inside.ip)
    const range = { first: address.value, last: address.value }
    const holder = this.addresses.networks.holderAt(inside.vrf, address.family, range, null)
    if (holder?.kind === 'allocation' && holder.allocation.kind === 'address')
      return { ...item, natInside: { ...inside, id: holder.allocation.id } }
    // NetBox's reader has put its rows in order.
    if (item.own === undefined) return { ...item, natInside: inside }
    const [key, insideKey] = [`${vrf} ${item.ip}`, `${inside.vrf} ${inside.ip}`]
    if (!this.#isResumed && !this.#waiting.has(key)) {
      this.addresses.indexEarly(at, vrf, item)
      this.#waiting.set(key, { at, inside: insideKey })
      return null
    }
    const isMade = this.addresses.willAllocate(inside.vrf, address)
    return { ...item, natInside: isMade ? inside : { ...inside, isMissing: true } }
  }

  /** After the last row. @returns the indexes of the rows that wait, each after that of its inside address */
  *resume(): Generator<number> {
    this.#isResumed = true
    for (let key of this.#waiting.keys()) {
      const chain: number[] = []
      for (let row = this.#waiting.get(key); row !== undefined; row = this.#waiting.get(key)) {
        chain.push(row.at)
        this.#waiting.delete(key)
        key = row.inside
      }
      yield* chain.reverse()
    }
  }
}

/** A link whose inside address is missing is refused. If the rest of its row is imported, the link gets a row of its own. */
export function* withRefusedLinks(rows: Iterable<PlannedRow>): Generator<PlannedRow> {
  for (const row of rows) {
    const missing = row.reason.find(isMissingInside)
    if (missing === undefined) yield row
    else if (row.step === null) yield { ...row, result: 'refused' }
    else {
      yield row
      yield { ...row, result: 'refused', reason: [missing], changes: [], step: null }
    }
  }
}

function isMissingInside(one: Clause): boolean {
  return isClause(one, 'row-no-nat') || isClause(one, 'row-inside-missing')
}
