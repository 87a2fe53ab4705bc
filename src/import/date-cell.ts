// Parses dates and times as written by people, spreadsheets and DHCP servers.
import { type Cell, textOf } from './sheet.js'
import { wordOf } from './words.js'

/** Whether `5/4/2026` is 5 April or 4 May. */
export const dayOrders = ['day-first', 'month-first'] as const
export type DayOrder = (typeof dayOrders)[number]

/** `ms` is null for "never". A date without a time means the end of that day; a time without a zone is UTC. */
export type Moment = { readonly ms: number | null } | { readonly fault: string }

const DAY_MS = 86_400_000
const never =
  /^(?:never(?: expires)?|unlimited|infinite|permanent|nie|unbegrenzt|jamais|nunca|mai|永不|永久)$/
const NUMBERS =
  /^(\d{1,4})([./-])(\d{1,2})\2(\d{1,4})(?:[\sT,]+(\d{1,2}):(\d{2})(?::(\d{2})(?:\.\d+)?)?\s*(am|pm)?\s*(z|[+-]\d{2}:?\d{2})?)?$/i
const WITH_NAME =
  /^(?:\p{L}+,?\s+)?(?:(\d{1,2})\.?[\s-]+(\p{L}+)\.?|(\p{L}+)\.?\s+(\d{1,2}),?)[\s-]+(\d{4})$/u
/** Month name prefixes in English, German, French, Spanish and Italian. */
const months =
  'jan|ene|gen,feb|fév|fev,mar|mär|mrz,apr|avr|abr,may|mai|mag,jun|juin|giu,jul|juil|lug,aug|aoû|ago,sep|set,oct|okt|ott,nov,dec|dez|déc|dic'
    .split(',')
    .map(names => names.split('|'))

export function readMoment(cell: Cell | undefined, order: DayOrder | null): Moment {
  if (cell instanceof Date) return { ms: cell.getTime() + (isDay(cell) ? DAY_MS : 0) }
  const text = textOf(cell).replace(/年|月/g, '-').replace(/日/g, '')
  if (never.test(wordOf(text))) return { ms: null }
  const fault = { fault: `'${text.slice(0, 60)}' is not a date` }
  const named = WITH_NAME.exec(text)
  if (named !== null) {
    const month = monthOf(named[2] ?? named[3] ?? '')
    const parts = { year: Number(named[5]), month, day: Number(named[1] ?? named[4]) }
    return momentOf(parts, DAY_MS) ?? fault
  }
  const match = NUMBERS.exec(text)
  if (match === null) return fault
  if (!hasRealTime(match)) return { fault: `'${text.slice(0, 60)}' has an invalid time of day` }
  const day = dayOf(match, order)
  if (day === null)
    return {
      fault: `'${text}' is ambiguous: say whether the day or the month comes first`,
    }
  return momentOf(day, timeOf(match)) ?? fault
}

/** Infers the day/month order from a column's cells; null if all are ambiguous. */
export function orderIn(cells: readonly (Cell | undefined)[]): DayOrder | null {
  for (const cell of cells) {
    const [, first = '', sign, second = ''] = NUMBERS.exec(textOf(cell)) ?? []
    if (first.length > 2 || sign === undefined) continue
    if (Number(first) > 12) return 'day-first'
    if (Number(second) > 12) return 'month-first'
  }
  return null
}

type Day = { readonly year: number; readonly month: number; readonly day: number }

/** @returns null if the day/month order is ambiguous */
function dayOf([, one = '', sign, two = '', three = '']: RegExpExecArray, order: DayOrder | null) {
  const [first, second, third] = [Number(one), Number(two), Number(three)]
  if (one.length === 4) return { year: first, month: second, day: third }
  const year = third < 100 ? 2000 + third : third
  const dayFirst: Day = { year, month: second, day: first }
  const monthFirst: Day = { year, month: first, day: second }
  // Dotted dates are always day-first.
  if (sign === '.' || first > 12 || first === second) return dayFirst
  if (second > 12) return monthFirst
  return order === null ? null : order === 'day-first' ? dayFirst : monthFirst
}

/** 24:00 is the end of a day, and :60 a leap second. */
function hasRealTime([, , , , , hour = '0', minute = '0', second = '0']: RegExpExecArray): boolean {
  return Number(hour) * 60 + Number(minute) <= 24 * 60 && Number(minute) < 60 && Number(second) < 61
}

/** Time of day in ms; the end of the day if none is given. */
function timeOf([, , , , , hour, minute, second, half, zone]: RegExpExecArray): number {
  if (hour === undefined) return DAY_MS
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0)
  const [, sign, zoneHours = 0, zoneMinutes = 0] = /([+-])(\d{2}):?(\d{2})/.exec(zone ?? '') ?? []
  const offset = (Number(zoneHours) * 60 + Number(zoneMinutes)) * (sign === '-' ? -1 : 1)
  return ((hours * 60 + Number(minute) - offset) * 60 + Number(second ?? 0)) * 1000
}

function momentOf({ year, month, day }: Day, timeMs: number): Moment | null {
  const date = new Date(Date.UTC(year, month - 1, day))
  const isReal = date.getUTCMonth() === month - 1 && date.getUTCDate() === day
  return isReal ? { ms: date.getTime() + timeMs } : null
}

function monthOf(name: string): number {
  const word = wordOf(name)
  return months.findIndex(names => names.some(start => word.startsWith(start))) + 1
}

function isDay(date: Date): boolean {
  return date.getTime() % DAY_MS === 0
}
