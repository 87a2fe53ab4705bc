// A served network grows, zones and grants follow, and a deleted network's addresses go to its parent.
import { lease, setScope } from '../../ledger/dhcp-scopes.js'
import { range } from '../../ledger/range-commands.js'
import { allocate, network } from '../../ledger/world.js'
import { zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

export function growth(script: GoldenScript, { admin, reader }: ScriptUsers): void {
  const asAdmin = script.signedIn(admin, 'admin')
  const carry = ['zones', 'grants'] as const
  const inUse = (cidr: string, name: string) => {
    const limits = { ownOnly: false, addressesMax: null, prefixLengthMin: null }
    const terms = { scope: { kind: 'cidr', id: 1, cidr }, level: 'manage', ...limits } as const
    script.run({ type: 'grant.create', userId: reader, teamId: null, ...terms })
    script.run(zone(name, { networks: [cidr] }))
    script.run(zone(cidr))
    return { id: script.runAndGetId(network(cidr)), ifRevision: null }
  }
  const office = inUse('198.19.64.0/24', 'grown.example')
  const rangeId = script.runAndGetId(range(office.id, '198.19.64.100', '198.19.64.109'))
  script.run(setScope(office.id, [rangeId]))
  script.run(lease(office.id, '198.19.64.100', 1, 'laptop'))
  const resize = { type: 'network.resize', ...office, cidr: '198.19.64.0/23', carry } as const
  script.expectRefusal('dhcp-is-on', { ...resize, cidr: '198.19.64.0/25' })
  script.expectRefusal('carry-not-permitted', resize)
  script.run(resize, asAdmin)
  const others = [script.runAndGetId(network('198.19.66.0/24'))]
  script.run({ type: 'network.merge', ...office, others })

  const lab = inUse('198.19.80.0/24', 'moved.example')
  const inner = { id: script.runAndGetId(network('198.19.80.0/28')), ifRevision: null }
  script.run(allocate(inner.id))
  script.expectRefusal('network-in-use', { type: 'network.delete', ...inner })
  script.run({ type: 'network.delete', ...inner, toParent: true })
  script.run({ type: 'vrf.create', name: 'followed', description: null })
  script.run({ type: 'network.move', ...lab, vrf: 'followed', carry }, asAdmin)
}
