// CORS: which origins may use this server from a browser, and which headers they get.

import { WebSocket } from 'ws'
import { t } from '../../support/tap.js'
import { harnessStarter } from '../harness.js'
import { startOffice, statusAndCode } from '../subnet/office.js'

const start = harnessStarter()
const PAGE_ORIGIN = 'https://ipam.example.com'
const OTHER_ORIGIN = 'https://elsewhere.example'
const NETWORKS = '/api/v1/networks'
const NEW_NETWORK = { cidr: '10.0.0.0/24' }

const allowOrigin = ({ headers }: { headers: Headers }) =>
  headers.get('access-control-allow-origin')
const preflightHeaders = (origin: string, method = 'POST') => ({
  origin,
  'access-control-request-method': method,
  'access-control-request-headers': 'authorization,content-type',
})

t.test('by default, pages of other origins can neither read nor write', async t => {
  const harness = await start(t)
  const preflight = await harness.call(
    'OPTIONS',
    NETWORKS,
    undefined,
    preflightHeaders(PAGE_ORIGIN),
  )
  t.equal(preflight.status, 204)
  for (const [name] of preflight.headers) t.notMatch(name, /^access-control/)
  const read = await harness.call('GET', NETWORKS, undefined, { origin: PAGE_ORIGIN })
  t.match([read.status, allowOrigin(read), read.headers.get('vary')], [200, null, null])
  t.equal((await harness.call('POST', NETWORKS, NEW_NETWORK, { origin: PAGE_ORIGIN })).status, 403)
})

t.test('the preflight of an allowed origin lists the methods and headers it may send', async t => {
  const harness = await start(t, { corsOrigins: ['https://other.example', PAGE_ORIGIN] })
  const { status, headers } = await harness.call(
    'OPTIONS',
    NETWORKS,
    undefined,
    preflightHeaders(PAGE_ORIGIN),
  )
  t.equal(status, 204)
  t.equal(headers.get('access-control-allow-origin'), PAGE_ORIGIN)
  t.equal(headers.get('access-control-allow-methods'), headers.get('allow'))
  t.match(headers.get('access-control-allow-methods'), /POST/)
  const allowedHeaders = headers.get('access-control-allow-headers')?.split(', ') ?? []
  for (const name of [
    'Authorization',
    'Content-Type',
    'Idempotency-Key',
    'If-Match',
    'Last-Event-ID',
    'Request-Timeout',
    'X-Request-Id',
  ])
    t.ok(allowedHeaders.includes(name), name)
  t.match(headers.get('access-control-max-age'), /^\d+$/)
  t.equal(headers.get('access-control-allow-credentials'), null)
  t.equal(headers.get('vary'), 'Origin')
  const plain = await harness.call('OPTIONS', NETWORKS, undefined, { origin: PAGE_ORIGIN })
  t.equal(
    plain.headers.get('access-control-allow-methods'),
    null,
    'a plain OPTIONS request is not a preflight',
  )
})

t.test('any other origin gets no CORS headers, and cannot write', async t => {
  const harness = await start(t, { corsOrigins: [PAGE_ORIGIN] })
  for (const origin of [
    OTHER_ORIGIN,
    `${PAGE_ORIGIN}.evil.example`,
    'http://ipam.example.com',
    'null',
  ]) {
    const preflight = await harness.call('OPTIONS', NETWORKS, undefined, preflightHeaders(origin))
    t.match([preflight.status, allowOrigin(preflight)], [204, null], origin)
    t.equal(preflight.headers.get('access-control-allow-methods'), null, origin)
    const read = await harness.call('GET', NETWORKS, undefined, { origin })
    t.match(
      [allowOrigin(read), read.headers.get('vary')],
      [null, 'Origin'],
      'Vary tells caches to keep the responses for each origin apart',
    )
    t.match(await harness.call('POST', NETWORKS, NEW_NETWORK, { origin }), { status: 403 }, origin)
  }
})

