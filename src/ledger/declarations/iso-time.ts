// Formats timestamps arithmetically, because the ledger may not use the runtime's Date.

const DAY_MS = 86_400_000
/** Days from 0000-03-01 to 1970-01-01. */
const DAYS_BEFORE_1970 = 719_468
const DAYS_IN_400_YEARS = 146_097

/** Last millisecond that has a four-digit year: 9999-12-31T23:59:59.999Z. */
export const TIME_MS_MAX = 253_402_300_799_999

/** Remembered, as all changes of a log entry have the same time. */
let latest = { timeMs: 0, text: formatTime(0) }

/**
 * `YYYY-MM-DDTHH:MM:SS.mmmZ` of a time in ms since 1970, 0 to TIME_MS_MAX. Years are counted from March, so that a
 * leap day is the last of its year and months have a formula (as in Richards, Explanatory Supplement, 15.11).
 */
export function isoTime(timeMs: number): string {
  if (timeMs !== latest.timeMs) latest = { timeMs, text: formatTime(timeMs) }
  return latest.text
}

function formatTime(timeMs: number): string {
  const day = Math.floor(timeMs / DAY_MS)
  const ms = timeMs - day * DAY_MS
  const hours = twoDigits(Math.floor(ms / 3_600_000))
  const minutes = twoDigits(Math.floor(ms / 60_000) % 60)
  const seconds = twoDigits(Math.floor(ms / 1000) % 60)
  const milliseconds = String(ms % 1000).padStart(3, '0')
  return `${isoDay(day)}T${hours}:${minutes}:${seconds}.${milliseconds}Z`
}

export function isoTimeOrNull(timeMs: number | null): string | null {
  return timeMs === null ? null : isoTime(timeMs)
}

/** The inverse of `isoTime`, for text that it produced. */
export function parseIsoTime(text: string): number {
  const digits = (from: number, to: number): number => Number(text.slice(from, to))
  const month = digits(5, 7)
  const year = digits(0, 4) - (month <= 2 ? 1 : 0)
  const leapDays = Math.floor(year / 4) - Math.floor(year / 100) + Math.floor(year / 400)
  const dayOfYear = Math.floor((153 * ((month + 9) % 12) + 2) / 5) + digits(8, 10) - 1
  const day = 365 * year + leapDays + dayOfYear - DAYS_BEFORE_1970
  const seconds = (digits(11, 13) * 60 + digits(14, 16)) * 60 + digits(17, 19)
  return day * DAY_MS + seconds * 1000 + digits(20, 23)
}

function isoDay(daySince1970: number): string {
  const day = daySince1970 + DAYS_BEFORE_1970
  // An era is 400 years, after which the calendar repeats.
  const era = Math.floor(day / DAYS_IN_400_YEARS)
  const dayOfEra = day - era * DAYS_IN_400_YEARS
  // Subtract earlier leap days: one every 4 years, except every 100, but including every 400.
  const yearOfEra = Math.floor(
    (dayOfEra -
      Math.floor(dayOfEra / 1460) +
      Math.floor(dayOfEra / 36_524) -
      Math.floor(dayOfEra / 146_096)) /
      365,
  )
  const dayOfYear =
    dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100))
  // From March on, five months have 153 days.
  const monthFromMarch = Math.floor((5 * dayOfYear + 2) / 153)
  const dayOfMonth = dayOfYear - Math.floor((153 * monthFromMarch + 2) / 5) + 1
  const month = monthFromMarch < 10 ? monthFromMarch + 3 : monthFromMarch - 9
  const year = era * 400 + yearOfEra + (month <= 2 ? 1 : 0)
  return `${String(year).padStart(4, '0')}-${twoDigits(month)}-${twoDigits(dayOfMonth)}`
}

function twoDigits(value: number): string {
  return value < 10 ? `0${value}` : String(value)
}
