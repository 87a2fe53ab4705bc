// Authentication and permissions on `/api/v1` ("core") and `/api` ("office"), also on a node that lags behind the log.
// Commands in `gateway.unapplied` are committed, but not yet applied on this node.
import { networkInterfaces } from 'node:os'
import { WebSocket } from 'ws'
import { issueAccessToken, makeSigningKey, systemRandom } from '../../../src/auth/index.js'
import { GatewayError } from '../../../src/gateway/index.js'
import type { Call } from '../../../src/http/call.js'
import { answerOf, type Route } from '../../../src/http/route.js'
import { mainSurface } from '../../../src/http/surfaces/main/surface.js'
import { poolsSurface } from '../../../src/http/surfaces/pools/surface.js'
import { subnetSurface } from '../../../src/http/surfaces/subnet/surface.js'
import type { Command } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { leaderlessFollower } from '../harness.js'
import { type OfficeHarness, rotateKey, startOffice, statusAndCode } from '../subnet/office.js'

const NETWORKS = '/api/v1/networks'
const POOLS = '/api/v1/ip-pools'
const CIDR = { cidr: '10.0.0.0/24' }

const deactivate = (office: OfficeHarness, name: string): Command => {
  const { id } = office.user(name)
  return { type: 'user.update', id, ifRevision: null, set: { isActive: false } }
}

t.test(
  'in open mode no token is needed; a valid one names the actor, an invalid one is refused',
  async t => {
    const office = await startOffice(t)
    const { harness } = office
    const actorOf = () => harness.gateway.submitsAsked.at(-1)?.context.origin.actor
    t.equal((await harness.call('POST', NETWORKS, CIDR)).status, 201)
    t.equal(actorOf(), 'system')
    t.equal(harness.gateway.submitsAsked.at(-1)?.context.principal, null)
    const reader = await office.token('reader')
    const manager = await office.token('manager')
    t.equal(
      (await office.callWithToken(manager, 'POST', NETWORKS, { cidr: '10.1.0.0/24' })).status,
      201,
    )
    t.equal(actorOf(), 'manager')
    for (const path of [NETWORKS, POOLS, '/metrics', '/api/v1/cluster/status']) {
      t.equal((await office.callWithToken(reader, 'GET', path)).status, 200, path)
      const bad = await office.callWithToken(`${reader.slice(0, -4)}AAAA`, 'GET', path)
      t.equal(bad.status, 401, path)
      t.equal(bad.headers.get('www-authenticate'), 'Bearer realm="ipam", error="invalid_token"')
    }
    const basic = { authorization: 'Basic YTpi' }
    t.equal(
      (await harness.call('GET', NETWORKS, undefined, basic)).status,
      200,
      'another scheme is ignored, as it may be meant for a proxy',
    )
    for (const malformed of ['Bearer', 'bearer ', 'Bearer a b'])
      t.equal(
        (await harness.call('GET', NETWORKS, undefined, { authorization: malformed })).status,
        401,
        malformed,
      )
  },
)

