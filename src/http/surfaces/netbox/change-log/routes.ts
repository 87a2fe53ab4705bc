// /api/core/object-changes/: the history of the objects that this API serves, as NetBox's read-only change log.

import { Type } from '@sinclair/typebox'
import type { Call } from '../../../call.js'
import { changeId } from '../../../history/change-id.js'
import type { Answer, Route } from '../../../route.js'
import { contextOf } from '../context.js'
import { invalidBody, notFound } from '../errors.js'
import { withParsedValues } from '../lists/filter-values.js'
import { linkTo } from '../lists/lists.js'
import { cacheCursor, previousPageCursor } from '../lists/page-cursors.js'
import {
  type ListQuery,
  listQuerySchema,
  rawQueryReader,
  readFieldSelection,
  readListQuery,
  searchParamsOf,
  selectionSchema,
} from '../lists/query.js'
import { CHANGE_LOG_PATH, entrySchema, presentEntries } from './entries.js'
import { changeFilterNamed, changeFilters, selectChanges } from './filters.js'
import { findChange, readChangePage } from './pages.js'

const NEWEST_FIRST = ['-time', '-id']

export function changeLogRoutes(): readonly Route[] {
  const base = {
    method: 'GET',
    tag: 'Change log',
    permission: 'read',
    reads: 'in-handler',
    reader: rawQueryReader,
    body: null,
    bodyOptional: false,
  } as const
  const filters = [...Object.keys(changeFilters), 'time_after', 'time_before']
  const parameters = listQuerySchema(
    Object.fromEntries(filters.map(name => [name, Type.Optional(Type.String())])),
  )
  const page = Type.Object(
    {
      count: Type.Integer(),
      count_is_minimum: Type.Optional(
        Type.Boolean({ description: 'Not all matches were counted.' }),
      ),
      next: Type.String({ nullable: true }),
      previous: Type.String({ nullable: true }),
      results: Type.Array(entrySchema),
    },
    { additionalProperties: false },
  )
  return [
    {
      ...base,
      paths: [`/api/${CHANGE_LOG_PATH}/`],
      id: 'core_object_changes_list',
      summary: 'List changes to objects, newest first',
      query: Type.Omit(parameters, ['start']),
      answers: { 200: { description: 'A page.', schema: page } },
      handle: (call, { query }) => list(call, readListQuery(searchParamsOf(query))),
    },
    {
      ...base,
      paths: [`/api/${CHANGE_LOG_PATH}/:id/`],
      id: 'core_object_changes_retrieve',
      summary: 'Read a change to an object',
      tagged: false,
      query: selectionSchema,
      answers: { 200: { description: 'The change.', schema: entrySchema } },
      handle: (call, { query }) => retrieve(call, searchParamsOf(query)),
    },
  ]
}

async function list(call: Call, query: ListQuery): Promise<Answer> {
  const { limit, offset, start, ordering, part } = query
  if (start !== null)
    throw invalidBody({ start: ['The change log is always newest first; use id__gt instead.'] })
  if (ordering.some(name => !NEWEST_FIRST.includes(name)))
    throw invalidBody({ ordering: ['The change log is always newest first (-time).'] })
  await call.awaitRead()
  const context = contextOf(call)
  const parsed = await withParsedValues(query, changeFilterNamed, context)
  const selection = selectChanges(parsed, context)
  const beforeId = previousPageCursor(CHANGE_LOG_PATH, query, context)?.[0] ?? null
  if (beforeId !== null && !(typeof beforeId === 'number' && Number.isSafeInteger(beforeId)))
    throw invalidBody({ after: ['It must be the value from the link to the next page.'] })
  const skip = beforeId === null ? offset : 0
  // One extra row shows whether another page follows.
  const { rows, total, totalIsExact } = await readChangePage(
    selection,
    { beforeId, skip, count: limit + 1 },
    context,
  )
  const last = rows.length > limit ? rows[limit - 1] : undefined
  const after = cacheCursor(CHANGE_LOG_PATH, query, last ? [changeId(last)] : null, context)
  const linkToOffset = (to: number, cursor: string | null) =>
    linkTo({ query, context }, { offset: to, after: cursor })
  const body = {
    // After a cursor, the total leaves out the earlier pages.
    count: offset - skip + total,
    ...(totalIsExact ? {} : { count_is_minimum: true }),
    next: last ? linkToOffset(offset + limit, after) : null,
    previous: offset === 0 ? null : linkToOffset(Math.max(0, offset - limit), null),
    results: await presentEntries(rows.slice(0, limit), part, context),
  }
  return { status: 200, body: JSON.stringify(body) }
}

async function retrieve(call: Call, parameters: URLSearchParams): Promise<Answer> {
  await call.awaitRead()
  const context = contextOf(call)
  const text = call.param('id')
  const isId = /^[1-9]\d*$/.test(text) && Number.isSafeInteger(Number(text))
  const { query } = selectChanges({ filters: new Map() }, context)
  const change = isId ? await findChange(Number(text), query, context) : null
  if (change === null) throw notFound('ObjectChange')
  const [entry] = await presentEntries([change], readFieldSelection(parameters), context)
  return { status: 200, body: JSON.stringify(entry) }
}
