// Normalizes tags to `key` or `key=value`, with each key at most once.
import { because } from '../../../lib/index.js'
import { invalid, type Refused } from '../decision.js'

/** The tags in their stored form, whichever form the client used, or a refusal. */
export type TagList = { readonly tags: readonly string[] } | Refused

const NO_TAGS: TagList = { tags: [] }

/** Keeps the order and drops duplicates. An empty value becomes a bare key (`a=` is `a`). */
export function readTags(input: readonly string[]): TagList {
  if (input.length === 0) return NO_TAGS
  const values = new Map<string, string>()
  const tags: string[] = []
  for (const text of input) {
    const equals = text.indexOf('=')
    const key = equals < 0 ? text : text.slice(0, equals)
    const value = equals < 0 ? '' : text.slice(equals + 1)
    if (key === '') return invalid('tags', text, because('tag-key'))
    const earlier = values.get(key)
    if (earlier === value) continue
    if (earlier !== undefined) return invalid('tags', text, because('tag-twice', { key }))
    values.set(key, value)
    tags.push(value === '' ? key : text)
  }
  return { tags }
}
