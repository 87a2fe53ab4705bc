// Tests `ipam backup` (the file gets its final name only when complete, is not overwritten without --force, and
// is tried) and `ipam effects`.

import { createHash, randomBytes } from 'node:crypto'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { BackupReader } from '../../../../src/backup/index.js'
import { createProgram, runProgram } from '../../../../src/cli/index.js'
import { localCommands } from '../../../../src/cli/local/index.js'
import type { Command } from '../../../../src/ledger/index.js'
import { PREVIOUS_RELEASE } from '../../../../src/lib/index.js'
import { tryRestore } from '../../../../src/node/index.js'
import { SCHEMA_VERSION } from '../../../../src/store/index.js'
import { openDatabase } from '../../../../src/store/open.js'
import { Harness } from '../../../http/harness.js'
import { withServer } from '../../../programs/with-server.js'
import { dataDirectoryAfter, STATE_FILE } from '../../../store/check/damaged-state.js'
import { genesis, temporaryDirectory } from '../../../store/support.js'
import { fakeSnapshot } from '../../../support/fake-snapshot.js'
import { misplacing } from '../../../support/misplaced.js'
import { openGateway } from '../../../support/store-gateway.js'
import { t } from '../../../support/tap.js'

/** A state of several chunks, as the server sends it, after these commands and that SQL. */
async function stateAfter(t: Test, commands: readonly Command[], sql = ''): Promise<Buffer> {
  const path = join(await dataDirectoryAfter(t, [genesis, ...commands]), STATE_FILE)
  const db = openDatabase(path, { mode: 'write', cacheBytes: 1 << 20 })
  db.exec(`CREATE TABLE padding AS SELECT randomblob(2 << 20); DROP TABLE padding; ${sql}`)
  db.close()
  return readFileSync(path)
}

const emptyState = await stateAfter(t, [])

async function setUp(t: Test, state: Buffer = emptyState, version?: number) {
  const harness = await new Harness(await openGateway(t, version)).start({
    dataDirectory: temporaryDirectory(t),
  })
  const directory = mkdtempSync(join(tmpdir(), 'ipam-backup-'))
  t.teardown(async () => {
    await harness.server.close()
    rmSync(directory, { recursive: true })
  })
  // Always the same entry, though the note of each backup moves the log on.
  harness.gateway.store.take = async () => fakeSnapshot(1, state)
  harness.gateway.store.takeConverted = async () => fakeSnapshot(1, state)
  return { harness, state, directory, file: join(directory, 'today.backup') }
}

async function ipam(
  harness: Harness,
  args: readonly string[],
  { isTerminal = false, temporary = tmpdir() } = {},
) {
  const bytes: Uint8Array[] = []
  let out = ''
  let err = ''
  const io = {
    environment: { IPAM_SERVER: harness.url, TMPDIR: temporary },
    stdout: (text: string) => {
      out += text
    },
    stderr: (text: string) => {
      err += text
    },
    writeBytes: async (piece: Uint8Array) => {
      bytes.push(Buffer.from(piece))
    },
    isTerminal,
  }
  const code = await runProgram(createProgram(io, localCommands), args, io)
  return { code, out, err, bytes: Buffer.concat(bytes) }
}

t.test('a server that names the data directory of a node does not get its key', async t => {
  const { harness, file } = await setUp(t)
  const refusal = await harness.call('GET', '/api/v1/backup')
  const tokens: unknown[] = []
  const impostor = createServer(({ headers }, response) => {
    tokens.push(headers.authorization)
    response.writeHead(401).end(refusal.text)
  })
  await withServer(impostor, url => ipam(harness, ['backup', file, '--server', url]))
  t.strictSame(tokens, [undefined])
})

