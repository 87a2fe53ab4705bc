// A node that is listening but still starting: requests wait until it is ready, or until they time out.
import { request } from 'node:http'
import type { Test } from 'tap'
import { WebSocket } from 'ws'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'

async function starting(t: Test): Promise<Harness> {
  const harness = await new Harness(await openGateway(t)).listen()
  t.teardown(() => harness.server.close())
  return harness
}

t.test('an early request waits, and is answered on the same connection', async t => {
  const harness = await starting(t)
  const answers = [
    harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24' }),
    harness.call('GET', '/api/v1/networks'),
    harness.call('GET', '/api/v1/networks?level=none'),
    harness.call('GET', '/api/v1/ip-pools'),
    harness.call('GET', '/docs'),
    harness.call('GET', '/there-is-nothing-here'),
  ]
  const socket = new WebSocket(`${harness.url.replace('http', 'ws')}/api/v1/watch`)
  const opened = new Promise(resolve => socket.once('open', resolve))
  const first = await Promise.race([Promise.any(answers), wait(100)])
  t.equal(first, undefined, 'nobody is answered before the node serves')
  await harness.serve()
  t.same(
    (await Promise.all(answers)).map(({ status }) => status),
    [201, 200, 200, 200, 200, 404],
  )
  await opened
  socket.terminate()
})

t.test('a request that times out gets a 503 in the error format of its API', async t => {
  const harness = await starting(t)
  const shortTimeout = { 'request-timeout': '0.3' }
  const startMs = performance.now()
  const [core, office, chinese, ipam] = await Promise.all([
    harness.call('GET', '/api/v1/networks', undefined, shortTimeout),
    harness.call('GET', '/api/subnets', undefined, shortTimeout),
    harness.call('GET', '/api/subnets', undefined, { ...shortTimeout, 'accept-language': 'zh' }),
    harness.call('GET', '/ipam/regions', undefined, shortTimeout),
  ])
  t.ok(performance.now() - startMs >= 290)
  for (const { status, headers } of [core, office, chinese, ipam]) {
    t.equal(status, 503)
    t.equal(headers.get('retry-after'), '1')
    t.equal(headers.get('ipam-node'), '1')
  }
  t.match(core.json, { reason: 'not-in-service', outcome: 'known' })
  t.match(core.json.error, /not in service: waiting for node 2 of the new cluster/)
  t.equal(office.json.error.code, 'NOT_IN_SERVICE')
  t.match(chinese.json.error.message, /启动/)
  t.match(ipam.json, { success: false, error: 'not_in_service' })
  await harness.serve()
  t.equal((await harness.call('GET', '/api/v1/networks')).status, 200)
})

t.test('time spent waiting counts against the request timeout', async t => {
  const harness = await starting(t)
  let givenMs = 0
  harness.gateway.read = async ({ timeoutMs }) => {
    givenMs = timeoutMs
    return 0
  }
  const answer = harness.call('GET', '/api/v1/networks', undefined, { 'request-timeout': '5' })
  // On a busy machine the request takes a while to arrive, and only then does it wait.
  await harness.call('GET', '/livez')
  await wait(200)
  await harness.serve()
  t.equal((await answer).status, 200)
  t.ok(givenMs > 1000 && givenMs <= 4850, `${givenMs} ms`)
})

t.test('health probes are answered at once, and say why the node is not ready', async t => {
  const harness = await starting(t)
  t.equal((await harness.call('GET', '/livez?x=1')).status, 200)
  t.equal((await harness.call('HEAD', '/livez')).status, 200)
  t.match((await harness.call('GET', '/version')).json, { service: 'ipam', version: '1.0.0' })
  const paths = ['/readyz', '/health', '/api/health', '/api/v1/health', '/']
  const before = new Map<string, string>()
  for (const path of paths) {
    const { status, text, json } = await harness.call('GET', path)
    t.equal(status, 503, path)
    t.match(text, /waiting for node 2 of the new cluster/, path)
    if (json !== null) before.set(path, shape(json))
  }
  // A failing readiness check keeps the probes at 503 after the start, so that the responses are comparable.
  harness.readinessChecks.push({ name: 'node', check: () => 'waiting for nobody' })
  await harness.serve()
  for (const [path, fields] of before)
    t.equal(
      shape((await harness.call('GET', path)).json),
      fields,
      `${path} has the same fields later`,
    )
})

t.test(
  'a client may disconnect while waiting, and a shutdown releases waiting requests',
  async t => {
    const harness = await starting(t)
    const abandoned = request(`${harness.url}/api/v1/networks`, { method: 'POST' })
    abandoned.on('error', () => undefined)
    abandoned.end()
    await wait(50)
    abandoned.destroy()
    const waiting = harness.call('GET', '/api/v1/networks')
    await wait(50)
    const [answer] = await Promise.all([waiting, harness.server.close()])
    t.equal(answer.status, 503)
    t.match(answer.json.error, /stopping/)
  },
)

/** The field names of a JSON value, at every depth. */
const shape = (value: unknown): string =>
  typeof value === 'object' && value !== null
    ? `{${Object.entries(value)
        .map(([name, inner]) => name + shape(inner))
        .sort()}}`
    : ''

const wait = (ms: number): Promise<undefined> =>
  new Promise(resolve => setTimeout(() => resolve(undefined), ms))
