// Finds the networks that match a filter, through the index of whichever condition the fewest meet.

import {
  anyValueKeyOf,
  DEFAULT_STATUS,
  isFailure,
  matchesTagPattern,
  statusOf,
  tagValue,
} from '../../../lib/index.js'
import { WHOLE_TAG_VERSION } from '../../declarations/command-versions.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import type { Family } from '../../space/address/family.js'
import { type Cidr, lastAddress, networkRange, rangeContains } from '../../space/address/range.js'
import {
  type IsShown,
  labelValueOf,
  passesToNetworks,
  withHeirs,
} from '../../space/networks/labels.js'
import { labelTerms, tagTerms, vlanTerm } from '../../space/networks/network-index.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { composed, labelKeys } from '../../space/networks/tag-forms.js'
import { nodesWithin } from '../../space/networks/tree-queries.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { seenNetwork, seenVrfId } from '../access/touch-targets.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused } from '../decision.js'
import { NETWORKS_EXAMINED_MAX, type NetworkFilter } from './terms.js'
import { type WantedLabel, wantedLabel } from './wanted-label.js'

type Place = { readonly vrfId: number; readonly cidr: Cidr | null; readonly parent: Cidr | null }

export class NetworkSearch {
  readonly #families: readonly Family[]
  readonly #tagPatterns: readonly string[]
  readonly #labels: WantedLabel[] = []

  private constructor(
    readonly context: CommandContext,
    readonly filter: NetworkFilter,
    readonly place: Place,
    /** The networks whose tenant or site also counts for those in them; null if only their own counts. */
    readonly inheritsFrom: IsShown | null = null,
  ) {
    const family = filter.family ?? place.parent?.family
    this.#families = family ? [family] : [4, 6]
    this.#tagPatterns = [...new Set(filter.tags.map(composed))]
    const isInUse = (tag: string) => this.#setsOf([tag]).length > 0
    for (const key of labelKeys) {
      const text = filter[key]
      if (text !== null) this.#labels.push(wantedLabel(context, key, text, isInUse))
    }
  }

  static of(context: CommandContext, filter: NetworkFilter): NetworkSearch | Refused {
    const node = filter.parentId === null ? null : seenNetwork(context, filter.parentId)
    if (isFailure(node)) return node
    const vrfId =
      filter.vrf === null ? (node?.network.vrfId ?? DEFAULT_VRF_ID) : seenVrfId(context, filter.vrf)
    if (typeof vrfId !== 'number') return vrfId
    if (node !== null && node.network.vrfId !== vrfId)
      return invalid('vrf', filter.vrf, 'is not that of the parent')
    const [cidr, parent] = [
      readCidr('cidr', filter.cidr),
      node?.network ?? readCidr('parent', filter.parentCidr),
    ]
    if (isFailure(cidr)) return cidr
    return isFailure(parent) ? parent : new NetworkSearch(context, filter, { vrfId, cidr, parent })
  }

  /** The same search with inherited labels; null if it asks for none that can be inherited. */
  withInherited(isShown: IsShown): NetworkSearch | null {
    if (!this.#labels.some(({ key }) => passesToNetworks(key))) return null
    return new NetworkSearch(this.context, this.filter, this.place, isShown)
  }

  matches(node: NetworkNode): boolean {
    const { status } = this.filter
    return (
      (status === null || statusOf(node.network.tags) === status) && this.matchesInAnyStatus(node)
    )
  }

  matchesInAnyStatus(node: NetworkNode): boolean {
    const { network, range } = node
    const [{ vrfId, cidr, parent }, { vlanId }] = [this.place, this.filter]
    const { family, prefixLength, tags } = network
    const liesIn = (outer: Cidr) =>
      outer.family === family && rangeContains(networkRange(outer), range)
    return (
      network.vrfId === vrfId &&
      this.#families.includes(family) &&
      (vlanId === null || network.subnet?.vlanId === vlanId) &&
      (cidr === null || (prefixLength === cidr.prefixLength && liesIn(cidr))) &&
      (parent === null || (prefixLength > parent.prefixLength && liesIn(parent))) &&
      this.#labels.every(({ key, matches }) =>
        matches(
          this.inheritsFrom ? labelValueOf(node, key, this.inheritsFrom) : tagValue(tags, key),
        ),
      ) &&
      (this.#tagPatterns.length === 0 || tags.some(tag => this.#isWantedTag(tag)))
    )
  }

  #isWantedTag(tag: string): boolean {
    if (this.context.version < WHOLE_TAG_VERSION)
      return tagTerms(tag).some(term => this.#tagPatterns.includes(term))
    const whole = composed(tag)
    return this.#tagPatterns.some(pattern => matchesTagPattern(whole, pattern))
  }

  #indexTermOf(pattern: string): string {
    return this.context.version < WHOLE_TAG_VERSION ? pattern : (anyValueKeyOf(pattern) ?? pattern)
  }

