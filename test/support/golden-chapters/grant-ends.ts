// Part of the script for the golden log: grants that end or shrink with their networks (command version 21).
import { deleteWithContents, undoDeletion } from '../../ledger/deletion-commands.js'
import { grant } from '../../ledger/granted.js'
import { childNetwork, deleteNetwork, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function grantEnds(script: GoldenScript): void {
  const username = 'former-tenant'
  const userId = script.runAndGetId({ type: 'service-account.create', username, role: 'member' })
  const parentId = script.runAndGetId(network('100.101.240.0/22'))
  const id = script.runAndGetId(network('100.101.240.0/23'))
  script.run(grant(userId, 'manage', '100.101.240.0/23'))
  script.run(deleteWithContents(id))
  script.run(undoDeletion(script.entries.length))

  const resize = (cidr: string) => ({ type: 'network.resize', id, ifRevision: null, cidr }) as const
  script.run(resize('100.101.240.0/24'))
  const undoes = script.entries.length
  script.run({ type: 'transaction', steps: [resize('100.101.240.0/23')], undoes })

  script.run(deleteNetwork(id), script.signedIn(userId))
  script.run(childNetwork(parentId, 23))
  script.expectRefusal('space-set-aside', childNetwork(parentId, 24))
}
