// Kea's lease file. Every row is a lease, and the last row for an address wins.
import { readAddress } from '../cells/address-cell.js'
import { type DayOrder, type ParsedDate, readDateCell } from '../cells/date-cell.js'
import { readMac } from '../cells/mac-cell.js'
import { isTotal, normalizeWord } from '../cells/words.js'
import { clause, uncoded } from '../clauses/clause.js'
import { normalizeHeader } from '../tables/header-words.js'
import { type SheetRow, textOf } from '../tables/sheet.js'
import { findHeaderRow, type TableFormat } from './format.js'
import { addWithExpiry, readEpoch } from './lease-expiry.js'
import { heldBy } from './lease-holder.js'
import { addDelegatedPrefix } from './scopes.js'

const isHeaderRow = ({ cells }: SheetRow) => {
  const words = cells.map(cell => normalizeHeader(textOf(cell)))
  return words.includes('address') && words.includes('validlifetime')
}
/** Lease states 0 (in use) and 4 (registered by the client), as numbers or as `kea-admin lease-dump` writes them. */
const IN_USE = /^(?:[04](?:\.0)?|default|registered|)$/
const DELEGATED_TYPE = /^(?:2|IA_PD)$/
const INFINITE_LIFETIME = '4294967295'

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
      rows.irrelevant(field('usercontext'))
      const isInfinite = field('validlifetime') === INFINITE_LIFETIME
      const expiry = isInfinite ? { ms: null } : expiryOf(field('expire'), rows.choices.dayOrder)
      const hostname = field('hostname').replace(/\.$/, '') || null
      const { mac } = readMac(field('hwaddr'))
      if (ip === null) rows.refuse(row, 'address', text, clause('row-bad-address'))
      else if (field('validlifetime') === '0')
        rows.leaveOut(row, 'address', ip, uncoded('its lease was released'))
      else if (!IN_USE.test(normalizeWord(field('state'))))
        rows.leaveOut(row, 'address', ip, uncoded('it was declined, or its lease has expired'))
      else
        addWithExpiry({ row, ip, expiry }, rows, expiresMs => {
          const facts = { expiresMs, hostname, mac }
          if (DELEGATED_TYPE.test(field('leasetype')))
            addDelegatedPrefix(row, `${ip}/${field('prefixlen')}`, facts, rows)
          else rows.lease(row, { ip, ...facts, ...heldBy(field('clientid'), facts) })
        })
    }
  },
}

/** The lease file has seconds since 1970, whereas an export of Kea's database table has a date. */
function expiryOf(text: string, order: DayOrder | null): ParsedDate {
  return Number.isNaN(Number(text)) ? readDateCell(text, order) : readEpoch(text)
}
