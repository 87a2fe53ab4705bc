// Parses dates and times as NetBox does. Seconds and zone are optional, and a space may replace the T.
import { WrongValue } from './errors.js'
import { type Field, textOrNull } from './fields.js'

/** The zone may start with a space, as an unencoded `+` in a query string is decoded as one. */
const TIME = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d{1,9})?)?)(Z|[+ -]\d\d:?\d\d)?)?$/
/** A request field of up to 40 characters; empty means null. */
const timeText = textOrNull(40)

/** @returns milliseconds since 1970; without a zone it is UTC @throws WrongValue */
export function parseTime(text: string): number {
  const [, day = '', timeOfDay = '00:00', zone = 'Z'] = TIME.exec(text) ?? []
  const timeMs = Date.parse(`${day}T${timeOfDay}${zone.replace(' ', '+')}`)
  if (isDay(day) && !Number.isNaN(timeMs)) return timeMs
  throw new WrongValue('Enter a valid time, such as 2030-01-31T23:59:59Z.')
}

/** Checks by round trip, because Date.parse rolls 30 February over into March. */
function isDay(text: string): boolean {
  return new Date(`${text}T00:00:00Z`).toJSON()?.split('T')[0] === text
}

/** @throws WrongValue */
export function dayText(text: string): string {
  if (isDay(text)) return text
  throw new WrongValue('Enter a valid date, such as 2030-01-31.')
}

export const dayField: Field<string | null> = {
  ...timeText,
  read: (value, context) => {
    const input = timeText.read(value, context)
    return input === null ? null : dayText(input)
  },
}

/** An expiry time in ms since 1970, which must be in the future; null means never. */
export const expiryField: Field<number | null> = {
  ...timeText,
  read: (value, context) => {
    const input = timeText.read(value, context)
    if (input === null) return null
    const endMs = parseTime(input)
    if (endMs > context.call.app.nowMs()) return endMs
    throw new WrongValue('It must be in the future.')
  },
}
