// Golden log commands for the repair of allocations whose VRF is not their network's (command version 9).
import { COMMAND_ROWS_MAX } from '../../../src/ledger/index.js'
import { allocate, network, release, restore } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import { createVrf, move, repair } from '../misplaced.js'

/** Run it before the cluster reaches version 9. Leaves one live and one held allocation in the wrong VRF. */
export function misplaceAllocations(script: GoldenScript): void {
  script.run(createVrf('repaired'))
  const id = script.runAndGetId(network('10.209.0.0/24'))
  const live = script.runAndGetId(allocate(id, { count: 1 }))
  const held = script.runAndGetId(allocate(id, { count: 3 }))
  for (const command of [release(live), release(held), move(id, 'repaired')]) script.run(command)
  script.run(restore(live))
  script.run(restore(held))
  script.run({ type: 'network.update', id, ifRevision: null, set: { holdHours: 1000 } })
  script.run(release(held))
}

export function repairAllocations(script: GoldenScript): void {
  const ids = Array.from({ length: COMMAND_ROWS_MAX }, (_, index) => index + 1)
  script.expectRefusal('too-many-rows', repair(...ids, COMMAND_ROWS_MAX + 1))
  script.run(repair(...ids))
  script.run(repair(...ids))
}
