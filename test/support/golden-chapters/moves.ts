// Hosts get other addresses, and are warned of the records that point to them.

import { serve } from '../../ledger/dhcp-commands.js'
import { move, vrf } from '../../ledger/reshaping.js'
import { allocate, moveHost, network, release, restore } from '../../ledger/world.js'
import { record, zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

export function moves(script: GoldenScript): void {
  const from = script.runAndGetId(network('198.19.96.0/24', { holdHours: 1 }))
  const to = script.runAndGetId(network('198.19.97.0/24'))
  script.run(zone('moves.example', { networks: ['198.19.96.0/24'] }))
  script.run(record('vip', 'A', '198.19.96.1', 'moves.example'))
  const host = { hostname: 'mover', holder: 'vm/1', facts: { mac: '02:00:00:00:09:01' } }
  // The host gets the record's address only if it asks for it.
  const place = { ip: '198.19.96.1' }
  const id = script.runAndGetId({ ...allocate(from, place), ...host, ttlMs: 86_400_000 })
  const run = script.runAndGetId(allocate(from, { count: 2 }))
  script.expectRefusal('not-movable', moveHost(run, { networkId: to }))
  script.expectRefusal('address-taken', moveHost(id, { ip: '198.19.96.2' }))
  const next = script.runAndGetId(moveHost(id, { networkId: to }))
  const steps = [release(next), restore(id), moveHost(id, { ip: '198.19.96.9' })]
  script.run({ type: 'transaction', steps })
}

/** Since command version 19: a DNS server leaves the address that the scope of another network names. */
export function settingsLeft(script: GoldenScript): void {
  const servers = script.runAndGetId(network('198.19.182.0/24'))
  const clients = script.runAndGetId(network('198.19.183.0/24'))
  const id = script.runAndGetId(allocate(servers, { ip: '198.19.182.2' }))
  script.run(serve(clients, { dnsServers: ['198.19.182.2', '198.19.182.3'] }))
  script.run(release(script.runAndGetId(moveHost(id, { ip: '198.19.182.3' }))))
  script.run(restore(id))
  script.run(vrf('servers-moved'))
  script.run(move(servers, 'servers-moved'))
}

/** Since command version 18. */
export function natUndo(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('198.19.98.0/24'))
  const id = script.runAndGetId(allocate(networkId))
  script.run({ ...allocate(networkId), facts: { customFields: { nat_inside: id } } })
  const fromId = script.runAndGetId(moveHost(id, { ip: '198.19.98.9' }))
  const relink = { type: 'allocation.relink', id, fromId } as const
  script.expectRefusal('allocation-ended', relink)
  script.run({ type: 'transaction', steps: [release(fromId), restore(id), relink] })
}

/** Since command version 19, the first move changes the host's site, and the others warn that it stays. */
export function movedSites(script: GoldenScript): void {
  const add = (index: number, tags: string[]): number =>
    script.runAndGetId(network(`2001:db8:5e19:${index}::/64`, { tags }))
  const leeds = add(1, ['site=leeds'])
  let id = script.runAndGetId({ ...allocate(leeds), tags: ['site=Leeds', 'till'] })
  for (const networkId of [add(2, ['site=york']), add(3, []), leeds])
    id = script.runAndGetId(moveHost(id, { networkId }))
}
