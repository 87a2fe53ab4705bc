// Writes edited entries as a file, as an editor or a spreadsheet would save them.
import xlsx from 'node-xlsx'
import { columnsOf, type Entry } from '../../../src/export/entry.js'
import { cellsOf, csvText, escapeFormula } from '../../../src/export/formats/table.js'
import type { Fields } from './test-node.js'

export const fileFormats = ['json', 'csv', 'xlsx'] as const
export type FileFormat = (typeof fileFormats)[number]

/** @param removed a column that the file lacks */
export function fileOf(format: FileFormat, entries: readonly Fields[], removed?: string): Buffer {
  if (format === 'json') return Buffer.from(JSON.stringify({ revision: 1, entries }))
  const columns = columnsOf(entries.map(({ entry }) => entry)).filter(name => name !== removed)
  const rows = entries.map(entry => {
    const filled = Object.entries(entry).filter(([, value]) => value !== null)
    return [...cellsOf(Object.fromEntries(filled) as Entry, columns), entry.export_stamp ?? null]
  })
  const data = [['entry', ...columns, 'export_stamp'], ...rows]
  if (format === 'csv') return Buffer.from(csvText(data.map(row => row.map(escapeFormula))))
  return xlsx.build([{ name: 'Edited', data, options: {} }], { writeOptions: { bookSST: true } })
}
