// Generated clients type a result as the union of all 2xx schemas of its route, and a program can read only the fields
// that every member of a union declares. So the other alternatives declare the fields of the usual result as optional.
import type { Json, Schemas } from './published-schema.js'

/** Marks a field that a schema declares only for the sake of another alternative. The server never sends it. */
export const NEVER_SENT = 'x-never-sent'

type Responses = { readonly [status: string]: { readonly content?: { [type: string]: Json } } }

/** @returns the schemas that a successful JSON response can have, in the order of their declaration */
export function successAlternatives(responses: Responses, schemas: Schemas): Json[] {
  const alternativesOf = (given: Json | undefined): Json[] => {
    const schema = given?.$ref ? schemas[String(given.$ref).split('/').at(-1) ?? ''] : given
    if (schema === undefined) return []
    const choices = (schema.anyOf ?? schema.oneOf) as Json[] | undefined
    return choices?.flatMap(alternativesOf) ?? [schema]
  }
  return Object.entries(responses)
    .filter(([status]) => status.startsWith('2'))
    .flatMap(([, { content }]) => alternativesOf(content?.['application/json']?.schema as Json))
}

/**
 * The usual result is the one that a route declares first. It does not get the fields of the others, so that a program
 * can still tell them apart, as with `'dry_run' in result`.
 */
export function declareUsualFields([usual, ...others]: readonly Json[]): void {
  const usualFields = Object.entries((usual?.properties ?? {}) as Schemas)
  for (const other of others) {
    const fields = other.properties as Schemas | undefined
    if (fields === undefined) continue
    for (const [name, field] of usualFields)
      fields[name] ??= {
        ...field,
        description: "Never sent in this response. It is a field of the request's usual result.",
        [NEVER_SENT]: true,
      }
  }
}
