// A node whose search index is still being built answers from the index of another member.
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import { leaderAmong, logOf, startCluster, temporaryDirectory } from './cluster-of-three.js'
import { bearer, callAs, signIn } from './signed-in.js'
import { until } from './until.js'

const password = 'Correct-horse-7'
/** A preload that delays all work of the index's thread until its own file is deleted. */
const HOLD_INDEX = `
const { prototype } = require('node:worker_threads').Worker
const post = prototype.postMessage
prototype.postMessage = function (message, ...rest) {
  const isHeld = message?.request?.cancelFlag && require('node:fs').existsSync(__filename)
  if (isHeld) setTimeout(() => this.postMessage(message, ...rest), 50)
  else post.call(this, message, ...rest)
}`
const SEARCH = '/api/v1/search?q=web'
const MEMBER_PATHS = [
  SEARCH,
  '/api/v1/addresses?sort=hostname',
  '/api/v1/allocations?hostname=web-own',
  '/api/v1/addresses/2001:db8::1/history',
  '/api/v1/changes',
  '/api/v1/host-history?q=web-own',
  '/api/ipam/ip-addresses/?dns_name=web-own',
]
const ADMIN_PATHS = [...MEMBER_PATHS, '/api/ips?search=web']

t.test('nodes without an index use that of another member', async t => {
  const hold = join(temporaryDirectory(t), 'hold-index.cjs')
  writeFileSync(hold, HOLD_INDEX)
  const environment = { IPAM_ADMIN_PASSWORD: password, IPAM_AUTH_CORE: 'required' }
  const { daemons } = await startCluster(t, ({ options }, position) => {
    const nodeArgs = position === 2 ? [] : ['--require', hold]
    return new Daemon({ ...options, environment, nodeArgs })
  })
  const [first, second, indexed] = daemons as [Daemon, Daemon, Daemon]
  const admin = await until('admin exists', () =>
    signIn(first.url, { username: 'admin', password }),
  )
  async function send(
    token: string,
    { url }: Daemon,
    path: string,
    body?: object,
  ): Promise<string> {
    const answer = await callAs(token, url, path, body && { method: 'POST', body })
    const text = JSON.stringify(answer.body).replaceAll(url, '')
    if (answer.status >= 300) throw new Error(`${path} answered ${answer.status}: ${text}`)
    return text
  }
  const post = (path: string, body: object) => send(admin, first, path, body)
  await post('/api/v1/networks', { cidr: '2001:db8::/64' })
  await post('/api/v1/networks', { cidr: '10.0.0.0/24' })
  await post('/api/v1/allocations', { network_id: 'net-1', hostname: 'web-own' })
  await post('/api/v1/allocations', { network_id: 'net-2', hostname: 'web-hidden' })
  await post('/api/users', { username: 'local', email: 'l@example.com', password, role: 'member' })
  await post('/api/v1/teams', { name: 'site', users: ['local'] })
  await post('/api/v1/grants', { team: 'site', scope: { cidr: '2001:db8::/64' }, level: 'manage' })
  const member = await signIn(first.url, { username: 'local', password })
  await post('/api/v1/cluster/transfer', { node_id: 1 })
  t.equal(await leaderAmong(daemons, { headers: bearer(admin) }), first, 'the leader has no index')

  const searchWithin = (seconds: number) =>
    callAs(admin, first.url, SEARCH, { headers: { 'request-timeout': String(seconds) } })
  const notReady = { status: 503, body: { reason: 'search-not-ready' } }
  t.match(await searchWithin(0.5), notReady, 'nobody has an index')
  await send(admin, indexed, '/api/v1/changes')

  for (const [token, paths] of [
    [admin, ADMIN_PATHS],
    [member, MEMBER_PATHS],
  ] as const) {
    for (const path of paths) {
      const expected = await send(token, indexed, path)
      t.match(expected, 'web-own', path)
      if (token === member) t.notMatch(expected, 'web-hidden')
      for (const node of [first, second]) t.equal(await send(token, node, path), expected, path)
    }
  }

  indexed.signal('SIGSTOP')
  await post('/api/v1/allocations', { network_id: 'net-1', hostname: 'web-new' })
  const afterWrite = send(admin, first, SEARCH)
  indexed.signal('SIGCONT')
  t.match(await afterWrite, 'web-new', 'a client reads its own write')

  await indexed.end('SIGKILL')
  const waiting = searchWithin(25)
  t.match(await searchWithin(0.5), notReady)
  t.equal((await callAs(admin, first.url, '/readyz')).status, 200)
  rmSync(hold)
  t.match(
    JSON.stringify((await waiting).body),
    'web-new',
    'a waiting search is answered once the index is built',
  )
  for (const daemon of daemons) t.notMatch(logOf(daemon), /"level":"error"|unreadable frame/)
})
