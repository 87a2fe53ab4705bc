// Times as people type and read them: local, unless a zone is given.
import { InvalidArgumentError } from 'commander'

const TIME =
  /^(\d{4}-\d\d-\d\d)(?:[T ]+(\d\d?:\d\d)(:\d\d)?(\.\d{1,3})?)? *(Z|UTC|[+-]\d\d(?::?\d\d)?)?$/i
const MINUTE_MS = 60_000

/** Parses `2026-12-01`, `2026-12-01 15:00` or `2026-12-01T15:00:00+01:00`. A date means its start. */
export function time(text: string): Date {
  const [, day, clock = '0:00', seconds = ':00', fraction = '', zone] = TIME.exec(text.trim()) ?? []
  const wall = `${day}T${clock.padStart(5, '0')}${seconds}`
  const date = new Date(`${wall}${fraction}${offsetOf(zone)}`)
  if (day === undefined || Number.isNaN(date.getTime()))
    throw new InvalidArgumentError("A time like '2026-12-01 15:00' or 2026-12-01T14:00Z is needed.")
  // Date accepts 30 February, and the hour that is skipped when summer time begins.
  const readBack = zone === undefined ? wallTime(date) : new Date(`${wall}Z`).toISOString()
  if (!readBack.startsWith(wall)) throw new InvalidArgumentError('There is no such time.')
  return date
}

function offsetOf(zone: string | undefined): string {
  if (zone === undefined) return ''
  const [, hours, minutes = '00'] = /^([+-]\d\d):?(\d\d)?$/.exec(zone) ?? []
  return hours === undefined ? 'Z' : `${hours}:${minutes}`
}

/** The local time with its offset, `2026-12-01 15:00:00 +01:00`, which `time` reads back. */
export function localTime(isoTime: string): string {
  const date = new Date(isoTime)
  const minutes = -date.getTimezoneOffset()
  const size = new Date(Math.abs(minutes) * MINUTE_MS).toISOString().slice(11, 16)
  const zone = minutes === 0 ? 'UTC' : `${minutes < 0 ? '-' : '+'}${size}`
  return `${wallTime(date).replace('T', ' ')} ${zone}`
}

function wallTime(date: Date): string {
  return new Date(date.getTime() - date.getTimezoneOffset() * MINUTE_MS).toISOString().slice(0, 19)
}
