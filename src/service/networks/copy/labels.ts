// Determines the site and tenant of a copy.
import { formatCidr, labelForm } from '../../../ledger/index.js'
import type { Reads } from '../../../store/index.js'
import { inheritedValues } from '../../sites/labels.js'
import type { CopyNotes } from './notes.js'
import type { CopyPair } from './places.js'

export type SiteNames = {
  /** The value of the copies' `site` label. */
  readonly site: string
  /** The new site's display name. */
  readonly title: string
  /** The values of the sources' `site` labels. */
  readonly oldSites: readonly string[]
  /** The old sites' values and display names, normalized by `labelForm`. */
  readonly oldForms: readonly string[]
}

export function siteNamesOf(reads: Reads, pairs: readonly CopyPair[], site: string): SiteNames {
  const titleOf = (value: string): string =>
    reads.catalogue().tagNamed(`site=${value}`)?.details?.title ?? value
  const oldSites = pairs.flatMap(({ from }) => reads.plan.labelOf(from.id, 'site') ?? [])
  const oldForms = oldSites
    .filter(old => old !== site)
    .flatMap(old => [labelForm(old), labelForm(titleOf(old))])
    .filter(form => form !== '')
  return { site, title: titleOf(site), oldSites, oldForms }
}

/**
 * The tags to add to a target: its new site, and the labels that its source inherits and it would otherwise lose.
 * A label that the target inherits from its own parent takes precedence, because the copy belongs where it is placed.
 */
export function addedTagsOf(
  reads: Reads,
  { from, to }: CopyPair,
  site: string | null,
  notes: CopyNotes,
): string[] {
  const tags = site === null ? [] : [`site=${site}`]
  const parent = reads.surroundings(from.vrfId, to, 0).containing.at(-1)
  for (const [key, value] of inheritedValues({ tags: from.tags, networkId: from.id }, reads)) {
    if (key === 'site' && site !== null) continue
    const ofParent = parent === undefined ? null : reads.plan.labelOf(parent.id, key)
    if (ofParent === null) tags.push(`${key}=${value}`)
    else if (ofParent !== value)
      notes.list('row-copy-other-labels', `${formatCidr(to)} (${key}=${ofParent})`)
  }
  return tags
}
