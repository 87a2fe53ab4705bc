// Restoring a backup creates the data directory of a new one-node cluster, all or nothing. The data is kept; the old
// cluster's identity and members are not.
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { gunzipSync } from 'node:zlib'
import type { Test } from 'tap'
import { loadConfig, type OptionKey } from '../../../src/config/index.js'
import { checkBackup, checkDirectory, openNode, restoreDirectory } from '../../../src/node/index.js'
import { DataDirectory, readIdentity } from '../../../src/raft/index.js'
import { REVISIONS_SKIPPED, readOfflineState } from '../../../src/store/index.js'
import { openDatabase, withDatabase } from '../../../src/store/open.js'
import { temporaryDirectory } from '../../store/support.js'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { ENTRIES, makeBackup } from './small-backup.js'

const HOUR_MS = 3_600_000
const nodeDependencies = {
  abort: new AbortController().signal,
  environment: { IPAM_ADMIN_PASSWORD: 'correct horse' },
  print: () => {},
}

async function serve(t: Test, directory: string, nodeId: number) {
  const flags: { readonly [Key in OptionKey]?: unknown } = {
    node: nodeId,
    data_dir: directory,
    listen: ['127.0.0.1:0'],
    'log.level': 'error',
  }
  const node = await openNode(
    loadConfig({ file: null, environment: {}, flags }).config,
    nodeDependencies,
  )
  t.teardown(() => node.close('stopping'))
  const { host, port } = node.httpAddress
  const url = `http://${host}:${port}/api/v1`
  const call = async (path: string, body?: unknown) => {
    const headers = { 'content-type': 'application/json' }
    const init = body === undefined ? {} : { method: 'POST', headers, body: JSON.stringify(body) }
    const response = await fetch(url + path, init)
    // biome-ignore lint/suspicious/noExplicitAny: tests read arbitrary fields of responses.
    const json: any = await response.json()
    return { status: response.status, headers: response.headers, json }
  }
  return { node, call }
}

t.test(
  'a restored node forms a new cluster that serves the backed-up data and accepts writes',
  async t => {
    const file = await makeBackup(t)
    const report = await checkBackup(file)
    t.match(report, { header: { index: ENTRIES }, state: { ok: true, verified: { networks: 1 } } })
    const directory = join(temporaryDirectory(t), 'made', 'here')
    const restored = await restoreDirectory({ file, directory, nodeId: 4 })
    // The log index jumps ahead, so that the new cluster reuses no revision of the old one.
    t.match(restored, { header: { clusterUuid: 'c-old' }, index: ENTRIES + REVISIONS_SKIPPED })
    t.match(await checkDirectory(directory), { ok: true, state: { appliedIndex: restored.index } })
    t.match(readOfflineState(directory), {
      membership: { voters: [4], learners: [] },
      cluster: {
        clusterId: 100,
        clusterUuid: restored.clusterUuid,
        members: [{ nodeId: 4 }],
        removed: undefined,
        // "Effects" are the leader's background jobs.
        effects: 'off',
      },
    })
    const identity = await readIdentity(directory)
    t.match(identity, { nodeId: 4, clusterUuid: restored.clusterUuid, startCount: 0 })

    const { node, call } = await serve(t, directory, 4)
    const allocations = (await call('/allocations')).json
    t.equal(allocations.length, ENTRIES - 2)
    t.match((await call('/effects')).json, { enabled: false, data_confirmed: false })
    const early = await call('/allocations', { network_id: 'net-1' })
    t.match(early, { status: 409, json: { error: /ipam cluster confirm-data/ } })
    const confirmed = await call('/cluster/confirm-data', {})
    t.same(confirmed.json, { enabled: false, data_confirmed: true })
    const created = await call('/allocations', { network_id: 'net-1' })
    t.match(created, { status: 201, json: { id: `alloc-${ENTRIES - 1}` } })
    t.ok(Number(created.headers.get('ipam-revision')) > restored.index)
    const history = (await call('/audit')).json as { action: string; revision: number }[]
    const restoreEntry = history.find(({ action }) => action === 'cluster_restored')
    t.equal(restoreEntry?.revision, restored.index)
    await node.close('stopping')
    t.match(await checkDirectory(directory), { ok: true })
  },
)

t.test('after a restore no lease expires until background jobs are switched on', async t => {
  const directory = temporaryDirectory(t)
  await restoreDirectory({ file: await makeBackup(t), directory, nodeId: 1 })
  const { call } = await serve(t, directory, 1)
  const leaseStatus = async () => (await call('/allocations/alloc-1')).json.status
  // Longer than the interval of the leader's expiry check.
  await new Promise(resolve => setTimeout(resolve, 1500))
  t.equal(await leaseStatus(), 'allocated')
  t.match(await call('/effects', { enabled: true }), { status: 200, json: { enabled: true } })
  while ((await leaseStatus()) !== 'expired') await new Promise(resolve => setTimeout(resolve, 50))
  const entries = (await call('/audit?limit=5')).json as { action: string }[]
  t.ok(entries.some(({ action }) => action === 'effects_switched'))
})