t.test('when /api/v1 requires a token, the role decides what is allowed', async t => {
  const office = await startOffice(t, { auth: 'required' })
  const { harness } = office
  const tokens = { admin: '', manager: '', reader: '' }
  for (const name of ['admin', 'manager', 'reader'] as const)
    tokens[name] = await office.token(name)
  const pool = { name: 'dc', cidr: '10.9.0.0/24' }
  const steps = { steps: [{ create_network: { cidr: '10.8.0.0/24' } }] }
  for (const [method, path, body, allowed] of [
    ['GET', NETWORKS, undefined, 'admin manager reader'],
    ['GET', POOLS, undefined, 'admin manager reader'],
    ['GET', '/metrics', undefined, 'admin manager reader'],
    ['GET', '/api/v1/cluster/status', undefined, 'admin manager reader'],
    ['POST', NETWORKS, CIDR, 'admin manager'],
    ['POST', POOLS, pool, 'admin manager'],
    ['POST', '/api/v1/transactions', steps, 'admin manager'],
    ['GET', '/api/v1/cluster/state-hash', undefined, 'admin'],
    ['POST', '/api/v1/effects', { enabled: true }, 'admin'],
    ['POST', '/api/v1/cluster/keep', { node_id: 9 }, 'admin'],
    ['GET', '/api/v1/cluster/servers', undefined, 'admin manager reader'],
    ['GET', '/api/v1/cluster/clock', undefined, 'admin manager reader'],
    ['POST', '/api/v1/cluster/clock', { standstill: 'count' }, 'admin'],
  ] as const) {
    t.equal((await harness.call(method, path, body)).status, 401, `${method} ${path}`)
    for (const [name, token] of Object.entries(tokens)) {
      const { status } = await office.callWithToken(token, method, path, body)
      const isAllowed = allowed.includes(name)
      t.equal(status === 403, !isAllowed, `${method} ${path} as ${name}: ${status}`)
      t.not(status, 401)
    }
  }
  const last = harness.gateway.submitsAsked.at(-1)
  t.match(last?.context.principal, { userId: 1, permission: 'admin', kind: 'access' })
})

const requests = [
  ['GET', NETWORKS, undefined],
  ['GET', `${NETWORKS}?level=weak`, undefined],
  ['GET', POOLS, undefined],
  ['GET', '/api/auth/profile', undefined],
  ['GET', '/api/v1/audit', undefined],
  ['GET', '/api/v1/watch', undefined],
  ['POST', NETWORKS, CIDR],
  ['PUT', '/api/auth/profile', { theme: 'dark' }],
  ['POST', '/api/auth/refresh', undefined],
  ['POST', '/api/v1/cluster/transfer', {}],
] as const

t.test('a node that has not applied a deactivation yet still refuses the user', async t => {
  for (const auth of ['open', 'required'] as const) {
    const office = await startOffice(t, { auth })
    const { gateway } = office.harness
    const { token: permanent } = await office.createPermanentToken(await office.token('manager'))
    for (const kind of ['access', 'permanent'])
      for (const [method, path, body] of requests) {
        if (kind === 'permanent' && path.endsWith('/refresh')) continue
        const token = kind === 'access' ? await office.token('manager') : permanent
        gateway.unapplied.push(deactivate(office, 'manager'))
        t.equal(office.user('manager').isActive, true, 'the node has not applied it yet')
        const { status } = await office.callWithToken(token, method, path, body)
        t.equal(status, 401, `${auth}, ${kind}: ${method} ${path}`)
        gateway.apply({ type: 'user.update', id: 2, ifRevision: null, set: { isActive: true } })
      }
    t.equal(gateway.store.reads.rows.networks.all().length, 0, 'nothing was changed')
  }
})

t.test('a node that lags behind on a key or role catches up before it refuses', async t => {
  const office = await startOffice(t, { auth: 'required' })
  const { gateway } = office.harness
  const key = { ...makeSigningKey(systemRandom), createdMs: 0, retiresMs: null }
  const { clusterUuid = '' } = gateway.store.reads.cluster() ?? {}
  const request = { user: office.user('reader'), key, clusterUuid, nowMs: gateway.timeMs }
  const { text } = await issueAccessToken(request, systemRandom)
  const { id, secret } = key
  gateway.unapplied.push({ type: 'signing-key.rotate', id, secret, keepMs: 9e6, onlyFirst: false })
  t.equal(
    (await office.callWithToken(text, 'GET', `${NETWORKS}?level=none`)).status,
    200,
    'a new key',
  )
  gateway.unapplied.push({ type: 'user.update', id: 3, ifRevision: null, set: { role: 'manager' } })
  t.equal((await office.callWithToken(text, 'POST', NETWORKS, CIDR)).status, 201, 'a new role')
  const before = gateway.readsAsked.length
  t.equal((await office.callWithToken(text, 'GET', `${NETWORKS}?level=none`)).status, 200)
  t.equal(gateway.readsAsked.length, before + 1, 'no extra read for a known token')
  for (const bad of ['nonsense', `${text}x`, `${text.slice(0, -4)}AAAA`, 'ipam_short']) {
    const readCount = gateway.readsAsked.length
    t.equal((await office.callWithToken(bad, 'GET', NETWORKS)).status, 401)
    t.equal(gateway.readsAsked.length, readCount, 'a malformed or forged token needs no read')
  }
})

