// Splits CSV as csv-parse does with `relax_quotes`, but keeps only where each row begins. A table is gone through
// several times, and that library can neither begin at a row nor split one quickly enough to do it each time.
import { CELL_CHARACTERS_MAX, COLUMNS_MAX, ROWS_MAX } from '../limits.js'
import { SheetRows } from './sheet-rows.js'

const QUOTE = 0x22
const SPACE = 0x20
const TAB = 0x09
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
  readonly #isTyped: boolean
  /** Where the next cell begins. */
  #at = 0

  /** @param separator one character @param isTyped a person may have written it, with blanks around quotes */
  constructor(text: string, separator: string, { isTyped = false }: { isTyped?: boolean } = {}) {
    this.#text = text
    this.#isTyped = isTyped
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
    const first = this.#text.charCodeAt(this.#at)
    if (first === QUOTE) return this.#quoted()
    return (this.#isBlank(first) ? this.#quotedAfterBlanks() : null) ?? this.#plain()
  }

  #isBlank(code: number): boolean {
    return (code === SPACE || code === TAB) && this.#isTyped && code !== this.#separator
  }

  /** Only a quote that ends its cell in the same line counts here, so that a ditto mark stays text. */
  #quotedAfterBlanks(): string | null {
    const text = this.#text
    let open = this.#at
    while (this.#isBlank(text.charCodeAt(open))) open++
    if (text.charCodeAt(open) !== QUOTE) return null
    const close = closingQuote(text, open)
    if (close < 0) return null
    const written = text.slice(open + 1, close)
    const isTwoDittos =
      written.trimStart().charCodeAt(0) === this.#separator && !/[\p{L}\p{N}]/u.test(written)
    if (written.includes('\n') || isTwoDittos) return null
    const start = this.#at
    this.#at = close + 1
    if (this.#plain().trim() === '') return written.replaceAll('""', '"')
    this.#at = start
    return null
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
    const close = closingQuote(text, start)
    if (close < 0) {
      this.unclosedAt = start
      this.#at = text.length
      return ''
    }
    const written = text.slice(start + 1, close)
    const inner = written.includes('"') ? written.replaceAll('""', '"') : written
    this.#at = close + 1
    const rest = this.#plain()
    if (rest === '' || (this.#isTyped && rest.trim() === '')) return inner
    this.hasStrayQuote = true
    return `"${inner}"${rest}`
  }
}

/** @returns -1 if the quote at `open` is never closed */
function closingQuote(text: string, open: number): number {
  let close = text.indexOf('"', open + 1)
  while (close >= 0 && text.charCodeAt(close + 1) === QUOTE) close = text.indexOf('"', close + 2)
  return close
}
