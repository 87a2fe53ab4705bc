// Reads our own CSV or JSON as it was written. Other text is tidied before its format is detected, which would change
// the texts in it, or take a line of a description for another format.
import { isUtf8 } from 'node:buffer'
import { ROWS_MAX } from '../limits.js'
import { tooLarge } from '../refusal.js'
import type { RowEmitter } from '../row-emitter.js'
import { CsvRecords } from '../tables/csv-records.js'
import { commentsOf } from './formats.js'
import { ownJson, ownTable } from './ipam-export.js'
import { netboxApi } from './netbox/netbox.js'

const CSV_HEADER = /^entry,(?:\w+,)*(?:vrf|pool|color|applies_to)[\w,]*\r?\n/
const START_BYTES = 1000

/**
 * @param release see `readFile`
 * @returns false if it is another file, or was saved in another way since @throws FileRefused
 */
export function readOwnText(bytes: Buffer, rows: RowEmitter, release: () => void): boolean {
  const decoder = new TextDecoder()
  const start = decoder.decode(bytes.subarray(0, START_BYTES))
  const isJson = ownJson.recognizes(start) && !netboxApi.recognizes(start)
  if (!isJson && !CSV_HEADER.test(start)) return false
  if ((rows.choices.encoding ?? 'utf-8') !== 'utf-8' || !isUtf8(bytes)) return false
  const text = decoder.decode(bytes)
  if (isJson) {
    release()
    ownJson.read(text, rows)
    rows.accounts.checkText(text, commentsOf(ownJson, text))
    return true
  }
  const { rows: lines, unclosedAt, hasStrayQuote } = new CsvRecords(text, ',')
  if (unclosedAt !== null || hasStrayQuote) return false
  if (lines.length > ROWS_MAX) throw tooLarge(`has more than ${ROWS_MAX} rows`)
  release()
  ownTable.read(lines, rows)
  rows.accounts.checkSheets([{ name: null, rows: lines }], false)
  return true
}
