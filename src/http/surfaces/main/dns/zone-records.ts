// What is in a DNS zone: the records that were entered by hand, and the names that allocations publish.

import { type Static, Type } from '@sinclair/typebox'
import {
  RECORDS_OF_ZONE_MAX,
  type DnsRecord as RecordRow,
  recordTypeOf,
  stringsOfTexts,
} from '../../../../ledger/index.js'
import { because, omitUndefined } from '../../../../lib/index.js'
import {
  expectResult,
  Refused,
  readPublishedNames,
  readSortedNames,
  requireZone,
  searchTerms,
} from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { etagWith, notModified } from '../../../answer/etag-answers.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import {
  answerList,
  answerPage,
  inMemoryList,
  pageParameters,
  pageRequestOf,
} from '../../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { requireId } from '../../../request/ids.js'
import { ifMatchRevision, isNotModified } from '../../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { searchText } from '../search/search-text.js'
import { DnsRecord, DnsRecordPatch, NewDnsRecord, PublishedName, recordJson } from './zone-views.js'

const common = { tag: 'DNS', scoped: true } as const
const PATH = '/api/v1/zones/:name'
const paging = Type.Object(pageParameters(PAGE_LIMIT_MAX))

const listRecords = defineRoute({
  ...common,
  method: 'GET',
  paths: [`${PATH}/records`],
  id: 'listRecords',
  summary: "List a zone's records",
  permission: 'read',
  reads: true,
  query: paging,
  answers: { 200: { description: 'Records.', schema: listOf(DnsRecord.schema) } },
  handle: (call, { query }) => {
    const { reads } = call.view
    const { id, name } = requireZone(call.access, call.param('name'))
    const isPaged = query.limit !== undefined || query.cursor !== undefined
    const page = isPaged ? pageRequestOf(call, query) : { afterId: 0, limit: RECORDS_OF_ZONE_MAX }
    const render = (record: RecordRow) => DnsRecord.toJson(record, name)
    return answerList(call, query, inMemoryList(reads.names.recordPage(id, page), render))
  },
})

const createRecord = defineRoute({
  ...common,
  method: 'POST',
  paths: [`${PATH}/records`],
  id: 'createRecord',
  summary: 'Add a record to a zone',
  permission: 'update',
  previewable: true,
  sends: ['ETag'],
  body: NewDnsRecord,
  example: { name: 'www', type: 'CNAME', data: 'web-1' },
  answers: { 201: { description: 'The new record.', schema: DnsRecord.schema } },
  handle: async (call, { body }) => {
    const { name, recordType = '', data = '', ttl, ...more } = { ...termsOf(body), name: body.name }
    if (body.data === undefined && body.strings == null)
      throw invalidValueError('data', '', 'must be given, or for a TXT its strings')
    const terms = { name, recordType, data, ...more, ...(ttl != null && { ttl }) }
    await warnOfQuotes(call, body)
    const command = { type: 'record.create', zone: call.param('name'), ...terms } as const
    const { result, headers } = await submit(call, command, body)
    return { ...recordAnswer(call, expectResult(result, 'record').record, headers), status: 201 }
  },
})

const readRecord = defineRoute({
  ...common,
  method: 'GET',
  paths: [`${PATH}/records/:id`],
  id: 'readRecord',
  exampleId: 'record-1',
  summary: 'Read a record',
  permission: 'read',
  reads: true,
  tagged: true,
  answers: { 200: { description: 'The record.', schema: DnsRecord.schema } },
  handle: call => {
    const { zoneName, id, record } = findRecord(call)
    if (record === null) throw new Refused({ code: 'record-not-found', name: zoneName, id })
    const etag = etagOf(record)
    return isNotModified(call, etag) ? notModified(etag) : recordAnswer(call, record, [])
  },
})

const updateRecord = defineRoute({
  ...common,
  method: 'PATCH',
  paths: [`${PATH}/records/:id`],
  id: 'updateRecord',
  summary: 'Change a record',
  description:
    'Omitted fields are unchanged. DNS answers with the old record or the new, never with none.',
  permission: 'update',
  previewable: true,
  conditional: true,
  body: DnsRecordPatch,
  example: { ttl: 300 },
  answers: { 200: { description: 'The updated record.', schema: DnsRecord.schema } },
  handle: async (call, { body }) => {
    const [zone, id] = [call.param('name'), requireId('Record', call.param('id'))]
    const target = { zone, id, ifRevision: ifMatchRevision(call) }
    await warnOfQuotes(call, body)
    const command = { type: 'record.update', ...target, set: termsOf(body) } as const
    const { result, headers } = await submit(call, command, body)
    return recordAnswer(call, expectResult(result, 'record').record, headers)
  },
})

