// Tests upgrading from the previous release. IPAM_OLDER_PROGRAM is the path of its dist/bin/ipam.js, which
// `node bin/build-release.mjs` prints.
import { execFileSync } from 'node:child_process'
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { type Daemon, dataDirectoryOf, ipamProgram } from '../support/processes.js'
import { HAS_UNRELEASED_VERSION } from '../support/releases.js'
import { t } from '../support/tap.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { checkStatesAgree, untilNewestVersion } from './cluster-queries.js'
import { type Allocation, call, createNetwork } from './http.js'
import { adjustableClock, shiftedClockArgs, withClockShifted } from './shifted-clock.js'
import { until } from './until.js'
import { downgrade, goUpAndBack, type Trip } from './upgrade-back.js'
import {
  createToken,
  olderProgram,
  standalone,
  startOlderCluster,
  withCurrentVersion,
  withTestOptions,
} from './upgrade-daemons.js'
import { differencesAfterRestore, readListsAfterRestore } from './upgrade-features.js'
import { checkNewWrites, type NewWrite, newWritesOf } from './upgrade-gate.js'
import {
  differences,
  emptyLists,
  type History,
  historyDifferences,
  type Lists,
  readHistory,
  readLists,
  withoutRows,
} from './upgrade-lists.js'
import {
  checkImports,
  checkUndo,
  LAST_OLD_CIDR,
  type Older as OlderData,
  prepareOlder,
  stopAndCheck,
} from './upgrade-older.js'
import { previewImport, runImport, type Site, WRITERS_PREFIX, write } from './upgrade-plan.js'
import { checkNothingLost, STEADY_PAUSE_MS, startWriters } from './writers.js'

const skip = olderProgram === undefined ? 'IPAM_OLDER_PROGRAM names no older program' : false
const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
const CLIENTS = 6
/** Before the first node is replaced, and after each. */
const WRITES_PER_STAGE = 100
/** Networks whose creation ends a reading of history. */
const LAST_BACK_CIDR = '203.0.113.128/26'
const LAST_NEW_CIDR = '203.0.113.192/26'

type Older = OlderData & { readonly newWrites: readonly NewWrite[] }

t.test('three nodes are upgraded one by one while clients write', { skip }, async t => {
  // Reports of the last 30 days are compared before and after the upgrade, so both readings must fall on one day in UTC.
  // The nodes' clocks therefore start at 01:00 tomorrow.
  const shiftMs = DAY_MS - (Date.now() % DAY_MS) + HOUR_MS
  const directory = temporaryDirectory(t)
  // A fake wall clock: `applyTo` gives it to a daemon, and `shift` sets its offset from the real time.
  const clock = adjustableClock(join(directory, 'clock'), shiftMs)
  const cluster = await startOlderCluster(t, olderProgram ?? '', shiftMs)
  const { daemons, urls, wayBack } = cluster
  const [url = ''] = urls
  const site = { url, token: await createToken(url) }
  const newWrites: NewWrite[] = []
  const addNewWrites = async () => newWrites.push(...(await newWritesOf(site)))
  const backedUp = { ...(await prepareOlder(site, addNewWrites)), newWrites }
  const backup = join(directory, 'older.backup')
  execFileSync(process.execPath, [olderProgram ?? '', 'backup', backup, '--server', url])
  const older = wayBack ? await afterWayBack(t, { ...wayBack, site }, backedUp) : backedUp

  const upgraded = daemons.map(daemon => withCurrentVersion(clock.applyTo(daemon)))
  killOnTeardown(t, upgraded)
  const mixedImport = await upgradeUnderWriters(t, { daemons, upgraded, site }, older)
  await checkSameLists(t, { urls, token: site.token }, older)
  await untilNewestVersion(urls)
  await checkNewWrites(t, site, older.newWrites, 'upgraded')
  if (mixedImport !== null) await checkUndo(t, site, mixedImport)
  await checkImports(t, site, older)
  await checkNothingLost(t, urls, [older.lease])
  await checkStatesAgree(t, urls)

  // The upgraded cluster must detect how long all its nodes were down.
  for (const daemon of upgraded) await daemon.end('SIGTERM')
  clock.shift(shiftMs + 10 * HOUR_MS)
  for (const daemon of upgraded) daemon.start()
  for (const daemon of upgraded) await daemon.ready()
  await until('the 10 hours of downtime are detected', async () => {
    const { body } = await call(url, '/api/v1/cluster/clock')
    // `standstill_seconds` is the downtime. `waiting` counts the leases that ran out meanwhile and await release.
    const { standstill_seconds, waiting } = body as Record<string, number>
    return Math.abs((standstill_seconds ?? 0) - 36_000) < 600 && waiting === 1
  })
  t.equal(await statusOf(url, older.lease), 'allocated')
  for (const daemon of upgraded) await stopAndCheck(t, daemon, older)
  if (wayBack && HAS_UNRELEASED_VERSION) {
    const refusal = await downgrade(upgraded[0] as Daemon)
    t.match(
      refusal,
      { code: 1, text: /The cluster uses command version/ },
      'without the hold, the way back is closed',
    )
  }

  await t.test('the backup of the older version restores', async t => {
    const restored = withTestOptions(
      withClockShifted(await standalone(directory, 'restored'), shiftMs),
    )
    const restore = ['restore', backup, '--data-dir', dataDirectoryOf(restored)]
    execFileSync(process.execPath, [...shiftedClockArgs(shiftMs), ipamProgram(), ...restore], {
      stdio: 'pipe',
    })
    // The manual says to keep the secret.
    copyFileSync(join(cluster.directory, 'secret'), join(dataDirectoryOf(restored), 'secret'))
    killOnTeardown(t, [restored])
    restored.start()
    await restored.ready()
    const there = { url: restored.url, token: site.token }
    const lists = await readListsAfterRestore(there, backedUp.paths)
    t.same(differencesAfterRestore(backedUp.lists, lists), [], 'the same lists')
    t.same(historyDifferences(backedUp.history, await readHistory(there, LAST_OLD_CIDR)), [])
    await write(there, '/api/v1/cluster/confirm-data', {})
    await write(there, '/api/v1/effects', { enabled: true })
    await checkImports(t, there, backedUp)
    await stopAndCheck(t, restored, backedUp)
  })
})

