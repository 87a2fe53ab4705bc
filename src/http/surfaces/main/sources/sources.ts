// /api/v1/sources: list, read and forget the named sources of imports. A source is created by its first run.
import { Type } from '@sinclair/typebox'
import {
  Refused,
  requireSeenSource,
  seenEntryPage,
  seenSourcePage,
  sourceAsSeen,
  sourceEntryTypes,
} from '../../../../service/index.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { KeyCursors, keyPageParameters } from '../../../lists/key-cursors.js'
import { defineRoute, type Route } from '../../../route.js'
import { Source, SourceEntry } from './source-views.js'

const tag = 'Imports'
const PATH = '/api/v1/sources'

const sourceCursors = new KeyCursors<[name: string]>('sources', [''])
const entryCursors = new KeyCursors<[type: number, id: number]>('source-entries', [0, 0])

const listSources = defineRoute({
  method: 'GET',
  paths: [PATH],
  id: 'listSources',
  tag,
  summary: 'List the sources of imports by name',
  description:
    "Members see only their own sources. A scoped token sees those of its user's sources that have an entry in its scope. For both, the counts include only the entries that they may read.",
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object(keyPageParameters),
  answers: { 200: { description: 'Sources.', schema: listOf(Source.schema) } },
  handle: async (call, { query }) => {
    const [after = ''] = sourceCursors.read(query) ?? []
    const isPaged = query.limit !== undefined || query.cursor !== undefined
    const limit = isPaged ? (query.limit ?? call.app.options.pageLimit) : Number.POSITIVE_INFINITY
    const found = await seenSourcePage(call.access, { after, limit: limit + 1 })
    const last = found.length > limit ? found[limit - 1] : undefined
    const rendered = found.slice(0, limit).map(seen => Source.toJson(seen, call))
    const headers = sourceCursors.headers(call, last ? [last.source.name] : null, limit)
    return { status: 200, body: `[${rendered.join(',')}]`, headers }
  },
})

const readSource = defineRoute({
  method: 'GET',
  paths: [`${PATH}/:name`],
  id: 'readSource',
  tag,
  summary: 'Read a source and its last run',
  permission: 'read',
  scoped: true,
  reads: true,
  tagged: false,
  answers: { 200: { description: 'The source.', schema: Source.schema } },
  handle: async call => {
    const source = await requireSeenSource(call.access, call.param('name'))
    return { status: 200, body: Source.toJson(await sourceAsSeen(call.access, source), call) }
  },
})

const listSourceEntries = defineRoute({
  method: 'GET',
  paths: [`${PATH}/:name/entries`],
  id: 'listSourceEntries',
  tag,
  summary: 'List the entries that a source owns, a page at a time',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    missing: Type.Optional(
      Type.Boolean({ description: 'true: only the entries that are no longer listed.' }),
    ),
    ...keyPageParameters,
  }),
  answers: {
    200: {
      description: 'Networks, then allocations, then reservations.',
      schema: listOf(SourceEntry.schema),
    },
  },
  handle: async (call, { query }) => {
    const { limit = call.app.options.pageLimit, missing: isMissing = false } = query
    const after = entryCursors.read(query) ?? [0, 0]
    const source = await requireSeenSource(call.access, call.param('name'))
    const found = await seenEntryPage(call.access, source, { after, limit: limit + 1, isMissing })
    const last = found.length > limit ? found[limit - 1] : undefined
    const rendered = found.slice(0, limit).map(entry => SourceEntry.toJson(entry, call.view.reads))
    const headers = entryCursors.headers(
      call,
      last ? [sourceEntryTypes.indexOf(last.type), last.row.id] : null,
      limit,
    )
    return { status: 200, body: `[${rendered.join(',')}]`, headers }
  },
})

const forgetSource = defineRoute({
  method: 'DELETE',
  paths: [`${PATH}/:name`],
  id: 'forgetSource',
  tag,
  summary: 'Forget a source, and keep its entries',
  description:
    'The entries no longer belong to a source. Only its owner or an admin may forget it, and a scoped token only if all entries are in its scope.',
  permission: 'update',
  scoped: true,
  previewable: true,
  conditional: false,
  answers: { 204: { description: 'The source is forgotten.' } },
  handle: async call => {
    const name = call.param('name')
    await requireWholeIfPresent(call, name)
    const { headers } = await submit(call, { type: 'source.forget', name }, {})
    return { status: 204, body: null, headers }
  },
})

/** An unknown name is left to the ledger, which knows the answer to a retried request. @throws Refused */
async function requireWholeIfPresent(call: Call, name: string): Promise<void> {
  await call.awaitRead()
  if (call.view.reads.sources.byName(name) === null) return
  const { isWhole } = await sourceAsSeen(call.access, await requireSeenSource(call.access, name))
  if (!isWhole)
    throw new Refused({ code: 'not-granted', level: 'manage', what: `all entries of ${name}` })
}

export const sourceRoutes: readonly Route[] = [
  listSources,
  readSource,
  listSourceEntries,
  forgetSource,
]
