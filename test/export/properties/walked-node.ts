// The state that a seed stands for: the end of an episode of the walk, brought to rest and topped up.

import { isHostname } from '../../../src/import/cells/field-limits.js'
import { COMMAND_VERSION } from '../../../src/ledger/index.js'
import { endStateOf } from '../../ledger/walk/walk.js'
import { expire } from '../../ledger/world.js'
import { seededRandom } from '../../support/seeded-random.js'
import { finishImports } from './quick-import.js'
import { TestNode } from './test-node.js'
import { topUp } from './top-up.js'

export async function walkedNode(seed: number): Promise<TestNode> {
  const node = await TestNode.withState(await endStateOf(seed, COMMAND_VERSION))
  try {
    bringToRest(node)
    await endSetAsideRows(node)
    clearImpossibleNames(node)
    await topUp(node, seededRandom(seed))
    return node
  } catch (cause) {
    await node.close()
    throw new Error(`seed ${seed} gives no state`, { cause })
  }
}

/** These are overdue, but `expire` skips them, so they are ended by hand. */
async function endSetAsideRows(node: TestNode): Promise<void> {
  for (const { kind, id } of node.gateway.store.reads.pendingRows().setAside()) {
    if (kind === 'reservation') await node.call('DELETE', `/api/v1/reservations/reservation-${id}`)
    if (kind === 'allocation')
      await node.call('POST', `/api/v1/allocations/alloc-${id}/release`, { force: true })
  }
}

/** The walk gives the ledger host names that every API refuses, and so does an import. */
function clearImpossibleNames(node: TestNode): void {
  const { gateway } = node
  const cleared = { ifRevision: null, set: { hostname: null } }
  for (const { id, hostname } of gateway.allocations())
    if (hostname && !isHostname(hostname))
      gateway.apply({ type: 'allocation.update', id, ...cleared })
  for (const { id, details } of gateway.store.reads.activeReservations({ afterId: 0, limit: 1000 }))
    if (details?.hostname && !isHostname(details.hostname))
      node.runAsUser({ type: 'reservation.update', id, ...cleared })
}

function bringToRest(node: TestNode): void {
  const { gateway } = node
  finishImports(node)
  for (const { uid } of gateway.store.reads.imports.newest())
    gateway.apply({ type: 'import.delete', uid })
  gateway.apply({ type: 'clock.move', rowsMax: 1000 })
  gateway.apply({ type: 'clock.settle', keep: false, isConfirmed: true })
  gateway.apply({ type: 'clock.move', rowsMax: 1000 })
  // Which nodes serve DHCP, and from which addresses, is no part of the plan.
  const noWires = { addresses: [], wires: [], relays: [], canProbe: false, allAnswer: [] }
  for (const { nodeId } of gateway.store.reads.cluster()?.members ?? [])
    gateway.apply({ type: 'dhcp.wires', nodeId, ...noWires })
  // Times are exported to the second, so nothing may end later in the current one.
  gateway.timeMs += 999 - (node.nowMs % 1000)
  gateway.apply({ type: 'sweep', rowsMax: 1000 })
  gateway.apply(expire())
}
