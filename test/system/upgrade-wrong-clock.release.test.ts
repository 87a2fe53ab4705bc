// Tests upgrading and restoring data that the previous release wrote under a wrong clock. IPAM_OLDER_PROGRAM is the
// path of its dist/bin/ipam.js, which `node bin/build-release.mjs` prints.
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import type { Test } from 'tap'
import { type Daemon, dataDirectoryOf } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { type Allocation, allocate, call, createNetwork } from './http.js'
import { runIpam } from './run-ipam.js'
import { adjustableClock } from './shifted-clock.js'
import { until } from './until.js'
import {
  olderProgram,
  standalone,
  withCurrentVersion,
  withOlderVersion,
} from './upgrade-daemons.js'

const skip = olderProgram === undefined ? 'IPAM_OLDER_PROGRAM names no older program' : false
const HOUR_MS = 3_600_000
const YEAR_MS = 365 * 24 * HOUR_MS
const TOLERANCE_MS = 10 * 60_000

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
      t.match(await runIpam('restore', file, '--data-dir', restoredDirectory, '--confirm-data'), {
        code: 0,
      })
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
