// Part of the script for the golden log. From command version 9, a restored allocation returns into the network and VRF
// that contain it now.
import { merge, move, resize, split, vrf } from '../../ledger/reshaping.js'
import { allocate, deleteNetwork, network, pool, release, restore } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function restoresAfterReshaping(script: GoldenScript): void {
  const released = (networkId: number, ip: string) => {
    const id = script.runAndGetId(allocate(networkId, { ip }))
    script.run(release(id))
    return id
  }
  script.run(vrf('restored'))
  const lower = script.runAndGetId(network('172.29.0.0/25'))
  const upper = script.runAndGetId(network('172.29.0.128/25'))
  const moved = released(lower, '172.29.0.9')
  const edge = released(lower, '172.29.0.64')
  const outside = released(lower, '172.29.0.40')
  const merged = released(upper, '172.29.0.200')
  script.run(merge(lower, upper))
  script.run(move(lower, 'restored'))
  script.run(restore(moved))
  script.run(split(lower, 26))
  script.run(restore(merged))
  script.expectRefusal('address-not-usable', restore(edge))
  script.run(resize(lower, '172.29.0.0/27'))
  script.expectRefusal('address-in-no-network', restore(outside))

  script.run(pool('restored', '172.29.1.0/24', { strategy: 'least_recently_released' }))
  const inner = script.runAndGetId(network('172.29.1.0/25', { holdHours: 1 }))
  const held = released(inner, '172.29.1.9')
  script.run(deleteNetwork(inner))
  script.run(restore(held))
  script.run(release(held))
  script.run(network('172.29.1.0/26'))
  script.expectRefusal('allocation-rests', restore(held))
}
