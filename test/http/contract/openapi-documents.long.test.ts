// Tests what generators and readers get from the OpenAPI documents: their parts, groups, patterns and headers.

import { singleDocuments } from '../../../src/http/operations/documents.js'
import type { OpenApiDocument } from '../../../src/http/operations/openapi.js'
import { portablePattern } from '../../../src/http/operations/portable-pattern.js'
import { patternsIn } from '../../support/schema-patterns.js'
import { t } from '../../support/tap.js'
import { startHarness } from '../harness.js'
import { undeclaredHeaders } from './openapi-headers.js'
import { routes } from './recorded-answers-world.js'

t.test('each path and group of an API is in exactly one document, which stands alone', async t => {
  const harness = await startHarness(t)
  const whole: OpenApiDocument = (await harness.call('GET', '/openapi.json')).json
  const paths: string[] = []
  const groups: string[] = []
  for (const { url } of singleDocuments) {
    const { text, json } = await harness.call('GET', url)
    paths.push(...Object.keys(json.paths))
    groups.push(...(json as OpenApiDocument).tags.map(({ name }) => name))
    const references = [...text.matchAll(/"#\/components\/(\w+)\/([^"]+)"/g)]
    const dangling = references.filter(([, kind = '', name = '']) => !json.components[kind][name])
    t.same(dangling.map(String), [], url)
  }
  t.same(
    paths.sort(),
    Object.keys(whole.paths)
      .filter(path => /^\/(api|ipam)\//.test(path))
      .sort(),
  )
  const shared = groups.filter((name, at) => groups.indexOf(name) < at)
  t.same(shared, ['Sign-in'], 'but for signing in, which is the same for all')
  for (const [path, group] of [
    ['reservations', 'Reservations'],
    ['search', 'Search'],
    ['webhooks', 'Webhooks'],
    ['changes', 'History'],
    ['tokens', 'Tokens'],
  ] as const)
    t.same(whole.paths[`/api/v1/${path}`]?.get?.tags, [group], path)
})

t.test("a published pattern accepts all that the server's does", async t => {
  const characters = Array.from({ length: 0x10100 }, (_, code) => String.fromCodePoint(code))
  const texts = ['', '..', '...', ...characters.flatMap(one => [one, `a${one}1`])]
  for (const pattern of patternsIn(routes)) {
    const published = portablePattern(pattern)
    if (published === undefined || published === pattern) continue
    const own = new RegExp(pattern, 'u')
    const accepted = texts.filter(text => own.test(text))
    // Some engines match code points, others UTF-16 units.
    for (const wider of [new RegExp(published, 'u'), new RegExp(published)]) {
      t.equal(
        accepted.find(text => !wider.test(text)),
        undefined,
        pattern,
      )
      t.notOk(wider.test('a\0'), 'it still refuses a control character')
    }
  }
  for (const pattern of ['^\\p{L}+$', '^a(?!b)', '^(?=(a))b', '^(a)\\1$', '^\\s$'])
    t.equal(portablePattern(pattern), undefined, `${pattern} is left out`)
})

t.test("a published pattern stays within Go's limit of 1,000 nested repetitions", async t => {
  t.equal(portablePattern('^(,a{1,10}){0,100}$'), '^(,a{1,10}){0,100}$')
  t.equal(portablePattern('^(,a{1,10}){0,101}$'), '^(,a{1,10}){0,}$')
})

t.test('the harness notices a header that is sent or read, but not declared', async t => {
  const harness = await startHarness(t, {}, '10.0.0.0/24')
  await harness.call('PATCH', '/api/v1/networks/net-1', { description: 'Servers' })
  const { paths } = (await harness.call('GET', '/openapi/v1.json')).json
  const bare = { ...paths['/api/v1/networks/{id}'].patch, parameters: [] }
  t.same(undeclaredHeaders(bare, { description: '' }, ['etag', 'date']).sort(), [
    'reads idempotency-key',
    'reads if-match',
    'reads ipam-action-id',
    'sends etag',
  ])
})
