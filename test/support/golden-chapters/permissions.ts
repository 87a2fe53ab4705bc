// Part of the script for the golden log. From command version 9, the permission follows from the command; before it,
// only the one that the principal names is checked.
import type { Command } from '../../../src/ledger/index.js'
import { allocate, expire, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

export function claimedPermissions(script: GoldenScript, { reader }: ScriptUsers): void {
  script.run(network('172.27.8.0/24'), script.signedIn(reader))
  script.run(expire(), script.signedIn(reader))
}

export function derivedPermissions(script: GoldenScript, users: ScriptUsers): void {
  const { admin, manager, reader } = users
  const [asAdmin, asManager] = [script.signedIn(admin), script.signedIn(manager)]
  const asReader = script.signedIn(reader)
  const create = network('172.27.9.0/24')
  script.expectRefusal('not-permitted', create, asReader)
  const steps = [allocate(script.runAndGetId(create, asManager))]
  for (const type of ['bulk', 'transaction'] as const) {
    script.expectRefusal('not-permitted', { type, steps }, asReader)
    script.run({ type, steps }, script.signedIn(reader, 'open'))
  }
  script.expectRefusal('not-permitted', expire(), asAdmin)
  script.expectRefusal('not-permitted', expire(), script.signedIn(admin, 'open'))

  const edit = (set: Command<'user.update'>['set']) =>
    ({ type: 'user.update', id: reader, ifRevision: null, set }) as const
  script.run(edit({ email: 'reader@example.org' }), asReader)
  script.expectRefusal('not-permitted', edit({ theme: 'dark' }), asManager)
  script.expectRefusal('not-permitted', edit({ role: 'manager' }), asReader)
  script.run(edit({ role: 'manager' }), asAdmin)
}
