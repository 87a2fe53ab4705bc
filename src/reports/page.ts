// Page margins, the layout cursor, colours and text styles. Lengths are in points.
import type { Style } from './typesetter.js'

export const MARGIN = 40
/** Footer height, reserved for the page number. */
export const FOOTER_HEIGHT = 28

/**
 * `ink` is for text, `rule` for lines, `track` for a bar's background and `band` for shading. `head` is for headings
 * and the background of table headers, `headInk` for the text on it. `first` and `second` are for chart series.
 */
export const colors = {
  ink: '#1f2933',
  faint: '#66788a',
  rule: '#cbd2d9',
  track: '#edf0f3',
  band: '#f5f7fa',
  head: '#243b53',
  headInk: '#ffffff',
  first: '#2f6f9f',
  second: '#b0bec9',
} as const

/** `line` is for the lines under the title, `label` and `figure` for a key figure, `bar` for text beside a bar. */
export const styles = {
  title: { size: 18, weight: 'bold', color: colors.head },
  line: { size: 9, weight: 'regular', color: colors.faint },
  heading: { size: 11, weight: 'bold', color: colors.head },
  label: { size: 7.5, weight: 'regular', color: colors.faint },
  figure: { size: 13, weight: 'bold', color: colors.ink },
  bar: { size: 8, weight: 'regular', color: colors.ink },
  small: { size: 7, weight: 'regular', color: colors.faint },
  cell: { size: 7.5, weight: 'regular', color: colors.ink },
  headCell: { size: 7.5, weight: 'bold', color: colors.headInk },
  note: { size: 8, weight: 'regular', color: colors.ink },
} as const satisfies { readonly [name: string]: Style }

/** The colour for a utilization, using the same thresholds as alerts. */
export function utilizationColor(percent: number): string {
  if (percent >= 95) return '#b3261e'
  if (percent >= 90) return '#d9622b'
  if (percent >= 80) return '#d9a32b'
  return '#3a8f6b'
}

export class Page {
  /** Top of the next element. */
  y = MARGIN

  constructor(readonly document: PDFKit.PDFDocument) {}

  get left(): number {
    return MARGIN
  }

  get right(): number {
    return this.document.page.width - MARGIN
  }

  get width(): number {
    return this.right - this.left
  }

  get bottom(): number {
    return this.document.page.height - MARGIN - FOOTER_HEIGHT
  }

  fits(height: number): boolean {
    return this.y + height <= this.bottom
  }

  addPage(): void {
    this.document.addPage()
    this.y = MARGIN
  }

  /** Starts a new page if `height` does not fit on this one. */
  ensureSpace(height: number): void {
    if (!this.fits(height)) this.addPage()
  }

  /** Draws a horizontal line across the page. */
  drawRule(y: number): void {
    this.document
      .moveTo(this.left, y)
      .lineTo(this.right, y)
      .lineWidth(0.5)
      .strokeColor(colors.rule)
      .stroke()
  }
}
