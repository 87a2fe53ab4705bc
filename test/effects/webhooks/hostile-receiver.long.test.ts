// Webhook receivers that respond with invalid or endless HTTP: every attempt must end quickly and cheaply.
import { type AddressInfo, createServer, type Socket } from 'node:net'
import type { Test } from 'tap'
import { TargetPolicy } from '../../../src/effects/webhooks/target-policy.js'
import { openWebhookTransport } from '../../../src/effects/webhooks/webhook-transport.js'
import { t } from '../../support/tap.js'

/** Longer than a test may run, so an attempt that only the timeout would end fails its test. */
const TIMEOUT_MS = 3_600_000
/** More than the buffers of a loopback connection hold. A flood that was cut off has sent less. */
const BUFFERED_BYTES_MAX = 32 << 20
const neverAborted = new AbortController().signal

/**
 * Posts once to a raw TCP server, which calls `respond` when the request arrives. The returned `closed` resolves when
 * the connection has closed, with the number of bytes that the server has sent.
 */
async function post(t: Test, respond: (socket: Socket) => void) {
  const sockets = new Set<Socket>()
  let onClosed = (_sentBytes: number): void => {}
  const closed = new Promise<number>(resolve => {
    onClosed = resolve
  })
  const server = createServer(socket => {
    sockets.add(socket)
    socket.on('error', () => {}).on('close', () => onClosed(socket.bytesWritten))
    socket.once('data', () => respond(socket))
  })
  await new Promise<void>(ready => server.listen(0, '127.0.0.1', ready))
  const { port } = server.address() as AddressInfo
  const policy = new TargetPolicy({ deny: [], allow: [] })
  const transport = openWebhookTransport({ timeoutMs: TIMEOUT_MS, policy })
  t.teardown(() => {
    for (const socket of sockets) socket.destroy()
    transport.close()
    server.close()
  })
  const url = `http://127.0.0.1:${port}/`
  const request = { url, headers: {}, body: Buffer.from('{}') }
  return { answer: await transport.post(request, neverAborted), closed }
}

const writes = (text: string) => (socket: Socket) => void socket.write(text)

/** Writes `prefix`, then repeats `piece` as fast as the peer reads. */
const floods =
  (piece: string, prefix = '') =>
  (socket: Socket): void => {
    const pieces = piece.repeat(1000)
    const more = (): void => {
      while (!socket.destroyed && socket.write(pieces));
    }
    socket.write(prefix)
    socket.on('drain', more)
    more()
  }

t.test(
  'a protocol switch counts as a response, and the connection is closed',
  { timeout: 120_000 },
  async t => {
    const switching =
      'HTTP/1.1 101 Switching Protocols\r\nUpgrade: x\r\nConnection: Upgrade\r\n\r\n'
    for (const text of [switching, `${switching}more`]) {
      const { answer, closed } = await post(t, writes(text))
      t.strictSame(answer, { statusCode: 101, error: 'answered with status 101' })
      await closed
    }
  },
)

t.test('a status below 100 is invalid, and 999 is valid', async t => {
  for (const status of ['000', '001', '099']) {
    const text = `HTTP/1.1 ${status} x\r\nContent-Length: 0\r\n\r\n`
    const { answer } = await post(t, writes(text))
    t.match(answer, { statusCode: null, error: /the answer has no status of HTTP/ })
  }
  t.match(await post(t, writes('HTTP/1.1 999 x\r\nContent-Length: 0\r\n\r\n')), {
    answer: { statusCode: 999 },
  })
})

t.test('a truncated or malformed 200 response is a failure', async t => {
  const withLength = 'HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\n'
  const chunked = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n'
  for (const respond of [
    (socket: Socket) => void socket.end(`${withLength}abc`),
    (socket: Socket) => void socket.end(`${chunked}5\r\nabc`),
    writes(`${chunked}zzz\r\n`),
  ])
    t.match(await post(t, respond), { answer: { statusCode: null, error: /\w/ } })
})

t.test('an endless stream without a final response is cut off at once', async t => {
  for (const [name, flood] of [
    ['100 Continue', floods('HTTP/1.1 100 Continue\r\n\r\n')],
    ['103 Early Hints', floods('HTTP/1.1 103 Early Hints\r\nLink: <a>\r\n\r\n')],
    ['empty lines', floods('\r\n')],
  ] as const) {
    const { answer, closed } = await post(t, flood)
    const error = 'more was sent than an answer may be long'
    t.strictSame(answer, { statusCode: null, error }, name)
    t.ok((await closed) < BUFFERED_BYTES_MAX, name)
  }
})

t.test('only the beginning of an endless response is read', async t => {
  const head = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n'
  const { answer, closed } = await post(t, floods('1\r\nx\r\n', head))
  t.strictSame(answer, { statusCode: 200, error: null })
  t.ok((await closed) < BUFFERED_BYTES_MAX)
})
