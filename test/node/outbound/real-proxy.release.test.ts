// The built program behind tinyproxy, and with the proxy that Node itself takes from the environment.
import { spawn, spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:https'
import { join } from 'node:path'
import { exportJWK, generateKeyPair, SignJWT } from 'jose'
import type { Test } from 'tap'
import { newAuthority } from '../../support/certificates.js'
import { TestProvider } from '../../support/oidc-provider.js'
import { type Daemon, freePorts, makeCluster } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../../system/cluster-of-three.js'
import { until } from '../../system/until.js'
import { listen, startProxy } from './test-proxy.js'

const PASSWORD = 'Correct-horse-7'
const PROXY_PASSWORD = 'of-the-proxy'
const skip = spawnSync('tinyproxy', ['-v']).error !== undefined && 'tinyproxy is not installed'

async function call(node: Daemon, path: string, token: string, body?: object): Promise<Response> {
  const headers = { 'content-type': 'application/json', authorization: `Bearer ${token}` }
  const post = body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) }
  return fetch(node.url + path, { headers, ...post })
}

/** @returns the nodes, and the admin's token */
async function startNodes(t: Test, count: number, variables: Record<string, string>) {
  const environment = { ...variables, IPAM_ADMIN_PASSWORD: PASSWORD }
  const nodes = await makeCluster({ directory: temporaryDirectory(t), nodes: count, environment })
  t.teardown(() => Promise.all(nodes.map(node => node.end('SIGKILL'))))
  for (const node of nodes) node.start()
  await Promise.all(nodes.map(node => node.ready()))
  const first = nodes[0] as Daemon
  const token = await until('the admin can sign in', async () => {
    const login = { username: 'admin', password: PASSWORD }
    const answer = await call(first, '/api/auth/login', '', login)
    return answer.ok && ((await answer.json()) as { access_token: string }).access_token
  })
  return { nodes, first, token }
}

async function startProvider(t: Test): Promise<TestProvider> {
  const provider = await TestProvider.start('http://127.0.0.1')
  t.teardown(() => provider.stop())
  return provider
}

/** @returns where the node sends the browser */
async function beginSignIn(node: Daemon): Promise<string | null> {
  const { headers } = await fetch(`${node.url}/api/v1/session/oidc`, { redirect: 'manual' })
  return headers.get('location')
}

/** @param tunnelPort the only port to which it opens tunnels */
async function startTinyproxy(t: Test, directory: string, tunnelPort: number) {
  const [port] = await freePorts(1)
  const file = join(directory, 'tinyproxy.conf')
  const settings = ['Listen 127.0.0.1', `Port ${port}`, `ConnectPort ${tunnelPort}`, 'Timeout 60']
  writeFileSync(file, [...settings, `BasicAuth ipam ${PROXY_PASSWORD}`, ''].join('\n'))
  const child = spawn('tinyproxy', ['-d', '-c', file], { stdio: ['ignore', 'pipe', 'ignore'] })
  t.teardown(() => void child.kill('SIGKILL'))
  const proxy = { url: `http://ipam:${PROXY_PASSWORD}@127.0.0.1:${port}`, log: '' }
  child.stdout.on('data', chunk => {
    proxy.log += chunk
  })
  await until('tinyproxy listens', () => proxy.log.includes('Accepting connections'))
  return proxy
}

t.test('single sign-on, workload keys and webhooks pass tinyproxy', { skip }, async t => {
  const directory = temporaryDirectory(t)
  const { cert, key, ca } = newAuthority('destinations')()
  const caFile = join(directory, 'ca.pem')
  writeFileSync(caFile, ca)
  const { publicKey, privateKey } = await generateKeyPair('ES256')
  const keys = JSON.stringify({ keys: [await exportJWK(publicKey)] })
  const server = createServer({ cert, key }, (_, response) => response.end(keys))
  const port = await listen(t, server)
  const origin = `https://127.0.0.1:${port}`
  const proxy = await startTinyproxy(t, directory, port)
  const provider = await startProvider(t)
  const workload = { issuer: origin, keys_url: origin, audience: 'ipam', claims: { sub: 'job' } }
  const { first, token } = await startNodes(t, 1, {
    ...provider.environment,
    IPAM_AUTH_WORKLOADS: JSON.stringify([{ ...workload, service_account: 'ci', ca_file: caFile }]),
    IPAM_OUTBOUND_PROXY: proxy.url,
    NODE_EXTRA_CA_CERTS: caFile,
  })
  const testWebhook = async (url: string): Promise<unknown> => {
    const created = await call(first, '/api/v1/webhooks', token, { url })
    const { id } = (await created.json()) as { id: number }
    return (await call(first, `/api/v1/webhooks/${id}/test`, token, {})).json()
  }

  t.match(await beginSignIn(first), `${provider.issuer}/auth?`)
  await call(first, '/api/v1/service-accounts', token, { name: 'ci', role: 'user' })
  const job = await new SignJWT({ iss: origin, aud: 'ipam', sub: 'job' })
    .setProtectedHeader({ alg: 'ES256' })
    .setExpirationTime('1h')
    .sign(privateKey)
  t.equal((await call(first, '/api/v1/networks', job)).status, 200)
  t.match(await testWebhook(origin), { status_code: 200 })
  await until('tinyproxy has logged both tunnels and the discovery', () => {
    const tunnels = proxy.log.split(`CONNECT 127.0.0.1:${port}`).length - 1
    return tunnels === 2 && proxy.log.includes(`GET ${provider.issuer}/.well-known`)
  })
  const [unused] = await freePorts(1)
  t.match(await testWebhook(`https://127.0.0.1:${unused}/`), {
    status_code: null,
    error_message: 'the proxy answered with status 403',
  })
  // tinyproxy answers 500 without reading the request, so a reset may overtake that answer.
  t.match(await testWebhook(`http://127.0.0.1:${unused}/`), {
    error_message: /proxy/,
  })
  await first.end('SIGTERM')
  t.notMatch(readFileSync(first.options.logFile, 'utf8'), PROXY_PASSWORD)
})

t.test('no setting sends the traffic between nodes to a proxy', async t => {
  const provider = await startProvider(t)
  const [ofVariables, ofOption] = [await startProxy(t), await startProxy(t)]
  const variables = {
    ...provider.environment,
    NODE_USE_ENV_PROXY: '1',
    ...Object.fromEntries(['http_proxy', 'https_proxy'].map(name => [name, ofVariables.url])),
    no_proxy: '',
    NO_PROXY: '',
  }
  const nodeUsesVariables = process.allowedNodeEnvironmentFlags.has('--use-env-proxy')
  for (const option of ['', ofOption.url]) {
    const environment = { ...variables, IPAM_OUTBOUND_PROXY: option }
    const { nodes, first, token } = await startNodes(t, 3, environment)
    for (const [index, node] of nodes.entries()) {
      const created = await call(node, '/api/v1/networks', token, { cidr: `10.${index}.0.0/24` })
      t.equal(created.status, 201)
    }
    t.equal(ofVariables.requests.length + ofOption.requests.length, 0)
    t.match(await beginSignIn(first), `${provider.issuer}/auth?`)
    const counts = [ofVariables, ofOption].map(({ requests }) => requests.splice(0).length)
    t.strictSame(counts, option === '' ? [Number(nodeUsesVariables), 0] : [0, 1])
    await Promise.all(nodes.map(node => node.end('SIGKILL')))
  }
})
