// /ipam/preferences/filters: a user's saved searches. The oldest is dropped when the limit is exceeded.

import { type TSchema, Type } from '@sinclair/typebox'
import {
  CRITERIA_BYTES_MAX,
  type SavedFilter as Filter,
  SAVED_FILTERS_MAX,
} from '../../../../ledger/index.js'
import { expectResult } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import { timestampField, type ViewFields, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { internalIdOf, notFound, uuidOf } from '../../../request/uuids.js'
import { defineRoute, type Route } from '../../../route.js'
import { callerIdOf, isTooDeep } from '../ownership.js'
import { ipamPaths } from '../paths.js'
import { nonBlankLine } from '../shared-schemas.js'

const tag = 'Preferences'
const paths = ipamPaths('/preferences/filters')
const ID_PREFIX = 'filter_'
const NAME_CHARS_MAX = 100

const criteria = Type.Object(
  {},
  { additionalProperties: true, description: 'Any client data; stored and returned unchanged.' },
) as TSchema
const summaryFields: ViewFields<Filter, Call> = {
  filter_id: [
    Type.String({ examples: ['filter_000000000001-…'] }),
    ({ id }, call) => `${ID_PREFIX}${uuidOf(call, 'filter', id)}`,
  ],
  name: [Type.String(), ({ name }) => name],
  created_at: timestampField(({ createdMs }) => createdMs),
}

export const SavedFilter = view<Filter, Call>('SavedFilter', {
  ...summaryFields,
  criteria: [criteria, filter => JSON.parse(filter.criteria)],
})
const CreatedFilter = view<Filter, Call>('MadeFilter', summaryFields)
const NewFilter = Type.Object(
  { name: Type.String(nonBlankLine(NAME_CHARS_MAX)), criteria },
  { title: 'NewFilter', ...noExtraFields },
)

const createFilter = defineRoute({
  method: 'POST',
  paths,
  id: 'createFilter',
  tag,
  summary: 'Save a filter',
  description: `Beyond ${SAVED_FILTERS_MAX} filters, the oldest is deleted.`,
  permission: 'read',
  body: NewFilter,
  example: { name: 'Production', criteria: { tags: { environment: 'production' } } },
  answers: { 201: { description: 'The filter.', schema: CreatedFilter.schema } },
  handle: async (call, { body }) => {
    const command = {
      type: 'filter.create',
      name: body.name,
      criteria: criteriaText(body),
    } as const
    const { result, headers } = await submit(call, command, body)
    const { filter } = expectResult(result, 'filter')
    return { status: 201, body: CreatedFilter.toJson(filter, call), headers }
  },
})

const listFilters = defineRoute({
  method: 'GET',
  paths,
  id: 'listFilters',
  tag,
  summary: 'List your filters, newest first',
  permission: 'read',
  reads: true,
  answers: {
    200: {
      description: 'Your filters.',
      schema: Type.Object(
        { filters: Type.Array(SavedFilter.schema) },
        { title: 'SavedFilters', ...noExtraFields },
      ),
    },
  },
  handle: call => {
    const saved = call.view.reads.personal.filtersOf(callerIdOf(call))
    const filters = saved.map(filter => SavedFilter.toObject(filter, call))
    return { status: 200, body: JSON.stringify({ filters }) }
  },
})

const deleteFilter = defineRoute({
  method: 'DELETE',
  paths: ipamPaths('/preferences/filters/:id'),
  id: 'deleteFilter',
  tag,
  summary: 'Delete a filter',
  permission: 'read',
  answers: { 204: { description: 'Deleted.' } },
  handle: async call => {
    const text = call.param('id')
    const hasPrefix = text.startsWith(ID_PREFIX)
    const id = hasPrefix ? internalIdOf(call, 'filter', text.slice(ID_PREFIX.length)) : null
    if (id === null) throw notFound('Filter', text)
    const { headers } = await submit(call, { type: 'filter.delete', id }, null)
    return { status: 204, body: null, headers }
  },
})

/** @throws ApiError 400 */
function criteriaText({ criteria: value }: { readonly criteria: unknown }): string {
  if (isTooDeep(value))
    throw invalidValueError('criteria', '…', 'its objects are nested too deeply')
  const text = JSON.stringify(value)
  const bytes = Buffer.byteLength(text)
  if (bytes <= CRITERIA_BYTES_MAX) return text
  throw invalidValueError(
    'criteria',
    '…',
    `it has ${bytes} bytes, and at most ${CRITERIA_BYTES_MAX} are kept`,
  )
}

export const filterRoutes: readonly Route[] = [createFilter, listFilters, deleteFilter]