  /**
   * The networks to examine, in no fixed order: all that match, and maybe others.
   * @param bounds CIDRs outside which none is wanted @returns null if they are more than `max`
   */
  candidates(max: number, bounds: readonly Cidr[] | null = null): readonly NetworkNode[] | null {
    const [{ space }, { vrfId, cidr, parent }] = [this.context, this.place]
    if (cidr !== null) return [space.locate(vrfId, cidr).exact].filter(node => node !== null)
    const conditions = this.#indexedConditions()
    let fewest: readonly NetworkNode[] | null = null
    for (const sets of conditions.sort((a, b) => sizeOf(a) - sizeOf(b)))
      if (sets.every(set => set.size <= max)) fewest ??= unionOf(sets, max)
    const inherited = this.#labels.filter(label => this.#mayBeInherited(label))
    for (const label of inherited) {
      const heirs = this.#setsOf(labelTerms(label)).map(owners => withHeirs(owners, label.key))
      fewest = unionOf(heirs, fewest?.length ?? max) ?? fewest
    }
    if (fewest !== null && parent === null) return fewest
    const isUnbounded = conditions.length + inherited.length === 0 && !parent
    for (const cidrs of [parent && [parent], bounds, isUnbounded ? this.#wholeSpace() : null]) {
      const trees = cidrs
        ?.filter(one => this.#families.includes(one.family))
        .map(one => nodesWithin(space, vrfId, one))
      // The parent itself is among them, and does not count.
      const limit: number = (fewest?.length ?? max) + (cidrs?.[0] === parent ? 1 : 0)
      fewest = (trees && unionOf(trees, limit)) ?? fewest
    }
    return fewest
  }

  /** Yields all networks that match, and others between them, lazily and in address order. */
  *inAddressOrder(bounds: readonly Cidr[] | null): Generator<NetworkNode> {
    let previous: Cidr | null = null
    for (const cidr of this.#smallestCover(bounds).toSorted(compareCidrs)) {
      if (previous?.family === cidr.family && cidr.first <= lastAddress(previous)) continue
      previous = cidr
      yield* nodesWithin(this.context.space, this.place.vrfId, cidr)
    }
  }

  /** CIDRs that contain every match: the parent, the bounds, or the networks that pass on the tenant or site. */
  #smallestCover(bounds: readonly Cidr[] | null): readonly Cidr[] {
    const { parent } = this.place
    const owners = this.#labels
      .filter(label => this.#mayBeInherited(label))
      .map(label => unionOf(this.#setsOf(labelTerms(label)), NETWORKS_EXAMINED_MAX))
      .map(nodes => nodes?.map(node => node.network))
    let smallest = this.#wholeSpace()
    for (const cidrs of [parent && [parent], bounds, ...owners]) {
      const cover = cidrs?.filter(one => this.#families.includes(one.family))
      if (cover && addressCountOf(cover) < addressCountOf(smallest)) smallest = cover
    }
    return smallest
  }

  #wholeSpace(): readonly Cidr[] {
    return this.#families.map(family => ({ family, first: 0n, prefixLength: 0 }))
  }

  /** For each condition that has an index, the sets of the networks that meet it. */
  #indexedConditions(): (readonly ReadonlySet<NetworkNode>[])[] {
    const { vlanId, status } = this.filter
    const conditions: (readonly string[])[] = []
    const own = this.#labels.filter(label => !this.#mayBeInherited(label))
    if (own.length > 0) conditions.push(labelTerms(...own))
    if (this.#tagPatterns.length > 0)
      conditions.push(this.#tagPatterns.map(pattern => this.#indexTermOf(pattern)))
    if (vlanId !== null) conditions.push([vlanTerm(vlanId)])
    if (status !== null && status !== DEFAULT_STATUS)
      conditions.push([composed(`status=${status}`)])
    return conditions.map(terms => this.#setsOf(terms))
  }

  #mayBeInherited({ key }: WantedLabel): boolean {
    return this.inheritsFrom !== null && passesToNetworks(key)
  }

  #setsOf(terms: readonly string[]): ReadonlySet<NetworkNode>[] {
    const sets: ReadonlySet<NetworkNode>[] = []
    for (const term of terms)
      for (const family of this.#families) {
        const set = this.context.space.index.with(this.place.vrfId, family, term)
        if (set.size > 0) sets.push(set)
      }
    return sets
  }
}

/** IPv4 comes first, and a network comes before those inside it. */
export function compareCidrs(a: Cidr, b: Cidr): number {
  if (a.family !== b.family) return a.family - b.family
  return a.first === b.first ? a.prefixLength - b.prefixLength : a.first < b.first ? -1 : 1
}

function addressCountOf(cidrs: readonly Cidr[]): bigint {
  return cidrs.reduce((sum, cidr) => sum + lastAddress(cidr) - cidr.first + 1n, 0n)
}

function readCidr(field: string, text: string | null): Cidr | Refused | null {
  const cidr = text === null ? null : parseCidr(text)
  return isFailure(cidr) ? invalid(field, text, cidr.reason) : cidr
}

function sizeOf(sets: readonly ReadonlySet<NetworkNode>[]): number {
  return sets.reduce((sum, { size }) => sum + size, 0)
}

/** @returns null as soon as there are more than `max` */
function unionOf(lists: readonly Iterable<NetworkNode>[], max: number): NetworkNode[] | null {
  const [only] = lists
  if (lists.length === 1 && only instanceof Set) return only.size > max ? null : [...only]
  const all = new Set<NetworkNode>()
  for (const list of lists) for (const node of list) if (all.add(node).size > max) return null
  return [...all]
}
