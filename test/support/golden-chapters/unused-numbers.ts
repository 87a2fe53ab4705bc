// An explicit allocation that must not take a value that a VRF uses.
import { number, numberPool } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function unusedNumbers(script: GoldenScript): void {
  const details = { customFields: { export_targets: '64998:1' } }
  script.run({ type: 'vrf.create', name: 'golden-shop', description: null, details })
  script.run(numberPool('golden-shop-rts', { administrator: '64998', rangeStart: 1 }))
  script.expectRefusal('invalid', { ...number('golden-shop-rts', '64998:1'), unlessUsed: true })
  script.run({ ...number('golden-shop-rts', '64998:2'), unlessUsed: true })
}
