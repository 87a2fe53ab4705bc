// What is in a DNS zone: the records that were entered by hand, and the names that allocations publish.
import { Type } from '@sinclair/typebox'
import { RECORDS_OF_ZONE_MAX, type DnsRecord as RecordRow } from '../../../ledger/index.js'
import {
  expectResult,
  readPublishedNames,
  readSortedNames,
  requireZone,
  searchTerms,
} from '../../../service/index.js'
import { listOf } from '../../answer/schema-parts.js'
import { submit } from '../../commands/submit.js'
import {
  answerList,
  answerPage,
  inMemoryList,
  pageParameters,
  pageRequestOf,
} from '../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../options.js'
import { requireId } from '../../request/ids.js'
import { defineRoute, type Route } from '../../route.js'
import { searchText } from './search-text.js'
import { DnsRecord, NewDnsRecord, PublishedName, recordJson } from './zone-views.js'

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
  handle: async (call, { query }) => {
    const { reads } = await call.awaitRead()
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
  body: NewDnsRecord,
  example: { name: 'www', type: 'CNAME', data: 'web-1' },
  answers: { 201: { description: 'The new record.', schema: DnsRecord.schema } },
  handle: async (call, { body }) => {
    const { name, type: recordType, data } = body
    const zone = call.param('name')
    const command = { type: 'record.create', zone, name, recordType, data } as const
    const { result, headers } = await submit(call, command, body)
    return { status: 201, body: recordJson(call, expectResult(result, 'record').record), headers }
  },
})

const deleteRecord = defineRoute({
  ...common,
  method: 'DELETE',
  paths: [`${PATH}/records/:id`],
  id: 'deleteRecord',
  summary: 'Delete a record',
  permission: 'update',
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
    await call.awaitRead()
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
  deleteRecord,
  listPublishedNames,
]
