// Explains why a string is not a valid address. It runs only after parsing fails, which keeps the parsers fast.
import { fillTemplate, type Placeholders } from '../../../lib/index.js'
import { parseAddress } from './address-text.js'
import { parseIpv4 } from './ipv4-text.js'

/** Client input that is quoted in an error is cut to this length. */
const QUOTED_CHARACTERS_MAX = 45

/** Refusals are stored with these sentences. */
export const addressFaults = {
  empty: 'the address is empty',
  space: 'there is a space in the address',
  'not-address': '{text} is not an address',
  'not-octet': '{text} is not a decimal octet',
  'octet-count': 'an IPv4 address has four octets, not {n}',
  'octet-missing': 'an octet is missing',
  'leading-zero': 'octet {octet} has a leading zero',
  'octet-above': 'octet {octet} is above 255',
  'zone-id': 'a zone id (%) is not part of an address',
  'three-colons': "':::' is not allowed, only '::'",
  'second-gap': "'::' may stand only once",
  'outer-colon': "a single ':' may not begin or end the address",
  'long-group': 'group {text} has more than four digits',
  'not-group': '{text} is not a hexadecimal group',
  'early-ipv4': 'an embedded IPv4 address may stand only at the end',
  'bad-ipv4': 'in the embedded IPv4 address {why}',
  'empty-gap': "'::' leaves no group to stand for",
  'group-count': 'an IPv6 address has eight groups, not {n}',
} as const

type Code = keyof typeof addressFaults
type AddressFault = {
  [One in Code]: {
    readonly code: One
    readonly fields: { readonly [Name in Placeholders<(typeof addressFaults)[One]>]: string }
  }
}[Code]

/**
 * Why `parseAddress` refuses the text, as a clause for a client: 'octet 300 is above 255'. null if the text is valid.
 */
export function explainInvalidAddress(text: string): string | null {
  const fault = addressFaultOf(text)
  return fault && wordsOf(fault)
}

/** The same as a code of `addressFaults`, with its fields. */
export function addressFaultOf(text: string): AddressFault | null {
  if (parseAddress(text) !== null) return null
  if (text === '') return { code: 'empty', fields: {} }
  if (/\s/.test(text)) return { code: 'space', fields: {} }
  return text.includes(':') ? ipv6Fault(text) : ipv4Fault(text)
}

/** Quotes the text, truncating it if it is long. */
export function quoted(text: string): string {
  const isTooLong = text.length > QUOTED_CHARACTERS_MAX
  return `'${isTooLong ? `${text.slice(0, QUOTED_CHARACTERS_MAX)}…` : text}'`
}

function wordsOf({ code, fields }: AddressFault): string {
  return fillTemplate(addressFaults[code], fields)
}

function ipv4Fault(text: string): AddressFault {
  const octets = text.split('.')
  const nonNumeric = octets.find(octet => !/^\d*$/.test(octet))
  if (nonNumeric !== undefined)
    return {
      code: octets.length === 1 ? 'not-address' : 'not-octet',
      fields: { text: quoted(nonNumeric) },
    }
  if (octets.length !== 4) return { code: 'octet-count', fields: { n: String(octets.length) } }
  const badOctet = octets.find(octet => parseIpv4(`0.0.0.${octet}`) < 0) ?? ''
  if (badOctet === '') return { code: 'octet-missing', fields: {} }
  return badOctet.startsWith('0')
    ? { code: 'leading-zero', fields: { octet: badOctet.slice(0, QUOTED_CHARACTERS_MAX) } }
    : { code: 'octet-above', fields: { octet: badOctet } }
}

function ipv6Fault(text: string): AddressFault {
  if (text.includes('%')) return { code: 'zone-id', fields: {} }
  if (text.includes(':::')) return { code: 'three-colons', fields: {} }
  const doubleColons = text.split('::').length - 1
  if (doubleColons > 1) return { code: 'second-gap', fields: {} }
  if (/^:[^:]|[^:]:$/.test(text)) return { code: 'outer-colon', fields: {} }
  const groups = text.split(':').filter(group => group !== '')
  for (const [i, group] of groups.entries()) {
    if (/^[0-9a-f]{1,4}$/i.test(group)) continue
    if (!group.includes('.')) {
      const code = /^[0-9a-f]+$/i.test(group) ? 'long-group' : 'not-group'
      return { code, fields: { text: quoted(group) } }
    }
    if (i < groups.length - 1 || text.endsWith(':')) return { code: 'early-ipv4', fields: {} }
    if (parseIpv4(group) < 0)
      return { code: 'bad-ipv4', fields: { why: wordsOf(ipv4Fault(group)) } }
  }
  const count = groups.length + (groups.at(-1)?.includes('.') ? 1 : 0)
  return doubleColons === 1 && count >= 8
    ? { code: 'empty-gap', fields: {} }
    : { code: 'group-count', fields: { n: String(count) } }
}
