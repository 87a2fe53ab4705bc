// Part of the script for the golden log: the limit on the bytes of one change (command version 20).
import { heavyHost } from '../../ledger/heavy-hosts.js'
import { network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function largeChanges(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('198.19.91.0/24'))
  const id = script.runAndGetId(heavyHost(networkId))
  const steps = Array.from({ length: 83 }, (_, index) => {
    const set = { description: `edit ${index}` }
    return { type: 'allocation.update', id, ifRevision: null, set } as const
  })
  script.expectRefusal('too-many-bytes', { type: 'transaction', steps })
  script.run({ type: 'transaction', steps: steps.slice(1) })
}
