// Tests three nodes with TLS for clients and peers: certificates are rotated under load without a failed request.
import { readFileSync } from 'node:fs'
import { Agent, request } from 'node:https'
import type { TLSSocket } from 'node:tls'
import type { Test } from 'tap'
import { newAuthority, writeCertificates } from '../support/certificates.js'
import { Daemon, makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
import { checkLogged, killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { until } from './until.js'

const CLIENTS = 16
/** Each client reconnects after this many requests, and so sees the current certificate. */
const REQUESTS_PER_CONNECTION = 5
const issueCertificate = newAuthority('the authority of this test')

type Reply = { readonly status: number; readonly serial: string; readonly text: string }

function send(url: string, path: string, agent: Agent, body?: object): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const headers = body === undefined ? {} : { 'content-type': 'application/json' }
    const method = body === undefined ? 'GET' : 'POST'
    const outgoing = request(`${url}${path}`, { agent, method, headers }, response => {
      const { serialNumber } = (response.socket as TLSSocket).getPeerCertificate()
      let text = ''
      response.on('data', chunk => {
        text += chunk
      })
      response.on('end', () =>
        resolve({ status: response.statusCode ?? 0, serial: serialNumber, text }),
      )
      response.on('error', reject)
    })
    outgoing.on('error', reject)
    outgoing.end(body === undefined ? undefined : JSON.stringify(body))
  })
}

async function startEncrypted(t: Test) {
  const directory = temporaryDirectory(t)
  const { cert, key, ca } = writeCertificates(directory, issueCertificate())
  const environment = {
    IPAM_HTTP_TLS_CERT: cert,
    IPAM_HTTP_TLS_KEY: key,
    IPAM_TLS_PEER_CERT: cert,
    IPAM_TLS_PEER_KEY: key,
    IPAM_TLS_PEER_CA: ca,
  }
  const daemons = (await makeCluster({ directory, nodes: 3, environment })).map(
    ({ options }) => new Daemon({ ...options, url: options.url.replace('http:', 'https:') }),
  )
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()
  const caPem = readFileSync(ca, 'utf8')
  const agent = new Agent({ ca: caPem })
  for (const { url } of daemons)
    await until(`${url} is ready`, async () => {
      const reply = await send(url, '/readyz', agent).catch(() => null)
      return reply?.status === 200
    })
  return { directory, daemons, caPem, agent }
}

t.test('certificates are rotated under 16 clients without a failed request', async t => {
  const { directory, daemons, caPem, agent } = await startEncrypted(t)
  const [first] = daemons as [Daemon]
  t.equal((await send(first.url, '/api/v1/networks', agent, { cidr: '10.0.0.0/16' })).status, 201)
  let stopped = false
  const serials = new Set<string>()
  const failures: string[] = []
  let answered = 0
  const clients = Array.from({ length: CLIENTS }, async (_, position) => {
    const { url } = daemons[position % daemons.length] as Daemon
    while (!stopped) {
      const clientAgent = new Agent({ ca: caPem, keepAlive: true, maxSockets: 1 })
      for (let sent = 0; sent < REQUESTS_PER_CONNECTION; sent++) {
        const body = { network_id: 'net-1' }
        const reply = await send(url, '/api/v1/allocations', clientAgent, body).catch(String)
        if (typeof reply === 'string') failures.push(reply)
        else if (reply.status !== 201) failures.push(reply.text)
        else serials.add(reply.serial)
        answered++
      }
      clientAgent.destroy()
    }
  })
  for (let rotation = 1; rotation <= 3; rotation++) {
    const before = answered
    await until(
      'the clients have made progress',
      () => answered > before + CLIENTS * REQUESTS_PER_CONNECTION,
    )
    writeCertificates(directory, issueCertificate())
    for (const daemon of daemons) daemon.signal('SIGHUP')
    await until('a client has seen the new certificate', () => serials.size > rotation)
  }
  stopped = true
  await Promise.all(clients)
  t.same(failures, [])
  t.comment(`${answered} requests, ${serials.size} certificates`)

  const [restarted, ...others] = daemons as [Daemon, ...Daemon[]]
  t.equal(await restarted.end('SIGTERM'), 0)
  restarted.start()
  await until('a node that starts with the new certificate finds its peers', async () => {
    const reply = await send(restarted.url, '/readyz', agent).catch(() => null)
    return reply?.status === 200
  })
  for (const daemon of others) await checkLogged(t, daemon, /new certificate in use/)
})

t.test(
  'plain HTTP to the HTTPS port fails, and so does a client that trusts another CA',
  async t => {
    const { daemons } = await startEncrypted(t)
    const [{ url }] = daemons as [Daemon]
    await t.rejects(fetch(`${url.replace('https:', 'http:')}/livez`))
    const untrustingAgent = new Agent({ ca: newAuthority('another authority')().ca })
    await t.rejects(send(url, '/livez', untrustingAgent), /certificate/)
  },
)
