// A full pool of VNIs grows, but neither into its neighbour nor away from its numbers.
import { number, numberPool } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function poolRanges(script: GoldenScript): void {
  const name = 'golden-fabric'
  const vnis = { kind: 'vni', format: null, administrator: null } as const
  script.run(numberPool(name, { ...vnis, rangeStart: 10_000, rangeEnd: 10_000 }))
  script.run(numberPool('golden-overlay', { ...vnis, rangeStart: 20_000, rangeEnd: 16_777_215 }))
  script.run(number(name))
  script.expectRefusal('pool-exhausted', number(name))
  const edit = { type: 'number-pool.update', name, ifRevision: null } as const
  script.expectRefusal('number-pools-overlap', { ...edit, set: { rangeEnd: 20_000 } })
  script.run({ ...edit, set: { rangeEnd: 19_999 } })
  script.run(number(name))
  script.expectRefusal('number-outside-pool', { ...edit, set: { rangeStart: 10_001 } })
}
