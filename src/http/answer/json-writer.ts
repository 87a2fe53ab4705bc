// Schema-based JSON serialization.
import type { TSchema } from '@sinclair/typebox'
import fastJson from 'fast-json-stringify'

/** Compiled on first use: compiling every schema up front would take a third of startup time. */
export function jsonWriter(schema: TSchema): (value: unknown) => string {
  let write: ((value: unknown) => string) | null = null
  return value => {
    write ??= fastJson(schema)
    return write(value)
  }
}
