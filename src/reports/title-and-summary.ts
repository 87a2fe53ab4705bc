// The top of a report: title, subtitle lines and key figures. Lengths are in points.
import { colors, type Page, styles } from './page.js'
import type { Figure } from './report.js'
import type { Typesetter } from './typesetter.js'

const TITLE_HEIGHT = 24
const LINE_HEIGHT = 13
const FIGURE_HEIGHT = 38
const FIGURES_PER_ROW = 3
const PADDING = 8
const GAP = 6
const BOTTOM_MARGIN = 16

export function drawTitle(
  page: Page,
  typesetter: Typesetter,
  title: string,
  lines: readonly string[],
): void {
  typesetter.draw(title, { x: page.left, baseline: page.y + styles.title.size }, styles.title)
  page.y += TITLE_HEIGHT
  for (const line of lines) {
    const [fittedLine = ''] = typesetter.wrapLines(line, styles.line, {
      width: page.width,
      linesMax: 1,
    })
    typesetter.draw(fittedLine, { x: page.left, baseline: page.y + LINE_HEIGHT - 3 }, styles.line)
    page.y += LINE_HEIGHT
  }
  page.y += PADDING
  page.drawRule(page.y)
  page.y += BOTTOM_MARGIN
}

/** Draws the key figures, each a label and a value, as a grid of boxes. */
export function drawSummary(page: Page, typesetter: Typesetter, figures: readonly Figure[]): void {
  const perRow = Math.min(FIGURES_PER_ROW, Math.max(figures.length, 1))
  const width = (page.width - GAP * (perRow - 1)) / perRow
  for (let start = 0; start < figures.length; start += perRow) {
    page.ensureSpace(FIGURE_HEIGHT)
    figures.slice(start, start + perRow).forEach((figure, column) => {
      drawFigure(page, typesetter, figure, { x: page.left + column * (width + GAP), width })
    })
    page.y += FIGURE_HEIGHT + GAP
  }
  page.y += BOTTOM_MARGIN - GAP
}

type Box = { readonly x: number; readonly width: number }

function drawFigure(page: Page, typesetter: Typesetter, figure: Figure, { x, width }: Box): void {
  page.document.roundedRect(x, page.y, width, FIGURE_HEIGHT, 3).fill(colors.band)
  const inner = { width: width - 2 * PADDING, linesMax: 1 }
  const [label = ''] = typesetter.wrapLines(figure.label, styles.label, inner)
  const [value = ''] = typesetter.wrapLines(figure.value, styles.figure, inner)
  typesetter.draw(label, { x: x + PADDING, baseline: page.y + 13 }, styles.label)
  typesetter.draw(value, { x: x + PADDING, baseline: page.y + 29 }, styles.figure)
}
