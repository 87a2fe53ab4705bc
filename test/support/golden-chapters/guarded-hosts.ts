// Part of the script for the golden log: a member takes over no host and writes no Ansible setting (command version 20).
import type { ImportCommand } from '../../../src/ledger/index.js'
import { grant } from '../../ledger/granted.js'
import { host } from '../../ledger/import-samples.js'
import { allocate, moveHost, network, release, restore } from '../../ledger/world.js'
import { hostWith, rename } from '../../ledger/zone-commands.js'
import type { GoldenScript } from '../golden-script.js'

const UID = '9a4ded000001'
const customFields = { ansible_port: 2222 }

export function guardedHosts(script: GoldenScript): void {
  const hers = script.runAndGetId(network('198.19.230.0/24'))
  const theirs = script.runAndGetId(network('198.19.231.0/24'))
  const account = { type: 'service-account.create', username: 'guarded', role: 'member' } as const
  const userId = script.runAndGetId(account)
  const member = script.signedIn(userId)
  script.run(grant(userId, 'manage', '198.19.230.0/24'))
  const spare = script.runAndGetId(hostWith(hers, '198.19.230.1', 'guarded-spare', customFields))
  script.run(hostWith(theirs, '198.19.231.1', 'guarded-db', {}))
  const namesake = script.runAndGetId(hostWith(hers, '198.19.230.2', 'guarded-db', {}))

  const takeover = rename(spare, 'guarded-db')
  script.expectRefusal('invalid', takeover, member)
  const steps = [allocate(hers), takeover]
  script.expectRefusal('step-refused', { type: 'transaction', steps }, member)
  script.expectRefusal('invalid', hostWith(hers, '198.19.230.3', 'own', customFields), member)
  script.run(release(namesake), member)
  script.restart()
  script.run(restore(namesake), member)

  const commands: ImportCommand[] = [
    host('198.19.230.4', { facts: { customFields } }),
    takeover,
    host('198.19.230.5'),
  ]
  const text = JSON.stringify(commands.map((command, row) => ({ row, command })))
  const file = { uid: UID, name: null, about: '{}', rows: '', steps: text }
  script.run({ type: 'import.create', ...file, partCount: 1, stepCount: commands.length }, member)
  script.run({ type: 'import.apply', uid: UID }, member)
  script.run({ type: 'import.advance', uid: UID, part: 0, step: 0 })

  script.run(moveHost(spare, { ip: '198.19.230.6' }), member)
  script.expectRefusal('invalid', restore(spare), member)
}
