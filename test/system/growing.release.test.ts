// Tests growing a standalone node into a cluster with its data: other nodes join, one replaces it, and leadership is
// transferred.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { stateHashes } from './cluster-queries.js'
import { allocate, call, createNetwork } from './http.js'
import { hasRaftThread, withThreadFaults } from './thread-faults.js'
import { until } from './until.js'

type Status = {
  readonly leader_id: number | null
  readonly members: readonly {
    readonly node_id: number
    readonly addr: string
    readonly role: string
  }[]
}

/** The members as text, with leader and followers both shown as `votes`: `1 votes, 2 learner`. */
async function rolesOf(url: string): Promise<string> {
  const { body } = await call(url, '/api/v1/cluster/status')
  return (body as Status).members
    .map(
      ({ node_id, role }) =>
        `${node_id} ${role === 'leader' ? 'votes' : role.replace('follower', 'votes')}`,
    )
    .join(', ')
}

t.test('a standalone node becomes a cluster and is then replaced', async t => {
  const directory = temporaryDirectory(t)
  const secretFile = join(directory, 'secret')
  writeFileSync(secretFile, 'a secret for tests only, long enough')
  const ports = await freePorts(6)
  const peer = (nodeId: number) => `127.0.0.1:${ports[nodeId + 2]}`
  const daemons = [1, 2, 3].map(nodeId => {
    const api = `127.0.0.1:${ports[nodeId - 1]}`
    const daemon = new Daemon({
      url: `http://${api}`,
      logFile: join(directory, `node-${nodeId}.log`),
      environment: { IPAM_SECRET_FILE: secretFile },
      args: [
        ...['--node', String(nodeId), '--data-dir', join(directory, `node-${nodeId}`)],
        ...['--listen', api, '--peer-listen', peer(nodeId), ...(nodeId === 1 ? [] : ['--join'])],
      ],
    })
    return withThreadFaults(daemon)
  }) as [Daemon, Daemon, Daemon]
  const [first, second, third] = daemons
  // Node 1 before it becomes a cluster: the same data directory, but no peer port and no secret.
  const standalone = new Daemon({
    ...first.options,
    environment: {},
    args: first.options.args.filter(arg => arg !== '--peer-listen' && arg !== peer(1)),
  })
  killOnTeardown(t, [standalone, ...daemons])
  standalone.start()
  await standalone.ready()
  const network = await createNetwork(standalone.url, '10.0.0.0/24')
  const firstAllocation = await allocate(standalone.url, { network_id: network.id })
  const nodesPath = '/api/v1/cluster/nodes'
  const memberBody = (nodeId: number) => ({ node_id: nodeId, addr: peer(nodeId) })
  t.equal(
    (await call(standalone.url, nodesPath, { method: 'POST', body: memberBody(2) })).status,
    404,
  )
  t.notOk(hasRaftThread(standalone), 'a standalone node has no Raft thread')
  t.equal(await standalone.end('SIGTERM'), 0)

  for (const daemon of daemons) daemon.start()
  await first.ready()
  t.ok(hasRaftThread(first), 'it has one as soon as it can have peers')
  t.match(
    await call(first.url, `/api/v1/allocations/${firstAllocation.id}`),
    { status: 200 },
    'data is kept',
  )
  await until('the member list has the peer address of node 1', async () => {
    const { body: status } = await call(first.url, '/api/v1/cluster/status')
    return (status as Status).members[0]?.addr === peer(1)
  })
  t.equal((await call(first.url, nodesPath, { method: 'POST', body: memberBody(2) })).status, 204)
  await until('node 2 votes', async () => (await rolesOf(first.url)) === '1 votes, 2 votes')
  await second.ready()

  const replaced = await call(second.url, '/cluster/replace', {
    method: 'POST',
    body: { old_node_id: 1, ...memberBody(3) },
  })
  t.equal(replaced.status, 204, JSON.stringify(replaced.body))
  await until('node 3 has taken the place of node 1', async () => {
    return (await rolesOf(second.url)) === '2 votes, 3 votes'
  })
  await until('node 1 knows that it was removed', async () =>
    String((await call(first.url, '/readyz')).body).includes('removed'),
  )
  t.equal(await first.end('SIGTERM'), 0)
  await third.ready()
  await allocate(third.url, { network_id: network.id })

  for (const target of [2, 3, 2]) {
    const path = '/cluster/transfer'
    const answer = await call(third.url, path, { method: 'POST', body: { node_id: target } })
    t.equal(answer.status, 204, JSON.stringify(answer.body))
    const { body: status } = await call(third.url, '/api/v1/cluster/status')
    t.equal((status as Status).leader_id, target)
  }
  t.match(await call(third.url, `/api/v1/allocations/${firstAllocation.id}`), { status: 200 })
  const urls = [second.url, third.url]
  for (const url of urls) await allocate(url, { network_id: network.id })
  t.equal(new Set(await stateHashes(urls)).size, 1, 'equal states')
  t.equal((await call(second.url, `${nodesPath}/3`, { method: 'DELETE' })).status, 204)
  t.match(
    await call(second.url, `${nodesPath}/2`, { method: 'DELETE' }),
    { status: 409, body: { reason: 'quorum-at-risk' } },
    'the last voter cannot be removed',
  )
  await allocate(second.url, { network_id: network.id })
})
