// Which sources may ask. Checked for each datagram, for which Node's BlockList is too slow.
import { parseAddress } from './address-text.js'
import { hostBits } from './range.js'

/** @param ranges valid addresses and CIDRs */
export function allowList(ranges: readonly string[]): (address: string) => boolean {
  const prefixes = ranges.flatMap(range => {
    const [text = '', length] = range.split('/')
    const address = parseAddress(text)
    if (address === null) return []
    const shift = BigInt(length === undefined ? 0 : hostBits(address.family, Number(length)))
    return [{ family: address.family, shift, bits: address.value >> shift }]
  })
  return text => {
    // A link-local source comes with its interface: fe80::1%eth0.
    const address = parseAddress(text.includes('%') ? text.slice(0, text.indexOf('%')) : text)
    return prefixes.some(
      ({ family, shift, bits }) => family === address?.family && address.value >> shift === bits,
    )
  }
}
