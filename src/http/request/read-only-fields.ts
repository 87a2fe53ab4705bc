// Lets clients send back what GET returned: an update may include read-only fields if they are unchanged.

import type { TSchema } from '@sinclair/typebox'
import { becauseIt } from '../../lib/index.js'
import { ApiError, invalidValueError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import { answerOf, type Route } from '../route.js'
import { type PlacementFields, placementFieldsOf, repeatedPlacement } from './placement-fields.js'
import { isRetry } from './retries.js'

type Json = { readonly [field: string]: unknown }

/** A resource as GET returns it: its schema, and how to read it. */
export type Shown = {
  readonly schema: TSchema
  /** The fields of the creating request that an update may repeat. */
  readonly placement?: PlacementFields
  /**
   * @param body the request body; `read` need only fetch enough of a long list to compare it with the one in the body
   */
  readonly read: (call: Call, body: Json) => Promise<object> | object
}

/** Uses the GET route of the same path; null when it returns no JSON object. */
export function resourceFromGetRoute(getRoute: Route | undefined): Shown | null {
  const schema = getRoute?.answers[200]?.schema
  if (getRoute === undefined || schema?.properties === undefined) return null
  return {
    schema,
    placement: placementFieldsOf(getRoute),
    read: async call => {
      const answer = await answerOf(getRoute, call, { query: {}, body: undefined })
      return answer?.body ? JSON.parse(answer.body) : {}
    },
  }
}

/** The part of an error message that says why a field is invalid. */
const READ_ONLY_CLAUSE = becauseIt('read-only')

/**
 * Drops read-only fields that were sent back unchanged.
 * @param invalidFields fields that the route's schema rejects
 * @returns null if GET returns none of the invalid fields. Otherwise `remaining` is the body without the dropped
 * fields, and `changed` is what still needs validating: `remaining` without the unchanged entries of its maps.
 * @throws ApiError 400 naming any read-only fields that were changed
 */
export async function dropUnchangedReadOnlyFields(
  call: Call,
  body: Json,
  invalidFields: readonly string[],
  { schema, placement, read }: Shown,
  requestSchema: TSchema,
): Promise<{ readonly remaining: Json; readonly changed: Json } | null> {
  // What is sent back may be the answer to a write.
  const isShown = (field: string) => field === 'warnings' || Object.hasOwn(schema.properties, field)
  const fields = invalidFields.filter(field => isShown(field) || placement?.has(field))
  if (fields.length === 0) return null
  const current = (await read(call, body)) as Json
  const repeated = repeatedPlacement(call, placement, body, current)
  // A `readOnly` field is worked out from other things, so it changes without its resource.
  const differing = fields.filter(
    field =>
      field !== 'warnings' &&
      !repeated.includes(field) &&
      !schema.properties[field]?.readOnly &&
      !isUnchanged(field, body, current),
  )
  const readOnly = differing.filter(field => !Object.hasOwn(requestSchema.properties ?? {}, field))
  // The first attempt of a retried request has itself changed fields such as `revision`.
  if (readOnly.length > 0 && !(await isRetry(call))) throw readOnlyError(body, readOnly)
  const invalid = differing.filter(field => !readOnly.includes(field))
  const remainingEntries = Object.entries(body).filter(
    ([field]) => !fields.includes(field) || invalid.includes(field),
  )
  const changed = remainingEntries.map(([field, value]) => [
    field,
    newEntries(value, current[field]),
  ])
  return { remaining: Object.fromEntries(remainingEntries), changed: Object.fromEntries(changed) }
}

/** The entries of a map (a JSON object) that are new or changed. Any other value is returned as it is. */
function newEntries(sent: unknown, stored: unknown): unknown {
  if (typeof sent !== 'object' || sent === null || Array.isArray(sent)) return sent
  const entries = Object.entries(sent)
  return Object.fromEntries(
    entries.filter(([name, value]) => !isSame(value, (stored as Json)?.[name])),
  )
}

function readOnlyError(body: Json, fields: readonly string[]): ApiError {
  const [first = ''] = fields
  const error = invalidValueError(first, body[first], READ_ONLY_CLAUSE)
  const message =
    fields.length === 1
      ? error.message
      : `Invalid values for ${fields.join(', ')}: they cannot be changed; leave them out, or send them as they are.`
  const clauses = Object.fromEntries(fields.map(field => [field, READ_ONLY_CLAUSE.text]))
  return new ApiError(400, 'invalid', message, error.fields, [], READ_ONLY_CLAUSE).withClauses(
    () => clauses,
  )
}

/** Accepts an outdated `updated_at`, as the client's own previous update may have advanced it. */
function isUnchanged(field: string, body: Json, current: Json): boolean {
  const [sent, stored] = [body[field], current[field]]
  if (isSame(sent, stored)) return true
  if (field !== 'updated_at') return false
  const sentSeconds = epochSecondsOf(sent)
  return (
    sentSeconds !== null &&
    sentSeconds >= (epochSecondsOf(current.created_at) ?? 0) &&
    sentSeconds <= (epochSecondsOf(stored) ?? 0)
  )
}

/** Deep JSON equality that compares timestamps by value, as clients parse and reformat them. */
export function isSame(sent: unknown, stored: unknown): boolean {
  if (sent === stored) return true
  // Fields that GET omits may be sent as null.
  if (sent === null || sent === undefined) return stored === null || stored === undefined
  if (typeof sent === 'string') {
    const sentSeconds = epochSecondsOf(sent)
    return sentSeconds !== null && sentSeconds === epochSecondsOf(stored)
  }
  if (typeof sent !== 'object' || typeof stored !== 'object' || stored === null) return false
  if (Array.isArray(sent) !== Array.isArray(stored)) return false
  const names = new Set([...Object.keys(sent), ...Object.keys(stored)])
  return [...names].every(name => isSame((sent as Json)[name], (stored as Json)[name]))
}

const TIME = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(?:\.\d{1,9})?(?:Z|[+-]\d{2}:\d{2})$/

/** Epoch seconds, the precision of times in responses. */
function epochSecondsOf(value: unknown): number | null {
  if (typeof value !== 'string' || !TIME.test(value)) return null
  const timeMs = Date.parse(value)
  return Number.isNaN(timeMs) ? null : Math.floor(timeMs / 1000)
}
