// AS numbers in asdot notation (RFC 5396): `1.10` is 1 * 65536 + 10. The ledger knows only plain numbers.
import { Asn } from 'ip-num'

/** Numbers below 65536 have no dot in asdot, so `0.100` does not match, and the result is never a VLAN id. */
const ASDOT = /^([1-9]\d{0,4})\.(0|[1-9]\d{0,4})$/
const HALF_MAX = 65_535

/** @returns null if the text is not two 16-bit halves with a dot between them */
export function parseAsdot(text: string): number | null {
  // ip-num checks nothing here: it would read `1.70000` as `2.4464`.
  const halves = ASDOT.exec(text)?.slice(1)
  if (halves === undefined || halves.some(half => Number(half) > HALF_MAX)) return null
  return Number(Asn.fromString(text).value)
}
