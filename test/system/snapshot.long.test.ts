// Tests a node that misses thousands of writes while the log is compacted, and catches up from a snapshot under load.
import { setTimeout as sleep } from 'node:timers/promises'
import { cases, isDeep } from '../support/depth.js'
import type { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import { leaderAmong, startCluster, withSmallLog } from './cluster-of-three.js'
import { appliedIndexOf, metricOf, untilCompacted } from './cluster-queries.js'
import { createNetwork } from './http.js'
import { until } from './until.js'
import { checkNothingLost, STEADY_PAUSE_MS, startWriters } from './writers.js'

const WRITES = Number(process.env.IPAM_SYSTEM_WRITES ?? cases(20_000))
const WRITES_AFTER_INSTALL = cases(1000)
const CLIENTS = 16
/** While the node catches up. Only at full depth must it outrun clients that saturate the others. */
const PACE = isDeep ? {} : { pauseMs: STEADY_PAUSE_MS }

t.test(`a node that missed ${WRITES} writes catches up while writes go on`, async t => {
  const { daemons, urls } = await startCluster(t, withSmallLog)
  const network = await createNetwork(urls[0] as string, '10.0.0.0/12')
  const leader = await leaderAmong(daemons)
  const lagging = daemons.find(daemon => daemon !== leader) as Daemon
  await lagging.end('SIGKILL')
  const runningUrls = daemons.filter(daemon => daemon !== lagging).map(daemon => daemon.url)
  const indexBefore = await appliedIndexOf(leader.url)
  const writers = startWriters({
    urls: runningUrls,
    networkId: network.id,
    clients: CLIENTS,
    ...PACE,
  })
  t.teardown(() => writers.stop())
  await writers.atFullSpeed(async () => {
    // No deadline here: the machine may be busy, and the test has its own timeout.
    while ((await appliedIndexOf(leader.url)) < indexBefore + WRITES) await sleep(250)
  })
  await untilCompacted(runningUrls, indexBefore + CLIENTS)
  lagging.start()
  await lagging.ready()
  await until(
    'the node has installed a snapshot',
    async () => (await metricOf(lagging.url, 'raft_snapshots_installed_total')) > 0,
  )
  const leaderIndexAfterInstall = await appliedIndexOf(leader.url)
  await until('the node keeps up with the others', async () =>
    (await appliedIndexOf(lagging.url)) > leaderIndexAfterInstall + WRITES_AFTER_INSTALL
      ? true
      : null,
  )
  t.equal(
    await metricOf(lagging.url, 'raft_snapshots_installed_total'),
    1,
    'one snapshot is enough',
  )
  const reports = await writers.stop()
  const failures = reports.flatMap(report => report.failures)
  t.same(failures, [], 'no client got an error response')
  t.ok((await metricOf(leader.url, 'raft_log_entries')) < 10_000, 'the log stayed short')
  await checkNothingLost(
    t,
    urls,
    reports.flatMap(report => report.allocations),
  )
})
