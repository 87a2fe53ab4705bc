// Part of the script for the golden log. It covers reshaping that would put a block into one network with what lies
// inside it, which command version 9 refuses.
import { reserve } from '../../ledger/office.js'
import { allocate, expire, HOUR_MS, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function occupiedBlocks(script: GoldenScript): void {
  const outer = script.runAndGetId(network('172.27.1.0/24', { holdHours: 24 }))
  script.run(allocate(outer, { prefixLength: 28 }, { ttlMs: HOUR_MS }))
  const inner = { id: script.runAndGetId(network('172.27.1.16/28')), ifRevision: null }
  script.run(reserve('172.27.1.20'))
  script.expectRefusal('claim-in-the-way', { type: 'network.merge', ...inner, others: [outer] })
  script.wait(HOUR_MS)
  script.run(expire())
  const cidr = '172.27.1.0/26'
  script.expectRefusal('claim-in-the-way', { type: 'network.resize', ...inner, cidr })
}
