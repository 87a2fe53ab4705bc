// AS numbers in asdot notation, which a spreadsheet takes for fractions.

import workbooks from 'node-xlsx'
import { english } from '../../../src/import/clauses/clause.js'
import { t } from '../../support/tap.js'
import { parseImportFile } from '../read.js'

/** Each row's number with its notes, or why it is refused. */
function read(file: Buffer): string[] {
  return parseImportFile(file).rows.map(row =>
    'item' in row && row.item.type === 'number'
      ? [row.item.value, english(row.notes)].filter(Boolean).join(': ')
      : `refused: ${'reason' in row && english(row.reason)}`,
  )
}

t.test('text is converted, with a note if it may have lost a zero', async t => {
  const cells = ['1.10', 'AS1.1', '0.100', '65001', '1.2', '1.65536', '65536.1']
  t.same(read(Buffer.from(`ASN,Description\n${cells.map(cell => `${cell},a\n`).join('')}`)), [
    ...['65546', '65537', '100', '65001'],
    '65538: 1.2 is read as 65538; check that no spreadsheet has shortened 1.20',
    ...Array(2).fill('refused: it is not a number from 1 to 4294967295'),
  ])
})

t.test('a numeric cell is refused if it may have lost a zero', async t => {
  const data = [['ASN', 'Description'], ...[1.1, '1.10', 1.6554, 65001].map(cell => [cell, 'a'])]
  t.same(read(workbooks.build([{ name: 'AS', data, options: {} }])), [
    'refused: the spreadsheet stores 1.1 and 1.10 alike; write AS before the number',
    ...['65546', '72090', '65001'],
  ])
})

t.test("the program's own format takes asdot too", async t => {
  const lines = ['entry,pool,kind,number', 'number,as,asn,1.10', 'number,as,asn,1.1']
  t.same(read(Buffer.from(lines.join('\n'))), [
    '65546',
    'refused: 1.1 may be a shortened 1.10; write it as a plain number',
  ])
})
