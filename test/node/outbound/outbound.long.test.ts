// Webhooks, workload keys and single sign-on through a proxy on loopback.
import dns from 'node:dns'
import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import { createServer as createTlsServer, get } from 'node:https'
import { type AddressInfo, createServer as createTcpServer } from 'node:net'
import { text } from 'node:stream/consumers'
import { Worker } from 'node:worker_threads'
import type { Test } from 'tap'
import { messagesOf } from '../../../src/auth/providers/person.js'
import { loadConfig } from '../../../src/config/index.js'
import { fetchKeys } from '../../../src/node/fetch-keys.js'
import { webhookTransportFactory } from '../../../src/node/jobs/webhook-transport-factory.js'
import type { NodeResources } from '../../../src/node/node-resources.js'
import { Outbound } from '../../../src/node/outbound/outbound.js'
import { providerFetch } from '../../../src/node/outbound/provider-fetch.js'
import { newAuthority } from '../../support/certificates.js'
import { freePorts } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { listen, startProxy } from './test-proxy.js'

const neverAborted = new AbortController().signal
const { cert, key, ca } = newAuthority('destinations')()
const DELIVERED = { statusCode: 200, error: null }

/** Answers with the status that the path names, or else with what it has received. */
const echo: RequestListener = async (request, response) => {
  const { url = '', headers } = request
  const body = await text(request)
  if (url === '/busy') response.writeHead(503, { 'retry-after': '7' })
  else response.writeHead(Number(url.slice(1)) || 200, { 'content-type': 'application/json' })
  response.end(JSON.stringify({ url, body, credentials: headers['proxy-authorization'] }))
}

/** The three users of the proxy, set up as a node with this environment does it. */
function clients(t: Test, environment: Record<string, string>) {
  const { config } = loadConfig({ file: null, environment, flags: {} })
  const outbound = new Outbound(config.outbound)
  const transport = webhookTransportFactory({ config } as NodeResources)()
  t.teardown(() => transport.close())
  const fetch = providerFetch(outbound)
  const post = (url: string, signal = neverAborted) =>
    transport.post({ url, headers: {}, body: Buffer.from('{}') }, signal)
  const keys = (keysUrl: string, trusted: string | null = ca) =>
    fetchKeys({ keysUrl, ca: trusted }, outbound)
  /** What each of them reports about a destination that it cannot reach. */
  const failures = async (url: string): Promise<string[]> => {
    const { statusCode, error } = await post(url)
    t.equal(statusCode, null)
    const thrown = await fetch(url, { signal: neverAborted }).catch(error => error)
    t.type(thrown, TypeError)
    return [String(error), String(await keys(url).catch(messagesOf)), messagesOf(thrown)]
  }
  return { post, keys, fetch, failures }
}

/** A resolver that knows only these names, and never answers for silent.test. */
function resolveNames(t: Test, names: Record<string, string[]>): void {
  const builtIn = dns.lookup
  const lookup = (name: string, options: object, done: (...args: unknown[]) => void): void => {
    const found = names[name]?.map(address => ({ address, family: 4 }))
    if (!name.endsWith('.test')) Reflect.apply(builtIn, dns, [name, options, done])
    else if (found !== undefined) done(null, found)
    else if (name !== 'silent.test') done(Object.assign(new Error(name), { code: 'ENOTFOUND' }))
  }
  dns.lookup = lookup as typeof dns.lookup
  t.teardown(() => {
    dns.lookup = builtIn
  })
}

t.test('HTTPS is tunnelled, with credentials for the proxy only', async t => {
  const proxy = await startProxy(t)
  const port = await listen(t, createTlsServer({ cert, key }, echo))
  const { keys } = clients(t, { IPAM_OUTBOUND_PROXY: proxy.url.replace('//', '//a%5Cb:p%23@') })
  t.strictSame(await keys(`https://127.0.0.1:${port}/keys`), { url: '/keys', body: '' })
  const headers = { 'proxy-authorization': `Basic ${btoa('a\\b:p#')}` }
  t.match(proxy.requests, [{ method: 'CONNECT', url: `127.0.0.1:${port}`, headers }])
  await t.rejects(keys(`https://127.0.0.1:${port}/`, null), /certificate/)
  await t.rejects(keys(`https://127.0.0.2:${port}/`), /does not match/)
  await t.rejects(keys(`https://issuer.test:${port}/`), /does not match/)
  await proxy.closed()
})

