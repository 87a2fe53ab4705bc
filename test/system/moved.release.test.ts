// Tests nodes that restart at new addresses, as pods do: they find each other through their configuration.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { logOf, startCluster } from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { until } from './until.js'

for (const count of [3, 2])
  t.test(`${count} of 3 nodes restart at new addresses at the same time`, async t => {
    const { directory, daemons, urls } = await startCluster(t)
    const [firstUrl = ''] = urls
    const network = await createNetwork(firstUrl, '10.0.0.0/16')
    // Chosen while the nodes run, so that none of their ports counts as free.
    const ports = await freePorts(count)
    await Promise.all(daemons.map(daemon => daemon.end('SIGTERM')))
    const file = join(directory, 'cluster.yaml')
    let text = readFileSync(file, 'utf8')
    for (const [at, port] of ports.entries()) {
      const line = new RegExp(`(node_id: ${at + 1}, raft_addr: "127.0.0.1:)\\d+`)
      text = text.replace(line, `$1${port}`)
    }
    writeFileSync(file, text)
    for (const daemon of daemons) daemon.start()
    await Promise.all(daemons.map(daemon => daemon.ready()))
    await allocate(firstUrl, { network_id: network.id })
    await until('the member list has the new addresses', async () => {
      const { body } = await call(firstUrl, '/api/v1/cluster/status')
      const statusText = JSON.stringify(body)
      return ports.every(port => statusText.includes(`127.0.0.1:${port}`))
    })
  })

t.test('the log names an unreachable peer', async t => {
  const { daemons } = await startCluster(t)
  await daemons[2]?.end('SIGKILL')
  const other = daemons[0]
  if (other === undefined) throw new Error('the cluster must have three nodes')
  await until('the unreachable peer is logged', () =>
    /"peer":3.*peer cannot be reached/.test(logOf(other)),
  )
  t.match(logOf(other), /"addresses":\["127\.0\.0\.1:\d+"\]/)
})
