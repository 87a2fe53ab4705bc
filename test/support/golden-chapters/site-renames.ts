// Part of the script for the golden log: renaming a site (command version 19).
import type { Command } from '../../../src/ledger/index.js'
import { grant } from '../../ledger/granted.js'
import { allocate, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function siteRenames(script: GoldenScript): void {
  const cidr = '100.99.200.0/24'
  const networkId = script.runAndGetId(network(cidr, { tags: ['site=Jena'] }))
  const hostId = script.runAndGetId({ ...allocate(networkId), tags: ['site=jena', 'web'] })
  script.run(network('100.99.201.0/24', { tags: ['site=suhl'] }))
  const rename = (to: string, hostIds = [hostId]): Command<'site.rename'> => ({
    type: 'site.rename',
    from: ['Jena', 'jena'],
    to,
    title: null,
    relabels: [
      { kind: 'network', value: to, ids: [networkId] },
      { kind: 'allocation', value: to, ids: hostIds },
    ],
  })
  script.expectRefusal('tag-exists', rename('suhl'))
  script.expectRefusal('tag-in-use', rename('gera', []))
  const userId = script.runAndGetId({
    type: 'service-account.create',
    username: 'jena',
    role: 'member',
  })
  script.run(grant(userId, 'allocate', cidr))
  script.expectRefusal('not-granted', rename('gera'), script.signedIn(userId))
  script.run(grant(userId, 'manage', '100.99.200.0/23'))
  script.run(rename('gera'), script.signedIn(userId))
}
