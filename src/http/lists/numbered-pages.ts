// Pagination in /api: pages are numbered from 1, and responses include row and page totals.
import { Type } from '@sinclair/typebox'
import { addExactTexts, largeCount, withExactSchemas } from '../answer/large-counts.js'
import { noExtraFields } from '../answer/schema-parts.js'
import type { Call } from '../call.js'
import { type PagedList, pageCountOf } from './stable-pagination.js'

export const SIZE_DEFAULT = 50
const SIZE_MAX = 1000
/** Keeps row offsets within the safe integer range. */
const PAGE_MAX = Math.floor(Number.MAX_SAFE_INTEGER / SIZE_MAX)

export const pageQueryParams = {
  page: Type.Optional(Type.Integer({ minimum: 1, maximum: PAGE_MAX, description: 'Default: 1.' })),
  size: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: SIZE_MAX,
      description: `Rows per page; default ${SIZE_DEFAULT}.`,
    }),
  ),
}

export type PageRequest = { readonly page?: number; readonly size?: number }

/** Pagination fields of a list response. */
export const pageFields = {
  pagination: Type.Object(
    withExactSchemas({
      page: Type.Integer(),
      size: Type.Integer(),
      total: largeCount(),
      pages: largeCount(),
    }),
    { title: 'Pagination', ...noExtraFields },
  ),
  total_is_minimum: Type.Optional(
    Type.Boolean({
      description: '`total` is a minimum: not all rows were counted.',
    }),
  ),
}

/**
 * Reads the requested page. The list's total is a bigint where there may be more than 2^53 rows.
 * @returns the rows, and the values of `pageFields`
 */
export async function readPage<Row>(
  call: Call,
  query: PageRequest,
  list: PagedList<Row, number | bigint>,
) {
  const { page = 1, size = SIZE_DEFAULT } = query
  const found = await call.app.stablePagination.read(call, { query, page, size }, list)
  const { rows, total, totalIsExact = true, hasMore } = found
  const pages = pageCountOf((BigInt(total) + BigInt(size) - 1n) / BigInt(size), page, hasMore)
  return {
    rows,
    pagination: addExactTexts({ page, size, total, pages }),
    ...(totalIsExact ? {} : { total_is_minimum: true }),
  }
}
