// Part of the script for the golden log: labels that stay, and zones that follow their network (command version 21).
import { merge, resize } from '../../ledger/reshaping.js'
import { allocate, deleteNetwork, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function keptLabels(script: GoldenScript): void {
  const parentId = script.runAndGetId(network('100.97.88.0/21', { tags: ['tenant=kept'] }))
  const id = script.runAndGetId(network('100.97.88.0/25', { tags: ['tenant=other'] }))
  const otherId = script.runAndGetId(network('100.97.88.128/25', { holdHours: 2 }))
  script.run(allocate(id))
  script.run({ type: 'network.update', id, ifRevision: null, set: { tags: ['pci'] } })
  script.expectRefusal('merge-conflict', merge(id, otherId))
  script.expectRefusal('label-would-change', {
    type: 'network.delete',
    id,
    ifRevision: null,
    toParent: true,
  })
  script.run({ type: 'network.update', id, ifRevision: null, set: { tags: ['pci', 'tenant='] } })
  script.run(merge(id, otherId))
  script.run({ type: 'zone.create', name: 'kept.example', set: { networks: ['100.97.88.0/24'] } })
  script.run(resize(id, '100.97.88.0/23'))
  script.run({ ...resize(id, '100.97.88.0/22'), leavesZones: true })
  script.run(deleteNetwork(parentId))
}
