// Which sources may ask. Checked for each datagram, for which Node's BlockList is too slow.
import { parseAddress } from './address-text.js'
import { hostBits } from './range.js'

/** @param ranges valid addresses and CIDRs */
export function allowList(ranges: readonly string[]): (address: string) => boolean {
  // The prefixes are grouped by length, so that thousands of them take only a few lookups.
  const prefixes = { 4: new Map<bigint, Set<bigint>>(), 6: new Map<bigint, Set<bigint>>() }
  for (const range of ranges) {
    const [text = '', length] = range.split('/')
    const address = parseAddress(text)
    if (address === null) continue
    const shift = BigInt(length === undefined ? 0 : hostBits(address.family, Number(length)))
    const byShift = prefixes[address.family]
    byShift.set(shift, (byShift.get(shift) ?? new Set<bigint>()).add(address.value >> shift))
  }
  return text => {
    // A link-local source comes with its interface: fe80::1%eth0.
    const address = parseAddress(text.includes('%') ? text.slice(0, text.indexOf('%')) : text)
    if (address === null) return false
    for (const [shift, allowed] of prefixes[address.family])
      if (allowed.has(address.value >> shift)) return true
    return false
  }
}
