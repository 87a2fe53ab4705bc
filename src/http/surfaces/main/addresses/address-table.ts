// GET /api/v1/addresses: the addresses in use across all networks, filtered and sorted, in pages or as one CSV file.
import { type Static, Type } from '@sinclair/typebox'
import { BYTE_ORDER_MARK, csvText } from '../../../../export/index.js'
import { labelKeys } from '../../../../ledger/index.js'
import {
  indexTerms,
  type ListingOrder,
  type ListingPlace,
  type ListingQuery,
  type ListingState,
  listingOrders,
  listingStates,
  listingWithLabels,
  searchTerms,
  visitInSlices,
} from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import { nextPageHeaders, streamResponse } from '../../../lists/lists.js'
import { requestedTags, splitCommaList, tagsParameter } from '../../../lists/tag-filter.js'
import { notFound } from '../../../request/ids.js'
import { ERROR_CLAUSE } from '../../../request/validation.js'
import { defineRoute, type Route } from '../../../route.js'
import { requireCidr } from '../exports/export-selection.js'
import { attachmentHeader } from '../exports/exports.js'
import { vrfName } from '../schemas.js'
import { searchText } from '../search/search-text.js'
import { labelParameters, wantedLabelsOf } from '../sites/inherited-labels.js'
import {
  CUSTOM_COLUMN,
  ListedAddress,
  listedCsvLine,
  plainColumns,
  presentListed,
} from './address-table-rows.js'
import { detailParameters, fieldConditionOf } from './detail-filter.js'

const LIMIT_DEFAULT = 100
const LIMIT_MAX = 1000
const FROM_LINK = 'it must come from a Link header sent by this server, for the same sort'

const text = (description: string, maxLength: number) =>
  Type.Optional(Type.String({ minLength: 1, maxLength, description }))

const View = Type.Object({
  q: Type.Optional({ ...searchText, description: 'Words, in any notation; all must match.' }),
  vrf: Type.Optional({ ...vrfName, description: 'Default: all VRFs.' }),
  network: text('Only what is within this CIDR. The network need not exist.', 64),
  state: Type.Optional(
    Type.String({
      pattern: `^(${listingStates.join('|')})(,(${listingStates.join('|')}))*$`,
      description: `Comma-separated: ${listingStates.join(', ')}. A DHCP lease is also used, and its row says used.`,
      examples: ['reserved'],
      [ERROR_CLAUSE]: `it must be a comma-separated list of ${listingStates.join(', ')}`,
    }),
  ),
  tags: Type.Optional(tagsParameter),
  ...labelParameters,
  hostname: text('The whole host name, in any case.', 255),
  ...detailParameters,
  sort: Type.Optional(
    Type.String({
      enum: listingOrders.flatMap(order => [order, `-${order}`]),
      description: 'Default `ip`; `-` reverses. Rows without the value come last either way.',
    }),
  ),
})

const AddressPage = Type.Object(
  {
    total: Type.Optional(
      Type.Integer({ description: 'The exact number of matches. On the first page only.' }),
    ),
    addresses: Type.Array(ListedAddress),
  },
  { title: 'AddressPage', ...noExtraFields },
)

const listAddresses = defineRoute({
  method: 'GET',
  paths: ['/api/v1/addresses'],
  id: 'listAddresses',
  tag: 'Search',
  summary: 'List addresses across networks',
  description:
    'Allocations, holds and reservations of every VRF, also those outside every network. The header `Link` leads to the next page.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    ...View.properties,
    limit: Type.Optional(
      Type.Integer({ minimum: 1, maximum: LIMIT_MAX, description: `Default ${LIMIT_DEFAULT}.` }),
    ),
    cursor: text('Where the page starts, from the Link header of the page before.', 2000),
  }),
  answers: { 200: { description: 'One page.', schema: AddressPage } },
  handle: async (call, { query }) => {
    const { limit = LIMIT_DEFAULT, cursor, sort = 'ip' } = query
    const after = cursor === undefined ? null : readCursor(cursor, sort)
    const question = { ...listingOf(call, query), after, limit }
    const labels = wantedLabelsOf(query, call.view.reads)
    const { rows, total, next } = await withSignal(call, signal =>
      listingWithLabels(call.view, question, labels, signal),
    )
    const { reads } = call.view
    const headers: string[] = []
    if (next !== null) {
      const nextCursor = Buffer.from(JSON.stringify([sort, ...next])).toString('base64url')
      headers.push(...nextPageHeaders(call, nextCursor, limit))
    }
    const addresses = rows.map(row => presentListed(reads, row))
    return { status: 200, body: JSON.stringify({ total: total ?? undefined, addresses }), headers }
  },
})

