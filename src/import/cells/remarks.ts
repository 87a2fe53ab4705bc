// Reads addresses that have a remark behind them: `10.0.0.3 (eth0)`, `10.0.0.4 - spare`, `10.0.0.50+`.

import { clause } from '../clauses/clause.js'
import { addressesIn } from '../completeness/address-finder.js'
import { type Cell, textOf } from '../tables/sheet.js'
import { type ParsedAddressCell, readAddresses } from './address-cell.js'

export type Remarked = { readonly remark?: string }

const CELL_CHARACTERS_MAX = 500
const REMARKED =
  /^([\da-f][\da-f.:/ –-]*?) ?(?:\(([^()]+)\)|\[([^[\]]+)\]| [-–—#] (\p{L}{2}[^:]*))$/iu
const AFTER_REMARK = /(?<=[)\]])[,; ]+(?=\d|[\da-f]{4}:)/i
const OPEN_END = /\d ?\+$/

export function readRemarkedAddresses(cell: Cell): (ParsedAddressCell & Remarked)[] {
  const plain = readAddresses(cell)
  const [text, last] = [textOf(cell), plain.at(-1)]
  if (last?.kind === 'address' && OPEN_END.test(text))
    return plain.with(-1, {
      ...last,
      note: [clause('row-open-end', { ip: last.ip })],
    })
  if (last?.kind !== 'unclear' || text.length > CELL_CHARACTERS_MAX) return plain
  const parts = text.normalize('NFKC').replace(/\s+/g, ' ').split(AFTER_REMARK).flatMap(readPart)
  return parts.some(({ kind }) => kind === 'unclear') ? plain : parts
}

function readPart(text: string): (ParsedAddressCell & Remarked)[] {
  const [, address = text, ...groups] = REMARKED.exec(text) ?? []
  const remark = groups.join('').trim()
  // Nothing says which of the two addresses counts.
  if ([...addressesIn(remark)].length > 0) return readAddresses(text)
  return readAddresses(address).map(parsed => (remark === '' ? parsed : { ...parsed, remark }))
}
