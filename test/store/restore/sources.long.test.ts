// The ownership of import sources survives a restore, on a real store.

import { join } from 'node:path'
import type { Command } from '../../../src/ledger/index.js'
import { checkStateFile, resetStateForNewCluster } from '../../../src/store/index.js'
import { cloudStep, hostStep, networkStep } from '../../ledger/features/sources/source-world.js'
import { importOf, nextRun } from '../../ledger/source-commands.js'
import { GENESIS } from '../../ledger/world.js'
import { t } from '../../support/tap.js'
import { dataDirectoryAfter, STATE_FILE } from '../check/damaged-state.js'
import { openStore } from '../support.js'

const uid = '5f0c1a2b3c4d'

t.test('a restored cluster knows its sources, their entries and what is missing', async t => {
  const steps = [
    networkStep('10.0.1.0/24'),
    hostStep('10.0.1.5'),
    hostStep('10.0.1.6'),
    cloudStep('10.0.1.1'),
    { type: 'source.mark-missing', kind: 'allocation', id: 2, ifRevision: null } as const,
  ]
  const commands: Command[] = [
    importOf(uid, steps, nextRun('aws')),
    { type: 'import.apply', uid },
    { type: 'import.advance', uid, part: 0, step: 0 },
  ]
  const directory = await dataDirectoryAfter(t, [GENESIS, ...commands])
  const path = join(directory, STATE_FILE)
  const member = { nodeId: 1, raftAddress: '', apiAddress: '', dataUuid: 'd-2' }
  resetStateForNewCluster(path, {
    ...{ action: 'cluster.restored', clusterUuid: 'c-2', member, removed: [] },
    ...{ effectsOff: true, termAbove: 0 },
  })
  t.same(checkStateFile(path).findings, [])
  const { sources } = (await openStore(t, directory)).reads
  const page = { afterId: 0, limit: 10 }
  const idsOf = (entries: readonly { readonly id: number }[]) => entries.map(({ id }) => id)
  t.has(sources.all(), [{ id: 1, name: 'aws', lastImportUid: uid }])
  t.same(sources.counts(1), { entries: 4, missing: 1 })
  t.same(idsOf(sources.networks(1, page)), [1])
  t.same(idsOf(sources.allocations(1, { afterId: 0, limit: 1 })), [1])
  t.same(idsOf(sources.allocations(1, { afterId: 1, limit: 10 })), [2])
  t.same(idsOf(sources.allocations(1, { ...page, isMissing: true })), [2])
  t.has(sources.reservations(1, page), [{ sourceId: 1, isCloud: true }])
})
