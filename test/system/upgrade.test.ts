// Tests upgrading from an older version. IPAM_OLDER_PROGRAM is the path of its dist/bin/ipam.js, built in a separate
// checkout.
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import t, { type Test } from 'tap'
import { Daemon, dataDirectoryOf, freePorts } from '../support/processes.js'
import { killOnTeardown, startCluster, temporaryDirectory } from './cluster-of-three.js'
import { type Allocation, allocate, call, createNetwork } from './http.js'
import { runIpam } from './run-ipam.js'
import { adjustableClock } from './shifted-clock.js'
import { until } from './until.js'
import { checkNothingLost, startWriters } from './writers.js'

const { IPAM_OLDER_PROGRAM: olderProgram } = process.env
const skip = olderProgram === undefined ? 'IPAM_OLDER_PROGRAM names no older program' : false
const HOUR_MS = 3_600_000
const YEAR_MS = 365 * 24 * HOUR_MS
const TOLERANCE_MS = 10 * 60_000
const CLIENTS = 6

/** The same daemon, running the older version. */
function withOlderVersion({ options }: Daemon): Daemon {
  return new Daemon({
    ...options,
    ...(olderProgram === undefined ? {} : { program: olderProgram }),
  })
}

function withCurrentVersion({ options: { program: _, ...options } }: Daemon): Daemon {
  return new Daemon(options)
}

t.test('three nodes are upgraded one by one while clients write', { skip }, async t => {
  const directory = temporaryDirectory(t)
  // A fake wall clock: `applyTo` gives it to a daemon, and `shift` sets its offset from the real time.
  const clock = adjustableClock(join(directory, 'clock'))
  const { daemons, urls } = await startCluster(t, daemon => withOlderVersion(clock.applyTo(daemon)))
  const { id } = await createNetwork(urls[0] as string, '10.0.0.0/12')
  const lease = await allocate(urls[0] as string, { network_id: id, ttl_hours: 5 })
  const writers = startWriters({ urls, networkId: id, clients: CLIENTS })
  t.teardown(() => writers.stop())
  const upgraded = daemons.map(withCurrentVersion)
  killOnTeardown(t, upgraded)
  for (const [at, daemon] of daemons.entries()) {
    await daemon.end('SIGTERM')
    upgraded[at]?.start()
    await upgraded[at]?.ready()
    t.match((await call(urls[0] as string, '/api/v1/cluster/status')).status, 200)
  }
  const reports = await writers.stop()
  t.same(
    reports.flatMap(({ failures }) => failures),
    [],
    'no client got an error response',
  )
  const acknowledged = reports.flatMap(({ allocations }) => allocations)
  await checkNothingLost(t, urls, [...acknowledged, lease])

  // The upgraded cluster must detect how long all its nodes were down.
  for (const daemon of upgraded) await daemon.end('SIGTERM')
  clock.shift(10 * HOUR_MS)
  for (const daemon of upgraded) daemon.start()
  for (const daemon of upgraded) await daemon.ready()
  await until('the 10 hours of downtime are detected', async () => {
    const { body } = await call(urls[0] as string, '/api/v1/cluster/clock')
    // `standstill_seconds` is the downtime. `waiting` counts the leases that ran out meanwhile and await release.
    const { standstill_seconds, waiting } = body as Record<string, number>
    return Math.abs((standstill_seconds ?? 0) - 36_000) < 600 && waiting === 1
  })
  t.equal(await statusOf(urls[0] as string, lease), 'allocated')
})

t.test(
  'times are corrected in data that an older version wrote while its clock was wrong',
  { skip },
  async t => {
    for (const shiftMs of [0, 10 * YEAR_MS]) {
      const directory = temporaryDirectory(t)
      const clock = adjustableClock(join(directory, 'clock'), shiftMs)
      const oldDaemon = withOlderVersion(clock.applyTo(await standalone(directory, 'data')))
      killOnTeardown(t, [oldDaemon])
      oldDaemon.start()
      await oldDaemon.ready()
      const { id } = await createNetwork(oldDaemon.url, '10.0.0.0/24')
      const lease = await allocate(oldDaemon.url, { network_id: id, ttl_hours: 24 })
      const file = join(directory, 'taken.backup')
      execFileSync(process.execPath, [
        olderProgram ?? '',
        'backup',
        file,
        '--server',
        oldDaemon.url,
      ])
      await oldDaemon.end('SIGTERM')
      clock.shift(0)
      const restoredDirectory = join(directory, 'restored')
      t.match(await runIpam('restore', file, '--data-dir', restoredDirectory), { code: 0 })
      for (const daemon of [
        withCurrentVersion(oldDaemon),
        await standalone(directory, 'restored'),
      ]) {
        killOnTeardown(t, [daemon])
        daemon.start()
        await daemon.ready()
        await checkTimeCorrected(t, daemon, { networkId: id, lease })
        await daemon.end('SIGTERM')
        t.match(await runIpam('check', '--data-dir', dataDirectoryOf(daemon)), { code: 0 })
      }
    }
  },
)

async function standalone(directory: string, name: string): Promise<Daemon> {
  const [port] = await freePorts(1)
  return new Daemon({
    url: `http://127.0.0.1:${port}`,
    logFile: join(directory, `${name}.log`),
    args: ['--data-dir', join(directory, name), '--listen', `127.0.0.1:${port}`],
  })
}

async function checkTimeCorrected(
  t: Test,
  { url }: Daemon,
  { networkId, lease }: { readonly networkId: string; readonly lease: Allocation },
): Promise<void> {
  const next = await allocate(url, { network_id: networkId })
  t.not(next.ip, lease.ip)
  const clockErrorMs = Date.parse(next.allocated_at) - Date.now()
  t.ok(Math.abs(clockErrorMs) < TOLERANCE_MS, `allocated about now: ${next.allocated_at}`)
  await until('the lease has kept its remaining time', async () => {
    const { body } = await call(url, `/api/v1/allocations/${lease.id}`)
    const { status, expires_at } = body as Allocation
    const leftMs = Date.parse(expires_at ?? '') - Date.now()
    return status === 'allocated' && Math.abs(leftMs - 24 * HOUR_MS) < TOLERANCE_MS
  })
}

async function statusOf(url: string, { id }: Allocation): Promise<string> {
  return ((await call(url, `/api/v1/allocations/${id}`)).body as Allocation).status
}