const exportAddresses = defineRoute({
  method: 'GET',
  paths: ['/api/v1/addresses/export'],
  id: 'exportAddresses',
  tag: 'Exports',
  summary: 'Export the list of addresses as CSV',
  description: 'Every row of `GET /api/v1/addresses`, in its order. Reads live data.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    ...View.properties,
    columns: text(
      `Comma-separated: \`${CUSTOM_COLUMN}NAME\`; ${labelKeys.join(', ')}, own or inherited; or any of ${plainColumns.join(', ')}, which are the default.`,
      4000,
    ),
  }),
  sends: ['Content-Disposition'],
  answers: { 200: { description: 'The file.', type: 'text/csv' } },
  handle: async (call, { query }) => {
    const columns = query.columns === undefined ? plainColumns : splitCommaList(query.columns)
    const names = [...plainColumns, ...labelKeys]
    const unknown = columns.find(name => !names.includes(name) && !name.startsWith(CUSTOM_COLUMN))
    if (unknown !== undefined) {
      const known = `the columns are ${names.join(', ')} and ${CUSTOM_COLUMN}NAME`
      throw invalidValueError('columns', unknown, known)
    }
    const listing = { ...listingOf(call, query), limit: LIMIT_MAX }
    const { view } = call
    const labels = wantedLabelsOf(query, view.reads)
    const pageAfter = (after: ListingPlace | null, signal: AbortSignal) =>
      listingWithLabels(view, { ...listing, after }, labels, signal)
    // Read before the answer begins, so that a refusal is not a truncated file.
    const first = await withSignal(call, signal => pageAfter(null, signal))
    async function* chunks(signal: AbortSignal): AsyncGenerator<string, void, void> {
      yield BYTE_ORDER_MARK + csvText([columns])
      for (let page = first; ;) {
        const lines: string[] = []
        await visitInSlices(call.access, page.rows, row => {
          lines.push(listedCsvLine(presentListed(view.reads, row), columns))
        })
        if (lines.length > 0) yield lines.join('')
        if (page.next === null) return
        page = await pageAfter(page.next, signal)
      }
    }
    const headers = attachmentHeader(call, 'addresses', 'csv')
    await streamResponse(call, chunks, headers, 'text/csv; charset=utf-8')
    return null
  },
})

/** @throws ApiError 400, 404 */
function listingOf(call: Call, view: Static<typeof View>): Omit<ListingQuery, 'after' | 'limit'> {
  const { q = '', vrf, network, owner = null, sort = 'ip' } = view
  const field = fieldConditionOf(view, call.view.reads)
  return {
    ...indexTerms(searchTerms(q)),
    vrfId: vrf === undefined ? null : (call.view.reads.vrfNamed(vrf) ?? notFound('VRF', vrf)).id,
    within: network === undefined ? null : requireCidr(network),
    states: splitCommaList(view.state) as ListingState[],
    tags: requestedTags(view.tags),
    hostname: view.hostname ?? null,
    owner,
    field,
    order: sort.replace('-', '') as ListingOrder,
    descending: sort.startsWith('-'),
  }
}

/** @throws ApiError 400 */
function readCursor(cursor: string, sort: string): ListingPlace {
  try {
    const [order, value, address, id] = JSON.parse(Buffer.from(cursor, 'base64url').toString())
    const isValue = value === null || typeof value === 'string' || typeof value === 'number'
    if (order === sort && isValue && typeof address === 'string' && Number.isSafeInteger(id))
      return [value, address, id]
  } catch {
    // Not a JSON list; refused below.
  }
  throw invalidValueError('cursor', cursor, FROM_LINK)
}

export const addressTableRoutes: readonly Route[] = [listAddresses, exportAddresses]
