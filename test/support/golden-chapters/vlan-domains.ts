// Part of the script for the golden log: VLAN pools that share a domain, and part (command version 17).
import { number } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function vlanDomains(script: GoldenScript): void {
  const pool = { kind: 'vlan', format: null, administrator: 'north', description: null } as const
  const moveTo = (administrator: string) =>
    ({ type: 'number-pool.update', name: 'ulm', ifRevision: null, set: { administrator } }) as const
  for (const name of ['kiel', 'ulm'])
    script.run({ type: 'number-pool.create', name, ...pool, rangeStart: 2, rangeEnd: 99 })
  script.run(number('kiel', '20'))
  script.run(number('ulm', '30'))
  script.expectRefusal('number-taken', number('ulm', '20'))
  script.run(moveTo('south'))
  script.run(number('ulm', '20'))
  script.run(number('kiel', '30'))
  script.expectRefusal('number-taken', moveTo('north'))
}
