// Pagination in /ipam: pages are numbered from 1, and responses always have all six pagination fields.

import { Type } from '@sinclair/typebox'
import { noExtraFields } from '../../answer/schema-parts.js'
import type { Call } from '../../call.js'
import { type PagedList, pageCountOf } from '../../lists/stable-pagination.js'
import { ERROR_CLAUSE } from '../../request/validation.js'

const PAGE_SIZE_DEFAULT = 50
export const PAGE_SIZE_MAX = 100
/** Keeps row offsets within the safe integer range. */
const PAGE_MAX = Math.floor(Number.MAX_SAFE_INTEGER / PAGE_SIZE_MAX)

export const pageQuery = {
  page: Type.Optional(Type.Integer({ minimum: 1, maximum: PAGE_MAX, description: 'Default: 1.' })),
  page_size: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: PAGE_SIZE_MAX,
      [ERROR_CLAUSE]: `it must be between 1 and ${PAGE_SIZE_MAX}`,
      description: `Rows per page; default ${PAGE_SIZE_DEFAULT}.`,
    }),
  ),
}

/** The pagination parameters of a request. */
export type PageRequest = { readonly page?: number; readonly page_size?: number }

export const Pagination = Type.Object(
  {
    page: Type.Integer(),
    page_size: Type.Integer(),
    total_count: Type.Integer(),
    total_pages: Type.Integer(),
    has_next: Type.Boolean(),
    has_prev: Type.Boolean(),
  },
  { title: 'IpamPagination', ...noExtraFields },
)

/** Reads the requested page. */
export async function readPage<Row>(call: Call, query: PageRequest, list: PagedList<Row, number>) {
  const { page = 1, page_size: size = PAGE_SIZE_DEFAULT } = query
  const found = await call.app.stablePagination.read(call, { query, page, size }, list)
  const { rows, total, totalIsExact = true, hasMore } = found
  const pages = Number(pageCountOf(BigInt(Math.ceil(total / size)), page, hasMore))
  const pagination = {
    page,
    page_size: size,
    total_count: total,
    total_pages: pages,
    has_next: page < pages,
    has_prev: page > 1,
  }
  return { rows, pagination, totalIsExact, hasMore }
}
