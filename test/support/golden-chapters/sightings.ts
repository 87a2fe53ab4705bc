// Part of the script for the golden log: sightings and discovered reservations (command version 11).
import { forget, report, SWEEP, seen } from '../../ledger/sighting-commands.js'
import { allocate, deleteNetwork, HOUR_MS, network, release, restore } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function sightings(script: GoldenScript): void {
  const cidr = '100.94.0.0/24'
  const id = script.runAndGetId(network(cidr))
  const ip = (n: number) => `100.94.0.${n}`
  const devices = [1, 2, 3, 4].map(n => seen(ip(n), `02-00-00-00-94-0${n}`, 'neighbor'))
  script.run(report([...devices, seen(ip(5), null, 'dhcp'), seen('100.95.0.1')], [cidr]))
  script.expectRefusal('network-in-use', deleteNetwork(id))
  script.run(allocate(id))
  script.run({ type: 'subnet.update', id, ifRevision: null, set: { gateway: ip(1) } })
  const adopted = script.runAndGetId(allocate(id, { ip: ip(2) }))
  script.run(release(adopted))
  script.restart()

  script.wait(25 * HOUR_MS)
  script.run(report([seen(ip(2)), seen(ip(3))], [cidr]))
  script.run(restore(adopted))
  script.run(SWEEP)
  script.run(forget(id))
  script.run(report([seen(ip(9), null, 'snmp')], [cidr]))
}
