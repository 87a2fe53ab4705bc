// Parses an address cell: a single address, an address with a mask, a range, a list, or text that only resembles one.

import {
  addressBits,
  addressFaultOf,
  formatAddress,
  formatCidr,
  parseAddress,
  parseCidr,
} from '../../ledger/index.js'
import { addressFaults, fillTemplate, isFailure } from '../../lib/index.js'
import { type Clause, clause, type Sentence, uncoded } from '../clauses/clause.js'
import { type Cell, textOf } from '../tables/sheet.js'
import { excerptOf } from './field-limits.js'
import { statusOf } from './status-words.js'
import { isTotal } from './words.js'

export type ParsedAddressCell =
  | {
      readonly kind: 'address'
      readonly ip: string
      readonly prefixLength: number | null
      readonly note?: Sentence
    }
  | { readonly kind: 'network'; readonly cidr: string; readonly note?: Sentence }
  | {
      readonly kind: 'range'
      readonly first: string
      readonly last: string
      readonly prefixLength: number | null
    }
  | UnusableCell
/** A cell that cannot be imported. `left-out`: not meant as an address, so skipped. `refused`: reported as an error. */
export type UnusableCell = {
  readonly kind: 'unclear'
  readonly result: 'left-out' | 'refused'
  readonly reason: Sentence
}

const ADDRESSES_PER_CELL_MAX = 256
const MANGLED_REASON = [clause('row-cell-changed'), clause('row-format-as-text')]
const FORMULA_REASON = [
  uncoded('the cell has a formula without a result'),
  uncoded('put the address itself there'),
]
/** `10.0.0.10-20`, `10.0.0.10 – 10.0.0.20`, `10.0.0.10 bis .20` */
const RANGE =
  /^([0-9a-f.:]{1,45})(\/\d{1,3})?\s*(?:-|–|—|\.\.\.?|…|\s(?:bis|to|até|à|a)\s)\s*([0-9a-f.:]{1,45})(\/\d{1,3})?$/i
/** Addresses mangled by a spreadsheet: `20. Oct`, `1,01E+11`, `2026-10-20`. */
const MANGLED = /^\d{1,2}\. ?\p{L}{3,}|^\d[.,]\d+E\+\d+$|^\d{4}-\d\d-\d\d$/u
const HAS_ADDRESS = /\d\.\d{1,3}\.\d{1,3}\.\d/
/** `10.0.5`, `10..0.0.5`, `10.0.O.5`, `10 0 0 5`, `2001:db8::g` */
const NEARLY_ADDRESS =
  /^\W?\d[\d .,:;_-]*$|^\w{1,3}[.,] ?\d{1,3}[.,]|\d(?:[.,]\w{1,3}){2}[.,][\w?]|^[0-9a-f]{4}:[0-9a-f]{0,4}:/i
const PLAIN_IPV4 = /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.(?!$)|$)){4}$/
/** The numeric keypad of a German keyboard has a comma in place of the dot. */
const WITH_COMMAS = /^\d{1,3}(?:[.,]\d{1,3}){3}(?:\/\d{1,2})?$/
/** `10.0.0.0 255.255.255.0`, `10.0.0.0 mask 255.255.255.0`, `10.0.0.0 (/24)` */
const TRAILING_MASK =
  /(?<=\d),? \(?(?:\p{L}{1,12}:? )?(255(?:\.\d{1,3}){3})\)?|(?<=\d) ?\(\/(\d{1,3})\)/gu
/** `10.0.0.5/.6/.7`, `10.0.0.5, .6` */
const SHORT_LIST = /\b(\d{1,3}\.\d{1,3}\.\d{1,3})\.\d{1,3}(?:[/,] ?\.\d{1,3})+/g
/** Punctuation, or "and" in several languages. A slash separates two addresses unless a mask follows it. */
const LIST_SEPARATOR = / (?:und|and|et|y|e) |[ ,;&+|、]|\/(?!255\.)(?=\d{1,3}\.\d|[0-9a-f]{4}:)/i