t.test('plain HTTP is forwarded, unless no_proxy exempts it', async t => {
  const proxy = await startProxy(t)
  const port = await listen(t, createServer(echo))
  const environment = { IPAM_OUTBOUND_PROXY: proxy.url, IPAM_OUTBOUND_NO_PROXY: '127.0.0.1' }
  const { post, keys, fetch } = clients(t, environment)
  const form = { method: 'POST', body: new URLSearchParams({ a: 'b c' }), signal: neverAborted }
  for (const url of [`http://127.0.0.1:${port}/x?y`, `http://127.0.0.2:${port}/x?y`]) {
    t.strictSame(await post(url), DELIVERED)
    t.strictSame(await keys(url), { url: '/x?y', body: '' })
    t.strictSame(await (await fetch(url, form)).json(), { url: '/x?y', body: 'a=b+c' })
  }
  const forwarded = proxy.requests.map(({ url }) => url)
  t.strictSame(forwarded, Array(3).fill(`http://127.0.0.2:${port}/x?y`))
  t.match(await post(`http://127.0.0.2:${port}/404`), { statusCode: 404, error: /proxy's/ })
  t.match(await post(`http://127.0.0.2:${port}/busy`), { statusCode: 503, retryAfter: '7' })
  await proxy.closed()
})

t.test("a refusal is reported as the proxy's answer", async t => {
  const proxy = await startProxy(t)
  const { failures } = clients(t, { IPAM_OUTBOUND_PROXY: proxy.url.replace('//', '//a:secret@') })
  for (const [scheme, statuses] of Object.entries({
    http: [403, 407, 502],
    https: [204, 407, 502],
  }))
    for (const status of statuses) {
      proxy.mode = status
      for (const failure of await failures(`${scheme}://127.0.0.2/secret?secret`)) {
        t.match(failure, `the proxy answered with status ${status}`)
        t.notMatch(failure, /secret/)
      }
    }
  await proxy.closed()
})

t.test('a proxy that is down is not taken for the destination', async t => {
  const [port] = await freePorts(1)
  const { failures } = clients(t, { IPAM_OUTBOUND_PROXY: `http://127.0.0.1:${port}` })
  for (const scheme of ['http', 'https'])
    for (const failure of await failures(`${scheme}://127.0.0.2/`))
      t.match(failure, 'the connection to the proxy failed: ECONNREFUSED')
})

t.test('a silent proxy is left at the deadline or abort, and its connection is closed', async t => {
  const proxy = await startProxy(t)
  proxy.mode = 'silent'
  const hasty = clients(t, { IPAM_OUTBOUND_PROXY: proxy.url, IPAM_WEBHOOKS_TIMEOUT: '200ms' })
  t.match(await hasty.post('https://127.0.0.2/'), { error: 'the proxy did not answer in time' })
  const { post, fetch } = clients(t, { IPAM_OUTBOUND_PROXY: proxy.url })
  const senders = [post, (url: string, signal: AbortSignal) => fetch(url, { signal })]
  for (const url of ['http://127.0.0.2/', 'https://127.0.0.2/'])
    for (const send of senders) {
      const caller = new AbortController()
      void proxy.asked().then(() => caller.abort())
      await t.rejects(send(url, caller.signal) as Promise<unknown>)
    }
  await proxy.closed()
})

t.test('webhooks.deny holds behind the proxy', async t => {
  const proxy = await startProxy(t)
  const port = await listen(t, createServer(echo))
  resolveNames(t, { 'good.test': ['127.0.0.1'], 'mixed.test': ['127.0.0.1', '127.0.0.2'] })
  const environment = { IPAM_OUTBOUND_PROXY: proxy.url, IPAM_WEBHOOKS_DENY: '127.0.0.2' }
  const strict = clients(t, { ...environment, IPAM_WEBHOOKS_TIMEOUT: '100ms' })
  const lenient = clients(t, {
    ...environment,
    IPAM_WEBHOOKS_ALLOW_UNRESOLVED: 'true',
    IPAM_WEBHOOKS_TIMEOUT: '3s',
  })
  for (const host of ['127.0.0.2', 'mixed.test'])
    t.match(await lenient.post(`http://${host}:${port}/`), { error: /not sent to .*127\.0\.0\.2/ })
  for (const host of ['unknown.test', 'silent.test'])
    t.match(await strict.post(`http://${host}:${port}/`), { error: /webhooks\.allow_unresolved/ })
  t.equal(proxy.requests.length, 0)
  t.strictSame(await clients(t, environment).post(`http://good.test:${port}/`), DELIVERED)
  for (const host of ['unknown.test', 'silent.test'])
    t.strictSame(await lenient.post(`http://${host}:${port}/`), DELIVERED)
})

t.test('HTTPS_PROXY is not used, but is mentioned when a connection fails', async t => {
  const proxy = await startProxy(t)
  const [port] = await freePorts(1)
  const url = `http://127.0.0.1:${port}/`
  for (const failure of await clients(t, { HTTPS_PROXY: proxy.url }).failures(url))
    t.match(failure, /HTTPS_PROXY is set.*outbound\.proxy/)
  for (const failure of await clients(t, {}).failures(url)) t.notMatch(failure, /proxy/i)
  t.equal(proxy.requests.length, 0)
})

t.test('a tunnel works if the destination answers while this process is stalled', async t => {
  const workerData = { cert, key }
  const worker = new Worker(new URL('threaded-proxy.js', import.meta.url), { workerData })
  t.teardown(() => worker.terminate())
  const [port] = await once(worker, 'message')
  const proxy = `http://127.0.0.1:${port}`
  const outbound = new Outbound({ proxy, exemptions: [], proxyVariable: null })
  const url = new URL('https://127.0.0.1/')
  const stall = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300)
  const { statusCode } = await outbound.throughProxy(url, neverAborted, async agent => {
    // The microtask runs right after the TLS handshake has begun.
    agent.once('proxyConnect', () => queueMicrotask(stall))
    const request = get(url, { agent, ca }).on('error', () => {})
    const [response] = await once(request, 'response')
    request.destroy()
    return response
  })
  t.equal(statusCode, 200)
})

t.test('an abort during the TLS handshake closes the tunnel', async t => {
  const proxy = await startProxy(t)
  const abort = new AbortController()
  const silent = createTcpServer(socket => socket.once('data', () => abort.abort()))
  await once(silent.listen(0, '127.0.0.1'), 'listening')
  t.teardown(() => void silent.close())
  const { port } = silent.address() as AddressInfo
  const { post } = clients(t, { IPAM_OUTBOUND_PROXY: proxy.url })
  await t.rejects(post(`https://127.0.0.1:${port}/`, abort.signal), { name: 'AbortError' })
  await t.resolves(proxy.closed())
})
