// Lists a user's own resources. Admins can list those of all users, paginated.
import { Type } from '@sinclair/typebox'
import { demand } from '../../access/authorize.js'
import { invalid } from '../../answer/api-error.js'
import type { Call } from '../../call.js'
import { visitInSlices } from '../../lists/slices.js'
import { callerIdOf } from './ownership.js'
import { type PageAsked, Pagination, pageQuery, paginationOf, windowOf } from './pages.js'
import { newestFirst, TopK } from './top-k.js'

export const ownOrAll = Type.Object({
  all: Type.Optional(Type.Boolean({ description: 'List for all users, paginated; admins only.' })),
  ...pageQuery,
})

/** Response field that accompanies the list when `all=true`. */
export const pagedIfAll = { pagination: Type.Optional(Pagination) }

type Asked = PageAsked & { readonly all?: boolean }
type Created = { readonly id: number; readonly createdMs: number }
type Found<Item> = {
  readonly things: readonly Item[]
  readonly page: { readonly pagination?: ReturnType<typeof paginationOf> }
}

/** @param of returns one user's resources, newest first @throws ApiError 400; 403 for non-admins */
export async function listOwnOrAll<Item extends Created>(
  call: Call,
  asked: Asked,
  of: (userId: number) => readonly Item[],
): Promise<Found<Item>> {
  if (asked.all === true) await demand(call, 'admin')
  else refusePages(asked)
  await call.awaitRead()
  if (asked.all !== true) return { things: of(callerIdOf(call)), page: {} }
  const { skip, limit } = windowOf(asked)
  const newest = new TopK<Item>(
    skip + limit,
    newestFirst(({ createdMs }) => createdMs),
  )
  await visitInSlices(call, ofAll(call, of), thing => {
    if (thing !== null) newest.add(thing)
  })
  return { things: newest.take(skip), page: { pagination: paginationOf(asked, newest.count) } }
}

/** Pagination is only supported with `all=true`. @throws ApiError 400 */
function refusePages({ page, page_size: size }: Asked): void {
  if (page !== undefined) throw invalid('page', page, 'it goes with all=true only')
  if (size !== undefined) throw invalid('page_size', size, 'it goes with all=true only')
}

/** Yields null for each user, so that time slicing still works across users who own nothing. */
function* ofAll<Item>(
  { app }: Call,
  of: (userId: number) => readonly Item[],
): Generator<Item | null> {
  for (const { id } of app.store.reads.identities().users()) {
    yield null
    yield* of(id)
  }
}
