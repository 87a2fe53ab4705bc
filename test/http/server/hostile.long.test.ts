// Hostile clients: deeply nested JSON, connections that are held open, and repeated protocol upgrades.
import { connect, type Socket } from 'node:net'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'
import { type Harness, startHarness } from '../harness.js'
import { startIpam, statusAndCode } from '../region/ipam.js'

const DEPTHS = [1_000, 10_000, 400_000]
const nested = (depth: number, open: string, close: string) =>
  open.repeat(depth) + close.repeat(depth)

t.test('a deeply nested value is a 400 with a short response', async t => {
  const harness = await startHarness(t)
  for (const depth of DEPTHS)
    for (const value of [
      nested(depth, '[', ']'),
      `${nested(depth / 10, '{"a":', '}').replace('}', '1}')}`,
    ]) {
      for (const text of [value, `{"cidr":${value}}`, `{"cidr":"10.0.0.0/24","tags":${value}}`]) {
        const answer = await harness.call('POST', '/api/v1/networks', text)
        t.equal(answer.status, 400, `${text.slice(0, 30)} ${depth}`)
        t.ok(answer.text.length < 1_000)
      }
    }
  t.strictSame(
    harness.logged.filter(({ level }) => level === 'error'),
    [],
  )
})

t.test('a deeply nested value is also refused in free-form fields', async t => {
  const ipam = await startIpam(t)
  for (const depth of DEPTHS) {
    const value = nested(depth, '[', ']')
    for (const [method, path, text] of [
      ['PUT', '/ipam/preferences', `{"dashboard_layout":{"a":${value}}}`],
      ['PUT', '/ipam/preferences', `{"else":${value}}`],
      ['POST', '/ipam/preferences/filters', `{"name":"n","criteria":{"a":${value}}}`],
      [
        'POST',
        '/ipam/bulk/tags',
        `{"resource_type":"region","operation":"add","tags":{},"resource_ids":${value}}`,
      ],
    ] as const)
      t.equal(
        statusAndCode(await ipam.callAs('manager', method, path, text)),
        '400 validation_error',
        path,
      )
  }
})

/** Opens a raw connection. `text` is what has arrived so far; `ended` resolves when the server closes its side. */
async function connectRaw(port: number) {
  const socket: Socket = connect({ port, host: '127.0.0.1', allowHalfOpen: true })
  const connection = {
    socket,
    text: '',
    ended: new Promise<void>(resolve => socket.once('end', resolve)),
  }
  socket.on('error', () => undefined)
  socket.on('data', data => {
    connection.text += data.toString('latin1')
  })
  await new Promise(resolve => socket.once('connect', resolve))
  return connection
}

async function connectionCount(harness: Harness): Promise<number> {
  const [, count] = /^http_connections (\d+)$/m.exec(await harness.registry.metrics()) ?? []
  return Number(count)
}

t.test('a WebSocket upgrade on an ordinary path does not keep the connection open', async t => {
  const harness = await startHarness(t)
  const before = await connectionCount(harness)
  const connection = await connectRaw(harness.port)
  const upgrade = 'Connection: Upgrade\r\nUpgrade: websocket\r\n'
  connection.socket.write(`GET /livez HTTP/1.1\r\nHost: x\r\n${upgrade}\r\n`)
  await connection.ended
  t.match(connection.text, /^HTTP\/1\.1 200 /)
  // The client keeps its side open and sends nothing.
  await until('it is closed', async () => (await connectionCount(harness)) === before)
  t.equal(await connectionCount(harness), before)
  connection.socket.destroy()
})

t.test('repeated HTTP/2 upgrade offers on one connection leak no listeners', async t => {
  const harness = await startHarness(t)
  const warnings: string[] = []
  const onWarning = ({ message }: Error) => warnings.push(message)
  process.on('warning', onWarning)
  t.teardown(() => process.off('warning', onWarning))
  const connection = await connectRaw(harness.port)
  const offer = 'Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AA\r\n'
  for (let at = 1; at <= 30; at += 1) {
    connection.socket.write(`GET /livez HTTP/1.1\r\nHost: x\r\n${offer}\r\n`)
    while (connection.text.split('HTTP/1.1 200').length <= at)
      await new Promise(resolve => setTimeout(resolve, 5))
  }
  t.strictSame(warnings, [])
  connection.socket.destroy()
})

t.test('a client that reads none of its responses is disconnected', async t => {
  // `socketIdleTimeoutMs` is the socket inactivity timeout.
  const harness = await startHarness(t, { socketIdleTimeoutMs: 300, keepAliveMs: 200 })
  const connection = await connectRaw(harness.port)
  connection.socket.pause()
  for (let at = 0; at < 100; at += 1)
    connection.socket.write('GET /openapi.json HTTP/1.1\r\nHost: x\r\n\r\n')
  await until('the connection is given up', async () => (await connectionCount(harness)) === 0)
  t.equal(await connectionCount(harness), 0)
  connection.socket.destroy()
})
