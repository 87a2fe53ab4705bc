// A VLAN pool is deleted with its VLANs only on request, and the deletion is undone.
import { number, numberPool } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function poolContents(script: GoldenScript): void {
  const name = 'golden-annex'
  const range = { rangeStart: 3100, rangeEnd: 3199 }
  script.run(numberPool(name, { kind: 'vlan', format: null, administrator: name, ...range }))
  script.run(number(name))
  const deletion = { type: 'number-pool.delete', name, ifRevision: null } as const
  script.expectRefusal('pool-has-numbers', deletion)
  script.run({ ...deletion, withContents: true })
  script.run({ type: 'deletion.undo', revision: script.entries.length })
}