const deleteRecord = defineRoute({
  ...common,
  method: 'DELETE',
  paths: [`${PATH}/records/:id`],
  id: 'deleteRecord',
  summary: 'Delete a record',
  permission: 'update',
  previewable: true,
  answers: { 204: { description: 'Deleted.' } },
  handle: async call => {
    const [zone, id] = [call.param('name'), requireId('Record', call.param('id'))]
    const { headers } = await submit(call, { type: 'record.delete', zone, id }, null)
    return { status: 204, body: null, headers }
  },
})

const listPublishedNames = defineRoute({
  ...common,
  method: 'GET',
  paths: [`${PATH}/names`],
  id: 'listPublishedNames',
  summary: 'List the names that allocations publish in a zone',
  description:
    'Always one page, oldest allocation first unless `sort` is `name`; `Link` leads to the next. Each word of `q` must be a part of the name or data, or the type.',
  permission: 'read',
  reads: true,
  query: Type.Object({
    ...paging.properties,
    q: Type.Optional(searchText),
    sort: Type.Optional(Type.String({ enum: ['name'] })),
  }),
  answers: { 200: { description: 'One page.', schema: listOf(PublishedName.schema) } },
  handle: async (call, { query }) => {
    const zone = requireZone(call.access, call.param('name'))
    const [page, terms] = [pageRequestOf(call, query), searchTerms(query.q ?? '')]
    if (query.sort === 'name') {
      // Here the cursor counts the names that were sent.
      const sorted = await readSortedNames(call.access, zone, {
        terms,
        limit: page.afterId + page.limit,
      })
      const rows = sorted.map((name, index) => ({ id: index + 1, name }))
      return answerPage(
        call,
        query,
        inMemoryList(rows, ({ name }) => PublishedName.toJson(name)),
      )
    }
    const names = await readPublishedNames(call.access, zone, { ...page, terms })
    return answerPage(call, query, {
      page: () => names,
      idOf: ({ allocation }) => allocation.id,
      render: name => PublishedName.toJson(name),
    })
  },
})

export const zoneRecordRoutes: readonly Route[] = [
  listRecords,
  createRecord,
  readRecord,
  updateRecord,
  deleteRecord,
  listPublishedNames,
]

function termsOf({ name, type, data, strings, ttl }: Static<typeof DnsRecordPatch>) {
  const recordType = type === undefined ? undefined : recordTypeOf(type)
  if (recordType === null)
    throw invalidValueError(
      'type',
      type,
      because('record-type', { examples: 'A, MX, CAA', example: 'TYPE65280' }),
    )
  const text = strings == null ? undefined : stringsOfTexts(strings)
  // A client may send back both as it has read them.
  if (
    strings != null &&
    data !== undefined &&
    data !== strings.join('').replace(/\p{Control}/gu, '\ufffd')
  )
    throw invalidValueError('data', data, 'must be left out, or be the strings put together')
  if (strings === null && data === undefined)
    throw invalidValueError('data', '', 'must be given where strings is null')
  return omitUndefined({ name, recordType, data, strings: text, ttl })
}

/** Providers print a TXT value with quotes, but `data` is plain text. */
async function warnOfQuotes(
  call: Call,
  { type, data = '' }: Static<typeof DnsRecordPatch>,
): Promise<void> {
  if (!/^".*"$/.test(data)) return
  if (type === undefined) await call.awaitLinearizableRead()
  const recordType = type === undefined ? findRecord(call).record?.type : recordTypeOf(type)
  if (recordType === 'TXT') call.access.warn([{ code: 'txt-keeps-quotes' }])
}

function findRecord(call: Call): { zoneName: string; id: number; record: RecordRow | null } {
  const zone = requireZone(call.access, call.param('name'))
  const id = requireId('Record', call.param('id'))
  const [record] = call.view.reads.names.recordPage(zone.id, { afterId: id - 1, limit: 1 })
  return { zoneName: zone.name, id, record: record?.id === id ? record : null }
}

/** The TTL can change without the revision. */
function etagOf({ revision, ttl }: RecordRow): string {
  return etagWith(revision, [ttl ?? null])
}

function recordAnswer(call: Call, record: RecordRow, headers: string[]): Answer {
  headers.push('ETag', `"${etagOf(record)}"`)
  return { status: 200, body: recordJson(call, record), headers }
}
