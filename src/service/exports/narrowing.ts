// Decides which networks an export must visit, and in which of them it must read the addresses. What it rules out could
// not have passed the export's filter, so the result is that of a full scan.
import {
  type Cidr,
  isReverseName,
  lastAddress,
  type Network,
  parseCidr,
  type TagUsesView,
  type Vrf,
  type WantedLabel,
} from '../../ledger/index.js'
import { tagValue, valueAt } from '../../lib/index.js'
import type { Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { findCandidates, tagCountsIn } from '../search/candidates.js'
import { visitInSlices } from '../time-slicer.js'
import { networksWithin } from '../visibility/visibility.js'
import { byAddress, contains, type ExportSelection, type Start } from './selection.js'

/** These bound the work that is done without a pause. Beyond them, the export scans. */
const LABELLED_NETWORKS_MAX = 10_000
const TAG_NAMES_MAX = 20_000
const CANDIDATES_MAX = 20_000

type TaggableKind = NonNullable<Parameters<TagUsesView['count']>[1]>

export class ExportNarrowing {
  readonly #reads: Reads
  readonly #labels: readonly WantedLabel[]
  /** By VRF, the networks that hold every match; null if they are not known. */
  readonly #labelled: ReadonlyMap<number, readonly Cidr[]> | null
  /** For the file of a forward zone, the CIDRs whose hosts it publishes. */
  readonly #zoneCidrs: readonly Cidr[] | null
  /** Where the index's candidates start, in order. Unlike a network id, an address stays valid after a split. */
  #starts: readonly Start[] | null = null

  constructor(
    private readonly access: Access,
    private readonly selection: ExportSelection,
  ) {
    this.#reads = access.view.reads
    this.#labels = selection.filter.terms
      .flat()
      .flatMap(term => (term.type === 'label' ? [term.label] : []))
    this.#labelled = selection.cidr?.prefixLength ? null : this.#labelledNetworks()
    const zone = selection.servedZone
    const isForwardZone = zone !== null && !isReverseName(zone.name)
    this.#zoneCidrs = isForwardZone ? zone.networks.map(text => parseCidr(text) as Cidr) : null
  }

  /** Asks the search index about the conditions that the counts of tags cannot decide. @throws the signal's reason */
  async consultIndex(signal: AbortSignal): Promise<void> {
    const { filter, kinds } = this.selection
    const hasText = filter.terms.flat().some(({ type }) => type !== 'tag' && type !== 'label')
    if (!hasText || this.#labelled !== null) return
    // A hold has no tags, owner or custom fields, but a search word still finds it.
    const withHolds =
      kinds.has('hold') &&
      filter.terms.flat().every(({ type }) => type === 'word' || type === 'label')
    const request = { groups: filter.terms, order: 'address', withHolds } as const
    const found = await findCandidates(this.access.view, request, signal)
    if (found === null || found.ids.length > CANDIDATES_MAX) return
    const starts: Start[] = []
    await visitInSlices(this.access, found.ids, id => {
      const row = this.#reads.allocation(id)
      if (row !== null) starts.push({ family: row.family, first: row.first })
    })
    this.#starts = starts.sort(byAddress)
  }

  /** In tree order, followed by the hidden networks. */
  *networks({ id }: Vrf): Generator<Network> {
    const reads = this.#reads
    const { cidr } = this.selection
    if (cidr?.prefixLength) yield* networksOverlapping(reads, id, cidr)
    else if (this.#zoneCidrs !== null) yield* networksOverlappingAny(reads, id, this.#zoneCidrs)
    else if (this.#labelled === null) yield* reads.networksInTreeOrder(id)
    else for (const outer of this.#labelled.get(id) ?? []) yield* networksWithin(reads, id, outer)
    yield* reads.plan.allOutsideNetworks(id)
  }

  /** False if no allocation or hold of the network can be exported. */
  mayHaveAddresses(network: Network): boolean {
    const { filter } = this.selection
    if (this.#starts !== null) return hasStartIn(this.#starts, network)
    const tags = filter.terms.length === 0 ? null : tagCountsIn(this.access, network.id)
    return tags === null || filter.mayBeIn(network.id, [...tags.keys()])
  }

  /** False if the filter asks for a label that nothing of this kind has. Such things inherit none. */
  mayHaveLabels(kind: 'number' | 'number-pool'): boolean {
    return this.#labels.every(label => this.#mayBeOwnLabel(label, [kind]))
  }

  /** The outermost networks with the rarest of the labels that addresses and ranges only inherit. */
  #labelledNetworks(): Map<number, Cidr[]> | null {
    const [rarest] = this.#labels
      .filter(label => !this.#mayBeOwnLabel(label, ['allocation', 'range']))
      .map(label => this.#reads.plan.networksLabelled(label))
      .sort((a, b) => a.length - b.length)
    if (rarest === undefined || rarest.length > LABELLED_NETWORKS_MAX) return null
    const byVrf = new Map<number, Cidr[]>()
    for (const network of rarest.toSorted(inTreeOrder)) {
      const cidrs = valueAt(byVrf, network.vrfId, [])
      const last = cidrs.at(-1)
      if (last === undefined || !contains(last, network)) cidrs.push(network)
    }
    return byVrf
  }

  #mayBeOwnLabel({ key, matches }: WantedLabel, kinds: readonly TaggableKind[]): boolean {
    const uses = this.access.service.internal.store.reads.tagUses()
    let nameCount = 0
    for (const tag of uses.names()) {
      if (++nameCount > TAG_NAMES_MAX) return true
      if (kinds.some(kind => uses.count(tag, kind) > 0) && matches(tagValue([tag], key)))
        return true
    }
    return false
  }
}

/** The networks around and inside the CIDR, in tree order. */
export function* networksOverlapping(reads: Reads, vrfId: number, cidr: Cidr): Generator<Network> {
  yield* reads.surroundings(vrfId, cidr, 0).containing
  yield* networksWithin(reads, vrfId, cidr)
}

function* networksOverlappingAny(
  reads: Reads,
  vrfId: number,
  cidrs: readonly Cidr[],
): Generator<Network> {
  let last: Network | null = null
  for (const cidr of cidrs.toSorted(inTreeOrder))
    for (const network of networksOverlapping(reads, vrfId, cidr)) {
      // A network that overlaps several of the CIDRs is found again for each.
      if (last !== null && inTreeOrder(network, last) <= 0) continue
      last = network
      yield network
    }
}

function inTreeOrder(a: Cidr, b: Cidr): number {
  return byAddress(a, b) || a.prefixLength - b.prefixLength
}

function hasStartIn(starts: readonly Start[], cidr: Cidr): boolean {
  let from = 0
  for (let to = starts.length; from < to;) {
    const middle = (from + to) >> 1
    if (byAddress(starts[middle] as Start, cidr) < 0) from = middle + 1
    else to = middle
  }
  const next = starts[from]
  return next?.family === cidr.family && next.first <= lastAddress(cidr)
}