t.test('at read level none, a node without contact to a leader still accepts tokens', async t => {
  const office = await startOffice(t)
  const token = await office.token('reader')
  const { gateway } = office.harness
  gateway.msSinceLeaderContact = 4_999
  t.equal((await office.callWithToken(token, 'GET', `${NETWORKS}?level=none`)).status, 200)
  t.equal(
    (await office.callWithToken(token, 'GET', `${NETWORKS}?level=none&freshness=1s`)).status,
    503,
  )
  gateway.msSinceLeaderContact = 60_000
  for (const path of [NETWORKS, '/api/auth/profile', '/api/subnets'])
    t.equal((await office.callWithToken(token, 'GET', `${path}?level=none`)).status, 200, path)
  const stale = await office.callWithToken(token, 'GET', `${NETWORKS}?level=none&freshness=5s`)
  t.match(stale, { status: 503, json: { reason: 'too-stale' } }, 'refused only with `freshness`')
})

t.test('a node that has just started catches up before it accepts a token', async t => {
  const office = await startOffice(t)
  const token = await office.token('reader')
  const { gateway } = office.harness
  const localRead = `${NETWORKS}?level=none`
  office.harness.raftStatus = { ...leaderlessFollower, leaderHeardMs: null }
  gateway.unapplied.push({ type: 'user.update', id: 3, ifRevision: null, set: { isActive: false } })
  t.equal(
    (await office.callWithToken(token, 'GET', localRead)).status,
    401,
    'deactivated while it was down',
  )
})

t.test('a node without a leader still serves its metrics and status', async t => {
  const office = await startOffice(t, { auth: 'required' })
  const token = await office.token('reader')
  office.harness.gateway.failure = new GatewayError('no-leader', 'known', 'no leader')
  for (const leaderId of [0, 2]) {
    office.harness.raftStatus = { ...leaderlessFollower, leaderId }
    for (const path of ['/metrics', '/api/v1/cluster/status'])
      t.equal((await office.callWithToken(token, 'GET', path)).status, 200, path)
    t.equal((await office.callWithToken(token, 'GET', NETWORKS)).status, 503)
  }
})

t.test(
  'a cross-site request may write only with a token, as browsers never send one automatically',
  async t => {
    const office = await startOffice(t)
    const crossSiteHeaders = { 'sec-fetch-site': 'cross-site', origin: 'https://elsewhere.example' }
    const token = await office.token('manager')
    t.equal((await office.harness.call('POST', NETWORKS, CIDR, crossSiteHeaders)).status, 403)
    t.equal(statusAndCode(await office.login('reader', 'x', crossSiteHeaders)), '403 FOREIGN_PAGE')
    t.equal(
      (await office.callWithToken(token, 'POST', NETWORKS, CIDR, crossSiteHeaders)).status,
      201,
    )
  },
)

