// Three nodes are upgraded with the upgrade hold under load, backed up and rolled back. Both releases must restore that
// backup. IPAM_OLDER_PROGRAM is the dist/bin/ipam.js of the previous release.
import { execFile } from 'node:child_process'
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import { type Daemon, dataDirectoryOf, ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, startCluster } from './cluster-of-three.js'
import { checkStatesAgree } from './cluster-queries.js'
import { call, createNetwork } from './http.js'
import { downgrade, HELD_UPGRADE, withHold } from './upgrade-back.js'
import {
  createToken,
  olderProgram,
  standalone,
  withOlderVersion,
  withTestOptions,
} from './upgrade-daemons.js'
import { differencesAfterRestore, fillFeatures, readListsAfterRestore } from './upgrade-features.js'
import { listPathsOf, readLists } from './upgrade-lists.js'
import { fillPlan, WRITERS_PREFIX, write } from './upgrade-plan.js'
import { checkNothingLost, startWriters } from './writers.js'

const WRITES_PER_STAGE = 30
const skip = olderProgram === undefined && 'IPAM_OLDER_PROGRAM names no older program'

type Member = { readonly older: Daemon; readonly held: Daemon }
type Load = { readonly members: readonly Member[]; readonly networkId: string }
type Acknowledged = { readonly id: string; readonly ip: string }

t.test('a backup from the upgrade hold is restored after a rollback', { skip }, async t => {
  const { directory, daemons, urls } = await startCluster(t, daemon =>
    withOlderVersion(withTestOptions(daemon)),
  )
  const members = daemons.map(older => ({ older, held: withHold(older) }))
  killOnTeardown(
    t,
    members.map(({ held }) => held),
  )
  const [url = ''] = urls
  const site = { url, token: await createToken(url) }
  await fillPlan(site)
  const paths = [...(await listPathsOf(url)), ...(await fillFeatures(site))]
  await write(site, '/api/v1/vrfs', { name: 'writers' })
  const network = { cidr: `${WRITERS_PREFIX}16.0.0/12`, vrf: 'writers' }
  const load = { members, networkId: (await write(site, '/api/v1/networks', network)).id }

  const beforeBackup = await replaceUnderLoad(t, load, upgrade)
  t.match((await call(url, '/api/v1/cluster/status')).body, { upgrade: HELD_UPGRADE })
  // The writers have stopped, so the backup must contain exactly these lists.
  const backedUp = await readLists(site, paths)
  const file = join(directory, 'held.backup')
  const { stderr } = await run(ipamProgram(), 'backup', file, '--server', url)
  t.equal(stderr, '', 'the backup gives no warning')

  const acknowledged = [...beforeBackup, ...(await replaceUnderLoad(t, load, rollBack))]
  t.comment(`${acknowledged.length} writes were acknowledged, and ${paths.length} lists were read`)
  await checkNothingLost(t, urls, acknowledged)
  await checkStatesAgree(t, urls)
  for (const daemon of daemons) await daemon.end('SIGTERM')

  const older = withOlderVersion(await standalone(directory, 'older'))
  const current = await standalone(directory, 'current')
  for (const daemon of [older, current].map(withTestOptions)) {
    const program = daemon.options.program ?? ipamProgram()
    await run(program, 'check', file)
    await run(program, 'restore', file, '--data-dir', dataDirectoryOf(daemon))
    copyFileSync(join(directory, 'secret'), join(dataDirectoryOf(daemon), 'secret'))
    killOnTeardown(t, [daemon])
    await start(daemon)
    const restored = await readListsAfterRestore({ ...site, url: daemon.url }, paths)
    const expected = program === olderProgram ? withFieldsOf(restored, backedUp) : backedUp
    t.same(differencesAfterRestore(expected, restored), [], `the lists of ${program}`)
    await checkNothingLost(t, [daemon.url], beforeBackup)
    await createNetwork(daemon.url, '203.0.113.0/24')
    await daemon.end('SIGTERM')
  }
})

/** Drops the fields that an older release's responses lack. Every row is kept. */
function withFieldsOf<T>(model: unknown, value: T): T {
  if (!(model instanceof Object && value instanceof Object)) return value
  if (Array.isArray(value))
    return value.map((row, at) => withFieldsOf(Reflect.get(model, at), row)) as T
  const shared = Object.entries(value).filter(([name]) => name in model)
  return Object.fromEntries(
    shared.map(([name, field]) => [name, withFieldsOf(Reflect.get(model, name), field)]),
  ) as T
}

/** @throws unless the exit code is 0 */
function run(program: string, ...args: string[]): Promise<{ readonly stderr: string }> {
  return promisify(execFile)(process.execPath, [program, ...args])
}

async function start(daemon: Daemon): Promise<void> {
  daemon.start()
  await daemon.ready()
}

async function upgrade({ older, held }: Member): Promise<void> {
  await older.end('SIGTERM')
  await start(held)
}

async function rollBack({ older, held }: Member): Promise<void> {
  await held.end('SIGTERM')
  const { code, text } = await downgrade(held)
  if (code !== 0) throw new Error(`ipam downgrade ended with ${code}: ${text}`)
  await start(older)
}

async function replaceUnderLoad(
  t: Test,
  { members, networkId }: Load,
  replace: (member: Member) => Promise<void>,
): Promise<Acknowledged[]> {
  const urls = members.map(({ older }) => older.url)
  const writers = startWriters({ urls, networkId, clients: 3, pauseMs: 100 })
  t.teardown(() => writers.stop())
  for (const member of members) {
    await replace(member)
    await writers.waitForMore(WRITES_PER_STAGE)
  }
  const reports = await writers.stop()
  t.same(
    reports.flatMap(({ failures }) => failures),
    [],
    'no client got an error response',
  )
  return reports.flatMap(({ allocations }) => allocations)
}
