// Finds out whether an empty address list could contain something that has its names, or had them after a revision.
// A use elsewhere, such as a label on another team's address, says nothing about the hosts that the list is meant for.
import { rangeEntry } from '../../export/index.js'
import {
  type Allocation,
  type Image,
  intersectRanges,
  type Network,
  networkFromImage,
  networkRange,
  parseAddress,
  rangeContains,
  rangeFromImage,
  type Span,
  type WantedLabel,
} from '../../ledger/index.js'
import { assert, tagValue } from '../../lib/index.js'
import { type ChangeRow, lostLabelKey } from '../../store/index.js'
import type { Access } from '../access.js'
import { ANY_CHANGE, searchChanges } from '../history/changes/search-changes.js'
import { TimeSlicer } from '../time-slicer.js'
import { type ListSelection, listedKindOf } from './list-entries.js'
import { contains, overlaps, spanOf } from './selection.js'

type Loss = ChangeRow & { readonly before: Image }

export class ListUses {
  readonly #labels: readonly WantedLabel[]
  readonly #slicer: TimeSlicer
  /** The networks in the list's area as they were before they lost one of its labels. */
  readonly #formerNetworks: Network[] = []

  constructor(
    private readonly access: Access,
    private readonly selection: ListSelection,
    private readonly signal: AbortSignal,
  ) {
    this.#labels = selection.filter.terms
      .flat()
      .flatMap(term => (term.type === 'label' ? [term.label] : []))
    this.#slicer = new TimeSlicer(access.service.internal.clock, signal)
  }

