// Real nodes and the real resolver, in a network namespace whose DNS server does not answer for some names.
import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { decode, encode } from 'dns-packet'
import type { Test } from 'tap'
import { Host } from '../../dhcp/host.js'
import { type Daemon, makeCluster } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../../system/cluster-of-three.js'
import { until } from '../../system/until.js'

const PROBE = ['--net', '--mount', 'ip', 'link']
const skip = spawnSync('unshare', PROBE).status !== 0 && 'no network namespace can be made'
/** A silent name hangs for five minutes, which is longer than any wait of this test. */
const RESOLV_CONF =
  'nameserver 127.0.0.1\nnameserver 127.0.0.1\nsearch corp.test\noptions timeout:30 attempts:5\n'
const HOSTS = '127.0.0.1 localhost in-hosts-file\n'
const MOUNT = 'mount --bind "$0/resolv.conf" /etc/resolv.conf; mount --bind "$0/hosts" /etc/hosts'
const PASSWORD = 'Correct-horse-7'

type NameServer = { readonly silenced: Set<string>; readonly ignored: Set<string> }

async function startNameServer(t: Test, host: Host): Promise<NameServer> {
  const server: NameServer = { silenced: new Set(), ignored: new Set() }
  const socket = await host.udpSocket('127.0.0.1', 53)
  t.teardown(() => void socket.close())
  socket.on('message', (bytes, from) => {
    const { id, questions = [] } = decode(bytes)
    const { name = '', type = 'A' } = questions[0] ?? {}
    if (server.silenced.has(name)) return void server.ignored.add(name)
    const data = name === 'denied.corp.test' ? '127.0.0.9' : '127.0.0.1'
    const exists = type === 'A' && name.endsWith('.corp.test')
    const answers = exists ? [{ type, name, data }] : []
    // Recursion is desired and available.
    const reply = encode({ id, type: 'response', flags: 0x180, questions, answers })
    socket.send(reply, from.port, from.address)
  })
  return server
}

async function call(node: Daemon, path: string, body?: object, token?: string): Promise<string> {
  const headers = {
    'content-type': 'application/json',
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
  }
  const post = body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) }
  return (await fetch(node.url + path, { headers, ...post })).text()
}

t.test('silent names delay neither the quorum nor other webhooks', { skip }, async t => {
  const host = await Host.open()
  const directory = temporaryDirectory(t)
  const nameServer = await startNameServer(t, host)
  writeFileSync(join(directory, 'resolv.conf'), RESOLV_CONF)
  writeFileSync(join(directory, 'hosts'), HOSTS)
  const mount = ['unshare', '--mount', 'sh', '-ec', `${MOUNT}; exec "$@"`, directory]
  const sites = ['in-hosts-file', 'short-name', 'third.corp.test'].map(address => ({
    address,
    wrapper: [...host.wrapper, ...mount],
    forward: (port: number) => host.forward(port),
  }))
  const environment = {
    IPAM_ADMIN_PASSWORD: PASSWORD,
    IPAM_WEBHOOKS_DENY: '127.0.0.9',
    IPAM_WEBHOOKS_TIMEOUT: '2s',
  }
  const nodes = await makeCluster({ directory, nodes: 3, sites, environment })
  const [first, second, third] = nodes as [Daemon, Daemon, Daemon]
  t.teardown(async () => {
    await Promise.all(nodes.map(node => node.end('SIGKILL')))
    await host.close()
  })
  for (const node of nodes) node.start()
  await Promise.all(nodes.map(node => node.ready()))

  nameServer.silenced.add('third.corp.test')
  await third.end('SIGKILL')
  const isLookupNamed = async (path: string): Promise<boolean> =>
    /third\.corp\.test:\d+\)?: the lookup of the host name times out/.test(await call(first, path))
  await until('the status names the lookup', () => isLookupNamed('/api/v1/cluster/status'))

  const login = { username: 'admin', password: PASSWORD }
  const token = await until<string>(
    'the admin can sign in',
    async () => JSON.parse(await call(first, '/api/auth/login', login)).access_token ?? null,
  )
  const testWebhook = async (authority: string): Promise<string> => {
    const webhook = { url: `http://${authority}/healthz` }
    const created = await call(first, '/api/v1/webhooks', webhook, token)
    return (
      created + (await call(first, `/api/v1/webhooks/${JSON.parse(created).id}/test`, {}, token))
    )
  }
  const receivers = Array.from({ length: 10 }, (_, index) => `receiver-${index}.corp.test`)
  for (const name of receivers) nameServer.silenced.add(name)
  for (const answer of await Promise.all(receivers.map(testWebhook)))
    t.match(answer, /no whole answer/)
  await until('all lookups hang', () => receivers.every(name => nameServer.ignored.has(name)))
  const { port } = new URL(second.url)
  t.match(await testWebhook(`short-name:${port}`), /answered with status/)
  t.match(await testWebhook(`in-hosts-file:${port}`), /answered with status/)
  t.match(await testWebhook(`denied:${port}`), /not sent to denied \(127\.0\.0\.9\)/)

  await second.end('SIGKILL')
  await until('/readyz names the lookup', () => isLookupNamed('/readyz'))
  second.start()
  await Promise.all([first.ready(), second.ready()])
  t.match(await call(second, '/api/v1/networks', { cidr: '10.0.0.0/24' }, token), /"id":/)

  const child = Number(readFileSync(`/proc/${first.pid}/task/${first.pid}/children`, 'utf8'))
  t.match(readFileSync(`/proc/${child}/cmdline`, 'utf8'), /lookup-worker/)
  await first.end('SIGKILL')
  await until('the child has ended with its node', () => {
    const state = spawnSync('cat', [`/proc/${child}/cmdline`], { encoding: 'utf8' })
    return state.stdout === ''
  })
})
