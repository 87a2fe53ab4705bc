// Part of the script for the golden log: deleting a site that has DHCP leases, and undoing that (command version 20).
import {
  deleteSite,
  deleteWithContents,
  forced,
  undoDeletion,
} from '../../ledger/deletion-commands.js'
import { lease, setScope } from '../../ledger/dhcp-scopes.js'
import { range } from '../../ledger/range-commands.js'
import { allocate, network, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function forcedDeletions(script: GoldenScript): void {
  const mac = '02:00:00:00:20:07'
  const id = script.runAndGetId(network('100.93.150.0/24', { tags: ['site=leased'] }))
  const rangeIds = [script.runAndGetId(range(id, '100.93.150.100', '100.93.150.109'))]
  script.run(setScope(id, rangeIds))
  const hostId = script.runAndGetId({ ...allocate(id), facts: { mac } })
  script.run({ type: 'dhcp.promise', id: hostId, key: '01', mac, seconds: 7200 })
  script.run(lease(id, '100.93.150.100', 1, 'leased-laptop'))
  script.run(release(script.runAndGetId(lease(id, '100.93.150.101', 2))))
  script.expectRefusal('lease-in-the-way', deleteSite('leased'))
  script.expectRefusal('scope-enabled', forced(deleteSite('leased')))
  script.run(setScope(id, rangeIds, { enabled: false }))
  const { revision } = script.tryRun(forced(deleteSite('leased')))
  script.restart()
  script.run(undoDeletion(revision))
  script.expectRefusal('lease-in-the-way', deleteWithContents(id))
  script.run(forced(deleteWithContents(id)))
}
