// The operational endpoints: health probes, metrics and API documentation.
import { Ajv2020 } from 'ajv/dist/2020.js'
import { percentTenths } from '../../src/http/answer/percent.js'
import { goDuration, timestamp } from '../../src/http/answer/timestamps.js'
import { isLoopback } from '../../src/http/index.js'
import type { Json, OpenApiDocument } from '../../src/http/operations/openapi.js'
import { t } from '../support/tap.js'
import { numberFormats } from './contract/openapi-validator.js'
import { harnessStarter } from './harness.js'

const start = harnessStarter()

t.test(
  'the OpenAPI document states which endpoints need a token, and which permission',
  async t => {
    for (const auth of ['open', 'required'] as const) {
      const harness = await start(t, { auth })
      const { components, paths } = (await harness.call('GET', '/openapi.json'))
        .json as OpenApiDocument
      t.match(components.securitySchemes, {
        bearer: { type: 'http', scheme: 'bearer', bearerFormat: 'JWT' },
      })
      const optional = auth === 'open' ? [{}] : []
      for (const [path, method, security] of [
        ['/api/v1/networks', 'get', [{ bearer: ['ipam:read'] }, ...optional]],
        ['/api/v1/networks', 'post', [{ bearer: ['ipam:update'] }, ...optional]],
        ['/api/users', 'get', [{ bearer: ['ipam:admin'] }]],
        ['/api/auth/login', 'post', []],
        ['/api/health', 'get', []],
        ['/livez', 'get', []],
      ] as const)
        t.strictSame(paths[path]?.[method]?.security, security, `${auth}: ${method} ${path}`)
    }
  },
)

t.test('readyz names every check and the first that fails; health agrees with it', async t => {
  const harness = await start(t)
  const failures: { [name: string]: string | null } = {
    started: null,
    leader: null,
    database: null,
  }
  for (const name of Object.keys(failures))
    harness.readinessChecks.push({ name, check: () => failures[name] ?? null })
  const ready = await harness.call('GET', '/readyz?verbose')
  t.equal(ready.status, 200)
  t.equal(ready.text, '[+]serving ok\n[+]started ok\n[+]leader ok\n[+]database ok\nready\n')
  const healthy = await harness.call('GET', '/api/v1/health')
  t.match(healthy, {
    status: 200,
    json: { status: 'healthy', service: 'ipam', cluster_mode: true },
  })
  t.match(healthy.json, { version: '1.0.0', uptime: /^\d+s$/ })
  t.same(Object.keys(healthy.json), ['status', 'service', 'cluster_mode', 'version', 'uptime'])
  failures.leader = 'none for 12 s'
  failures.database = 'it does not answer'
  const notReady = await harness.call('GET', '/readyz')
  t.equal(notReady.status, 503)
  t.match(
    notReady.text,
    '[-]leader failed: none for 12 s\n[-]database failed: it does not answer\n',
  )
  t.match(notReady.text, /not ready: leader: none for 12 s\n$/)
  t.match(await harness.call('GET', '/api/v1/health'), {
    status: 503,
    json: { status: 'unhealthy', reason: 'leader: none for 12 s' },
  })
  t.equal((await harness.call('GET', '/livez')).text, 'ok\n', 'the node is still alive')
})

t.test('metrics count by route and status, never by path', async t => {
  const harness = await start(t)
  await harness.call('GET', '/api/v1/networks/net-1')
  await harness.call('HEAD', '/api/v1/networks/net-2')
  await harness.call('GET', '/some/where')
  const { text, headers } = await harness.call('GET', '/metrics')
  t.match(headers.get('content-type'), 'text/plain')
  t.match(text, 'http_requests_total{method="GET",route="/api/v1/networks/:id",status="404"} 2')
  t.match(text, 'http_requests_total{method="GET",route="none",status="404"} 1')
  t.match(
    text,
    'http_request_seconds_count{method="GET",route="/api/v1/networks/:id",status="404"} 2',
  )
  t.match(text, /http_connections [1-9]/)
  t.notMatch(text, 'some/where')
})

