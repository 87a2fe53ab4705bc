// Part of the script for the golden log: gateways that are changed or merged away (command version 21).
import { subnet, updateSubnet } from '../../ledger/office.js'
import { allocate } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function formerGateways(script: GoldenScript): void {
  const id = script.runAndGetId(subnet('100.97.71.0/25', { gateway: '100.97.71.1' }))
  const otherId = script.runAndGetId(subnet('100.97.71.128/25', { gateway: '100.97.71.129' }))
  script.run(updateSubnet(id, { gateway: '100.97.71.126' }))
  script.run({ type: 'network.merge', id, others: [otherId], ifRevision: null })
  script.run(allocate(id))
  script.run(allocate(id, { ip: '100.97.71.129' }))
}
