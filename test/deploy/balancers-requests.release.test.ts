// Tests what reaches a node through each shipped balancer: how often a request is sent, with which headers, under which
// TLS name. The nodes are fakes that record it.
import { once } from 'node:events'
import { createServer, type IncomingHttpHeaders, type RequestListener } from 'node:http'
import { createServer as createTlsServer, request } from 'node:https'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import type { TLSSocket } from 'node:tls'
import type { Test } from 'tap'
import type { PeerTls } from '../../src/raft/ws-transport/link-context.js'
import { newAuthority, writeCertificates } from '../support/certificates.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { until } from '../system/until.js'
import { type Balancer, balancers, skipWithout, startLoadBalancer } from './load-balancers.js'

// The balancer's own certificate is not the subject here.
process.env.NODE_TLS_REJECT_UNAUTHORIZED = '0'

const WRITES = ['POST', 'PUT', 'PATCH', 'DELETE']
const PATH = '/api/v1/allocations/alloc-1'
const KEY = { 'idempotency-key': 'k-1' }

type Sent = {
  readonly method?: string
  readonly path?: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
  readonly signal?: AbortSignal
}
type Arrival = {
  readonly method: string | undefined
  readonly headers: IncomingHttpHeaders
  readonly body: string
  readonly sni: TLSSocket['servername']
}
/** What the first node that gets a request does with it, after reading it. */
type Failure = 'dies' | 'answers 503' | 'falls silent' | null

async function startFakeNodes(t: Test, balancer: Balancer, tls: PeerTls | null = null) {
  let arrivals: Arrival[] = []
  let nextFailure: Failure = null
  const health = { status: 200, checks: 0 }
  const answer: RequestListener = async (incoming, response) => {
    const { method, headers, url, socket } = incoming
    // If a reused connection breaks, HAProxy closes the client's too, instead of answering 502.
    response.setHeader('connection', 'close')
    if (url === '/readyz') {
      health.checks++
      return void response.writeHead(health.status).end()
    }
    if (url === '/held') return
    const body = await text(incoming)
    arrivals.push({ method, headers, body, sni: (socket as TLSSocket).servername })
    const failure = nextFailure
    nextFailure = null
    if (failure === 'dies') socket.destroy()
    else if (failure !== 'falls silent') response.writeHead(failure === null ? 200 : 503).end()
  }
  const servers = [1, 2, 3].map(() =>
    tls === null ? createServer(answer) : createTlsServer(tls, answer),
  )
  await Promise.all(servers.map(server => once(server.listen(0, '127.0.0.1'), 'listening')))
  const stopNodes = (count: number) => {
    for (const server of servers.slice(0, count)) server.close().closeAllConnections()
  }
  t.teardown(() => stopNodes(servers.length))
  const urls = servers.map(server => `http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  const directory = temporaryDirectory(t)
  const trust = tls === null ? {} : { nodeCa: writeCertificates(directory, tls).ca }
  const { url } = await startLoadBalancer(t, balancer, { directory, urls, ...trust })

  async function send({ path = PATH, body = '', ...options }: Sent, failure: Failure = null) {
    arrivals = []
    nextFailure = failure
    const headers = { 'content-length': body.length, ...options.headers }
    const outgoing = request(`${url}${path}`, { ...options, headers, agent: false })
    const [response] = await once(outgoing.end(body), 'response')
    await text(response)
    return { status: response.statusCode as number, arrivals }
  }
  return { send, stopNodes, health, url }
}

for (const balancer of balancers) {
  const skip = skipWithout(balancer)

  t.test(`${balancer}: a write without a key is never sent twice`, { skip }, async t => {
    for (const method of WRITES)
      await t.test(method, async t => {
        const { send } = await startFakeNodes(t, balancer)
        for (const [failure, expected] of [
          ['answers 503', 503],
          ['dies', 502],
        ] as const) {
          const { status, arrivals } = await send({ method }, failure)
          t.same([status, arrivals.length], [expected, 1], `the node ${failure}`)
        }
      })
  })

  t.test(`${balancer}: reads and writes with a key go on to another node`, { skip }, async t => {
    const requests: readonly Sent[] = [
      { method: 'GET' },
      { method: 'GET', path: '/api/v1/export' },
      { method: 'POST', path: '/api/v1/imports', headers: KEY, body: 'a file' },
      ...WRITES.map(method => ({ method, headers: KEY, body: '{}' })),
    ]
    for (const sent of requests)
      await t.test(`${sent.method} ${sent.path ?? PATH}`, async t => {
        const { send } = await startFakeNodes(t, balancer)
        const repeated = { method: sent.method, body: sent.body ?? '' }
        t.has(await send(sent, 'dies'), { status: 200, arrivals: [repeated, repeated] })
      })
  })

  t.test(`${balancer}: a request that no node has seen goes on to another`, { skip }, async t => {
    // Larger than what either balancer keeps in memory.
    const body = 'x'.repeat(100_000)
    for (const sent of [
      { method: 'DELETE', body: '' },
      { method: 'PUT', body },
      { method: 'POST', body },
      { method: 'GET', path: '/api/v1/backup', body: '' },
    ])
      await t.test(`${sent.method} ${sent.path ?? PATH}`, async t => {
        const { send, stopNodes } = await startFakeNodes(t, balancer)
        stopNodes(2)
        for (const turn of [1, 2, 3]) {
          const { status, arrivals } = await send(sent)
          const intact = arrivals.map(got => got.method === sent.method && got.body === sent.body)
          t.same([status, intact], [200, [true]], `request ${turn}`)
        }
        t.equal((await send(sent, 'dies')).arrivals.length, 1, 'but only until one has')
      })
  })

  t.test(`${balancer}: X-Forwarded headers are the balancer's own`, { skip }, async t => {
    const { send } = await startFakeNodes(t, balancer)
    const claimed = {
      'x-forwarded-for': '192.0.2.1',
      'x-forwarded-host': 'other.example.com',
      'x-forwarded-proto': 'http',
    }
    for (const headers of [{}, claimed]) {
      const { arrivals } = await send({ headers })
      const forwarded = Object.entries(arrivals[0]?.headers ?? {}).filter(([name]) =>
        name.startsWith('x-forwarded-'),
      )
      t.same(Object.fromEntries(forwarded), {
        'x-forwarded-for': '127.0.0.1',
        'x-forwarded-proto': 'https',
      })
    }
  })
}

