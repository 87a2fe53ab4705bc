// Invitations on a real store: they outlast a restart, but not a restore or a recovery.
import { join } from 'node:path'
import { readOfflineState, resetStateForNewCluster } from '../../src/store/index.js'
import { GENESIS } from '../ledger/world.js'
import { t } from '../support/tap.js'
import { dataDirectoryAfter, STATE_FILE } from './check/damaged-state.js'

for (const action of ['cluster.restored', 'cluster.recovered'] as const)
  t.test(`invitations are stored, and void after ${action}`, async t => {
    const directory = await dataDirectoryAfter(t, [
      GENESIS,
      { type: 'invitation.create', hashes: ['a', 'b'], replaces: null },
      {
        type: 'invitation.use',
        hash: 'a',
        nonceHash: 'n',
        raftAddress: 'n2:1',
        apiAddress: 'n2:2',
      },
    ])
    t.has(readOfflineState(directory)?.cluster, {
      members: [{ nodeId: 1 }, { nodeId: 2, invited: true }],
      invitations: [{ use: { nodeId: 2, nonceHash: 'n' } }, { hash: 'b', use: null }],
    })
    const member = { nodeId: 1, raftAddress: '', apiAddress: '', dataUuid: 'd-2' }
    const refounding = { action, clusterUuid: 'c-2', member, removed: [] }
    resetStateForNewCluster(join(directory, STATE_FILE), {
      ...refounding,
      effectsOff: true,
      termAbove: 0,
    })
    const cluster = readOfflineState(directory)?.cluster
    t.equal(cluster?.clusterUuid, 'c-2')
    t.equal(cluster?.invitations, undefined)
  })
