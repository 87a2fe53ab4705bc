// Schema-based JSON serialization.
import type { TSchema } from '@sinclair/typebox'
import fastJson from 'fast-json-stringify'

/** Compiled on first use: compiling every schema up front would take a third of startup time. */
export function jsonWriter(schema: TSchema): (value: unknown) => string {
  let write: ((value: unknown) => string) | null = null
  return value => {
    write ??= fastJson(withoutNullUnions(schema))
    return write(value)
  }
}

/**
 * Turns each union of one type and null into a nullable type. The library chooses among the members of a union with a
 * validator, whose compilation takes tens of milliseconds in the first request.
 */
export function withoutNullUnions(schema: TSchema): TSchema {
  const [first, second]: readonly TSchema[] = schema.anyOf?.length === 2 ? schema.anyOf : []
  const isNullUnion = typeof first?.type === 'string' && second?.type === 'null'
  if (isNullUnion) return { ...withoutNullUnions(first), nullable: true }
  if (schema.type === 'array' && schema.items?.type !== undefined)
    return { ...schema, items: withoutNullUnions(schema.items) }
  if (schema.properties === undefined) return schema
  const fields = Object.entries<TSchema>(schema.properties)
  const properties = Object.fromEntries(fields.map(([name, one]) => [name, withoutNullUnions(one)]))
  return { ...schema, properties }
}
