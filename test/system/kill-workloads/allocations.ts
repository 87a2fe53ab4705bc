// Kills random nodes of a three-node cluster while 16 clients allocate. Checks that no request fails, no address is
// allocated twice, nothing acknowledged is lost, and the states end up equal. Four more clients record a history, which
// must be linearizable. IPAM_KILLS sets the number of kills, and IPAM_TEST_SEED the choice of victims.
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { checkLinearizable } from '../../history/linearizable.js'
import { HistoryRecorder } from '../../history/recorder.js'
import { checkRevisions } from '../../history/revisions.js'
import { isDeep } from '../../support/depth.js'
import type { Daemon } from '../../support/processes.js'
import { seededRandom } from '../../support/seeded-random.js'
import { allocateUntil, type ClientReport } from '../allocating-client.js'
import { type ClusterOfThree, leaderAmong } from '../cluster-of-three.js'
import { createNetwork } from '../http.js'
import { recordLists, recordUntil } from '../recording-client.js'
import { checkNothingLost } from '../writers.js'

const KILLS = Number(process.env.IPAM_KILLS ?? (isDeep ? 9 : 1))
const CLIENTS = 16
const RECORDING_CLIENTS = 4
const BETWEEN_KILLS_MS = 2000

export function allocateUnderKills(t: Test, cluster: ClusterOfThree, seed: number): Promise<void> {
  t.comment(`kills ${KILLS}`)
  return allocateUnderFaults(t, cluster, seed, () =>
    killAndRestart(cluster.daemons, seededRandom(seed)),
  )
}

/** The clients work until `causeFaults` resolves, which must leave all nodes running. */
export async function allocateUnderFaults(
  t: Test,
  { directory, daemons, urls }: ClusterOfThree,
  seed: number,
  causeFaults: () => Promise<void>,
): Promise<void> {
  const network = await createNetwork(urls[0] as string, '172.20.0.0/16')
  const recordedNetwork = await createNetwork(urls[0] as string, '172.21.0.0/16')
  const recorder = new HistoryRecorder({
    network: recordedNetwork.id,
    first: '172.21.0.1',
    last: '172.21.255.254',
  })

  const stop = new AbortController()
  const clients = Array.from({ length: CLIENTS }, (_, position) =>
    allocateUntil(stop.signal, { urls, first: position % 3, networkId: network.id }),
  )
  const recordingTask = {
    urls,
    networkId: recordedNetwork.id,
    recorder,
    // The clients add allocations here for each other to read.
    shared: [],
    random: seededRandom(seed + 1),
  }
  const recording = Array.from({ length: RECORDING_CLIENTS }, (_, client) =>
    recordUntil(stop.signal, { ...recordingTask, client }),
  )
  await causeFaults()
  stop.abort()
  const reports = await Promise.all(clients)
  const recordingFailures = (await Promise.all(recording)).flat()
  await Promise.all(daemons.map(daemon => daemon.ready()))

  const acknowledged = reports.flatMap(report => report.allocations)
  t.same(
    [...reports.flatMap(report => report.failures), ...recordingFailures],
    [],
    'no client got an error response',
  )
  await checkNothingLost(t, urls, acknowledged)
  t.comment(summary(reports))

  await recordLists({ ...recordingTask, client: RECORDING_CLIENTS })
  recorder.write(join(directory, 'history.jsonl'))
  const history = recorder.history()
  const startMs = performance.now()
  // `undecided` would mean that a check gave up without a verdict.
  t.same(checkRevisions(history), { faults: [], undecided: false }, 'revisions follow real time')
  t.same(
    checkLinearizable(history),
    { faults: [], undecided: false },
    'the history is linearizable',
  )
  const tookMs = Math.round(performance.now() - startMs)
  t.comment(`history: ${history.operations.length} operations checked in ${tookMs} ms`)
}

/** The first victim is the leader, so that even a short run includes a failover. The others are random. */
async function killAndRestart(daemons: readonly Daemon[], random: () => number): Promise<void> {
  for (let kill = 0; kill < KILLS; kill++) {
    await sleep(BETWEEN_KILLS_MS)
    const randomNode = daemons[Math.floor(random() * daemons.length)] as Daemon
    const victim = kill === 0 ? await leaderAmong(daemons) : randomNode
    await victim.end('SIGKILL')
    victim.start()
    await Promise.all(daemons.map(daemon => daemon.ready()))
  }
}

function summary(reports: readonly ClientReport[]): string {
  const times = reports
    .flatMap(report => report.allocations.map(({ atMs }) => atMs))
    .sort((a, b) => a - b)
  let longest = 0
  for (const [position, time] of times.entries()) {
    longest = Math.max(longest, time - (times[position - 1] ?? time))
  }
  const retries = reports.reduce((sum, report) => sum + report.retries, 0)
  return [
    `allocations ${times.length}`,
    `retries ${retries}`,
    `longest time without an accepted write ${Math.round(longest)} ms`,
  ].join(', ')
}
