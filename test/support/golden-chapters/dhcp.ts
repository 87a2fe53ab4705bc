// Part of the script for the golden log: DHCP scopes, leases and their ends (command version 11).
import { type Allocation, type Command, NO_BOOT } from '../../../src/ledger/index.js'
import { giveUp, lease, serve, stopServing, withMac } from '../../ledger/dhcp-commands.js'
import {
  allocate,
  deleteNetwork,
  expire,
  HOUR_MS,
  network,
  release,
  renew,
  restore,
} from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function dhcp(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('100.92.2.0/24', { holdHours: 24 }))
  const ip = (n: number) => `100.92.2.${n}`
  const ask = (n: number, more: Partial<Command<'dhcp.lease'>> = {}) =>
    (script.run(lease(n, ip(n), { networkId, ...more })) as { allocation: Allocation }).allocation
  const tags = ['status=dhcp']
  const id = script.runAndGetId(allocate(networkId, { first: ip(1), last: ip(9) }, { tags }))
  script.run(withMac(20, ip(20), { networkId, tags, ttlMs: HOUR_MS }))
  const settings = {
    leaseSeconds: 600,
    dnsServers: ['100.92.0.53'],
    routes: [{ cidr: '100.93.0.0/16', via: ip(254) }],
    options: [{ code: 43, hex: '01AB' }],
    boot: { ...NO_BOOT, server: ip(250), uefi: 'x64.efi' },
  }
  script.run(serve(networkId, settings, true))
  script.run({ type: 'range.update', id, ifRevision: null, set: { last: ip(29) } })
  script.expectRefusal('range-is-served', { type: 'range.delete', id, ifRevision: null })
  script.expectRefusal('dhcp-is-on', deleteNetwork(networkId))
  ask(20, { key: 'ff0102' })
  const first = ask(1, { hostname: 'Laptop' })
  ask(2, { hostname: 'www' })
  script.expectRefusal('address-taken', lease(3, ip(1), { networkId }))
  script.restart()

  const renewed = ask(1)
  script.expectRefusal('invalid', giveUp(first))
  script.run(giveUp(renewed))
  script.run(giveUp(ask(3), true))
  script.run(renew(ask(4).id, null))
  const released = ask(5).id
  script.run(release(released))
  script.run(restore(released))
  script.run(release(released))
  script.run({ type: 'transaction', steps: [stopServing(networkId)] })
  script.wait(HOUR_MS / 2)
  script.run(expire())
}
