// The sites that /api/v1/search finds.
import { foldCase } from '../../../../lib/index.js'
import { networksOf, type SearchTerms, visitInSlices } from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import { type CatalogueEntry, entriesOf, entryNamed } from '../../../commands/catalogue-entries.js'
import { siteOf } from '../sites/sites.js'
import { networkFields, type Result, writeResult } from './search-results.js'

/** The shortest name comes first, so that `Berlin` is not hidden by `Berlin 2`. */
export async function findSites(call: Call, { words, vlanId }: SearchTerms): Promise<Result[]> {
  if (vlanId !== null || words.length === 0 || words.some(({ type }) => type !== 'text')) return []
  const bySlug = new Map<string, ReturnType<typeof siteOf>>()
  await visitInSlices(call.access, await candidateSites(call), entry => {
    const text = foldCase([entry.name, entry.slug, entry.description].join(' '))
    if (!words.every(word => text.includes(word.text))) return
    const site = siteOf(entry, call.view.reads)
    bySlug.set(site.slug, site)
  })
  return [...bySlug.values()]
    .sort((a, b) => a.name.length - b.name.length || (a.slug < b.slug ? -1 : 1))
    .map(({ slug, name, description }) => () => {
      const site = { slug, name }
      return writeResult({ kind: 'site', ...networkFields(null, null), description, site })
    })
}

/** A confined caller's sites are read from the visible networks, because reading every address would slow each keystroke. */
async function candidateSites({ access, view: { reads } }: Call): Promise<CatalogueEntry[]> {
  if (access.visibility === null) return [...entriesOf('site', { reads })]
  const values = new Set<string>()
  await visitInSlices(access, networksOf(reads, reads.vrfs()), ([, network]) => {
    const value = reads.plan.labelOf(network.id, 'site')
    if (value !== null) values.add(value)
  })
  return [...values].map(value => entryNamed(`site=${value}`, { reads }))
}
