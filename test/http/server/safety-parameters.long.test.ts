// No write ignores `dry_run` or `if_contents`, wherever the request mentions them.
import type { OpenApiDocument } from '../../../src/http/operations/openapi.js'
import { LinkedParameters } from '../../support/api-examples.js'
import { isDeep } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { startScoped } from '../access/scoped.js'

const QUERIES = ['dry_run=true', 'if_contents']
const FIELDS = [{ dry_run: true }, { if_contents: '0000' }]
/** Every route gets these at full depth, and every fifth otherwise. */
const ODD_QUERIES = ['dry_run', 'dry_run=', 'dry_run=+', 'if_contents=']
const ODD_FIELDS = [{ dry_run: null }, { dry_run: '' }, { dryRun: true }, { if_contents: null }]

const DRY_RUN_FIELD = /"dry_run":\{/

function resolved(document: OpenApiDocument, schema: unknown): unknown {
  const name = Object(schema).$ref?.split('/').at(-1)
  return name === undefined ? (schema ?? null) : document.components.schemas[name]
}

t.test('every write route previews or refuses a request that mentions them', async t => {
  const { admin } = await startScoped(t)
  const document: OpenApiDocument = (await admin('GET /openapi.json')).json
  const revision = async () => (await admin('GET networks')).headers.get('ipam-revision')
  const revisionBefore = await revision()
  const ignored: string[] = []
  let writeCount = 0
  for (const [path, operations] of Object.entries(document.paths))
    for (const [method, operation] of Object.entries(operations)) {
      if (method === 'get') continue
      writeCount += 1
      const [contentType, content] = Object.entries(operation.requestBody?.content ?? {})[0] ?? []
      const body = content?.example ?? (contentType === undefined ? undefined : {})
      const filled = new LinkedParameters().pathOf({
        group: '',
        method,
        path,
        operation,
        contentType: '',
        body,
      })
      const url = filled.replace(/^\/ipam/, '/api/v1/ipam')
      const required = operation.parameters
        .filter(parameter => parameter.in === 'query' && parameter.required)
        .map(({ name }) => `${name}=test`)
      const isFile = contentType !== undefined && contentType !== 'application/json'
      const canPreview =
        JSON.stringify(operation).includes('dry_run') || operation.operationId === 'joinCluster'
      const getsOdd = isDeep || writeCount % 5 === 0
      const queries = getsOdd ? [...QUERIES, ...ODD_QUERIES] : QUERIES
      const fields = getsOdd ? [...FIELDS, ...ODD_FIELDS] : FIELDS
      const requests = [
        ...queries.map(query => ({ query, sent: body })),
        ...(isFile ? [] : fields).map(field => ({
          query: '',
          sent: { ...Object(body), ...field },
        })),
      ]
      const declaresDryRun = DRY_RUN_FIELD.test(JSON.stringify(resolved(document, content?.schema)))
      for (const { query, sent } of requests) {
        if (declaresDryRun && Object(sent).dry_run === null) continue
        const { status, text } = await admin(
          `${method.toUpperCase()} ${url}?${[...required, query].join('&')}`,
          sent,
        )
        const isRefused = status >= 400 && status < 500 && /dry_?run|if_contents/i.test(text)
        const asksForPreview =
          ['dry_run', 'dry_run=true'].includes(query) || Object(sent).dry_run === true
        // The examples name objects that this plan lacks, so a preview may also end in a refusal.
        const isPreviewed =
          canPreview && asksForPreview && (status >= 400 || text.includes('"dry_run":true'))
        if (!isRefused && !isPreviewed)
          ignored.push(`${method} ${url}?${query} ${JSON.stringify(sent)}: ${status} ${text}`)
      }
    }
  t.ok(writeCount > 150, `${writeCount} routes were tried`)
  t.same(ignored.slice(0, 20), [])
  t.ok(revisionBefore)
  t.equal(await revision(), revisionBefore, 'nothing was written')
})

t.test('the deletion of a site', async t => {
  const { office, admin, make } = await startScoped(t)
  const token = await office.token('admin')
  let siteCount = 0
  const tryDeletion = async (
    query: string,
    body: string | Buffer | null,
    type = 'application/json',
  ) => {
    siteCount += 1
    const site = `site-${siteCount}`
    const { id } = await make('networks', { cidr: `172.16.${siteCount}.0/24`, site })
    const response = await fetch(
      `${office.harness.url}/api/v1/sites/${site}?with_contents=true${query}`,
      {
        method: 'DELETE',
        headers: { Authorization: `Bearer ${token}`, 'Content-Type': type },
        body,
      },
    )
    await response.arrayBuffer()
    const isDeleted = (await admin(`GET networks/${id}`)).status === 404
    if (response.status !== 200) return isDeleted ? 'refused, but deleted' : 'refused'
    return isDeleted ? 'deleted' : 'previewed'
  }
  const form = 'application/x-www-form-urlencoded'

  t.equal(await tryDeletion('&dry_run', null), 'previewed')
  t.equal(await tryDeletion('&dry_run=true', '{"dry_run": true}'), 'previewed')
  t.equal(await tryDeletion('&dry_run&dry_run=false', null), 'refused')
  t.equal(await tryDeletion('&dry_run=false', '{"dry_run": true}'), 'refused')
  t.equal(await tryDeletion('', 'dry_run=true', form), 'refused')
  t.equal(await tryDeletion('', '{"dry_run": true}', form), 'refused')
  t.equal(await tryDeletion('', '{dry_run: true}'), 'refused')
  t.equal(await tryDeletion('', '[{"options": {"dry_run": 1}}]'), 'refused')
  t.equal(await tryDeletion('', Buffer.from('\uFEFF{"dry_run": true}', 'utf16le')), 'refused')

  t.equal(await tryDeletion('&dry_run=false', null), 'deleted')
  t.equal(await tryDeletion('', '{"dry_run": false}'), 'deleted')
  t.equal(await tryDeletion('', 'dry_run=false', form), 'deleted')
  t.equal(await tryDeletion('', 'anything else', 'text/plain'), 'deleted')
  t.equal(
    await tryDeletion('', '{"reason": "dry_run was fine", "custom_fields": {"dry_run": true}}'),
    'deleted',
  )
  t.equal(await tryDeletion('', `${'['.repeat(100_000)}${']'.repeat(100_000)}`), 'deleted')
})

t.test(
  'other parameters may be empty, and `dry_run: false` or `null` makes the change',
  async t => {
    const { admin } = await startScoped(t)
    t.equal((await admin('POST networks', { cidr: '172.16.0.0/24', dry_run: false })).status, 201)
    t.equal((await admin('POST networks', { cidr: '172.17.0.0/24', dry_run: null })).status, 201)
    t.equal((await admin('DELETE networks/net-4?to_parent=&with_contents')).status, 204)
    t.equal((await admin('DELETE session?dry_run=false&other')).status, 204)
  },
)