  /** Whether a network has the label, and passes all of the list's labels on to addresses in the list's area. */
  async hasNetwork(label: WantedLabel): Promise<boolean> {
    for (const network of this.access.view.reads.plan.networksLabelled(label)) {
      if (this.#passesLabelsOn(network, network.id)) return true
      await this.#slicer.pauseIfDue()
    }
    return false
  }

  /** Whether such a network, or an entry of the list, has lost one of the list's labels after that revision. */
  async hadLabels(revision: number): Promise<boolean> {
    const lostKeys = this.#labels.flatMap(({ key, forms }) =>
      forms.map(form => lostLabelKey(key, form)),
    )
    for await (const { before } of this.#losses(lostKeys, ['network'], revision)) {
      const network = networkFromImage(before, revision, null)
      if (this.#isInArea(network)) this.#formerNetworks.push(network)
    }
    for (const network of this.#formerNetworks) {
      const { exact, containing } = this.access.view.reads.surroundings(network.vrfId, network, 0)
      const tags = this.#withFormerLabels(network.tags, spanOf(network))
      if (this.#passesLabelsOn({ ...network, tags }, (exact ?? containing.at(-1))?.id ?? null))
        return true
      await this.#slicer.pauseIfDue()
    }
    return this.hadEntry(lostKeys, revision)
  }

  /** Whether an entry of the list has lost one of these keys after that revision. */
  async hadEntry(lostKeys: readonly string[], revision: number): Promise<boolean> {
    for await (const loss of this.#losses(lostKeys, ['allocation', 'range', 'network'], revision))
      if (this.#wasEntry(loss)) return true
    return false
  }

  async *#losses(
    lostKeys: readonly string[],
    entities: readonly ChangeRow['entity'][],
    revision: number,
  ): AsyncGenerator<Loss> {
    for (const lost of lostKeys) {
      const query = { ...ANY_CHANGE, lost, entities }
      for await (const change of searchChanges(this.access.view, query, this.signal)) {
        if (change.revision <= revision) break
        const { before } = change
        if (before?.vrf_id === this.selection.vrf.id) yield { ...change, before }
        await this.#slicer.pauseIfDue()
      }
    }
  }

  #wasEntry({ entity, before, revision }: Loss): boolean {
    const { kinds, vrf, cidr, filter } = this.selection
    if (entity === 'network') {
      const network = networkFromImage(before, revision, null)
      const isWithin = cidr === null || contains(cidr, network)
      return kinds.has('network') && isWithin && filter.network(network, vrf)
    }
    if (entity === 'range') {
      const range = rangeFromImage(before, revision)
      const tags = this.#withFormerLabels(range.tags, range)
      const entry = rangeEntry(vrf.name, undefined, { ...range, tags })
      return (
        kinds.has('named-range') &&
        this.#overlapsArea(range) &&
        filter.other(entry, range.networkId)
      )
    }
    const old = this.#allocationFrom(before)
    const allocation = { ...old, tags: this.#withFormerLabels(old.tags, old) }
    const kind = listedKindOf(allocation)
    const isListed = kind !== null && kinds.has(kind) && this.#overlapsArea(allocation)
    return isListed && filter.occupant({ kind: 'allocation', allocation })
  }

  /** @param heirOf the network from which it gets the labels that it lacks */
  #passesLabelsOn(network: Network, heirOf: number | null): boolean {
    if (!this.#isInArea(network)) return false
    const { reads } = this.access.view
    const { cidr, vrf } = this.selection
    // If the area lies in a subnet of the network, the subnet's own labels count instead.
    const around =
      cidr !== null && contains(network, cidr) ? reads.surroundings(vrf.id, cidr, 0) : null
    const subnets = [...(around?.containing ?? []), ...(around?.exact ? [around.exact] : [])]
      .filter(({ prefixLength }) => prefixLength > network.prefixLength)
      .reverse()
    return this.#labels.every(({ key, matches }) => {
      const ownValues = [...subnets, network].flatMap(({ tags }) => tagValue(tags, key) ?? [])
      return matches(ownValues[0] ?? (heirOf === null ? null : reads.plan.labelOf(heirOf, key)))
    })
  }

  /** Adds the labels of the list that it may have inherited from a network which no longer has them. */
  #withFormerLabels(tags: readonly string[], span: Span): readonly string[] {
    const isAround = (network: Network): boolean =>
      network.family === span.family && rangeContains(networkRange(network), span)
    const inherited = this.#labels
      .filter(({ key }) => tagValue(tags, key) === null)
      .filter(({ key, matches }) =>
        this.#formerNetworks.some(
          network => isAround(network) && matches(tagValue(network.tags, key)),
        ),
      )
    return [...tags, ...inherited.map(({ key, value }) => `${key}=${value}`)]
  }

  #isInArea(network: Network): boolean {
    const { vrf, cidr } = this.selection
    return network.vrfId === vrf.id && (cidr === null || overlaps(cidr, network))
  }

  #overlapsArea(span: Span): boolean {
    const { cidr } = this.selection
    if (cidr === null) return true
    return cidr.family === span.family && intersectRanges(networkRange(cidr), span) !== null
  }

  /** The details, such as custom fields, come from the stored row, for as long as that exists. */
  #allocationFrom(image: Image): Allocation {
    const id = Number(image.id)
    const stored = this.access.service.internal.store.reads.allocation(id)
    const first = parseAddress(String(image.ip))
    const last = parseAddress(String(image.end_ip ?? image.ip))
    assert(first !== null && last !== null, 'an image has valid addresses')
    const [, prefixLength] = String(image.allocated_cidr).split('/')
    const kindOfRange = prefixLength === undefined ? 'run' : 'block'
    return {
      id,
      vrfId: Number(image.vrf_id),
      networkId: Number(image.network_id),
      kind: image.end_ip === null ? 'address' : kindOfRange,
      family: first.family,
      first: first.value,
      last: last.value,
      prefixLength: prefixLength === undefined ? null : Number(prefixLength),
      status: 'allocated',
      hostname: image.hostname as string | null,
      description: image.description as string | null,
      owner: (image.owner ?? null) as string | null,
      tags: image.tags as readonly string[],
      allocatedMs: Date.parse(String(image.allocated_at)),
      expiresMs: image.expires_at === null ? null : Date.parse(String(image.expires_at)),
      releasedMs: null,
      heldUntilMs: null,
      blockId: null,
      creatorId: stored?.creatorId ?? 0,
      revision: Number(image.revision),
      details: stored?.details ?? null,
    }
  }
}
