// GET / and GET /health: a one-line JSON status for programs, and HTML or a redirect for browsers.

import { prefersHtml } from '../../src/http/request/accepts.js'
import { t } from '../support/tap.js'
import { harnessStarter } from './harness.js'

const start = harnessStarter()
const CHROME =
  'text/html,application/xhtml+xml,application/xml;q=0.9,image/avif,image/webp,*/*;q=0.8'

t.test(
  'the front page returns JSON to programs, and redirects browsers to the console',
  async t => {
    const harness = await start(t)
    const response = await harness.call('GET', '/')
    t.equal(response.status, 200)
    t.equal(
      response.text,
      '{"service":"Network Resource Pool Manager","status":"healthy","version":"1.0.0"}',
    )
    t.equal(response.headers.get('vary'), 'Accept')
    for (const accept of ['*/*', 'application/json', 'application/json, text/html', 'image/png'])
      t.match(
        (await harness.call('GET', '/', undefined, { accept })).headers.get('content-type'),
        'json',
      )
    for (const accept of [
      CHROME,
      'text/html',
      'text/*',
      'text/html;q=0.9, application/json;q=0.8',
    ]) {
      const answer = await harness.call('GET', '/', undefined, { accept })
      t.match(answer, { status: 302, text: '' }, accept)
      t.equal(answer.headers.get('location'), '/ui/', accept)
    }
  },
)

t.test('while the node is not ready, browsers get a page of links without scripts', async t => {
  const harness = await start(t)
  harness.readinessChecks.push({ name: 'leader', check: () => 'no leader' })
  const { text, headers } = await harness.call('GET', '/', undefined, { accept: CHROME })
  const linked = [...text.matchAll(/href="([^"]+)"/g)].map(([, path]) => path ?? '')
  for (const path of ['/ui/', '/docs', '/redoc', '/openapi.json', '/metrics', '/readyz'])
    t.ok(linked.includes(path), path)
  for (const path of linked)
    t.equal((await harness.call('GET', path)).status, path === '/readyz' ? 503 : 200, path)
  t.notMatch(text, /<script|https?:|\son\w+=/)
  t.match(headers.get('content-security-policy'), "default-src 'none'")
  t.match(headers.get('content-security-policy'), "style-src 'self' 'unsafe-inline'")
})

t.test('health reports the state of the database, and fails whenever readyz does', async t => {
  const harness = await start(t)
  const failures: { [name: string]: string | null } = { leader: null, database: null }
  for (const name of Object.keys(failures))
    harness.readinessChecks.push({ name, check: () => failures[name] ?? null })
  t.equal(
    (await harness.call('GET', '/health')).text,
    '{"status":"healthy","database":"connected"}',
  )
  failures.leader = 'no leader for 12 s <b>'
  for (const [path, body] of [
    ['/health', { status: 'unhealthy', database: 'connected' }],
    ['/', { status: 'unhealthy', version: '1.0.0' }],
    ['/api/v1/health', { status: 'unhealthy' }],
  ] as const) {
    const answer = await harness.call('GET', path)
    t.match(answer, { status: 503, json: { ...body, reason: 'leader: no leader for 12 s <b>' } })
    t.equal(answer.headers.get('retry-after'), '1')
  }
  const page = await harness.call('GET', '/', undefined, { accept: CHROME })
  t.equal(page.status, 503)
  t.match(page.text, 'unhealthy (leader: no leader for 12 s &lt;b&gt;)')
  failures.leader = null
  failures.database = 'the state does not answer: disk I/O error'
  t.match(await harness.call('GET', '/health'), {
    status: 503,
    json: { status: 'unhealthy', database: 'disconnected', reason: /disk I\/O error/ },
  })
})

t.test('HTML is chosen only if Accept ranks it above JSON', async t => {
  for (const [accept, isHtml] of [
    [undefined, false],
    ['', false],
    ['*/*', false],
    ['text/html', true],
    ['TEXT/HTML;Q=0.5', true],
    ['text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8', true],
    ['application/json, text/html', false],
    ['application/json, text/plain, */*', false],
    ['text/*;q=0.3, text/html;q=0.7, */*;q=0.5', true],
    ['text/html;q=0, */*', false],
    ['text/html;q=x', false],
    ['application/json;q=0.001, */*;q=0', false],
  ] as const)
    t.equal(prefersHtml(accept), isHtml, `${accept}`)
})
