// /ipam represents tags as a key-value map. They are stored as a list of `key` or `key=value`.

import { Type } from '@sinclair/typebox'
import { isLabelRemoval } from '../../../lib/index.js'
import { ERROR_CLAUSE } from '../../request/validation.js'

const TAGS_MAX = 50

export type TagMap = { readonly [key: string]: string }

/** Tags in requests. */
export const tagMap = Type.Unsafe<TagMap>(
  Type.Object(
    {},
    {
      maxProperties: TAGS_MAX,
      propertyNames: {
        pattern: '^[A-Za-z0-9_-]{1,100}$',
        [ERROR_CLAUSE]: "a tag's key must be 1 to 100 letters, digits, - and _",
      },
      additionalProperties: Type.String({
        pattern: '^[\\p{L}\\p{N}_\\-. ]{0,500}$',
        [ERROR_CLAUSE]: "a tag's value must be at most 500 letters, digits, spaces and . - _",
      }),
      description: 'Keys and values; an empty value makes a key-only tag.',
      examples: [{ environment: 'production', department: 'engineering' }],
    },
  ),
)

/** Tags to remove. Unrestricted, as the other APIs allow any characters. */
export const anyTagMap = Type.Unsafe<TagMap>(
  Type.Object({}, { maxProperties: TAGS_MAX, additionalProperties: Type.String() }),
)

/** Tags in responses. Unrestricted, as the other APIs allow any characters. */
export const responseTagMap = Type.Unsafe<TagMap>(
  Type.Object({}, { additionalProperties: Type.String(), description: 'Key and value.' }),
)

export function tagListOf(map: TagMap): string[] {
  return Object.entries(map).map(([key, value]) => (value === '' ? key : `${key}=${value}`))
}

/** In an edit, an empty value removes a label. */
export function editedTagsOf(map: TagMap): string[] {
  return tagListOf(map).map(tag => (isLabelRemoval(`${tag}=`) ? `${tag}=` : tag))
}

export function tagMapOf(tags: readonly string[]): TagMap {
  return Object.fromEntries(
    tags.map(tag => {
      const separator = tag.indexOf('=')
      return separator < 0 ? [tag, ''] : [tag.slice(0, separator), tag.slice(separator + 1)]
    }),
  )
}
