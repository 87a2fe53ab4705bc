// Part of the script for the golden log: a dual-stack host gets both addresses on one VLAN (command version 19).
import { dualStack } from '../../ledger/dual-stack-commands.js'
import { updateSubnet } from '../../ledger/office.js'
import { network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function dualStackHosts(script: GoldenScript): void {
  const site = 'dual'
  const tags = [`site=${site}`]
  script.run(network('198.19.240.0/24', { tags }))
  script.run(network('198.19.240.128/25'))
  const vlans = { '198.19.241.0/30': 3031, '3fff:d:30::/64': 3030, '3fff:d:31::/64': 3031 }
  for (const [cidr, vlanId] of Object.entries(vlans))
    script.run(updateSubnet(script.runAndGetId(network(cidr, { tags })), { vlanId }))
  // The third host finds the VLAN full, and is refused.
  for (const holder of ['dual-1', 'dual-2', 'dual-3', 'dual-1'])
    if (holder === 'dual-3') script.expectRefusal('step-refused', dualStack({ site }, { holder }))
    else script.run(dualStack({ site }, { holder }))
}
