// Tests three real nodes under writers while a rule throws: on all of them (a bug), or on one (damaged rows).

import { currentDatabasePath } from '../../src/store/directory-layout.js'
import { openDatabase } from '../../src/store/open.js'
import { Daemon, dataDirectoryOf } from '../support/processes.js'
import { t } from '../support/tap.js'
import {
  checkLogged,
  leaderAmong,
  startCluster,
  statusOf,
  temporaryDirectory,
} from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { programThatThrowsFor } from './planted-program.js'
import { runIpam } from './run-ipam.js'
import { until } from './until.js'
import { checkNothingLost, startWriters } from './writers.js'

/** Enough that loading the ledger takes several turns of the event loop. */
const ADDRESSES_BEFORE = 3000

async function untilAllocated(url: string, networkId: string, more: number): Promise<void> {
  const count = async () => {
    const { body } = await call(url, `/api/v1/networks/${networkId}/stats`)
    return (body as { allocated_ips: number }).allocated_ips
  }
  const wanted = (await until('the node answers', async () => (await count()) + 1)) + more
  await until(`${more} more addresses are allocated`, async () => (await count()) >= wanted)
}

t.test('a bug in a rule ends no node, causes no election and loses nothing', async t => {
  const program = programThatThrowsFor('boom', temporaryDirectory(t))
  // A stall of a busy machine must not cause the election that the test looks for.
  const patient = { IPAM_RAFT_ELECTION: '3s' }
  const { daemons, urls } = await startCluster(t, ({ options }) => {
    return new Daemon({ ...options, program, environment: { ...options.environment, ...patient } })
  })
  const [first = ''] = urls
  const { id: networkId } = await createNetwork(first, '10.0.0.0/12')
  const { id: quiet } = await createNetwork(first, '192.168.0.0/24')
  const { id: victim } = await allocate(first, { network_id: quiet })
  const writers = startWriters({ urls, networkId, clients: 12 })
  t.teardown(() => writers.stop())
  await untilAllocated(first, networkId, ADDRESSES_BEFORE)
  const { term } = await statusOf(first)

  const rename = (url: string) =>
    call(url, `/api/v1/allocations/${victim}`, { method: 'PATCH', body: { hostname: 'boom' } })
  for (const url of urls) {
    const failed = { status: 500, body: { reason: 'internal-error', outcome: 'unknown' } }
    t.match(await rename(url), failed)
    t.match(await rename(url), { status: 503, body: { reason: 'recently-failed' } })
    await untilAllocated(url, networkId, 100)
  }

  const reports = await writers.stop()
  const failures = reports.flatMap(report => report.failures)
  t.same(failures, [], 'the other clients saw no error')
  const acknowledged = reports.flatMap(report => report.allocations)
  await checkNothingLost(t, urls, acknowledged)
  t.comment(`${acknowledged.length} allocations were acknowledged`)
  for (const daemon of daemons) {
    t.match(await statusOf(daemon.url), { term, last_failure: { command: 'allocation.update' } })
    t.match((await call(daemon.url, '/metrics')).body, /^ipam_ledger_failures_total 3$/m)
    await checkLogged(
      t,
      daemon,
      /"command":"allocation.update".*updateAllocation.*met a bug in a rule/,
    )
  }
  t.match(await runIpam('cluster', 'status', '--server', first), {
    text: /Entry \d+ \(allocation.update\) met a bug/,
  })
})

for (const role of ['leader', 'follower'])
  t.test(`a ${role} with damaged rows stops, and the other two go on`, async t => {
    const { daemons, urls } = await startCluster(t)
    const [damaged, ...healthy] = daemons as [Daemon, Daemon, Daemon]
    const { id: networkId } = await createNetwork(damaged.url, '10.0.0.0/12')
    const { id: victim } = await allocate(damaged.url, { network_id: networkId })
    await damaged.end('SIGTERM')
    const path = currentDatabasePath(dataDirectoryOf(damaged)) as string
    const db = openDatabase(path, { mode: 'write', cacheBytes: 1 << 20 })
    // Its release now breaks a constraint on this node alone.
    const columns = db
      .prepare("SELECT name FROM pragma_table_info('past_allocations')")
      .pluck()
      .all()
    db.exec(`INSERT INTO past_allocations SELECT ${columns} FROM claims`)
    db.close()
    damaged.start()
    await damaged.ready()
    const wanted = role === 'leader' ? damaged : healthy[0]
    const { node_id } = await statusOf(wanted.url)
    await until(`the damaged node is a ${role}`, async () => {
      const { url } = await leaderAmong(daemons)
      if (url === wanted.url) return true
      await call(url, '/api/v1/cluster/transfer', { method: 'POST', body: { node_id } })
      return false
    })
    const writers = startWriters({ urls, networkId, clients: 6 })
    t.teardown(() => writers.stop())
    await untilAllocated(healthy[0].url, networkId, 200)

    const release = `/api/v1/allocations/${victim}/release`
    const { status } = await call(healthy[0].url, release, { method: 'POST' })
    t.ok(status < 300, 'the healthy nodes release it')
    await until('the damaged node has taken itself out', async () => {
      return (await call(damaged.url, '/api/v1/networks')).status === 503
    })
    await untilAllocated(healthy[0].url, networkId, 200)
    const acknowledged = (await writers.stop()).flatMap(report => report.allocations)
    const healthyUrls = healthy.map(({ url }) => url)
    await checkNothingLost(t, healthyUrls, acknowledged)
    t.match(await call(damaged.url, '/readyz'), {
      status: 503,
      body: /a command failed on this node/,
    })
    await checkLogged(t, damaged, /UNIQUE constraint failed/)
  })
