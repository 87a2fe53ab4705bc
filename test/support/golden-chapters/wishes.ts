// Part of the script for the golden log: what is stored for others to apply needs its author's rights (command version 18).
import { grant } from '../../ledger/granted.js'
import { editWire, importOf } from '../../ledger/wish-commands.js'
import { allocate, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

export function wishes(script: GoldenScript, { admin }: ScriptUsers): void {
  const asAdmin = script.signedIn(admin, 'admin')
  const account = { type: 'service-account.create', username: 'wisher', role: 'member' } as const
  const member = script.runAndGetId(account, asAdmin)
  script.run(grant(member, 'manage', '100.93.71.0/24'), asAdmin)
  script.run(grant(member, 'allocate', '100.93.72.0/24'), asAdmin)
  const own = script.runAndGetId(network('100.93.71.0/24'))
  const other = script.runAndGetId(network('100.93.72.0/24'))
  script.run(network('100.93.73.0/24'))
  const asMember = script.signedIn(member)

  script.expectRefusal('not-granted', editWire(own, '100.93.72.0/24'), asMember)
  script.run(editWire(own, '100.93.72.0/24'), asAdmin)
  script.run(editWire(own, '100.93.72.0/24, 100.93.71.1'), asMember)
  const run = allocate(other, { count: 5 }, { tags: ['status=dhcp'] })
  script.expectRefusal('not-granted', run, asMember)

  const uid = 'wished'
  script.run(importOf(uid, '100.93.71.9', '100.93.73.9'), asMember)
  script.run({ type: 'import.apply', uid }, asAdmin)
  script.run({ type: 'import.advance', uid, part: 0, step: 0 })
}
