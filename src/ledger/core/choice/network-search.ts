// Finds the networks that match a filter, through the index of whichever condition the fewest meet.
import { DEFAULT_STATUS, isFailure, statusOf, tagValue } from '../../../lib/index.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import type { Family } from '../../space/address/family.js'
import { type Cidr, networkRange, rangeContains } from '../../space/address/range.js'
import { labelTerm, tagTerms, vlanTerm } from '../../space/networks/network-index.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { composed, type LabelKey, labelForm, labelKeys } from '../../space/networks/tag-forms.js'
import { nodesWithin } from '../../space/networks/tree-queries.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { seenNetwork, seenVrfId } from '../access/touch-targets.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused } from '../decision.js'
import { oncePerCommand } from '../read-budget.js'
import type { NetworkFilter } from './terms.js'

type Place = { readonly vrfId: number; readonly cidr: Cidr | null; readonly parent: Cidr | null }

export class NetworkSearch {
  readonly #families: readonly Family[]
  readonly #tags: ReadonlySet<string>
  readonly #labels: (readonly [LabelKey, string])[] = []

  private constructor(
    readonly context: CommandContext,
    readonly filter: NetworkFilter,
    readonly place: Place,
  ) {
    const family = filter.family ?? place.parent?.family
    this.#families = family ? [family] : [4, 6]
    this.#tags = new Set(filter.tags.map(composed))
    for (const key of labelKeys) {
      const text = filter[key]
      if (text !== null) this.#labels.push([key, this.#valueOf(key, text)])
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

  matches(node: NetworkNode): boolean {
    const { status } = this.filter
    return (
      (status === null || statusOf(node.network.tags) === status) && this.matchesInAnyStatus(node)
    )
  }

  matchesInAnyStatus({ network, range }: NetworkNode): boolean {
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
      this.#labels.every(([key, value]) => this.#isSameLabel(key, value, tagValue(tags, key))) &&
      (this.#tags.size === 0 || tags.some(tag => tagTerms(tag).some(term => this.#tags.has(term))))
    )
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
    if (fewest !== null && parent === null) return fewest
    const whole = this.#families.map(family => ({ family, first: 0n, prefixLength: 0 }))
    for (const cidrs of [
      parent && [parent],
      bounds,
      conditions.length === 0 && !parent ? whole : null,
    ]) {
      const trees = cidrs
        ?.filter(one => this.#families.includes(one.family))
        .map(one => nodesWithin(space, vrfId, one))
      // The parent itself is among them, and does not count.
      const limit: number = (fewest?.length ?? max) + (cidrs?.[0] === parent ? 1 : 0)
      fewest = (trees && unionOf(trees, limit)) ?? fewest
    }
    return fewest
  }

  /** For each condition that has an index, the sets of the networks that meet it. */
  #indexedConditions(): (readonly ReadonlySet<NetworkNode>[])[] {
    const { vlanId, status } = this.filter
    const conditions: (readonly string[])[] = []
    if (this.#labels.length > 0)
      conditions.push([this.#labels.map(label => labelTerm(...label)).join('')])
    if (this.#tags.size > 0) conditions.push([...this.#tags])
    if (vlanId !== null) conditions.push([vlanTerm(vlanId)])
    if (status !== null && status !== DEFAULT_STATUS)
      conditions.push([composed(`status=${status}`)])
    return conditions.map(terms => this.#setsOf(terms))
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

  /** What follows the `=` of the label's tag. A slug counts more than a name. */
  #valueOf(key: LabelKey, text: string): string {
    const { context } = this
    const tag = `${key}=${text}`
    if (context.catalogue.tagNamed(tag) !== null || this.#setsOf([tag]).length > 0) return text
    const byTitle = oncePerCommand(context, `titles of ${key}`, () => {
      const tags = context.catalogue.tags().filter(({ name }) => name.startsWith(`${key}=`))
      return new Map(
        tags.reverse().map(({ name, details }) => [details?.title, name.slice(key.length + 1)]),
      )
    })
    return byTitle.get(text) ?? text
  }

  /** Two entries that each have a name are two tenants or sites, however alike their slugs are. */
  #isSameLabel(key: LabelKey, wanted: string, value: string | null): boolean {
    if (value === null || value === wanted) return value !== null
    const isNamed = (one: string) =>
      Boolean(this.context.catalogue.tagNamed(`${key}=${one}`)?.details?.title)
    return labelForm(value) === labelForm(wanted) && !(isNamed(value) && isNamed(wanted))
  }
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
