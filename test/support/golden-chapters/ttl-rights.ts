// Part of the script for the golden log: `dns_ttl` and `dns_only` do what their author may (command version 18).
import type { AllocationFacts } from '../../../src/ledger/index.js'
import { grant } from '../../ledger/granted.js'
import { moveHost, network } from '../../ledger/world.js'
import { hostWith, zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

const edit = (id: number, set: AllocationFacts) =>
  ({ type: 'allocation.update', id, ifRevision: null, set }) as const

export function ttlRights(script: GoldenScript): void {
  const ours = script.runAndGetId(network('198.19.100.0/24'))
  const theirs = script.runAndGetId(network('198.19.101.0/24'))
  const zoneId = script.runAndGetId(zone('ttl.example', { networks: ['198.19.100.0/23'] }))
  script.run(zone('far.example', { networks: ['198.19.100.128/25'] }))
  const account = { type: 'service-account.create', username: 'ttls', role: 'member' } as const
  const userId = script.runAndGetId(account)
  const member = script.signedIn(userId)
  script.run(grant(userId, 'allocate', '198.19.100.0/24'))

  script.run(hostWith(ours, '198.19.100.1', 'odd', { dns_ttl: '1h', dns_only: true }), member)
  const id = script.runAndGetId(hostWith(ours, '198.19.100.2', 'pc', { dns_ttl: 3600 }), member)
  script.run(edit(id, { customFields: { dns_ttl: '3600' } }))
  script.run(edit(id, { ttlCapped: false }))
  script.run(edit(id, { ttlCapped: true }))
  script.run(edit(id, { customFields: { dns_ttl: 900 }, ttlZoneId: null }), member)
  script.restart()
  script.run(grant(userId, 'manage', { kind: 'zone', id: zoneId, cidr: null }))
  script.run(edit(id, { customFields: { dns_ttl: 7200 } }), member)
  script.run(moveHost(id, { ip: '198.19.100.200' }))

  script.run(hostWith(theirs, '198.19.101.1', 'shop', {}))
  const named = script.runAndGetId(hostWith(ours, '198.19.100.3', 'shop', { dns_only: 'ptr' }))
  script.expectRefusal('dns-name-taken', edit(named, { customFields: { dns_only: null } }), member)
}
