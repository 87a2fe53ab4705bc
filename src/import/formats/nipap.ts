// NIPAP's export-csv.py: no headers; VRF, prefix, type, node, order, customer, description.
import { readAddress } from '../address-cell.js'
import { cidrOf } from '../cidr-cell.js'
import { type SheetRow, textOf } from '../sheet.js'
import { wordOf } from '../words.js'
import { headOf, type TableFormat } from './format.js'

const types: ReadonlySet<string> = new Set(['reservation', 'assignment', 'host'])
const isRow = ({ cells }: SheetRow) =>
  types.has(wordOf(textOf(cells[2]))) && cidrOf(textOf(cells[1])) !== null

export const nipap: TableFormat = {
  kind: 'nipap',
  recognizes: lines => headOf(lines, isRow) !== null,
  read(lines, rows) {
    const first = headOf(lines, isRow)?.row ?? 0
    for (const { row, cells } of lines) {
      const [vrf, prefix = '', kind = '', node, order, customer, description] = cells.map(textOf)
      const type = wordOf(kind)
      const cidr = cidrOf(prefix)
      if (cidr === null || !types.has(type)) {
        if (prefix !== '' && row > first)
          rows.refuse(row, 'network', prefix, 'it is not a prefix of a known type')
        continue
      }
      const customFields = {
        ...(order ? { order } : {}),
        ...(customer ? { customer } : {}),
      }
      const common = { vrf: vrf || null, description: description || null, customFields }
      const ip = readAddress(prefix.split('/')[0] ?? '')
      if (type === 'host' && ip !== null)
        rows.address(row, { ...common, ip, hostname: node || null, owner: customer || null })
      else
        rows.network(row, { ...common, cidr, tags: type === 'reservation' ? [`type=${type}`] : [] })
    }
  },
}
