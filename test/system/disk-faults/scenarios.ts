// What a node is doing when its disk fails.

import assert from 'node:assert/strict'
import { cpSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { PREVIOUS_RELEASE } from '../../../src/lib/index.js'
import { foundAtVersion, leftForNewer } from '../../support/held-directory.js'
import { type Daemon, freePorts, makeCluster } from '../../support/processes.js'
import { leaderAmong, statusOf } from '../cluster-of-three.js'
import { call } from '../http.js'
import { until } from '../until.js'
import type { Template, Trial } from './trial.js'

export type Templates = (name: keyof typeof templates) => Promise<Template>
/** @param signal ends a node that is still running after the fault */
type Scenario = (trial: Trial, template: Templates, signal: NodeJS.Signals) => Promise<void>

const KEEP_LOG = { IPAM_RAFT_COMPACT_ENTRIES: '50000' }
const HOLD = { IPAM_UPGRADE_HOLD: 'true' }

/** Each leaves its data in `trial.data`. */
export const templates = {
  async unused(trial: Trial): Promise<void> {
    const daemon = await started(await trial.single())
    await daemon.end('SIGTERM')
  },

  /** After a power cut: acknowledged writes are only in the log, which LevelDB will compact at the next start. */
  async killed(trial: Trial): Promise<void> {
    const daemon = await trial.single(KEEP_LOG)
    for (let run = 0; run < 4; run++) {
      await trial.clients.writeBulk((await started(daemon)).url, 50)
      await daemon.end('SIGTERM')
    }
    await withStateLeftBehind(trial, [daemon])
  },

  /** Its backup lies beside it. */
  async backedUp(trial: Trial): Promise<void> {
    const daemon = await started(await trial.single())
    await trial.clients.writeBulk(daemon.url, 200)
    assert.ok(await trial.clients.backUp(daemon.url, `${trial.data}.backup`))
  },

  /** One of three that lost power together. */
  async survivor(trial: Trial): Promise<void> {
    const daemons = await threeNodes(trial, KEEP_LOG)
    await Promise.all(daemons.map(started))
    await trial.clients.verify(daemons.map(({ url }) => url))
    await Promise.all(daemons.map(daemon => daemon.end('SIGTERM')))
    await withStateLeftBehind(trial, daemons)
  },

  /** Killed during a held upgrade, with idempotency keys, a search index and a write-ahead log. */
  async held(trial: Trial): Promise<void> {
    await foundAtVersion(trial.data, PREVIOUS_RELEASE.commandVersion)
    const daemon = await started(await trial.single({ ...HOLD, ...KEEP_LOG }))
    await trial.clients.writeBulk(daemon.url, 200)
    for (const cidr of ['10.1.0.0/24', '10.2.0.0/24']) {
      const keyed = { method: 'POST', body: { cidr }, headers: { 'idempotency-key': cidr } }
      assert.equal((await call(daemon.url, '/api/v1/networks', keyed)).status, 201)
    }
    await trial.clients.read(daemon.url)
    await trial.clients.write(daemon.url, 40)
    await daemon.end('SIGKILL')
  },
}

export const scenarios = {
  async 'first start'(trial, _, signal) {
    await startAndWrite(trial, signal)
  },

  async 'later start'(trial, template, signal) {
    trial.beginWith(await template('killed'))
    await startAndWrite(trial, signal)
  },

  async stop(trial, template) {
    trial.beginWith(await template('killed'))
    const daemon = await started(await trial.single())
    await trial.clients.read(daemon.url)
    await trial.clients.write(daemon.url, 20)
    trial.disk.arm()
    await trial.end(daemon, 'SIGTERM')
    await trial.judgeSingle()
  },

  async work(trial, template, signal) {
    trial.beginWith(await template('killed'))
    const daemon = await started(await trial.single())
    trial.disk.arm()
    await work(trial, daemon.url, daemon.url)
    await trial.end(daemon, signal)
    await trial.judgeSingle()
  },

  async recover(trial, template) {
    trial.beginWith(await template('survivor'))
    const args = ['cluster', 'recover', '--data-dir', trial.data, '--yes', '--confirm-data']
    await trial.runCommand(args, /needs no recovery: just start it/)
    await trial.judgeSingle()
  },

  async restore(trial, template) {
    const backedUp = await template('backedUp')
    trial.beginWith(backedUp)
    rmSync(trial.data, { recursive: true })
    trial.forgetSecret()
    await trial.runCommand([
      'restore',
      `${backedUp.directory}.backup`,
      '--data-dir',
      trial.data,
      '--confirm-data',
    ])
    await trial.judgeSingle()
  },

  async 'init of a used node'(trial, template) {
    trial.beginWith(await template('killed'))
    assert.match(await init(trial), /keeps all its data/)
    await trial.judgeSingle()
  },

  async 'init of an unused node'(trial, template) {
    trial.beginWith(await template('unused'))
    trial.forgetSecret()
    assert.match(await init(trial), /Founded a cluster/)
    await trial.judgeSingle()
  },

  /** Node 1 leads, and must send a snapshot to node 3. */
  async 'snapshot, sent'(trial, _, signal) {
    const [first, second, third] = await threeNodes(trial)
    await Promise.all([first, second, third].map(started))
    await third.end('SIGKILL')
    await until('node 1 leads', async () => {
      if ((await leaderAmong([first, second])) === first) return true
      await call(second.url, '/api/v1/cluster/transfer', { method: 'POST', body: { node_id: 1 } })
      return false
    })
    await leaveBehind(trial, first)
    trial.disk.arm()
    third.start()
    await Promise.all([work(trial, second.url, first.url), caughtUpOrFailed(trial, third)])
    await restartAndJudge(trial, [first, second, third], signal)
  },

  /** Node 1 follows, and needs a snapshot. */
  async 'snapshot, received'(trial, _, signal) {
    const [first, second, third] = await threeNodes(trial)
    await Promise.all([first, second, third].map(started))
    await first.end('SIGTERM')
    await leaveBehind(trial, await leaderAmong([second, third]))
    trial.disk.arm()
    first.start()
    await caughtUpOrFailed(trial, first)
    await work(trial, second.url, first.url)
    await restartAndJudge(trial, [first, second, third], signal)
  },

  /** After a failure, half of the trials start the node before they run the command again. */
  async downgrade(trial, template, signal) {
    trial.beginWith(await template('held'))
    const args = ['downgrade', '--data-dir', trial.data, '--to', PREVIOUS_RELEASE.version, '--yes']
    await trial.runCommand(args, null, async () => {
      if (signal === 'SIGKILL') await trial.judgeSingle(HOLD)
    })
    assert.deepEqual(await leftForNewer(trial.data, PREVIOUS_RELEASE), [])
    await trial.judgeSingle(HOLD)
  },

  async vacuum(trial, template, signal) {
    trial.beginWith(await template('held'))
    await trial.runCommand(['vacuum', '--data-dir', trial.data, '--yes'], null, async () => {
      if (signal === 'SIGKILL') await trial.judgeSingle(HOLD)
    })
    await trial.judgeSingle(HOLD)
  },
} satisfies Record<string, Scenario>

export type ScenarioName = keyof typeof scenarios

async function started(daemon: Daemon): Promise<Daemon> {
  daemon.start()
  await daemon.ready()
  return daemon
}

async function startAndWrite(trial: Trial, signal: NodeJS.Signals): Promise<void> {
  const daemon = await trial.single()
  trial.disk.arm()
  if (await trial.startOnFaultyDisk(daemon)) await trial.clients.write(daemon.url, 2)
  await trial.end(daemon, signal)
  await trial.judgeSingle()
}

/** Writes, while other clients read and take a backup. It lasts until the log has been compacted, or a call fails. */
async function work(trial: Trial, writeUrl: string, readUrl: string): Promise<void> {
  const { clients, folder, disk } = trial
  let isWriting = true
  const write = async () => {
    await clients.writeBulk(writeUrl, 100)
    await clients.write(writeUrl, 110)
    await until(
      'the log is compacted',
      async () => disk.firstFailure() !== null || isCompacted(readUrl),
    )
    await clients.write(writeUrl, 10)
  }
  const read = async () => {
    while (isWriting) await clients.read(readUrl)
  }
  const writing = write().finally(() => {
    isWriting = false
  })
  await Promise.all([writing, read(), clients.backUp(readUrl, join(folder, 'backup'))])
  await clients.read(readUrl)
}

/** Whether the log has fewer entries than `work` writes. */
async function isCompacted(url: string): Promise<boolean> {
  const { first_index, last_index } = (await statusOf(url)) as unknown as Record<string, number>
  return Number(last_index) - Number(first_index) < 100
}

/** Writes until the leader's log no longer reaches back to a node that is off. */
async function leaveBehind(trial: Trial, leader: Daemon): Promise<void> {
  await trial.clients.write(leader.url, 120)
  await until('the log is compacted', () => isCompacted(leader.url))
}

function caughtUpOrFailed({ disk }: Trial, { url }: Daemon): Promise<boolean> {
  const isReady = async () => (await call(url, '/readyz')).status === 200
  return until('the follower has caught up', async () => disk.firstFailure() !== null || isReady())
}

async function restartAndJudge(
  trial: Trial,
  daemons: readonly [Daemon, ...Daemon[]],
  signal: NodeJS.Signals,
): Promise<void> {
  await trial.end(daemons[0], signal)
  trial.disk.heal()
  daemons[0].start()
  await trial.judge(daemons)
}

async function threeNodes(trial: Trial, environment = {}): Promise<[Daemon, Daemon, Daemon]> {
  const daemons = await makeCluster({ directory: trial.folder, nodes: 3, clusterId: 1 })
  return daemons.map(({ options }) => trial.own({ ...options, environment })) as [
    Daemon,
    Daemon,
    Daemon,
  ]
}

/** Runs stopped nodes for some writes, kills them, and puts the first one's state back to where it was. */
async function withStateLeftBehind(trial: Trial, daemons: readonly Daemon[]): Promise<void> {
  const [state, older] = [join(trial.data, 'state'), join(trial.folder, 'older-state')]
  cpSync(state, older, { recursive: true })
  const [{ url }] = (await Promise.all(daemons.map(started))) as [Daemon]
  await trial.clients.write(url, 260)
  await trial.clients.writeBulk(url, 200)
  await Promise.all(daemons.map(daemon => daemon.end('SIGKILL')))
  rmSync(state, { recursive: true })
  renameSync(older, state)
}

async function init(trial: Trial): Promise<string> {
  const [port, raftPort] = await freePorts(2)
  const place = ['--dir', join(trial.folder, 'etc'), '--data-dir', trial.data]
  const address = ['--address', '127.0.0.1', '--port', `${port}`, '--raft-port', `${raftPort}`]
  return trial.runCommand(['cluster', 'init', ...place, ...address, '--yes'])
}
