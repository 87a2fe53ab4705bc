// Part of the script for the golden log: referenced addresses are chosen last (command version 19).
import { serve, setHost, withMac } from '../../ledger/dhcp-commands.js'
import { range } from '../../ledger/range-commands.js'
import { allocate, moveHost, network } from '../../ledger/world.js'
import { record, zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

const ZONE = 'references.example'

export function references(script: GoldenScript): void {
  const clients = script.runAndGetId(network('100.93.201.0/24'))
  const servers = script.runAndGetId(network('100.93.202.0/29'))
  const rangeId = script.runAndGetId(range(servers, '100.93.202.5', '100.93.202.6'))
  script.run(zone(ZONE))
  script.run(record('shop', 'A', '100.93.202.1', ZONE))
  script.run(record('mail', 'A', '100.93.202.5', ZONE))
  script.run(serve(clients, { dnsServers: ['100.93.202.2'], enabled: false }))
  const host = script.runAndGetId(withMac(1, '100.93.201.50', { networkId: clients }))
  script.run(setHost(host, { dhcpSettings: JSON.stringify({ ntpServers: ['100.93.202.3'] }) }))
  const moved = script.runAndGetId(allocate(servers))
  script.restart()
  // Only referenced addresses are left outside the range.
  for (let count = 0; count < 3; count++) script.expectRefusal('no-space', allocate(servers))
  script.run(moveHost(moved, { rangeId }))
  script.expectRefusal('range-full', allocate(servers, { rangeId }))
}
