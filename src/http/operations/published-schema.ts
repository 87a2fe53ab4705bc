// The server's schemas as the OpenAPI document publishes them: JSON Schema 2020-12, in the forms that generators read.
import type { TSchema } from '@sinclair/typebox'
import { isLargeCount } from '../answer/large-counts.js'
import { ERROR_CLAUSE, FILTERS_KEYWORD } from '../request/validation.js'
import { portablePattern } from './portable-pattern.js'

export type Json = { [key: string]: unknown }
export type Schemas = { [name: string]: Json }

const NOT_STANDARD: readonly string[] = ['nullable', ERROR_CLAUSE, FILTERS_KEYWORD]
/** How TypeBox writes the keys of a map. */
const ANY_KEY = '^(.*)$'
const INT32_MAX = 2 ** 31 - 1

/** A schema with a title is added to `schemas`, and referred to. */
export function schemaOrReference(schema: TSchema, schemas: Schemas): Json {
  const title = schema.title
  if (title === undefined) return toJsonSchema(schema, schemas)
  if (!(title in schemas)) {
    // The placeholder stops the recursion if the schema refers to itself.
    schemas[title] = {}
    schemas[title] = toJsonSchema({ ...schema, nullable: false }, schemas)
  }
  const reference = { $ref: `#/components/schemas/${title}` }
  // A named type cannot be null in Go; only a field of that type can.
  return schema.nullable === true ? { anyOf: [reference, { type: 'null' }] } : reference
}

function toJsonSchema(schema: TSchema, schemas: Schemas): Json {
  const json: Json = {}
  for (const [key, value] of Object.entries(withPlainMap(schema))) {
    const published = NOT_STANDARD.includes(key) ? undefined : keywordValue(key, value, schemas)
    if (published !== undefined) json[key] = published
  }
  Object.assign(json, numberTypeOf(schema))
  if (schema.nullable === true) {
    json.type = [json.type, 'null']
    if (Array.isArray(json.enum)) json.enum = [...json.enum, null]
  }
  return json
}

function keywordValue(key: string, value: unknown, schemas: Schemas): unknown {
  const publish = (inner: unknown): Json => schemaOrReference(inner as TSchema, schemas)
  switch (key) {
    case 'properties':
    case 'patternProperties':
      return Object.fromEntries(
        Object.entries(value as Json).map(([name, inner]) => [name, publish(inner)]),
      )
    case 'items':
    case 'propertyNames':
    case 'additionalProperties':
      return typeof value === 'object' ? publish(value) : value
    case 'anyOf':
    case 'oneOf':
    case 'allOf':
      return (value as unknown[]).map(publish)
    case 'pattern':
      return portablePattern(value as string)
    default:
      return value
  }
}

/** Generators know a map by `additionalProperties`. */
function withPlainMap(schema: TSchema): Json {
  const { patternProperties, ...rest } = schema
  const values: unknown = patternProperties?.[ANY_KEY]
  return values === undefined ? schema : { ...rest, additionalProperties: values }
}

/** Without a format, many generators choose 32 bits. None has an integer of 128. */
function numberTypeOf(schema: TSchema): Json {
  if (schema.type === 'number' || isLargeCount(schema)) return { type: 'number', format: 'double' }
  const isSmall = schema.maximum <= INT32_MAX || 'enum' in schema
  return schema.type === 'integer' && !isSmall ? { format: 'int64' } : {}
}
