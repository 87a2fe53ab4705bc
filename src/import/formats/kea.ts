// Kea's lease file. Every row is a lease, and the last row for an address wins.
import { readAddress } from '../address-cell.js'
import { normalizeHeader } from '../header-words.js'
import { readMac } from '../mac-cell.js'
import { type SheetRow, textOf } from '../sheet.js'
import { isTotal, normalizeWord } from '../words.js'
import { findHeaderRow, type TableFormat } from './format.js'

const isHeaderRow = ({ cells }: SheetRow) => {
  const words = cells.map(cell => normalizeHeader(textOf(cell)))
  return words.includes('address') && words.includes('validlifetime')
}
/** Lease state 0 (in use), which `kea-admin lease-dump` writes as `default`. */
const IN_USE = /^(?:0(?:\.0)?|default|)$/

export const keaLeases: TableFormat = {
  kind: 'kea-leases',
  recognizes: lines => findHeaderRow(lines, isHeaderRow) !== null,
  read(lines, rows) {
    const header = findHeaderRow(lines, isHeaderRow)
    const names = header?.cells.map(cell => normalizeHeader(textOf(cell))) ?? []
    const lastRowByAddress = new Map<string, SheetRow>()
    for (const line of lines) {
      const ip = textOf(line.cells[names.indexOf('address')])
      // `isTotal` skips a spreadsheet's summary row, such as "Total".
      if (line.row > (header?.row ?? 0) && ip !== '' && !isTotal(ip)) lastRowByAddress.set(ip, line)
    }
    for (const [text, { row, cells }] of lastRowByAddress) {
      // Kea escapes commas as `&#x2c`.
      const field = (name: string) => textOf(cells[names.indexOf(name)]).replace(/&#x2c;?/g, ',')
      const ip = readAddress(text)
      if (ip === null) rows.refuse(row, 'address', text, 'it is not an address')
      else if (field('validlifetime') === '0')
        rows.leaveOut(row, 'address', ip, 'its lease was released')
      else if (!IN_USE.test(normalizeWord(field('state'))))
        rows.leaveOut(row, 'address', ip, 'it was declined, or its lease has expired')
      else
        rows.lease(row, {
          ip,
          expiresMs: Number(field('expire')) * 1000,
          hostname: field('hostname').replace(/\.$/, '') || null,
          mac: readMac(field('hwaddr')).mac,
        })
    }
  },
}
