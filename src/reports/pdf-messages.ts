// Messages between the PDF worker and the node.
import type { ReportDocument, Row } from './report.js'

export type PdfWork = {
  readonly document: ReportDocument
  /** The configured font, if any. */
  readonly fontPath: string | null
}

export type PdfOutcome = {
  /** The number of characters that no font covers. */
  readonly lost: number
  /** Why a font could not be read; null if none failed. */
  readonly fontFailure: string | null
}

/** First the rows; then `next`, until the answer is `done`. */
export type ToPdfWorker = { readonly rows: readonly Row[] } | 'next'

export type FromPdfWorker =
  /** Acknowledges `rows`; the next batch may be sent. */
  | { readonly type: 'laid-out' }
  /** The next bytes of the PDF file. */
  | { readonly type: 'piece'; readonly bytes: Uint8Array }
  | { readonly type: 'done'; readonly outcome: PdfOutcome }
