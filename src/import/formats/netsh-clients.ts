// Windows DHCP lease listings: `netsh dhcp server … scope … show clients 1` and `show reservedip`.
import { readAddress } from '../cells/address-cell.js'
import { type DayOrder, inferDayOrder, readDateCell } from '../cells/date-cell.js'
import { readMac } from '../cells/mac-cell.js'
import { clause } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import type { TextFormat } from './format.js'
import { addWithExpiry } from './lease-expiry.js'

const IP = '(\\d{1,3}(?:\\.\\d{1,3}){3})'
const CLIENT_ID = '([0-9a-f]{2}(?:-[0-9a-f]{2}){1,254})'
/**
 * Address, mask, client id, expiry, type letter (R = reservation) and name. Matched from the left, as host names may
 * contain dashes too.
 */
const CLIENT = new RegExp(
  `^\\s*${IP}\\s*-\\s*${IP}\\s*-\\s*${CLIENT_ID}\\s*-\\s*(.*?)\\s*-\\s*([NDBUR])\\s*(?:-\\s*(.*))?$`,
  'i',
)
const RESERVED = new RegExp(`^\\s*${IP}\\s+-\\s+${CLIENT_ID}-?\\s*$`, 'i')
const SAMPLE_CHARS = 20_000

export const netshClients: TextFormat = {
  kind: 'netsh',
  recognizes: text =>
    linesOf(text.slice(0, SAMPLE_CHARS)).some(line => CLIENT.test(line) || RESERVED.test(line)),
  read(text, rows) {
    const lines = linesOf(text)
    const order = rows.choices.dayOrder ?? inferDayOrder(lines.map(line => CLIENT.exec(line)?.[4]))
    for (const [at, line] of lines.entries()) {
      const [, address, id = ''] = RESERVED.exec(line) ?? []
      const ip = readAddress(address ?? '')
      if (address === undefined) readClient(line, at + 1, order, rows)
      else if (ip === null) rows.refuse(at + 1, 'address', address, clause('row-bad-address'))
      else rows.address(at + 1, { ip, mac: readMac(id).mac, tags: ['status=reserved'] })
    }
  },
}

/** Each run of blanks becomes one space, because `CLIENT` would take cubic time to fail on a long run. */
function linesOf(text: string): string[] {
  return text.replace(/[^\S\n]+/g, ' ').split('\n')
}

function readClient(line: string, row: number, order: DayOrder | null, rows: RowEmitter): void {
  const [, address = '', , id = '', expiryText = '', type, name = ''] = CLIENT.exec(line) ?? []
  const ip = readAddress(address)
  if (ip === null) return
  const client = { ip, mac: readMac(id).mac, hostname: name.trim().replace(/\.$/, '') || null }
  const expiry = readDateCell(expiryText, order)
  if (/r/i.test(type ?? '') || /^inactive$/i.test(expiryText))
    rows.address(row, { ...client, tags: ['status=reserved'] })
  else
    addWithExpiry({ row, ip, expiry }, rows, expiresMs => rows.lease(row, { ...client, expiresMs }))
}
