// What bodies say: one object or a list of them, field by field.
import { isDeepStrictEqual } from 'node:util'
import { BULK_STEPS_MAX } from '../../../ledger/index.js'
import { ApiError } from '../../answer/api-error.js'
import type { Context } from './context.js'
import { type FieldErrors, invalidBody, WrongFields, WrongValue } from './errors.js'
import type { Field, FieldTable } from './fields.js'

export type Body = { readonly [field: string]: unknown }
/** One object or a list: the answer has the same form. */
export type Sent = { readonly bodies: readonly Body[]; readonly isList: boolean }

/** @throws ApiError 400 */
export function readSent(sent: unknown): Sent {
  const isList = Array.isArray(sent)
  const bodies: readonly unknown[] = isList ? sent : [sent]
  if (!bodies.every(isObject)) throw new ApiError(400, 'invalid', 'Expected an object.')
  if (bodies.length <= BULK_STEPS_MAX) return { bodies, isList }
  const most = `There may be at most ${BULK_STEPS_MAX} in one request, so that all are made or none`
  throw new ApiError(400, 'invalid', `${most}; these are ${bodies.length}.`)
}

function isObject(value: unknown): value is Body {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Of an item in a list of changes. @throws WrongFields */
export function idOf({ id }: Body): number {
  if (typeof id === 'number' && Number.isSafeInteger(id)) return id
  throw new WrongFields({ id: ['This field is required.'] })
}

/**
 * Fields that are read-only or not known are ignored: clients send back what they were shown.
 * @param isNew required fields must be there @throws WrongFields
 */
export function readBody(body: Body, table: FieldTable, context: Context, isNew: boolean): Body {
  const said: { [field: string]: unknown } = {}
  const errors: { [field: string]: readonly string[] } = {}
  for (const [name, field] of Object.entries(table)) {
    const value = body[name]
    if (value === undefined || (value === null && !takesNull(field))) {
      if (isNew && field.isRequired) errors[name] = ['This field is required.']
    } else if (field.taken !== null) {
      try {
        said[name] = field.read(value, context)
      } catch (error) {
        if (!(error instanceof WrongValue)) throw error
        errors[name] = [error.message]
      }
    }
  }
  if (Object.keys(errors).length > 0) throw new WrongFields(errors)
  return said
}

/** Null empties a text, a number or a link. Of a flag, a list or custom fields it says nothing. */
function takesNull({ taken }: Field): boolean {
  return !['boolean', 'array', 'object'].includes(taken?.type)
}

/** Looks at all of them before it says what is wrong. @throws ApiError 400 */
export function forEachBody<Made>(
  { bodies, isList }: Sent,
  make: (body: Body) => Made,
): readonly Made[] {
  const errors: FieldErrors[] = []
  const made = bodies.flatMap((body, n) => {
    errors[n] = {}
    try {
      return [make(body)]
    } catch (error) {
      if (!(error instanceof WrongFields)) throw error
      errors[n] = error.errors
      return []
    }
  })
  if (made.length < bodies.length) throw invalidBody(isList ? errors : (errors[0] ?? {}))
  return made
}

/**
 * What a body says that is not shown already. The rest is neither checked nor written: other
 * surfaces store values that this one would refuse, respell or not show in full.
 */
export function withoutShown(body: Body, shown: Body): Body {
  const changes = differences(body, shown)
  const { custom_fields: custom } = changes
  if (!isObject(custom)) return changes
  return { ...changes, custom_fields: differences(custom, shown.custom_fields as Body) }
}

function differences(body: Body, shown: Body): Body {
  return Object.fromEntries(
    Object.entries(body).filter(([name, value]) => !isDeepStrictEqual(value, shown[name])),
  )
}

/** @returns a check for each body of one list, which throws WrongFields for a repeated value */
export function repeatCheck(fields: readonly string[] = []): (said: Body) => void {
  const seen = new Set<string>()
  return said => {
    for (const field of fields.filter(name => said[name])) {
      const key = `${field}=${said[field]}`
      if (seen.has(key)) throw new WrongFields({ [field]: ['An earlier item has the same.'] })
      seen.add(key)
    }
  }
}
