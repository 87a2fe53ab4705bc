// Long responses and slow clients: a steady reader gets everything, a stalled one is disconnected. Also `readAhead`,
// which spools a response to disk once the client has been slow for a while.

import { randomBytes } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { connect, type Socket } from 'node:net'
import type { Test } from 'tap'
import { readAhead } from '../../../src/http/lists/read-ahead.js'
import { temporaryDirectory } from '../../store/support.js'
import { backupKeyHeader } from '../../support/backup-key.js'
import { fakeSnapshot } from '../../support/fake-snapshot.js'
import { t } from '../../support/tap.js'
import { type Harness, startHarness } from '../harness.js'

const STALL_MS = 1_500
/** Far above what the buffers of both sockets hold. */
const BYTES = 24 << 20
const CHUNK_BYTES = 512 << 10
/** Enough rows that the list is streamed rather than sent in one piece. */
const ROWS = 250
const ROW_BYTES = 1000
const backupTokens = new WeakMap<Harness, string>()

/** Starts a server whose allocation list and backup are each about `BYTES` long. */
async function withLongAnswers(t: Test): Promise<Harness> {
  const directory = t.testdir()
  const readAhead = { aheadAfterMs: 50, directory }
  const options = { answerStallMs: STALL_MS, readAhead, dataDirectory: temporaryDirectory(t) }
  const harness = await startHarness(t, options, '10.0.0.0/16')
  backupTokens.set(harness, (await backupKeyHeader(harness.url)).authorization)
  for (let count = 0; count < ROWS; count++)
    harness.gateway.apply({
      type: 'allocation.create',
      networkId: 1,
      place: { count: 1 },
      hostname: null,
      description: 'x'.repeat(ROW_BYTES),
      tags: [],
      ttlMs: null,
    })
  harness.gateway.store.scans.allocations = async function* (_filter, signal) {
    const page = harness.gateway.allocations()
    for (let sent = 0; sent < BYTES && !signal.aborted; sent += ROWS * ROW_BYTES) yield page
  }
  harness.gateway.store.take = async index => fakeSnapshot(index, randomBytes(BYTES))
  return harness
}

type Reading = { readonly bytes: number; readonly tookMs: number; readonly isWhole: boolean }

/** Requests `path` over a raw socket. */
function request(harness: Harness, path: string): Socket {
  const socket = connect(harness.port, '127.0.0.1')
  socket.on('error', () => undefined)
  const token = path.endsWith('backup') ? `Authorization: ${backupTokens.get(harness)}\r\n` : ''
  socket.write(`GET ${path} HTTP/1.1\r\n${token}Host: x\r\nConnection: close\r\n\r\n`)
  return socket
}

/** @param pauseMs the pause after each half MiB */
function read(harness: Harness, path: string, pauseMs: number): Promise<Reading> {
  const beganMs = performance.now()
  const socket = request(harness, path)
  let bytes = 0
  let tail = Buffer.alloc(0)
  let bytesUntilPause = CHUNK_BYTES
  socket.on('data', (data: Buffer) => {
    bytes += data.length
    tail = Buffer.concat([tail, data]).subarray(-7)
    bytesUntilPause -= data.length
    if (bytesUntilPause > 0) return
    bytesUntilPause = CHUNK_BYTES
    socket.pause()
    setTimeout(() => socket.resume(), pauseMs)
  })
  return new Promise(resolve => {
    socket.on('close', () => {
      const tookMs = performance.now() - beganMs
      // A complete chunked response ends with a zero-length chunk.
      resolve({ bytes, tookMs, isWhole: tail.toString('latin1') === '\r\n0\r\n\r\n' })
    })
  })
}

t.test('a slow but steady client gets the whole list', async t => {
  const harness = await withLongAnswers(t)
  const { bytes, tookMs, isWhole } = await read(harness, '/api/v1/allocations', 50)
  t.ok(isWhole, 'the response is complete')
  t.ok(bytes >= BYTES)
  t.ok(tookMs > STALL_MS, `it took ${Math.round(tookMs)} ms`)
  t.match(await harness.registry.metrics(), 'http_lists_cut_total 0')
})

t.test('a slow but steady client gets the whole backup', async t => {
  const harness = await withLongAnswers(t)
  const { bytes, tookMs } = await read(harness, '/api/v1/backup', 50)
  t.ok(bytes > BYTES)
  t.ok(tookMs > STALL_MS, `it took ${Math.round(tookMs)} ms`)
})

for (const path of ['/api/v1/allocations', '/api/v1/backup'])
  t.test(`a client that stops reading is disconnected: ${path}`, async t => {
    const harness = await withLongAnswers(t)
    const stopped = request(harness, path).pause()
    t.teardown(() => stopped.destroy())
    while (!(await harness.registry.metrics()).includes('http_lists_cut_total 1'))
      await new Promise(resolve => setTimeout(resolve, 20))
    t.match(harness.logged, [
      { level: 'warn', message: 'a client stopped reading its response; connection closed' },
    ])
    t.equal(
      (await harness.call('GET', '/api/v1/networks')).status,
      200,
      'the server still responds',
    )
  })

async function* numbers(count: number, onRead: (at: number) => void = () => undefined) {
  for (let at = 0; at < count; at++) {
    onRead(at)
    yield `${at};`.repeat(1000)
  }
}

async function textOf(pieces: AsyncIterable<string | Uint8Array>): Promise<string> {
  let text = ''
  for await (const piece of pieces) text += piece.toString()
  return text
}

t.test('data read ahead of the client arrives in order, and leaves no file behind', async t => {
  const directory = t.testdir()
  let fireTimer: () => void = () => undefined
  const clock = {
    monotonicMs: () => 0,
    wallMs: () => 0,
    after: (_: number, callback: () => void) => {
      fireTimer = callback
      return () => undefined
    },
  }
  const options = { aheadAfterMs: 1, directory }
  const wanted = await textOf(numbers(300))
  t.equal(
    await textOf(readAhead(numbers(300), options, clock)),
    wanted,
    'before the timer fires, data passes straight through',
  )

  let lastReadIndex = 0
  const source = numbers(300, at => {
    lastReadIndex = at
  })
  const slow = readAhead(source, options, clock)
  let text = String((await slow.next()).value)
  t.ok(lastReadIndex < 3, 'at first the source is read at the pace of the client')
  fireTimer()
  while (lastReadIndex < 299) await new Promise(resolve => setImmediate(resolve))
  text += await textOf(slow)
  t.equal(text, wanted)
  t.same(readdirSync(directory), [])
})

t.test('an error in the source reaches the client after the data before it', async t => {
  const clock = { monotonicMs: () => 0, wallMs: () => 0, after: () => () => undefined }
  async function* failing() {
    yield 'a'
    throw new Error('the disk is gone')
  }
  const pieces = readAhead(failing(), { aheadAfterMs: 1, directory: t.testdir() }, clock)
  t.equal((await pieces.next()).value, 'a')
  await t.rejects(pieces.next(), /the disk is gone/)
})