t.test('an allowed page can read every response, errors included, and can write', async t => {
  const harness = await start(t, { corsOrigins: [PAGE_ORIGIN] })
  const page = { origin: PAGE_ORIGIN, 'sec-fetch-site': 'cross-site' }
  const created = await harness.call('POST', NETWORKS, NEW_NETWORK, page)
  t.match([created.status, allowOrigin(created)], [201, PAGE_ORIGIN])
  const exposed = created.headers.get('access-control-expose-headers')?.split(', ') ?? []
  for (const name of [
    'Content-Disposition',
    'ETag',
    'IPAM-Revision',
    'Link',
    'Retry-After',
    'X-Request-Id',
  ])
    t.ok(exposed.includes(name), name)
  for (const suffix of ['Limit', 'Remaining', 'Reset'])
    t.ok(exposed.includes(`X-RateLimit-${suffix}`))
  for (const [method, path] of [
    ['GET', NETWORKS],
    ['GET', `${NETWORKS}/999`],
    ['GET', '/nothing/here'],
    ['DELETE', NETWORKS],
    ['GET', '/api/auth/profile'],
    ['GET', '/api/v1/watch?level=bad'],
  ] as const)
    t.equal(
      allowOrigin(await harness.call(method, path, undefined, page)),
      PAGE_ORIGIN,
      `${method} ${path}`,
    )
  const withoutOrigin = await harness.call('GET', NETWORKS)
  t.match(
    [allowOrigin(withoutOrigin), withoutOrigin.headers.get('vary')],
    [null, 'Origin'],
    'a request without Origin',
  )
})

t.test('an allowed page signs in and uses its token', async t => {
  const office = await startOffice(t, { corsOrigins: [PAGE_ORIGIN] })
  const login = await office.login('admin', undefined, { origin: PAGE_ORIGIN })
  t.match([login.status, allowOrigin(login)], [200, PAGE_ORIGIN])
  t.equal(login.headers.get('vary'), 'Origin, Accept-Language')
  const elsewhere = await office.login('admin', undefined, { origin: OTHER_ORIGIN })
  t.equal(statusAndCode(elsewhere), '403 FOREIGN_PAGE')
  const token = login.json.access_token
  const profile = await office.callWithToken(token, 'GET', '/api/auth/profile', undefined, {
    origin: PAGE_ORIGIN,
  })
  t.match([profile.status, allowOrigin(profile)], [200, PAGE_ORIGIN])
})

t.test('an allowed page can use /watch, by server-sent events and by WebSocket', async t => {
  const harness = await start(t, { corsOrigins: [PAGE_ORIGIN] })
  const events = await fetch(`${harness.url}/api/v1/watch`, {
    headers: { accept: 'text/event-stream', origin: PAGE_ORIGIN },
  })
  t.match([events.status, allowOrigin(events)], [200, PAGE_ORIGIN])
  await events.body?.cancel()
  const outcome = (origin: string) =>
    new Promise<string>(resolve => {
      const socket = new WebSocket(`${harness.url.replace('http', 'ws')}/api/v1/watch`, { origin })
      socket.on('open', () => {
        socket.close()
        resolve('open')
      })
      socket.on('unexpected-response', (_request, { statusCode }) => resolve(String(statusCode)))
      socket.on('error', () => undefined)
    })
  t.equal(await outcome(PAGE_ORIGIN), 'open')
  t.equal(await outcome(OTHER_ORIGIN), '403')
})

t.test('* allows every origin', async t => {
  const harness = await start(t, { corsOrigins: ['*'] })
  const preflight = await harness.call(
    'OPTIONS',
    NETWORKS,
    undefined,
    preflightHeaders(OTHER_ORIGIN),
  )
  t.equal(allowOrigin(preflight), '*')
  const created = await harness.call('POST', NETWORKS, NEW_NETWORK, { origin: 'null' })
  t.match([created.status, allowOrigin(created)], [201, '*'])
  t.equal(created.headers.get('access-control-allow-credentials'), null)
})
