// Reads the values of options as other servers write them. Bytes are in hex.
import { isIPv4 } from 'node:net'
import { routeBytesOf } from '../../../ledger/index.js'
import { encodeWords, hexOf, type OptionSpelling, type OptionType } from '../../../lib/index.js'
import { cidrOf } from '../../cells/cidr-cell.js'
import { type Clause, clause } from '../../clauses/clause.js'

export { addressesIn, hexOf, hexOfAddress, namesIn, textOf } from '../../../lib/index.js'

/** The bytes, or why there are none. */
export type Encoded = string | Clause
export type Spelling = OptionSpelling<Clause>
type Route = { readonly cidr: string; readonly via: string }

export const UNREADABLE = clause('row-loss-value')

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
  return encodeWords(type, words, spelling) ?? UNREADABLE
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

/** Gives nothing if the bytes are not of that form. */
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