t.test('prints the log position of the backup and its SHA-256', async t => {
  const { harness, file, directory } = await setUp(t)
  const run = await ipam(harness, ['backup', file])
  const bytes = readFileSync(file)
  const sha256 = createHash('sha256').update(bytes).digest('hex')
  t.match(run, { code: 0, out: /index 1, term 3, 2024-01-15T10:30:00.000Z, from node 1/ })
  t.match(run.out, `${bytes.length} bytes, verified, SHA-256 ${sha256}\nit would restore`)
  t.same(readdirSync(directory), ['today.backup'])
  const json = await ipam(harness, ['backup', file, '--force', '--json', '--level', 'none'], {
    isTerminal: true,
  })
  t.match(JSON.parse(json.out), {
    file,
    bytes: bytes.length,
    sha256,
    index: 1,
    node_id: 1,
    restorable: true,
  })
  t.match(json.err, /bytes \(\d+ %\)/, 'a terminal shows progress')
  t.match(harness.gateway.readsAsked.at(-1), { level: 'none' })
  const piped = await ipam(harness, ['backup', '-'], { temporary: directory })
  t.same([piped.code, piped.out, piped.err], [0, '', 'it would restore: every rule verified\n'])
  t.ok(piped.bytes.equals(bytes))
  t.same(readdirSync(directory), ['today.backup'], 'the temporary copy is gone')
})

t.test('a backup that would not restore is kept, and is an error', async t => {
  const damaged = await stateAfter(t, misplacing(1), 'DELETE FROM networks')
  for (const [state, reason] of [
    [damaged, /network 1 is missing/],
    [randomBytes(5000), /not a database/],
  ] as const) {
    const { harness, file, directory } = await setUp(t, state)
    const run = await ipam(harness, ['backup', file, '--json'])
    t.match(run, { code: 1, err: /today.backup was kept, but it would not restore/ })
    t.match(run.err, reason)
    t.equal(JSON.parse(run.out).restorable, false)
    const piped = await ipam(harness, ['backup', '-'], { temporary: directory })
    t.match(piped, { code: 1, err: /was written, but it would not restore/ })
    t.ok(piped.bytes.equals(readFileSync(file)))

    writeFileSync(file, 'yesterday')
    t.match(await ipam(harness, ['backup', file, '--force']), {
      code: 1,
      err: /\.damaged was kept/,
    })
    t.equal(readFileSync(file, 'utf8'), 'yesterday', 'it replaces no other backup')
    t.same(readdirSync(directory), ['today.backup', 'today.backup.damaged'])
    for (const target of [file, '-']) {
      const { code, err } = await ipam(harness, ['backup', target, '--force', '--no-check'])
      const warning = target === '-' ? 'warning: --force is ignored with standard output\n' : ''
      t.same([code, err], [0, warning])
    }
  }
})

t.test('the cluster hears of a backup that was checked, and of no other', async t => {
  const { harness, state, file } = await setUp(t)
  const first = fakeSnapshot(1, state)
  const mark = { ...first.header.mark, timeMs: first.header.mark.timeMs - 60_000 }
  harness.gateway.store.take = async () => ({ ...first, header: { ...first.header, mark } })
  const checked = () => harness.gateway.store.reads.cluster()?.lastBackup?.checked
  await ipam(harness, ['backup', file, '--no-check'])
  t.equal(checked(), null)
  t.match(await ipam(harness, ['cluster', 'status']), { out: /Last backup: .*, not checked\./ })
  await ipam(harness, ['backup', file, '--force'])
  t.match(checked(), { index: 1, nodeId: 1 })
  t.match(await ipam(harness, ['cluster', 'status']), { out: /Last backup: [^,]*, checked\./ })
  harness.gateway.store.take = async () => fakeSnapshot(2, state)
  await ipam(harness, ['backup', file, '--force', '--no-check'])
  t.match(await ipam(harness, ['cluster', 'status']), {
    out: /Last backup: .*, not checked\. Last checked backup: \d{4}-/,
  })
})

// A backup is converted only while this release has a schema of its own.
if (PREVIOUS_RELEASE.schema < SCHEMA_VERSION)
  t.test(
    'a backup that cannot be converted for a rollback is delivered with a warning',
    async t => {
      const { harness, file } = await setUp(t, undefined, PREVIOUS_RELEASE.commandVersion)
      harness.gateway.store.takeConverted = () => Promise.reject(new Error('The disk is full.'))
      const warned = { code: 0, err: /^warning: .* cannot restore it.*The disk is full\.\n$/ }
      const run = await ipam(harness, ['backup', file, '--json'])
      t.match(run, warned)
      t.match(JSON.parse(run.out), {
        restorable: true,
        warnings: [
          { code: 'backup-not-converted', details: { release: PREVIOUS_RELEASE.version } },
        ],
      })
      t.ok(harness.logged.some(({ message }) => message.includes('could not be converted')))
      t.match(await ipam(harness, ['backup', '-', '--no-check']), warned)
    },
  )

