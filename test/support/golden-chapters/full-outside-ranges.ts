// Part of the script for the golden log: the alert of a network whose only free addresses are in a range (command
// version 20).
import { allocate, network, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function fullOutsideRanges(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('198.19.94.0/24'))
  const networkIds = [networkId]
  const review = (): void => {
    script.run({ type: 'alerts.review', networkIds, allocationIds: [], forgetBeforeMs: 0 })
  }
  const ends = { first: '198.19.94.9', last: '198.19.94.254', details: {} }
  script.run({ type: 'range.create', networkId, vrf: 'default', outside: false, ...ends })
  const pair = script.runAndGetId(allocate(networkId, { count: 2 }))
  script.run(allocate(networkId, { count: 5 }))
  review()
  const last = script.runAndGetId(allocate(networkId))
  review()
  // One free address does not resolve the alert, but three do.
  script.run(release(last))
  review()
  script.run(release(pair))
  review()
}
