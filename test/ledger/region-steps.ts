// How much work the search for the next region is, counted instead of timed.
import type { AddressSpace } from '../../src/ledger/address-space/address-space.js'
import type { Country, LedgerRows } from '../../src/ledger/index.js'
import { nextRegion } from '../../src/ledger/regions/region-queries.js'

/** Networks looked at, and questions to their free space, in 10.1.0.0 to 10.31.255.255. */
export function stepsToNextRegion(space: AddressSpace, rows: LedgerRows): number {
  let steps = 0
  const watched = <Thing extends object>(thing: Thing): Thing =>
    new Proxy(thing, {
      get(target, name) {
        const value: unknown = Reflect.get(target, name)
        if (typeof value === 'function' && !Array.isArray(target)) {
          steps++
          return value.bind(target)
        }
        if (typeof value !== 'object' || value === null) return value
        if (Array.isArray(target)) steps++
        return watched(value)
      },
    })
  const roots: AddressSpace['roots'] = (vrfId, family) => watched(space.roots(vrfId, family))
  nextRegion({ space: { roots } as AddressSpace, rows }, { xFirst: 1, xLast: 31 } as Country)
  return steps
}