/** @returns what the older version answers once the cluster has been up with the hold, and is back */
async function afterWayBack(t: Test, trip: Omit<Trip, keyof Older>, older: Older): Promise<Older> {
  const { site } = trip
  await goUpAndBack(t, { ...trip, ...older })
  await createNetwork(site.url, LAST_BACK_CIDR)
  const history = await readHistory(site, LAST_BACK_CIDR)
  t.same(historyDifferences(older.history, history), [], 'the history after the way back')
  return { ...older, lists: await readLists(site, older.paths), history }
}

/** @returns the id of an import that a new node previewed while the others were old, if those have imports */
async function upgradeUnderWriters(
  t: Test,
  { daemons, upgraded, site }: Record<'daemons' | 'upgraded', readonly Daemon[]> & { site: Site },
  { writersNetworkId: networkId, imports, newWrites }: Older,
): Promise<string | null> {
  let mixedImport: string | null = null
  const urls = daemons.map(({ url }) => url)
  const writers = startWriters({ urls, networkId, clients: CLIENTS, pauseMs: STEADY_PAUSE_MS })
  t.teardown(() => writers.stop())
  const writeStage = () => writers.atFullSpeed(() => writers.waitForMore(WRITES_PER_STAGE))
  await writeStage()
  for (const [at, daemon] of daemons.entries()) {
    await writers.atFullSpeed(() => daemon.end('SIGTERM'))
    upgraded[at]?.start()
    await upgraded[at]?.ready()
    t.match((await call(urls[0] as string, '/api/v1/cluster/status')).status, 200)
    await writeStage()
    if (at < daemons.length - 1) await checkNewWrites(t, site, newWrites, 'mixed')
    if (at > 0 || !imports) continue
    mixedImport = await previewImport(site.url, `${WRITERS_PREFIX}32.0`, 'writers')
    t.match(await runImport(site, mixedImport, 'apply'), { state: 'applied' })
  }
  const reports = await writers.stop()
  t.same(
    reports.flatMap(({ failures }) => failures),
    [],
    'no client got an error response',
  )
  const acknowledged = reports.flatMap(({ allocations }) => allocations)
  t.comment(`${acknowledged.length} writes were acknowledged during the upgrade`)
  const retries = reports.reduce((sum, report) => sum + report.retries, 0)
  t.comment(`${retries} requests were repeated on another node`)
  await checkNothingLost(t, urls, acknowledged)
  return mixedImport
}

/** Each node answers as the older version did, but for the writers' rows; and with those, as the other nodes do. */
async function checkSameLists(
  t: Test,
  { urls, token }: { readonly urls: readonly string[]; readonly token: string },
  older: Older,
): Promise<void> {
  const before = withoutRows(older.lists, WRITERS_PREFIX)
  const readings: Lists[] = []
  for (const url of urls) {
    const lists = await readLists({ url, token }, older.paths)
    t.same(differences(before, withoutRows(lists, WRITERS_PREFIX)), [], `the lists of ${url}`)
    readings.push(lists)
    t.same(differences(readings[0], lists), [], 'are those of the first node')
  }
  await createNetwork(urls[0] as string, LAST_NEW_CIDR)
  let first: History | undefined
  for (const url of urls) {
    const history = await readHistory({ url, token }, LAST_NEW_CIDR)
    first ??= history
    t.same(historyDifferences(older.history, history), [], `the history of ${url}`)
    t.same(historyDifferences(first, history), [], 'is that of the first node')
  }
  t.comment(`${older.paths.length} lists and ${older.history.audit.length} changes were compared`)
  t.comment(`empty lists: ${emptyLists(older.lists).join(' ')}`)
}

async function statusOf(url: string, { id }: Allocation): Promise<string> {
  return ((await call(url, `/api/v1/allocations/${id}`)).body as Allocation).status
}
