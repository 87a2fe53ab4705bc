// Reports as PDF. Rows are gathered first, as the summary needs them.
import { makePdf, type ReportDocument, type Row } from '../../../reports/index.js'
import { ApiError } from '../../answer/api-error.js'
import type { App } from '../../app.js'
import type { Call } from '../../call.js'

const ROWS_PER_BATCH = 200
/** Number of PDFs being generated on each server. */
const pdfsInProgress = new WeakMap<App, number>()

/** `truncatedAtRow` is the row count at which the table was truncated; null if it is complete. */
export type CollectedPdfRows = {
  readonly rows: readonly Row[]
  readonly truncatedAtRow: number | null
}

/** Reads all items, so that the summary also counts rows that are not printed. @param onItem called for every item */
export async function collectPdfRows<Item>(
  call: Call,
  batches: AsyncIterable<readonly Item[]>,
  { cells, onItem }: { cells: (item: Item) => Row; onItem?: (item: Item) => void },
): Promise<CollectedPdfRows> {
  const { pdfRowsMax } = call.app.options.reports
  const rows: Row[] = []
  let count = 0
  for await (const items of batches) {
    for (const item of items) {
      if (++count <= pdfRowsMax) rows.push(cells(item))
      onItem?.(item)
    }
  }
  return { rows, truncatedAtRow: count > pdfRowsMax ? pdfRowsMax : null }
}

/** @throws ApiError 503 if too many PDFs are being generated */
export async function* pdfOf(
  call: Call,
  buildContent: () => Promise<{ document: ReportDocument; rows: readonly Row[] }>,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array, void, void> {
  const { app } = call
  const inProgress = pdfsInProgress.get(app) ?? 0
  if (inProgress >= app.options.reports.pdfsMax)
    throw new ApiError(
      503,
      'overloaded',
      `${inProgress} PDFs are already being generated; try again, or ask for CSV.`,
      { outcome: 'known' },
      ['Retry-After', '2'],
    )
  pdfsInProgress.set(app, inProgress + 1)
  try {
    const { document, rows } = await buildContent()
    yield* makePdf({
      document,
      rows: inBatches(rows),
      fontPath: app.options.reports.fontPath,
      signal,
      onDone: outcome => logFontProblems(call, outcome),
    })
  } finally {
    pdfsInProgress.set(app, (pdfsInProgress.get(app) ?? 1) - 1)
  }
}

async function* inBatches(rows: readonly Row[]): AsyncGenerator<readonly Row[], void, void> {
  for (let offset = 0; offset < rows.length; offset += ROWS_PER_BATCH)
    yield rows.slice(offset, offset + ROWS_PER_BATCH)
}

/** `lost` counts the characters that no font could render. */
type FontOutcome = { readonly lost: number; readonly fontFailure: string | null }

function logFontProblems({ app, requestId }: Call, { lost, fontFailure }: FontOutcome): void {
  if (fontFailure !== null)
    app.log.warn({ requestId, why: fontFailure }, 'the font for reports cannot be read')
  if (lost > 0)
    app.log.warn(
      { requestId, characters: lost },
      'a report shows question marks because a font is missing: install fonts-wqy-microhei, fonts-noto-cjk or fonts-droid-fallback, or set reports.font',
    )
}
