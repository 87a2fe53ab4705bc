// npm run bench: three nodes with real fsync against three etcd nodes on the same machine. They take turns of one
// second, so that background load affects both alike. Rates and latencies are medians of the turns; ratios are of the
// means, ± one standard error.
// Environment (defaults): BENCH_TURNS (41), BENCH_CLIENTS (1,64), BENCH_WARM_UP_SECONDS (15),
// BENCH_ROWS (allocate,blocks,reads,as-run), and for the row "as it is run" BENCH_HELD (100000).
// IPAM_OLDER_PROGRAM=/path/to/dist/bin/ipam.js adds an older build, for a before and after comparison, and
// IPAM_OLDER_NODE=/path/to/node runs it on another Node. Start each build once beforehand: the first run of a build has
// no cache of compiled code, and stays several per cent slower.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Daemon, makeCluster } from '../support/processes.js'
import { leaderAmong } from '../system/cluster-of-three.js'
import { measureAsItIsRun } from './as-it-is-run.js'
import { olderBuild, printNodes } from './builds.js'
import { type Figures, formatFigures, measure, medians } from './closed-loop.js'
import { ETCD_VALUE, type EtcdCluster, etcdPuts, startEtcd } from './etcd-cluster.js'
import { formatCurrentMemory } from './memory.js'
import { requestBytes } from './raw-client.js'
import { formatRatio, median, print } from './statistics.js'
import { type ClusterUsage, printClusterUsage, watchCluster } from './usage.js'

/** In a much shorter run, V8 is still compiling for a good part of the time. */
const TURNS = Number(process.env.BENCH_TURNS ?? 41)
const TURN_SECONDS = 1
const WARM_UP_CLIENTS = 16
/** In turns too: builds that are warmed one after the other differ by up to a third. */
const WARM_UP_TURNS = Number(process.env.BENCH_WARM_UP_SECONDS ?? 15) / TURN_SECONDS
const READ_CLIENTS = 64
const BLOCK_CLIENTS = [1, 64]
/** Child prefixes per second with one client, as published in go-ipam's README for its storage backends. */
const GO_IPAM_RATES = { Redis: 777, etcd: 258 } as const
const CLIENTS = (process.env.BENCH_CLIENTS ?? '1,64').split(',').map(Number)
const ALL_ROWS = ['allocate', 'blocks', 'reads', 'as-run']
const ROWS = process.env.BENCH_ROWS?.split(',') ?? ALL_ROWS
if (ROWS.some(row => !ALL_ROWS.includes(row))) throw new Error(`BENCH_ROWS takes ${ALL_ROWS}`)

const directory = mkdtempSync(join(tmpdir(), 'ipam-bench-'))
const daemons = await makeCluster({ directory: join(directory, 'ipam'), nodes: 3 })
const older = olderBuild
  ? await makeCluster({ directory: join(directory, 'older'), nodes: 3, ...olderBuild })
  : []
const nodes = [...daemons, ...older]
let etcd: EtcdCluster | null = null
printNodes()
try {
  if (ROWS.some(row => row !== 'as-run')) await startAndRun()
  if (ROWS.includes('as-run'))
    await measureAsItIsRun({
      directory,
      heldCount: Number(process.env.BENCH_HELD ?? 100_000),
      turns: TURNS,
      turnSeconds: TURN_SECONDS,
      warmUpTurns: WARM_UP_TURNS,
    })
} finally {
  rmSync(directory, { recursive: true })
}

async function startAndRun(): Promise<void> {
  try {
    for (const daemon of nodes) daemon.start()
    await Promise.all(nodes.map(daemon => daemon.ready()))
    etcd = await startEtcd(join(directory, 'etcd'))
    await run()
  } finally {
    await Promise.all(nodes.map(daemon => daemon.end('SIGTERM')))
    await etcd?.stop()
  }
}

type Requests = (url: URL, client: number) => readonly Buffer[]
/** One workload, as requests to ipam (`ours`) and to etcd (`theirs`). `status` is the HTTP status ipam must return. */
type Contest = {
  readonly name: string
  readonly clients: number
  readonly status: number
  readonly ours: Requests
  readonly theirs: Requests
}

