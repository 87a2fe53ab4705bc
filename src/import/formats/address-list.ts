// A list typed in a text editor: an address or network, a dash or an equals sign, then what it is.
import { readTables } from '../tables.js'
import { firstLines, numberedLines, type TextFormat } from './format.js'

const ENTRY =
  /^(?:[-*•] )?(\d{1,3}\.[\d.x/-]{3,40})(?:\s+[-–—]\s|\s*(?:[=:]|[-=]>|→)\s)(?!\s*[\d.]+(?:[\s,;]|$))(.*)$/

export const addressList: TextFormat = {
  kind: 'table',
  isIt(text) {
    const lines = firstLines(text)
    return lines.filter(line => ENTRY.test(line) && !/[;\t|]/.test(line)).length > lines.length / 2
  },
  read(text, rows) {
    const lines = [...numberedLines(text)].map(([row, line]) => {
      const [, address, rest = ''] = ENTRY.exec(line) ?? []
      return { row, cells: address === undefined ? [line] : [address, rest] }
    })
    readTables([{ name: null, rows: [{ row: 0, cells: ['IP', 'Name'] }, ...lines] }], rows)
  },
}
