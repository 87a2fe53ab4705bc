// The benchmark's row "as it is run": many addresses are held and the search index is built; each allocation has a
// token, an Idempotency-Key, and a new host name in a forward and a reverse zone.
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { type Daemon, makeCluster } from '../support/processes.js'
import { leaderAmong } from '../system/cluster-of-three.js'
import { bearer, callAs, signIn } from '../system/signed-in.js'
import { until } from '../system/until.js'
import { builds } from './builds.js'
import { type Figures, formatFigures, measure, medians, type Work } from './closed-loop.js'
import { type EtcdClaims, prepareEtcdClaims } from './etcd-claims.js'
import { type EtcdCluster, etcdPuts, startEtcd } from './etcd-cluster.js'
import { fill } from './fill.js'
import { requestBytes } from './raw-client.js'
import { waitForIndex } from './search-index.js'
import { formatRatio, inOrderOf, print, printComparison } from './statistics.js'
import { type ClusterUsage, printClusterUsage, watchCluster } from './usage.js'

export type AsItIsRun = {
  readonly directory: string
  readonly heldCount: number
  readonly turns: number
  readonly turnSeconds: number
  readonly warmUpTurns: number
}

type Cluster = {
  readonly urls: readonly string[]
  readonly headers: Record<string, string>
  readonly requests: Work['requests']
}
/** `indexedPerSecond` also counts the time until every node's search index has the allocations. */
type Turn = Figures & { readonly indexedPerSecond: number }
type Side = {
  readonly cluster: Cluster
  readonly daemons: readonly Daemon[]
  readonly turns: Turn[]
  readonly usages: ClusterUsage[]
}
type Peer = { readonly name: string; readonly work: EtcdClaims; readonly turns: Figures[] }

const CLIENTS = 64
const CIDR = '10.0.0.0/8'
const ADMIN = { username: 'admin', password: 'a password for the benchmark' }
export const AS_RUN_ENVIRONMENT = {
  IPAM_AUTH_CORE: 'required',
  IPAM_ADMIN_PASSWORD: ADMIN.password,
}

export async function measureAsItIsRun(options: AsItIsRun): Promise<void> {
  const { directory, heldCount, turnSeconds, warmUpTurns } = options
  const started: Daemon[] = []
  const forPuts = await startEtcd(join(directory, 'etcd-puts'))
  // A cluster of its own, as it refuses requests without a token.
  const forClaims = await startEtcd(join(directory, 'etcd-claims'))
  try {
    const sides: Side[] = []
    for (const [n, build] of builds.entries()) {
      const daemons = await makeCluster({
        directory: join(directory, `as-run-${n}`),
        nodes: 3,
        environment: AS_RUN_ENVIRONMENT,
        ...build,
      })
      started.push(...daemons)
      for (const daemon of daemons) daemon.start()
      await Promise.all(daemons.map(daemon => daemon.ready()))
      const cluster = await prepareAsItIsRun(daemons, heldCount)
      sides.push({ cluster, daemons, turns: [], usages: [] })
    }
    const peers = forPuts && forClaims ? await preparePeers(forPuts, forClaims, heldCount) : []
    for (let turn = 0; turn < warmUpTurns; turn++)
      for (const { cluster } of inOrderOf(turn, sides)) await takeTurn(cluster, turnSeconds)
    for (const peer of peers) await takePeerTurn(peer, turnSeconds)
    for (let turn = 0; turn < options.turns; turn++) {
      const usages = await Promise.all(sides.map(watchSide))
      for (const { cluster, turns } of inOrderOf(turn, sides))
        turns.push(await takeTurn(cluster, turnSeconds))
      for (const peer of inOrderOf(turn, peers))
        peer.turns.push(await takePeerTurn(peer, turnSeconds))
      for (const noteUsage of usages) noteUsage()
    }
    report(heldCount, sides, peers)
  } finally {
    await Promise.all([forPuts?.stop(), forClaims?.stop()])
    await Promise.all(started.map(daemon => daemon.end('SIGKILL')))
  }
}

