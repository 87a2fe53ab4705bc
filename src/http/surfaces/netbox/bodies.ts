// Parses and validates request bodies, which hold one object or a list.
import { inspect, isDeepStrictEqual } from 'node:util'
import { BULK_STEPS_MAX } from '../../../ledger/index.js'
import { ApiError } from '../../answer/api-error.js'
import type { Context } from './context.js'
import { type FieldErrors, invalidBody, WrongFields, WrongValue } from './errors.js'
import type { Field, FieldTable } from './fields.js'

export type Body = { readonly [field: string]: unknown }
/** A request body: one object or a list. The response has the same form. */
export type RequestBodies = { readonly bodies: readonly Body[]; readonly isList: boolean }

/** @throws ApiError 400 */
export function readRequestBodies(sent: unknown): RequestBodies {
  const isList = Array.isArray(sent)
  const bodies: readonly unknown[] = isList ? sent : [sent]
  if (!bodies.every(isObject)) throw new ApiError(400, 'invalid', 'Expected an object.')
  if (bodies.length <= BULK_STEPS_MAX) return { bodies, isList }
  const limitText = `A request may have at most ${BULK_STEPS_MAX} items, because it is applied all or nothing`
  throw new ApiError(400, 'invalid', `${limitText}; these are ${bodies.length}.`)
}

function isObject(value: unknown): value is Body {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** The id of an item in a bulk update or delete. @throws WrongFields */
export function bulkItemId({ id }: Body): number {
  if (typeof id === 'number' && Number.isSafeInteger(id)) return id
  throw new WrongFields({ id: ['This field is required.'] })
}

/**
 * Ignores read-only and unknown fields, because clients send back whole objects as they received them.
 * @param isNew whether to enforce required fields @throws WrongFields
 */
export function readBody(body: Body, table: FieldTable, context: Context, isNew: boolean): Body {
  const input: { [field: string]: unknown } = {}
  const errors: { [field: string]: readonly string[] } = {}
  const tagEdits = table.tags && { add_tags: table.tags, remove_tags: table.tags }
  for (const [name, field] of Object.entries({ ...table, ...tagEdits })) {
    const value = body[name]
    if (value === undefined || (value === null && !takesNull(field))) {
      if (isNew && field.isRequired) errors[name] = ['This field is required.']
    } else if (field.requestSchema !== null) {
      try {
        input[name] = field.read(value, context)
      } catch (error) {
        if (!(error instanceof WrongValue)) throw error
        errors[name] = [error.message]
      }
    }
  }
  if (Object.keys(errors).length > 0) throw new WrongFields(errors)
  return withTagEdits(input)
}

/** Applies `add_tags` and `remove_tags` to `tags`. */
function withTagEdits({ add_tags: added, remove_tags: removed, ...input }: Body): Body {
  if (added === undefined && removed === undefined) return input
  const tags = [input.tags ?? [], added ?? []].flat()
  return { ...input, tags: tags.filter(tag => ![removed].flat().includes(tag)) }
}

/** Null clears a string, number or object reference. It is ignored for booleans, lists and `custom_fields`. */
function takesNull({ requestSchema }: Field): boolean {
  return !['boolean', 'array', 'object'].includes(requestSchema?.type)
}

/** Converts each body. Tries all before throwing, so the client gets all errors at once. @throws ApiError 400 */
export function forEachBody<Output>(
  { bodies, isList }: RequestBodies,
  convert: (body: Body) => Output,
): readonly Output[] {
  const errors: FieldErrors[] = []
  const outputs = bodies.flatMap((body, index) => {
    errors[index] = {}
    try {
      return [convert(body)]
    } catch (error) {
      if (!(error instanceof WrongFields)) throw error
      errors[index] = error.errors
      return []
    }
  })
  if (outputs.length < bodies.length) throw invalidBody(isList ? errors : (errors[0] ?? {}))
  return outputs
}

/**
 * Drops the fields that the client sent back unchanged. Other APIs can store values that this one would reject,
 * normalize or truncate. `is_pool` stays, since a value that an earlier release stored takes effect when it is sent.
 */
export function withoutUnchanged(body: Body, current: Body): Body {
  const editsTags = body.add_tags != null || body.remove_tags != null
  const changes: Body = {
    ...(editsTags && { tags: current.tags }),
    ...differences(body, { ...current, is_pool: undefined }),
  }
  const { custom_fields: custom } = changes
  if (!isObject(custom)) return changes
  return { ...changes, custom_fields: differences(custom, current.custom_fields as Body) }
}

function differences(body: Body, current: Body): Body {
  return Object.fromEntries(
    Object.entries(body).filter(([name, value]) => !isDeepStrictEqual(value, current[name])),
  )
}

/** The fields of both bodies; where both have one, the later wins. */
export function mergeBodies(earlier: Body, later: Body): Body {
  const [first, second] = [earlier.custom_fields, later.custom_fields]
  const both = isObject(first) && isObject(second) && { custom_fields: { ...first, ...second } }
  return { ...earlier, ...later, ...both }
}

/** Returns a function to call on each item of a list. It throws WrongFields if one of `fields` repeats a value in one scope. */
export function createDuplicateCheck(fields: readonly string[] = []): (input: Body) => void {
  const seen = new Set<string>()
  return input => {
    for (const field of fields.filter(name => input[name])) {
      const key = `${field}=${inspect([input[field], input.scope_id ?? null])}`
      if (seen.has(key)) throw new WrongFields({ [field]: ['An earlier item has the same value.'] })
      seen.add(key)
    }
  }
}