t.test(
  'a non-empty directory, or a damaged or edited backup, is refused and leaves nothing',
  async t => {
    const file = await makeBackup(t)
    const directory = temporaryDirectory(t)
    writeFileSync(join(directory, 'letter'), 'x')
    await t.rejects(restoreDirectory({ file, directory, nodeId: 1 }), {
      message: /is not empty \(letter\)/,
    })
    t.same(readdirSync(directory), ['letter'])

    const empty = temporaryDirectory(t)
    mkdirSync(join(empty, 'lost+found'))
    const bytes = readFileSync(file)
    const damaged = `${file}.damaged`
    bytes[20_000] = (bytes[20_000] ?? 0) ^ 1
    writeFileSync(damaged, bytes)
    await t.rejects(restoreDirectory({ file: damaged, directory: empty, nodeId: 1 }), {
      message: /damaged between bytes \d+ and \d+/,
    })
    t.same(readdirSync(empty), ['lost+found'])
    await t.rejects(checkBackup(damaged), { code: 'damaged' })

    const edited = await makeBackup(t, path => {
      const db = openDatabase(path, { mode: 'write', cacheBytes: 1 << 20 })
      // Tampers with the history from revision 10 on, which breaks its hash chain.
      db.exec("UPDATE changes SET line = replace(line, 'alice', 'mallory') WHERE position > 40000")
      db.close()
    })
    const { state } = await checkBackup(edited)
    t.match(state, { ok: false, findings: [{ area: 'chain', message: /Change 10\.0/ }] })
    await t.rejects(restoreDirectory({ file: edited, directory: empty, nodeId: 1 }), {
      message: /is damaged, and nothing was restored: chain: Change 10\.0/,
    })
    t.same(readdirSync(empty), ['lost+found'])
  },
)

t.test('damage that the history does not cover is reported, and is not restored', async t => {
  const edited = (sql: string) =>
    makeBackup(t, path => withDatabase(path, 'write', db => db.exec(sql)))
  const restore = (file: string) =>
    restoreDirectory({ file, directory: temporaryDirectory(t), nodeId: 1 })
  const noUuid = await edited("UPDATE state SET cluster = json_set(cluster, '$.clusterUuid', 5)")
  const message = 'The cluster identity of the state is invalid.'
  t.match((await checkBackup(noUuid)).state, { ok: false, findings: [{ message }] })
  await t.rejects(restore(noUuid), {
    message: /nothing was restored: columns: The cluster identity/,
  })
  const noTime = await edited(
    "UPDATE state SET cluster = json_set(cluster, '$.longestLeaseMs', 'a')",
  )
  t.match((await checkBackup(noTime)).state, { ok: false, findings: [{ message }] })
  await t.rejects(restore(await edited('UPDATE state SET cluster = NULL')), {
    message: /never belonged to a cluster/,
  })
  await t.rejects(checkBackup(await edited('UPDATE claims SET family = 1')), {
    message: /^The state in the backup cannot be read: /,
  })
})

t.test(
  'a backup from an older version whose clock was a hundred years ahead is corrected',
  async t => {
    // The fixture has three new allocations: leases of 24 and 720 hours, and a permanent one.
    const packed = join(projectRoot(), 'test', 'fixtures', 'backup-2126.gz')
    const file = join(temporaryDirectory(t), 'older.backup')
    writeFileSync(file, gunzipSync(readFileSync(packed)))
    const directory = join(temporaryDirectory(t), 'restored')
    await restoreDirectory({ file, directory, nodeId: 1 })
    const { call } = await serve(t, directory, 1)
    const early = await call('/allocations', { network_id: 'net-1' })
    t.match(early, { status: 409, json: { reason: 'data-unconfirmed' } })
    await call('/cluster/confirm-data', {})
    const next = await call('/allocations', { network_id: 'net-1' })
    t.match(next, { status: 201, json: { ip: '10.0.0.4' } })
    t.ok(Math.abs(Date.parse(next.json.allocated_at) - Date.now()) < HOUR_MS, 'dates are right')
    const hoursLeft = async (id: string) => {
      const { json } = await call(`/allocations/${id}`)
      t.equal(json.status, 'allocated')
      return json.expires_at && Math.round((Date.parse(json.expires_at) - Date.now()) / HOUR_MS)
    }
    // `ends_moving` is true while the expiry times are being shifted to the corrected clock.
    while ((await call('/cluster/clock')).json.ends_moving) await sleep(20)
    t.strictSame(
      [await hoursLeft('alloc-1'), await hoursLeft('alloc-2'), await hoursLeft('alloc-3')],
      [24, 720, null],
    )
  },
)

t.test('what a failed restore could not delete is no obstacle, but other files are', async t => {
  const file = await makeBackup(t)
  const directory = temporaryDirectory(t)
  const restore = () => restoreDirectory({ file, directory, nodeId: 1 })
  await restore()
  writeFileSync(join(directory, 'restoring'), '')
  cpSync(file, join(directory, 'backup.gz'))
  await t.rejects(restore(), /is not empty/)
  rmSync(join(directory, 'backup.gz'))
  await t.resolves(restore(), 'after a failure in the last step')

  writeFileSync(join(directory, 'restoring'), '')
  await (await DataDirectory.open(directory, { nodeId: 1 })).close()
  await t.rejects(restore(), /is not empty/, 'a node has started on it')

  rmSync(join(directory, 'identity.json'))
  await t.rejects(DataDirectory.open(directory, { nodeId: 1 }), /Run ipam restore again/)
  await restore()
  t.ok((await checkDirectory(directory)).ok)
})

t.test('a restore that fails while it gives its files to their owner can be repeated', async t => {
  const file = await makeBackup(t)
  const directory = temporaryDirectory(t)
  const restore = () => restoreDirectory({ file, directory, nodeId: 1 })
  // That step begins by asking who runs it, so it fails here whether or not the test runs as root.
  const { getuid } = process
  process.getuid = () => {
    throw new Error('EIO: the disk failed')
  }
  const failed = restore().finally(() => Object.assign(process, { getuid }))
  await t.rejects(failed, /the disk failed/)
  await t.resolves(restore())
  t.ok((await checkDirectory(directory)).ok)
})
