// A corrected cell is read as if the file had it, and the rest of its row counts as before.
import { noChoices } from '../../../src/import/choices.js'
import { t } from '../../support/tap.js'
import { parseImportFile } from '../read.js'

const file = Buffer.from('IP,Hostname,Old IP\n10.0.0.5,web,10.0.0.77\n10.0.0.6,db,\n')

function readWith(...corrections: readonly (readonly [column: string, text: string])[]) {
  const cells = corrections.map(([column, text]) => ({ sheet: null, row: 2, column, text }))
  const { rows, mentioned, unread } = parseImportFile(file, { ...noChoices, cells })
  return { cells: rows[0]?.cells, mentioned: mentioned.map(({ first }) => first), unread }
}

t.test('an address in another cell of the row is still kept and reported', async t => {
  const { cells, mentioned, unread } = readWith(['Hostname', 'www'])
  t.strictSame(cells, ['10.0.0.5', 'www', '10.0.0.77'])
  t.strictSame(mentioned, ['10.0.0.77'])
  t.equal(unread.count, 1)
})

t.test('what a cell said before is not missed, and its last correction counts', async t => {
  const { cells, mentioned, unread } = readWith(
    ['IP', '10.0.0.8'],
    ['IP', '10.0.0.9'],
    ['Old IP', ''],
  )
  t.strictSame(cells, ['10.0.0.9', 'web', ''])
  t.strictSame(mentioned, [])
  t.equal(unread.count, 0)
})
