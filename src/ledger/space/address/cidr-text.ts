// Parses and formats CIDRs. Host bits are tolerated; any other mistake is refused with a reason.
import { asReason, because, type Reason } from '../../../lib/index.js'
import { formatAddress, parseAddress } from './address-text.js'
import { explainInvalidAddress, quoted, shortened } from './explain-address.js'
import { addressBits } from './family.js'
import { type Cidr, hostBits } from './range.js'

/** `reason` is a clause that can be shown to a client, such as 'octet 300 is above 255'. */
export type CidrError = { readonly ok: false; readonly reason: Reason }

/**
 * Reads `address/length`; host bits are cleared.
 * The length is decimal without leading zeros, at most 32 or 128; there is no default.
 */
export function parseCidr(text: string): Cidr | CidrError {
  const slash = text.indexOf('/')
  const addressText = slash < 0 ? text : text.slice(0, slash)
  const address = parseAddress(addressText)
  if (address === null)
    return { ok: false, reason: explainInvalidAddress(addressText) ?? asReason('not an address') }
  if (slash < 0) return { ok: false, reason: because('prefix-missing') }
  const lengthText = text.slice(slash + 1)
  if (lengthText === '') return { ok: false, reason: because('prefix-empty') }
  if (!/^\d+$/.test(lengthText)) {
    return {
      ok: false,
      reason: asReason(`prefix length ${quoted(lengthText)} is not a decimal number`),
    }
  }
  if (lengthText.length > 1 && lengthText.startsWith('0')) {
    return { ok: false, reason: asReason(`prefix length ${quoted(lengthText)} has a leading zero`) }
  }
  const { family, value } = address
  const prefixLength = Number(lengthText)
  if (prefixLength > addressBits(family)) {
    return {
      ok: false,
      reason: because('prefix-above', { length: shortened(lengthText), max: addressBits(family) }),
    }
  }
  return { family, first: clearHostBits(value, hostBits(family, prefixLength)), prefixLength }
}

/** Canonical text, `10.0.0.0/8`. */
export function formatCidr(network: Cidr): string {
  return `${formatAddress(network.family, network.first)}/${network.prefixLength}`
}

function clearHostBits(value: bigint, bits: number): bigint {
  return (value >> BigInt(bits)) << BigInt(bits)
}
