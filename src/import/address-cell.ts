// Parses an address cell: a single address, an address with a mask, a range, a list, or a lookalike.
import {
  addressBits,
  explainAddress,
  formatAddress,
  formatCidr,
  parseAddress,
  parseCidr,
} from '../ledger/index.js'
import { short } from './fitting.js'
import { type Cell, textOf } from './sheet.js'
import { isTotal } from './words.js'

export type ParsedAddressCell =
  | { readonly kind: 'address'; readonly ip: string; readonly prefixLength: number | null }
  | { readonly kind: 'network'; readonly cidr: string; readonly note?: string }
  | {
      readonly kind: 'range'
      readonly first: string
      readonly last: string
      readonly prefixLength: number | null
    }
  | { readonly kind: 'unclear'; readonly result: 'left-out' | 'refused'; readonly reason: string }

const ADDRESSES_OF_CELL_MAX = 256
const CHANGED =
  'the spreadsheet program changed this cell; format the column as text and type the address again'
const NO_RESULT = 'the cell has a formula without a result; put the address itself there'
/** `10.0.0.10-20`, `10.0.0.10 – 10.0.0.20`, `10.0.0.10 bis .20` */
const RANGE =
  /^([0-9a-f.:]+)(\/\d{1,3})?\s*(?:-|–|—|\.\.\.?|…|\s(?:bis|to|até|à|a)\s)\s*([0-9a-f.:]+)(\/\d{1,3})?$/i
/** Addresses mangled by a spreadsheet: `20. Oct`, `1,01E+11`, `2026-10-20`. */
const MANGLED = /^\d{1,2}\. ?\p{L}{3,}|^\d[.,]\d+E\+\d+$|^\d{4}-\d\d-\d\d$/u
const HAS_ADDRESS = /\d+\.\d+\.\d+\.\d+/

