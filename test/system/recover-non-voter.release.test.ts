// Recovery and restore from a non-voter. Node 1 is the only voter, and nodes 2 and 3 are in branch offices.
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { readIdentity } from '../../src/raft/index.js'
import { type Daemon, dataDirectoryOf } from '../support/processes.js'
import { t } from '../support/tap.js'
import { startCluster } from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { runIpam } from './run-ipam.js'
import { kill, named, start, textOf } from './two-clusters.js'
import { until } from './until.js'

type Sites = {
  readonly directory: string
  readonly voter: Daemon
  readonly survivor: Daemon
  readonly other: Daemon
  readonly request: { readonly network_id: string }
}

/** Both non-voters have the first address of the network. */
async function startSites(t: Test): Promise<Sites> {
  const { daemons, directory } = await startCluster(t)
  const [voter, survivor, other] = daemons as [Daemon, Daemon, Daemon]
  for (const nodeId of [2, 3]) {
    const path = `/api/v1/cluster/nodes/${nodeId}/demote?force=true`
    const response = await fetch(`${voter.url}${path}`, { method: 'POST' })
    t.ok(response.ok, 'a node is demoted', { body: await response.text() })
  }
  const request = { network_id: (await createNetwork(voter.url, '10.0.0.0/24')).id }
  const { id } = await allocate(voter.url, request)
  for (const { url } of [survivor, other]) await call(url, `/api/v1/allocations/${id}`)
  return { directory, voter, survivor, other, request }
}

function recover(node: Daemon, ...flags: string[]): ReturnType<typeof runIpam> {
  return runIpam(
    'cluster',
    'recover',
    '--data-dir',
    dataDirectoryOf(node),
    '--confirm-data',
    ...flags,
  )
}

function untilReadinessSays(node: Daemon, reason: RegExp): Promise<unknown> {
  return until(`/readyz says ${reason}`, async () => reason.test(await textOf(node, '/readyz')))
}

async function checkServesAsVoter(t: Test, { survivor, request }: Sites): Promise<void> {
  await start(survivor)
  t.match(await allocate(survivor.url, request), { ip: '10.0.0.2' })
  t.match((await call(survivor.url, '/api/v1/cluster/status')).body, {
    leader_id: 2,
    members: [{ node_id: 2, voting: true }],
  })
}

t.test('a non-voter is recovered, and another one does not let the lost voter return', async t => {
  const sites = await startSites(t)
  const { voter, survivor, other } = sites
  await kill(survivor, voter)
  await until('the other non-voter has no leader', async () => {
    const { headers } = await fetch(`${other.url}/livez`)
    return headers.get('ipam-leader') === '0'
  })
  const { code, text } = await recover(survivor, '--yes')
  t.equal(code, 1)
  t.match(text, /acknowledged writes may be missing.*Scan your networks/)
  t.match(text, /non-voting node 3 at \S+ still answers.*cannot form a quorum/)
  t.match(await recover(survivor, '--yes', '--force'), {
    code: 0,
    text: /Node 2 is now a voter.\nNon-voting node 3 does not follow the new cluster/,
  })
  await checkServesAsVoter(t, sites)
  await named(survivor, 'two-clusters', [3])
  t.same((await readIdentity(dataDirectoryOf(other)))?.ignoredRecoveries ?? [], [])
  voter.start()
  await untilReadinessSays(voter, /recovered without it/)
})

t.test('a recovered non-voter yields to a voter that was only unreachable', async t => {
  const { voter, survivor, other, request } = await startSites(t)
  await kill(survivor, other)
  await allocate(voter.url, request)
  voter.signal('SIGSTOP')
  t.match(await recover(survivor, '--yes'), { code: 0 })
  await start(survivor)
  voter.signal('SIGCONT')
  await untilReadinessSays(survivor, /found a working cluster/)
  await start(other)
  t.match(await allocate(other.url, request), { ip: '10.0.0.3' })
})

t.test('a backup from a non-voter restores as a voter', async t => {
  const sites = await startSites(t)
  const { directory, voter, survivor, other } = sites
  const backup = join(directory, 'branch.backup')
  t.match(await runIpam('backup', backup, '--server', survivor.url), { code: 0 })
  await kill(voter, survivor, other)
  rmSync(dataDirectoryOf(survivor), { recursive: true })
  const flags = ['--data-dir', dataDirectoryOf(survivor), '--node-id', '2']
  t.match(await runIpam('restore', backup, '--confirm-data', ...flags), { code: 0 })
  await checkServesAsVoter(t, sites)
})
