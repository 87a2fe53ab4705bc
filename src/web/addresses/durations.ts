import { now } from '../api/clock'
import type { TextKey } from '../look/i18n'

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
export const hoursUntil = (time: string): number => Math.ceil((Date.parse(time) - now()) / HOUR_MS)
/** The ISO time that many hours from now; null for null. */
export const timeIn = (hours: number | null): string | null =>
  hours === null ? null : new Date(now() + hours * HOUR_MS).toISOString()
