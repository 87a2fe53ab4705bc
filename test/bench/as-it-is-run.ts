// The benchmark's row "as it is run": many addresses are held and the search index is built; each allocation has a
// token, an Idempotency-Key, and a new host name in a forward and a reverse zone.
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { type Daemon, makeCluster } from '../support/processes.js'
import { bearer, callAs, signIn } from '../system/signed-in.js'
import { until } from '../system/until.js'
import { type Figures, formatFigures, measure, medians } from './closed-loop.js'
import { fill } from './fill.js'
import { requestBytes } from './raw-client.js'
import { waitForIndex } from './search-index.js'
import { median, print } from './statistics.js'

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
  readonly networkId: string
}
/** `indexedPerSecond` also counts the time until every node's search index has the allocations. */
type Turn = Figures & { readonly indexedPerSecond: number }

const CLIENTS = 64
const CIDR = '10.0.0.0/8'
const ADMIN = { username: 'admin', password: 'a password for the benchmark' }
const environment = { IPAM_AUTH_CORE: 'required', IPAM_ADMIN_PASSWORD: ADMIN.password }

export async function measureAsItIsRun(options: AsItIsRun): Promise<void> {
  const { olderProgram, heldCount } = options
  const builds = olderProgram ? [{}, { program: olderProgram }] : [{}]
  const started: Daemon[] = []
  try {
    const sides: { readonly cluster: Cluster; readonly turns: Turn[] }[] = []
    for (const [n, build] of builds.entries()) {
      const directory = join(options.directory, `as-run-${n}`)
      const daemons = await makeCluster({ directory, nodes: 3, environment, ...build })
      started.push(...daemons)
      for (const daemon of daemons) daemon.start()
      await Promise.all(daemons.map(daemon => daemon.ready()))
      sides.push({ cluster: await prepare(daemons, heldCount), turns: [] })
    }
    for (const { cluster } of sides) await takeTurn(cluster, options.warmUpSeconds)
    // A cluster's checkpoint slows whoever is measured next, so the two builds swap places at each turn.
    for (let turn = 0; turn < options.turns; turn++)
      for (const { cluster, turns } of turn % 2 === 0 ? sides : sides.toReversed())
        turns.push(await takeTurn(cluster, options.turnSeconds))
    report(heldCount, sides[0]?.turns ?? [], sides[1]?.turns)
  } finally {
    await Promise.all(started.map(daemon => daemon.end('SIGKILL')))
  }
}

async function prepare(daemons: readonly Daemon[], heldCount: number): Promise<Cluster> {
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
  return { urls, headers, networkId }
}

/** Ends when the indexes are up to date, so that no cluster does its work in the other's turn. */
async function takeTurn({ urls, headers, networkId }: Cluster, seconds: number): Promise<Turn> {
  const requests = (base: URL) => {
    const url = new URL('/api/v1/allocations', base)
    return () => {
      const key = randomUUID()
      const body = { network_id: networkId, hostname: `host-${key.slice(-12)}` }
      return requestBytes('POST', url, body, { ...headers, 'idempotency-key': key })
    }
  }
  const work = { clients: CLIENTS, seconds, expectedStatus: 201, requests }
  const figures = await measure({ ...work, urls: urls.map(url => new URL(url)) })
  const endMs = performance.now()
  await Promise.all(urls.map(url => waitForIndex(url, headers)))
  const allSeconds = figures.count / figures.perSecond + (performance.now() - endMs) / 1000
  return { ...figures, indexedPerSecond: figures.count / allSeconds }
}

function report(heldCount: number, ours: readonly Turn[], older?: readonly Turn[]): void {
  const indexed = (turns: readonly Turn[]) => median(turns.map(turn => turn.indexedPerSecond))
  const text = (turns: readonly Turn[]) =>
    `${formatFigures(medians(turns))}, ${Math.round(indexed(turns))}/s until indexed`
  print(`as it is run, ${CLIENTS} clients, ${heldCount} held: ${text(ours)}`)
  if (older === undefined) return
  const ratio = (medians(ours).perSecond / medians(older).perSecond).toFixed(2)
  const indexedRatio = (indexed(ours) / indexed(older)).toFixed(2)
  print(`  older program: ${text(older)} | ${ratio} x, ${indexedRatio} x until indexed`)
}
