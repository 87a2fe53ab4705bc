// Connection handling: slow and idle clients, too many connections, HTTP/2 upgrade offers, and shutdown.
import { connect, type Socket } from 'node:net'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness, startHarness } from '../harness.js'

/** A raw connection and what came back on it. */
class RawConnection {
  answer = ''
  closed = false
  readonly ended: Promise<void>
  readonly #waiting = new Set<() => void>()

  constructor(readonly socket: Socket) {
    socket.on('error', () => undefined)
    socket.on('data', data => {
      this.answer += data.toString('latin1')
      for (const wake of this.#waiting) wake()
    })
    this.ended = new Promise(resolve =>
      socket.once('close', () => {
        this.closed = true
        resolve()
      }),
    )
  }

  static async open(port: number): Promise<RawConnection> {
    const socket = connect(port, '127.0.0.1')
    const connection = new RawConnection(socket)
    await new Promise(resolve => socket.once('connect', resolve))
    return connection
  }

  async until(pattern: RegExp): Promise<void> {
    while (!pattern.test(this.answer) && !this.closed)
      await new Promise<void>(resolve => {
        const wake = () => {
          this.#waiting.delete(wake)
          resolve()
        }
        this.#waiting.add(wake)
        this.socket.once('close', wake)
      })
  }
}

const get = (path: string, extraHeaders = '') =>
  `GET ${path} HTTP/1.1\r\nHost: x\r\n${extraHeaders}\r\n`

t.test('a request whose headers or body do not arrive in time gets 408', async t => {
  const harness = await startHarness(t, { headersTimeoutMs: 200, requestTimeoutMs: 600 })
  const slowHeaders = await RawConnection.open(harness.port)
  slowHeaders.socket.write('GET /livez HTTP/1.1\r\nHost: ')
  const slowBody = await RawConnection.open(harness.port)
  slowBody.socket.write(
    'POST /api/v1/networks HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 50\r\n\r\n{"cidr"',
  )
  await Promise.all([slowHeaders.ended, slowBody.ended])
  for (const connection of [slowHeaders, slowBody]) {
    t.match(connection.answer, /^HTTP\/1\.1 408 /)
    t.match(connection.answer, '"code":408')
  }
})

t.test('connections beyond the limit are dropped, and the others are served', async t => {
  const harness = await startHarness(t, { connectionsMax: 3 })
  const connections: RawConnection[] = []
  // Close the harness's own keep-alive connection, which would count against the limit.
  const noKeepAlive = { connection: 'close' }
  await harness.call('GET', '/livez', undefined, noKeepAlive)
  for (let opened = 0; opened < 8; opened++) {
    const connection = await RawConnection.open(harness.port)
    connection.socket.write(get('/livez'))
    connections.push(connection)
  }
  await Promise.all(
    connections.map(connection => Promise.race([connection.until(/ok\n$/), connection.ended])),
  )
  const served = connections.filter(connection => connection.answer.endsWith('ok\n'))
  t.ok(served.length >= 1 && served.length <= 3, `${served.length} served`)
  for (const connection of connections)
    if (!served.includes(connection)) t.equal(connection.answer, '')
  t.match(await harness.registry.metrics(), /http_connections_dropped_total [5-7]/)
  for (const connection of connections) connection.socket.destroy()
})

t.test('a thousand stalled connections do not block other clients', async t => {
  const harness = await new Harness(await openGateway(t)).start()
  const silent: Socket[] = []
  for (let batch = 0; batch < 10; batch++) {
    const opened = Array.from({ length: 100 }, () => connect(harness.port, '127.0.0.1'))
    await Promise.all(opened.map(socket => new Promise(resolve => socket.once('connect', resolve))))
    for (const socket of opened) {
      socket.on('error', () => undefined)
      socket.write('GET /livez HTTP/1.1\r\n')
    }
    silent.push(...opened)
  }
  t.equal((await harness.call('GET', '/api/v1/networks')).status, 200)
  for (const socket of silent) socket.destroy()
  await harness.server.close()
})

t.test('an HTTP/2 upgrade offer is ignored and the request served, body included', async t => {
  const harness = await startHarness(t)
  const offer =
    'Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABk\r\n'
  const connection = await RawConnection.open(harness.port)
  const body = '{"cidr":"10.0.0.0/24"}'
  connection.socket.write(
    `POST /api/v1/networks HTTP/1.1\r\nHost: x\r\n${offer}Content-Type: application/json\r\nContent-Length: ${body.length}\r\n\r\n${body.slice(0, 9)}`,
  )
  await new Promise(resolve => setImmediate(resolve))
  connection.socket.write(body.slice(9))
  await connection.until(/"revision":2.*\}$/)
  t.match(connection.answer, /^HTTP\/1\.1 201 /)
  connection.answer = ''
  connection.socket.write(get('/api/v1/networks/net-1'))
  await connection.until(/"revision":2.*\}$/)
  t.match(connection.answer, /^HTTP\/1\.1 200 /, 'the connection goes on as usual')
  connection.socket.destroy()
})

