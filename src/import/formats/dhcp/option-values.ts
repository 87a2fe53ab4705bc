// Turns the words of an option's value into its bytes, and back where a scope has a field for it. Bytes are in hex.
import { isIPv4 } from 'node:net'
import { nameBytesOf, routeBytesOf } from '../../../ledger/index.js'
import { cidrOf } from '../../cidr-cell.js'
import { type Clause, clause } from '../../clauses/clause.js'
import type { OptionType } from './option-table.js'

/** The bytes, or why there are none. */
export type Encoded = string | Clause
/** What servers write in different ways. */
export type Spelling = {
  /** A name may stand for several. */
  addresses(word: string): readonly string[] | Clause
  bytes(word: string, part: 'text' | 'bytes'): Encoded
}
type Route = { readonly cidr: string; readonly via: string }

export const UNREADABLE = clause('row-loss-value')
const NAME = /^(?=.{1,254}$)[\w-]{1,63}(?:\.[\w-]{1,63})*\.?$/
const POINTER = 0xc0

export const hexOf = (value: string | readonly number[]): string =>
  Buffer.from(value as string).toString('hex')
export const textOf = (hex: string): string => Buffer.from(hex, 'hex').toString()
export const hexOfAddress = (ip: string): string => hexOf(ip.split('.').map(Number))

/** Addresses are written out, texts have no quotes, and bytes are in hex. */
export const plainSpelling: Spelling = {
  addresses: word => (isIPv4(word) ? [word] : UNREADABLE),
  bytes: (word, part) => (part === 'text' ? hexOf(word) : readHex(word)),
}

/** `0a0b`, `0xa0b`, `a:b` or `0a 0b`. */
export function readHex(text: string): Encoded {
  const groups = text.trim().replace(/^0x/i, '').split(/[: ]+/)
  if (!groups.every(group => /^[\da-f]*$/i.test(group))) return UNREADABLE
  return groups.map(group => (group.length % 2 ? `0${group}` : group).toLowerCase()).join('')
}

export function encodeOption(
  type: OptionType,
  words: readonly string[],
  spelling: Spelling,
): Encoded {
  if (type === 'routes') return encodeRoutes(words)
  const parts = type.replace(/[*+]$/, '').split(' ')
  const [repeatsAll, repeatsLast] = [type.endsWith('*'), type.endsWith('+')]
  const surplus = repeatsAll ? words.length % parts.length : words.length - parts.length
  if (words.length < parts.length || (surplus > 0 && !repeatsLast)) return UNREADABLE
  const pieces = words.map((word, at) =>
    encodePart(parts[repeatsAll ? at % parts.length : at] ?? parts.at(-1), word, spelling),
  )
  return pieces.find(piece => typeof piece !== 'string') ?? pieces.join('')
}

function encodePart(part: string | undefined, word: string, spelling: Spelling): Encoded {
  if (part === 'text' || part === 'bytes') return spelling.bytes(word, part)
  if (part === 'ip') {
    const found = spelling.addresses(word)
    return 'text' in found ? found : found.map(hexOfAddress).join('')
  }
  if (part === 'name') {
    const name = word.replaceAll('"', '')
    return NAME.test(name) ? hexOf(nameBytesOf(name.replace(/\.$/, ''))) : UNREADABLE
  }
  if (part === 'flag')
    return /^(?:true|on|1)$/i.test(word)
      ? '01'
      : /^(?:false|off|0)$/i.test(word)
        ? '00'
        : UNREADABLE
  const bits = Number(/^[ui](8|16|32)$/.exec(part ?? '')?.[1])
  const value = /^(?:-?\d+|0x[\da-f]+)$/i.test(word) ? Number(word) : Number.NaN
  if (!(value >= -(2 ** (bits - 1)) && value < 2 ** bits)) return UNREADABLE
  return (value < 0 ? value + 2 ** bits : value).toString(16).padStart(bits / 4, '0')
}

/** From pairs of a CIDR and a router, or from the bytes of RFC 3442. */
function encodeRoutes(values: readonly string[]): Encoded {
  if (!values.join().includes('/'))
    return values.length === 1 ? readHex(values.join()) : encodeOption('u8*', values, plainSpelling)
  const words = values.flatMap(value => value.split(/[\s-]+/))
  const routes: Route[] = []
  for (let at = 0; at < words.length; at += 2) {
    const [cidr, via = ''] = [cidrOf(words[at] ?? ''), words[at + 1]]
    if (!cidr?.includes('.') || !isIPv4(via)) return UNREADABLE
    routes.push({ cidr, via })
  }
  return hexOf(routeBytesOf(routes, null))
}

/** Like the two below, it gives nothing if the bytes are not of that form. */
export function addressesIn(hex: string): string[] {
  const groups = hex.length % 8 === 0 ? (hex.match(/.{8}/g) ?? []) : []
  return groups.map(group => Buffer.from(group, 'hex').join('.'))
}

export function routesIn(hex: string): Route[] {
  const bytes = Buffer.from(hex, 'hex')
  const routes: Route[] = []
  for (let at = 0; at < bytes.length; at += 4) {
    const length = bytes[at] as number
    const octets = bytes.subarray(at + 1, at + 1 + Math.ceil(length / 8))
    at += 1 + octets.length
    const cidr = `${[...octets, 0, 0, 0, 0].slice(0, 4).join('.')}/${length}`
    if (cidrOf(cidr) !== cidr || at + 4 > bytes.length) return []
    routes.push({ cidr, via: bytes.subarray(at, at + 4).join('.') })
  }
  return routes
}

/** A name may end in a pointer into an earlier one (RFC 3397). */
export function namesIn(hex: string): string[] {
  const bytes = Buffer.from(hex, 'hex')
  const names: string[] = []
  const tails = new Map<number, string>()
  for (let at = 0; at < bytes.length; ) {
    const starts: number[] = []
    for (; bytes[at] && Number(bytes[at]) < POINTER; at += 1 + Number(bytes[at])) starts.push(at)
    const isPointer = bytes[at++] !== 0
    const target = isPointer ? (Number(bytes[at - 1]) - POINTER) * 256 + Number(bytes[at++]) : null
    let name = target === null ? '' : tails.get(target)
    if (name === undefined) return []
    for (const start of starts.reverse()) {
      name = `${bytes.toString('latin1', start + 1, start + 1 + Number(bytes[start]))}.${name}`
      tails.set(start, name)
    }
    names.push(name.slice(0, -1))
  }
  return names
}
