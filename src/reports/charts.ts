// Draws a PDF report's charts: horizontal percentage bars, and daily counts as columns. Lengths are in points.
import { colors, type Page, styles, utilizationColor } from './page.js'
import type { Bar, Chart, DayColumn } from './report.js'
import type { Typesetter } from './typesetter.js'

const HEADING_HEIGHT = 20
const BAR_HEIGHT = 9
/** From the top of one bar to the top of the next. */
const BAR_STEP = 16
const AXIS_HEIGHT = 14
const LABEL_WIDTH = 130
/** Room for the numbers printed to the right of a bar. */
const FIGURES_WIDTH = 120
const GAP = 8
const PLOT_HEIGHT = 90
const DAY_LABEL_WIDTH = 44
const BOTTOM_MARGIN = 18
const GRID_PERCENTS = [0, 25, 50, 75, 100]

export function drawChart(page: Page, typesetter: Typesetter, chart: Chart): void {
  if (chart.kind === 'bars') drawBars(page, typesetter, chart.title, chart.bars)
  else drawDays(page, typesetter, chart)
  page.y += BOTTOM_MARGIN
}

export function drawHeading(page: Page, typesetter: Typesetter, text: string): void {
  typesetter.draw(text, { x: page.left, baseline: page.y + styles.heading.size }, styles.heading)
  page.y += HEADING_HEIGHT
}

function drawBars(page: Page, typesetter: Typesetter, title: string, bars: readonly Bar[]): void {
  page.ensureSpace(HEADING_HEIGHT + bars.length * BAR_STEP + AXIS_HEIGHT)
  drawHeading(page, typesetter, title)
  const x = page.left + LABEL_WIDTH + GAP
  const width = page.width - LABEL_WIDTH - FIGURES_WIDTH - 2 * GAP
  const top = page.y
  for (const bar of bars) {
    drawBar(page, typesetter, bar, { x, width })
    page.y += BAR_STEP
  }
  drawScale(page, typesetter, { x, width, top })
  page.y += AXIS_HEIGHT
}

type Plot = { readonly x: number; readonly width: number }

function drawBar(page: Page, typesetter: Typesetter, bar: Bar, { x, width }: Plot): void {
  const top = page.y + (BAR_STEP - BAR_HEIGHT) / 2
  const baseline = top + BAR_HEIGHT - 1.5
  const labelBox = { width: LABEL_WIDTH, linesMax: 1 }
  const [label = ''] = typesetter.wrapLines(bar.label, styles.bar, labelBox)
  typesetter.drawRight(label, { x: x - GAP, baseline }, styles.bar)
  const filled = (width * Math.min(bar.percent, 100)) / 100
  page.document.rect(x, top, width, BAR_HEIGHT).fill(colors.track)
  if (filled > 0) page.document.rect(x, top, filled, BAR_HEIGHT).fill(utilizationColor(bar.percent))
  typesetter.draw(bar.figures, { x: x + width + GAP, baseline }, styles.bar)
}

/** Draws labelled gridlines across the bars at every 25%. */
function drawScale(
  page: Page,
  typesetter: Typesetter,
  { x, width, top }: Plot & { top: number },
): void {
  for (const percent of GRID_PERCENTS) {
    const lineX = x + (width * percent) / 100
    page.document
      .moveTo(lineX, top)
      .lineTo(lineX, page.y)
      .lineWidth(0.4)
      .strokeColor(colors.rule)
      .stroke()
    const text = `${percent} %`
    const left = lineX - typesetter.width(text, styles.small) / 2
    typesetter.draw(text, { x: left, baseline: page.y + 10 }, styles.small)
  }
}

type DaysChart = Extract<Chart, { kind: 'days' }>

function drawDays(page: Page, typesetter: Typesetter, chart: DaysChart): void {
  page.ensureSpace(HEADING_HEIGHT + PLOT_HEIGHT + AXIS_HEIGHT)
  drawHeading(page, typesetter, chart.title)
  drawLegend(page, typesetter, chart.legend)
  const maxCount = Math.max(1, ...chart.days.flatMap(({ counts }) => counts))
  const bottom = page.y + PLOT_HEIGHT
  const axisWidth = typesetter.width(String(maxCount), styles.small) + GAP
  const plot = { x: page.left + axisWidth, width: page.width - axisWidth }
  typesetter.draw(String(maxCount), { x: page.left, baseline: page.y + 5 }, styles.small)
  typesetter.draw('0', { x: page.left, baseline: bottom }, styles.small)
  drawColumns(page, chart.days, { ...plot, bottom, maxCount })
  drawDayLabels(page, typesetter, chart.days, { ...plot, bottom })
  page.y = bottom + AXIS_HEIGHT
}

/** Right-aligned on the heading's line. */
function drawLegend(page: Page, typesetter: Typesetter, legend: readonly [string, string]): void {
  const baseline = page.y - HEADING_HEIGHT + styles.heading.size
  let right = page.right
  for (const [index, text] of [...legend.entries()].reverse()) {
    typesetter.drawRight(text, { x: right, baseline }, styles.small)
    right -= typesetter.width(text, styles.small) + 11
    // A small colour swatch, left of its label.
    page.document.rect(right, baseline - 6, 7, 7).fill(index === 0 ? colors.first : colors.second)
    right -= 12
  }
}

type Columns = Plot & { readonly bottom: number; readonly maxCount: number }

function drawColumns(page: Page, days: readonly DayColumn[], plot: Columns): void {
  const step = plot.width / Math.max(days.length, 1)
  const width = Math.min(step * 0.4, 10)
  days.forEach(({ counts }, index) => {
    const middle = plot.x + step * (index + 0.5)
    counts.forEach((count, series) => {
      if (count === 0) return
      const height = (PLOT_HEIGHT * count) / plot.maxCount
      const x = series === 0 ? middle - width : middle
      page.document
        .rect(x, plot.bottom - height, width, height)
        .fill(series === 0 ? colors.first : colors.second)
    })
  })
  page.drawRule(plot.bottom)
}

/** Draws as many labels as fit, always including the first. */
function drawDayLabels(
  page: Page,
  typesetter: Typesetter,
  days: readonly DayColumn[],
  { x, width, bottom }: Plot & { bottom: number },
): void {
  const step = width / Math.max(days.length, 1)
  const labelInterval = Math.max(1, Math.ceil(DAY_LABEL_WIDTH / step))
  for (let index = 0; index < days.length; index += labelInterval) {
    const label = days[index]?.label ?? ''
    const middle = x + step * (index + 0.5)
    const left = Math.min(
      Math.max(middle - typesetter.width(label, styles.small) / 2, page.left),
      page.right - typesetter.width(label, styles.small),
    )
    typesetter.draw(label, { x: left, baseline: bottom + 10 }, styles.small)
  }
}
