// Lays out a report: title, summary, charts, table, notes and, once all pages exist, page numbers.
import PDFDocument from 'pdfkit'
import { drawChart, drawHeading } from './charts.js'
import { FontSelector } from './font-selector.js'
import { MARGIN, Page, styles } from './page.js'
import type { PdfWork } from './pdf-messages.js'
import type { ReportDocument, Row } from './report.js'
import { Table } from './table.js'
import { drawSummary, drawTitle } from './title-and-summary.js'
import { Typesetter } from './typesetter.js'

const NOTE_HEIGHT = 12

export class Composer {
  readonly report: ReportDocument
  readonly #page: Page
  readonly #typesetter: Typesetter
  readonly #table: Table
  #isEmpty = true

  /** @param onChunk receives the PDF bytes @param onFontError receives the reason why a font cannot be read */
  constructor(
    { document: report, fontPath }: PdfWork,
    onChunk: (chunk: Uint8Array) => void,
    onFontError: (reason: string) => void,
  ) {
    const document = newDocument(report)
    document.on('data', onChunk)
    this.report = report
    this.#page = new Page(document)
    this.#typesetter = new Typesetter(document, new FontSelector(document, fontPath, onFontError))
    drawTitle(this.#page, this.#typesetter, report.title, report.lines)
    drawSummary(this.#page, this.#typesetter, report.summary)
    for (const chart of report.charts) drawChart(this.#page, this.#typesetter, chart)
    drawHeading(this.#page, this.#typesetter, report.tableTitle)
    this.#table = new Table(this.#page, this.#typesetter, report.columns)
  }

  add(rows: readonly Row[]): void {
    for (const row of rows) this.#table.add(row)
    if (rows.length > 0) this.#isEmpty = false
  }

  /** @param done called after the last chunk with the number of characters that no font covers */
  end(done: (missingGlyphs: number) => void): void {
    const { report } = this
    if (this.#isEmpty) this.#table.add([report.emptyText])
    this.#table.end()
    for (const note of report.notes) this.#drawNote(note)
    // `lostText` tells the reader that some characters were replaced with question marks.
    if (this.#typesetter.missingGlyphs > 0) this.#drawNote(report.lostText)
    const { missingGlyphs } = this.#typesetter
    this.#numberPages()
    this.#page.document.once('end', () => done(missingGlyphs))
    this.#page.document.end()
  }

  #drawNote(text: string): void {
    const lines = this.#typesetter.wrapLines(text, styles.note, {
      width: this.#page.width,
      linesMax: 4,
    })
    this.#page.ensureSpace(lines.length * NOTE_HEIGHT)
    for (const line of lines) {
      const position = { x: this.#page.left, baseline: this.#page.y + NOTE_HEIGHT - 3 }
      this.#typesetter.draw(line, position, styles.note)
      this.#page.y += NOTE_HEIGHT
    }
  }

  /** Draws the title and page number in each footer. */
  #numberPages(): void {
    const { document, left, right } = this.#page
    const { count } = document.bufferedPageRange()
    for (let index = 0; index < count; index++) {
      document.switchToPage(index)
      const baseline = document.page.height - MARGIN
      this.#typesetter.draw(this.report.title, { x: left, baseline }, styles.small)
      const number = `${index + 1} / ${count}`
      this.#typesetter.drawRight(number, { x: right, baseline }, styles.small)
    }
  }
}

function newDocument({ title, landscape, madeMs }: ReportDocument): PDFKit.PDFDocument {
  return new PDFDocument({
    size: 'A4',
    layout: landscape ? 'landscape' : 'portrait',
    // We handle margins ourselves; PDFKit must not break pages on its own.
    margin: 0,
    // The footers need the page count, which is known only at the end.
    bufferPages: true,
    info: { Title: title, Producer: 'IPAM', Creator: 'IPAM', CreationDate: new Date(madeMs) },
  })
}
