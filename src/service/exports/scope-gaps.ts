// Finds out whether an address list would be incomplete because part of the caller's scope belongs to a larger, hidden
// network. A false alarm freezes a firewall's table, so a hidden parent alone is not enough. The answer never depends
// on the tags, names or exact addresses of hidden hosts, because a caller could otherwise probe them with filters.
import {
  type Allocation,
  type Cidr,
  type Image,
  type Network,
  networkRange,
  parseCidr,
  passesToNetworks,
} from '../../ledger/index.js'
import { isFailure, lazy, tagValue } from '../../lib/index.js'
import type { Access } from '../access.js'
import { occupantPages } from '../addresses/addresses.js'
import { ANY_CHANGE, searchChanges } from '../history/changes/search-changes.js'
import { TimeSlicer } from '../time-slicer.js'
import type { Visibility } from '../visibility/visibility.js'
import { type EndedScope, endedScopes } from './ended-scopes.js'
import { type ListSelection, listedKindOf } from './list-entries.js'
import { contains, overlaps, spanOf } from './selection.js'
import { subtractSpans } from './spans.js'

/** `cidr` is one that the caller already knows: the requested network, a scope, or a network that they once saw. */
export type ScopeGap = {
  readonly failure: 'outside-scope' | 'in-hidden-network'
  readonly cidr: Cidr
}

/** A network that the caller saw until that revision. */
type FormerNetwork = { readonly cidr: Cidr; readonly revision: number }

export class ScopeGapSearch {
  readonly #slicer: TimeSlicer
  readonly #formerNetworks = lazy(() => this.#readFormerNetworks())

  constructor(
    private readonly access: Access,
    private readonly visibility: Visibility,
    private readonly selection: ListSelection,
    private readonly signal: AbortSignal,
  ) {
    this.#slicer = new TimeSlicer(access.service.internal.clock, signal)
  }

