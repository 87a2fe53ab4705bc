// The data directories and backups of every release open with nothing lost, on a standalone node and on three nodes.
import { execFile } from 'node:child_process'
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import { COMMAND_VERSION_MIN } from '../../src/ledger/index.js'
import { readOfflineState } from '../../src/store/index.js'
import { restoreExtraCertificates } from '../support/extra-certificates.js'
import { Daemon, dataDirectoryOf, makeCluster, projectRoot } from '../support/processes.js'
import { RELEASES, type Release } from '../support/releases.js'
import { t } from '../support/tap.js'
import {
  killOnTeardown,
  logOf,
  prepareJoiningNode,
  startCluster,
  temporaryDirectory,
} from './cluster-of-three.js'
import { commandVersionOf, stateHashes, untilNewestVersion } from './cluster-queries.js'
import { call } from './http.js'
import { runIpam } from './run-ipam.js'
import { until } from './until.js'
import {
  createToken,
  standalone,
  withCurrentVersion,
  withOlderVersion,
  withTestOptions,
} from './upgrade-daemons.js'
import { differencesAfterRestore, readListsAfterRestore } from './upgrade-features.js'
import { historyDifferences, readHistory } from './upgrade-lists.js'
import {
  checkImports,
  LAST_OLD_CIDR,
  type Older,
  prepareOlder,
  stopAndCheck,
} from './upgrade-older.js'
import { write } from './upgrade-plan.js'

/** The build of a release, and the Node that runs it. */
type Program = { readonly node: string; readonly path: string }
/** What an old release stored and answered. */
type Stored = { readonly older: Older; readonly token: string }
type Backup = Stored & { readonly file: string; readonly secretFile: string }

const run = promisify(execFile)

restoreExtraCertificates()
t.setTimeout(60 * 60_000)

for (const release of RELEASES)
  t.test(`${release.version} (${release.commit.slice(0, 8)})`, async t => {
    const program = await build(release)
    await t.test('its standalone node needs no extra step', t => upgradeStandalone(t, program))
    await t.test('its cluster', async t => {
      const backup = await upgradeCluster(t, release, program)
      await t.test('its backup opens alone, and as three nodes', t => restore(t, backup))
    })
  })

async function build(release: Release): Promise<Program> {
  const node = nodeOf(release)
  const script = join(projectRoot(), 'bin', 'build-release.mjs')
  const { stdout } = await run(node, [script, release.commit], { maxBuffer: 64 << 20 })
  return { node, path: stdout.trim() }
}

/** The first releases do not build on today's Node, so .ci/release names a Node 20. Releases from 2.0.0 on refuse it. */
function nodeOf({ version }: Release): string {
  const { IPAM_OLDEST_NODE: folder } = process.env
  const runsOnOldest = Number.parseInt(version, 10) < 2
  return folder !== undefined && runsOnOldest ? join(folder, 'node') : process.execPath
}

function asRelease(daemon: Daemon, { node, path }: Program): Daemon {
  return new Daemon({ ...withOlderVersion(daemon, path).options, node })
}

async function start(t: Test, daemons: readonly Daemon[]): Promise<void> {
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()
  for (const daemon of daemons) await daemon.ready()
}

async function fill(url: string): Promise<Stored> {
  const token = await createToken(url)
  return { token, older: await prepareOlder({ url, token }) }
}

/** Stopping all nodes is an outage, which may extend DHCP leases as a restore does. */
async function checkNothingLost(t: Test, url: string, { token, older }: Stored): Promise<void> {
  const lists = await readListsAfterRestore({ url, token }, older.paths)
  t.same(differencesAfterRestore(older.lists, lists), [], `the lists of ${url}`)
  const history = await readHistory({ url, token }, LAST_OLD_CIDR)
  t.same(historyDifferences(older.history, history), [], `the history of ${url}`)
}

async function upgradeStandalone(t: Test, program: Program): Promise<void> {
  const current = withTestOptions(await standalone(temporaryDirectory(t), 'data'))
  const old = asRelease(current, program)
  await start(t, [old])
  const stored = await fill(old.url)
  await old.end('SIGTERM')
  await start(t, [current])
  await untilNewestVersion([current.url])
  await checkNothingLost(t, current.url, stored)
  await checkImports(t, { url: current.url, token: stored.token }, stored.older)
  await stopAndCheck(t, current, stored.older)
}

async function upgradeCluster(t: Test, release: Release, program: Program): Promise<Backup> {
  const cluster = await startCluster(t, daemon => asRelease(withTestOptions(daemon), program))
  const { directory, daemons, urls } = cluster
  const [oldFirst, , oldLast] = daemons as [Daemon, Daemon, Daemon]
  const stored = await fill(oldFirst.url)
  const file = join(directory, 'old.backup')
  await run(program.node, [program.path, 'backup', file, '--server', oldFirst.url])
  const isTooOld = release.commandVersion < COMMAND_VERSION_MIN
  if (isTooOld) await checkRefused(t, oldFirst, release)
  for (const daemon of daemons) await daemon.end('SIGTERM')

  const [first, second, last] = daemons.map(withConfirmation) as [Daemon, Daemon, Daemon]
  await start(t, [first, second])
  t.equal(await commandVersionOf(first.url), COMMAND_VERSION_MIN, 'while a member is absent')
  if (isTooOld) {
    oldLast.start()
    await until('the old node is refused', () => /program-too-old/.test(logOf(first)))
    t.equal((await call(oldLast.url, '/readyz').catch(() => null))?.status ?? 503, 503)
    await oldLast.end('SIGTERM')
  }
  await start(t, [last])
  await untilNewestVersion(urls)
  for (const url of urls) await checkNothingLost(t, url, stored)
  await checkImports(t, { url: last.url, token: stored.token }, stored.older)
  t.equal(new Set(await stateHashes(urls)).size, 1, 'the nodes have the same state')
  for (const daemon of [first, second, last]) await stopAndCheck(t, daemon, stored.older)
  return { ...stored, file, secretFile: join(directory, 'secret') }
}

/** Tries a rolling upgrade of the node, and then starts its old release again. */
async function checkRefused(t: Test, old: Daemon, { schema }: Release): Promise<void> {
  await old.end('SIGTERM')
  const refusal = await runIpam('serve', ...old.options.args)
  t.match(refusal, { code: 1, text: /too old for a rolling upgrade.*ALL_STOPPED=true/s })
  t.equal(readOfflineState(dataDirectoryOf(old))?.schema, schema, 'nothing was migrated')
  await start(t, [old])
}

function withConfirmation(old: Daemon): Daemon {
  const { node: _, ...options } = withCurrentVersion(old).options
  const environment = { ...options.environment, IPAM_UPGRADE_ALL_STOPPED: 'true' }
  return new Daemon({ ...options, environment })
}

async function restore(t: Test, backup: Backup): Promise<void> {
  const directory = temporaryDirectory(t)
  const first = withTestOptions((await makeCluster({ directory, nodes: 1 }))[0] as Daemon)
  copyFileSync(backup.secretFile, join(directory, 'secret'))
  const config = ['--config', join(directory, 'cluster.yaml')]
  const restored = await runIpam(
    'restore',
    backup.file,
    '--data-dir',
    dataDirectoryOf(first),
    ...config,
  )
  t.match(restored, { code: 0 })
  await start(t, [first])
  await checkNothingLost(t, first.url, backup)

  const site = { url: first.url, token: backup.token }
  const urls = [first.url]
  // A restore does not reuse the ids of the old members.
  for (const nodeId of [4, 5]) {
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
