// One text that was made of several files, and the way back from its lines to theirs.
import { firstAtOrAfter, lineBreaksIn, type TextPiece } from '../lib/index.js'
import { rowName } from './refusal.js'

type Span = { readonly sheet: string | null; readonly lastRow: number; readonly shift: number }

export class JoinedText {
  readonly text: string
  readonly #spans: Span[] = []

  constructor(pieces: readonly TextPiece[]) {
    this.text = pieces.map(({ text }) => text).join('\n')
    let lastRow = 0
    for (const { name, row, text } of pieces) {
      const shift = row - lastRow - 1
      lastRow += lineBreaksIn(text) + 1
      this.#spans.push({ sheet: name, lastRow, shift })
    }
  }

  /** `sheet` is the included file, and null for the main one. */
  placeOf(row: number): { readonly sheet: string | null; readonly row: number } {
    const span = this.#spans[firstAtOrAfter(this.#spans, row, ({ lastRow }) => lastRow)]
    return { sheet: span?.sheet ?? null, row: row + (span?.shift ?? 0) }
  }

  /** What a message calls this row of the joined text. */
  nameOf(joinedRow: number): string {
    const { sheet, row } = this.placeOf(joinedRow)
    return sheet === null ? rowName(row) : `${rowName(row)} of ${sheet}`
  }
}
