// Tests each shipped load balancer configuration, with TLS, in front of three real nodes: one is killed, one restarts,
// and no client notices.
import { spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Daemon, ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { startCluster } from '../system/cluster-of-three.js'
import { allocate, createNetwork } from '../system/http.js'
import { adminEnvironment, adminToken } from '../system/proxy-admin.js'
import { runIpam } from '../system/run-ipam.js'
import { until } from '../system/until.js'
import { runBash } from '../system/workflow.js'
import { checkNothingLost, startWriters } from '../system/writers.js'
import { balancers, skipWithout, startLoadBalancer } from './load-balancers.js'

const CLIENTS = 4
const DOWNLOAD_SECONDS = 8

// The test's own clients skip certificate checks; `ipam` and curl below verify the certificate.
process.env.NODE_TLS_REJECT_UNAUTHORIZED = '0'

for (const balancer of balancers) {
  const skip = skipWithout(balancer)
  t.test(`${balancer}: a node is killed, another restarts`, { skip }, async t => {
    const { daemons, urls, directory } = await startCluster(
      t,
      ({ options }) =>
        new Daemon({ ...options, environment: { ...options.environment, ...adminEnvironment } }),
    )
    // Starts the load balancer in front of the nodes.
    const { url, ca } = await startLoadBalancer(t, balancer, { directory, urls })
    const { id: networkId } = await createNetwork(url, '10.0.0.0/16')
    t.equal((await fetch(`${url}/api/v1/backup`)).status, 401, 'what it passes on is not local')
    const asAdmin = `-H 'Authorization: Bearer ${await adminToken(url)}'`

    const watcher = spawn(process.execPath, [
      ...[ipamProgram(), 'watch', '--from', '1', '--json', '--server', url, '--ca', ca],
    ])
    t.teardown(() => watcher.kill())
    let watchOutput = ''
    watcher.stdout.on('data', (bytes: Buffer) => {
      watchOutput += bytes.toString()
    })

    const writers = startWriters({ urls: [url], networkId, clients: CLIENTS })
    t.teardown(() => writers.stop())
    await downloadSlowly()
    const csvFile = join(directory, 'plan.csv')
    const remark = 'x'.repeat(25_000)
    const rows = Array.from({ length: 100 }, (_, at) => `10.9.0.${at + 1},host-${at},${remark}`)
    writeFileSync(csvFile, `IP,Hostname,Whatever\n${rows.join('\n')}\n`)
    const preview = await runIpam('import', csvFile, '--dry-run', '--server', url, '--ca', ca)
    t.match(preview, { code: 0, text: /101 add/ }, 'a 2.5 MB upload gets through')
    const [first, second] = daemons
    await first?.end('SIGKILL')
    await allocate(url, { network_id: networkId, hostname: 'two-are-left' })
    first?.start()
    await first?.ready()
    await second?.end('SIGTERM')
    second?.start()
    await second?.ready()
    const reports = await writers.stop()
    const failures = reports.flatMap(report => report.failures)
    t.same(failures, [], 'no client got an error response')
    const broken = reports.reduce((sum, { retries }) => sum + retries, 0)
    t.equal(broken, 0, 'no connection broke')
    const acknowledged = reports.flatMap(({ allocations }) => allocations)
    await checkNothingLost(t, urls, acknowledged)
    await until('ipam watch has reported every allocation', () => {
      const reportedIds = new Set(watchOutput.match(/alloc-\d+/g))
      return acknowledged.every(({ id }) => reportedIds.has(id))
    })

    async function downloadSlowly(): Promise<void> {
      const file = join(directory, 'slow.backup')
      const { size } = JSON.parse(
        (
          await runBash(
            `curl -s ${asAdmin} --cacert ${ca} -o ${file} -w '{"size":%{size_download}}' ${url}/api/v1/backup`,
          )
        ).printed,
      ) as { size: number }
      const rate = Math.ceil(size / DOWNLOAD_SECONDS)
      // The node may still be removing its first copy, and says 429 meanwhile.
      const slow = `curl -sf ${asAdmin} --retry 5 --cacert ${ca} --limit-rate ${rate} -o ${file} ${url}/api/v1/backup`
      t.match(await runBash(slow), { exitCode: 0 }, 'a slow download completes')
      t.match(await runIpam('check', file), { code: 0 }, 'and is intact')
    }
  })
}
