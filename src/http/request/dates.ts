// Dates and times in filters: YYYY-MM-DD, or a full ISO 8601 timestamp for history queries.

import { Type } from '@sinclair/typebox'
import { becauseIt, type Reason } from '../../lib/index.js'
import { invalidValueError } from '../answer/api-error.js'
import { ERROR_CLAUSE } from './validation.js'

export const DAY_MS = 86_400_000
const DAY = '\\d{4}-\\d{2}-\\d{2}'
const TIME_OF_DAY = 'T\\d{2}:\\d{2}:\\d{2}(?:\\.\\d{1,9})?(?:Z|[+-]\\d{2}:\\d{2})'
/** An unencoded `+` in a query string is decoded as a space. */
const QUERY_TIME_OF_DAY = TIME_OF_DAY.replace('[+-]', '[+ -]')
const SECOND_MS = 1000
const INVALID_DAY = becauseIt('day', { example: '2024-01-31' })
const INVALID_EXPIRY = becauseIt('time', { example: '2026-12-31T23:59:59Z' })
const INVALID_DAY_OR_TIME = becauseIt('day-or-time', {
  day: '2024-01-31',
  time: '2024-01-31T23:59:59Z',
})

/** Schema of a filter that takes a date. ERROR_CLAUSE sets the message for text that does not match the pattern. */
export const dateSchema = Type.String({
  pattern: `^${DAY}$`,
  [ERROR_CLAUSE]: INVALID_DAY,
  description: 'A date (UTC), inclusive.',
  examples: ['2024-01-31'],
})

/** Schema of a filter that takes a date or a time. */
export const dateOrTimeSchema = Type.String({
  pattern: `^${DAY}(?:${QUERY_TIME_OF_DAY})?$`,
  [ERROR_CLAUSE]: INVALID_DAY_OR_TIME,
  description: 'A date (UTC) or time, inclusive.',
  examples: ['2024-01-31', '2024-01-31T23:59:59Z'],
})

/** Schema of an expiry time. */
export const expiryTimeSchema = (description: string) =>
  Type.String({
    pattern: `^${DAY}${TIME_OF_DAY}$`,
    [ERROR_CLAUSE]: INVALID_EXPIRY,
    nullable: true,
    description,
    examples: ['2026-12-31T23:59:59Z'],
  })

const TIME_MS_MAX = Date.UTC(9999, 11, 31, 23, 59, 59, 999)

/** @throws ApiError 400 if the time is invalid or not in the future */
export function parseFutureTime(field: string, text: string, nowMs: number): number {
  // Called only to reject a day that does not exist.
  midnightOf(field, text.slice(0, 'YYYY-MM-DD'.length), INVALID_EXPIRY)
  const timeMs = Date.parse(text)
  if (Number.isNaN(timeMs) || timeMs > TIME_MS_MAX)
    throw invalidValueError(field, text, INVALID_EXPIRY)
  if (timeMs <= nowMs) throw invalidValueError(field, text, becauseIt('future'))
  return timeMs
}

/** @returns days since 1970-01-01 @throws ApiError 400 when the calendar has no such day */
export function parseEpochDay(field: string, text: string): number {
  return Math.floor(midnightOf(field, text, INVALID_DAY) / DAY_MS)
}

/** Formats days since 1970-01-01 as YYYY-MM-DD. */
export function formatEpochDay(day: number): string {
  return new Date(day * DAY_MS).toISOString().slice(0, 10)
}

/** @returns the first millisecond of the day or time @throws ApiError 400 */
export function parsePeriodStartMs(field: string, text: string): number {
  const dayMs = midnightOf(field, text.slice(0, 'YYYY-MM-DD'.length), INVALID_DAY_OR_TIME)
  if (!text.includes('T')) return dayMs
  const timeMs = Date.parse(text.replace(' ', '+'))
  if (Number.isNaN(timeMs)) throw invalidValueError(field, text, INVALID_DAY_OR_TIME)
  return timeMs
}

/** @returns the first millisecond after the day or time @throws ApiError 400 */
export function parsePeriodEndMs(field: string, text: string): number {
  const beginMs = parsePeriodStartMs(field, text)
  if (!text.includes('T')) return beginMs + DAY_MS
  // A time without a fraction covers the whole second.
  return beginMs + (text.includes('.') ? 1 : SECOND_MS)
}

/** Validates by round trip, as Date.parse accepts 2024-02-30 as a day in March. */
function midnightOf(field: string, text: string, reason: Reason): number {
  const timeMs = Date.parse(`${text}T00:00:00Z`)
  if (Number.isNaN(timeMs) || new Date(timeMs).toISOString().slice(0, 10) !== text)
    throw invalidValueError(field, text, reason)
  return timeMs
}
