// Parses list query strings: paging, ordering, field selection and filters. Parameters may be repeated.
import { type TProperties, Type } from '@sinclair/typebox'
import { ApiError } from '../../../answer/api-error.js'
import { compileQuery, consistencyParameters, type Query } from '../../../request/query.js'
import type { Reader } from '../../../route.js'
import { invalidBody } from '../errors.js'

/** Default page size. */
const PAGE_LIMIT = 50
export const PAGE_LIMIT_MAX = 1000

const EMPTY_FILTER =
  'This filter has no value. Omit it to list everything, or use the suffix __empty to find empty fields.'

export type ListQuery = {
  /** 1 to PAGE_LIMIT_MAX. */
  readonly limit: number
  readonly offset: number
  /** The cursor from the previous page's `next` link. */
  readonly after: string | null
  /** Page in id order, starting at this id; null to page by offset. */
  readonly start: number | null
  /** Sort fields; a leading `-` means descending. */
  readonly ordering: readonly string[]
  /** Which fields to include in the response. */
  readonly part: FieldSelection
  /** Maps each filter to its requested values. */
  readonly filters: ReadonlyMap<string, readonly string[]>
}

export type FieldSelection = {
  /** Whether to use NetBox's short form of each object. */
  readonly isBrief: boolean
  /** The fields to include; null for all. */
  readonly only: readonly string[] | null
  readonly without: readonly string[]
}

const selectionParameters = {
  brief: Type.Optional(Type.String({ description: 'Any value selects the brief form.' })),
  fields: Type.Optional(Type.String({ description: 'Only these fields, comma-separated.' })),
  omit: Type.Optional(Type.String({ description: 'Fields to omit.' })),
}

export const listParameters = {
  limit: Type.Optional(
    Type.Integer({
      minimum: 0,
      description: `Default ${PAGE_LIMIT}; 0 means the maximum, ${PAGE_LIMIT_MAX}.`,
    }),
  ),
  offset: Type.Optional(Type.Integer({ minimum: 0 })),
  after: Type.Optional(Type.String({ description: 'Where the previous page ended, from `next`.' })),
  start: Type.Optional(
    Type.Integer({
      minimum: 0,
      description: 'Start at this id, in id order; pages stay stable during concurrent writes.',
    }),
  ),
  ordering: Type.Optional(Type.String({ description: 'E.g. `name` or `-id`.' })),
  ...selectionParameters,
}

/** NetBox parameters that are accepted, but are left out of the schema and filter nothing. */
const ignored: ReadonlySet<string> = new Set(['format', 'exclude', 'include'])
const nonFilterParameters: ReadonlySet<string> = new Set([
  ...Object.keys(listParameters),
  ...ignored,
])

const readConsistency = compileQuery(
  Type.Object(consistencyParameters, { additionalProperties: false }),
)

/** Parses only the read consistency parameters, and passes the raw query string on to the handler. */
export const rawQueryReader: Reader = {
  query: search => {
    const parameters = [...new URLSearchParams(search)]
    const consistency = parameters.filter(([name]) => Object.hasOwn(consistencyParameters, name))
    return { ...readConsistency(String(new URLSearchParams(consistency))), search }
  },
  body: body => body,
}

/** Parses the raw query string that `rawQueryReader` passed on. */
export function searchParamsOf(query: unknown): URLSearchParams {
  return new URLSearchParams(String((query as Query).search ?? ''))
}

/** @throws ApiError 400 */
export function readListQuery(parameters: URLSearchParams): ListQuery {
  const limit = wholeNumber(parameters, 'limit') ?? PAGE_LIMIT
  const start = wholeNumber(parameters, 'start')
  const ordering = lastValue(parameters, 'ordering')
  const offset = wholeNumber(parameters, 'offset')
  if (start !== null && (offset !== null || ordering !== null))
    throw new ApiError(400, 'invalid', 'start cannot be combined with offset or ordering.')
  return {
    limit: limit === 0 ? PAGE_LIMIT_MAX : Math.min(limit, PAGE_LIMIT_MAX),
    offset: offset ?? 0,
    after: lastValue(parameters, 'after'),
    start,
    ordering: splitAtCommas(ordering),
    part: readFieldSelection(parameters),
    filters: filtersOf(parameters),
  }
}

/** Parses which fields the response should include. */
export function readFieldSelection(parameters: URLSearchParams): FieldSelection {
  const only = lastValue(parameters, 'fields')
  // NetBox's older form of `omit`, which it accepts for this field only.
  const excluded = splitAtCommas(lastValue(parameters, 'exclude')).filter(
    name => name === 'config_context',
  )
  return {
    isBrief: lastValue(parameters, 'brief') !== null,
    only: only === null ? null : splitAtCommas(only),
    without: [...splitAtCommas(lastValue(parameters, 'omit')), ...excluded],
  }
}

/** NetBox ignores an empty filter, so that `filter(dns_name='').delete()` deletes everything. @throws ApiError 400 */
function filtersOf(parameters: URLSearchParams): ListQuery['filters'] {
  const filters = new Map<string, string[]>()
  for (const [name, value] of parameters) {
    if (nonFilterParameters.has(name) || Object.hasOwn(consistencyParameters, name)) continue
    if (value === '') throw invalidBody({ [name]: [EMPTY_FILTER] })
    const values = filters.get(name)
    if (values === undefined) filters.set(name, [value])
    else if (!values.includes(value)) values.push(value)
  }
  return filters
}

/** The last value, since clients that follow `next` repeat their parameters. null if missing or empty. */
function lastValue(parameters: URLSearchParams, name: string): string | null {
  return parameters.getAll(name).at(-1)?.trim() || null
}

/** A repeated name adds nothing, so it is returned once. */
function splitAtCommas(text: string | null): readonly string[] {
  return [...new Set((text ?? '').split(','))].filter(name => name !== '')
}

function wholeNumber(parameters: URLSearchParams, name: string): number | null {
  const text = lastValue(parameters, name)
  if (text === null) return null
  if (/^\d{1,15}$/.test(text)) return Number(text)
  throw invalidBody({ [name]: ['A valid integer is required.'] })
}

/** The query parameters of a list, for the OpenAPI document. */
export function listQuerySchema(filters: TProperties) {
  return Type.Object({ ...listParameters, ...filters })
}

/** The field selection parameters, for the OpenAPI document. */
export const selectionSchema = Type.Object(selectionParameters)

/** The distinct values of a filter; null if it is absent, or if a value such as `null` is not a whole number. */
export function requestedNumbers(filters: ListQuery['filters'], name: string): number[] | null {
  const values = filters.get(name)
  return values?.every(text => /^\d{1,9}$/.test(text)) ? [...new Set(values.map(Number))] : null
}
