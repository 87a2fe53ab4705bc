// Tests backups with real daemons: one is taken under load, checked, and restored as a new cluster that a second node
// joins. Nothing acknowledged before the backup may be missing.
import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Daemon, dataDirectoryOf } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, logOf, startCluster } from './cluster-of-three.js'
import { stateHashes } from './cluster-queries.js'
import { allocate, call, createNetwork } from './http.js'
import { runIpam } from './run-ipam.js'
import { until } from './until.js'
import { checkNothingLost, startWriters } from './writers.js'

const CLIENTS = 8
const ALLOCATIONS_BEFORE_BACKUP = 100
/** Short enough that writes arrive while the node copies its state. */
const PAUSE_MS = 50

/** The same node configuration with another data directory. */
function withDataDirectory({ options }: Daemon, directory: string): Daemon {
  const args = options.args.map((arg, at) =>
    options.args[at - 1] === '--data-dir' ? directory : arg,
  )
  return new Daemon({ ...options, args, logFile: `${directory}.log` })
}

t.test('a backup taken under load can be checked and restored', async t => {
  const { directory, daemons, urls } = await startCluster(t)
  const network = await createNetwork(urls[0] as string, '10.0.0.0/12')
  const earlierAllocations = await writeUntilAcknowledged()
  const writers = startWriters({ urls, networkId: network.id, clients: CLIENTS, pauseMs: PAUSE_MS })
  t.teardown(() => writers.stop())
  const file = join(directory, 'under-load.backup')
  const [first, second, third] = daemons as [Daemon, Daemon, Daemon]

  const backupRun = await runIpam('backup', file, '--server', third.url)
  const reports = await writers.stop()
  t.equal(backupRun.code, 0, backupRun.text)
  t.same(
    reports.flatMap(({ failures }) => failures),
    [],
    'no client got an error response',
  )
  t.ok(
    reports.flatMap(report => report.allocations).length > 0,
    'clients kept writing during the backup',
  )
  t.match(await runIpam('check', file), { code: 0, text: /every byte verified[\s\S]*state: OK/ })

  const bytes = readFileSync(file)
  const flipped = `${file}.flipped`
  const middle = statSync(file).size >> 1
  bytes.writeUInt8(bytes.readUInt8(middle) ^ 1, middle)
  writeFileSync(flipped, bytes)
  t.match(await runIpam('check', flipped), { code: 1, text: /damaged between bytes \d+ and \d+/ })

  for (const daemon of daemons) await daemon.end('SIGTERM')
  const restoredDirectory = join(directory, 'restored-1')
  const flags = ['--data-dir', restoredDirectory, '--node-id', '1', '--confirm-data']
  const restored = await runIpam('restore', file, ...flags)
  t.match(restored, {
    code: 0,
    text: /every rule verified[\s\S]*ipam serve --node 1/,
  })
  t.notMatch(restored.text, /^secret:/m, 'nothing is sealed, so no secret is asked for')
  t.match(await runIpam('restore', file, '--data-dir', restoredDirectory), {
    code: 1,
    text: /is not empty/,
  })
  const restoredNode = withDataDirectory(first, restoredDirectory)
  const joining = withDataDirectory(second, join(directory, 'restored-2'))
  killOnTeardown(t, [restoredNode, joining])
  restoredNode.start()
  await restoredNode.ready()
  await checkNothingLost(t, [restoredNode.url], earlierAllocations)
  // The leader's background jobs ("effects") are off after a restore.
  t.match((await call(restoredNode.url, '/api/v1/effects')).body, { enabled: false })
  const newAllocation = await allocate(restoredNode.url, { network_id: network.id })
  t.notOk(earlierAllocations.some(({ ip }) => ip === newAllocation.ip))

  // A node of the old cluster comes back, with the same secret and peer addresses.
  third.start()
  await until('the old node is refused', () => /data of another cluster/.test(logOf(restoredNode)))
  const remedy = /choose which to keep and stop the other/
  await until('the old node logs how to fix it', () => remedy.test(logOf(third)))
  await third.end('SIGTERM')
  joining.start()
  const peer = raftAddressOf(second)
  t.match(await runIpam('cluster', 'add', '2', peer, '--server', restoredNode.url), { code: 0 })
  await joining.ready()
  await checkNothingLost(t, [restoredNode.url, joining.url], [...earlierAllocations, newAllocation])
  t.equal(new Set(await stateHashes([restoredNode.url, joining.url])).size, 1)
  for (const daemon of [restoredNode, joining]) await daemon.end('SIGTERM')
  for (const daemon of [restoredNode, joining, third]) {
    const report = await runIpam('check', '--data-dir', dataDirectoryOf(daemon))
    t.match(report, { code: 0 }, report.text)
  }

  async function writeUntilAcknowledged() {
    const earlyWriters = startWriters({ urls, networkId: network.id, clients: CLIENTS })
    await until('enough allocations are acknowledged', async () => {
      const { body } = await call(urls[0] as string, `/api/v1/networks/${network.id}/stats`)
      return (body as { allocated_ips: number }).allocated_ips >= ALLOCATIONS_BEFORE_BACKUP
    })
    return (await earlyWriters.stop()).flatMap(report => report.allocations)
  }

  function raftAddressOf(daemon: Daemon): string {
    const config = readFileSync(join(directory, 'cluster.yaml'), 'utf8')
    const node = daemon.options.args[daemon.options.args.indexOf('--node') + 1]
    return new RegExp(`node_id: ${node}, raft_addr: "([^"]+)"`).exec(config)?.[1] as string
  }
})
