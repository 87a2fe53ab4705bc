// The addresses that the networks and named ranges of an address list cover. A subnet, range or host inside them is
// left out if its own tags contradict the filter, such as another tenant's subnet, or `ssh=no` in a list for `ssh`.
import {
  type Allocation,
  intersectRanges,
  type Network,
  networkRange,
  type Span,
} from '../../ledger/index.js'
import { tagKeyOf, valueAt } from '../../lib/index.js'
import type { Access } from '../access.js'
import { tagCountsIn } from '../search/candidates.js'
import { contains, type ExportFilter, spanOf } from './selection.js'
import { subtractSpans } from './spans.js'

/** A listed network or range. `networkId` is the network that supplies the labels which `tags` lacks. */
type Listed = { readonly tags: readonly string[]; readonly networkId: number }

/** A part of one network that is on the list because of `listed`. */
type Cover = { readonly span: Span; readonly listed: Listed }

/** A network whose subnets are still being read. Its addresses before `next` are dealt with. */
type OpenNetwork = { readonly network: Network; readonly listed: Listed | null; next: bigint }

export class CoveredSpace {
  /** The keys of the tags and labels that the filter tests. */
  readonly #keys: ReadonlySet<string>
  readonly #open: OpenNetwork[] = []
  readonly #coversByNetwork = new Map<number, Cover[]>()
  readonly #networkParts: Span[] = []
  readonly #ranges: Span[] = []
  readonly #excludedRanges: Span[] = []
  readonly #excludedAllocations = new Map<number, Span>()

  constructor(
    private readonly access: Access,
    private readonly filter: ExportFilter,
  ) {
    const keys = filter.terms.flat().flatMap(term => {
      if (term.type === 'label') return [term.label.key]
      return term.type === 'tag' ? [tagKeyOf(term.text).normalize('NFC')] : []
    })
    this.#keys = new Set(keys)
  }

  get size(): number {
    const excluded = this.#excludedRanges.length + this.#excludedAllocations.size
    return this.#networkParts.length + this.#ranges.length + excluded
  }

  /** Networks must come in tree order, and each before its ranges and allocations. */
  addNetwork(network: Network, isListed: boolean): void {
    this.#closeUpTo(network)
    const parent = this.#open.at(-1)
    const span = spanOf(network)
    if (parent !== undefined) {
      this.#addPart(parent, span.first - 1n)
      parent.next = span.last + 1n
    }
    const outer = parent?.listed ?? null
    const inherited = outer === null || this.#contradicts(network.tags, outer) ? null : outer
    const listed = isListed ? { tags: network.tags, networkId: network.id } : inherited
    this.#open.push({ network, listed, next: span.first })
    if (listed !== null) this.#coversByNetwork.set(network.id, [{ span, listed }])
  }

  /** @param span the part of the range that the list asks for */
  addRange(range: Listed, span: Span, isListed: boolean): void {
    if (isListed) {
      this.#ranges.push(span)
      valueAt(this.#coversByNetwork, range.networkId, []).push({ span, listed: range })
    } else if (this.#isExcluded(range, span)) this.#excludedRanges.push(span)
  }

  addAllocation(allocation: Allocation): void {
    const { id, status, family, first, last } = allocation
    if (status === 'allocated' && this.#isExcluded(allocation, allocation))
      this.#excludedAllocations.set(id, { family, first, last })
  }

  removeAllocation(id: number): void {
    this.#excludedAllocations.delete(id)
  }

  coversPartOf(network: Network): boolean {
    return this.#coversByNetwork.has(network.id)
  }

  /** False if the network's allocations need not be read, because none of them can be left out. */
  mayExcludeAllocationsOf(network: Network): boolean {
    if (this.#keys.size === 0 || !this.coversPartOf(network)) return false
    const counts = tagCountsIn(this.access, network.id)
    return counts === null || this.#hasTestedKey([...counts.keys()])
  }

  async spans(): Promise<readonly Span[]> {
    this.#closeUpTo(null)
    const parts = await subtractSpans(this.access, this.#networkParts, this.#excludedRanges)
    const excluded = [...this.#excludedAllocations.values()]
    return subtractSpans(this.access, [...parts, ...this.#ranges], excluded)
  }

  /** Finishes the open networks that do not contain this one. */
  #closeUpTo(network: Network | null): void {
    for (let open = this.#open.at(-1); open !== undefined; open = this.#open.at(-1)) {
      if (network !== null && contains(open.network, network)) return
      this.#addPart(open, networkRange(open.network).last)
      this.#open.pop()
    }
  }

  #addPart({ network, listed, next }: OpenNetwork, last: bigint): void {
    if (listed !== null && next <= last)
      this.#networkParts.push({ family: network.family, first: next, last })
  }

  #isExcluded({ tags, networkId }: Listed, span: Span): boolean {
    if (!this.#hasTestedKey(tags)) return false
    const covers = this.#coversByNetwork.get(networkId) ?? []
    return covers.some(
      cover => intersectRanges(cover.span, span) !== null && this.#contradicts(tags, cover.listed),
    )
  }

  #hasTestedKey(tags: readonly string[]): boolean {
    return tags.some(tag => this.#keys.has(tagKeyOf(tag).normalize('NFC')))
  }

  /** Whether the listed object would fail the filter if these tags replaced its own with the same keys. */
  #contradicts(tags: readonly string[], listed: Listed): boolean {
    const keys = tags.map(tagKeyOf)
    const kept = listed.tags.filter(tag => !keys.includes(tagKeyOf(tag)))
    return !this.filter.hasTags([...tags, ...kept], listed.networkId)
  }
}