t.test('a misplaced allocation is named, and the backup restores', async t => {
  const { harness, file, directory } = await setUp(t, await stateAfter(t, misplacing(1)))
  const named = /note: +Allocation 1 \(10.0.0.1\) is recorded in VRF 1/
  t.match(await ipam(harness, ['backup', file]), { code: 0, out: named })
  t.match(await ipam(harness, ['check', file]), { code: 0, out: named })
  const restored = await ipam(harness, ['restore', file, '--data-dir', join(directory, 'new')])
  t.match(restored, { code: 0, out: named })
})

t.test('a backup of a newer node is kept with a warning', async t => {
  for (const sql of [
    'PRAGMA user_version = 99',
    `UPDATE state SET cluster = json_set(cluster, '$.commandVersion', 99)`,
  ]) {
    const { harness, file } = await setUp(t, await stateAfter(t, [], sql))
    const run = await ipam(harness, ['backup', file, '--json'])
    t.match(run, { code: 0, err: /^warning: .* not known whether it would restore.* 99, and/ }, sql)
    t.equal(JSON.parse(run.out).restorable, null)
    t.match(await ipam(harness, ['check', file]), { code: 1, err: /or a newer one/ })
  }
})

t.test('without temporary space, the backup is whole and nothing is tried', async t => {
  const { harness, state, file, directory } = await setUp(t)
  await ipam(harness, ['backup', file])
  const piped = await ipam(harness, ['backup', '-'], { temporary: join(directory, 'missing') })
  t.match(piped, { code: 0, err: /^warning: .* not known whether it would restore/ })
  t.ok(piped.bytes.equals(readFileSync(file)))
  const fullDisk = { freeBytes: async () => state.length, spareBytes: 1 }
  const verdict = await tryRestore(file, fullDisk)
  t.equal(verdict.restorable, null)
  t.match(verdict, { reason: /Not enough disk space for a trial restore/ })
})

t.test('an existing file is not overwritten', async t => {
  const { harness, file, directory } = await setUp(t)
  writeFileSync(file, 'yesterday')
  t.match(await ipam(harness, ['backup', file]), { code: 1, err: /already exists; --force/ })
  t.equal(readFileSync(file, 'utf8'), 'yesterday')
  t.same(harness.gateway.readsAsked, [], 'the server was not asked for a backup')
  harness.gateway.failure = new Error('broken')
  t.match(await ipam(harness, ['backup', file, '--force']), { code: 1 })
  t.equal(readFileSync(file, 'utf8'), 'yesterday', 'not even with --force, if the download fails')
  t.same(readdirSync(directory), ['today.backup'])
})

t.test('an interrupted download leaves no file behind', async t => {
  const { harness, state, file, directory } = await setUp(t)
  harness.gateway.store.take = async index => {
    const copy = fakeSnapshot(index, state)
    const read = (offset: number, count: number) =>
      offset === 0 ? copy.read(offset, count) : Promise.reject(new Error('the disk is gone'))
    return { ...copy, read }
  }
  t.match(await ipam(harness, ['backup', file]), { code: 3, err: /connection broke after \d+ of/ })
  t.same(readdirSync(directory), [])
  t.match(await ipam(harness, ['backup', join(directory, 'no', 'such')]), {
    code: 1,
    err: `there is no directory ${join(directory, 'no')}`,
  })
  t.notOk(existsSync(file))
})

t.test('the file is a valid backup of the state', async t => {
  const { harness, state, file } = await setUp(t)
  await ipam(harness, ['backup', file])
  const reader = new BackupReader()
  t.ok(state.equals(reader.push(readFileSync(file))))
  reader.end()
})

t.test('ipam effects shows and switches lease expiry and history pruning', async t => {
  const { harness } = await setUp(t)
  t.match(await ipam(harness, ['effects']), {
    code: 0,
    out: /^Background jobs are on: leases expire/,
  })
  t.match(await ipam(harness, ['effects', 'off']), {
    code: 0,
    out: /^Background jobs are off: no lease/,
  })
  t.match(await ipam(harness, ['effects', '--json']), { out: /"enabled": false/ })
  t.match(await ipam(harness, ['effects', 'on']), { code: 0, out: /^Background jobs are on/ })
  t.match(await ipam(harness, ['effects', 'maybe']), {
    code: 2,
    err: /Allowed choices are on, off/,
  })
})
