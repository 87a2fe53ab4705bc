// Which server a client asks next, and what it says of a write whose answer was lost.
import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import { type AddressInfo, createServer as createSilentServer, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { Client } from '../../src/client/index.js'
import { t } from '../support/tap.js'

const WRITE = { method: 'POST', path: '/api/v1/vrfs', body: { name: 'lab' } } as const

async function serve(t: Test, listener: RequestListener) {
  const keys: unknown[] = []
  const server = createServer((request, response) => {
    keys.push(request.headers['idempotency-key'])
    listener(request, response)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => server.close().closeAllConnections())
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, keys }
}

const accepts: RequestListener = (_, response) => response.end('{}')
const dies: RequestListener = request => request.socket.destroy()
const unavailable =
  (reason: string, outcome: string): RequestListener =>
  (_, response) =>
    response.writeHead(503).end(JSON.stringify({ error: reason, reason, outcome }))

t.test('a write goes on with the same key, and the next one begins where it ended', async t => {
  const nodes = [
    await serve(t, dies),
    await serve(t, unavailable('removed', 'known')),
    await serve(t, accepts),
  ]
  const client = new Client({ servers: nodes.map(({ url }) => url), failover: true })
  await client.call(WRITE)
  t.equal(new Set(nodes.flatMap(({ keys }) => keys)).size, 1)
  await client.call(WRITE)
  t.same(
    nodes.map(({ keys }) => keys.length),
    [1, 1, 2],
  )
})

t.test('a 503 is final without failover, or if the write may yet be applied', async t => {
  for (const [failover, outcome] of [
    [false, 'known'],
    [true, 'unknown'],
  ] as const) {
    const [first, second] = [
      await serve(t, unavailable('stopping', outcome)),
      await serve(t, accepts),
    ]
    const client = new Client({ servers: [first.url, second.url], failover })
    t.match(await client.call(WRITE).catch(error => error), { status: 503, body: { outcome } })
    t.same(second.keys, [])
  }
})

t.test('after a lost answer, nobody is told that nothing was changed', async t => {
  const [first, second] = [await serve(t, dies), await serve(t, unavailable('no-leader', 'known'))]
  for (const failover of [true, false])
    t.match(
      await new Client({ servers: [first.url, second.url], failover })
        .call(WRITE)
        .catch(error => error),
      {
        message: /was sent the change but did not answer.*unknown/,
        body: { outcome: 'unknown' },
      },
    )
})

t.test('a frozen node does not use up the time of a request', async t => {
  const sockets: Socket[] = []
  const frozen = createSilentServer(socket => sockets.push(socket))
  await once(frozen.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => {
    frozen.close()
    for (const socket of sockets) socket.destroy()
  })
  const { url } = await serve(t, accepts)
  const servers = [`https://127.0.0.1:${(frozen.address() as AddressInfo).port}`, url]
  const client = new Client({ servers, failover: true, timeoutMs: 3_600_000 })
  await client.call(WRITE)
  t.equal(client.server, url)
})

t.test('a timeout measures silence, and is told apart from a broken connection', async t => {
  const read = { method: 'GET', path: '/api/v1/vrfs' } as const
  const clientOf = async (listener: RequestListener) =>
    new Client({ servers: [(await serve(t, listener)).url], idleTimeoutMs: 1000 })
  const slow = await clientOf(async (_, response) => {
    for (let chunk = 0; chunk < 30; chunk++) {
      response.write(' ')
      await sleep(50)
    }
    response.end('[]')
  })
  const stalled = await clientOf((_, response) => response.write('['))
  const broken = await clientOf((_, response) => response.write('[', () => response.destroy()))
  await Promise.all([
    slow.call(read).then(rows => t.strictSame(rows, [])),
    t.rejects(slow.call({ ...read, timeoutMs: 300 }), { message: /time/, timedOut: true }),
    t.rejects(stalled.call(read), {
      message: /the client timed out: nothing arrived for 1 s/,
      timedOut: true,
    }),
    t.rejects(broken.call(read), { message: /cut off/, timedOut: false }),
  ])
})

t.test("a proxy's error page is described in words", async t => {
  const page = '<html><body><h1>503 Service Unavailable</h1>\nNo server is available.</body></html>'
  const read = { method: 'GET', path: '/api/v1/vrfs' } as const
  for (const [request, status, body, message] of [
    [read, 503, page, /^a load balancer or proxy found no node that can answer\. Check .*\(503\)$/],
    [WRITE, 504, page, /gave up waiting for a node\. The change may have been made\./],
    [read, 503, 'no healthy upstream', /can answer: "no healthy upstream"\. Check/],
    [WRITE, 413, page, /not an IPAM node, answered "Payload Too Large"\. Check/],
  ] as const) {
    const { url } = await serve(t, (_, response) => response.writeHead(status).end(body))
    const client = new Client({ servers: [url] })
    t.match(await client.callWithHeaders(request).catch(error => error), { status, message })
  }
})
