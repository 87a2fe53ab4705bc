// A list typed in a text editor: on each line an address or network, a dash or an equals sign, then a name.
import { SheetRows } from '../tables/sheet-rows.js'
import { readTables } from '../tables/tables.js'
import { firstLines, numberedLines, type TextFormat } from './format.js'

/** `10.0.0.5 - web`, `* 10.0.0.5: web`, `10.0.0.0/24 => office`; not `10.0.0.5 - 10.0.0.9`, which is a range. */
const ENTRY =
  /^(?:[-*•] )?(\d{1,3}\.[\d.x/-]{3,40})(?:\s+[-–—]\s|\s*(?:[=:]|[-=]>|→)\s)(?!\s*[\d.]+(?:[\s,;]|$))(.*)$/

export const addressList: TextFormat = {
  kind: 'table',
  recognizes(text) {
    const lines = firstLines(text)
    return lines.filter(line => ENTRY.test(line) && !/[;\t|]/.test(line)).length > lines.length / 2
  },
  read(text, rows) {
    const lines = [...numberedLines(text)].map(([row, line]) => {
      const [, address, name = ''] = ENTRY.exec(line) ?? []
      return { row, cells: address === undefined ? [line] : [address, name] }
    })
    readTables(
      [{ name: null, rows: SheetRows.of([{ row: 0, cells: ['IP', 'Name'] }, ...lines]) }],
      rows,
    )
  },
}
