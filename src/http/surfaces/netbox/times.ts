// Days and times as NetBox takes them: seconds and zone may be left out, and Python writes a blank for the T.
import { WrongValue } from './errors.js'
import { type Field, textOrNull } from './fields.js'

/** A plus that was not encoded comes out of a query as a blank. */
const TIME = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d{1,9})?)?)(Z|[+ -]\d\d:?\d\d)?)?$/
const timeText = textOrNull(40)

/** @returns milliseconds since 1970; without a zone it is UTC @throws WrongValue */
export function parseTime(text: string): number {
  const [, day = '', clock = '00:00', zone = 'Z'] = TIME.exec(text) ?? []
  const timeMs = Date.parse(`${day}T${clock}${zone.replace(' ', '+')}`)
  if (isDay(day) && !Number.isNaN(timeMs)) return timeMs
  throw new WrongValue('Enter a valid time, such as 2030-01-31T23:59:59Z.')
}

/** Date.parse takes 30 February for a day in March. */
function isDay(text: string): boolean {
  return new Date(`${text}T00:00:00Z`).toJSON()?.split('T')[0] === text
}

export const dayField: Field<string | null> = {
  ...timeText,
  read: (value, context) => {
    const said = timeText.read(value, context)
    if (said === null || isDay(said)) return said
    throw new WrongValue('Enter a valid date, such as 2030-01-31.')
  },
}

/** Milliseconds since 1970; null: never. */
export const endField: Field<number | null> = {
  ...timeText,
  read: (value, context) => {
    const said = timeText.read(value, context)
    if (said === null) return null
    const endMs = parseTime(said)
    if (endMs > context.call.app.nowMs()) return endMs
    throw new WrongValue('It must be in the future.')
  },
}
