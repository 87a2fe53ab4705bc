// Reports as PDF. Rows are gathered first, as the summary needs them.
import { makePdf, type ReportDocument, type Row } from '../../../../reports/index.js'
import type { Call } from '../../../call.js'
import { cappedFile } from '../../../lists/capped-file.js'

const ROWS_PER_BATCH = 200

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

/** @throws ApiError 413, 503 */
export function pdfOf(
  call: Call,
  buildContent: () => Promise<{ document: ReportDocument; rows: readonly Row[] }>,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array, void, void> {
  const { pdfsMax, fontPath } = call.app.options.reports
  async function* file(): AsyncGenerator<Uint8Array, void, void> {
    const { document, rows } = await buildContent()
    const onDone = (outcome: FontOutcome) => logFontProblems(call, outcome)
    yield* makePdf({ document, rows: inBatches(rows), fontPath, signal, onDone })
  }
  return cappedFile(call.app, 'PDF', pdfsMax, file())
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
