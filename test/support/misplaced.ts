// Commands that misplace allocations at command version 8: they are released, their network moves, and they are
// restored with the old VRF.
import type { Command } from '../../src/ledger/index.js'
import { allocate, network, release, restore } from '../ledger/world.js'

/** Its details need command version 8, so the cluster is at that version afterwards. */
export function createVrf(name: string): Command {
  return { type: 'vrf.create', name, description: null, details: { title: name } }
}

export function move(id: number, vrf: string): Command {
  return { type: 'network.move', id, ifRevision: null, vrf }
}

export function repair(...ids: number[]): Command {
  return { type: 'allocations.repair', ids }
}

/** For an empty cluster. Leaves network 1 in VRF 2, `red`, and its allocations, from 10.0.0.1 up, in VRF 1. */
export function misplacing(count: number): Command[] {
  const ids = Array.from({ length: count }, (_, index) => index + 1)
  return [
    createVrf('red'),
    network('10.0.0.0/24'),
    ...ids.map(() => allocate(1, { count: 1 })),
    ...ids.map(id => release(id)),
    move(1, 'red'),
    ...ids.map(id => restore(id)),
  ]
}
