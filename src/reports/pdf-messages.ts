// Messages between the PDF worker and the main thread.
import type { ReportDocument, Row } from './report.js'

export type PdfWork = {
  readonly document: ReportDocument
  /** The configured font, if any. */
  readonly fontPath: string | null
}

export type ToPdfWorker =
  | { readonly type: 'rows'; readonly rows: readonly Row[] }
  | { readonly type: 'end' }

export type FromPdfWorker =
  /** Acknowledges `rows`; the next batch may be sent. */
  | { readonly type: 'laid-out' }
  /** The next bytes of the PDF file. */
  | { readonly type: 'piece'; readonly bytes: Uint8Array }
  | { readonly type: 'font-unreadable'; readonly why: string }
  /** The final message. `lost` counts the characters that no font covers. */
  | { readonly type: 'done'; readonly lost: number }
