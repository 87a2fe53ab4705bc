// Lets clients send back what GET returned: an update may include read-only fields if they are unchanged.
import type { TSchema } from '@sinclair/typebox'
import { ApiError, invalid } from '../answer/api-error.js'
import type { Call } from '../call.js'
import type { Route } from '../route.js'

type Json = { readonly [field: string]: unknown }

export type Shown = {
  readonly schema: TSchema
  /** @param body the request body; lists in the result need be no longer than those in it */
  readonly read: (call: Call, body: Json) => Promise<object> | object
}

/** Uses the GET route of the same path; null when it returns no JSON object. */
export function shownBy(reader: Route | undefined): Shown | null {
  const schema = reader?.answers[200]?.schema
  if (reader === undefined || schema?.properties === undefined) return null
  return {
    schema,
    read: async call => {
      call.readContext = { ...call.readContext, timeoutMs: call.timeoutMs }
      const answer = await reader.handle(call, { query: {}, body: undefined })
      return answer?.body ? JSON.parse(answer.body) : {}
    },
  }
}

const CLAUSE = 'it cannot be changed: leave it out, or send it as it is'

/**
 * Drops read-only fields that were sent back unchanged.
 * @param wrong fields that the route's schema rejects
 * @returns `left`: the body without them; `changed`: the part still to validate, excluding unchanged map entries. null
 * if GET returns none of the rejected fields
 * @throws ApiError 400 naming any read-only fields that were changed
 */
export async function withoutSentBack(
  call: Call,
  body: Json,
  wrong: readonly string[],
  { schema, read }: Shown,
  taken: TSchema,
): Promise<{ readonly left: Json; readonly changed: Json } | null> {
  const fields = wrong.filter(field => Object.hasOwn(schema.properties, field))
  if (fields.length === 0) return null
  const present = (await read(call, body)) as Json
  const others = fields.filter(field => !isAsShown(field, body, present))
  const readOnly = others.filter(field => !Object.hasOwn(taken.properties ?? {}, field))
  if (readOnly.length > 0) throw unchangeable(body, readOnly)
  const kept = Object.entries(body).filter(
    ([field]) => !fields.includes(field) || others.includes(field),
  )
  const changed = kept.map(([field, value]) => [field, newEntries(value, present[field])])
  return { left: Object.fromEntries(kept), changed: Object.fromEntries(changed) }
}

/** The entries of a map that are new or changed. */
function newEntries(given: unknown, shown: unknown): unknown {
  if (typeof given !== 'object' || given === null || Array.isArray(given)) return given
  const entries = Object.entries(given)
  return Object.fromEntries(
    entries.filter(([name, value]) => !isSame(value, (shown as Json)?.[name])),
  )
}

function unchangeable(body: Json, fields: readonly string[]): ApiError {
  const [first = ''] = fields
  const error = invalid(first, body[first], CLAUSE)
  const message =
    fields.length === 1
      ? error.message
      : `Invalid values for ${fields.join(', ')}: they cannot be changed; leave them out, or send them as they are.`
  const clauses = Object.fromEntries(fields.map(field => [field, CLAUSE]))
  return new ApiError(400, 'invalid', message, error.fields, [], CLAUSE).withClauses(() => clauses)
}

/** `updated_at` may be stale, as the client's own previous update has advanced it. */
function isAsShown(field: string, body: Json, present: Json): boolean {
  const [given, shown] = [body[field], present[field]]
  if (isSame(given, shown)) return true
  if (field !== 'updated_at') return false
  const sent = secondOf(given)
  return (
    sent !== null && sent >= (secondOf(present.created_at) ?? 0) && sent <= (secondOf(shown) ?? 0)
  )
}

/** Deep JSON equality that compares timestamps by value, as clients parse and reformat them. */
export function isSame(given: unknown, shown: unknown): boolean {
  if (given === shown) return true
  // Fields that GET omits may be sent as null.
  if (given === null || given === undefined) return shown === null || shown === undefined
  if (typeof given === 'string') {
    const second = secondOf(given)
    return second !== null && second === secondOf(shown)
  }
  if (typeof given !== 'object' || typeof shown !== 'object' || shown === null) return false
  if (Array.isArray(given) !== Array.isArray(shown)) return false
  const names = new Set([...Object.keys(given), ...Object.keys(shown)])
  return [...names].every(name => isSame((given as Json)[name], (shown as Json)[name]))
}

const TIME = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(?:\.\d{1,9})?(?:Z|[+-]\d{2}:\d{2})$/

/** Epoch seconds, the precision at which times are shown. */
function secondOf(value: unknown): number | null {
  if (typeof value !== 'string' || !TIME.test(value)) return null
  const timeMs = Date.parse(value)
  return Number.isNaN(timeMs) ? null : Math.floor(timeMs / 1000)
}
