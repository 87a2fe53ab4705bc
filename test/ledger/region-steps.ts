// Measures the cost of finding a country's next free region (a 10.X.Y.0/24) in steps, which is steadier than timing.

import { lowestFreeRegion } from '../../src/ledger/features/regions/region-queries.js'
import type { LedgerRows } from '../../src/ledger/index.js'
import type { AddressSpace } from '../../src/ledger/space/networks/address-space.js'
import { rangeOfX } from '../../src/ledger/space/networks/region-cidr.js'

/** Counts the networks visited and the method calls made while searching 10.1.0.0 to 10.31.255.255. */
export function stepsToNextRegion(space: AddressSpace, rows: LedgerRows): number {
  let steps = 0
  /** Wraps an object, and those reached through it, to count each method lookup and each array element read. */
  const withStepCounter = <Thing extends object>(thing: Thing): Thing =>
    new Proxy(thing, {
      get(target, name) {
        const value: unknown = Reflect.get(target, name)
        if (typeof value === 'function' && !Array.isArray(target)) {
          steps++
          return value.bind(target)
        }
        if (typeof value !== 'object' || value === null) return value
        if (Array.isArray(target)) steps++
        return withStepCounter(value)
      },
    })
  const roots: AddressSpace['roots'] = (vrfId, family) =>
    withStepCounter(space.roots(vrfId, family))
  lowestFreeRegion(
    { space: { roots, outside: space.outside } as AddressSpace, rows },
    rangeOfX(1, 31),
  )
  return steps
}
