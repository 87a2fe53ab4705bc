// NIPAP's export-csv.py: no header row. The columns are VRF, prefix, type, node (the host name), order id, customer
// and description.
import { readAddress } from '../cells/address-cell.js'
import { cidrOf } from '../cells/cidr-cell.js'
import { normalizeWord } from '../cells/words.js'
import { uncoded } from '../clauses/clause.js'
import { type SheetRow, textOf } from '../tables/sheet.js'
import { findHeaderRow, type TableFormat } from './format.js'

const types: ReadonlySet<string> = new Set(['reservation', 'assignment', 'host'])
const isDataRow = ({ cells }: SheetRow) =>
  types.has(normalizeWord(textOf(cells[2]))) && cidrOf(textOf(cells[1])) !== null

export const nipap: TableFormat = {
  kind: 'nipap',
  // `findHeaderRow` finds the first matching row near the start of the file.
  recognizes: lines => findHeaderRow(lines, isDataRow) !== null,
  read(lines, rows) {
    const firstDataRow = findHeaderRow(lines, isDataRow)?.row ?? 0
    for (const { row, cells } of lines) {
      const [vrf, prefix = '', typeText = '', node, order, customer, description, ...others] =
        cells.map(textOf)
      const type = normalizeWord(typeText)
      const cidr = cidrOf(prefix)
      if (cidr === null || !types.has(type)) {
        if (types.has(type) || (prefix !== '' && row > firstDataRow))
          rows.refuse(row, 'network', prefix, uncoded('it is not a prefix of a known type'))
        continue
      }
      const customFields = {
        ...(order ? { order } : {}),
        ...(customer ? { customer } : {}),
      }
      const common = { vrf: vrf || null, description: description || null, customFields }
      const ip = readAddress(prefix.split('/')[0] ?? '')
      if (node && type !== 'host') rows.unreadKeys.add('column 4')
      for (const [at, text] of others.entries())
        if (text !== '') rows.unreadKeys.add(`column ${cells.length - others.length + at + 1}`)
      if (type === 'host' && ip !== null)
        rows.address(row, { ...common, ip, hostname: node || null, owner: customer || null })
      else
        rows.network(row, { ...common, cidr, tags: type === 'reservation' ? [`type=${type}`] : [] })
    }
  },
}
