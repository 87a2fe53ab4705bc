// Finds the CIDRs of a list that overlap a CIDR or an address, as a file's subnets need not be networks here.
import { networkRange, parseCidr } from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'

type Place = { readonly text: string; readonly first: number; readonly last: number }

export class Ipv4Places {
  readonly #places: readonly Place[]

  constructor(readonly cidrs: readonly string[]) {
    this.#places = cidrs.flatMap(cidr => placeOf(cidr) ?? [])
  }

  overlapping(cidrOrAddress: string): string[] {
    const wanted = placeOf(cidrOrAddress)
    if (wanted === null) return []
    return this.#places
      .filter(({ first, last }) => first <= wanted.last && wanted.first <= last)
      .map(({ text }) => text)
  }
}

/** @returns null unless it is an IPv4 CIDR or address */
export function placeOf(text: string): Place | null {
  const cidr = parseCidr(text.includes('/') ? text : `${text}/32`)
  if (isFailure(cidr) || cidr.family !== 4) return null
  const { first, last } = networkRange(cidr)
  return { text, first: Number(first), last: Number(last) }
}
