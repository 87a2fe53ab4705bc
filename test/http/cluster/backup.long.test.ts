// Backups over HTTP: complete, at the requested read level, one at a time, and cleaned up when the client leaves. Also
// the switch for background jobs ("effects").
import { randomBytes } from 'node:crypto'
import { statSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { BackupReader } from '../../../src/backup/index.js'
import { BACKUP_KEY_FILE } from '../../../src/lib/index.js'
import { NoRoomError } from '../../../src/store/index.js'
import { temporaryDirectory } from '../../store/support.js'
import { backupKeyHeader, fetchBackup } from '../../support/backup-key.js'
import { fakeSnapshot } from '../../support/fake-snapshot.js'
import { t } from '../../support/tap.js'
import { harnessStarter } from '../harness.js'

/** Five MiB plus a partial chunk. */
const STATE = randomBytes((5 << 20) + 77)

const startHarness = harnessStarter()
const start: typeof startHarness = (t, options) =>
  startHarness(t, { dataDirectory: temporaryDirectory(t as Test), ...options })

t.test('a backup contains at least every write acknowledged before it', async t => {
  const harness = await start(t)
  let released = 0
  // `takeSnapshot` supplies the snapshot that a backup is read from; `fakeSnapshot` makes a fake one at the given log index.
  harness.gateway.store.take = async index => ({
    ...fakeSnapshot(index + 5, STATE),
    release: () => released++,
  })
  for (const level of ['linearizable', 'none'] as const) {
    const index = harness.gateway.store.appliedIndex() + 5
    const response = await fetchBackup(harness.url, `?level=${level}`)
    t.match(response, { status: 200 })
    const file = Buffer.from(await response.arrayBuffer())
    t.equal(response.headers.get('content-length'), String(file.length))
    t.equal(response.headers.get('ipam-revision'), String(index))
    t.match(harness.gateway.readsAsked.at(-1), { level })
    const reader = new BackupReader()
    t.ok(Buffer.from(reader.push(file)).subarray(0, STATE.length).equals(STATE))
    t.match(reader.end(), { index, term: 3, clusterUuid: 'c-1', clusterId: 100, nodeId: 1 })
  }
  t.equal(released, 2)
})

t.test('the copy may take longer than a connection may be idle', async t => {
  const harness = await start(t, { socketIdleTimeoutMs: 1000 })
  harness.gateway.store.take = index => sleep(1500, fakeSnapshot(index, STATE.subarray(0, 100)))
  const response = await fetchBackup(harness.url)
  const reader = new BackupReader()
  reader.push(Buffer.from(await response.arrayBuffer()))
  t.equal(reader.end().stateBytes, 100)
})

t.test('only one backup runs at a time, and a client that disconnects frees the slot', async t => {
  const harness = await start(t)
  let reads = 0
  let release = () => {}
  const released = new Promise<void>(resolve => {
    release = resolve
  })
  harness.gateway.store.take = async index => {
    const copy = fakeSnapshot(index, STATE)
    const read = (offset: number, bytes: number) => {
      reads++
      return copy.read(offset, bytes)
    }
    return { ...copy, read, release }
  }
  const socket = connect(harness.port, '127.0.0.1')
  socket.on('error', () => {})
  socket.pause()
  const { authorization } = await backupKeyHeader(harness.url)
  socket.write(`GET /api/v1/backup HTTP/1.1\r\nHost: x\r\nAuthorization: ${authorization}\r\n\r\n`)
  while (reads === 0) await new Promise(resolve => setTimeout(resolve, 5))
  const refused = await harness.call(
    'GET',
    '/api/v1/backup',
    undefined,
    await backupKeyHeader(harness.url),
  )
  t.match(refused, { status: 429, json: { reason: 'backup-under-way' } })
  t.ok(refused.headers.get('retry-after'))
  t.ok(reads < 6, 'backpressure stops the reading of the copy')
  socket.destroy()
  await released
  const next = await fetchBackup(harness.url)
  t.equal(next.status, 200)
  await next.arrayBuffer()
})

t.test('a client that reads nothing is disconnected', async t => {
  const harness = await start(t, { answerStallMs: 50 })
  let release = () => {}
  const released = new Promise<void>(resolve => {
    release = resolve
  })
  // More than the buffers of both sockets hold.
  harness.gateway.store.take = async index => ({
    ...fakeSnapshot(index, Buffer.alloc(32 << 20)),
    release,
  })
  const socket = connect(harness.port, '127.0.0.1')
  socket.on('error', () => {})
  socket.pause()
  const { authorization } = await backupKeyHeader(harness.url)
  socket.write(`GET /api/v1/backup HTTP/1.1\r\nHost: x\r\nAuthorization: ${authorization}\r\n\r\n`)
  await released
  t.match(harness.logged.at(-1), { message: 'a backup download did not finish' })
  socket.destroy()
})

t.test('a failure gives an error response, or aborts the download if it has begun', async t => {
  const harness = await start(t)
  harness.gateway.store.take = async () =>
    Promise.reject(new NoRoomError('There is no room for a copy.'))
  t.match(
    await harness.call('GET', '/api/v1/backup', undefined, await backupKeyHeader(harness.url)),
    {
      status: 507,
      json: { reason: 'no-room', error: /no room for a copy\. Ask another node/ },
    },
  )
  harness.gateway.store.take = async index => {
    const read = () => Promise.reject(new Error('the disk is gone'))
    return { ...fakeSnapshot(index, STATE), read }
  }
  await t.rejects(fetchBackup(harness.url).then(response => response.arrayBuffer()))
  harness.gateway.store.take = async index => fakeSnapshot(index, STATE)
  const head = await fetchBackup(harness.url, '', 'HEAD')
  t.match(head, { status: 200 })
  t.ok(Number(head.headers.get('content-length')) > STATE.length)
})

t.test('the effects switch can be read and set', async t => {
  const harness = await start(t)
  const path = '/api/v1/effects'
  t.match(await harness.call('GET', path), { status: 200, json: { enabled: true } })
  t.match(await harness.call('POST', path, { enabled: false }), {
    status: 200,
    json: { enabled: false },
  })
  t.match(await harness.call('GET', path), { json: { enabled: false } })
  t.match((await harness.call('GET', '/api/v1/audit?limit=1')).json, [
    { action: 'effects_switched', details: 'Switched effects off', resource: 'cluster' },
  ])
  t.match(await harness.call('POST', path, {}), { status: 400 })
})

t.test('the backup key is private, and opens nothing but the backup', async t => {
  const dataDirectory = temporaryDirectory(t)
  const harness = await start(t, { dataDirectory })
  const header = await backupKeyHeader(harness.url)
  t.equal(statSync(join(dataDirectory, BACKUP_KEY_FILE)).mode & 0o777, 0o600)
  const get = (path: string, headers: object) =>
    harness.call('GET', path, undefined, { ...headers })
  t.match(await get('/api/v1/backup', {}), {
    status: 401,
    json: { error: /the account that owns/ },
  })
  t.equal((await get('/api/v1/teams', header)).status, 401)
  t.equal((await get('/api/v1/backup', { ...header, via: '1.1 proxy' })).status, 401)
  t.notMatch((await get('/api/v1/backup', { via: '1.1 proxy' })).text, dataDirectory)
  const other = await start(t)
  t.equal((await other.call('GET', '/api/v1/backup', undefined, header)).status, 401)
})
