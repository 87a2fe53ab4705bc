// Part of the script for the golden log: blocks and referenced addresses (command version 20).
import { allocate, block, network, pool } from '../../ledger/world.js'
import { record, zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

const ZONE = 'referenced-blocks.example'
const POOL = 'referenced-loopbacks'

export function referencedBlocks(script: GoldenScript): void {
  const links = script.runAndGetId(network('100.93.211.0/28'))
  script.run(pool(POOL, '100.93.212.0/30', { strategy: 'last' }))
  script.run(zone(ZONE))
  script.run(record('link-1', 'A', '100.93.211.1', ZONE))
  script.run(record('link-2', 'A', '100.93.211.5', ZONE))
  script.run(record('pe-1', 'A', '100.93.212.3', ZONE))
  script.run(allocate(links, { prefixLength: 32 }))
  // This block passes over the address of link-2.
  script.run(allocate(links, { prefixLength: 30 }))
  script.run(block(POOL, 32))
  script.restart()
  for (let count = 0; count < 2; count++) script.run(block(POOL, 32))
  // Only the address of pe-1 is left.
  script.expectRefusal('pool-exhausted', block(POOL, 32))
}
