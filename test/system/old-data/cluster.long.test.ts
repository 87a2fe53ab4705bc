// The data directories of three nodes of every release open with nothing lost, after all nodes were stopped.
import type { Test } from 'tap'
import { COMMAND_VERSION_MIN } from '../../../src/ledger/index.js'
import { PREVIOUS_RELEASE } from '../../../src/lib/index.js'
import { readOfflineState } from '../../../src/store/index.js'
import { Host } from '../../dhcp/host.js'
import { isDeep } from '../../support/depth.js'
import { Daemon, dataDirectoryOf } from '../../support/processes.js'
import type { Release } from '../../support/releases.js'
import { t } from '../../support/tap.js'
import { commandVersionOf, stateHashes, untilNewestVersion } from '../cluster-queries.js'
import { runIpam } from '../run-ipam.js'
import { checkImports, stopAndCheck } from '../upgrade-older.js'
import { checkNothingLost, isOldestOrNewest, start, testEachRelease } from './checks.js'
import { clusterOn } from './stored-data.js'

testEachRelease(t, 'cluster', async (t, { release, directory, stored }) => {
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
  // Equal hashes show that the nodes have the same state, so it is usually enough to read one. The test of the
  // standalone node checks the imports and the files of every release.
  const checksAll = isDeep && isOldestOrNewest(release)
  for (const url of checksAll ? urls : [last.url]) await checkNothingLost(t, url, stored)
  if (checksAll) await checkImports(t, { url: last.url, token: stored.token }, stored.older)
  t.equal(new Set(await stateHashes(urls)).size, 1, 'the nodes have the same state')
  if (checksAll)
    for (const daemon of [first, second, last]) await stopAndCheck(t, daemon, stored.older)
})

/** Tries a rolling upgrade of the node. */
async function checkRefused(t: Test, old: Daemon, { schema }: Release): Promise<void> {
  const refusal = await runIpam('serve', ...old.options.args)
  t.match(refusal, { code: 1, text: /too old for a rolling upgrade.*ALL_STOPPED=true/s })
  t.match(refusal.text, PREVIOUS_RELEASE.commit)
  t.equal(readOfflineState(dataDirectoryOf(old))?.schema, schema, 'nothing was migrated')
}

function withConfirmation({ options }: Daemon): Daemon {
  const environment = { ...options.environment, IPAM_UPGRADE_ALL_STOPPED: 'true' }
  return new Daemon({ ...options, environment })
}