t.test('pipelined requests are answered in order', async t => {
  const harness = await startHarness(t)
  const connection = await RawConnection.open(harness.port)
  connection.socket.write(get('/api/v1/networks') + get('/version') + get('/livez'))
  await connection.until(/ok\n$/)
  t.match(connection.answer, /\[\][\s\S]*"service":"ipam"[\s\S]*ok\n$/)
  connection.socket.destroy()
})

t.test(
  'closing finishes running requests, refuses new ones, and waits for no idle client',
  async t => {
    const harness = await new Harness(await openGateway(t)).start()
    let finishRead: () => void = () => undefined
    const pendingRead = new Promise<number>(resolve => {
      finishRead = () => resolve(1)
    })
    harness.gateway.read = () => pendingRead
    const busy = await RawConnection.open(harness.port)
    busy.socket.write(get('/api/v1/networks'))
    const idle = await RawConnection.open(harness.port)
    idle.socket.write(get('/livez'))
    await idle.until(/ok\n$/)
    const silent = await RawConnection.open(harness.port)
    while (!(await harness.registry.metrics()).match(/http_connections [3-9]/))
      await new Promise(resolve => setImmediate(resolve))
    // A new connection gets five seconds for its first request.
    harness.skippedMs = 5000
    const closed = harness.server.close()
    await Promise.all([idle.ended, silent.ended])
    const lateSocket = connect(harness.port, '127.0.0.1')
    const refused = await new Promise(resolve => {
      lateSocket.once('error', () => resolve(true))
      lateSocket.once('connect', () => resolve(false))
    })
    t.equal(refused, true)
    t.equal(busy.closed, false)
    finishRead()
    await busy.ended
    t.match(busy.answer, /^HTTP\/1\.1 200 [\s\S]*Connection: close[\s\S]*\[\]$/i)
    await closed
  },
)

t.test(
  'a draining server still responds, then closes the connection, and reports not ready',
  async t => {
    const harness = await startHarness(t)
    const keepAlive = await RawConnection.open(harness.port)
    keepAlive.socket.write(get('/livez'))
    await keepAlive.until(/ok\n$/)
    harness.server.drain()
    keepAlive.socket.write(get('/api/v1/networks'))
    await keepAlive.ended
    t.match(keepAlive.answer, /HTTP\/1\.1 200 [\s\S]*Connection: close[\s\S]*\[\]$/i)
    const readiness = await harness.call('GET', '/readyz')
    t.equal(readiness.status, 503)
    t.match(readiness.text, /^not ready: serving: the server is closing$/m)
  },
)

t.test('a client that is connected when the server closes still gets a response', async t => {
  const harness = await new Harness(await openGateway(t)).start()
  const request = 'GET /api/v1/networks HTTP/1.1\r\nHost: x\r\n\r\n'
  const sockets = Array.from({ length: 50 }, () => connect(harness.port, '127.0.0.1'))
  const connections = sockets.map(socket => new RawConnection(socket))
  for (const socket of sockets) socket.once('connect', () => socket.write(request))
  await new Promise(resolve => sockets.at(-1)?.once('connect', resolve))
  // The kernel has completed these connections, but the server has accepted only a few.
  await harness.server.close()
  await Promise.all(connections.map(connection => connection.ended))
  for (const { answer } of connections) t.match(answer, /^HTTP\/1\.1 200 /)
})

t.test('closing does not wait for ever', async t => {
  const harness = await new Harness(await openGateway(t)).start({ closeTimeoutMs: 50 })
  const stuck = await RawConnection.open(harness.port)
  const readStarted = new Promise<void>(resolve => {
    harness.gateway.read = () => {
      resolve()
      return new Promise(() => undefined)
    }
  })
  stuck.socket.write(get('/api/v1/networks'))
  await readStarted
  await harness.server.close()
  await stuck.ended
  t.match(harness.logged.at(-1), { level: 'warn', message: 'requests still running were aborted' })
})

t.test('an address in use is an error, and several addresses are all served', async t => {
  const harness = await startHarness(t)
  await t.rejects(
    new Harness(await openGateway(t)).start({
      listen: [{ host: '127.0.0.1', port: harness.port }],
    }),
    {
      code: 'EADDRINUSE',
    },
  )
  const onTwoAddresses = await new Harness(await openGateway(t)).start({
    listen: [
      { host: '127.0.0.1', port: 0 },
      { host: '127.0.0.2', port: 0 },
    ],
  })
  t.equal((await onTwoAddresses.call('GET', '/livez')).status, 200)
  await onTwoAddresses.server.close()
})
