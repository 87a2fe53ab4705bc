// Schema fragments shared by the /ipam routes for countries, regions (10.X.Y.0/24 networks), hosts and reservations.

import { Type } from '@sinclair/typebox'
import { becauseIt } from '../../../lib/index.js'
import { singleLineOptions } from '../../answer/schema-parts.js'
import { ERROR_CLAUSE } from '../../request/validation.js'

const REASON_CHARS_MAX = 500
const COMMENT_CHARS_MAX = 2000
const ID_CHARS_MAX = 64
/** Maximum number of items per bulk request. */
export const BULK_MAX = 100

/** Options for a number in a range, with the error message for a value outside it. */
export const between = (minimum: number, maximum: number) => ({
  minimum,
  maximum,
  [ERROR_CLAUSE]: `it must be between ${minimum} and ${maximum}`,
})

/** One octet of 10.X.Y.Z. */
export const octet = Type.Integer(between(0, 255))

export const id = Type.String({
  minLength: 1,
  maxLength: ID_CHARS_MAX,
  examples: ['770e8400-e29b-41d4-a716-446655440002'],
})

export const ids = Type.Array(id, { minItems: 1, maxItems: BULK_MAX })

/** Optional single-line text. Both null and an empty string mean no value. */
export const lineOrNone = (maxLength: number) =>
  Type.Optional(Type.String({ ...singleLineOptions(0, maxLength), nullable: true }))

/** Optional multi-line text. */
export const textOrNone = (maxLength: number) => Type.Optional(text(0, maxLength, true))

const text = (minLength: number, maxLength: number, nullable: boolean) =>
  Type.String({
    minLength,
    maxLength,
    pattern: '^(?:[^\\p{Cc}\\p{Cs}]|[\\t\\n\\r])*$',
    [ERROR_CLAUSE]: becauseIt('no-controls'),
    nullable,
  })

export const commentText = text(1, COMMENT_CHARS_MAX, false)

/** Options for one line of text that is not blank. */
export const nonBlankLine = (maxLength: number) => ({
  ...singleLineOptions(1, maxLength),
  pattern: '^(?=\\s*\\S)[^\\p{Cc}\\p{Cs}]*$',
  [ERROR_CLAUSE]: 'it must be text without control characters, and not blank',
})

export const reason = Type.String(nonBlankLine(REASON_CHARS_MAX))
export const reasonOrNone = lineOrNone(REASON_CHARS_MAX)

export const countryName = Type.String({
  ...singleLineOptions(2, 100),
  examples: ['United States'],
})
/** A country code or name in a filter or request body. */
export const countryCodeOrName = Type.String({ minLength: 1, maxLength: 100, examples: ['US'] })
export const regionName = Type.String({ ...nonBlankLine(100), examples: ['Production Network'] })

export const success = Type.Literal('success')
