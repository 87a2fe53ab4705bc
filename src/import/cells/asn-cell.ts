// A spreadsheet takes the AS number 1.10 for a fraction and drops its zero, also in the CSV file that it saves.
import { parseAsdot } from '../../lib/index.js'

/** Whether the text could be what is left of another AS number. */
export function mayLackZero(text: string): boolean {
  return !text.endsWith('0') && parseAsdot(`${text}0`) !== null
}
