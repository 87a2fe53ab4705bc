// A real node whose clock is wrong for a while, at its first start, or right after a night off: no lease ends early, and
// its address goes to nobody else.
import { join } from 'node:path'
import t, { type Test } from 'tap'
import { Daemon, dataDirectoryOf, freePorts } from '../support/processes.js'
import { endWithTest, logOf, startCluster, temporaryDirectory } from './cluster-of-three.js'
import { type Allocation, allocate, call, createNetwork } from './http.js'
import { runIpam } from './run-ipam.js'
import { type MovingClock, movingClock } from './shifted-clock.js'
import { until } from './until.js'

const HOUR_MS = 3_600_000
const YEAR_MS = 365 * 24 * HOUR_MS
const A_SECOND = 1 / 3600
/** Far above what a busy machine needs, and far below how wrong the clocks are. */
const TOLERANCE_MS = 10 * 60_000

type Node = { readonly daemon: Daemon; readonly clock: MovingClock; readonly directory: string }

async function nodeOf(t: Test, shiftMs = 0): Promise<Node> {
  const directory = temporaryDirectory(t)
  const clock = movingClock(join(directory, 'clock'), shiftMs)
  const daemon = clock.on(await daemonOn(directory, 'data'))
  endWithTest(t, [daemon])
  daemon.start()
  await daemon.ready()
  return { daemon, clock, directory }
}

async function daemonOn(directory: string, data: string): Promise<Daemon> {
  const [port] = await freePorts(1)
  return new Daemon({
    url: `http://127.0.0.1:${port}`,
    logFile: join(directory, `${data}.log`),
    args: ['--data-dir', join(directory, data), '--listen', `127.0.0.1:${port}`],
  })
}

async function statusOf(daemon: Daemon, { id }: Allocation): Promise<string> {
  const { body } = await call(daemon.url, `/api/v1/allocations/${id}`)
  return (body as Allocation).status
}

const ends = (daemon: Daemon, lease: Allocation) =>
  until(`${lease.id} ends`, async () => (await statusOf(daemon, lease)) === 'expired')

/** A lease made now has the right date, and ends when it should. */
async function timeIsRight(t: Test, daemon: Daemon, networkId: string): Promise<void> {
  const lease = await allocate(daemon.url, { network_id: networkId, ttl_hours: A_SECOND })
  const offMs = Date.parse(lease.allocated_at) - Date.now()
  t.ok(Math.abs(offMs) < TOLERANCE_MS, `allocated about now: ${lease.allocated_at}`)
  await ends(daemon, lease)
}

t.test('a clock that is ten years ahead for seconds ends no lease', async t => {
  const { daemon, clock } = await nodeOf(t)
  const { id } = await createNetwork(daemon.url, '10.0.0.0/24')
  const lease = await allocate(daemon.url, { network_id: id, ttl_hours: 720 })
  clock.shift(10 * YEAR_MS)
  await until('it is said', () => /the clocks say .* 3650 d ahead of this/.test(logOf(daemon)))
  const meanwhile = await allocate(daemon.url, { network_id: id, ttl_hours: A_SECOND })
  await ends(daemon, meanwhile)
  clock.shift(0)
  t.equal(await statusOf(daemon, lease), 'allocated')
  t.not((await allocate(daemon.url, { network_id: id })).ip, lease.ip)
  await timeIsRight(t, daemon, id)
  const { body } = await call(daemon.url, '/api/v1/audit?limit=100')
  t.match((body as object[]).at(-1), { action: 'cluster_created' }, 'history is all there')
})

t.test('after a first start with a clock a year ahead, time is right at the next', async t => {
  const { daemon, clock, directory } = await nodeOf(t, YEAR_MS)
  const { id } = await createNetwork(daemon.url, '10.0.0.0/24')
  const lease = await allocate(daemon.url, { network_id: id, ttl_hours: 24 })
  await daemon.end('SIGTERM')
  clock.shift(0)
  daemon.start()
  await daemon.ready()
  await timeIsRight(t, daemon, id)
  const { expires_at } = (await call(daemon.url, `/api/v1/allocations/${lease.id}`))
    .body as Allocation
  const leftMs = Date.parse(expires_at ?? '') - Date.now()
  t.ok(Math.abs(leftMs - 24 * HOUR_MS) < TOLERANCE_MS, 'the lease has the time left that it had')

  const file = join(directory, 'taken.backup')
  t.match(await runIpam('backup', file, '--server', daemon.url), { code: 0 })
  const restored = await daemonOn(directory, 'restored')
  const place = join(directory, 'restored')
  t.match(await runIpam('restore', file, '--data-dir', place), { code: 0 })
  endWithTest(t, [restored])
  restored.start()
  await restored.ready()
  await call(restored.url, '/api/v1/effects', { method: 'POST', body: { enabled: true } })
  await timeIsRight(t, restored, id)
  t.equal(await statusOf(restored, lease), 'allocated')
})

t.test('what ended while the node was off is released when somebody says so', async t => {
  const { daemon, clock } = await nodeOf(t)
  const { id } = await createNetwork(daemon.url, '10.0.0.0/24')
  const short = await allocate(daemon.url, { network_id: id, ttl_hours: 5 })
  const long = await allocate(daemon.url, { network_id: id, ttl_hours: 24 })
  await daemon.end('SIGTERM')
  clock.shift(10 * HOUR_MS)
  daemon.start()
  await daemon.ready()
  const off = /All nodes were off for 10 h\. 1 lease or reservation ended meanwhile, released at/
  await until('it is known', async () =>
    off.test((await runIpam('clock', '--server', daemon.url)).text),
  )
  t.match(logOf(daemon), /all nodes were off for 10 h\. 1 lease or reservation expired meanwhile/)
  t.equal(await statusOf(daemon, short), 'allocated')
  t.match(await runIpam('clock', 'count', '--server', daemon.url), { code: 0 })
  await ends(daemon, short)
  t.equal(await statusOf(daemon, long), 'allocated')
})

t.test('a cluster of which one node is left counts the time until it was recovered', async t => {
  const clock = movingClock(join(temporaryDirectory(t), 'clock'))
  const { daemons } = await startCluster(t, clock.on)
  const [survivor] = daemons as [Daemon]
  const { id } = await createNetwork(survivor.url, '10.0.0.0/24')
  const short = await allocate(survivor.url, { network_id: id, ttl_hours: 5 })
  for (const daemon of daemons) await daemon.end('SIGTERM')
  const place = dataDirectoryOf(survivor)
  t.match(await runIpam('cluster', 'recover', '--data-dir', place, '--yes'), { code: 0 })
  clock.shift(10 * HOUR_MS)
  survivor.start()
  await survivor.ready()
  await until('it is known', () => /all nodes were off for 10 h\. 1 lease /.test(logOf(survivor)))
  t.equal(await statusOf(survivor, short), 'allocated')
  t.match(await runIpam('clock', 'count', '--server', survivor.url), { code: 0 })
  await ends(survivor, short)
})
