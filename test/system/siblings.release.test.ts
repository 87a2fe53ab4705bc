// A backup is restored on one machine or on all of them, or every node is recovered.
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { Daemon, dataDirectoryOf } from '../support/processes.js'
import { t } from '../support/tap.js'
import { startCluster } from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { followPrintedLines } from './printed-lines.js'
import { runIpam } from './run-ipam.js'
import { kill, named, start, textOf } from './two-clusters.js'
import { until } from './until.js'

type Three = [Daemon, Daemon, Daemon]

/** Three nodes with a network, all killed, and a backup. */
async function lostCluster(t: Test) {
  const { daemons, directory } = await startCluster(t, ({ options }) => {
    const outputFile = options.logFile.replace(/log$/, 'out')
    return new Daemon({ ...options, outputFile, environment: { IPAM_AUTH_CORE: 'open' } })
  })
  const nodes = daemons as Three
  const request = { network_id: (await createNetwork(nodes[0].url, '10.0.0.0/24')).id }
  const backup = join(directory, 'the.backup')
  t.match(await runIpam('backup', backup, '--no-check', '--server', nodes[0].url), { code: 0 })
  for (const { url } of nodes) await call(url, '/api/v1/networks')
  await kill(...nodes)
  const restore = async (node: Daemon): Promise<void> => {
    rmSync(dataDirectoryOf(node), { recursive: true })
    const flags = ['--data-dir', dataDirectoryOf(node), '--node-id', `${nodes.indexOf(node) + 1}`]
    t.match(await runIpam('restore', backup, '--confirm-data', ...flags), {
      code: 0,
      text: /on one machine only/,
    })
  }
  return { nodes, request, restore }
}

function untilYielded(node: Daemon, toId: number): Promise<unknown> {
  const reason = new RegExp(`node ${toId} at \\S+ was restored or recovered from the same cluster`)
  return until(`it has yielded to node ${toId}`, async () =>
    reason.test(await textOf(node, '/readyz')),
  )
}

async function becomeOneCluster(
  t: Test,
  serving: Daemon,
  others: Daemon[],
  request: { network_id: string },
) {
  const nodes = [serving]
  for (const node of others) nodes.push(await followPrintedLines(t, node))
  await Promise.all(nodes.map(node => node.ready()))
  const given = await Promise.all(nodes.map(({ url }) => allocate(url, request)))
  t.equal(new Set(given.map(({ ip }) => ip)).size, 3, 'no address is given twice')
  t.match((await call(serving.url, '/api/v1/cluster/status')).body, { failures_tolerated: 1 })
}

t.test('restored on every machine: one serves, and the others say how to join it', async t => {
  const { nodes, request, restore } = await lostCluster(t)
  const [one, two, three] = nodes
  await Promise.all(nodes.map(restore))
  // The worst order: each serves until the next has started.
  await start(three)
  await start(two)
  await untilYielded(three, 2)
  await start(one)
  await Promise.all([two, three].map(node => untilYielded(node, 1)))
  t.equal((await fetch(`${two.url}/api/v1/allocations`, { method: 'POST' })).status, 503)
  t.match(await named(one, 'former-member', [2, 3]), [{ message: /Make it a member/ }])
  await becomeOneCluster(t, one, [two, three], request)
})

t.test('recovered on every machine, and started at once', async t => {
  const { nodes, request } = await lostCluster(t)
  const recoveries = nodes.map(node =>
    runIpam('cluster', 'recover', '--yes', '--confirm-data', '--data-dir', dataDirectoryOf(node)),
  )
  for (const recovery of await Promise.all(recoveries))
    t.match(recovery, { code: 0, text: /on one machine only/ })
  for (const node of nodes) node.start()
  const serving = await until('two name the third', async () => {
    const answers = await Promise.all(nodes.map(node => textOf(node, '/readyz')))
    const ids = answers.flatMap(text => /node (\d) at \S+ was restored or/.exec(text)?.[1] ?? [])
    return ids.length === 2 && ids[0] === ids[1] && (nodes[Number(ids[0]) - 1] ?? null)
  })
  await serving.ready()
  const others = nodes.filter(node => node !== serving)
  await becomeOneCluster(t, serving, others, request)
})

t.test('a node that has taken a write never yields, and a yield can be lifted', async t => {
  const { nodes, request, restore } = await lostCluster(t)
  const [one, two] = nodes
  await Promise.all([one, two].map(restore))
  await start(two)
  const given = await allocate(two.url, request)
  await kill(two)
  await start(one)
  await start(two)
  await untilYielded(one, 2)
  t.match(await call(two.url, `/api/v1/allocations/${given.id}`), { body: { ip: given.ip } })

  await kill(one, two)
  one.start()
  await untilYielded(one, 2)
  await kill(one)
  t.match(await runIpam('cluster', 'resume', '--data-dir', dataDirectoryOf(one)), {
    code: 0,
    text: /stop the other cluster \(node 2 at/,
  })
  await start(one, two)
  const message = /from the same cluster as this one/
  t.match(await named(one, 'two-clusters', [2]), [{ message }])
  t.match(await named(two, 'two-clusters', [1]), [{ message }])
})

t.test('restored beside its working cluster: it says how to replace the lost member', async t => {
  const { nodes, request, restore } = await lostCluster(t)
  const [one, two, three] = nodes
  await Promise.all([start(one, two), restore(three)])
  t.match(await allocate(one.url, request), { ip: '10.0.0.1' })
  three.start()
  await until('it has yielded', async () =>
    /found a working cluster/.test(await textOf(three, '/readyz')),
  )
  await until('the cluster reports it', async () =>
    /found a working cluster/.test(await textOf(one, '/api/v1/cluster/status')),
  )
  const replacement = await followPrintedLines(t, three, 3)
  await replacement.ready()
  t.match(await allocate(replacement.url, request), { ip: '10.0.0.2' })
})
