// Parses query strings by schema. Repeated and unknown parameters are rejected, so that a mistyped filter is not
// silently ignored.

import { type TObject, type TSchema, Type } from '@sinclair/typebox'
import { because, becauseIt } from '../../lib/index.js'
import type { Consistency } from '../../service/index.js'
import { ApiError, invalidValueError, quoted } from '../answer/api-error.js'
import { parseFlag } from './filter-values.js'
import { type Check, compileCheck, ERROR_CLAUSE } from './validation.js'

export type Query = { readonly [name: string]: string | number | boolean }
export type QueryParser = (search: string) => Query

export const noQuery: Query = {}

/** A comma-separated list of these is empty if it has only commas. */
const LIST_PARAMETERS: readonly string[] = ['tags', 'ids']

/**
 * @param needsValue whether a parameter is refused if it is empty, instead of being ignored
 * @returns a parser for the (possibly empty) text after `?`, which throws ApiError 400
 */
export function compileQuery(
  schema: TObject | null,
  needsValue: (name: string) => boolean = () => false,
): QueryParser {
  const properties = schema?.properties ?? {}
  const check: Check | null = schema === null ? null : compileCheck(schema, 'query')
  return search => {
    if (search === '' && check === null) return noQuery
    const query: { [name: string]: string | number | boolean } = {}
    for (const [name, text] of new URLSearchParams(search)) {
      const property = Object.hasOwn(properties, name) ? properties[name] : undefined
      if (property === undefined) throw unknownParameter(name, Object.keys(properties))
      const content = LIST_PARAMETERS.includes(name) ? text.replaceAll(',', '') : text
      if (content.trim() === '' && needsValue(name))
        throw invalidValueError(name, text, becauseIt('not-empty'))
      // Forms also submit empty fields; treat them as absent.
      if (text.trim() === '') continue
      if (Object.hasOwn(query, name))
        throw invalidValueError(name, text, because('repeated-parameter'))
      query[name] = parseValue(name, text, property)
    }
    check?.(query)
    return query
  }
}

function unknownParameter(name: string, known: string[]): ApiError {
  return new ApiError(
    400,
    'invalid',
    `Unknown query parameter ${quoted(name)}; ${known.length === 0 ? 'none are known here' : `known here: ${known.join(', ')}`}.`,
    { field: name, known },
  ).withWhy(becauseIt('unknown-field'))
}

function parseValue(name: string, text: string, schema: TSchema): string | number | boolean {
  if (schema.type === 'integer') {
    if (!/^-?\d{1,16}$/.test(text)) throw invalidValueError(name, text, becauseIt('whole-number'))
    return Number(text)
  }
  if (schema.type === 'boolean') {
    const flag = parseFlag(text)
    if (flag !== null) return flag
    throw invalidValueError(name, text, becauseIt('true-or-false'))
  }
  // Enum values are case-insensitive.
  const enumValues: readonly string[] = schema.enum ?? []
  return enumValues.find(value => value.toLowerCase() === text.trim().toLowerCase()) ?? text
}

const levels: readonly Consistency['level'][] = ['linearizable', 'weak', 'none']

/** The read consistency parameters, accepted by every route that reads the replicated state. */
export const consistencyParameters = {
  level: Type.Optional(
    Type.String({
      enum: [...levels],
      description:
        "linearizable (default): fully up to date; weak: trusts the leader without a quorum check; none: this node's local state.",
    }),
  ),
  freshness: Type.Optional(
    Type.String({
      pattern: '^[0-9]{1,9}(ms|s|m|h)$',
      [ERROR_CLAUSE]: 'it must be a duration like 500ms, 5s, 1m or 1h',
      description:
        'With level=none: return 503 if this node has not heard from a leader within this time, e.g. 5s.',
    }),
  ),
  min_revision: Type.Optional(
    Type.Integer({
      minimum: 0,
      maximum: Number.MAX_SAFE_INTEGER,
      description: 'Wait until this node has applied that revision.',
    }),
  ),
}

const unitMs: { readonly [unit: string]: number } = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 }

/** @throws ApiError 400 when freshness is given without level=none. */
export function consistencyOf(query: Query): Consistency {
  const level = (query.level ?? 'linearizable') as Consistency['level']
  const freshness = query.freshness as string | undefined
  if (freshness !== undefined && level !== 'none')
    throw invalidValueError('freshness', freshness, 'it can only be used with level=none')
  return {
    level,
    freshnessMs: freshness === undefined ? null : durationMs(freshness),
    minRevision: (query.min_revision ?? 0) as number,
  }
}

function durationMs(text: string): number {
  const [, count, unit] = /^(\d+)(ms|s|m|h)$/.exec(text) ?? []
  return Number(count) * (unitMs[unit ?? ''] ?? 0)
}
