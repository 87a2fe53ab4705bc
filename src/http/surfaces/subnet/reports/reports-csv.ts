// Streams the rows of a report as CSV, batch by batch.
import { BYTE_ORDER_MARK, type CsvCell, csvText } from '../../../../reports/index.js'
import type { Language } from '../../../request/language.js'

type Batches<Row> = () => AsyncIterable<readonly Row[]>
type CsvOptions<Row> = {
  /** A row's cells, in column order. */
  readonly cells: (row: Row) => readonly CsvCell[]
  readonly language: Language
  /** Skips the non-ASCII scan, for rows that contain only numbers and CIDRs. */
  readonly onlyAscii?: boolean
}

/** @param batches may be called twice: to scan for non-ASCII text, then to write the rows */
export async function* csvOf<Row>(
  batches: Batches<Row>,
  columns: readonly string[],
  { cells, language, onlyAscii = false }: CsvOptions<Row>,
): AsyncGenerator<string, void, void> {
  // Excel needs the byte order mark to recognize UTF-8.
  const needsBom = language === 'zh' || (!onlyAscii && (await hasNonAscii(batches, cells)))
  yield (needsBom ? BYTE_ORDER_MARK : '') + csvText([columns])
  for await (const rows of batches()) if (rows.length > 0) yield csvText(rows.map(cells))
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: ASCII includes the control characters.
const ASCII = /^[\x00-\x7f]*$/

/** The byte order mark has to be written first, so the rows are scanned in advance. */
async function hasNonAscii<Row>(
  batches: Batches<Row>,
  cells: CsvOptions<Row>['cells'],
): Promise<boolean> {
  for await (const rows of batches())
    for (const row of rows)
      if (cells(row).some(cell => typeof cell === 'string' && !ASCII.test(cell))) return true
  return false
}
