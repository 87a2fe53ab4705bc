// Part of the script for the golden log: "next free" passes over a host's router and servers (command version 18).
import { serve, setHost, withMac } from '../../ledger/dhcp-commands.js'
import { range } from '../../ledger/range-commands.js'
import { allocate, network, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function hostServers(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('100.92.95.0/24'))
  const rangeId = script.runAndGetId(range(networkId, '100.92.95.100', '100.92.95.109'))
  script.run(serve(networkId, { rangeIds: [rangeId] }))
  const id = script.runAndGetId(withMac(1, '100.92.95.50', { networkId }))
  const settings = { router: '100.92.95.100', dnsServers: ['100.92.95.1'] }
  script.run(setHost(id, { dhcpSettings: JSON.stringify(settings) }))
  script.run(allocate(networkId, { rangeId }))
  script.restart()
  script.run(allocate(networkId))
  script.run(release(id))
  script.run(allocate(networkId, { rangeId }))
}
