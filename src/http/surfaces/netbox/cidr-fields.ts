// Fields and filters for CIDRs and for addresses with a mask.

import { Type } from '@sinclair/typebox'
import {
  type Address,
  addressBits,
  type Cidr,
  explainInvalidAddress,
  type Family,
  formatCidr,
  lastAddress,
  type Network,
  parseAddress,
  parseCidr,
} from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'
import { WrongValue } from './errors.js'
import { type Field, readOnlyField } from './fields.js'
import { eachValue } from './lists/filter-values.js'
import { byPredicate, type Filter } from './lists/filters.js'

/** An address with a prefix length, such as 10.20.0.7/24. */
export type AddressWithMask = Address & { readonly prefixLength: number }

/** A required CIDR field. Parsing clears the host bits. */
export const cidrField: Field<Cidr> = {
  responseSchema: Type.String(),
  requestSchema: Type.String({ examples: ['10.20.0.0/24'] }),
  isRequired: true,
  read: value => {
    if (typeof value !== 'string') throw new WrongValue('Not a valid string.')
    return cidrOf(value)
  },
}

/** A required field for an address with a mask, which defaults to /32 or /128. */
export const addressWithMaskField: Field<AddressWithMask> = {
  responseSchema: Type.String(),
  requestSchema: Type.String({ examples: ['10.20.0.7/24'] }),
  isRequired: true,
  read: value => {
    if (typeof value !== 'string') throw new WrongValue('Not a valid string.')
    return parseAddressWithMask(value)
  },
}

/** The read-only ("derived") field for the address family. */
export const familyField = readOnlyField(
  Type.Object({ value: Type.Integer(), label: Type.String() }, { additionalProperties: false }),
)

/** The address family as it appears in responses. */
export function presentFamily(family: Family): { value: Family; label: string } {
  return { value: family, label: `IPv${family}` }
}

/** @throws WrongValue */
export function cidrOf(text: string): Cidr {
  const cidr = parseCidr(text.trim())
  if (isFailure(cidr))
    throw new WrongValue(`${text.slice(0, 100)} is not a valid network: ${cidr.reason.text}.`)
  return cidr
}

/** @throws WrongValue */
export function parseAddressWithMask(input: string): AddressWithMask {
  const text = input.trim()
  const [ip = '', length] = text.split('/')
  const address = parseAddress(ip)
  if (address === null)
    throw new WrongValue(
      `${text.slice(0, 100)} is not a valid address: ${explainInvalidAddress(ip)?.text ?? 'not one'}.`,
    )
  const prefixLength =
    length === undefined ? addressBits(address.family) : cidrOf(text).prefixLength
  return { ...address, prefixLength }
}

/** Parses an address as a /32 or /128, ignoring its mask. @throws WrongValue */
export function singleAddressOf(text: string): Cidr {
  const { family, value } = parseAddressWithMask(text)
  return { family, first: value, prefixLength: addressBits(family) }
}

export function isWithin(inner: Cidr, outer: Cidr): boolean {
  return (
    inner.family === outer.family &&
    inner.prefixLength >= outer.prefixLength &&
    outer.first <= inner.first &&
    lastAddress(inner) <= lastAddress(outer)
  )
}

/** A string that sorts by VRF, family and address, with larger networks first. */
export function cidrSortKey(vrfId: number, { family, first, prefixLength }: Cidr): string {
  const address = first.toString(16).padStart(32, '0')
  return `${String(vrfId).padStart(9, '0')} ${family} ${address} ${String(prefixLength).padStart(3, '0')}`
}

/** The reverse of `cidrSortKey`. @returns null for any other text */
export function parseCidrSortKey(text: string): Pick<Network, 'vrfId' | 'family' | 'first'> | null {
  const [, vrfId, family, address] = /^(\d+) ([46]) ([0-9a-f]{32}) /.exec(text) ?? []
  if (address === undefined) return null
  return { vrfId: Number(vrfId), family: Number(family) as Family, first: BigInt(`0x${address}`) }
}

/** Removes duplicates and sorts by address, larger networks first. */
export function inTreeOrder(cidrs: readonly Cidr[]): readonly Cidr[] {
  const bySortKey = new Map(cidrs.map(cidr => [cidrSortKey(0, cidr), cidr]))
  return [...bySortKey.keys()].sort().map(key => bySortKey.get(key) as Cidr)
}

/** Parses an address without a mask as a /32 or /128. @throws WrongValue */
export function cidrOrAddressOf(text: string): Cidr {
  return text.includes('/') ? cidrOf(text) : singleAddressOf(text)
}

/**
 * Compares parsed CIDRs, so notation does not matter. As in NetBox, a CIDR with host bits matches nothing, because
 * clients look a prefix up before they create it. Its negation would match everything, and is refused.
 */
export const prefixFilter: Filter<Network> = {
  ...byPredicate(
    wanted => {
      const cidr = cidrOf(wanted)
      if (hasHostBits(wanted)) return () => false
      return network => network.prefixLength === cidr.prefixLength && isWithin(network, cidr)
    },
    // The sort key ignores the VRF.
    network => cidrSortKey(0, network),
  ),
  parse: eachValue((text, _context, isNegated) => {
    const cidr = formatCidr(cidrOrAddressOf(text))
    if (!hasHostBits(text)) return cidr
    if (isNegated) throw new WrongValue(`It has host bits set; did you mean ${cidr}?`)
    return text.trim()
  }),
}

function hasHostBits(text: string): boolean {
  return parseAddressWithMask(text).value !== cidrOrAddressOf(text).first
}
