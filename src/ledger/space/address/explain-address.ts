// Explains why a string is not a valid address. It runs only after parsing fails, which keeps the parsers fast.
import { parseAddress } from './address-text.js'
import { parseIpv4 } from './ipv4-text.js'

/** Client input that is quoted in an error is cut to this length. */
const QUOTED_CHARACTERS_MAX = 45

/**
 * Why `parseAddress` refuses the text, as a clause for a client: 'octet 300 is above 255'. null if the text is valid.
 */
export function explainInvalidAddress(text: string): string | null {
  if (parseAddress(text) !== null) return null
  if (text === '') return 'the address is empty'
  if (/\s/.test(text)) return 'there is a space in the address'
  return text.includes(':') ? explainIpv6(text) : explainIpv4(text)
}

/** Quotes the text, truncating it if it is long. */
export function quoted(text: string): string {
  const isTooLong = text.length > QUOTED_CHARACTERS_MAX
  return `'${isTooLong ? `${text.slice(0, QUOTED_CHARACTERS_MAX)}…` : text}'`
}

function explainIpv4(text: string): string {
  const octets = text.split('.')
  const nonNumeric = octets.find(octet => !/^\d*$/.test(octet))
  if (nonNumeric !== undefined && octets.length === 1) return `${quoted(text)} is not an address`
  if (nonNumeric !== undefined) return `${quoted(nonNumeric)} is not a decimal octet`
  if (octets.length !== 4) return `an IPv4 address has four octets, not ${octets.length}`
  const badOctet = octets.find(octet => parseIpv4(`0.0.0.${octet}`) < 0) ?? ''
  if (badOctet === '') return 'an octet is missing'
  return badOctet.startsWith('0')
    ? `octet ${badOctet.slice(0, QUOTED_CHARACTERS_MAX)} has a leading zero`
    : `octet ${badOctet} is above 255`
}

function explainIpv6(text: string): string {
  if (text.includes('%')) return 'a zone id (%) is not part of an address'
  if (text.includes(':::')) return "':::' is not allowed, only '::'"
  const doubleColons = text.split('::').length - 1
  if (doubleColons > 1) return "'::' may stand only once"
  if (/^:[^:]|[^:]:$/.test(text)) return "a single ':' may not begin or end the address"
  const groups = text.split(':').filter(group => group !== '')
  for (const [i, group] of groups.entries()) {
    if (/^[0-9a-f]{1,4}$/i.test(group)) continue
    if (!group.includes('.')) {
      return /^[0-9a-f]+$/i.test(group)
        ? `group ${quoted(group)} has more than four digits`
        : `${quoted(group)} is not a hexadecimal group`
    }
    if (i < groups.length - 1 || text.endsWith(':'))
      return 'an embedded IPv4 address may stand only at the end'
    if (parseIpv4(group) < 0) return `in the embedded IPv4 address ${explainIpv4(group)}`
  }
  const count = groups.length + (groups.at(-1)?.includes('.') ? 1 : 0)
  return doubleColons === 1 && count >= 8
    ? "'::' leaves no group to stand for"
    : `an IPv6 address has eight groups, not ${count}`
}
