// Part of the script for the golden log: a source creates, marks and removes entries, and is forgotten (command
// version 20).
import type { ImportCommand } from '../../../src/ledger/index.js'
import { subnet } from '../../ledger/office.js'
import { resize } from '../../ledger/reshaping.js'
import { importOf, nextRun, removal } from '../../ledger/source-commands.js'
import { allocate, deleteNetwork, network } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

const name = 'aws-prod'
const vrf = 'default'

export function sources(script: GoldenScript): void {
  const run = () => nextRun(script.source(name) ?? name)
  const runToItsEnd = (type: 'import.apply' | 'import.undo', uid: string): void => {
    script.run({ type, uid })
    for (let now = script.import(uid); now?.state.endsWith('ing'); now = script.import(uid))
      script.run({ type: 'import.advance', uid, part: now.part, step: now.step })
  }
  const sync = (uid: string, steps: readonly ImportCommand[]): void => {
    script.run(importOf(uid, steps, run()))
    runToItsEnd('import.apply', uid)
  }
  const parentId = script.runAndGetId(network('198.19.208.0/21'))
  const manualId = script.runAndGetId(allocate(parentId))
  sync('50c0ce000001', [
    ...['198.19.209', '198.19.210', '198.19.211'].flatMap((prefix): ImportCommand[] => [
      subnet(`${prefix}.0/24`) as ImportCommand,
      { type: 'reservation.add', uid: prefix, vrf, ip: `${prefix}.1`, isCloud: true },
    ]),
    { type: 'allocation.create', vrf, place: { ip: '198.19.209.10' } },
  ])
  const networkIds = script.ownedNetworks().map(({ id }) => id)
  script.run(allocate(networkIds[2] as number))
  // All of these entries get the same revision.
  sync('50c0ce000002', [
    { type: 'source.adopt', kind: 'allocation', id: manualId, ifRevision: null },
    ...networkIds.map(
      (id): ImportCommand => ({
        type: 'source.mark-missing',
        kind: 'network',
        id,
        ifRevision: null,
      }),
    ),
  ])
  script.run(importOf('50c0ce000003', [], run()))
  sync('50c0ce000004', [
    removal('allocation', { id: manualId, revision: script.ownedNetworks()[0]?.revision ?? 0 }),
    ...script.ownedNetworks().map(one => removal('network', one)),
  ])
  script.expectRefusal('source-changed', { type: 'import.apply', uid: '50c0ce000003' })
  runToItsEnd('import.undo', '50c0ce000004')
  script.run({ type: 'source.record-run', run: { ...run(), expectedIntervalMs: 3_600_000 } })
  script.run(resize(networkIds[0] as number, '198.19.209.0/25'))
  script.run(deleteNetwork(networkIds[1] as number))
  script.run({ type: 'source.record-run', run: nextRun('git') })
  script.run({ type: 'source.forget', name: 'git' })
}
