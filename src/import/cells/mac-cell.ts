// MAC addresses as devices, spreadsheets and DHCP servers write them.
import { parseMac } from '../../ledger/index.js'
import { clause, type Sentence } from '../clauses/clause.js'

const CANONICAL = /^(?:[0-9a-f]{2}:){5}[0-9a-f]{2}$/
const NO_MAC = '00:00:00:00:00:00'
const UNPADDED = /^(?=.{11,16}$)(?:[0-9a-f]{1,2}:){5}[0-9a-f]{1,2}$/i

/** `note` explains why a non-empty cell yielded no MAC. */
export function readMac(text: string): { readonly mac: string | null; readonly note?: Sentence } {
  if (text === '') return { mac: null }
  if (CANONICAL.test(text) && text !== NO_MAC) return { mac: text }
  // macOS and Solaris drop the leading zero of each byte.
  const padded = UNPADDED.test(text) ? text.replace(/\b\w\b/g, '0$&') : text
  const digits = padded.replace(/[:.\-\s]/g, '')
  // Windows prepends the hardware type; 01 is Ethernet.
  const bare = /^01[0-9a-f]{12}$/i.test(digits) ? digits.slice(2) : digits
  const mac = /^[0-9a-f]{12}$/i.test(bare) ? parseMac(bare) : null
  if (mac === NO_MAC) return { mac: null }
  if (mac !== null) return { mac }
  if (/^\d{11}$/.test(digits))
    return {
      mac: null,
      note: [clause('row-mac-lost-zero', { text }), clause('row-left-out')],
    }
  return {
    mac: null,
    note: [clause('row-not-mac', { text: text.slice(0, 60) }), clause('row-left-out')],
  }
}
