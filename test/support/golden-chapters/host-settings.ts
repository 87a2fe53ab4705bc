// Part of the script for the golden log: a static address with settings and a further MAC (command version 17).
import { client, lease, promise, serve, setHost, withMac } from '../../ledger/dhcp-commands.js'
import { range } from '../../ledger/range-commands.js'
import { moveHost, network, release, restore } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

const YEAR = 365 * 86_400

export function hostSettings(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('100.92.91.0/24'))
  const ip = '100.92.91.10'
  const rangeId = script.runAndGetId(range(networkId, ip, '100.92.91.19'))
  script.run(serve(networkId, { rangeIds: [rangeId] }))
  const id = script.runAndGetId(withMac(1, ip, { networkId }))
  const settings = { leaseSeconds: YEAR, router: '100.92.91.11', dnsServers: [] }
  script.run(setHost(id, { otherMacs: [client(2).mac], dhcpSettings: JSON.stringify(settings) }))
  script.expectRefusal('invalid', setHost(id, { mac: client(3).mac }))
  script.run(promise(id, 2, YEAR))
  script.run(release(id))
  script.restart()
  script.expectRefusal('address-taken', lease(3, ip, { networkId }))
  script.run(restore(id))
  const move = moveHost(id, { networkId: script.runAndGetId(network('100.92.92.0/24')) })
  script.expectRefusal('invalid', move)
  const dhcpSettings = JSON.stringify({ ...settings, router: '100.92.92.11' })
  script.run(setHost(id, { dhcpSettings }))
  script.run(move)
  script.run(lease(1, ip, { networkId }))
}
