// Expands a short address, which has only the last octets (`.2`, `2`, `10-20`), using the address of its network.

import { clause, uncoded } from '../clauses/clause.js'
import type { Cell } from '../tables/sheet.js'
import { textOf } from '../tables/sheet.js'
import { type ParsedAddressCell, rangeOf, readAddress, refusedCell } from './address-cell.js'
import { contains } from './cidr-cell.js'

/** `2`, `x.x.x.2`, `.2` or `.1.20`. A plain `1.20` does not match: a spreadsheet may have rounded it as a number. */
const OCTETS = '(?:(?:[x*]\\.){0,3}\\d{1,3}|(?:\\.\\d{1,3}){1,2})'
/** One short address, or a range of two. `bis` is German for "to". */
const SHORT = new RegExp(`^(${OCTETS})(?: ?(?:-|–|—|\\.\\.|bis|to) ?(${OCTETS}))?$`, 'i')

export function isShortAddress(text: string): boolean {
  return SHORT.test(text)
}

/** @param network a CIDR, or null if the file names none @returns null if the cell is not a short address */
export function readShortAddress(cell: Cell, network: string | null): ParsedAddressCell | null {
  const [text = '', from, to] = SHORT.exec(textOf(cell)) ?? []
  if (from === undefined) return null
  if (network === null || network.includes(':'))
    return refusedCell(clause('row-address-end', { text }))
  const [first, last] = [complete(from, network), complete(to ?? from, network)]
  if (first === 'ambiguous' || last === 'ambiguous')
    return refusedCell(
      uncoded(`'${text}' fits more than one address in ${network}`),
      uncoded('write the whole address'),
    )
  if (first === null || last === null)
    return refusedCell(clause('row-not-address-in', { text, cidr: network }))
  return rangeOf(first, last, Number(network.split('/')[1]))
}

/** @returns null if the result is not in the network */
function complete(lastOctets: string, network: string): string | 'ambiguous' | null {
  const [base = '', length] = network.split('/')
  const octets = (lastOctets.match(/\d+/g) ?? []).map(Number)
  if (Number(length) < 32 - 8 * octets.length) return 'ambiguous'
  const ip = readAddress([...base.split('.').slice(0, -octets.length), ...octets].join('.'))
  return ip !== null && contains(network, ip) ? ip : null
}
