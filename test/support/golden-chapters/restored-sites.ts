// Part of the script for the golden log: restores after a site's rename or a VLAN's reuse (command version 20).
import { deleteWithContents, undoDeletion } from '../../ledger/deletion-commands.js'
import { grant } from '../../ledger/granted.js'
import { updateSubnet } from '../../ledger/office.js'
import {
  allocate,
  network,
  number,
  numberPool,
  release,
  releaseNumber,
  restore,
} from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function restoredSites(script: GoldenScript): void {
  const tags = ['site=weimar']
  const stayingId = script.runAndGetId(network('100.99.210.0/24', { tags }))
  const deletedId = script.runAndGetId(network('100.99.211.0/24', { tags }))
  const hostId = script.runAndGetId({ ...allocate(stayingId), tags })
  const ids = { rangeStart: 1, rangeEnd: 9 }
  script.run(numberPool('thuringia', { kind: 'vlan', format: null, administrator: 'east', ...ids }))
  const vlan = script.run(number('thuringia', '5'))
  if (vlan.type === 'number') script.run(updateSubnet(deletedId, { vlanClaimId: vlan.number.id }))
  script.run(release(hostId))
  script.run(deleteWithContents(deletedId))
  const revision = script.entries.length
  script.run(releaseNumber('thuringia', '5'))
  script.run(number('thuringia', '5'))
  const relabels = [{ kind: 'network', value: 'erfurt', ids: [stayingId] }] as const
  script.run({ type: 'site.rename', from: ['weimar'], to: 'erfurt', title: null, relabels })

  const username = 'erfurt'
  const userId = script.runAndGetId({ type: 'service-account.create', username, role: 'member' })
  script.run(grant(userId, 'manage', '100.99.210.0/23', { prefixLengthMin: 25 }))
  script.expectRefusal('grant-limit', undoDeletion(revision), script.signedIn(userId))
  script.expectRefusal('vlan-id-taken', undoDeletion(revision))
  script.run(releaseNumber('thuringia', '5'))
  script.run(undoDeletion(revision))
  script.run(restore(hostId))
  const edit = { type: 'network.update', id: stayingId, ifRevision: null, set: { tags } } as const
  script.run({ type: 'transaction', steps: [edit], undoes: revision })
}
