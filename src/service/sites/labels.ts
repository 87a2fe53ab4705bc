// The tenant, site and role of networks and of what is in them, for display and for filters. A thing's own tag counts
// first, and then what its network has or inherits.
import { type LabelKey, labelForm, labelKeys, type WantedLabel } from '../../ledger/index.js'
import { tagValue } from '../../lib/index.js'
import type { ListedLabel, ListingPage, ListingQuery, Reads } from '../../store/index.js'
import type { View } from '../view.js'

/** An address, a range, or a network with its own id. `networkId` is null for what lies in no network. */
export type Labelled = { readonly tags: readonly string[]; readonly networkId: number | null }

/** While networks are made without pause, the page of the last attempt is good enough. */
const LISTING_ATTEMPTS_MAX = 3

/** What follows the `=` of the tag that it has or inherits. */
function labelValueOf(
  { tags, networkId }: Labelled,
  key: LabelKey,
  { plan }: Reads,
): string | null {
  return tagValue(tags, key) ?? (networkId === null ? null : plan.labelOf(networkId, key))
}

/** The values of the labels that it has only by inheritance. */
export function inheritedValues(thing: Labelled, reads: Reads): [LabelKey, string][] {
  const values: [LabelKey, string][] = []
  for (const key of labelKeys) {
    const value = tagValue(thing.tags, key) === null ? labelValueOf(thing, key, reads) : null
    if (value !== null) values.push([key, value])
  }
  return values
}

/** Its tags, and one for each label that it inherits. Only for reading. */
export function withInheritedTags(thing: Labelled, reads: Reads): readonly string[] {
  return [...thing.tags, ...inheritedValues(thing, reads).map(label => label.join('='))]
}

export function hasAllLabels(
  thing: Labelled,
  wanted: readonly WantedLabel[],
  reads: Reads,
): boolean {
  return wanted.every(({ key, matches }) => matches(labelValueOf(thing, key, reads)))
}

/**
 * A page of the addresses that have all the labels. The search index answers from a later state than the one that names the
 * networks, so it is asked again if a split or a new network has come between.
 */
export async function listingWithLabels(
  view: View,
  query: ListingQuery,
  wanted: readonly WantedLabel[],
  signal: AbortSignal,
): Promise<ListingPage> {
  if (wanted.length === 0) return view.searchIndex.listing(query, signal)
  const currentLabels = () => wanted.map(label => listedLabel(label, view.reads))
  let labels = currentLabels()
  for (let attempt = 1; ; attempt++) {
    const index = view.appliedIndex()
    const page = await view.searchIndex.listing({ ...query, labels }, signal)
    if (index === view.appliedIndex() || attempt === LISTING_ATTEMPTS_MAX) return page
    const asked = JSON.stringify(labels)
    labels = currentLabels()
    if (asked === JSON.stringify(labels)) return page
  }
}

export function listedLabel(label: WantedLabel, reads: Reads): ListedLabel {
  const { key, forms } = label
  const networkIds = reads.plan.networksLabelled(label).map(({ id }) => id)
  return { key, forms, lookalikes: lookalikesOf(label, reads), networkIds }
}

/** Only another definition can take a spelling away from the label, so the tags in use are rarely searched. */
function lookalikesOf({ key, forms, matches }: WantedLabel, reads: Reads): string[] {
  const isLookalike = (value: string): boolean =>
    forms.includes(labelForm(value)) && !matches(value)
  const isContested = reads
    .catalogue()
    .tags()
    .some(({ name, details }) => {
      const value = tagValue([name], key)
      if (value === null || matches(value)) return false
      return [value, details?.title ?? value].some(text => forms.includes(labelForm(text)))
    })
  if (!isContested) return []
  return [...reads.tagUses().names()].flatMap(tag => tagValue([tag], key) ?? []).filter(isLookalike)
}
