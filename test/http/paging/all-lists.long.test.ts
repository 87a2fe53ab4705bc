// Finds every list under /api/v1 in the OpenAPI document, and walks each with one helper.
import { CALLERS, type Caller } from '../../costs/reads/company-server.js'
import { t } from '../../support/tap.js'
import { openPagingWorld } from './paging-world.js'
import { unpagedLists } from './unpaged-lists.js'

type Json = ReturnType<typeof JSON.parse>

const PREFIX = '/api/v1'
const ROWS_MIN = 3
/** Long lists get larger pages, so that no walk needs many more requests than this. */
const PAGES_MAX = 5
/** Their pages have another order than the whole list. */
const REORDERED = ['/vlans', '/dhcp/scopes', '/search']

t.setTimeout(120_000)
const { server, requests } = await openPagingWorld()
t.teardown(() => server.close())
const document = await server.ask('GET', '/openapi.json')

function resolved(node: Json): Json {
  const names: string[] | undefined = node?.$ref?.split('/').slice(1)
  return names === undefined ? node : resolved(names.reduce((at, name) => at[name], document))
}

function alternativesOf(node: Json): Json[] {
  const schema = resolved(node)
  return (schema?.anyOf ?? schema?.oneOf ?? schema?.allOf)?.flatMap(alternativesOf) ?? [schema]
}

/** An array, or an object with an array of objects. Entities share their schema with writes, which add `warnings`. */
function isList(schema: Json): boolean {
  const holdsObjects = (field: Json): boolean =>
    field.type === 'array' && alternativesOf(field.items).some(({ type }) => type === 'object')
  const { warnings: _, ...properties } = schema?.properties ?? {}
  const fields = Object.values(properties).flatMap(alternativesOf)
  return schema?.type === 'array' || fields.some(holdsObjects)
}

const lists = new Map<string, Json>()
for (const [path, { get }] of Object.entries<Json>(document.paths)) {
  const schema = resolved(get?.responses[200])?.content?.['application/json']?.schema
  if (path.startsWith(`${PREFIX}/`) && alternativesOf(schema).some(isList))
    lists.set(path.slice(PREFIX.length), get)
}
const pagedLists = [...lists].filter(([path]) => !unpagedLists.includes(path))

function parameterOf(operation: Json, name: string): Json {
  return operation.parameters.map(resolved).find((one: Json) => one.name === name)
}

function withQuery(url: string, query: string): string {
  return `${url}${url.includes('?') ? '&' : '?'}${query}`
}

const get = (url: string, caller: Caller = 'admin') => server.get(caller, PREFIX + url)

/** The rows of some pages, as JSON. Those of a body with several arrays are grouped by array. */
function rowsOf(bodies: readonly Json[]): string[] {
  const wrapped = bodies.map(body => (Array.isArray(body) ? { rows: body } : body))
  return Object.keys(wrapped[0])
    .filter(field => Array.isArray(wrapped[0][field]))
    .flatMap(field => wrapped.flatMap(body => body[field]))
    .filter(row => typeof row === 'object')
    .map(row => JSON.stringify(row, withoutPartFields))
}

/** A page of the tree has the fields of a part of the tree, which the whole tree lacks. */
function withoutPartFields(name: string, value: unknown): unknown {
  return ['vrf_id', 'dhcp', 'child_count', 'label_names'].includes(name) ? undefined : value
}

/** The helper that the manual describes. @param between runs after each page but the last */
async function walk(
  url: string,
  limit: number,
  caller: Caller = 'admin',
  between?: (page: Json) => Promise<unknown>,
): Promise<Json[]> {
  const pages: Json[] = []
  for (let next = withQuery(url, `limit=${limit}`); ;) {
    const { status, headers, json, text } = await get(next, caller)
    if (status !== 200 || pages.length > 200) throw new Error(`${next}: ${status} ${text}`)
    pages.push(json)
    const cursor = headers.get('ipam-next-cursor')
    next = withQuery(url, `limit=${limit}&cursor=${cursor}`)
    if (headers.get('link') !== (cursor && `<${PREFIX}${next}>; rel="next"`))
      throw new Error(`${next} differs from the Link header ${headers.get('link')}`)
    if (cursor === null) return pages
    await between?.(json)
  }
}

async function wholeList(url: string, operation: Json, caller: Caller): Promise<string[] | null> {
  const plain = await get(url, caller)
  if (caller === 'member' && [403, 404].includes(plain.status)) return null
  if (plain.status !== 200) throw new Error(`${url}: ${plain.text}`)
  if (!plain.headers.has('link')) return rowsOf([plain.json])
  return rowsOf(await walk(url, parameterOf(operation, 'limit').schema.maximum, caller))
}

