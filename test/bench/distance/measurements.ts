// What the distance benchmark measures. The clusters take turns, so that both see the same load on the machine.
import { setTimeout as sleep } from 'node:timers/promises'
import { metricOf } from '../../system/cluster-queries.js'
import { until } from '../../system/until.js'
import { inOrderOf, median, milliseconds, print } from '../statistics.js'
import type { Cluster } from './clusters.js'
import { PAUSE_MS_MAX, timeRequest, timeUntilWritable, writeBytes } from './requests.js'
import { NODE_IDS } from './wan.js'

/** Random pauses of up to this length keep the measurements from falling into step with the heartbeats. */
const JITTER_MS = 100
const SETTLE_MS = 1_000
const BACKLOG_BYTES = 2_000_000
/** More than handshakes and heartbeats account for, so the backlog has begun to arrive. */
const CATCH_UP_STARTED_BYTES = 50_000
const SNAPSHOT_DATA_BYTES = 5_000_000

/** Prints the median and range of each cluster's times, and the ratio of the medians. */
async function compare(
  clusters: readonly Cluster[],
  { label, turns }: { readonly label: string; readonly turns: number },
  measure: (cluster: Cluster) => Promise<number>,
): Promise<void> {
  const sides = clusters.map(cluster => ({ cluster, times: [] as number[] }))
  for (let turn = 0; turn < turns; turn++) {
    await sleep(Math.random() * JITTER_MS)
    for (const { cluster, times } of inOrderOf(turn, sides)) times.push(await measure(cluster))
  }
  const columns = sides.map(({ cluster, times }) => {
    const range = `${Math.round(Math.min(...times))} to ${Math.round(Math.max(...times))}`
    return `${cluster.name} ${milliseconds(median(times))} (${range})`
  })
  const [ours, theirs] = sides.map(({ times }) => median(times))
  if (ours && theirs) columns.push(`ratio ${(ours / theirs).toFixed(2)}`)
  print(`  ${label}: ${columns.join(' | ')}`)
}

export async function measureLatency(
  clusters: readonly Cluster[],
  options: { readonly leaderId: number; readonly at: readonly number[]; readonly turns: number },
): Promise<void> {
  const { leaderId, at, turns } = options
  for (const cluster of clusters) await cluster.moveLeaderTo(leaderId)
  const terms = await Promise.all(clusters.map(cluster => cluster.term(leaderId)))
  for (const nodeId of at) {
    for (const kind of ['write', 'read'] as const) {
      const label = `node ${leaderId} leads, ${kind} at node ${nodeId}`
      await compare(clusters, { label, turns }, cluster =>
        timeRequest(cluster.url(nodeId), cluster[kind]),
      )
    }
  }
  for (const [n, cluster] of clusters.entries()) {
    if ((await cluster.term(leaderId)) !== terms[n])
      print(`  ${cluster.name} held an election meanwhile, so its leader may have moved`)
  }
}

/** Runs the code of reads and writes on every node, so that compiling it is not measured. */
export async function warmUp(cluster: Cluster): Promise<void> {
  const clientsPerNode = 16
  const endMs = performance.now() + 3_000
  const client = async (nodeId: number) => {
    while (performance.now() < endMs) {
      await timeRequest(cluster.url(nodeId), cluster.write)
      await timeRequest(cluster.url(nodeId), cluster.read)
    }
  }
  await Promise.all(
    NODE_IDS.flatMap(id => Array.from({ length: clientsPerNode }, () => client(id))),
  )
}

/** Drops all packets from and to the leader, node 1, and measures the pause in writes at node 2. */
export function measureSilentLeader(clusters: readonly Cluster[], turns: number): Promise<void> {
  return compare(clusters, { label: 'pause in writes', turns }, async cluster => {
    await cluster.moveLeaderTo(1)
    for (const nodeId of NODE_IDS) await timeUntilWritable(cluster, { nodeId, intervalMs: 100 })
    await sleep(SETTLE_MS + Math.random() * JITTER_MS)
    await cluster.moveLeaderTo(1)
    await cluster.wan.setLinksOf(1, { isCut: true })
    const pauseMs = await timeUntilWritable(cluster, { nodeId: 2, intervalMs: 25 })
    await cluster.wan.setLinksOf(1, { isCut: false })
    return pauseMs
  })
}

/** Node 2 dies just after node 3 has begun to catch up, so no write commits until node 3 has the whole backlog. */
export async function measureCatchUp(cluster: Cluster): Promise<void> {
  await cluster.moveLeaderTo(1)
  await cluster.kill(3)
  await writeBytes(cluster, BACKLOG_BYTES)
  const termBefore = await cluster.term(1)
  const bytesBefore = await cluster.wan.bytesTo(3)
  const bytesSent = async () => (await cluster.wan.bytesTo(3)) - bytesBefore
  cluster.start(3)
  await until('node 3 is catching up', async () => (await bytesSent()) > CATCH_UP_STARTED_BYTES)
  await cluster.kill(2)
  const pauseMs = await timeUntilWritable(cluster, { nodeId: 1, intervalMs: 250 })
  const pause = pauseMs === Infinity ? `over ${seconds(PAUSE_MS_MAX)}` : seconds(pauseMs)
  const elections = (await cluster.term(1)) - termBefore
  print(`  ${cluster.name}: ${pause}, ${elections} elections, ${megabytes(await bytesSent())} sent`)
}

/** Cuts node 3's links halfway through a snapshot. The cluster must be configured to compact its log early. */
export async function measureSnapshot(cluster: Cluster, breakMs: number): Promise<void> {
  const { wan } = cluster
  const metric = (name: string) => metricOf(cluster.url(3), `raft_${name}`)
  await cluster.moveLeaderTo(1)
  await cluster.kill(3)
  await writeBytes(cluster, SNAPSHOT_DATA_BYTES)
  await until('the log is compacted', async () => {
    return (await metricOf(cluster.url(1), 'raft_log_entries')) < 200
  })
  const termBefore = await cluster.term(1)
  const bytesBefore = await wan.bytesTo(3)
  cluster.start(3)
  const size = await until('the snapshot begins', async () => {
    return (await metric('snapshot_receiving_size_bytes')) || null
  })
  const startedMs = performance.now()
  await until('half has arrived', async () => (await metric('snapshot_receiving_bytes')) > size / 2)
  print(`  first half of ${megabytes(size)}: ${seconds(performance.now() - startedMs)}`)
  await wan.setLinksOf(3, { isCut: true })
  await sleep(breakMs)
  await wan.setLinksOf(3, { isCut: false })
  const resumedMs = performance.now()
  await until('it is installed', async () => (await metric('snapshots_installed_total')) > 0)
  print(
    `  the rest, after a break of ${seconds(breakMs)}: ${seconds(performance.now() - resumedMs)}`,
  )
  const sent = megabytes((await wan.bytesTo(3)) - bytesBefore)
  const failures = await metricOf(cluster.url(1), 'raft_snapshots_failed_total')
  const elections = (await cluster.term(1)) - termBefore
  print(`  ${sent} sent, ${failures} failed transfers, ${elections} elections`)
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`
}

function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(1)} MB`
}