t.test('from another machine, only admins may change members or take backups', async t => {
  const addresses = Object.values(networkInterfaces()).flatMap(list => list ?? [])
  const external = addresses.find(({ internal, family }) => !internal && family === 'IPv4')
  if (external === undefined) {
    t.pass('this machine has no other address', { skip: true })
    return
  }
  const office = await startOffice(t, { listen: [{ host: '0.0.0.0', port: 0 }] })
  const cancelRemoval = ['POST', '/api/v1/cluster/keep', { node_id: 9 }] as const
  t.equal((await office.harness.call(...cancelRemoval)).status, 404, 'from this machine')
  const [admin, manager] = [await office.token('admin'), await office.token('manager')]
  office.harness.url = `http://${external.address}:${office.harness.port}`
  for (const [method, path, body] of [
    cancelRemoval,
    ['DELETE', '/api/v1/cluster/nodes/9', undefined],
    ['GET', '/api/v1/backup', undefined],
  ] as const) {
    t.equal((await office.harness.call(method, path, body)).status, 401, `${path} without a token`)
    t.equal(
      (await office.callWithToken(manager, method, path, body)).status,
      403,
      `${path} as manager`,
    )
    const { status } = await office.callWithToken(admin, method, path, body)
    t.notOk([401, 403].includes(status), `${path} as admin: ${status}`)
  }
  t.equal((await office.callWithToken(admin, ...cancelRemoval)).status, 404)
  t.equal((await office.harness.call('GET', NETWORKS)).status, 200, 'everything else is open')
})

t.test('a watch ends when its user is deactivated or logs out', async t => {
  const office = await startOffice(t, { watchHeartbeatMs: 20 })
  const { harness } = office
  let text = ''
  const readWatch = async (token: string) => {
    const response = await fetch(`${harness.url}/api/v1/watch`, {
      headers: { authorization: `Bearer ${token}` },
    })
    for await (const chunk of response.body ?? []) text += Buffer.from(chunk).toString()
  }
  const watched = readWatch(await office.token('reader'))
  await until(() => harness.gateway.readsAsked.length > 1)
  harness.gateway.apply({ type: 'vrf.create', name: 'seen', description: null })
  await until(() => text.includes('"seen"'))
  harness.gateway.apply(deactivate(office, 'reader'))
  harness.gateway.apply({ type: 'vrf.create', name: 'unseen', description: null })
  await watched
  t.match(text, /"seen"/)
  t.notMatch(text, /unseen/)
  t.match(text, /event: end\ndata: .*"reason":"signed-out"/)
  const token = await office.token('manager')
  const socket = new WebSocket(`${harness.url.replace('http', 'ws')}/api/v1/watch`, {
    headers: { authorization: `Bearer ${token}` },
  })
  const closed = new Promise<number>(resolve => socket.once('close', resolve))
  await new Promise(resolve => socket.once('open', resolve))
  await office.callWithToken(token, 'POST', '/api/auth/logout')
  t.equal(await closed, 4401, 'a logout is noticed at the next heartbeat')
})

// `reads`: the route accepts a read consistency level. `direct`: it concerns only this node.
t.test('every GET route that needs a token declares `reads` or `direct`', async t => {
  // These always read with a quorum, so they offer no weaker level. test/dns-push/wanted.long.test.ts checks that.
  const alwaysLinearizable = ['listRecordSets', 'listRecordSetChanges']
  for (const surface of [mainSurface, poolsSurface, subnetSurface])
    for (const route of surface.routes) {
      if (route.permission === 'open' || route.method !== 'GET') continue
      if (alwaysLinearizable.includes(route.id)) continue
      t.ok(route.reads || route.direct, `${route.method} ${route.paths[0]}`)
    }
})

t.test('with `reads: true`, the handler is called only after the read', async t => {
  const order: string[] = []
  const awaitRead = async () => void order.push('read')
  const call = { awaitRead, access: { activity: null } } as unknown as Call
  const handle = () => void order.push('handler')
  for (const reads of [true, 'in-handler'])
    await answerOf({ reads, handle } as unknown as Route, call, { query: {}, body: undefined })
  t.strictSame(order, ['read', 'handler', 'handler'])
})

t.test('a token is refused once its key was dropped', async t => {
  const office = await startOffice(t)
  const token = await office.token('admin')
  rotateKey(office.harness)
  t.equal(
    statusAndCode(await office.callWithToken(token, 'GET', '/api/users')),
    '401 TOKEN_INVALID',
  )
})

async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise(resolve => setTimeout(resolve, 5))
}
