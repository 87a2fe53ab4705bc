// Part of the script for the golden log: a network inherits from a parent that the caller cannot see (command version 19).
import { ANY_NETWORK } from '../../../src/ledger/index.js'
import { grant } from '../../ledger/granted.js'
import { allocate, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function hiddenParents(script: GoldenScript): void {
  const site = 'above-19'
  const subnet = '100.99.19.128/25'
  script.run(network('100.99.19.0/24', { tags: [`site=${site}`, 'role=campus'] }))
  script.run(network(subnet))
  const account = { type: 'service-account.create', username: site, role: 'member' } as const
  const userId = script.runAndGetId(account)
  const member = script.signedIn(userId)
  script.run(grant(userId, 'allocate', subnet))
  const bySite = (role: string | null) => ({
    ...allocate(0),
    among: { ids: [], filter: { ...ANY_NETWORK, site, role } },
  })
  script.expectRefusal('no-network-matches', bySite('campus'), member)
  script.run(bySite(null), member)
}
