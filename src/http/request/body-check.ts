// Validates a body against its route's schema. On failure, retries after dropping nulls in optional fields and values
// echoed back unchanged from GET.
import type { TSchema } from '@sinclair/typebox'
import type { Call } from '../call.js'
import { dropUnchangedReadOnlyFields, type Shown } from './read-only-fields.js'
import { type Check, compileCheck, FILTERS_KEYWORD, wrongFields } from './validation.js'

export class BodyCheck {
  readonly #check: Check
  /** Allows an empty update, for when every field was dropped. */
  readonly #checkAllowingEmpty: Check

  /** @param shown reads the resource as GET returns it; null if it has no GET representation */
  constructor(
    readonly schema: TSchema,
    readonly shown: Shown | null,
  ) {
    this.#check = compileCheck(schema, 'body')
    this.#checkAllowingEmpty = compileCheck({ ...schema, minProperties: 0 }, 'body')
  }

  /** @returns the validated body, without the dropped fields @throws ApiError 400 */
  async validate(call: Call, body: unknown): Promise<unknown> {
    try {
      this.#check(body)
      return body
    } catch (error) {
      const cleaned = withoutNulls(this.schema, body)
      const stripped = await this.#withoutEchoedFields(call, cleaned)
      if (stripped !== null) {
        // `remaining` is the body without the echoed fields. `changed` also omits unchanged entries of maps.
        this.#checkAllowingEmpty(stripped.changed)
        return stripped.remaining
      }
      if (cleaned === body) throw error
      this.#checkAllowingEmpty(cleaned)
      return cleaned
    }
  }

  async #withoutEchoedFields(call: Call, body: unknown) {
    if (this.shown === null || !isObject(body)) return null
    const invalidFields = wrongFields(this.schema, body)
    return dropUnchangedReadOnlyFields(call, body, invalidFields, this.shown, this.schema)
  }
}

type JsonObject = { readonly [field: string]: unknown }

function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/**
 * Drops nulls in optional fields that are not nullable, and empty strings if the schema is marked as a set of filters.
 * @returns the same object if nothing was dropped
 */
export function withoutNulls(schema: TSchema, value: unknown): unknown {
  if (Array.isArray(value)) {
    // A list that is too long is refused anyway, and cleaning a huge one would block the node.
    if (schema.items === undefined || value.length > schema.maxItems) return value
    const items = value.map(item => withoutNulls(schema.items, item))
    return items.every((item, index) => item === value[index]) ? value : items
  }
  if (!isObject(value)) return value
  const { properties = {}, required = [], [FILTERS_KEYWORD]: isFilters = false } = schema
  const entries = Object.entries(value)
  const cleaned = entries.flatMap(([name, member]): [string, unknown][] => {
    const property = Object.hasOwn(properties, name) ? properties[name] : undefined
    if (property === undefined) return [[name, member]]
    const isEmpty = member === null ? property.nullable !== true : isFilters && member === ''
    if (isEmpty && !required.includes(name)) return []
    return [[name, withoutNulls(property, member)]]
  })
  const isUnchanged =
    cleaned.length === entries.length && cleaned.every(([name, member]) => member === value[name])
  return isUnchanged ? value : Object.fromEntries(cleaned)
}
