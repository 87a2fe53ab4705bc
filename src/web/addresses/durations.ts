import { now } from '../api/clock'
import type { TextKey } from '../ui/i18n'

const DAY_HOURS = 24

/** The lifetimes to choose from, counted from now; null = never expires. */
export const durations: readonly { readonly hours: number | null; readonly name: TextKey }[] = [
  { hours: DAY_HOURS, name: 'oneDay' },
  { hours: 7 * DAY_HOURS, name: 'oneWeek' },
  { hours: 30 * DAY_HOURS, name: 'oneMonth' },
  { hours: 365 * DAY_HOURS, name: 'oneYear' },
  { hours: null, name: 'noEnd' },
]

const HOUR_MS = 3_600_000
/** With fractions, which the node takes, so that an exact time is met. */
export const hoursUntil = (time: string): number => (Date.parse(time) - now()) / HOUR_MS
/** The ISO time that many hours from now, to the second; null for null. */
export const timeIn = (hours: number | null): string | null =>
  hours === null
    ? null
    : new Date(Math.round((now() + hours * HOUR_MS) / 1000) * 1000).toISOString()

/** Local time as a `datetime-local` input takes it: "2026-12-01T15:00". */
export const localMinute = (timeMs: number): string =>
  new Date(timeMs - new Date(timeMs).getTimezoneOffset() * 60_000).toISOString().slice(0, 16)
