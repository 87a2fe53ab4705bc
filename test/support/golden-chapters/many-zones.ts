// Part of the script for the golden log: more than 500 zones, and serials that change only in the affected zones
// (command version 19).
import { allocate, network } from '../../ledger/world.js'
import { deleteZone, editZone, zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

export function manyZones(script: GoldenScript): void {
  for (const octet of [117, 118]) {
    const steps = Array.from({ length: 251 }, (_, n) => zone(`100.${octet}.${n}.0/24`))
    script.run({ type: 'transaction', steps })
  }
  script.restart()
  // Each change has zones of its own, so that the final state shows which serials it has changed.
  const changes = [
    (top: string) => editZone(`a.${top}`, { contact: 'dns.example' }),
    (top: string) => editZone(`a.${top}`, { ns: ['ns.example'] }),
    (top: string) => editZone(`b.a.${top}`, { ttl: 5 }),
    (top: string) => editZone(`a.${top}`, { networks: [] }),
    (top: string) => zone(`lab.a.${top}`),
    (top: string) => deleteZone(`b.a.${top}`),
    (top: string, cidr: string) => zone(`other-${top}`, { networks: [cidr] }),
  ]
  for (const [n, change] of changes.entries()) {
    const top = `company-${n}`
    const first = `100.118.${4 * n}.0`
    const networkId = script.runAndGetId(network(`${first}/24`))
    script.run(allocate(networkId, { count: 1 }, { hostname: 'lab' }))
    script.run(zone(top, { networks: [`${first}/22`] }))
    script.run(zone(`a.${top}`, { networks: [`${first}/23`], ns: [`ns.b.a.${top}`] }))
    script.run(zone(`b.a.${top}`))
    script.run(change(top, `${first}/24`))
  }
}
