// Tests `ipam cluster recover`: two of three nodes are lost for good, and the third becomes a new cluster with every
// acknowledged write that reached its disk.
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  checkDirectory,
  planRecovery,
  type RecoveryPlan,
  recoverDirectory,
} from '../../src/node/index.js'
import { readIdentity, replaceIdentity } from '../../src/raft/index.js'
import { REVISIONS_SKIPPED } from '../../src/store/index.js'
import { Daemon, dataDirectoryOf, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, logOf, startCluster } from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { runIpam } from './run-ipam.js'
import { until } from './until.js'
import { checkNothingLost, startWriters } from './writers.js'

const CLIENTS = 8
const ALLOCATIONS_BEFORE_CRASH = 100

t.test('the last node of three is recovered, and a new node joins it', async t => {
  const { directory, daemons, urls } = await startCluster(t)
  const network = await createNetwork(urls[0] as string, '10.0.0.0/12')
  const writers = startWriters({ urls, networkId: network.id, clients: CLIENTS })
  await until('enough allocations are acknowledged', async () => {
    const { body } = await call(urls[0] as string, `/api/v1/networks/${network.id}/stats`)
    return (body as { allocated_ips: number }).allocated_ips >= ALLOCATIONS_BEFORE_CRASH
  })
  for (const daemon of daemons) daemon.signal('SIGKILL')
  const acknowledged = (await writers.stop()).flatMap(report => report.allocations)
  for (const daemon of daemons) await daemon.exited()

  const plans = await Promise.all(
    daemons.map(async daemon => {
      const dataDirectory = dataDirectoryOf(daemon)
      const dryRun = await runIpam(
        'cluster',
        'recover',
        '--data-dir',
        dataDirectory,
        '--dry-run',
        '--json',
      )
      t.equal(dryRun.code, 0, dryRun.text)
      return { daemon, place: dataDirectory, plan: JSON.parse(dryRun.text) as RecoveryPlan }
    }),
  )
  // The node with the most recent log survives. One loses its data, and one comes back later with its old data.
  plans.sort(({ plan: a }, { plan: b }) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex)
  const [survivor, lost, returning] = plans as [StoppedNode, StoppedNode, StoppedNode]
  rmSync(lost.place, { recursive: true })
  const refused = await runIpam('cluster', 'recover', '--data-dir', survivor.place)
  t.match(refused, {
    code: 2,
    text: /others: +nodes \d, \d are left out, and must stay off[\s\S]*pass --yes/,
  })
  await checkInterruptedRecovery(survivor)

  const done = await runIpam('cluster', 'recover', '--data-dir', survivor.place, '--yes')
  t.match(done, {
    code: 0,
    text: /is the only member of the new cluster.*cluster add ID.*\nKeep the lost machines off.*\n.*ipam cluster confirm-data\nTokens/,
  })
  const again = await runIpam('cluster', 'recover', '--data-dir', survivor.place, '--yes')
  t.match(again, {
    code: 1,
    text: /is the only voter of its cluster and needs no recovery: just start it/,
  })
  // A recovery skips far ahead in the log, so that no revision of the old cluster is reused.
  t.match(await checkDirectory(survivor.place), {
    ok: true,
    state: { appliedIndex: survivor.plan.lastIndex + REVISIONS_SKIPPED },
  })

  const { daemon } = survivor
  daemon.start()
  await daemon.ready()
  await checkNothingLost(t, [daemon.url], acknowledged)
  const early = { method: 'POST', body: { network_id: network.id } }
  t.match(await call(daemon.url, '/api/v1/allocations', early), { status: 409 })
  t.match(await runIpam('cluster', 'confirm-data', '--server', daemon.url), { code: 0 })
  const next = await allocate(daemon.url, { network_id: network.id })
  t.notOk(acknowledged.some(({ ip }) => ip === next.ip))
  // Unlike after a restore, the leader's jobs ("effects") stay on.
  t.match((await call(daemon.url, '/api/v1/effects')).body, { enabled: true })
  returning.daemon.start()
  await until('the node that comes back is refused', () =>
    /data of another cluster[^"]*choose which to keep and stop the other/.test(
      logOf(returning.daemon),
    ),
  )
  await returning.daemon.end('SIGTERM')
  const fresh = await newcomer(daemon, directory)
  killOnTeardown(t, [fresh.daemon])
  fresh.daemon.start()
  const added = await runIpam('cluster', 'add', '4', fresh.peer, '--server', daemon.url)
  t.match(added, { code: 0 }, added.text)
  await fresh.daemon.ready()
  await checkNothingLost(t, [daemon.url, fresh.daemon.url], [...acknowledged, next])

  /**
   * Simulates a power loss after each step of a recovery: the daemon refuses to start, and a second recovery gives the
   * same result.
   */
  async function checkInterruptedRecovery({ place, plan, daemon }: StoppedNode): Promise<void> {
    const completed = join(directory, 'whole')
    cpSync(place, completed, { recursive: true })
    const { clusterUuid, index } = await recoverDirectory(completed)
    const before = await readIdentity(place)
    if (before === null) throw new Error('the node has an identity')
    // A recovery first marks the node's identity file, and removes the mark when it is done.
    const recovering = { ...before, recovering: { clusterUuid } }

    const afterMarking = join(directory, 'begun')
    cpSync(place, afterMarking, { recursive: true })
    await replaceIdentity(afterMarking, recovering)
    const afterStateCopied = join(directory, 'adopted')
    cpSync(afterMarking, afterStateCopied, { recursive: true })
    for (const name of ['state', 'CURRENT'])
      cpSync(join(completed, name), join(afterStateCopied, name), { recursive: true })
    const afterLogWritten = join(directory, 'logged')
    cpSync(completed, afterLogWritten, { recursive: true })
    await replaceIdentity(afterLogWritten, recovering)

    for (const crashed of [afterMarking, afterStateCopied, afterLogWritten]) {
      const args = daemon.options.args.map(arg => (arg === place ? crashed : arg))
      const refusing = new Daemon({ ...daemon.options, args, logFile: `${crashed}.log` })
      refusing.start()
      t.equal(await refusing.exited(), 1)
      t.match(logOf(refusing), /a recovery was begun in it and not finished/)
      t.match(await planRecovery(crashed), { unfinished: true, nodeId: plan.nodeId })
      t.match(await recoverDirectory(crashed), { clusterUuid, index })
      const report = await checkDirectory(crashed)
      t.match(report, { ok: true, state: { appliedIndex: index, clusterUuid } }, crashed)
    }
  }
})

/** `place` is the node's data directory. */
type StoppedNode = { readonly daemon: Daemon; readonly place: string; readonly plan: RecoveryPlan }

/** Prepares an empty node 4 that will run with --join. */
async function newcomer(member: Daemon, directory: string) {
  const [api, raft] = await freePorts(2)
  const peer = `127.0.0.1:${raft}`
  const configFile = join(directory, 'joining.yaml')
  const config = readFileSync(join(directory, 'cluster.yaml'), 'utf8')
  writeFileSync(configFile, config.slice(0, config.indexOf('nodes:')))
  const daemon = new Daemon({
    url: `http://127.0.0.1:${api}`,
    logFile: join(directory, 'node-4.log'),
    environment: member.options.environment ?? {},
    args: [
      ...['--config', configFile, '--node', '4', '--data-dir', join(directory, 'node-4')],
      ...['--listen', `127.0.0.1:${api}`, '--peer-listen', peer, '--join'],
    ],
  })
  return { daemon, peer }
}
