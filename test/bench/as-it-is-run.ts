// The benchmark's row "as it is run": many addresses are held and the search index is built; each allocation has a
// token, an Idempotency-Key, and a new host name in a forward and a reverse zone.
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { type Daemon, makeCluster } from '../support/processes.js'
import { bearer, callAs, signIn } from '../system/signed-in.js'
import { until } from '../system/until.js'
import { type Figures, formatFigures, measure, medians, type Work } from './closed-loop.js'
import { etcdPuts, startEtcd } from './etcd-cluster.js'
import { fill } from './fill.js'
import { requestBytes } from './raw-client.js'
import { waitForIndex } from './search-index.js'
import { formatRatio, inOrderOf, print, printComparison } from './statistics.js'
import { printUsage, type Usage, watchUsage } from './usage.js'

export type AsItIsRun = {
  readonly directory: string
  readonly olderProgram: string | undefined
  readonly heldCount: number
  readonly turns: number
  readonly turnSeconds: number
  readonly warmUpSeconds: number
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
  readonly pids: readonly number[]
  readonly turns: Turn[]
  readonly usages: Usage[]
}

const CLIENTS = 64
const CIDR = '10.0.0.0/8'
const ADMIN = { username: 'admin', password: 'a password for the benchmark' }
export const AS_RUN_ENVIRONMENT = {
  IPAM_AUTH_CORE: 'required',
  IPAM_ADMIN_PASSWORD: ADMIN.password,
}

export async function measureAsItIsRun(options: AsItIsRun): Promise<void> {
  const { olderProgram, heldCount } = options
  const builds = olderProgram ? [{}, { program: olderProgram }] : [{}]
  const started: Daemon[] = []
  const etcd = await startEtcd(join(options.directory, 'as-run-etcd'))
  const puts = { clients: CLIENTS, expectedStatus: 200, requests: etcdPuts }
  const onEtcd = async (seconds: number) =>
    etcd === null ? [] : [await measure({ ...puts, urls: etcd.urls, seconds })]
  try {
    const sides: Side[] = []
    for (const [n, build] of builds.entries()) {
      const directory = join(options.directory, `as-run-${n}`)
      const daemons = await makeCluster({
        directory,
        nodes: 3,
        environment: AS_RUN_ENVIRONMENT,
        ...build,
      })
      started.push(...daemons)
      for (const daemon of daemons) daemon.start()
      await Promise.all(daemons.map(daemon => daemon.ready()))
      const cluster = await prepareAsItIsRun(daemons, heldCount)
      sides.push({ cluster, pids: daemons.map(daemon => daemon.pid), turns: [], usages: [] })
    }
    for (const { cluster } of sides) await takeTurn(cluster, options.warmUpSeconds)
    await onEtcd(options.turnSeconds)
    const etcdTurns: Figures[] = []
    for (let turn = 0; turn < options.turns; turn++) {
      const watched = sides.map(side => ({ ...side, usage: watchUsage(side.pids) }))
      for (const { cluster, turns } of inOrderOf(turn, sides))
        turns.push(await takeTurn(cluster, options.turnSeconds))
      etcdTurns.push(...(await onEtcd(options.turnSeconds)))
      for (const { turns, usages, usage } of watched)
        usages.push(usage((turns[turn] as Turn).count))
    }
    report(heldCount, sides, etcdTurns)
  } finally {
    await etcd?.stop()
    await Promise.all(started.map(daemon => daemon.end('SIGKILL')))
  }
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

function report(heldCount: number, sides: readonly Side[], etcd: readonly Figures[]): void {
  const builds = sides.map(side => side.turns)
  const [ours = [], older] = builds
  const rates = (turns: readonly Figures[]) => turns.map(turn => turn.perSecond)
  print(`as it is run, ${CLIENTS} clients, ${heldCount} held: ${formatFigures(medians(ours))}`)
  if (older) print(`  older program: ${formatFigures(medians(older))}`)
  if (etcd.length > 0)
    print(`  etcd put: ${formatFigures(medians(etcd))} | ${formatRatio(rates(ours), rates(etcd))}`)
  printComparison('allocations a second', builds, turn => turn.perSecond)
  printComparison('until indexed', builds, turn => turn.indexedPerSecond)
  printUsage(sides.map(side => side.usages))
}
