// Lists a user's own resources. Admins can list those of all users, paginated.

import { type Static, Type } from '@sinclair/typebox'
import { visitInSlices } from '../../../service/index.js'
import { requirePermission } from '../../access/authorize.js'
import { invalidValueError } from '../../answer/api-error.js'
import type { Call } from '../../call.js'
import { newestFirst, TopK } from '../../lists/top-k.js'
import { callerIdOf } from './ownership.js'
import { type PageRequest, Pagination, pageQuery, readPage } from './pages.js'

export const OwnOrAllQuery = Type.Object({
  all: Type.Optional(Type.Boolean({ description: 'List for all users, paginated; admins only.' })),
  ...pageQuery,
})

/** Response field that accompanies the list when `all=true`. */
export const optionalPaginationField = { pagination: Type.Optional(Pagination) }

type ListQuery = PageRequest & { readonly all?: boolean }
type Created = { readonly id: number; readonly createdMs: number }
type ListResult<Item> = {
  readonly items: readonly Item[]
  readonly page: { readonly pagination?: Static<typeof Pagination> }
}

/** @param itemsOf returns one user's resources, newest first @throws ApiError 400; 403 for non-admins */
export async function listOwnOrAll<Item extends Created>(
  call: Call,
  query: ListQuery,
  itemsOf: (userId: number) => readonly Item[],
): Promise<ListResult<Item>> {
  if (query.all === true) await requirePermission(call, 'admin')
  else rejectPageParameters(query)
  await call.awaitRead()
  if (query.all !== true) return { items: itemsOf(callerIdOf(call)), page: {} }
  const { rows, pagination } = await readPage(call, query, {
    read: async ({ skip, limit }) => {
      const newestItems = new TopK<Item>(
        skip + limit,
        newestFirst(({ createdMs }) => createdMs),
      )
      await visitInSlices(call.access, itemsOfAllUsers(call, itemsOf), item => {
        if (item !== null) newestItems.add(item)
      })
      return { rows: newestItems.take(skip), total: newestItems.count }
    },
    keyOf: ({ id }) => id,
  })
  return { items: rows, page: { pagination } }
}

/** Pagination is only supported with `all=true`. @throws ApiError 400 */
function rejectPageParameters({ page, page_size: size }: ListQuery): void {
  if (page !== undefined) throw invalidValueError('page', page, 'it can only be used with all=true')
  if (size !== undefined)
    throw invalidValueError('page_size', size, 'it can only be used with all=true')
}

/** Also yields null for each user, so that `visitInSlices` can pause even in a long run of users who own nothing. */
function* itemsOfAllUsers<Item>(
  { view }: Call,
  itemsOf: (userId: number) => readonly Item[],
): Generator<Item | null> {
  for (const { id } of view.reads.identities().users()) {
    yield null
    yield* itemsOf(id)
  }
}
