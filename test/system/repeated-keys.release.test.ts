// Repeats requests with an Idempotency-Key as the first that a node serves after a kill, a snapshot and an upgrade. A
// node that had forgotten a key would apply the request again. The upgrade needs IPAM_OLDER_PROGRAM.
import type { Test } from 'tap'
import { Daemon, dataDirectoryOf } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, logOf, startCluster } from './cluster-of-three.js'
import {
  checkStatesAgree,
  listAllocations,
  metricOf,
  untilNewestVersion,
} from './cluster-queries.js'
import { type Allocation, type Answer, call, createNetwork } from './http.js'
import { runIpam } from './run-ipam.js'
import { until } from './until.js'
import { checkNothingLost } from './writers.js'

type Three = [Daemon, Daemon, Daemon]

const { IPAM_OLDER_PROGRAM: olderProgram } = process.env
const skip = olderProgram === undefined ? 'IPAM_OLDER_PROGRAM names no older program' : false
const CLIENTS = 32
const LOG_ENTRIES = 100
const ENVIRONMENT = {
  IPAM_RAFT_COMPACT_ENTRIES: String(LOG_ENTRIES),
  IPAM_RAFT_TAIL_ENTRIES: String(LOG_ENTRIES),
  IPAM_STATE_COMPARE_EVERY: '3s',
}

t.setTimeout(600_000)

t.test('no request is applied twice across a snapshot and a kill of all nodes', async t => {
  const daemons = await start(t)
  const [first, second, third] = daemons
  const made: Allocation[] = []
  await addKeys(third, made)
  await third.end('SIGKILL')
  await outrunLog([first, second], made)
  await startFromSnapshot(t, third, made)

  // The newest keys are in the Raft log, but not yet committed to SQLite.
  await addKeys(first, made)
  await Promise.all(daemons.map(daemon => daemon.end('SIGKILL')))
  await Promise.all(daemons.map(daemon => startAndRepeat(t, daemon, made)))
  await checkAgreement(t, daemons, made)
  await stopAndCheck(t, daemons, made)
})

t.test('no request is applied twice across a rolling upgrade', { skip }, async t => {
  const older = await start(t, olderProgram)
  const upgraded = older.map(
    ({ options: { program: _, ...options } }) => new Daemon(options),
  ) as Three
  killOnTeardown(t, upgraded)
  const made: Allocation[] = []
  await addKeys(older[0], made)
  await older[0].end('SIGTERM')
  await outrunLog([older[1], older[2]], made)
  // Only older nodes are there to send it.
  await startFromSnapshot(t, upgraded[0], made)
  for (const [at, signal] of [
    [1, 'SIGKILL'],
    [2, 'SIGTERM'],
  ] as const) {
    await addKeys(upgraded[0], made)
    await repeat(t, older[at], made)
    await checkAgreement(t, [...upgraded.slice(0, at), ...older.slice(at)], made)
    await addKeys(older[at], made)
    await older[at].end(signal)
    await startAndRepeat(t, upgraded[at], made)
  }
  await untilNewestVersion(upgraded.map(({ url }) => url))
  await addKeys(upgraded[0], made)
  for (const daemon of upgraded) await repeat(t, daemon, made)
  await checkAgreement(t, upgraded, made)
  await stopAndCheck(t, upgraded, made)
})

async function start(t: Test, program?: string): Promise<Three> {
  const { daemons, urls } = await startCluster(
    t,
    ({ options }) =>
      new Daemon({ ...options, environment: ENVIRONMENT, ...(program ? { program } : {}) }),
  )
  await createNetwork(urls[0] as string, '10.0.0.0/12')
  return daemons as Three
}

/** Sends the nth request until the node serves it. */
function send({ url }: Daemon, n: number): Promise<Answer> {
  const request = {
    method: 'POST',
    body: { network_id: 'net-1' },
    headers: { 'idempotency-key': `key-${n}` },
  }
  return until(`${url} answers`, async () => {
    const answer = await call(url, '/api/v1/allocations', request)
    return answer.status !== 503 && answer
  })
}

/** @param made what the nth request was given; the new ones are added */
async function addKeys(daemon: Daemon, made: Allocation[]): Promise<void> {
  const sent = Array.from({ length: CLIENTS }, (_, n) => send(daemon, made.length + n))
  for (const { status, body } of await Promise.all(sent)) {
    if (status !== 201) throw new Error(`answered ${status}: ${JSON.stringify(body)}`)
    made.push(body as Allocation)
  }
}

/** Writes until these nodes have dropped the entries that the stopped one needs. */
async function outrunLog(running: [Daemon, Daemon], made: Allocation[]): Promise<void> {
  const countBefore = made.length
  for (const daemon of running)
    await until('the log is compacted', async () => {
      await addKeys(daemon, made)
      return (await metricOf(daemon.url, 'raft_log_entries')) < made.length - countBefore - CLIENTS
    })
}

async function startFromSnapshot(
  t: Test,
  daemon: Daemon,
  made: readonly Allocation[],
): Promise<void> {
  await startAndRepeat(t, daemon, made)
  t.ok(await metricOf(daemon.url, 'raft_snapshots_installed_total'), 'it got a snapshot')
}

/** Does not wait until the node is ready. */
function startAndRepeat(t: Test, daemon: Daemon, made: readonly Allocation[]): Promise<void> {
  daemon.start()
  return repeat(t, daemon, made)
}

/** Repeats keys of every age at once, with the oldest and the newest. */
async function repeat(t: Test, daemon: Daemon, made: readonly Allocation[]): Promise<void> {
  const chosen = Array.from({ length: CLIENTS }, (_, n) =>
    Math.round((n * (made.length - 1)) / (CLIENTS - 1)),
  )
  const answers = await Promise.all(chosen.map(n => send(daemon, n)))
  t.strictSame(
    answers.map(({ status, headers, body }) => [
      status,
      headers.has('ipam-original-revision'),
      (body as Allocation).id,
    ]),
    chosen.map(n => [201, true, made[n]?.id]),
    `${daemon.url} repeats the first answers`,
  )
}

async function checkAgreement(
  t: Test,
  daemons: readonly Daemon[],
  made: readonly Allocation[],
): Promise<void> {
  for (const { url } of daemons)
    t.equal((await listAllocations(url)).length, made.length, 'one allocation for each key')
  const urls = daemons.map(({ url }) => url)
  await checkStatesAgree(t, urls)
  for (const daemon of daemons)
    t.notMatch(logOf(daemon), /states differ|differs from that of the majority/)
}

async function stopAndCheck(t: Test, daemons: Three, made: readonly Allocation[]): Promise<void> {
  await checkNothingLost(
    t,
    daemons.map(daemon => daemon.url),
    made,
  )
  await Promise.all(daemons.map(daemon => daemon.end('SIGTERM')))
  for (const daemon of daemons)
    t.match(await runIpam('check', '--data-dir', dataDirectoryOf(daemon)), { code: 0 })
}
