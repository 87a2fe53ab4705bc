// Part of the script for the golden log: VLAN pools that share a domain, and part (command version 17).
import type { GoldenScript } from '../golden-script.js'

export function vlanDomains(script: GoldenScript): void {
  const pool = { kind: 'vlan', format: null, administrator: 'north', description: null } as const
  const take = (name: string, value: string) =>
    script.run({ type: 'number.allocate', pool: name, value, description: null, owner: null })
  const moveTo = (administrator: string) =>
    script.run({
      type: 'number-pool.update',
      name: 'ulm',
      ifRevision: null,
      set: { administrator },
    })
  for (const name of ['kiel', 'ulm'])
    script.run({ type: 'number-pool.create', name, ...pool, rangeStart: 2, rangeEnd: 99 })
  take('kiel', '20')
  take('ulm', '30')
  // Refused until the pools part.
  take('ulm', '20')
  moveTo('south')
  take('ulm', '20')
  take('kiel', '30')
  // Refused, as both have these ids.
  moveTo('north')
}