t.test('every list has pages, or a reason to have none', async t => {
  for (const path of unpagedLists) {
    t.ok(lists.has(path), `${path} is a list`)
    t.notOk(lists.has(path) && parameterOf(lists.get(path), 'cursor'), `${path} has no cursor`)
  }
  for (const [path, operation] of pagedLists) {
    for (const name of ['limit', 'cursor']) t.ok(parameterOf(operation, name), `${path} ${name}`)
    const { headers } = resolved(operation.responses[200])
    t.ok(headers.Link && headers['IPAM-Next-Cursor'], `${path} documents the headers`)
  }
})

t.test('the pages of a list add up to the whole list', async t => {
  for (const [path, operation] of pagedLists)
    for (const url of requests[path] ?? [path])
      for (const caller of CALLERS) {
        const whole = await wholeList(url, operation, caller)
        if (whole === null) continue
        const limit = Math.max(1, Math.floor(whole.length / PAGES_MAX))
        const pages = await walk(url, limit, caller)
        if (caller === 'admin') t.ok(pages.length >= ROWS_MIN, `${url} has several pages`)
        const rows = rowsOf(pages)
        if (REORDERED.includes(path)) for (const list of [rows, whole]) list.sort()
        t.strictSame(rows, whole, `${url} as ${caller}`)
      }
})

t.test('a damaged cursor, or one of another kind of list, is refused', async t => {
  const cursorOf = async (url: string) =>
    (await get(withQuery(url, 'limit=1'))).headers.get('ipam-next-cursor')
  const [ofSites, ofAudit] = [await cursorOf('/sites'), await cursorOf('/audit')]
  for (const [path] of pagedLists)
    for (const url of requests[path] ?? [path])
      for (const cursor of ['x', '%00', 'bnVsbA', path === '/sites' ? ofAudit : ofSites]) {
        const { status, json } = await get(withQuery(url, `cursor=${cursor}`))
        t.same([status, json.field], [400, 'cursor'], `${url} ${cursor}`)
      }
})

t.test('the older parameters lead on to a cursor, and cannot be combined with one', async t => {
  const [sightings = ''] = requests['/networks/{id}/sightings'] ?? []
  const [addresses = ''] = requests['/networks/{id}/address-list'] ?? []
  for (const [url, name] of [
    ['/changes', 'page'],
    ['/holders', 'after'],
    [sightings, 'after'],
    [addresses, 'from'],
  ] as const) {
    const pages = await walk(url, url === '/changes' ? 100 : 1)
    const limit = rowsOf([pages[0]]).length
    const older = `${url}?limit=${limit}&${name}=${pages[0].next ?? 2}`
    const second = await get(older)
    t.strictSame(rowsOf([second.json]), rowsOf([pages[1]]), older)
    const third = await server.get('admin', second.headers.get('link')?.split(/[<>]/)[1] ?? '')
    t.strictSame(rowsOf([third.json]), rowsOf([pages[2]]), `the link of ${older}`)
    const mixed = await get(`${older}&cursor=${second.headers.get('ipam-next-cursor')}`)
    t.match(mixed.json.error, `cannot be combined with ${name}`)
  }
  t.match((await get('/changes?size=2&limit=3')).json.error, 'differs from size')
})

t.test('rows that come and go between pages do not shift the others', async t => {
  let count = 0
  const post = (path: string, body: object) => server.ask('POST', PREFIX + path, body)
  const addAtStart = async () => {
    count += 1
    const first = `0${999 - count}`
    await post('/zones', { name: `${first}.aaa` })
    await post('/networks', { cidr: `1.${255 - count}.0.0/24`, site: `a${first}` })
    await post('/allocations', {
      ip: `1.${255 - count}.0.1`,
      hostname: 'roamer',
      holder: `a${first}`,
    })
  }
  for (const url of [
    '/audit',
    '/changes',
    '/holders',
    '/host-history?q=roamer',
    '/networks/tree',
    '/sites',
    '/zones?sort=name',
  ]) {
    const before = rowsOf(await walk(url, url === '/audit' ? 500 : 100))
    const pages = await walk(url, Math.ceil(before.length / 3), 'admin', addAtStart)
    t.strictSame(rowsOf(pages), before, url)
  }
  const holders = rowsOf(await walk('/holders', 100))
  const release = (page: Json) => post('/holders/release', { name: page.holders[0].name })
  t.strictSame(rowsOf(await walk('/holders', 1, 'admin', release)), holders, 'deleted rows')
})
