// Warns that a file uses the former name of a renamed site. The import would start a second site with that name, and
// a firewall that still polls the name would replace its entries with the imported hosts.
import { clause, type Sentence } from '../../import/index.js'
import { SearchIndexBusyError, SearchIndexFailedError } from '../../store/index.js'
import type { Access } from '../access.js'
import {
  readSiteEvents,
  recordedSiteEvents,
  renamesAwayFrom,
  type SiteEvent,
  seesRenamedSite,
} from '../sites/former-names.js'
import { visitInSlices } from '../time-slicer.js'

const NOTES_MAX = 100

export async function formerSiteNotes(
  access: Access,
  names: ReadonlySet<string>,
): Promise<Sentence[]> {
  const events = names.size === 0 ? [] : await availableEvents(access)
  const notes: Sentence[] = []
  await visitInSlices(access, events.length === 0 ? [] : names, name => {
    const current = notes.length < NOTES_MAX ? currentNameOf(access, events, name) : null
    if (current !== null) notes.push([clause('row-former-site', { name, current })])
  })
  return notes
}

/** @returns null if the name is not a former one, or is the name of a site again */
function currentNameOf(access: Access, events: readonly SiteEvent[], name: string): string | null {
  const { reads } = access.view
  const titleOf = (value: string) => reads.catalogue().tagNamed(`site=${value}`)?.details?.title
  const site = reads.plan.wantedLabel('site', name)
  if (titleOf(site.value) || reads.plan.networksLabelled(site).length > 0) return null
  for (const rename of renamesAwayFrom(events, name, site.matches))
    if (seesRenamedSite(access, rename)) return titleOf(rename.currentValue) ?? rename.currentValue
  return null
}

/** An import does not depend on the search index. */
async function availableEvents(access: Access): Promise<readonly SiteEvent[]> {
  const gone = new AbortController()
  const unsubscribe = access.client.onGone(reason => gone.abort(reason))
  try {
    return await readSiteEvents(access, gone.signal)
  } catch (error) {
    const isIndexUnavailable =
      error instanceof SearchIndexBusyError || error instanceof SearchIndexFailedError
    if (!isIndexUnavailable) throw error
    return recordedSiteEvents(access)
  } finally {
    unsubscribe()
  }
}
