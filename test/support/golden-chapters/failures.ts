// Golden log commands around bugs in rules: one that version 8 had, and what the leader does with work that fails.
import { reserve } from '../../ledger/office.js'
import { allocate, expire, HOUR_MS, network, renew } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

/** Run it before the cluster reaches version 9. This merge stopped the programs whose latest version was 8. */
export function mergeThatThrew(script: GoldenScript): void {
  const id = script.runAndGetId(network('172.27.3.0/24'))
  script.run(allocate(id, { prefixLength: 28 }))
  const inner = script.runAndGetId(network('172.27.3.16/28'))
  script.run(reserve('172.27.3.20'))
  const merge = { type: 'network.merge', id, ifRevision: null, others: [inner] } as const
  const idempotency = { scopeHash: 'merge', requestHash: 'merge' }
  script.expectRefusal('internal-error', merge, { idempotency })
  script.expectRefusal('internal-error', merge, { idempotency })
}

export function workSetAside(script: GoldenScript, { admin }: ScriptUsers): void {
  // Ends whatever earlier chapters left, so that the lease below is the first to be due.
  script.wait(10_000 * HOUR_MS)
  script.run(expire())
  const networkId = script.runAndGetId(network('172.27.4.0/24'))
  const id = script.runAndGetId(allocate(networkId, { count: 1 }, { ttlMs: HOUR_MS }))
  const row = {
    type: 'row.set-aside',
    kind: 'allocation',
    id,
    revision: script.entries.length,
  } as const
  script.run(allocate(networkId, { count: 1 }, { ttlMs: HOUR_MS }))
  script.expectRefusal('invalid', row)
  script.wait(HOUR_MS)
  script.run(row)
  script.restart()
  script.run(expire())
  script.run(renew(id, HOUR_MS))
  script.wait(HOUR_MS)
  script.run(expire())

  const asAdmin = script.signedIn(admin, 'update')
  const uid = 'stopped'
  const file = { name: null, about: '{}', partCount: 1, stepCount: 0, rows: '', steps: '[]' }
  script.run({ type: 'import.create', uid, ...file }, asAdmin)
  script.expectRefusal('import-state', { type: 'import.stop', uid })
  script.run({ type: 'import.apply', uid }, asAdmin)
  script.run({ type: 'import.stop', uid })

  const work = { resourceType: 'host', operation: 'add', tags: ['a'] } as const
  const job = script.runAndGetId(
    { type: 'job.create', ...work, items: [{ key: 'a', id }] },
    asAdmin,
  )
  script.run({ type: 'job.stop', id: job })
  script.expectRefusal('invalid', { type: 'job.stop', id: job })
}