/** An empty cell gives an empty list. */
export function readAddresses(cell: Cell | undefined): ParsedAddressCell[] {
  if (typeof cell === 'string' && PLAIN_IPV4.test(cell))
    return [{ kind: 'address', ip: cell, prefixLength: null }]
  const text = tidy(textOf(cell))
  if (text === '') return []
  if (isTotal(text))
    return [{ kind: 'unclear', result: 'left-out', reason: [clause('row-totals')] }]
  if (text.startsWith('=')) return [refusedCell(...FORMULA_REASON)]
  if (typeof cell === 'number' || /^\d{4,12}$/.test(text))
    return [refusedCell(...numericCellReason(Number(text)))]
  if (cell instanceof Date || MANGLED.test(text)) return [refusedCell(...MANGLED_REASON)]
  if (text.includes(',') && WITH_COMMAS.test(text)) return [readWithCommas(text)]
  const whole = readOne(text)
  if (whole.kind !== 'unclear') return [whole]
  const parts = text
    .replace(SHORT_LIST, (list, start) => list.replace(/[/,] ?/g, `,${start}`))
    .replace(/[[\]'"]/g, ' ')
    .replace(/ ?[-–—] ?| (?:bis|to) /g, '-')
    .split(LIST_SEPARATOR)
    .filter(part => part !== '')
  if (parts.length === 0 || parts.length > ADDRESSES_PER_CELL_MAX) return [whole]
  const parsedParts = parts.map(readOne)
  return parsedParts.some(one => one.kind === 'unclear') ? [whole] : parsedParts
}

function readWithCommas(text: string): ParsedAddressCell {
  const dotted = text.replaceAll(',', '.')
  const parsed = readOne(dotted)
  if (parsed.kind !== 'address' && parsed.kind !== 'network') return parsed
  return { ...parsed, note: [clause('row-read-as', { text, value: dotted })] }
}

function readOne(text: string): ParsedAddressCell {
  const range = RANGE.exec(text)
  // The start of a range must contain a dot or a colon, so `10-20` is not one.
  if (range !== null && !/^[0-9a-f]+$/i.test(range[1] ?? '')) return readRange(range, text)
  const wildcard = /^(\d{1,3}\.\d{1,3}\.\d{1,3})\.(?:x{1,3}|\*)(?:\/24)?$/i.exec(text)
  if (wildcard !== null) return readWildcard(wildcard[1] ?? '', text)
  const [addressText = '', mask, ...more] = text.split('/')
  const ip = readAddress(addressText)
  if (ip === null || more.length > 0) return notAnAddress(text)
  if (mask === undefined) return { kind: 'address', ip, prefixLength: null }
  const prefixLength = readMask(mask, ip)
  if (prefixLength === null)
    return refusedCell(uncoded(`'/${excerptOf(mask)}' is not a prefix length`))
  return asNetwork(ip, prefixLength) ?? { kind: 'address', ip, prefixLength }
}

/** Treats the address as a network if its host bits are zero and the prefix has room for hosts; otherwise null. */
export function asNetwork(ip: string, prefixLength: number): ParsedAddressCell | null {
  const cidr = parseCidr(`${ip}/${prefixLength}`)
  if (isFailure(cidr) || prefixLength > addressBits(cidr.family) - 2) return null
  return formatAddress(cidr.family, cidr.first) === ip
    ? { kind: 'network', cidr: formatCidr(cidr) }
    : null
}

/** @returns the address in canonical form, or null if invalid */
export function readAddress(text: string): string | null {
  // Strip enclosing brackets and an IPv6 zone id (`%eth0`).
  const bare = text.replace(/^[[(](.*)[\])]$/, '$1').replace(/%.*$/, '')
  // Fully padded octets, as in 010.000.000.005, are decimal and not octal.
  const decimal = /^\d{3}(\.\d{3}){3}$/.test(bare)
    ? bare
        .split('.')
        .map(part => String(Number(part)))
        .join('.')
    : bare
  const address = parseAddress(decimal)
  if (address === null) return null
  // An IPv4-mapped IPv6 address (::ffff:10.0.0.5) is returned as IPv4.
  const isMapped = address.family === 6 && address.value >> 32n === 0xffffn
  return isMapped
    ? formatAddress(4, address.value & 0xffffffffn)
    : formatAddress(address.family, address.value)
}

/** Parses `24`, `/24` or `255.255.255.0`. @returns null if invalid for the address's family */
export function readMask(text: string, ip: string): number | null {
  const bits = addressBits(ip.includes(':') ? 6 : 4)
  // `255.255.255.0 (/24)` and `/24 (255.255.255.0)` say the same thing twice.
  const bare = /^\/? ?([\d.]+)(?: ?[(/=][\d./ ]+\)?)?$/.exec(text.trim())?.[1] ?? ''
  if (/^\d{1,3}(?:\.0)?$/.test(bare)) return Number(bare) <= bits ? Number(bare) : null
  const mask = bits === 32 ? parseAddress(bare) : null
  if (mask === null || mask.family !== 4) return null
  const ones = mask.value.toString(2).padStart(32, '0')
  return /^1*0*$/.test(ones) ? ones.replaceAll('0', '').length : null
}

function readRange(match: RegExpExecArray, text: string): ParsedAddressCell {
  const first = readAddress(match[1] ?? '')
  if (first === null) return notAnAddress(text)
  const last = rangeEndOf(first, match[3] ?? '')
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
    return refusedCell(
      uncoded(`${excerptOf(first)} and ${excerptOf(last)} are not in the same address family`),
    )
  if (to.value < from.value) return refusedCell(clause('row-backwards', { last, first }))
  if (to.value === from.value) return { kind: 'address', ip: first, prefixLength }
  return { kind: 'range', first, last, prefixLength }
}

/** The end of a range may be abbreviated to its last octets: `20`, `.20`, `1.20`. */
function rangeEndOf(first: string, text: string): string | null {
  const whole = readAddress(text)
  if (whole !== null) return whole
  const octets = text.replace(/^\./, '').split('.')
  if (!first.includes('.') || octets.length > 3) return null
  return readAddress([...first.split('.').slice(0, 4 - octets.length), ...octets].join('.'))
}

/** `10.0.0.x` and `10.0.0.*` mean the whole /24. */
function readWildcard(octets: string, text: string): ParsedAddressCell {
  const ip = readAddress(`${octets}.0`)
  if (ip === null) return notAnAddress(text)
  return {
    kind: 'network',
    cidr: `${ip}/24`,
    note: [clause('row-read-as-network', { text, cidr: `${ip}/24` })],
  }
}

/** Refuses what was probably meant as an address; other text, such as a heading, is left out. */
function notAnAddress(text: string): ParsedAddressCell {
  const bare = text.split('/')[0] ?? ''
  if (/^\d+(\.\d+){3}$/.test(bare) || /^[0-9a-f]*:[0-9a-f:]*$/i.test(bare))
    return refusedCell(faultOf(bare) ?? clause('row-not-address', { text: excerptOf(text) }))
  const hasAddress = HAS_ADDRESS.test(text)
  const reason = [
    clause(hasAddress ? 'row-contains-address' : 'row-not-address', { text: excerptOf(text) }),
  ]
  // "DHCP (10.0.0.100+)" says that the host has no fixed address.
  const isRemark = text.startsWith('#') || statusOf(text.split(/[ (:]/, 1)[0] ?? '') === 'dhcp'
  const isMistyped = !isRemark && (hasAddress || NEARLY_ADDRESS.test(text))
  return { kind: 'unclear', result: isMistyped ? 'refused' : 'left-out', reason }
}

function faultOf(address: string): Clause | null {
  const fault = addressFaultOf(address)
  if (fault === null) return null
  if (fault.code === 'octet-above') return clause('row-octet-above', fault.fields)
  const why = fillTemplate(addressFaults[fault.code], fault.fields)
  return uncoded(fault.code === 'leading-zero' ? `${why}, which some programs read as octal` : why)
}

/** A number from 2^24 (1.0.0.0) up to 2^32 may be an IPv4 address written as an integer. */
function numericCellReason(value: number): Sentence {
  if (!Number.isInteger(value) || value < 2 ** 24 || value >= 2 ** 32) return MANGLED_REASON
  const dotted = formatAddress(4, BigInt(value))
  return [
    uncoded(`${value} may stand for ${dotted}`),
    uncoded('write it with dots if that is meant'),
  ]
}

export function refusedCell(...reason: Sentence): UnusableCell {
  return { kind: 'unclear', result: 'refused', reason }
}

/** Normalizes full-width characters and spaces, and joins an address to its mask with a slash. */
function tidy(text: string): string {
  return text
    .normalize('NFKC')
    .replaceAll('。', '.')
    .replace(/\p{Cf}/gu, '')
    .replace(/\s+/g, ' ')
    .replace(/ ?\/ ?/g, '/')
    .replace(TRAILING_MASK, '/$1$2')
    .trim()
}
