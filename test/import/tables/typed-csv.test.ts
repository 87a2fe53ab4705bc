// CSV as people type it: blanks around quotes, ditto marks, and commas in a table of semicolons.

import { readDelimitedText } from '../../../src/import/tables/separated.js'
import { t } from '../../support/tap.js'
import { parseImportFile } from '../read.js'

const cellsOf = (text: string) => [...readDelimitedText(text).rows].map(({ cells }) => cells)
const unreadOf = (text: string) =>
  parseImportFile(Buffer.from(text)).unread.lines.map(({ row, text }) => `${row}: ${text}`)

t.test('blanks around quotes are no part of the cell', async t => {
  const lines: readonly (readonly [string, readonly string[]])[] = [
    ['10.8.0.1, "lab, north",a', ['10.8.0.1', 'lab, north', 'a']],
    ['10.8.0.1,"shed" ,a', ['10.8.0.1', 'shed', 'a']],
    ['10.8.0.1,\t"a ""big"" one"  , ""', ['10.8.0.1', 'a "big" one', '']],
    ['10.8.0.1, "core" switch,a', ['10.8.0.1', ' "core" switch', 'a']],
    ['10.8.0.1, rack 19", a', ['10.8.0.1', ' rack 19"', ' a']],
    ['10.8.0.1, ", "', ['10.8.0.1', ' "', ' "']],
  ]
  for (const [line, cells] of lines) t.same(cellsOf(`IP,Place,Name\n${line}\n`)[1], cells, line)
  t.same(cellsOf('IP\tPlace\tName\n10.8.0.1\t\t"a"\n')[1], ['10.8.0.1', '', 'a'], 'an empty cell')
  t.equal(cellsOf('IP, Place\n10.8.0.1, "\n10.8.0.2, "\n').length, 3, 'ditto marks after a blank')
})

t.test('a row inside a quoted cell is reported', async t => {
  t.same(unreadOf('IP,Name,Place\n10.8.0.1,a,lab\n10.8.0.2,b,"\n10.8.0.3,c,"\n10.8.0.4,d,shed\n'), [
    '3: inside a quoted cell: 10.8.0.3,c,',
  ])
  t.same(
    unreadOf('Place;IP;Name\nlab;10.8.0.1;a\n";10.8.0.2;b\n";10.8.0.3;c'),
    ['3: inside a quoted cell: ;10.8.0.2;b'],
    'ditto marks before the address',
  )
  t.same(
    unreadOf('IP,Name,Place\n10.8.0.1,a,"lab\n10.8.0.2,b,hall\n10.8.0.3,c,"shed"\n'),
    ['2: inside a quoted cell: 10.8.0.2,b,hall', '2: inside a quoted cell: 10.8.0.3,c,"shed"'],
    'a forgotten quote',
  )
  t.same(
    unreadOf('IP,Name,Description\n10.8.0.1,a,"talks to\n10.8.0.7\nand 10.8.0.8, at night"\n'),
    [],
    'a description of several lines is none',
  )
})

t.test('of two separators that fit every row, the one that frees the addresses wins', async t => {
  t.same(cellsOf('IP;Name, Vorname\n10.8.0.1/24;Berg, Ida\n')[1], ['10.8.0.1/24', 'Berg, Ida'])
  t.same(cellsOf('10.8.0.1,a;b;c\n10.8.0.2,d;e;f\n')[1], ['10.8.0.2', 'd;e;f'])
})
