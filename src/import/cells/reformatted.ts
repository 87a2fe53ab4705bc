// Recognizes what a spreadsheet makes of a text that looks like a number or a date, although nobody has edited it.

/** `moments` are the times that the text may stand for. The reading process finds them, as only it parses dates. */
export type EditedCell = { readonly text: string; readonly moments: readonly number[] }

const ISO_DATE = /^\d{4}-\d\d-\d\d(?:T[\d:.]+Z)?$/
const DECIMAL = /^[+-]?\d+(?:[.,]\d+)?(?:e[+-]?\d+)?$/i
/** Spreadsheets keep this many digits of a number. */
const DIGITS_KEPT = 15
const MINUTE_MS = 60_000

/** Whether a spreadsheet may have saved the exported text as this cell, such as `007` as `7`. */
export function isReformatted(exported: string, { text, moments }: EditedCell): boolean {
  if (DECIMAL.test(exported) && DECIMAL.test(text)) return isSameNumber(exported, text)
  // Spreadsheets drop the seconds.
  const minuteOf = (ms: number): number => Math.floor(ms / MINUTE_MS)
  return ISO_DATE.test(exported) && moments.map(minuteOf).includes(minuteOf(Date.parse(exported)))
}

function isSameNumber(exported: string, cell: string): boolean {
  // A spreadsheet adds no zeros, so `7` to `007` and `1.1` to `1.10` are edits.
  const isScientific = /e/i.test(cell)
  if (!isScientific && cell.length > exported.length) return false
  const mantissa = cell.replace(/e.*|\D/gi, '')
  const digits = isScientific ? Math.min(mantissa.length, DIGITS_KEPT) : DIGITS_KEPT
  const rounded = (text: string): string => Number(text.replace(',', '.')).toPrecision(digits)
  return rounded(exported) === rounded(cell)
}
