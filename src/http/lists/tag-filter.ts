// The `tags` list parameter: matches items that have any of the given tags.
import { Type } from '@sinclair/typebox'
import { matchesTagPattern } from '../../lib/index.js'

const CHARACTERS_MAX = 1000

export const tagsParameter = Type.String({
  maxLength: CHARACTERS_MAX,
  description:
    'Comma-separated; matches any of these whole tags. `key=*` matches `key` with any value or none.',
})

/** The tags to match: each comma-separated part, plus the whole text, because a tag may contain commas. */
export function requestedTags(text: string | undefined): string[] {
  const tags = splitCommaList(text)
  const requested = tags.length > 1 && text !== undefined ? [...tags, text.trim()] : tags
  return requested.map(withoutEmptyValue)
}

/** Splits comma-separated text into its trimmed, non-empty parts. */
export function splitCommaList(text: string | undefined): string[] {
  return (text ?? '')
    .split(',')
    .map(part => part.trim())
    .filter(part => part !== '')
}

/** `key=` is stored as `key`. */
function withoutEmptyValue(tag: string): string {
  return tag.indexOf('=') === tag.length - 1 ? tag.slice(0, -1) : tag
}

/** @returns a test for having any requested tag; if none was requested, everything matches */
export function tagMatcher(text: string | undefined): (tags: readonly string[]) => boolean {
  const requested = [...new Set(requestedTags(text).map(tag => tag.normalize('NFC')))]
  const isRequested = (tag: string) => requested.some(wanted => matchesTagPattern(tag, wanted))
  return tags => requested.length === 0 || tags.some(tag => isRequested(tag.normalize('NFC')))
}
