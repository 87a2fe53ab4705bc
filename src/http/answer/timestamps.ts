// Timestamps in responses: YYYY-MM-DDTHH:MM:SSZ, no fractions.

import { timestamp } from '../../lib/index.js'

export { timestamp }

export function timestampOrNull(timeMs: number | null): string | null {
  return timeMs === null ? null : timestamp(timeMs)
}

/** Drops the milliseconds that history stores: 2024-01-15T10:30:00.250Z becomes 2024-01-15T10:30:00Z. */
export function wholeSeconds(isoTime: string): string {
  return isoTime.replace(/\.\d+Z$/, 'Z')
}

/** Formats whole seconds like a Go duration: 15s, 2m5s, 2h30m15s. */
export function goDuration(elapsedMs: number): string {
  const total = Math.floor(elapsedMs / 1000)
  const hours = Math.floor(total / 3600)
  const minutes = Math.floor((total % 3600) / 60)
  const seconds = `${total % 60}s`
  if (hours > 0) return `${hours}h${minutes}m${seconds}`
  return minutes > 0 ? `${minutes}m${seconds}` : seconds
}

const HOUR_MS = 3_600_000

/** Converts a TTL in hours to whole milliseconds, at least one; null = never expires. */
export function ttlMs(hours: number | null): number | null {
  return hours === null ? null : Math.max(1, Math.round(hours * HOUR_MS))
}