/** An empty cell gives an empty list. */
export function readAddresses(cell: Cell | undefined): ParsedAddressCell[] {
  const text = tidy(textOf(cell))
  if (text === '') return []
  if (isTotal(text)) return [{ kind: 'unclear', result: 'left-out', reason: 'a row of totals' }]
  if (text.startsWith('=')) return [unclear(NO_RESULT)]
  if (typeof cell === 'number') return [unclear(numberFault(cell))]
  if (cell instanceof Date || MANGLED.test(text)) return [unclear(CHANGED)]
  const whole = readOne(text)
  if (whole.kind !== 'unclear') return [whole]
  const parts = text
    .replace(/[[\]'"]/g, ' ')
    .split(/[\s,;]+|\s+(?:und|and)\s+/)
    .filter(part => part !== '')
  if (parts.length === 0 || parts.length > ADDRESSES_OF_CELL_MAX) return [whole]
  const each = parts.map(readOne)
  return each.some(one => one.kind === 'unclear') ? [whole] : each
}

function readOne(text: string): ParsedAddressCell {
  const range = RANGE.exec(text)
  if (range !== null && !/^[0-9a-f]+$/i.test(range[1] ?? '')) return readRange(range, text)
  const wild = /^(\d{1,3}\.\d{1,3}\.\d{1,3})\.[x*]$/i.exec(text)
  if (wild !== null) return readWild(wild[1] ?? '', text)
  const [addressText = '', mask, ...more] = text.split('/')
  const ip = readAddress(addressText)
  if (ip === null || more.length > 0) return notAnAddress(text)
  if (mask === undefined) return { kind: 'address', ip, prefixLength: null }
  const prefixLength = readMask(mask, ip)
  if (prefixLength === null) return unclear(`'/${short(mask)}' is not a prefix length`)
  return asNetwork(ip, prefixLength) ?? { kind: 'address', ip, prefixLength }
}

/** Treats the address as a network if its host bits are zero and the prefix has room for hosts; otherwise null. */
export function asNetwork(ip: string, prefixLength: number): ParsedAddressCell | null {
  const cidr = parseCidr(`${ip}/${prefixLength}`)
  if ('reason' in cidr || prefixLength > addressBits(cidr.family) - 2) return null
  return formatAddress(cidr.family, cidr.first) === ip
    ? { kind: 'network', cidr: formatCidr(cidr) }
    : null
}

/** @returns the address in canonical form, or null if invalid */
export function readAddress(text: string): string | null {
  const bare = text.replace(/^[[(](.*)[\])]$/, '$1').replace(/%.*$/, '')
  const decimal = /^\d{3}(\.\d{3}){3}$/.test(bare)
    ? bare
        .split('.')
        .map(part => String(Number(part)))
        .join('.')
    : bare
  const address = parseAddress(decimal)
  if (address === null) return null
  const isMapped = address.family === 6 && address.value >> 32n === 0xffffn
  return isMapped
    ? formatAddress(4, address.value & 0xffffffffn)
    : formatAddress(address.family, address.value)
}

/** Parses `24`, `/24` or `255.255.255.0`. @returns null if invalid for the address's family */
export function readMask(text: string, ip: string): number | null {
  const bits = addressBits(ip.includes(':') ? 6 : 4)
  const bare = text.trim().replace(/^\//, '')
  if (/^\d{1,3}$/.test(bare)) return Number(bare) <= bits ? Number(bare) : null
  const mask = bits === 32 ? parseAddress(bare) : null
  if (mask === null || mask.family !== 4) return null
  const ones = mask.value.toString(2).padStart(32, '0')
  return /^1*0*$/.test(ones) ? ones.replaceAll('0', '').length : null
}

function readRange(match: RegExpExecArray, text: string): ParsedAddressCell {
  const first = readAddress(match[1] ?? '')
  if (first === null) return notAnAddress(text)
  const last = endOf(first, match[3] ?? '')
  if (last === null) return notAnAddress(text)
  const mask = match[2] ?? match[4]
  return rangeOf(first, last, mask === undefined ? null : readMask(mask, first))
}

/** Both ends are inclusive. */
export function rangeOf(
  first: string,
  last: string,
  prefixLength: number | null,
): ParsedAddressCell {
  const from = parseAddress(first)
  const to = parseAddress(last)
  if (from === null || to === null || from.family !== to.family)
    return unclear(`${short(first)} and ${short(last)} are not in the same address family`)
  if (to.value < from.value) return unclear(`the range ends (${last}) before it starts (${first})`)
  if (to.value === from.value) return { kind: 'address', ip: first, prefixLength }
  return { kind: 'range', first, last, prefixLength }
}

/** The end of a range may be abbreviated to its last octets: `20`, `.20`, `1.20`. */
function endOf(first: string, text: string): string | null {
  const whole = readAddress(text)
  if (whole !== null) return whole
  const octets = text.replace(/^\./, '').split('.')
  if (!first.includes('.') || octets.length > 3) return null
  return readAddress([...first.split('.').slice(0, 4 - octets.length), ...octets].join('.'))
}

function readWild(octets: string, text: string): ParsedAddressCell {
  const ip = readAddress(`${octets}.0`)
  if (ip === null) return notAnAddress(text)
  return { kind: 'network', cidr: `${ip}/24`, note: `${text} is read as the network ${ip}/24` }
}

function notAnAddress(text: string): ParsedAddressCell {
  const bare = text.split('/')[0] ?? ''
  if (/^\d+(\.\d+){3}$/.test(bare) || /^[0-9a-f:]*:[0-9a-f:]*$/i.test(bare)) {
    const why = explainAddress(bare) ?? 'it is not an address'
    return unclear(/leading zero/.test(why) ? `${why}, which some programs read as octal` : why)
  }
  const hint = HAS_ADDRESS.test(text) ? ', although it contains one' : ''
  return {
    kind: 'unclear',
    result: 'left-out',
    reason: `'${short(text)}' is not an address${hint}`,
  }
}

function numberFault(value: number): string {
  if (!Number.isInteger(value) || value < 2 ** 24 || value >= 2 ** 32) return CHANGED
  const dotted = formatAddress(4, BigInt(value))
  return `${value} may stand for ${dotted}; write it with dots if that is meant`
}

function unclear(reason: string): ParsedAddressCell {
  return { kind: 'unclear', result: 'refused', reason }
}

/** Normalizes full-width characters and removes spaces around a slash. */
function tidy(text: string): string {
  return text
    .normalize('NFKC')
    .replace(/\s*\/\s*/g, '/')
    .trim()
}
