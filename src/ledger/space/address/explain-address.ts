// Explains why a string is not a valid address. It runs only after parsing fails, which keeps the parsers fast.
import {
  type addressFaults,
  type Placeholders,
  type Reason,
  reasonWith,
} from '../../../lib/index.js'
import { parseAddress } from './address-text.js'
import { parseIpv4 } from './ipv4-text.js'

/** Client input that is quoted in an error is cut to this length. */
const QUOTED_CHARACTERS_MAX = 45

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
export function explainInvalidAddress(text: string): Reason | null {
  const fault = addressFaultOf(text)
  return fault && reasonWith(fault.code, fault.fields)
}

/** The same without its text. */
export function addressFaultOf(text: string): AddressFault | null {
  if (parseAddress(text) !== null) return null
  if (text === '') return { code: 'address-empty', fields: {} }
  if (/\s/.test(text)) return { code: 'address-space', fields: {} }
  return text.includes(':') ? ipv6Fault(text) : ipv4Fault(text)
}

/** Quotes the text, truncating it if it is long. */
export function quoted(text: string): string {
  return `'${shortened(text)}'`
}

export function shortened(text: string): string {
  return text.length > QUOTED_CHARACTERS_MAX ? `${text.slice(0, QUOTED_CHARACTERS_MAX)}…` : text
}

function embeddedFault({ code, fields }: AddressFault): AddressFault {
  return code === 'not-octet'
    ? { code: 'not-embedded-octet', fields }
    : { code: 'bad-ipv4', fields: { why: reasonWith(code, fields).text } }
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
    if (parseIpv4(group) < 0) return embeddedFault(ipv4Fault(group))
  }
  const count = groups.length + (groups.at(-1)?.includes('.') ? 1 : 0)
  return doubleColons === 1 && count >= 8
    ? { code: 'empty-gap', fields: {} }
    : { code: 'group-count', fields: { n: String(count) } }
}
