// Behind a proxy that serves the node under a path prefix and strips it, every link must include the prefix.

import type { OpenApiDocument } from '../../../src/http/operations/openapi.js'
import { t } from '../../support/tap.js'
import { harnessStarter } from '../harness.js'

const start = harnessStarter()
const PREFIX = '/net/ipam'
const publicUrl = `https://tools.example.com${PREFIX}/`

t.test('pages, assets and the OpenAPI server URL include the prefix', async t => {
  const harness = await start(t, { publicUrl })
  const { servers } = (await harness.call('GET', '/openapi.json')).json as OpenApiDocument
  t.same(servers, [{ url: PREFIX }])
  for (const [page, minLinks] of [
    ['/docs', 4],
    ['/redoc', 2],
  ] as const) {
    const { text } = await harness.call('GET', page, undefined, { accept: 'text/html' })
    const links = [...text.matchAll(/(?:href|src)="(\/[^"]*)"/g)].map(([, link]) => String(link))
    t.ok(links.length >= minLinks, `${page} has links`)
    for (const link of links) {
      t.ok(link.startsWith(`${PREFIX}/`), `${page} links to ${link}`)
      const strippedPath = link.slice(PREFIX.length)
      t.equal((await harness.call('GET', strippedPath)).status, 200, `${strippedPath} is there`)
    }
  }
  const browser = { accept: 'text/html' }
  t.equal(
    (await harness.call('GET', '/', undefined, browser)).headers.get('location'),
    `${PREFIX}/ui/`,
  )
  t.match(
    (await harness.call('GET', '/ui/networks', undefined, browser)).text,
    `<base href="${PREFIX}/ui/"`,
  )
  t.match((await harness.call('GET', '/docs/initializer.js')).text, `url: "${PREFIX}/openapi.json"`)
})

t.test('Location and the link to the next page include the prefix', async t => {
  const harness = await start(t, { publicUrl })
  const created = await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24' })
  t.equal(created.headers.get('location'), `${PREFIX}/api/v1/networks/net-1`)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.1.0/24' })
  const { headers } = await harness.call('GET', '/api/v1/networks?limit=1')
  t.match(headers.get('link'), new RegExp(`^<${PREFIX}/api/v1/networks\\?limit=1&cursor=`))
})

t.test('if the public URL has no path, links have no prefix', async t => {
  const harness = await start(t, { publicUrl: 'https://ipam.example.com' })
  const { servers } = (await harness.call('GET', '/openapi.json')).json as OpenApiDocument
  t.same(servers, [{ url: '/' }])
  const created = await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24' })
  t.equal(created.headers.get('location'), '/api/v1/networks/net-1')
})