async function preparePeers(
  forPuts: EtcdCluster,
  forClaims: EtcdCluster,
  heldCount: number,
): Promise<Peer[]> {
  const puts = { urls: forPuts.urls, requests: etcdPuts, expectedStatus: 200 }
  const claims = await prepareEtcdClaims(forClaims, heldCount)
  return [
    { name: 'etcd put', work: puts, turns: [] },
    { name: 'etcd with a token, claiming an address, a name and a key', work: claims, turns: [] },
  ]
}

function takePeerTurn({ work }: Peer, seconds: number): Promise<Figures> {
  return measure({ ...work, clients: CLIENTS, seconds })
}

/** @returns a function that notes what the side has used for its last turn */
async function watchSide({ cluster, daemons, turns, usages }: Side): Promise<() => void> {
  const leader = await leaderAmong(daemons, { headers: cluster.headers })
  const pids = daemons.map(daemon => daemon.pid)
  const usage = watchCluster(pids, leader.pid)
  return () => void usages.push(usage((turns.at(-1) as Turn).count))
}

/** @param daemons run with `AS_RUN_ENVIRONMENT` */
export async function prepareAsItIsRun(
  daemons: readonly Daemon[],
  heldCount: number,
): Promise<Cluster> {
  const urls = daemons.map(daemon => daemon.url)
  const url = urls[0] as string
  const signedIn = await until('the admin can sign in', () => signIn(url, ADMIN))
  const create = async (path: string, body: object) => {
    const answer = await callAs(signedIn, url, `/api/v1/${path}`, { method: 'POST', body })
    if (answer.status === 201) return answer.body as { id: string; token: string }
    throw new Error(`${path} answered ${answer.status}: ${JSON.stringify(answer.body)}`)
  }
  const headers = bearer((await create('tokens', {})).token)
  const networkId = (await create('networks', { cidr: CIDR })).id
  await create('zones', { name: 'corp.example', networks: [CIDR] })
  await create('zones', { name: '10.in-addr.arpa' })
  await fill(url, heldCount, n => ({ network_id: networkId, hostname: `held-${n}` }), headers)
  await Promise.all(urls.map(each => waitForIndex(each, headers)))
  const requests = (base: URL) => {
    const url = new URL('/api/v1/allocations', base)
    return () => {
      const key = randomUUID()
      const body = { network_id: networkId, hostname: `host-${key.slice(-12)}` }
      return requestBytes('POST', url, body, { ...headers, 'idempotency-key': key })
    }
  }
  return { urls, headers, requests }
}

/** Ends when the indexes are up to date, so that no cluster does its work in the other's turn. */
async function takeTurn({ urls, headers, requests }: Cluster, seconds: number): Promise<Turn> {
  const work = { clients: CLIENTS, seconds, expectedStatus: 201, requests }
  const figures = await measure({ ...work, urls: urls.map(url => new URL(url)) })
  const endMs = performance.now()
  await Promise.all(urls.map(url => waitForIndex(url, headers)))
  const allSeconds = figures.count / figures.perSecond + (performance.now() - endMs) / 1000
  return { ...figures, indexedPerSecond: figures.count / allSeconds }
}

function report(heldCount: number, sides: readonly Side[], peers: readonly Peer[]): void {
  const turnsOfBuilds = sides.map(side => side.turns)
  const [ours = [], older] = turnsOfBuilds
  const rates = (turns: readonly Figures[]) => turns.map(turn => turn.perSecond)
  print(`as it is run, ${CLIENTS} clients, ${heldCount} held: ${formatFigures(medians(ours))}`)
  if (older) print(`  older program: ${formatFigures(medians(older))}`)
  for (const { name, turns } of peers)
    print(`  ${name}: ${formatFigures(medians(turns))} | ${formatRatio(rates(ours), rates(turns))}`)
  printComparison('allocations a second', turnsOfBuilds, turn => turn.perSecond)
  printComparison('until indexed', turnsOfBuilds, turn => turn.indexedPerSecond)
  printClusterUsage(sides.map(side => side.usages))
}
