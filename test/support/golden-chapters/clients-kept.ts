// Part of the script for the golden log: servers and booting machines keep their leases (command version 16).
import { lease, serve, withMac } from '../../ledger/dhcp-commands.js'
import { range } from '../../ledger/range-commands.js'
import { allocate, network, renew } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

const ip = (n: number): string => `100.78.0.${n}`

export function clientsKept(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('100.78.0.0/24'))
  const id = script.runAndGetId(range(networkId, ip(100), ip(109)))
  script.run(serve(networkId, { rangeIds: [id] }))
  script.run(lease(1, ip(100), { networkId }))
  script.run(serve(networkId, { rangeIds: [id], dnsServers: [ip(1), ip(100), ip(101)] }))
  script.run(lease(1, ip(100), { networkId }))
  script.expectRefusal('invalid', lease(2, ip(101), { networkId }))
  script.run(lease(2, ip(101), { networkId, isOwn: true }))

  const wires = { addresses: [ip(4)], wires: [], relays: [], canProbe: true, allAnswer: [] }
  script.run({ type: 'dhcp.wires', nodeId: 1, ...wires })
  for (const place of [{ count: 1 }, { count: 2 }, { ip: ip(4) }])
    script.run(allocate(networkId, place))

  const booted = script.runAndGetId(lease(3, ip(103), { networkId, isPxe: true }))
  script.run(lease(3, ip(103), { networkId, key: 'ff01' }))
  script.expectRefusal('address-taken', lease(3, ip(103), { networkId, key: 'ff02' }))
  script.run(lease(3, ip(104), { networkId, key: 'ff02' }))
  script.expectRefusal('mac-has-leases', renew(booted, null))
  script.expectRefusal('mac-has-leases', withMac(3, ip(20), { networkId }))

  const sightings = [{ ip: ip(105), mac: null, source: 'ping' }] as const
  script.run({ type: 'sightings.record', vrf: 'default', sightings, scanned: [] })
  script.run(lease(5, ip(105), { networkId, isOwn: true }))
  script.run({ type: 'range.update', id, ifRevision: null, set: { first: ip(104) } })
}
