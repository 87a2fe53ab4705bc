// GET /api/v1/sites: lists the values of the label `site`, and shows what belongs to one of them.

import { Type } from '@sinclair/typebox'
import { labelForm } from '../../../../ledger/index.js'
import { tagValue, valueAt } from '../../../../lib/index.js'
import {
  networksOf,
  prepareTagUses,
  type Reads,
  readSiteOverview,
  SiteTotals,
  visitInSlices,
} from '../../../../service/index.js'
import { ApiError, quoted } from '../../../answer/api-error.js'
import { listOf } from '../../../answer/schema-parts.js'
import { sendCompressed } from '../../../answer/send-compressed.js'
import type { Call } from '../../../call.js'
import {
  type CatalogueEntry,
  entriesOf,
  entryNamed,
  namesOfTag,
  valueOfEntry,
} from '../../../commands/catalogue-entries.js'
import { KeyCursors, keyPageParameters } from '../../../lists/key-cursors.js'
import { defineRoute, type Route } from '../../../route.js'
import { storedValue } from '../networks/network-labels.js'
import { ErrorBody } from '../schemas.js'
import { type NamedSite, Site, SiteSummary } from './site-views.js'

type Row = { readonly site: NamedSite; readonly totals: SiteTotals }

const common = {
  method: 'GET',
  tag: 'Sites',
  permission: 'read',
  scoped: true,
  reads: true,
} as const

const cursors = new KeyCursors<[slug: string, name: string]>('sites', ['', ''])

const listSites = defineRoute({
  ...common,
  paths: ['/api/v1/sites'],
  id: 'listSites',
  summary: 'List sites',
  description: 'The figures count only the networks that the caller may see.',
  query: Type.Object(keyPageParameters),
  answers: { 200: { description: 'Sorted by slug.', schema: listOf(SiteSummary.schema) } },
  handle: async (call, { query }) => {
    const { rows, headers } = cursors.page(call, query, await readRows(call), ({ site }) => [
      site.slug,
      site.name,
    ])
    const rendered: string[] = []
    await visitInSlices(call.access, rows, row => {
      rendered.push(SiteSummary.toJson(row.site, row))
    })
    return sendCompressed(call, `[${rendered.join()}]`, headers)
  },
})

const readSite = defineRoute({
  ...common,
  paths: ['/api/v1/sites/:name'],
  id: 'readSite',
  summary: 'Read a site with its networks, VLANs and teams',
  description: '`name` is the slug or the name of the site.',
  exampleId: 'berlin',
  tagged: false,
  answers: {
    200: { description: 'The site.', schema: Site.schema },
    404: { description: 'Site not found.', schema: ErrorBody },
  },
  handle: async call => {
    const site = requireSite(call, call.param('name'))
    const overview = await readSiteOverview(call.access, site.label)
    return sendCompressed(call, Site.toJson(site, { ...overview, call }), [])
  },
})

/** @param text a slug or a name @throws ApiError 404, also if the caller sees nothing of the site */
export function requireSite(call: Call, text: string): NamedSite {
  const { reads } = call.view
  const label = reads.plan.wantedLabel('site', text)
  const tag = `site=${label.value}`
  if (isInUse(tag, reads)) return siteOf(entryNamed(tag, { reads }), reads)
  const meant = reads.plan.wantedLabel('site', storedValue('site', text, reads))
  const [entry] = visibleEntries(call, tag => meant.matches(tagValue([tag], 'site')))
  if (entry !== undefined) return siteOf(entry, reads)
  throw new ApiError(404, 'site-not-found', `Site ${quoted(text)} not found.`, { name: text })
}

/** Networks are asked first, because a confined caller's other objects have no index of their tags. */
function isInUse(tag: string, reads: Reads): boolean {
  return reads.tagUses().count(tag, 'network') > 0 || reads.tagUses().count(tag) > 0
}

/** Spellings that a filter treats as one site, such as `Berlin` and `berlin`, share a row. */
async function readRows(call: Call): Promise<Row[]> {
  await prepareTagUses(call.access)
  const { reads } = call.view
  const byForm = new Map<string, Row[]>()
  const rowsOf = (value: string): Row[] =>
    byForm.get(labelForm(value))?.filter(({ site }) => site.label.matches(value)) ?? []
  await visitInSlices(call.access, visibleEntries(call), entry => {
    if (rowsOf(valueOfEntry(entry)).length > 0) return
    const row = { site: siteOf(entry, reads), totals: new SiteTotals() }
    for (const form of row.site.label.forms) valueAt(byForm, form, []).push(row)
  })
  await visitInSlices(call.access, networksOf(reads, reads.vrfs()), ([, network]) => {
    const value = reads.plan.labelOf(network.id, 'site')
    if (value !== null) for (const { totals } of rowsOf(value)) totals.add(network, reads)
  })
  return [...new Set([...byForm.values()].flat())].sort((a, b) =>
    a.site.slug < b.site.slug ? -1 : 1,
  )
}

/** For a caller who is limited by grants, a site exists only if something visible belongs to it. */
function visibleEntries(
  { access, view: { reads } }: Call,
  isWanted?: (tag: string) => boolean,
): CatalogueEntry[] {
  const entries = [...entriesOf('site', { reads }, [], isWanted)]
  if (!access.rights?.visible) return entries
  const tags = new Set(entries.map(({ tag }) => tag))
  const inUse = new Set(reads.tagUses().names(tag => tags.has(tag)))
  return entries.filter(({ tag }) => inUse.has(tag))
}

/** An entry that is only a spelling of a defined site gives that site. */
export function siteOf(entry: CatalogueEntry, reads: Reads): NamedSite {
  const label = reads.plan.wantedLabel('site', valueOfEntry(entry))
  const { tag, description } = entryNamed(`site=${label.value}`, { reads })
  const { slug, name } = namesOfTag(tag, { reads })
  return { slug, name, description, label }
}

export const siteRoutes: readonly Route[] = [listSites, readSite]
