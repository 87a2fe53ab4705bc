// The backup of every release restores with nothing lost. At full depth, its imports are also applied and undone, and
// two nodes join the restored node of the oldest and of the newest release.
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeep } from '../../support/depth.js'
import { type Daemon, dataDirectoryOf, makeCluster } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { killOnTeardown, prepareJoiningNode, temporaryDirectory } from '../cluster-of-three.js'
import { stateHashes } from '../cluster-queries.js'
import { runIpam } from '../run-ipam.js'
import { withTestOptions } from '../upgrade-daemons.js'
import { checkImports } from '../upgrade-older.js'
import { write } from '../upgrade-plan.js'
import { checkNothingLost, isOldestOrNewest, start, testEachRelease } from './checks.js'
import { BACKUP_FILE, SECRET_FILE } from './stored-data.js'

testEachRelease(t, 'cluster', async (t, { release, directory: unpacked, stored }) => {
  const directory = temporaryDirectory(t)
  const first = withTestOptions((await makeCluster({ directory, nodes: 1 }))[0] as Daemon)
  copyFileSync(join(unpacked, SECRET_FILE), join(directory, 'secret'))
  const flags = ['--data-dir', dataDirectoryOf(first), '--config', join(directory, 'cluster.yaml')]
  t.match(await runIpam('restore', join(unpacked, BACKUP_FILE), ...flags), { code: 0 })
  await start(t, [first])
  await checkNothingLost(t, first.url, stored)
  if (!isDeep) return

  const site = { url: first.url, token: stored.token }
  const urls = [first.url]
  // A restore does not reuse the ids of the old members.
  for (const nodeId of isOldestOrNewest(release) ? [4, 5] : []) {
    const { daemon, peerAddress } = await prepareJoiningNode(
      { directory, daemons: [first] },
      nodeId,
    )
    killOnTeardown(t, [daemon])
    daemon.start()
    await write(site, '/api/v1/cluster/nodes', { node_id: nodeId, addr: peerAddress })
    await daemon.ready()
    await checkNothingLost(t, daemon.url, stored)
    urls.push(daemon.url)
  }
  await write(site, '/api/v1/cluster/confirm-data', {})
  await write(site, '/api/v1/effects', { enabled: true })
  await checkImports(t, site, stored.older)
  t.equal(new Set(await stateHashes(urls)).size, 1, 'the nodes have the same state')
})
