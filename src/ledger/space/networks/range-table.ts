// All ranges by id, each attached to its network. The rules validate first.
import type { Range } from '../../core/claims/range.js'
import type { UndoList } from '../undo-list.js'
import type { NetworkGroups } from './network-groups.js'
import type { NetworkNode } from './network-node.js'
import { NetworkRanges } from './network-ranges.js'

export type RangePlace = { readonly node: NetworkNode; readonly range: Range }

export class RangeTable {
  readonly #byId = new Map<number, RangePlace>()
  #inIdOrder: readonly Range[] | null = null

  constructor(
    private readonly undo: UndoList,
    private readonly groups: NetworkGroups,
  ) {}

  get(id: number): RangePlace | null {
    return this.#byId.get(id) ?? null
  }

  /** Sorted on first use after a range has changed. */
  inIdOrder(): readonly Range[] {
    this.#inIdOrder ??= Array.from(this.#byId.values(), ({ range }) => range).sort(
      (a, b) => a.id - b.id,
    )
    return this.#inIdOrder
  }

  /** Adds the range, or replaces the one with its id, which may be in another network. */
  put(node: NetworkNode, range: Range): void {
    const old = this.get(range.id)
    const place = { node, range }
    this.#replace(old, place)
    this.undo.push(() => this.#replace(place, old))
  }

  delete(id: number): void {
    const old = this.get(id)
    this.#replace(old, null)
    this.undo.push(() => this.#replace(null, old))
  }

  #replace(old: RangePlace | null, place: RangePlace | null): void {
    this.#inIdOrder = null
    if (old !== null) {
      this.#byId.delete(old.range.id)
      old.node.ranges?.remove(old.range)
      this.groups.descriptionChanged(old.node)
    }
    if (place !== null) {
      const { node, range } = place
      if (node.ranges === null) {
        node.ranges = new NetworkRanges(node.space)
        node.space.observe(node.ranges)
      }
      node.ranges.add(range)
      this.#byId.set(range.id, place)
      this.groups.descriptionChanged(node)
    }
    if (old?.node.ranges?.count !== 0) return
    old.node.space.observe(null)
    old.node.ranges = null
  }
}
