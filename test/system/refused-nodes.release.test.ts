// Tests that daemons with a wiped disk, a directory in use or a wrong secret are refused, while the cluster keeps
// running.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { Daemon, dataDirectoryOf, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import {
  type ClusterOfThree,
  checkLogged,
  killOnTeardown,
  logOf,
  startCluster,
  statusOf,
} from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { until } from './until.js'

const SECRET = 'a secret for tests only, long enough'
const WRONG_SECRET = 'not the secret of this cluster at all'

t.test('nodes that must not join are refused, and the cluster keeps running', async t => {
  // So that a busy machine causes no election. The node with the wrong secret keeps the short default.
  const environment = { IPAM_RAFT_ELECTION: '3s' }
  const cluster = await startCluster(t, ({ options }) => new Daemon({ ...options, environment }))
  const network = await createNetwork(cluster.urls[0] as string, '10.0.0.0/16')
  await t.test('a second daemon on the same directory', t => checkSecondDaemon(t, cluster))
  await t.test('a wrong secret', t => checkWrongSecret(t, cluster, network.id))
  await t.test('a wiped data directory under its old id', t =>
    checkWipedDirectory(t, cluster, network.id),
  )
  await t.test('no log contains a secret', async t => {
    for (const name of readdirSync(cluster.directory).filter(name => name.endsWith('.log'))) {
      const text = readFileSync(join(cluster.directory, name), 'utf8')
      t.ok(text.length > 0, `${name} is not empty`)
      for (const secret of [SECRET, WRONG_SECRET]) {
        const encodings = ['utf8', 'base64', 'hex'] as const
        const isLeaked = encodings.some(encoding =>
          text.includes(Buffer.from(secret).toString(encoding)),
        )
        t.notOk(isLeaked, `${name} does not contain ${secret}`)
      }
    }
  })
})

async function checkSecondDaemon(t: Test, { directory, daemons }: ClusterOfThree): Promise<void> {
  const first = daemons[1] as Daemon
  const [apiPort, peerPort] = await freePorts(2)
  const second = new Daemon({
    ...first.options,
    logFile: join(directory, 'second.log'),
    url: `http://127.0.0.1:${apiPort}`,
    args: [
      ...first.options.args,
      ...['--listen', `127.0.0.1:${apiPort}`, '--peer-listen', `127.0.0.1:${peerPort}`],
    ],
  })
  killOnTeardown(t, [second])
  const { pid } = first
  second.start()
  t.equal(await second.exited(), 1, 'it ends with exit code 1')
  const logged = await until('the daemon logs why it stopped', () => logOf(second) || null)
  t.match(logged, `The directory ${dataDirectoryOf(first)} is in use by another process.`)
  t.match(
    logged,
    'Stop that daemon first, or give this one a data directory of its own (--data-dir).',
  )
  t.notMatch(logged, /\n\s+at /, 'without a stack trace')
  t.equal(first.pid, pid)
  t.equal((await call(first.url, '/readyz')).status, 200, 'the first is unharmed')
}

async function checkWrongSecret(
  t: Test,
  cluster: ClusterOfThree,
  networkId: string,
): Promise<void> {
  const { directory, daemons } = cluster
  const [first, second, third] = daemons as [Daemon, Daemon, Daemon]
  const secretFile = join(directory, 'wrong-secret')
  writeFileSync(secretFile, WRONG_SECRET)
  await third.end('SIGTERM')
  const termBefore = await termAfterHandOver([first, second])
  const misconfigured = new Daemon({
    ...third.options,
    environment: { IPAM_SECRET_FILE: secretFile },
  })
  killOnTeardown(t, [misconfigured])
  misconfigured.start()
  for (const daemon of [misconfigured, first, second])
    await until(`${daemon.url} says that a secret is wrong`, () =>
      logOf(daemon).includes('"code":"wrong-secret"'),
    )
  t.equal((await call(misconfigured.url, '/livez')).status, 200, 'it is alive')
  t.equal((await call(misconfigured.url, '/readyz')).status, 503, 'and is not ready')
  for (const { url } of [first, second]) await allocate(url, { network_id: networkId })
  t.equal((await statusOf(first.url)).term, termBefore, 'the others keep their leader')
  await checkLogged(t, first, /compare secret_file on both nodes/)
  await misconfigured.end('SIGTERM')
  third.start()
  await third.ready()
  t.pass('with the right secret it rejoins')
}

/** Waits until the two daemons agree that one of them is the leader, and returns the term. */
async function termAfterHandOver(daemons: readonly Daemon[]): Promise<number> {
  return until('the two have a leader', async () => {
    const [one, other] = await Promise.all(daemons.map(({ url }) => statusOf(url)))
    const agreeOnLeader = one?.leader_id !== null && one?.leader_id === other?.leader_id
    const isLeaderAmongThem = [one?.node_id, other?.node_id].includes(one?.leader_id ?? 0)
    return agreeOnLeader && isLeaderAmongThem ? (one?.term ?? null) : null
  })
}

async function checkWipedDirectory(
  t: Test,
  cluster: ClusterOfThree,
  networkId: string,
): Promise<void> {
  const [first, second, wiped] = cluster.daemons as [Daemon, Daemon, Daemon]
  await wiped.end('SIGKILL')
  rmSync(dataDirectoryOf(wiped), { recursive: true })
  const oldLogLength = logOf(wiped).length
  wiped.start()
  t.equal(await wiped.exited(), 1, 'it ends with exit code 1')
  const logged = await until('the daemon logs why it stopped', () =>
    /refused: .*\n$/.exec(logOf(wiped).slice(oldLogLength)),
  )
  t.match(logged[0], 'the cluster knows node 3 with another data directory')
  t.match(logged[0], 'Remove this node from the cluster and add it again under a new id')
  t.notMatch(logOf(wiped).slice(oldLogLength), /\n\s+at /, 'without a stack trace')
  // The wiped node exits at the first refusal, so only the members that it reached have logged anything.
  await until('a member logs the refusal too', () =>
    [first, second].some(daemon => logOf(daemon).includes('"code":"other-data"')),
  )
  for (const { url } of [first, second]) {
    await allocate(url, { network_id: networkId })
    t.equal((await call(url, '/readyz')).status, 200, `${url} is still ready`)
  }
  wiped.start()
  t.equal(await wiped.exited(), 1, 'restarting it gives the same result')
}
