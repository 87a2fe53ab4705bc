// Part of the script for the golden log: a pool that grows, and networks in a reservation (command version 21).
import { reserveCidr } from '../../ledger/office.js'
import { resize } from '../../ledger/reshaping.js'
import { block, network, pool, releaseBlock } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function addedSpace(script: GoldenScript): void {
  script.run(reserveCidr('100.103.0.0/22'))
  const id = script.runAndGetId(network('100.103.1.0/24'))
  script.run(pool('growing', '100.103.1.0/24', { strategy: 'least_recently_released' }))
  script.run(block('growing', 24))
  script.run(releaseBlock('growing', '100.103.1.0/24'))
  script.expectRefusal('range-taken', resize(id, '100.103.0.0/23'))
  const neighbour = script.runAndGetId(network('100.103.0.0/24'))
  script.expectRefusal('network-in-the-way', resize(id, '100.103.0.0/23'))
  script.run({ type: 'network.delete', id: neighbour, ifRevision: null })
  script.run(resize(id, '100.103.0.0/23'))
  script.run(block('growing', 25))
  script.expectRefusal('left-outside', resize(id, '100.103.1.0/24'))
}
