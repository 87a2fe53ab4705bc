// Part of the script for the golden log: a DHCP scope that is switched off and on again (command version 17).
import { lease, setScope } from '../../ledger/dhcp-scopes.js'
import { allocate, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function switchedOff(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('100.92.77.0/24'))
  const ip = '100.92.77.10'
  const span = { first: ip, last: '100.92.77.19', vrf: '', outside: false, details: {} }
  const id = script.runAndGetId({ type: 'range.create', networkId, ...span })
  script.run(setScope(networkId, [id]))
  script.run(lease(networkId, ip, 1))
  script.run(setScope(networkId, [id], { enabled: false }))
  script.run(setScope(networkId, [id], { domain: 'lab.example' }))
  script.restart()
  script.expectRefusal('invalid', lease(networkId, ip, 1))
  script.expectRefusal('address-taken', allocate(networkId, { ip }))
  script.expectRefusal('range-is-served', { type: 'range.delete', id, ifRevision: null })
  script.run(setScope(networkId, [id], { enabled: true }))
  script.run(lease(networkId, ip, 1))
}
