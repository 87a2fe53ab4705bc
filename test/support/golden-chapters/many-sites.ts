// Part of the script for the golden log: wide filters, long lists of relays, and the limit on previews (command version 19).
import { ANY_NETWORK, type Command, IMPORTS_MAX } from '../../../src/ledger/index.js'
import { reportRelays } from '../../ledger/dhcp-commands.js'
import { allocate, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function manySites(script: GoldenScript): void {
  script.run(network('100.119.0.0/16', { tags: ['tenant=wide', 'status=container'] }))
  for (let block = 8; block >= 0; block--) {
    const steps = Array.from({ length: 114 }, (_, n) => network(`100.119.${block}.${n * 2}/31`))
    script.run({ type: 'transaction', steps } as Command)
  }
  const among = { ids: [], filter: { ...ANY_NETWORK, tenant: 'wide' } }
  script.expectRefusal('too-many-networks', { ...allocate(0, { count: 3 }), among })
  for (const count of [1, 2, 1]) script.run({ ...allocate(0, { count }), among })

  script.run(reportRelays(257))

  const file = { name: null, about: '{}', partCount: 1, stepCount: 0, rows: '', steps: '[]' }
  for (let n = 0; n <= IMPORTS_MAX; n++) {
    const uid = `applied-${n}`
    script.run({ type: 'import.create', uid, ...file })
    script.run({ type: 'import.apply', uid })
    script.run({ type: 'import.advance', uid, part: 0, step: 0 })
  }
  for (let n = 0; n <= IMPORTS_MAX; n++)
    script.run({ type: 'import.create', uid: `preview-${n}`, ...file })
  for (const uid of ['applied-0', 'preview-0'])
    script.expectRefusal('import-not-found', { type: 'import.apply', uid })
  script.run({ type: 'import.apply', uid: `applied-${IMPORTS_MAX}` })
}
