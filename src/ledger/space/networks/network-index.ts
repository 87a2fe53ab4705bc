// Finds the networks of a VRF and family by tag, by VLAN number, and by any combination of tenant, site and role.
import { tagValue, valueAt } from '../../../lib/index.js'
import type { Network } from '../../core/entities.js'
import type { Family } from '../address/family.js'
import { rootKey } from './network-forest.js'
import type { NetworkNode } from './network-node.js'
import { composed, formWithoutSymbols, type LabelKey, labelForm, labelKeys } from './tag-forms.js'

/** A tag, and the part before its `=`, are their own terms. No tag begins with `=`, as the other terms do. */
export const vlanTerm = (vlanId: number): string => `=${vlanId}`
/** The term of several labels is theirs joined, in the order of `labelKeys`. */
const labelTerm = (key: LabelKey, form: string): string => `=${key}=${form}`

/**
 * Every label is indexed without its symbols, as older command versions look it up. A label that has symbols is also
 * indexed under its `labelForm`, with this prefix.
 */
const SPELLED = '+'

type LabelForms = {
  readonly key: LabelKey
  readonly forms: readonly string[]
  /** The forms come from `formWithoutSymbols`. */
  readonly ignoresSymbols?: boolean
}

/** A network that has all the labels has one of these terms. @param labels in the order of `labelKeys` */
export function labelTerms(...labels: readonly LabelForms[]): string[] {
  let terms = ['']
  for (const { key, forms, ignoresSymbols } of labels) {
    const indexed = ignoresSymbols ? forms : forms.flatMap(form => [form, SPELLED + form])
    terms = terms.flatMap(others => indexed.map(form => others + labelTerm(key, form)))
  }
  return terms
}

export class NetworkIndex {
  /** A term that only one network has gets no set, as every network may have a tag of its own. */
  readonly #trees = new Map<number, Map<string, NetworkNode | Set<NetworkNode>>>()
  /** The networks of all VRFs that have a label of their own, by the label's term. */
  readonly #labelled = new Map<string, Set<NetworkNode>>()
  /** Those that have a status tag. Every allocation asks. */
  readonly withStatus = new Set<NetworkNode>()

  /** In no fixed order. */
  with(vrfId: number, family: Family, term: string): ReadonlySet<NetworkNode> {
    const found = this.#trees.get(rootKey(vrfId, family))?.get(term)
    return found instanceof Set ? found : new Set(found && [found])
  }

  /** In all VRFs, in no fixed order. @param term that of a single label */
  withLabel(term: string): Iterable<NetworkNode> {
    return this.#labelled.get(term) ?? []
  }

  put(node: NetworkNode): void {
    for (const term of ownLabelTerms(node.network).flat())
      valueAt(this.#labelled, term, new Set()).add(node)
    if (tagValue(node.network.tags, 'status') !== null) this.withStatus.add(node)
    const key = rootKey(node.network.vrfId, node.network.family)
    const byTerm = this.#trees.get(key) ?? new Map<string, NetworkNode | Set<NetworkNode>>()
    for (const term of termsOf(node.network)) {
      const found = byTerm.get(term)
      if (found instanceof Set) found.add(node)
      else byTerm.set(term, found === undefined ? node : new Set([found, node]))
    }
    if (byTerm.size > 0) this.#trees.set(key, byTerm)
  }

  delete(node: NetworkNode): void {
    for (const term of ownLabelTerms(node.network).flat()) {
      const nodes = this.#labelled.get(term)
      if (nodes?.delete(node) && nodes.size === 0) this.#labelled.delete(term)
    }
    this.withStatus.delete(node)
    const key = rootKey(node.network.vrfId, node.network.family)
    const byTerm = this.#trees.get(key)
    for (const term of termsOf(node.network)) {
      const found = byTerm?.get(term)
      if (found instanceof Set) found.delete(node)
      if (found instanceof Set ? found.size === 0 : found === node) byTerm?.delete(term)
    }
    if (byTerm?.size === 0) this.#trees.delete(key)
  }
}

/** The terms of each label, in the order of `labelKeys`. */
function ownLabelTerms({ tags }: Network): string[][] {
  return labelKeys.map(key => {
    const value = tagValue(tags, key)
    if (value === null) return []
    const plain = formWithoutSymbols(value)
    const spelled = labelForm(value)
    const forms = plain === spelled ? [plain] : [plain, SPELLED + spelled]
    return forms.map(form => labelTerm(key, form))
  })
}

function termsOf(network: Network): string[] {
  const { tags, subnet } = network
  const terms: string[] = []
  for (const own of ownLabelTerms(network))
    terms.push(...own.flatMap(term => [term, ...terms.map(others => others + term)]))
  for (const tag of tags) terms.push(...tagTerms(tag))
  if (subnet?.vlanId) terms.push(vlanTerm(subnet.vlanId))
  return terms
}

export function tagTerms(tag: string): readonly string[] {
  const whole = composed(tag)
  const end = whole.indexOf('=')
  return end < 0 ? [whole] : [whole, whole.slice(0, end)]
}