  /** @throws the signal's reason */
  async find(): Promise<ScopeGap | null> {
    const { vrf, cidr } = this.selection
    if (this.visibility.showsWholeVrf(vrf.id)) return null
    const scopes = this.visibility
      .cidrs(vrf.id)
      .filter(scope => cidr === null || overlaps(cidr, scope))
    for (const scope of scopes) {
      const gap = await this.#gapIn(scope)
      if (gap !== null) return { failure: 'in-hidden-network', cidr: gap }
      await this.#slicer.pauseIfDue()
    }
    const granted = [...scopes]
    for await (const ended of endedScopes(this.access, vrf.id, this.signal)) {
      if (await this.#hasLostEntries(ended))
        return { failure: 'in-hidden-network', cidr: ended.cidr }
      // The list of a deleted network must become empty, or the firewall would admit the next tenant's hosts.
      granted.push(ended.cidr)
    }
    // A /0 stands for a family, and firewalls poll both families even if they have only one.
    if (!cidr?.prefixLength) return null
    const outside = await subtractSpans(this.access, [spanOf(cidr)], granted.map(spanOf))
    return outside.length > 0 ? { failure: 'outside-scope', cidr } : null
  }

  /** A grant ends when its network grows beyond it. The hosts are still there, so they must not just leave the list. */
  async #hasLostEntries(ended: EndedScope): Promise<boolean> {
    const { vrf, kinds } = this.selection
    const { containing, inside } = this.visibility.whole.surroundings(vrf.id, ended.cidr, 1)
    const parent = containing.at(-1)
    // A network that was created later belongs to the next tenant.
    if (parent === undefined || parent.createdMs > ended.timeMs) return false
    if (!this.#mayLackEntries(ended.cidr)) return false
    const listsParent = kinds.has('network') && this.#mayHaveLabels(parent, [])
    const hasGrown = this.#hasGrownOver(parent, ended)
    if (listsParent && hasGrown) return true
    return (hasGrown || inside.length === 0) && this.#hasEntriesIn(parent, ended.cidr)
  }

  async #gapIn(scope: Cidr): Promise<Cidr | null> {
    const { vrf, kinds } = this.selection
    const parent = this.visibility.whole.surroundings(vrf.id, scope, 0).containing.at(-1)
    if (parent === undefined || !this.#mayLackEntries(scope)) return null
    // The whole scope is searched, because a narrower filter would reveal the addresses of hidden hosts.
    if (await this.#hasEntriesIn(parent, scope)) return scope
    if (!kinds.has('network') || !this.#mayHaveLabels(parent, [])) return null
    for (const former of await this.#formerNetworks()) {
      await this.#slicer.pauseIfDue()
      const isMissed = contains(scope, former.cidr) && this.#mayLackEntries(former.cidr)
      if (isMissed && this.#hasGrownOver(parent, former)) return former.cidr
    }
    return null
  }

  /** False if the list asks for nothing in the area, or only for a part that lies in a visible network. */
  #mayLackEntries(area: Cidr): boolean {
    const { vrf, cidr } = this.selection
    if (cidr !== null && !overlaps(cidr, area)) return false
    const part = cidr !== null && contains(area, cidr) ? cidr : area
    const { exact, containing } = this.access.view.reads.surroundings(vrf.id, part, 0)
    return exact === null && containing.length === 0
  }

  async #hasEntriesIn(parent: Network, area: Cidr): Promise<boolean> {
    const { whole } = this.visibility
    const within = networkRange(area)
    const listsRanges = this.selection.kinds.has('named-range')
    const ranges = listsRanges ? whole.plan.rangesOf(parent.id, within) : []
    if (ranges.some(({ tags }) => this.#mayHaveLabels(parent, tags))) return true
    for (const page of occupantPages(whole, parent.id, within)) {
      if (page.some(one => one.kind === 'allocation' && this.#isEntry(parent, one.allocation)))
        return true
      await this.#slicer.pauseIfDue()
      // A snapshot has replaced the state, so the list is read again.
      if (whole !== this.visibility.whole) break
    }
    return false
  }

  /** A host also counts for a list of networks, which would lack the host's network. */
  #isEntry(parent: Network, allocation: Allocation): boolean {
    const { kinds } = this.selection
    const kind = listedKindOf(allocation)
    if (kind === null) return false
    const isWanted = kinds.has(kind) || (kind === 'address' && kinds.has('network'))
    return isWanted && this.#mayHaveLabels(parent, allocation.tags)
  }

  /**
   * Keeps the lists of other sites and tenants working when one token serves them all.
   * @param tags an entry's own label counts as a match whatever its value, so that the value stays hidden
   */
  #mayHaveLabels(parent: Network, tags: readonly string[]): boolean {
    return this.selection.filter.terms.flat().every(term => {
      if (term.type !== 'label' || !passesToNetworks(term.label.key)) return true
      const { key, matches } = term.label
      return (
        tagValue(tags, key) !== null || matches(this.visibility.whole.plan.labelOf(parent.id, key))
      )
    })
  }

  /** Tells a resize or merge from a deletion, after which the network must leave the list. */
  #hasGrownOver(parent: Network, { revision }: FormerNetwork): boolean {
    return this.visibility.whole.plan
      .networkChangesOf(revision)
      .some(({ entityId, before, after }) => entityId === parent.id && before?.cidr !== after?.cidr)
  }

  async #readFormerNetworks(): Promise<FormerNetwork[]> {
    const found: FormerNetwork[] = []
    const query = { ...ANY_CHANGE, actions: ['network.updated', 'network.deleted'] } as const
    const changes = searchChanges(this.access.view, query, this.signal)
    for await (const { before, after, revision } of changes) {
      // In the caller's history, an image outside the scope is null.
      const cidr = after === null ? this.#cidrOf(before) : null
      if (cidr !== null) found.push({ cidr, revision })
    }
    return found
  }

  #cidrOf(network: Image | null): Cidr | null {
    if (network?.vrf_id !== this.selection.vrf.id) return null
    const cidr = parseCidr(String(network.cidr))
    return isFailure(cidr) ? null : cidr
  }
}
