// Tests three machines restored from disk images of different ages: the node with entries that the others lack stops
// serving, explains why, and can be recovered.
import { cpSync, rmSync } from 'node:fs'
import { type Daemon, dataDirectoryOf } from '../support/processes.js'
import { t } from '../support/tap.js'
import { logOf, startCluster } from './cluster-of-three.js'
import { call, createNetwork, type Network } from './http.js'
import { runIpam } from './run-ipam.js'
import { until } from './until.js'

async function networkCidrs({ url }: Daemon): Promise<readonly string[]> {
  const { body } = await call(url, '/api/v1/networks')
  return (body as Network[]).map(({ cidr }) => cidr)
}

t.test('disks restored from different moments never make nodes serve conflicting data', async t => {
  const { daemons } = await startCluster(t)
  const [one, two, newest] = daemons as [Daemon, Daemon, Daemon]
  // Create a network before copying each node's disk, so that each copy has one more network than the previous one.
  for (const [at, daemon] of daemons.entries()) {
    const { url } = daemons[(at + 1) % 3] as Daemon
    await createNetwork(url, `10.${at + 1}.0.0/24`)
    await daemon.end('SIGTERM')
    cpSync(dataDirectoryOf(daemon), `${dataDirectoryOf(daemon)}.image`, { recursive: true })
    daemon.start()
    await daemon.ready()
  }
  for (const daemon of daemons) await daemon.end('SIGTERM')
  for (const dataDirectory of daemons.map(dataDirectoryOf)) {
    rmSync(dataDirectory, { recursive: true })
    cpSync(`${dataDirectory}.image`, dataDirectory, { recursive: true })
  }
  one.start()
  two.start()
  await Promise.all([one.ready(), two.ready()])
  await createNetwork(one.url, '10.9.0.0/24')

  newest.start()
  const reason =
    /has committed entries \(up to \d+\) that the leader, node [12], lacks.*ipam cluster replace 3 4 ADDRESS.*ipam cluster recover/
  await until('the newest node is not ready, and says why', async () => {
    const { status, body } = await call(newest.url, '/readyz')
    return status === 503 && reason.test(String(body))
  })
  t.match(await call(newest.url, '/api/v1/networks?level=none'), {
    status: 503,
    body: { reason: 'diverged' },
  })
  await until('the leader logs the conflict', () =>
    /node 3 has committed entries up to \d+ that this cluster lacks/.test(logOf(one) + logOf(two)),
  )
  // If node 1 is not the leader, it learns of the conflict only once its own link to node 3 is up.
  await until('node 1 knows of the conflict', async () => {
    const { body } = await call(one.url, '/api/v1/cluster/status')
    return JSON.stringify(body).includes('"history_conflict":"another-history"')
  })
  t.match(await runIpam('cluster', 'status', '--server', one.url), {
    code: 0,
    text: /\n3 .* another history\n/,
  })
  t.same(await networkCidrs(one), ['10.1.0.0/24', '10.2.0.0/24', '10.9.0.0/24'])
  t.same(await networkCidrs(two), await networkCidrs(one))

  await newest.end('SIGTERM')
  newest.start()
  t.equal(await newest.exited(), 1)
  t.match(logOf(newest), /is refused: this node has committed entries/)
  const dataDirectory = dataDirectoryOf(newest)
  t.match(await runIpam('check', '--data-dir', dataDirectory), {
    code: 0,
    text: /the daemon will not start here, because this node has committed entries/,
  })

  for (const daemon of [one, two]) await daemon.end('SIGTERM')
  const recovered = await runIpam(
    'cluster',
    'recover',
    '--data-dir',
    dataDirectory,
    '--yes',
    '--confirm-data',
  )
  t.equal(recovered.code, 0, recovered.text)
  newest.start()
  await newest.ready()
  t.same(await networkCidrs(newest), ['10.1.0.0/24', '10.2.0.0/24', '10.3.0.0/24'])
})
