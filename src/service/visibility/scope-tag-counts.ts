// Counts the tags on what a confined caller sees, by a walk through the scope. The ledger keeps the counts of each
// network's allocations, so those are not read.
import {
  type Allocation,
  cidrContains,
  type Network,
  numberKinds,
  subsetOfNetwork,
  subsetOfNumber,
  subsetOfTag,
  type TaggableKind,
  type TagSubset,
  type Vrf,
} from '../../ledger/index.js'
import { valueAt } from '../../lib/index.js'
import type { Reads } from '../../store/index.js'
import { allPages } from '../all-pages.js'
import { inheritedValues } from '../sites/labels.js'
import { occupantsOutside } from './plan.js'
import type { Visibility } from './visibility.js'

export class ScopeTagCounts {
  readonly #uses = new Map<string, Map<TaggableKind | TagSubset, number>>()
  /** Added up only for the tags that are asked for: each address may have a tag of its own. */
  readonly #byNetwork: ReadonlyMap<string, number>[] = []
  readonly #sums = new Map<string, number>()

  /** @param reads the scoped ones */
  constructor(
    private readonly visibility: Visibility,
    private readonly reads: Reads,
  ) {}

  count(tag: string, kind: TaggableKind | TagSubset): number {
    const count = this.#uses.get(tag)?.get(kind) ?? 0
    return kind === 'allocation' ? count + this.#inNetworks(tag) : count
  }

  *names(): Generator<string> {
    const seen = new Set<string>()
    for (const counts of [this.#uses, ...this.#byNetwork])
      for (const tag of counts.keys()) {
        if (!seen.has(tag)) yield tag
        seen.add(tag)
      }
  }

  /** Run it to its end before asking anything. It yields after each object, so that the caller can pause. */
  *walk(): Generator<void> {
    const { reads } = this
    for (const vrf of reads.vrfs()) yield* this.#walkVrf(vrf)
    for (const pool of allPages(page => reads.numberPoolPage(numberKinds.names, page))) {
      yield this.#add('number-pool', pool.details?.tags)
      for (const claim of allPages(page => reads.numberPage(pool.id, page)))
        yield this.#add('number', claim.details?.tags, subsetOfNumber(pool.kind))
    }
    for (const tag of reads.catalogue().tags())
      yield this.#add('tag', tag.details?.tags, subsetOfTag(tag.name))
  }

  *#walkVrf({ id, details }: Vrf): Generator<void> {
    const { visibility, reads } = this
    yield this.#add('vrf', details?.tags)
    let root: Network | null = null
    for (const network of visibility.networks(id)) {
      this.#add('network', network.tags, subsetOfNetwork(id))
      if (root === null || !cidrContains(root, network)) {
        root = network
        this.#listInheritedLabels(network)
      }
      this.#addRanges(network)
      yield this.#addAllocations(network)
    }
    for (const network of reads.plan.outsideNetworks(id)) {
      this.#addRanges(network)
      if (visibility.showsNetwork(network)) this.#addAllocations(network)
      else
        for (const each of occupantsOutside(visibility, network))
          if (each.kind === 'allocation') yield this.#addAllocation(each.allocation)
    }
  }

  /** A site or tenant from a hidden parent is listed, but the parent does not count as a use. */
  #listInheritedLabels({ id, tags }: Network): void {
    for (const label of inheritedValues({ tags, networkId: id }, this.visibility.whole))
      valueAt(this.#uses, label.join('='), new Map())
  }

  #addRanges({ id }: Network): void {
    for (const range of this.reads.plan.rangesOf(id)) this.#add('range', range.tags)
  }

  #addAllocation({ kind, tags }: Allocation): void {
    this.#add('allocation', tags, kind === 'address' ? null : 'run-or-block')
  }

  #addAllocations({ id }: Network): void {
    const uses = this.visibility.whole.tagUses()
    const counts = uses.inNetwork(id)
    if (counts !== null) this.#byNetwork.push(counts)
    for (const [tag, count] of uses.onRunsAndBlocksIn(id) ?? [])
      this.#addUses(tag, 'run-or-block', count)
  }

  #add(kind: TaggableKind, tags: readonly string[] = [], subset: TagSubset | null = null): void {
    for (const tag of tags) {
      this.#addUses(tag, kind, 1)
      if (subset !== null) this.#addUses(tag, subset, 1)
    }
  }

  #addUses(tag: string, kind: TaggableKind | TagSubset, uses: number): void {
    const counts = valueAt(this.#uses, tag, new Map())
    counts.set(kind, (counts.get(kind) ?? 0) + uses)
  }

  #inNetworks(tag: string): number {
    const sum =
      this.#sums.get(tag) ?? this.#byNetwork.reduce((n, counts) => n + (counts.get(tag) ?? 0), 0)
    if (sum > 0) this.#sums.set(tag, sum)
    return sum
  }
}
