// The data directories and backups of every release open with nothing lost, on a standalone node and on three nodes.
// old-data/record.ts stored them, with what each release answered.
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { COMMAND_VERSION_MIN } from '../../src/ledger/index.js'
import { readOfflineState } from '../../src/store/index.js'
import { Host } from '../dhcp/host.js'
import { needsLab } from '../dhcp/lab.js'
import { isDeep } from '../support/depth.js'
import { Daemon, dataDirectoryOf, makeCluster } from '../support/processes.js'
import { RELEASES, type Release } from '../support/releases.js'
import { t } from '../support/tap.js'
import { killOnTeardown, prepareJoiningNode, temporaryDirectory } from './cluster-of-three.js'
import { commandVersionOf, stateHashes, untilNewestVersion } from './cluster-queries.js'
import {
  BACKUP_FILE,
  clusterOn,
  SECRET_FILE,
  STANDALONE_DIRECTORY,
  type Stored,
  setClockOfChildren,
  unpack,
} from './old-data/stored-data.js'
import { runIpam } from './run-ipam.js'
import { standalone, withTestOptions } from './upgrade-daemons.js'
import { differencesAfterRestore, readListsAfterRestore } from './upgrade-features.js'
import { historyDifferences, readHistory } from './upgrade-lists.js'
import { checkImports, LAST_OLD_CIDR, stopAndCheck } from './upgrade-older.js'
import { write } from './upgrade-plan.js'

const { skip } = needsLab('faketime')

for (const release of RELEASES)
  t.test(`${release.version} (${release.commit.slice(0, 8)})`, { skip }, async t => {
    const directory = temporaryDirectory(t)
    const { standalone, cluster } = unpack(release, directory)
    await t.test('its standalone node needs no extra step', t =>
      upgradeStandalone(t, directory, standalone),
    )
    await t.test('its cluster', t => upgradeCluster(t, release, directory, cluster))
    await t.test('its backup opens alone, and as three nodes', t => restore(t, directory, cluster))
  })

async function start(t: Test, daemons: readonly Daemon[]): Promise<void> {
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()
  for (const daemon of daemons) await daemon.ready()
}

/** Stopping all nodes is an outage, which may extend DHCP leases as a restore does. */
async function checkNothingLost(t: Test, url: string, { token, older }: Stored): Promise<void> {
  const lists = await readListsAfterRestore({ url, token }, older.paths)
  t.same(differencesAfterRestore(older.lists, lists), [], `the lists of ${url}`)
  const history = await readHistory({ url, token }, LAST_OLD_CIDR)
  t.same(historyDifferences(older.history, history), [], `the history of ${url}`)
}

async function upgradeStandalone(t: Test, directory: string, stored: Stored): Promise<void> {
  setClockOfChildren(stored.stoppedMs)
  const current = withTestOptions(await standalone(directory, STANDALONE_DIRECTORY))
  await start(t, [current])
  await untilNewestVersion([current.url])
  await checkNothingLost(t, current.url, stored)
  await checkImports(t, { url: current.url, token: stored.token }, stored.older)
  await stopAndCheck(t, current, stored.older)
}

async function upgradeCluster(
  t: Test,
  release: Release,
  directory: string,
  stored: Stored,
): Promise<void> {
  setClockOfChildren(stored.stoppedMs)
  const host = await Host.open()
  t.teardown(() => host.close())
  const daemons = await clusterOn(host, directory)
  const urls = daemons.map(({ url }) => url)
  if (release.commandVersion < COMMAND_VERSION_MIN)
    await checkRefused(t, daemons[0] as Daemon, release)

  const [first, second, last] = daemons.map(withConfirmation) as [Daemon, Daemon, Daemon]
  await start(t, [first, second])
  t.equal(await commandVersionOf(first.url), COMMAND_VERSION_MIN, 'while a member is absent')
  await start(t, [last])
  await untilNewestVersion(urls)
  // The hashes below show that the nodes have the same state, so CI examines only one of them.
  const examined = isDeep ? [first, second, last] : [last]
  for (const { url } of examined) await checkNothingLost(t, url, stored)
  await checkImports(t, { url: last.url, token: stored.token }, stored.older)
  t.equal(new Set(await stateHashes(urls)).size, 1, 'the nodes have the same state')
  for (const daemon of examined) await stopAndCheck(t, daemon, stored.older)
}

/** Tries a rolling upgrade of the node. */
async function checkRefused(t: Test, old: Daemon, { schema }: Release): Promise<void> {
  const refusal = await runIpam('serve', ...old.options.args)
  t.match(refusal, { code: 1, text: /too old for a rolling upgrade.*ALL_STOPPED=true/s })
  t.equal(readOfflineState(dataDirectoryOf(old))?.schema, schema, 'nothing was migrated')
}

function withConfirmation({ options }: Daemon): Daemon {
  const environment = { ...options.environment, IPAM_UPGRADE_ALL_STOPPED: 'true' }
  return new Daemon({ ...options, environment })
}

async function restore(t: Test, unpacked: string, backup: Stored): Promise<void> {
  setClockOfChildren(backup.stoppedMs)
  const directory = temporaryDirectory(t)
  const first = withTestOptions((await makeCluster({ directory, nodes: 1 }))[0] as Daemon)
  copyFileSync(join(unpacked, SECRET_FILE), join(directory, 'secret'))
  const config = ['--config', join(directory, 'cluster.yaml')]
  const restored = await runIpam(
    'restore',
    join(unpacked, BACKUP_FILE),
    '--data-dir',
    dataDirectoryOf(first),
    ...config,
  )
  t.match(restored, { code: 0 })
  await start(t, [first])
  await checkNothingLost(t, first.url, backup)

  const site = { url: first.url, token: backup.token }
  const urls = [first.url]
  // A restore does not reuse the ids of the old members. Nodes that join get today's format, so CI leaves them out.
  for (const nodeId of isDeep ? [4, 5] : []) {
    const { daemon, peerAddress } = await prepareJoiningNode(
      { directory, daemons: [first] },
      nodeId,
    )
    killOnTeardown(t, [daemon])
    daemon.start()
    await write(site, '/api/v1/cluster/nodes', { node_id: nodeId, addr: peerAddress })
    await daemon.ready()
    await checkNothingLost(t, daemon.url, backup)
    urls.push(daemon.url)
  }
  await write(site, '/api/v1/cluster/confirm-data', {})
  await write(site, '/api/v1/effects', { enabled: true })
  await checkImports(t, site, backup.older)
  t.equal(new Set(await stateHashes(urls)).size, 1, 'the nodes have the same state')
}
