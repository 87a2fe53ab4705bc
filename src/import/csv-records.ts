// Splits CSV as csv-parse does with `relax_quotes`, but keeps only where each row begins. A table is gone through
// several times, and that library can neither begin at a row nor split one quickly enough to do it each time.
import { CELL_CHARACTERS_MAX, COLUMNS_MAX, ROWS_MAX } from './limits.js'
import { SheetRows } from './sheet-rows.js'

const QUOTE = 0x22
const LINE_FEED = 0x0a
const CARRIAGE_RETURN = 0x0d
const BYTE_ORDER_MARK = 0xfeff
const ROW_CHARACTERS_MAX = COLUMNS_MAX * CELL_CHARACTERS_MAX

/** A row ends with LF or CRLF. A cell may have several lines; spreadsheets count rows, not lines. */
export class CsvRecords {
  /** At most `ROWS_MAX` + 1. */
  readonly rows: SheetRows
  /** Where in the text a quote opens that is never closed. */
  unclosedAt: number | null = null
  /** Whether a quote stands in the middle of a cell, where it counts as text. */
  hasStrayQuote = false
  /** The first row with more than `COLUMNS_MAX` cells. */
  tooWideRow: number | null = null
  /** The first row with more text than that many cells can have. */
  tooLongRow: number | null = null
  readonly #text: string
  readonly #separator: number
  /** Where the next cell begins. */
  #at = 0

  /** @param separator one character */
  constructor(text: string, separator: string) {
    this.#text = text
    this.#separator = separator.charCodeAt(0)
    this.#at = text.charCodeAt(0) === BYTE_ORDER_MARK ? 1 : 0
    // A row has at least one character. The pages that are not written take no memory.
    const starts = new Uint32Array(Math.min(text.length, ROWS_MAX + 1))
    let count = 0
    while (this.#at < text.length && count < starts.length) {
      const start = this.#at
      starts[count++] = start
      let width = 1
      for (this.#cell(); this.#hasNextCell(); this.#cell()) width++
      if (width > COLUMNS_MAX) this.tooWideRow ??= count
      if (this.#at - start > ROW_CHARACTERS_MAX) this.tooLongRow ??= count
    }
    this.rows = new SheetRows(count, at => {
      this.#at = starts[at] as number
      const cells = [this.#cell()]
      while (this.#hasNextCell()) cells.push(this.#cell())
      return { row: at + 1, cells }
    })
  }

  /** Steps over the separator or the end of the line. */
  #hasNextCell(): boolean {
    const code = this.#text.charCodeAt(this.#at)
    this.#at += code === CARRIAGE_RETURN ? 2 : 1
    return code === this.#separator
  }

  #cell(): string {
    return this.#text.charCodeAt(this.#at) === QUOTE ? this.#quoted() : this.#plain()
  }

  #plain(): string {
    const text = this.#text
    const separator = this.#separator
    const start = this.#at
    let end = start
    for (; end < text.length; end++) {
      const code = text.charCodeAt(end)
      if (code === separator || code === LINE_FEED) break
      if (code === CARRIAGE_RETURN && text.charCodeAt(end + 1) === LINE_FEED) break
      if (code === QUOTE) this.hasStrayQuote = true
    }
    this.#at = end
    return text.slice(start, end)
  }

  #quoted(): string {
    const text = this.#text
    const start = this.#at
    const firstQuote = text.indexOf('"', start + 1)
    let close = firstQuote
    while (close >= 0 && text.charCodeAt(close + 1) === QUOTE) close = text.indexOf('"', close + 2)
    if (close < 0) {
      this.unclosedAt = start
      this.#at = text.length
      return ''
    }
    const written = text.slice(start + 1, close)
    const inner = close === firstQuote ? written : written.replaceAll('""', '"')
    this.#at = close + 1
    const rest = this.#plain()
    if (rest === '') return inner
    this.hasStrayQuote = true
    return `"${inner}"${rest}`
  }
}
