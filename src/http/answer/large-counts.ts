// Counts of addresses, which reach 2^128. An answer has all their digits, but most JSON parsers round them. So a count
// from 2^53 on is also given as text: `size_exact` beside `size`.
import { type TInteger, type TProperties, type TSchema, Type } from '@sinclair/typebox'

/** Marks such a count, also in the OpenAPI document. */
export const LARGE_COUNT = 'x-large-count'
export const EXACT_SUFFIX = '_exact'

const SAFE_MAX = BigInt(Number.MAX_SAFE_INTEGER)

export function largeCount(meaning = '', notes: { readonly readOnly?: true } = {}): TInteger {
  const description = `${meaning} A whole number, up to 2^128.`.trim()
  return Type.Integer({ ...notes, minimum: 0, description, examples: [254], [LARGE_COUNT]: true })
}

export function isLargeCount(schema: TSchema): boolean {
  return schema[LARGE_COUNT] === true
}

export function largeCountNames(properties: TProperties): string[] {
  return Object.entries(properties).flatMap(([name, schema]) => (isLargeCount(schema) ? name : []))
}

/** The properties, followed by the text of each large count. */
export function withExactSchemas(properties: TProperties): TProperties {
  const texts = largeCountNames(properties).map(name => {
    const description = `\`${name}\` in decimal digits. Omitted below 2^53, where no parser rounds it.`
    return [name + EXACT_SUFFIX, Type.Optional(Type.String({ readOnly: true, description }))]
  })
  return { ...properties, ...Object.fromEntries(texts) }
}

/** Adds to the object the text of each named count that needs one. */
export function addExactTexts<Fields extends { [name: string]: unknown }>(
  fields: Fields,
  names: readonly string[] = Object.keys(fields),
): Fields {
  for (const name of names) {
    const count = fields[name]
    if (typeof count === 'bigint' && count > SAFE_MAX)
      Object.assign(fields, { [name + EXACT_SUFFIX]: String(count) })
  }
  return fields
}
