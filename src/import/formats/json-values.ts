// Parses JSON leniently, and reads values whose shape is not guaranteed.
import { FileRefused } from '../refusal.js'

export type JsonObject = { readonly [name: string]: unknown }

/**
 * The two patterns after this one match strings too, so that a comment marker or comma inside a string is left alone.
 * Strings and comments may be unterminated.
 */
const STRING = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"?/.source
const STRING_OR_COMMENT = new RegExp(`(${STRING})|(?://|#)[^\\n]*|/\\*[^]*?(?:\\*/|$)`, 'g')
const STRING_OR_TRAILING_COMMA = new RegExp(`(${STRING})|,(?=\\s*[}\\]])`, 'g')

/**
 * Allows comments, trailing commas, or one object per line.
 * @param preprocess removes a format's own extensions, once the comments are gone
 * @throws FileRefused
 */
export function parseJson(text: string, preprocess = (code: string) => code): unknown {
  const attempts = [
    () => text,
    () => preprocess(text.replace(STRING_OR_COMMENT, '$1')).replace(STRING_OR_TRAILING_COMMA, '$1'),
    () => `[${text.trim().replace(/\}[ \t]*\n\s*\{/g, '},{')}]`,
  ]
  for (const attempt of attempts) {
    try {
      return JSON.parse(attempt())
    } catch {
      // Try the next variant.
    }
  }
  throw new FileRefused('file-not-readable', 'The JSON is damaged or was cut off.')
}

export function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** The objects in an array; a single object counts as an array of one. */
export function objectsIn(value: unknown): JsonObject[] {
  return [value].flat().filter(isObject)
}

/** The non-empty strings in an array; a single string counts as an array of one. */
export function stringsIn(value: unknown): string[] {
  return [value].flat().flatMap(one => stringIn(one) ?? [])
}

/** @returns null unless the value is a non-empty string */
export function stringIn(value: unknown): string | null {
  return typeof value === 'string' && value !== '' ? value : null
}

/** Any value as text. `String` would throw for an object that has the key `toString`. */
export function textIn(value: unknown): string {
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value ?? '')
}

export function isFilled(value: unknown): boolean {
  return typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : (value ?? '') !== ''
}

/** The keys that have a value, apart from those that a reader knows. */
export function otherKeys(object: JsonObject, known: RegExp): string[] {
  return Object.keys(object).filter(key => !known.test(key) && isFilled(object[key]))
}
