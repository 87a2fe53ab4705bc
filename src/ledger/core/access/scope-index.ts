// Finds the grants or tokens whose scope is a CIDR around or inside a given one, without reading all of them.
import { valueAt } from '../../../lib/index.js'
import { type Cidr, hostBits, lastAddress } from '../../space/address/range.js'
import type { Scope } from './entities.js'
import { cidrOfScope } from './places.js'

export type Scoped<Item> = { readonly cidr: Cidr; readonly item: Item }

/** For one prefix length: the items by the first address of their CIDR, and those addresses in ascending order. */
type SameLength<Item> = { readonly items: Map<bigint, Set<Item>>; readonly firsts: bigint[] }

export class ScopeIndex<Item> {
  /** By VRF and family, and then by prefix length. */
  readonly #tables = new Map<string, Map<number, SameLength<Item>>>()

  /** Ignores a scope that is not a CIDR. */
  add(scope: Scope, item: Item): void {
    const cidr = cidrOfScope(scope)
    if (cidr === null) return
    const table = valueAt(this.#tables, keyOf(scope.id, cidr), new Map())
    const empty: SameLength<Item> = { items: new Map(), firsts: [] }
    const { items, firsts } = valueAt(table, cidr.prefixLength, empty)
    if (!items.has(cidr.first)) firsts.splice(indexFrom(firsts, cidr.first), 0, cidr.first)
    valueAt(items, cidr.first, new Set()).add(item)
  }

  delete(scope: Scope, item: Item): void {
    const cidr = cidrOfScope(scope)
    if (cidr === null) return
    const sameLength = this.#tables.get(keyOf(scope.id, cidr))?.get(cidr.prefixLength)
    const items = sameLength?.items.get(cidr.first)
    items?.delete(item)
    if (sameLength === undefined || items?.size !== 0) return
    sameLength.items.delete(cidr.first)
    sameLength.firsts.splice(indexFrom(sameLength.firsts, cidr.first), 1)
  }

  /**
   * The scopes that contain the CIDR or lie inside it, in no fixed order.
   * @param lengths the shortest and the longest prefix length of the scopes that are wanted
   */
  *overlapping(
    vrfId: number,
    cidr: Cidr,
    lengths: { readonly min: number; readonly max: number },
  ): Generator<Scoped<Item>> {
    const table = this.#tables.get(keyOf(vrfId, cidr))
    if (table === undefined) return
    const { family } = cidr
    const last = lastAddress(cidr)
    for (const [prefixLength, { items, firsts }] of table) {
      if (prefixLength < lengths.min || prefixLength > lengths.max) continue
      const bits = BigInt(hostBits(family, prefixLength))
      for (let at = indexFrom(firsts, (cidr.first >> bits) << bits); at < firsts.length; at++) {
        const first = firsts[at] as bigint
        if (first > last) break
        for (const item of items.get(first) ?? [])
          yield { cidr: { family, first, prefixLength }, item }
      }
    }
  }
}

function keyOf(vrfId: number, { family }: Cidr): string {
  return `${vrfId} ${family}`
}

/** The index of the first address that is not below `address`. */
function indexFrom(sorted: readonly bigint[], address: bigint): number {
  let low = 0
  let high = sorted.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((sorted[middle] as bigint) < address) low = middle + 1
    else high = middle
  }
  return low
}
