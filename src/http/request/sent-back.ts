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
export function shownBy(getRoute: Route | undefined): Shown | null {
  const schema = getRoute?.answers[200]?.schema
  if (getRoute === undefined || schema?.properties === undefined) return null
  return {
    schema,
    read: async call => {
      call.readContext = { ...call.readContext, timeoutMs: call.timeoutMs }
      const answer = await getRoute.handle(call, { query: {}, body: undefined })
      return answer?.body ? JSON.parse(answer.body) : {}
    },
  }
}

const READ_ONLY_CLAUSE = 'it cannot be changed: leave it out, or send it as it is'

/**
 * Drops read-only fields that were sent back unchanged.
 * @param invalidFields fields that the route's schema rejects
 * @returns `remaining`: the body without them; `changed`: the part still to validate, excluding unchanged map entries. null
 * if GET returns none of the rejected fields
 * @throws ApiError 400 naming any read-only fields that were changed
 */
export async function withoutSentBack(
  call: Call,
  body: Json,
  invalidFields: readonly string[],
  { schema, read }: Shown,
  requestSchema: TSchema,
): Promise<{ readonly remaining: Json; readonly changed: Json } | null> {
  const fields = invalidFields.filter(field => Object.hasOwn(schema.properties, field))
  if (fields.length === 0) return null
  const current = (await read(call, body)) as Json
  const differing = fields.filter(field => !isUnchanged(field, body, current))
  const readOnly = differing.filter(field => !Object.hasOwn(requestSchema.properties ?? {}, field))
  if (readOnly.length > 0) throw readOnlyError(body, readOnly)
  const remainingEntries = Object.entries(body).filter(
    ([field]) => !fields.includes(field) || differing.includes(field),
  )
  const changed = remainingEntries.map(([field, value]) => [
    field,
    newEntries(value, current[field]),
  ])
  return { remaining: Object.fromEntries(remainingEntries), changed: Object.fromEntries(changed) }
}

/** The entries of a map that are new or changed. */
function newEntries(given: unknown, shown: unknown): unknown {
  if (typeof given !== 'object' || given === null || Array.isArray(given)) return given
  const entries = Object.entries(given)
  return Object.fromEntries(
    entries.filter(([name, value]) => !isSame(value, (shown as Json)?.[name])),
  )
}

function readOnlyError(body: Json, fields: readonly string[]): ApiError {
  const [first = ''] = fields
  const error = invalid(first, body[first], READ_ONLY_CLAUSE)
  const message =
    fields.length === 1
      ? error.message
      : `Invalid values for ${fields.join(', ')}: they cannot be changed; leave them out, or send them as they are.`
  const clauses = Object.fromEntries(fields.map(field => [field, READ_ONLY_CLAUSE]))
  return new ApiError(400, 'invalid', message, error.fields, [], READ_ONLY_CLAUSE).withClauses(
    () => clauses,
  )
}

/** `updated_at` may be stale, as the client's own previous update has advanced it. */
function isUnchanged(field: string, body: Json, current: Json): boolean {
  const [given, shown] = [body[field], current[field]]
  if (isSame(given, shown)) return true
  if (field !== 'updated_at') return false
  const sent = epochSecondsOf(given)
  return (
    sent !== null &&
    sent >= (epochSecondsOf(current.created_at) ?? 0) &&
    sent <= (epochSecondsOf(shown) ?? 0)
  )
}

/** Deep JSON equality that compares timestamps by value, as clients parse and reformat them. */
export function isSame(given: unknown, shown: unknown): boolean {
  if (given === shown) return true
  // Fields that GET omits may be sent as null.
  if (given === null || given === undefined) return shown === null || shown === undefined
  if (typeof given === 'string') {
    const second = epochSecondsOf(given)
    return second !== null && second === epochSecondsOf(shown)
  }
  if (typeof given !== 'object' || typeof shown !== 'object' || shown === null) return false
  if (Array.isArray(given) !== Array.isArray(shown)) return false
  const names = new Set([...Object.keys(given), ...Object.keys(shown)])
  return [...names].every(name => isSame((given as Json)[name], (shown as Json)[name]))
}

const TIME = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(?:\.\d{1,9})?(?:Z|[+-]\d{2}:\d{2})$/

/** Epoch seconds, the precision at which times are shown. */
function epochSecondsOf(value: unknown): number | null {
  if (typeof value !== 'string' || !TIME.test(value)) return null
  const timeMs = Date.parse(value)
  return Number.isNaN(timeMs) ? null : Math.floor(timeMs / 1000)
}
