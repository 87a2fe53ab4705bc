// Tests a real node whose clock is wrong for a while or at its first start, or that was down overnight: no lease
// expires early, and no leased address is given to anyone else.
import { join } from 'node:path'
import type { Test } from 'tap'
import { Daemon, dataDirectoryOf, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import {
  checkLogged,
  killOnTeardown,
  logOf,
  startCluster,
  temporaryDirectory,
} from './cluster-of-three.js'
import { type Allocation, allocate, call, createNetwork } from './http.js'
import { runIpam } from './run-ipam.js'
import { type AdjustableClock, adjustableClock } from './shifted-clock.js'
import { until } from './until.js'

const HOUR_MS = 3_600_000
const YEAR_MS = 365 * 24 * HOUR_MS
const ONE_SECOND_IN_HOURS = 1 / 3600
/** Far more than a busy machine needs, and far less than the clock errors. */
const TOLERANCE_MS = 10 * 60_000

type Node = { readonly daemon: Daemon; readonly clock: AdjustableClock; readonly directory: string }

async function startNode(t: Test, shiftMs = 0): Promise<Node> {
  const directory = temporaryDirectory(t)
  const clock = adjustableClock(join(directory, 'clock'), shiftMs)
  // `clock.applyTo` makes the daemon use this adjustable clock.
  const daemon = clock.applyTo(await newDaemon(directory, 'data'))
  killOnTeardown(t, [daemon])
  daemon.start()
  await daemon.ready()
  return { daemon, clock, directory }
}

async function newDaemon(directory: string, dataFolder: string): Promise<Daemon> {
  const [port] = await freePorts(1)
  return new Daemon({
    url: `http://127.0.0.1:${port}`,
    logFile: join(directory, `${dataFolder}.log`),
    args: ['--data-dir', join(directory, dataFolder), '--listen', `127.0.0.1:${port}`],
  })
}

async function statusOf(daemon: Daemon, { id }: Allocation): Promise<string> {
  const { body } = await call(daemon.url, `/api/v1/allocations/${id}`)
  return (body as Allocation).status
}

const waitForExpiry = (daemon: Daemon, lease: Allocation) =>
  until(`${lease.id} ends`, async () => (await statusOf(daemon, lease)) === 'expired')

/** Checks that a new lease has the correct date and expires. */
async function checkTime(t: Test, daemon: Daemon, networkId: string): Promise<void> {
  const lease = await allocate(daemon.url, {
    network_id: networkId,
    ttl_hours: ONE_SECOND_IN_HOURS,
  })
  const offMs = Date.parse(lease.allocated_at) - Date.now()
  t.ok(Math.abs(offMs) < TOLERANCE_MS, `allocated about now: ${lease.allocated_at}`)
  await waitForExpiry(daemon, lease)
}

t.test('a clock that is briefly ten years ahead expires no lease', async t => {
  const { daemon, clock } = await startNode(t)
  const { id } = await createNetwork(daemon.url, '10.0.0.0/24')
  const lease = await allocate(daemon.url, { network_id: id, ttl_hours: 720 })
  clock.shift(10 * YEAR_MS)
  await until('the wrong clock is logged', () =>
    /the clocks say .* 3650 d ahead of this/.test(logOf(daemon)),
  )
  const shortLease = await allocate(daemon.url, { network_id: id, ttl_hours: ONE_SECOND_IN_HOURS })
  await waitForExpiry(daemon, shortLease)
  clock.shift(0)
  t.equal(await statusOf(daemon, lease), 'allocated')
  t.not((await allocate(daemon.url, { network_id: id })).ip, lease.ip)
  await checkTime(t, daemon, id)
  const { body } = await call(daemon.url, '/api/v1/audit?limit=100')
  t.match((body as object[]).at(-1), { action: 'cluster_created' }, 'the history is complete')
})

t.test(
  'after a first start with a clock a year ahead, the time is corrected at the next start',
  async t => {
    const { daemon, clock, directory } = await startNode(t, YEAR_MS)
    const { id } = await createNetwork(daemon.url, '10.0.0.0/24')
    const lease = await allocate(daemon.url, { network_id: id, ttl_hours: 24 })
    await daemon.end('SIGTERM')
    clock.shift(0)
    daemon.start()
    await daemon.ready()
    await checkTime(t, daemon, id)
    const { expires_at } = (await call(daemon.url, `/api/v1/allocations/${lease.id}`))
      .body as Allocation
    const leftMs = Date.parse(expires_at ?? '') - Date.now()
    t.ok(Math.abs(leftMs - 24 * HOUR_MS) < TOLERANCE_MS, 'the lease has kept its remaining time')

    const file = join(directory, 'taken.backup')
    t.match(await runIpam('backup', file, '--server', daemon.url), { code: 0 })
    const restored = await newDaemon(directory, 'restored')
    const dataDirectory = join(directory, 'restored')
    t.match(await runIpam('restore', file, '--data-dir', dataDirectory, '--confirm-data'), {
      code: 0,
    })
    killOnTeardown(t, [restored])
    restored.start()
    await restored.ready()
    await call(restored.url, '/api/v1/effects', { method: 'POST', body: { enabled: true } })
    await checkTime(t, restored, id)
    t.equal(await statusOf(restored, lease), 'allocated')
  },
)

// `ipam clock count` counts the downtime against the leases: those that expired meanwhile are released now.
t.test('leases that expired while the node was down are released by ipam clock count', async t => {
  const { daemon, clock } = await startNode(t)
  const { id } = await createNetwork(daemon.url, '10.0.0.0/24')
  const short = await allocate(daemon.url, { network_id: id, ttl_hours: 5 })
  const long = await allocate(daemon.url, { network_id: id, ttl_hours: 24 })
  await daemon.end('SIGTERM')
  clock.shift(10 * HOUR_MS)
  daemon.start()
  await daemon.ready()
  const downtimeMessage =
    /All nodes were off for 10 h\. 1 lease or reservation expired meanwhile and will be released at/
  await until('the downtime is detected', async () =>
    downtimeMessage.test((await runIpam('clock', '--server', daemon.url)).text),
  )
  await checkLogged(
    t,
    daemon,
    /all nodes were off for 10 h\. 1 lease or reservation expired meanwhile/,
  )
  t.equal(await statusOf(daemon, short), 'allocated')
  t.match(await runIpam('clock', 'count', '--server', daemon.url), { code: 0 })
  await waitForExpiry(daemon, short)
  t.equal(await statusOf(daemon, long), 'allocated')
})

t.test('a recovered node detects the downtime since its cluster stopped', async t => {
  const clock = adjustableClock(join(temporaryDirectory(t), 'clock'))
  const { daemons } = await startCluster(t, clock.applyTo)
  const [survivor] = daemons as [Daemon]
  const { id } = await createNetwork(survivor.url, '10.0.0.0/24')
  const short = await allocate(survivor.url, { network_id: id, ttl_hours: 5 })
  for (const daemon of daemons) await daemon.end('SIGTERM')
  const dataDirectory = dataDirectoryOf(survivor)
  t.match(
    await runIpam('cluster', 'recover', '--data-dir', dataDirectory, '--yes', '--confirm-data'),
    { code: 0 },
  )
  clock.shift(10 * HOUR_MS)
  survivor.start()
  await survivor.ready()
  await until('the downtime is logged', () =>
    /all nodes were off for 10 h\. 1 lease /.test(logOf(survivor)),
  )
  t.equal(await statusOf(survivor, short), 'allocated')
  t.match(await runIpam('clock', 'count', '--server', survivor.url), { code: 0 })
  await waitForExpiry(survivor, short)
})
