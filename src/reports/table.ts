// A multi-page table in a PDF report, which repeats its header on each page. Lengths are in points.
import { colors, type Page, styles } from './page.js'
import type { Column, Row } from './report.js'
import type { Style, Typesetter } from './typesetter.js'

const PADDING_X = 4
const LINE_HEIGHT = 9.5
const PADDING_Y = 3.5
/** Longer text is truncated; the CSV export has it in full. */
const CELL_LINES_MAX = 3

type PlacedColumn = Column & { readonly x: number; readonly width: number }

export class Table {
  readonly #columns: readonly PlacedColumn[]
  #rowCount = 0

  constructor(
    readonly page: Page,
    readonly typesetter: Typesetter,
    columns: readonly Column[],
  ) {
    this.#columns = placeColumns(columns, page)
    // Keep the header together with the first two rows.
    page.ensureSpace(3 * (LINE_HEIGHT + 2 * PADDING_Y))
    this.#drawHeadings()
  }

  add(row: Row): void {
    const cells = this.#wrapCells(row, styles.cell)
    const height = heightOf(cells)
    if (!this.page.fits(height)) {
      this.page.addPage()
      this.#drawHeadings()
    }
    if (this.#rowCount % 2 === 1) this.#fillBackground(height, colors.band)
    this.#draw(cells, styles.cell)
    this.page.y += height
    this.#rowCount += 1
  }

  /** Draws a line below the last row. */
  end(): void {
    this.page.drawRule(this.page.y)
    this.page.y += LINE_HEIGHT
  }

  #drawHeadings(): void {
    const cells = this.#wrapCells(
      this.#columns.map(({ heading }) => heading),
      styles.headCell,
    )
    const height = heightOf(cells)
    this.#fillBackground(height, colors.head)
    this.#draw(cells, styles.headCell)
    this.page.y += height
  }

  #fillBackground(height: number, color: string): void {
    this.page.document.rect(this.page.left, this.page.y, this.page.width, height).fill(color)
  }

  #wrapCells(row: Row, style: Style): string[][] {
    return this.#columns.map(({ width }, index) =>
      this.typesetter.wrapLines(row[index] ?? '', style, { width, linesMax: CELL_LINES_MAX }),
    )
  }

  #draw(cells: readonly (readonly string[])[], style: Style): void {
    this.#columns.forEach(({ x, width, align }, index) => {
      for (const [line, text] of cells[index]?.entries() ?? []) {
        // The baseline is 2.5 points above the bottom of its line.
        const baseline = this.page.y + PADDING_Y + LINE_HEIGHT * (line + 1) - 2.5
        if (align === 'left') this.typesetter.draw(text, { x, baseline }, style)
        else this.typesetter.drawRight(text, { x: x + width, baseline }, style)
      }
    })
  }
}

function heightOf(cells: readonly (readonly string[])[]): number {
  const lines = cells.reduce((max, { length }) => Math.max(max, length), 1)
  return lines * LINE_HEIGHT + 2 * PADDING_Y
}

function placeColumns(columns: readonly Column[], page: Page): PlacedColumn[] {
  const totalWeight = columns.reduce((sum, { weight }) => sum + weight, 0)
  let x = page.left
  return columns.map(column => {
    const width = (page.width * column.weight) / totalWeight
    const inner = { ...column, x: x + PADDING_X, width: width - 2 * PADDING_X }
    x += width
    return inner
  })
}
