// Tests divergence detection: one byte of a node's state is altered. The cluster detects it, and that node stops
// serving and refuses to restart.

import { currentDatabasePath } from '../../src/store/directory-layout.js'
import { openDatabase } from '../../src/store/open.js'
import { Daemon, dataDirectoryOf } from '../support/processes.js'
import { t } from '../support/tap.js'
import { checkLogged, leaderAmong, logOf, startCluster } from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { runIpam } from './run-ipam.js'
import { until } from './until.js'
import { STEADY_PAUSE_MS, startWriters } from './writers.js'

function withStateComparison({ options }: Daemon): Daemon {
  const environment = { ...options.environment, IPAM_STATE_COMPARE_EVERY: '1s' }
  return new Daemon({ ...options, environment })
}

async function metric(url: string, name: string): Promise<number> {
  const { body } = await call(url, '/metrics')
  const line = String(body)
    .split('\n')
    .find(each => each.startsWith(`${name} `))
  return Number(line?.split(' ')[1])
}

t.test(
  'a node whose state differs from the others is detected and taken out of service',
  async t => {
    const { daemons, urls } = await startCluster(t, withStateComparison)
    const network = await createNetwork(urls[0] as string, '10.0.0.0/12')
    await allocate(urls[0] as string, { network_id: network.id, hostname: 'the-first' })
    const writers = startWriters({
      urls,
      networkId: network.id,
      clients: 4,
      pauseMs: STEADY_PAUSE_MS,
    })
    t.teardown(() => writers.stop())
    await writers.atFullSpeed(() => writers.waitForMore(50))
    await until('the nodes have compared their states under load', async () => {
      const seen = await Promise.all(urls.map(url => metric(url, 'ipam_state_hash_compared_index')))
      return seen.every(index => index > 50)
    })
    for (const url of urls) t.equal(await metric(url, 'ipam_state_hash_mismatches_total'), 0)
    await writers.stop()

    const leader = await leaderAmong(daemons)
    const divergedNode = daemons.find(daemon => daemon !== leader) as Daemon
    await divergedNode.end('SIGTERM')
    const db = openDatabase(currentDatabasePath(dataDirectoryOf(divergedNode)) as string, {
      mode: 'write',
      cacheBytes: 1 << 20,
    })
    db.prepare("UPDATE claims SET hostname = 'tHe-first' WHERE hostname = 'the-first'").run()
    db.close()
    divergedNode.start()
    await until('the node is not ready any more', async () => {
      const { status, body } = await call(divergedNode.url, '/readyz')
      return status === 503 && /differs from that of the majority at entry \d+/.test(String(body))
    })
    t.match(await call(divergedNode.url, '/api/v1/allocations?level=none'), {
      status: 503,
      body: { reason: 'diverged', error: /ask another node/ },
    })
    await checkLogged(t, leader, /nodes that differ from the majority stop serving/)
    t.ok((await metric(leader.url, 'ipam_state_hash_mismatches_total')) >= 1)
    for (const { url } of daemons.filter(daemon => daemon !== divergedNode)) {
      t.equal((await call(url, '/readyz')).status, 200)
      await allocate(url, { network_id: network.id })
    }
    const status = await until('the status needs attention', async () => {
      const answer = await runIpam('cluster', 'status', '--check', '--server', leader.url)
      return answer.text.includes('serves nothing') && answer
    })
    t.match(status, { code: 1, text: /Node \d serves nothing.*state differs.*Replace it/ })
    await divergedNode.end('SIGTERM')
    divergedNode.start()
    t.equal(await divergedNode.exited(), 1)
    t.match(
      logOf(divergedNode),
      /its state differs from that of the majority at entry \d+\. .*new id/,
    )
    const report = await runIpam('check', '--data-dir', dataDirectoryOf(divergedNode))
    t.match(report, {
      code: 1,
      text: /differ from that of the majority[\s\S]*hostname "tHe-first"/,
    })
  },
)