t.test('the documentation pages and all their assets are served by this server', async t => {
  const harness = await start(t)
  const docs = await harness.call('GET', '/docs')
  const assetPaths = [...docs.text.matchAll(/(?:src|href)="([^"]+)"/g)].map(
    ([, path]) => path ?? '',
  )
  t.equal(assetPaths.length, 4)
  for (const path of assetPaths) {
    t.match(path, /^\/docs\//)
    const asset = await harness.call('GET', path)
    t.equal(asset.status, 200, path)
    t.match(asset.headers.get('content-type'), /css|javascript|png/)
  }
  t.match(docs.headers.get('content-security-policy'), "script-src 'self'")
  t.match((await harness.call('GET', '/docs/initializer.js')).text, 'url: "/openapi.json"')
  t.equal((await harness.call('GET', '/docs/package.json')).status, 404)
  t.equal((await harness.call('GET', '/docs/..%2fpackage.json')).status, 404)
  const page = await harness.call('GET', '/redoc')
  t.match(page.headers.get('content-type'), 'text/html')
  for (const text of ['POST</span>/api/v1/allocations', 'NewAllocation', 'Idempotency-Key'])
    t.ok(page.text.includes(text), text)
  t.notMatch(page.text, /undefined|\[object/)
  t.notMatch(page.text + docs.text, /(src|href)="https?:/)
  t.match((await harness.call('GET', '/version')).json, { version: '1.0.0', service: 'ipam' })
})

t.test(
  'the OpenAPI document is consistent: unique ids, resolvable references, valid schemas',
  async t => {
    const harness = await start(t)
    const document = (await harness.call('GET', '/openapi.json')).json as OpenApiDocument
    t.match(document.openapi, /^3\.1\./)
    t.match(document.info, { title: 'IPAM', version: '1.0.0' })
    const ids = new Set<string>()
    // The validators are never run, so they need no optimizing.
    const unoptimized = { inlineRefs: false, code: { optimize: false } }
    const ajv = new Ajv2020({ strict: false, formats: numberFormats, ...unoptimized })
    ajv.addSchema({ ...document, $id: 'api' })
    // Many parameters have the same schema, and Ajv compiles one object only once.
    const schemas = new Map<string, Json>()
    const compile = (schema: Json) => {
      const text = JSON.stringify(schema)
      if (!schemas.has(text)) schemas.set(text, schema)
      return ajv.compile(schemas.get(text) ?? schema)
    }
    for (const [path, operations] of Object.entries(document.paths))
      for (const [method, operation] of Object.entries(operations)) {
        const where = `${method} ${path}`
        t.notOk(ids.has(operation.operationId), where)
        ids.add(operation.operationId)
        t.ok(operation.summary.length > 0 && operation.tags.length === 1, where)
        const placeholders = [...path.matchAll(/\{(\w+)\}/g)].map(([, name]) => name)
        const inPath = operation.parameters.filter(parameter => parameter.in === 'path')
        t.same(
          inPath.map(parameter => parameter.name),
          placeholders,
          where,
        )
        for (const parameter of operation.parameters) t.ok(compile(parameter.schema), where)
        const statuses = Object.keys(operation.responses)
        t.ok(
          statuses.some(status => /^(2\d\d|303)$/.test(status)),
          where,
        )
        for (const status of statuses) t.match(status, /^[1-5]\d\d$/, where)
      }
    const operations = Object.values(document.paths).flatMap(methods => Object.values(methods))
    t.same(
      document.tags.map(({ name }) => name).sort(),
      [...new Set(operations.flatMap(({ tags }) => tags))].sort(),
      'the document declares exactly the tags that its operations use, each once',
    )
    const references = JSON.stringify(document).match(/"\$ref":"[^"]+"/g) ?? []
    t.ok(references.length > 50)
    for (const reference of new Set(references)) {
      const [, kind, name = ''] = /#\/components\/(\w+)\/([\w-]+)"/.exec(reference) ?? []
      t.ok(name in document.components[kind as keyof OpenApiDocument['components']], reference)
    }
    for (const [name, schema] of Object.entries(document.components.schemas)) {
      t.ok(ajv.compile({ $ref: `api#/components/schemas/${name}` }), name)
      // Our non-standard keywords must not leak into the published schema.
      const leaked = keysIn(schema).filter(key => ['nullable', 'says'].includes(key))
      t.same(leaked, [], name)
    }
  },
)

t.test('the main /api/v1 and pool endpoints are documented', async t => {
  const harness = await start(t)
  const { paths } = (await harness.call('GET', '/openapi.json')).json as OpenApiDocument
  for (const line of [
    'get /api/v1/networks',
    'post /api/v1/networks',
    'get /api/v1/networks/{id}',
    'delete /api/v1/networks/{id}',
    'get /api/v1/networks/{id}/stats',
    'get /api/v1/allocations',
    'post /api/v1/allocations',
    'get /api/v1/allocations/{id}',
    'post /api/v1/allocations/{id}/release',
    'get /api/v1/cluster/status',
    'post /api/v1/cluster/nodes',
    'delete /api/v1/cluster/nodes/{id}',
    'get /api/v1/health',
    'get /api/v1/audit',
    ...['ip-pools', 'rtrd-pools'].flatMap(pools => [
      `post /api/v1/${pools}`,
      `get /api/v1/${pools}`,
      `get /api/v1/${pools}/{name}`,
      `delete /api/v1/${pools}/{name}`,
      `post /api/v1/${pools}/{name}/allocate`,
      `post /api/v1/${pools}/{name}/release`,
      `get /api/v1/${pools}/{name}/allocations`,
    ]),
    'get /',
    'get /health',
  ]) {
    const [method = '', path = ''] = line.split(' ')
    t.ok(paths[path]?.[method], line)
  }
})

t.test('the documentation includes the reference tables for pools', async t => {
  const harness = await start(t)
  const { tags } = (await harness.call('GET', '/openapi.json')).json as OpenApiDocument
  const page = (await harness.call('GET', '/redoc')).text
  for (const [tag, rows] of [
    ['IP pools', ['| /30 | 4 | 255.255.255.252 |', '| /16 | 65536 |', '| /64 | 2^64 |']],
    ['RT/RD pools', ['| 1-65535 | 0-4294967295 |', '| 4200000000:100 |']],
  ] as const) {
    const description = tags.find(({ name }) => name === tag)?.description ?? ''
    for (const row of rows) {
      t.ok(description.includes(row), row)
      t.ok(page.includes(row), row)
    }
  }
})

t.test('isLoopback accepts only loopback addresses and localhost', async t => {
  for (const host of [
    '127.0.0.1',
    '127.9.9.9',
    '::1',
    '[::1]',
    'localhost',
    'LOCALHOST',
    '::ffff:127.0.0.1',
  ])
    t.equal(isLoopback(host), true, host)
  for (const host of [
    '0.0.0.0',
    '::',
    '10.0.0.1',
    '128.0.0.1',
    'localhost.example.com',
    '',
    '::2',
    '::ffff:10.0.0.1',
  ])
    t.equal(isLoopback(host), false, host)
})

t.test('percentages round half up from exact counts, times lose their fraction', async t => {
  for (const [part, whole, percent] of [
    [45n, 254n, 17.7],
    [0n, 254n, 0],
    [0n, 0n, 0],
    [254n, 254n, 100],
    [1n, 2000n, 0.1],
    // Only an exact zero is shown as 0.
    [1n, 2001n, 0.1],
    [2n ** 127n, 2n ** 128n, 50],
    [115n, 254n, 45.3],
  ] as const)
    t.equal(percentTenths(part, whole), percent, `${part}/${whole}`)
  t.equal(timestamp(1_705_314_600_999), '2024-01-15T10:30:00Z')
  for (const [ms, text] of [
    [0, '0s'],
    [15_400, '15s'],
    [125_000, '2m5s'],
    [9_015_000, '2h30m15s'],
    [3_600_000, '1h0m0s'],
  ] as const)
    t.equal(goDuration(ms), text)
})

/** The keys at every depth. */
function keysIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, nested]) => [key, ...keysIn(nested)])
}