async function run(): Promise<void> {
  print(
    `three nodes each, ${TURNS} rounds of ${TURN_SECONDS} s per figure, clients spread over the nodes`,
  )
  if (etcd === null) print('etcd is not installed: there is nothing to compare with')
  else print(`beside etcd ${etcd.version}`)
  printMemory('memory fresh')
  const network = await create('/api/v1/networks', { cidr: '10.0.0.0/8' })
  const allocate = { network_id: network.id, hostname: 'bench' }
  const allocation = await create('/api/v1/allocations', allocate)
  const key = Buffer.from('bench').toString('base64')
  if (etcd !== null) await post(etcd.urls[0] as URL, '/v3/kv/put', { key, value: ETCD_VALUE })
  const writes = (clients: number): Contest => ({
    name: `allocate, ${clients} clients | etcd put`,
    clients,
    status: 201,
    ours: url => [requestBytes('POST', new URL('/api/v1/allocations', url), allocate)],
    theirs: etcdPuts,
  })
  const pool = { name: 'bench', pool_type: 'ipv4', cidr: '11.0.0.0/8' }
  await create('/api/v1/ip-pools', pool)
  const blocks = (clients: number): Contest => ({
    ...writes(clients),
    name: `allocate a /30, ${clients} clients | etcd put`,
    status: 200,
    ours: url => [
      requestBytes('POST', new URL('/api/v1/ip-pools/bench/allocate', url), { prefix_length: 30 }),
    ],
  })
  const reads = (level: string, serializable: boolean): Contest => ({
    name: `get ${level}, ${READ_CLIENTS} clients | etcd ${serializable ? 'serializable' : 'linearizable'} range`,
    clients: READ_CLIENTS,
    status: 200,
    ours: url => [
      requestBytes('GET', new URL(`/api/v1/allocations/${allocation.id}?level=${level}`, url)),
    ],
    theirs: url => [requestBytes('POST', new URL('/v3/kv/range', url), { key, serializable })],
  })
  // Warm up both sides first: servers run for months, so JIT-compiled code is what counts. Blocks need their own
  // warm-up: the first one makes V8 drop the code that it had compiled for addresses alone.
  for (const contest of ROWS.includes('blocks') ? [writes, blocks] : [writes])
    for (let turn = 0; turn < WARM_UP_TURNS; turn++)
      await measureAll(contest(WARM_UP_CLIENTS), TURN_SECONDS, turn)
  const chosen = (row: string, all: Contest[]) => (ROWS.includes(row) ? all : [])
  const contests = [
    // Few clients first, so that a single client does not pay for the checkpoints that hundreds left behind.
    ...[
      ...chosen('allocate', CLIENTS.map(writes)),
      ...chosen('blocks', BLOCK_CLIENTS.map(blocks)),
    ].sort((a, b) => a.clients - b.clients),
    ...chosen('reads', [reads('linearizable', false), reads('none', true)]),
  ]
  for (const contest of contests) {
    const turns: Turn[] = []
    const usages: [ClusterUsage[], ClusterUsage[]] = [[], []]
    for (let turn = 0; turn < TURNS; turn++) {
      const ourUsage = await watch(daemons)
      const olderUsage = olderBuild && (await watch(older))
      const figures = await measureAll(contest, TURN_SECONDS, turn)
      turns.push(figures)
      usages[0].push(ourUsage(figures.ours.count))
      if (olderUsage && figures.older) usages[1].push(olderUsage(figures.older.count))
    }
    report(contest.name, turns)
    printClusterUsage(usages)
    if (contest.name.startsWith('allocate a /30')) reportBesideGoIpam(turns)
  }
  printMemory('memory after')
}

async function watch(cluster: readonly Daemon[]): Promise<(count: number) => ClusterUsage> {
  const pids = cluster.map(daemon => daemon.pid)
  return watchCluster(pids, (await leaderAmong(cluster)).pid)
}

type Turn = {
  readonly ours: Figures
  readonly theirs: Figures | null
  readonly older: Figures | null
}

/** @param turn shifts the clients by one node, so that a single client hits leader and followers alike */
async function measureAll(contest: Contest, seconds: number, turn = 0): Promise<Turn> {
  const measureOn = (all: readonly URL[], expectedStatus: number, requests: Requests) => {
    const urls = all.map((_, n) => all[(n + turn) % all.length] as URL)
    return measure({ urls, clients: contest.clients, seconds, expectedStatus, requests })
  }
  const onIpam = (cluster: readonly Daemon[]) =>
    measureOn(
      cluster.map(({ url }) => new URL(url)),
      contest.status,
      contest.ours,
    )
  const onEtcd = async () => (etcd === null ? null : measureOn(etcd.urls, 200, contest.theirs))
  // A cluster's checkpoint slows whoever is measured next, so the two builds swap places at each turn.
  if (older.length > 0 && turn % 2 === 1)
    return { older: await onIpam(older), theirs: await onEtcd(), ours: await onIpam(daemons) }
  return {
    ours: await onIpam(daemons),
    theirs: await onEtcd(),
    older: older.length === 0 ? null : await onIpam(older),
  }
}

/** Posts to the current build's cluster and to the older build's, which assign the same ids. */
async function create(path: string, body: object): Promise<{ id: string }> {
  if (older[0] !== undefined) await post(new URL(older[0].url), path, body)
  return post(new URL((daemons[0] as Daemon).url), path, body)
}

async function post(url: URL, path: string, body: object): Promise<{ id: string }> {
  const response = await fetch(new URL(path, url), {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  })
  if (!response.ok) throw new Error(`${path}: ${response.status} ${await response.text()}`)
  return (await response.json()) as { id: string }
}

function report(contestName: string, turns: readonly Turn[]): void {
  const ours = medians(turns.map(turn => turn.ours))
  const rates = (side: keyof Turn) => turns.flatMap(turn => turn[side]?.perSecond ?? [])
  const comparedWith = (side: 'theirs' | 'older') => {
    const other = medians(turns.flatMap(turn => turn[side] ?? []))
    return `${formatFigures(other)} | ${formatRatio(rates('ours'), rates(side))}`
  }
  print(`${contestName}: ${formatFigures(ours)} | ${etcd === null ? '-' : comparedWith('theirs')}`)
  if (older.length > 0) print(`  older program: ${comparedWith('older')}`)
}

function reportBesideGoIpam(turns: readonly Turn[]): void {
  const ours = median(turns.map(turn => turn.ours.perSecond))
  const published = Object.entries(GO_IPAM_RATES).map(
    ([store, perSecond]) => `${(ours / perSecond).toFixed(2)} x its ${perSecond}/s on ${store}`,
  )
  print(`  beside go-ipam's published child prefixes: ${published.join(', ')}`)
}

function printMemory(label: string): void {
  const theirs = etcd === null ? '-' : formatCurrentMemory(etcd.pids.map(pid => ({ pid })))
  print(`${label}: ipam ${formatCurrentMemory(daemons)} | etcd ${theirs}`)
  if (older.length > 0) print(`  older program: ${formatCurrentMemory(older)}`)
}
