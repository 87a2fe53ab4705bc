// Parses dates and times as written by people, spreadsheets and DHCP servers.

import { type Clause, clause } from '../clauses/clause.js'
import { type Cell, textOf } from '../tables/sheet.js'
import { normalizeWord } from './words.js'

/** Whether `5/4/2026` is 5 April or 4 May. */
export const dayOrders = ['day-first', 'month-first'] as const
export type DayOrder = (typeof dayOrders)[number]

/**
 * A parsed time, or the reason (`fault`) why the cell is not one. `ms` is null for "never".
 * A date without a time means the end of that day; a time without a zone is UTC.
 */
export type ParsedDate = { readonly ms: number | null } | { readonly fault: Clause }

const DAY_MS = 86_400_000
const NEVER =
  /^(?:never(?: expires)?|unlimited|infinite|permanent|nie|unbegrenzt|jamais|nunca|mai|永不|永久)$/
/** `2026-04-05`, `5.4.26` or `4/5/2026`, optionally followed by a time, am/pm and a zone. */
const NUMERIC_DATE =
  /^(\d{1,4})([./-])(\d{1,2})\2(\d{1,4})(?:[\sT,]+(\d{1,2}):(\d{2})(?::(\d{2})(?:\.\d+)?)?\s*(am|pm)?\s*(z|[+-]\d{2}:?\d{2})?)?$/i
/** `5 April 2026` or `April 5, 2026`, optionally after a weekday. */
const DATE_WITH_MONTH_NAME =
  /^(?:\p{L}+,?\s+)?(?:(\d{1,2})\.?[\s-]+(\p{L}+)\.?|(\p{L}+)\.?\s+(\d{1,2}),?)[\s-]+(\d{4})$/u
/** Month name prefixes in English, German, French, Spanish and Italian. */
const months =
  'jan|ene|gen,feb|fév|fev,mar|mär|mrz,apr|avr|abr,may|mai|mag,jun|juin|giu,jul|juil|lug,aug|aoû|ago,sep|set,oct|okt|ott,nov,dec|dez|déc|dic'
    .split(',')
    .map(names => names.split('|'))

export function readDateCell(cell: Cell | undefined, order: DayOrder | null): ParsedDate {
  if (cell instanceof Date) return { ms: cell.getTime() + (isMidnight(cell) ? DAY_MS : 0) }
  // Chinese and Japanese dates, such as 2026年4月5日.
  const text = textOf(cell).replace(/年|月/g, '-').replace(/日/g, '')
  if (NEVER.test(normalizeWord(text))) return { ms: null }
  const fault = { fault: clause('row-not-date', { text: text.slice(0, 60) }) }
  const withMonthName = DATE_WITH_MONTH_NAME.exec(text)
  if (withMonthName !== null) {
    const month = monthOf(withMonthName[2] ?? withMonthName[3] ?? '')
    const parts = {
      year: Number(withMonthName[5]),
      month,
      day: Number(withMonthName[1] ?? withMonthName[4]),
    }
    return momentOf(parts, DAY_MS) ?? fault
  }
  const match = NUMERIC_DATE.exec(text)
  if (match === null) return fault
  if (!hasValidTime(match)) return { fault: clause('row-bad-time', { text: text.slice(0, 60) }) }
  const day = dayOf(match, order)
  if (day === null)
    return {
      fault: clause('row-ambiguous-date', { text }),
    }
  return momentOf(day, timeOf(match)) ?? fault
}

/** The times that a text may stand for, in either order of day and month. A day alone stands for its beginning. */
export function possibleMoments(text: string): number[] {
  const withTime = /^[\d./-]+$/.test(text) ? `${text} 00:00` : text
  const dates = dayOrders.map(order => readDateCell(withTime, order))
  return dates.flatMap(date => ('ms' in date ? (date.ms ?? []) : []))
}

/** Infers the day/month order from a column's cells; null if all are ambiguous. */
export function inferDayOrder(cells: Iterable<Cell | undefined>): DayOrder | null {
  for (const cell of cells) {
    const [, first = '', separator, second = ''] = NUMERIC_DATE.exec(textOf(cell)) ?? []
    if (first.length > 2 || separator === undefined) continue
    if (Number(first) > 12) return 'day-first'
    if (Number(second) > 12) return 'month-first'
  }
  return null
}

type Day = { readonly year: number; readonly month: number; readonly day: number }

/** @returns null if the day/month order is ambiguous */
function dayOf(
  [, one = '', separator, two = '', three = '']: RegExpExecArray,
  order: DayOrder | null,
) {
  const [first, second, third] = [Number(one), Number(two), Number(three)]
  if (one.length === 4) return { year: first, month: second, day: third }
  const year = third < 100 ? 2000 + third : third
  const dayFirst: Day = { year, month: second, day: first }
  const monthFirst: Day = { year, month: first, day: second }
  // Dotted dates are always day-first.
  if (separator === '.' || first > 12 || first === second) return dayFirst
  if (second > 12) return monthFirst
  return order === null ? null : order === 'day-first' ? dayFirst : monthFirst
}

/** Checks the time in a match of NUMERIC_DATE. Accepts 24:00 (the end of a day) and :60 (a leap second). */
function hasValidTime([
  ,
  ,
  ,
  ,
  ,
  hour = '0',
  minute = '0',
  second = '0',
]: RegExpExecArray): boolean {
  return Number(hour) * 60 + Number(minute) <= 24 * 60 && Number(minute) < 60 && Number(second) < 61
}

/** Time of day in ms; the end of the day if none is given. */
function timeOf([, , , , , hour, minute, second, amOrPm, zone]: RegExpExecArray): number {
  if (hour === undefined) return DAY_MS
  const hours =
    amOrPm === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(amOrPm) ? 12 : 0)
  const [, sign, zoneHours = 0, zoneMinutes = 0] = /([+-])(\d{2}):?(\d{2})/.exec(zone ?? '') ?? []
  const offset = (Number(zoneHours) * 60 + Number(zoneMinutes)) * (sign === '-' ? -1 : 1)
  return ((hours * 60 + Number(minute) - offset) * 60 + Number(second ?? 0)) * 1000
}

function momentOf({ year, month, day }: Day, timeMs: number): ParsedDate | null {
  const date = new Date(Date.UTC(year, month - 1, day))
  const isReal = date.getUTCMonth() === month - 1 && date.getUTCDate() === day
  return isReal ? { ms: date.getTime() + timeMs } : null
}

function monthOf(name: string): number {
  const word = normalizeWord(name)
  return months.findIndex(names => names.some(start => word.startsWith(start))) + 1
}

function isMidnight(date: Date): boolean {
  return date.getTime() % DAY_MS === 0
}
