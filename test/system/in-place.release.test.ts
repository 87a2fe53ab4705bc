// Tests a node that lost its disk and comes back empty, at the same address with a new id: one `cluster replace`
// restores the cluster.
import { existsSync, rmSync } from 'node:fs'
import { Daemon, dataDirectoryOf } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, logOf, startCluster } from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { runIpam } from './run-ipam.js'
import { checkNothingLost, startWriters } from './writers.js'

type Member = {
  readonly node_id: number
  readonly addr: string
  readonly api_addr: string
  readonly role: string
}

async function membersOf(url: string): Promise<readonly Member[]> {
  const { body } = await call(url, '/api/v1/cluster/status')
  return (body as { members: readonly Member[] }).members
}

/** The same daemon, set up to join under another node id. */
function renumbered({ options }: Daemon, nodeId: number, peerAddress: string): Daemon {
  const { args, url } = options
  const idPosition = args.indexOf('--node') + 1
  return new Daemon({
    ...options,
    args: [
      ...args.with(idPosition, String(nodeId)),
      ...['--join', '--peer-listen', peerAddress, '--listen', url.replace('http://', '')],
    ],
  })
}

t.test('a node that lost its disk is replaced at its own address', async t => {
  const { daemons, urls } = await startCluster(t)
  const [first, , lost] = daemons as [Daemon, Daemon, Daemon]
  const network = await createNetwork(first.url, '10.0.0.0/16')
  const address = (await membersOf(first.url)).find(({ node_id }) => node_id === 3)?.addr ?? ''
  const writers = startWriters({ urls: urls.slice(0, 2), networkId: network.id, clients: 2 })
  await allocate(first.url, { network_id: network.id })
  await lost.end('SIGKILL')
  rmSync(dataDirectoryOf(lost), { recursive: true })
  const replacement = renumbered(lost, 4, address)
  killOnTeardown(t, [replacement])
  replacement.start()
  const command = ['cluster', 'replace', '3', '4', address, '--server', first.url]
  const { code, text } = await runIpam(...command, '--timeout', '100')
  t.equal(code, 0, text)
  t.match(text, 'Node 4 has taken the place of node 3')
  await replacement.ready()
  t.ok(existsSync(dataDirectoryOf(replacement)))
  const members = await membersOf(replacement.url)
  t.same(
    members.map(({ node_id }) => node_id),
    [1, 2, 4],
  )
  t.match(members[2], { addr: address, api_addr: replacement.url.replace('http://', '') })
  t.not(members[2]?.role, 'learner')
  const reports = await writers.stop()
  t.same(
    reports.flatMap(report => report.failures),
    [],
    'clients of the other nodes saw no errors',
  )
  await checkNothingLost(
    t,
    [first.url, replacement.url],
    reports.flatMap(report => report.allocations),
  )
  // Without node 2, a write succeeds only if the replacement counts towards the majority.
  await (daemons[1] as Daemon).end('SIGKILL')
  await allocate(replacement.url, { network_id: network.id })
  t.notMatch(logOf(replacement), 'dialed itself')
  // From now on it needs neither a line in `nodes` nor those flags.
  await replacement.end('SIGTERM')
  const { args } = replacement.options
  const plain = new Daemon({ ...replacement.options, args: args.slice(0, args.indexOf('--join')) })
  killOnTeardown(t, [plain])
  plain.start()
  await plain.ready()
  await allocate(plain.url, { network_id: network.id })
})
