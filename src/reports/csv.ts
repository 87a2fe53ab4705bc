// RFC 4180 CSV that is safe to open in a spreadsheet.
import { stringify } from 'csv-stringify/sync'

export type CsvCell = string | number | bigint | null

/** Without a BOM, spreadsheets on Chinese Windows read UTF-8 as GBK. */
export const BYTE_ORDER_MARK = '\uFEFF'

/**
 * Lines end in CRLF, and null is an empty cell. Strings that look like formulas get a leading apostrophe (OWASP, CSV
 * injection); numbers do not.
 */
export function csvText(rows: readonly (readonly CsvCell[])[]): string {
  return stringify(rows as CsvCell[][], {
    record_delimiter: 'windows',
    escape_formulas: true,
    // Quote a lone CR or LF too; by default the library only quotes a full CRLF.
    quoted_match: /[\r\n]/,
  })
}