t.test(
  "haproxy: the client's Host need not be in the nodes' certificates",
  { skip: skipWithout('haproxy') },
  async t => {
    const { send } = await startFakeNodes(t, 'haproxy', newAuthority('the nodes')())
    const headers = { host: 'ipam.example.com' }
    t.has(await send({ headers }), { status: 200, arrivals: [{ headers, sni: false }] })
  },
)

t.test(
  'haproxy: a write with a key leaves a silent node soon after its Request-Timeout',
  { skip: skipWithout('haproxy') },
  async t => {
    const { send } = await startFakeNodes(t, 'haproxy')
    const sent = { method: 'POST', headers: { ...KEY, 'request-timeout': '0.5' } }
    const limited = { ...sent, signal: AbortSignal.timeout(30_000) }
    t.has(await send(limited, 'falls silent'), { status: 200, arrivals: [sent, sent] })
  },
)

for (const tls of [null, newAuthority('the nodes')()])
  t.test(
    `haproxy: a busy survivor that is not ready gets the requests, ${tls ? 'with' : 'without'} TLS`,
    { skip: skipWithout('haproxy') },
    async t => {
      const { send, stopNodes, health, url } = await startFakeNodes(t, 'haproxy', tls)
      stopNodes(2)
      Object.assign(health, { status: 503, checks: 0 })
      await until('HAProxy has noticed', async () => health.checks > 20)
      // These requests stay open, so the dead nodes have fewer connections than the survivor.
      for (let count = 0; count < 6; count++) fetch(`${url}/held`).catch(() => {})
      for (const turn of [1, 2, 3]) t.equal((await send({})).status, 200, `request ${turn}`)
    },
  )

t.test('nginx: with no node left, the tries end', { skip: skipWithout('nginx') }, async t => {
  const { send, stopNodes } = await startFakeNodes(t, 'nginx')
  stopNodes(3)
  t.equal((await send({ method: 'DELETE' })).status, 502)
})
