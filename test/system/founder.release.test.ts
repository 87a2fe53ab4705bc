// A cluster grows from one node, whose configuration lists only itself. That node then loses its data directory.
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { readIdentity } from '../../src/raft/index.js'
import { Daemon, dataDirectoryOf, makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
import {
  checkLogged,
  killOnTeardown,
  leaderAmong,
  prepareJoiningNode,
  temporaryDirectory,
} from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { followPrintedLines } from './printed-lines.js'
import { runIpam } from './run-ipam.js'
import { kill, named, start, textOf } from './two-clusters.js'
import { until } from './until.js'

type GrownCluster = {
  readonly founder: Daemon
  readonly others: readonly [Daemon, Daemon]
  readonly request: { readonly network_id: string }
}

/** Three nodes that have allocated 10.0.0.1. The first one is killed, and its data directory is deleted. */
async function clusterWithWipedFounder(t: Test): Promise<GrownCluster> {
  const directory = temporaryDirectory(t)
  const environment = { IPAM_AUTH_CORE: 'open' }
  const [{ options }] = (await makeCluster({ directory, nodes: 1, environment })) as [Daemon]
  const founder = new Daemon({ ...options, outputFile: join(directory, 'node-1.out') })
  killOnTeardown(t, [founder])
  await start(founder)
  const add = async (nodeId: number): Promise<Daemon> => {
    const node = await prepareJoiningNode({ directory, daemons: [founder] }, nodeId)
    killOnTeardown(t, [node.daemon])
    node.daemon.start()
    const body = { node_id: nodeId, addr: node.peerAddress }
    t.match(await call(founder.url, '/api/v1/cluster/nodes', { method: 'POST', body }), {
      status: 204,
    })
    await until(`node ${nodeId} votes`, async () => {
      const { body } = await call(node.daemon.url, '/api/v1/cluster/status')
      return (body as { role?: string }).role === 'follower'
    })
    await untilSettled(founder)
    return node.daemon
  }
  const others = [await add(2), await add(3)] as const
  const request = { network_id: (await createNetwork(founder.url, '10.0.0.0/24')).id }
  t.match(await allocate(founder.url, request), { ip: '10.0.0.1' })
  for (const node of [founder, ...others])
    t.notOk(
      (await readIdentity(dataDirectoryOf(node)))?.unusedFounderAtStart,
      'no member is unused',
    )
  await kill(founder)
  rmSync(dataDirectoryOf(founder), { recursive: true })
  rmSync(founder.options.outputFile as string)
  return { founder, others, request }
}

function untilSettled(node: Daemon): Promise<unknown> {
  return until('every member votes', async () => {
    const { body } = await call(node.url, '/api/v1/cluster/status')
    return (body as { members: { role: string }[] }).members.every(({ role }) => role !== 'learner')
  })
}

function untilYielded(node: Daemon): Promise<unknown> {
  return until('it has yielded', async () =>
    /empty data directory, but found another cluster/.test(await textOf(node, '/readyz')),
  )
}

t.test('a wiped founder never serves, and says how to replace the lost member', async t => {
  const { founder, others, request } = await clusterWithWipedFounder(t)
  founder.start()
  await untilYielded(founder)
  t.equal((await fetch(`${founder.url}/api/v1/allocations`, { method: 'POST' })).status, 503)
  t.match(await readIdentity(dataDirectoryOf(founder)), { term: 0 }, 'it has not started Raft')
  t.match(await named(others[0], 'former-member', [1]), [{ message: /empty data directory/ }])
  await named(others[0], 'two-clusters', [])

  await kill(founder)
  t.match(await runIpam('check', '--data-dir', dataDirectoryOf(founder)), {
    text: /found another cluster/,
  })
  founder.start()
  await untilYielded(founder)
  const replacement = await followPrintedLines(t, founder, 1)
  await replacement.ready()
  t.match(await allocate(replacement.url, request), { ip: '10.0.0.2' })
})

t.test('a founder that has served yields later, and can be resumed', async t => {
  const { founder, others, request } = await clusterWithWipedFounder(t)
  await kill(...others)
  await start(founder)
  // Neither the node's own writes, nor a read, nor a refused write, nor a restart makes it used.
  await until('the first admin exists', () =>
    /sign in as admin/.test(readFileSync(founder.options.outputFile as string, 'utf8')),
  )
  t.match(await call(founder.url, '/api/v1/networks'), { status: 200 })
  const allocation = { method: 'POST', body: request }
  t.match(await call(founder.url, '/api/v1/allocations', allocation), { status: 404 })
  await kill(founder)
  await start(founder)
  await start(...others)
  await untilYielded(founder)

  await kill(founder)
  t.match(await runIpam('cluster', 'resume', '--data-dir', dataDirectoryOf(founder)), { code: 0 })
  await start(founder)
  await named(founder, 'two-clusters', [2, 3])
  await founder.ready()
})

t.test('a cluster with another secret cannot stop a founder', async t => {
  const { founder, others } = await clusterWithWipedFounder(t)
  await leaderAmong(others)
  const secretFile = join(temporaryDirectory(t), 'secret')
  writeFileSync(secretFile, 'another secret for tests only, long enough')
  const environment = { ...founder.options.environment, IPAM_SECRET_FILE: secretFile }
  const unrelated = new Daemon({ ...founder.options, environment })
  killOnTeardown(t, [unrelated])
  await start(unrelated)
  await checkLogged(t, unrelated, /wrong-secret/)
  t.equal((await fetch(`${unrelated.url}/readyz`)).status, 200)
})
