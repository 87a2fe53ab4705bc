// The main thread of a serving node never syncs a file, because it could answer nothing while the disk is slow.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { currentDatabasePath } from '../../../src/store/directory-layout.js'
import { fetchBackup } from '../../support/backup-key.js'
import { atFullDepth } from '../../support/depth.js'
import { Daemon, dataDirectoryOf, freePorts, makeCluster } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { killOnTeardown, prepareJoiningNode, temporaryDirectory } from '../cluster-of-three.js'
import { metricOf } from '../cluster-queries.js'
import { canFailCalls } from '../disk-faults/faulty-disk.js'
import { allocate, call, createNetwork } from '../http.js'
import { until } from '../until.js'
import { SyncWatch } from './sync-watch.js'

const skip = canFailCalls ? false : 'needs Linux and cc'
/** These make a little more than the 32 MiB from which a checkpoint copies the write-ahead log. */
const WRITES_PER_COPY = 80
/** Long enough for a checkpoint that finds the node idle. */
const QUIET_MS = 2500
const SHORT_RAFT_LOG = { IPAM_RAFT_COMPACT_ENTRIES: '100', IPAM_RAFT_TAIL_ENTRIES: '100' }

function walOf(daemon: Daemon): Buffer {
  return readFileSync(`${currentDatabasePath(dataDirectoryOf(daemon))}-wal`)
}

/** SQLite changes the salt in the log's header at each reset. */
function saltOf(daemon: Daemon): string {
  return walOf(daemon).toString('hex', 16, 24)
}

async function writeMuch({ url }: Daemon, networkId: string): Promise<void> {
  const field = (at: number) => [`note_${at}`, 'x'.repeat(1000)]
  const fields = Object.fromEntries(Array.from({ length: 20 }, (_, at) => field(at)))
  const steps = Array(20).fill({ allocate: { network_id: networkId, custom_fields: fields } })
  const answer = await call(url, '/api/v1/transactions', { method: 'POST', body: { steps } })
  if (answer.status >= 300) throw new Error(JSON.stringify(answer.body))
}

/** A checkpoint that meets the last writes leaves a remainder, which only another round gets copied. */
async function fillUntil(daemon: Daemon, networkId: string, isDone: () => boolean): Promise<void> {
  await until('a checkpoint has copied the write-ahead log', async () => {
    for (let count = 0; count < WRITES_PER_COPY; count++) await writeMuch(daemon, networkId)
    await sleep(QUIET_MS)
    return isDone()
  })
}

async function fillUntilReset(daemon: Daemon, networkId: string): Promise<void> {
  const saltBefore = saltOf(daemon)
  await fillUntil(daemon, networkId, () => saltOf(daemon) !== saltBefore)
}

async function writePreviewAndBackUp(t: Test, daemon: Daemon, networkId: string): Promise<void> {
  const { url } = daemon
  const preview = { method: 'POST', body: { cidr: '192.0.2.0/24' } }
  t.ok((await call(url, '/api/v1/networks?dry_run=true', preview)).status < 300, 'a preview')
  await writeAfterCheckpoint(daemon, networkId)
  const backup = await fetchBackup(url)
  t.equal(backup.status, 200, 'a backup')
  await backup.arrayBuffer()
}

/** SQLite would restart the log at a write that follows a checkpoint which has copied all of it. */
async function writeAfterCheckpoint(daemon: Daemon, networkId: string): Promise<void> {
  const directory = dataDirectoryOf(daemon)
  const description = 'a text that appears nowhere else in the file'
  await allocate(daemon.url, { network_id: networkId, description })
  await fillUntil(daemon, networkId, () =>
    readFileSync(String(currentDatabasePath(directory))).includes(description),
  )
  // A hash waits for the worker, and so for the end of that checkpoint. It also commits the write before it.
  await call(daemon.url, '/api/v1/cluster/state-hash')
  await allocate(daemon.url, { network_id: networkId })
  await call(daemon.url, '/api/v1/cluster/state-hash')
}

t.test('a standalone node', { skip }, async t => {
  const directory = temporaryDirectory(t)
  const watch = new SyncWatch(directory)
  const [port] = await freePorts(1)
  const daemon = new Daemon({
    url: `http://127.0.0.1:${port}`,
    logFile: join(directory, 'node.log'),
    args: ['--data-dir', join(directory, 'node'), '--listen', `127.0.0.1:${port}`],
    environment: watch.environment,
  })
  killOnTeardown(t, [daemon])
  daemon.start()
  await daemon.ready()
  t.not(watch.takeSyncedFiles().length, 0, 'the watch sees the syncs before the node serves')
  const network = await createNetwork(daemon.url, '10.0.0.0/16')
  await fillUntilReset(daemon, network.id)
  await writePreviewAndBackUp(t, daemon, network.id)
  t.same(watch.takeSyncedFiles(), [])
})

atFullDepth(t)?.test('a cluster whose new member installs a snapshot', { skip }, async t => {
  const directory = temporaryDirectory(t)
  const watch = new SyncWatch(directory)
  const environment = { ...watch.environment, ...SHORT_RAFT_LOG }
  const daemons = await makeCluster({ directory, nodes: 1, environment })
  const leader = daemons[0] as Daemon
  const { daemon: joiner, peerAddress } = await prepareJoiningNode({ directory, daemons }, 2)
  killOnTeardown(t, [leader, joiner])
  leader.start()
  joiner.start()
  await leader.ready()
  const syncedAtStart = watch.takeSyncedFiles()

  const network = await createNetwork(leader.url, '10.0.0.0/16')
  const write = () => allocate(leader.url, { network_id: network.id })
  for (let round = 0; round < 10; round++) await Promise.all(Array.from({ length: 21 }, write))
  await until(
    'the Raft log is compacted',
    async () => (await metricOf(leader.url, 'raft_log_entries')) < 200,
  )
  const member = { method: 'POST', body: { node_id: 2, addr: peerAddress } }
  t.equal((await call(leader.url, '/api/v1/cluster/nodes', member)).status, 204)
  await until(
    'the new node has installed a snapshot',
    async () => (await metricOf(joiner.url, 'raft_snapshots_installed_total')) > 0,
  )
  await joiner.ready()
  await until(
    'the replaced state is closed and deleted',
    () => readdirSync(join(dataDirectoryOf(joiner), 'state')).length === 1,
  )
  await writePreviewAndBackUp(t, joiner, network.id)
  await until(
    'the search index is built',
    async () => (await call(joiner.url, '/api/v1/search?q=10.0.0.1')).status === 200,
  )
  t.same(
    watch.takeSyncedFiles(),
    syncedAtStart.map(path => path.replace('/node-1/', '/node-2/')),
    'the new node creates its empty state once it is added, like any node before it serves',
  )
})
