// An explicit allocation that must not take a value that a VRF uses.
import { number, numberPool } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function unusedNumbers(script: GoldenScript): void {
  const details = { customFields: { export_targets: '64998:1' } }
  script.run({ type: 'vrf.create', name: 'golden-shop', description: null, details })
  script.run(numberPool('golden-shop-rts', { administrator: '64998', rangeStart: 1 }))
  for (const value of ['64998:1', '64998:2'])
    script.run({ ...number('golden-shop-rts', value), unlessUsed: true })
}
