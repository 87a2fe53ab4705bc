// Part of the script for the golden log: one update key serves several zones (command version 19).
import type { Command, Result } from '../../../src/ledger/index.js'
import { grant } from '../../ledger/granted.js'
import { zone } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

const FIRST = 'first-keyed.example'
const SECOND = 'second-keyed.example'
const NAME = 'shared'

const idOfKey = (result: Result): number => (result.type === 'zone-key' ? result.key.id : 0)

export function sharedKeys(script: GoldenScript): void {
  const firstId = script.runAndGetId(zone(FIRST))
  const secondId = script.runAndGetId(zone(SECOND))
  const addMember = (username: string): number =>
    script.runAndGetId({ type: 'service-account.create', username, role: 'member' })
  const ownerId = addMember('key-owner')
  const otherId = addMember('key-neighbour')
  for (const userId of [ownerId, otherId])
    for (const id of [firstId, secondId])
      script.run(grant(userId, 'manage', { kind: 'zone', id, cidr: null }))
  const owner = script.signedIn(ownerId)
  const other = script.signedIn(otherId)

  const terms = { name: NAME, names: ['*'], types: ['TXT'], mayTransfer: false }
  const create = { type: 'zone-key.create', zone: FIRST, secret: 'sealed.1.a.b', ...terms } as const
  const share = { type: 'zone-key.share', zone: SECOND, matchedId: null, ...terms } as const
  script.expectRefusal('zone-key-not-owned', share, owner)
  const matchedId = idOfKey(script.run(create, owner))
  script.expectRefusal('zone-key-exists', { ...create, zone: SECOND }, owner)
  script.expectRefusal('zone-key-not-owned', share)
  script.expectRefusal('zone-key-not-owned', share, other)
  script.expectRefusal('zone-key-exists', { ...share, matchedId }, other)
  script.expectRefusal('zone-key-exists', { ...share, matchedId: matchedId + 1 }, owner)
  script.expectRefusal('zone-key-owner-lacks-right', { ...share, mayTransfer: true }, owner)
  const keyId = idOfKey(script.run({ ...share, matchedId }, owner))
  script.expectRefusal('zone-key-exists', share, owner)
  script.run({ type: 'secret.seal', what: 'tsig', id: `key ${keyId}`, sealed: 'sealed.1.c.d' })
  script.restart()

  const updateOf = (name: string): Command => {
    const change = { kind: 'add', name, recordType: 'TXT', data: '"a"', ttl: 60 } as const
    return { type: 'record.apply', key: NAME, keyId, prerequisites: [], changes: [change] }
  }
  script.expectRefusal('dns-update-refused', updateOf(FIRST))
  script.expectRefusal('zone-has-keys', { type: 'zone.delete', name: SECOND, ifRevision: null })
  script.run({ type: 'zone-key.delete', zone: FIRST, name: NAME }, other)
  script.run(updateOf(SECOND))
  script.run({ ...share, zone: FIRST }, owner)

  const revoke = { type: 'zone-key.revoke', zone: FIRST, name: NAME } as const
  script.expectRefusal('zone-key-not-owned', revoke, other)
  script.run(revoke, owner)
  script.expectRefusal('zone-key-not-found', updateOf(SECOND))
  script.run(create)
  script.run(share)
}
