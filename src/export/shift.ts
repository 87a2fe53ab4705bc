// Moves addresses from source networks to the same places in their targets, also where they stand in a text.
import {
  type Address,
  addressBits,
  type Cidr,
  formatAddress,
  networkRange,
  parseAddress,
} from '../ledger/index.js'

/** Both have the same family and prefix length. */
export type ShiftPair = { readonly from: Cidr; readonly to: Cidr }

/** Whole addresses only: 10.3.0.1 also occurs in 110.3.0.1, and in an SNMP object id. */
const IPV4 =
  /(?<![\p{L}\d]|\d\.)(\d{1,3}(?:\.\d{1,3}){3})(?!\d|\.\d)(?:\/(\d{1,2})(?![\d.])|-(\d{1,3})(?![\w-]|\.\d))?/gu
const IPV6 =
  /(?<![\p{L}\d])((?:[\da-f]{1,4}:){1,7}(?::?[\da-f]{1,4}(?::[\da-f]{1,4}){0,6}|:))(?![\p{L}\d]|\.\d)(?:\/(\d{1,3})(?!\d))?/giu

export class Shift {
  constructor(readonly pairs: readonly ShiftPair[]) {}

  /** @returns null if the address, or a CIDR of that length, is not inside a source */
  address({ family, value }: Address, prefixLength = addressBits(family)): Address | null {
    const pair = this.pairs.find(
      ({ from }) =>
        from.family === family &&
        from.prefixLength <= prefixLength &&
        from.first <= value &&
        value <= networkRange(from).last,
    )
    return pair === undefined ? null : { family, value: value - pair.from.first + pair.to.first }
  }

  /** @param onOutside is told of each IPv4 address or CIDR that stays */
  text(text: string, onOutside: (text: string) => void = () => {}): string {
    return text
      .replace(IPV6, (whole, ip, length) => this.#word(ip, length) ?? whole)
      .replace(IPV4, (whole: string, ip: string, length?: string, lastOctet?: string) => {
        const shifted = this.#word(ip, length)
        if (shifted === null) onOutside(whole)
        if (shifted === null || lastOctet === undefined) return shifted ?? whole
        // As in 10.3.0.20-49.
        const last = this.#word(ip.replace(/\d+$/, lastOctet))?.split('.').at(-1)
        return `${shifted}-${last ?? lastOctet}`
      })
  }

  #word(ip: string, length?: string): string | null {
    const address = parseAddress(ip)
    if (address === null) return null
    // Only an aligned address and its length are a CIDR: 10.3.0.1/8 is a host with its mask.
    const hostBits = BigInt(Math.max(0, addressBits(address.family) - Number(length ?? 0)))
    const isCidr = length !== undefined && address.value % (1n << hostBits) === 0n
    const shifted = this.address(address, isCidr ? Number(length) : undefined)
    if (shifted === null) return null
    const text = formatAddress(shifted.family, shifted.value)
    return length === undefined ? text : `${text}/${length}`
  }
}
