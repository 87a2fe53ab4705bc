// Part of the script for the golden log: deleting a site and a network, and undoing that (command version 19).
import { deleteSite, deleteWithContents, undoDeletion } from '../../ledger/deletion-commands.js'
import { lease, setScope } from '../../ledger/dhcp-scopes.js'
import { reserve, updateSubnet } from '../../ledger/office.js'
import { range } from '../../ledger/range-commands.js'
import {
  allocate,
  block,
  deleteNetwork,
  network,
  number,
  numberPool,
  pool,
  release,
} from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function deletions(script: GoldenScript): void {
  const parentId = script.runAndGetId(network('100.117.0.0/16'))
  script.run(network('100.117.0.0/20', { tags: ['site=closing'] }))
  const id = script.runAndGetId(network('100.117.1.0/24', { holdHours: 1 }))
  const otherId = script.runAndGetId(network('100.117.2.0/24', { tags: ['site=staying'] }))
  script.run(pool('closing-links', '100.117.3.0/24'))
  script.run(block('closing-links', 30))
  script.run(
    numberPool('closing', {
      kind: 'vlan',
      format: null,
      administrator: 'closing',
      rangeStart: 1,
      rangeEnd: 9,
    }),
  )
  const vlan = script.run(number('closing', '5'))
  if (vlan.type === 'number') script.run(updateSubnet(id, { vlanClaimId: vlan.number.id }))
  script.run(setScope(id, [script.runAndGetId(range(id, '100.117.1.100', '100.117.1.109'))]))
  script.run({ ...allocate(id), holder: 'closing/web' })
  script.run(release(script.runAndGetId(allocate(id))))
  script.run(reserve('100.117.1.9'))
  script.expectRefusal('site-in-use', deleteSite('closing', false))
  script.expectRefusal('deletion-changed', { ...deleteSite('closing'), ifContents: 'stale' })
  const { revision } = script.tryRun(deleteSite('closing'))
  const takenId = script.runAndGetId(allocate(parentId, { ip: '100.117.0.1' }))
  script.expectRefusal('taken-since-deletion', undoDeletion(revision))
  script.run(release(takenId))
  script.restart()
  script.run(undoDeletion(revision))
  script.expectRefusal('changed-since-deletion', undoDeletion(revision))
  script.run(undoDeletion(script.tryRun(deleteNetwork(otherId)).revision))
  script.run(undoDeletion(script.tryRun(deleteWithContents(id)).revision))
  script.run(lease(id, '100.117.1.100', 1))
  script.expectRefusal('lease-in-the-way', deleteWithContents(id))
}
