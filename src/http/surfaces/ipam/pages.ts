// Pagination in /ipam: pages are numbered from 1, and responses always have all six pagination fields.

import { Type } from '@sinclair/typebox'
import type { OffsetPage } from '../../../service/index.js'
import { noExtraFields } from '../../answer/schema-parts.js'
import { ERROR_CLAUSE } from '../../request/validation.js'

const PAGE_SIZE_DEFAULT = 50
const PAGE_SIZE_MAX = 100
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

export function windowOf({
  page = 1,
  page_size: size = PAGE_SIZE_DEFAULT,
}: PageRequest): OffsetPage {
  return { skip: (page - 1) * size, limit: size }
}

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

export function paginationOf(query: PageRequest, total: number) {
  const { page = 1, page_size: size = PAGE_SIZE_DEFAULT } = query
  const pages = Math.ceil(total / size)
  return {
    page,
    page_size: size,
    total_count: total,
    total_pages: pages,
    has_next: page < pages,
    has_prev: page > 1,
  }
}
