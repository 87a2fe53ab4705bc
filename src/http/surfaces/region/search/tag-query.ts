// Parses the `tags` search parameter. Its JSON may repeat keys, and JSON.parse would keep only the last.
import { invalidValueError } from '../../../answer/api-error.js'

export type TagQuery = {
  /** Each is `key=value`, or just `key` to match any value. */
  readonly tags: readonly string[]
  /** Match any of the tags instead of all of them. */
  readonly any: boolean
}

const TAGS_MAX = 50
const DEPTH_MAX = 8
/** One JSON token: punctuation, a string, a number or a literal. */
const TOKEN = /\s*([{}[\]:,]|"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*|true|false|null)/y

/** Objects are stored as lists of pairs to preserve duplicate keys. */
type Value = string | number | boolean | null | readonly Value[] | Pairs
type Pairs = { readonly pairs: readonly (readonly [string, Value])[] }

/** Parses `{"logic":"AND","tags":{…}}`. A value may be a list; `logic` defaults to AND. @throws ApiError 400 */
export function readTagQuery(text: string): TagQuery {
  const refuse = (why: string) => invalidValueError('tags', text, why)
  const value = new JsonReader(text).read()
  if (value === undefined) throw refuse('it must be JSON')
  if (!isPairs(value)) throw refuse('it must be an object with logic and tags')
  const unknown = value.pairs.find(([name]) => name !== 'logic' && name !== 'tags')
  if (unknown !== undefined) throw refuse('it has logic and tags, and nothing else')
  const logic = value.pairs.find(([name]) => name === 'logic')?.[1] ?? 'AND'
  if (logic !== 'AND' && logic !== 'OR') throw refuse('logic must be AND or OR')
  const maps = value.pairs.filter(([name]) => name === 'tags').map(([, map]) => map)
  if (!maps.every(isPairs)) throw refuse('tags must be an object')
  const tags = maps.flatMap(({ pairs }) => pairs.flatMap(([key, item]) => tagsOf(key, item)))
  if (tags.includes(null)) throw refuse('the value of a tag must be a string or a list of strings')
  const unique = new Set(tags.filter(tag => tag !== null))
  if (unique.size > TAGS_MAX) throw refuse(`it must have at most ${TAGS_MAX} tags`)
  return { tags: [...unique], any: logic === 'OR' }
}

function isPairs(value: Value): value is Pairs {
  return typeof value === 'object' && value !== null && 'pairs' in value
}

/** One tag per value; null for a value of an invalid type. */
function tagsOf(key: string, value: Value): (string | null)[] {
  const values = Array.isArray(value) ? (value as readonly Value[]) : [value]
  return values.map(item => {
    if (typeof item === 'object') return null
    const text = String(item)
    return text === '' ? key : `${key}=${text}`
  })
}

class JsonReader {
  readonly #tokens: string[] | null

  constructor(text: string) {
    this.#tokens = tokensOf(text)
  }

  /** undefined = invalid JSON. */
  read(): Value | undefined {
    const tokens = this.#tokens
    if (tokens === null) return undefined
    const value = this.#value(0)
    return tokens.length === 0 ? value : undefined
  }

  #next(): string {
    return this.#tokens?.shift() ?? ''
  }

  #value(depth: number): Value | undefined {
    const token = this.#next()
    if (depth > DEPTH_MAX) return undefined
    if (token === '{') {
      const pairs = this.#list('}', () => this.#pair(depth))
      return pairs === undefined ? undefined : { pairs }
    }
    if (token === '[') return this.#list(']', () => this.#value(depth + 1))
    return scalar(token)
  }

  #pair(depth: number): readonly [string, Value] | undefined {
    const name = scalar(this.#next())
    if (typeof name !== 'string' || this.#next() !== ':') return undefined
    const value = this.#value(depth + 1)
    return value === undefined ? undefined : [name, value]
  }

  #list<Item>(end: string, read: () => Item | undefined): Item[] | undefined {
    const items: Item[] = []
    if (this.#tokens?.[0] === end) {
      this.#next()
      return items
    }
    for (;;) {
      const item = read()
      if (item === undefined) return undefined
      items.push(item)
      const token = this.#next()
      if (token === end) return items
      if (token !== ',') return undefined
    }
  }
}

/** Splits JSON text into tokens; null if it contains anything else. */
function tokensOf(text: string): string[] | null {
  const tokens: string[] = []
  const end = text.trimEnd().length
  TOKEN.lastIndex = 0
  while (TOKEN.lastIndex < end) {
    const token = TOKEN.exec(text)?.[1]
    if (token === undefined) return null
    tokens.push(token)
  }
  return tokens
}

function scalar(token: string): string | number | boolean | null | undefined {
  try {
    const value: unknown = JSON.parse(token)
    return typeof value === 'object' && value !== null
      ? undefined
      : (value as string | number | boolean | null)
  } catch {
    return undefined
  }
}
