// The parameters of an SVCB or HTTPS record (RFC 9460): alpn=h2,h3 port=8443.

import { formatAddress, parseAddress } from '../../../space/address/address-text.js'
import { base64, type Part, text, uint16 } from './parts.js'
import {
  type Bytes,
  bytesOfNumber,
  bytesOfWord,
  hexOf,
  numberOfBytes,
  withLengths,
  withoutLengths,
} from './words.js'

/** By their numbers. Others are written as `key7`, which every server reads. */
const KEYS = ['mandatory', 'alpn', 'no-default-alpn', 'port', 'ipv4hint', 'ech', 'ipv6hint']
const [MANDATORY, ALPN, NO_DEFAULT_ALPN, DOH_PATH] = [0, 1, 2, 7]

const nameOfKey = (key: number): string => KEYS[key] ?? `key${key}`

function keyOf(word: string): Bytes | null {
  const key = word === 'dohpath' ? DOH_PATH : KEYS.indexOf(word)
  return uint16.read([key < 0 ? (/^key(\d+)$/.exec(word)?.[1] ?? '') : String(key)])
}

const itemsOf = ([word = '']: readonly string[]): string[] => (bytesOfWord(word) ?? '').split(',')

function listOf(
  byteCount: number,
  read: (item: string) => Bytes | null,
  show: (item: Bytes) => string,
): Part {
  return {
    read(words) {
      const items = itemsOf(words).map(read)
      return items.includes(null) ? null : items.join('')
    },
    show: bytes =>
      bytes.length % byteCount === 0
        ? piecesOf(bytes, byteCount).map(show).join(',') || null
        : null,
  }
}

function piecesOf(bytes: Bytes, byteCount: number): Bytes[] {
  return bytes.match(new RegExp(`.{${byteCount}}`, 'gs')) ?? []
}

function hints(family: 4 | 6, byteCount: number): Part {
  const read = (item: string) => {
    const address = parseAddress(item)
    return address?.family === family ? bytesOfNumber(address.value, byteCount) : null
  }
  return listOf(byteCount, read, item => formatAddress(family, BigInt(`0x${hexOf(item)}`)))
}

const unquoted = (part: Part): Part => ({
  ...part,
  read: words => part.read([itemsOf(words).join()]),
})
const keys = listOf(2, keyOf, item => nameOfKey(numberOfBytes(item)))

/** By the number of their key. */
const values: readonly Part[] = [
  {
    ...keys,
    read: words =>
      piecesOf(keys.read(words) ?? '', 2)
        .sort()
        .join(''),
  },
  {
    read: words => withLengths(itemsOf(words)),
    show(bytes) {
      const ids = withoutLengths(bytes) ?? []
      return ids.every(id => /^[\w./-]+$/.test(id)) ? ids.join(',') || null : null
    },
  },
  { ...text, show: bytes => (bytes === '' ? '' : null) },
  unquoted(uint16),
  hints(4, 4),
  unquoted(base64),
  hints(6, 16),
  // The search stops at the next opening brace, because a long run of them would otherwise take quadratic time.
  { ...text, show: bytes => (/^\/.*\{[^{}]*\bdns\b/s.test(bytes) ? text.show(bytes) : null) },
]

export const serviceParameters: Part = {
  read(words) {
    const all = words.map(word => {
      const [, name = word, given = '""'] = /^([^=]*)=(.+)$/s.exec(word) ?? []
      const key = keyOf(name)
      const value = key === null ? null : (values[numberOfBytes(key)] ?? text).read([given])
      return value === null ? null : `${key}${bytesOfNumber(value.length, 2)}${value}`
    })
    return all.includes(null) ? null : all.sort().join('')
  },
  show(bytes) {
    const found = valuesOf(bytes)
    if (found === null) return null
    const words = [...found].map(([key, value]) => {
      const shown = (values[key] ?? text).show(value)
      return shown === null ? null : `${nameOfKey(key)}${shown && `=${shown}`}`
    })
    return words.includes(null) || lacksKey(found) ? null : words.join(' ')
  },
}

export function dohPathOf(parameters: Bytes): Bytes | undefined {
  return valuesOf(parameters)?.get(DOH_PATH)
}

/** By the number of their key; null unless they are whole and in order. */
function valuesOf(bytes: Bytes): Map<number, Bytes> | null {
  const found = new Map<number, Bytes>()
  for (let at = 0, last = -1; at < bytes.length;) {
    const key = numberOfBytes(bytes.slice(at, at + 2))
    const end = at + 4 + numberOfBytes(bytes.slice(at + 2, at + 4))
    if (!(key > last && end <= bytes.length)) return null
    found.set(key, bytes.slice(at + 4, end))
    ;[at, last] = [end, key]
  }
  return found
}

function lacksKey(found: ReadonlyMap<number, Bytes>): boolean {
  const needed = piecesOf(found.get(MANDATORY) ?? '', 2).map(numberOfBytes)
  return (
    needed.some((key, at) => !found.has(key) || key <= (needed[at - 1] ?? MANDATORY)) ||
    (found.has(NO_DEFAULT_ALPN) && !found.has(ALPN))
  )
}
