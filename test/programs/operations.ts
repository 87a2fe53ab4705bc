// Asks every operation of the old build's OpenAPI documents, so that each release brings its own routes to the judge.
import type { OpenApiDocument, OpenApiOperation } from '../../src/http/operations/openapi.js'
import { apiExamples, LinkedParameters } from '../support/api-examples.js'
import { finishedImport } from './exchange.js'
import type { Site } from './site.js'

export type Operation = { readonly method: string; readonly path: string } & OpenApiOperation
type Item = { readonly [field: string]: unknown }

/** The second path of `/ipam`; what never ends, is no data or has a step of its own; what calls another machine. */
const NOT_ASKED =
  /^\/api\/v1\/(ipam\/|watch|backup$|cluster\/(nodes|replace|keep|transfer|join))|^\/(metrics|api\/schema)|oidc|config\/test/
/** They end the caller's token, or stop the imports. */
const ASKED_LAST = /^\/api\/(auth\/(login|logout|refresh|password)|v1\/(session|effects))$/
const REQUIRED_VALUES: Item = {
  q: 'web',
  ids: 'net-1',
  client: '52:54:00:05:00:01',
  prefix_length: 30,
  country: 'India',
  reason: 'test',
}
/** The default VRF is a special case in most APIs, so each filter by VRF is tried with each way to name it. */
const VRF_FILTER = /(^|_)vrf(_|$)/
const DEFAULT_VRF_VALUES: readonly string[] = ['default', 'vrf-1', '1', 'null']
/** For the paths that have no list of their own, and the lists that have the caller or its token. */
const KNOWN_IDS: { readonly [list: string]: readonly string[] } = {
  '/api/v1/addresses': ['192.168.5.10', '192.168.5.100', '10.5.23.1'],
  '/api/v1/users': ['anna'],
  '/api/users': ['2'],
  '/api/users/tokens': ['2'],
  '/api/v1/tokens': ['pt_3'],
  '/api/auth/permanent-tokens': ['pt_4'],
  '/ipam/hosts/by-ip': ['10.5.23.1'],
}

export async function readDocuments(site: Site): Promise<[OpenApiDocument, OpenApiDocument]> {
  const read = async (path: string) => {
    const { text } = await site.send('admin', `GET ${path}`)
    // The upgrade tests' plan, which joins the examples, has things of these names too.
    return JSON.parse(text.replaceAll('lab.example', 'hq.example').replaceAll('"pipeline"', '"ci"'))
  }
  return [await read('/openapi.json'), await read('/api/schema/')]
}

/** The UUIDs in a document's examples end as those of the cluster that served it. */
export function withIdsOf(own: OpenApiDocument, document: OpenApiDocument): OpenApiDocument {
  const uuid = /(?<=0000[\da-f]{4}-[\da-f]{4}-)(8[\da-f]{3})-[\da-f]{4}-[\da-f]{12}/g
  const ends = new Map([...JSON.stringify(own).matchAll(uuid)].map(([end, kind]) => [kind, end]))
  return JSON.parse(JSON.stringify(document).replace(uuid, (end, kind) => ends.get(kind) ?? end))
}

export function operationsOf(documents: readonly OpenApiDocument[]): Operation[] {
  return documents
    .flatMap(({ paths }) => Object.entries(paths))
    .filter(([path]) => !NOT_ASKED.test(path))
    .flatMap(([path, methods]) =>
      Object.entries(methods).map(([method, operation]) => ({
        ...operation,
        parameters: operation.parameters ?? [],
        method: method.toUpperCase(),
        path,
      })),
    )
}

/**
 * Sends each example, after the same with fields of another type.
 * @returns the requests, each with its body
 */
export async function askExamples(
  site: Site,
  document: OpenApiDocument,
  turn: 'first' | 'last',
): Promise<[string, unknown][]> {
  const linked = new LinkedParameters()
  const sent: [string, unknown][] = []
  for (const example of apiExamples(document)) {
    const { method, path, operation, body } = example
    if (NOT_ASKED.test(path) || ASKED_LAST.test(path) !== (turn === 'last')) continue
    const line = `${method.toUpperCase()} ${linked.pathOf(example)}`
    const hasFields = typeof body === 'object' && Object.keys(body ?? {}).length > 0
    if (hasFields) await site.ask(`${line} with wrong types`, withWrongTypes(body))
    const { status, headers, text } = await site.ask(line, body)
    sent.push([line, body])
    if (status >= 300 || text === '') continue
    const response = new Response(null, { status, headers: headers as Record<string, string> })
    await linked.remember(operation, response, text)
  }
  return sent
}

function withWrongTypes(body: object | null): object {
  return Object.fromEntries(Object.keys(body ?? {}).map(name => [name, [[]]]))
}

/** Reads with the first and last id of each list and an unknown one, with each value of each choice and flag, and with the default VRF. */
export async function askReads(site: Site, operations: readonly Operation[]): Promise<void> {
  const lists = new Map<string, Item[]>()
  for (const operation of operations.filter(({ method }) => method === 'GET')) {
    const [first, ...others] = await linesOf(site, operation, lists)
    for (const line of others) await site.ask(line)
    if (first === undefined) continue
    const { status } = await site.ask(first)
    await site.ask(first, undefined, 'outsider')
    if (status !== 200) continue
    for (const [name, value] of choicesOf(operation)) await site.ask(withQuery(first, name, value))
  }
}

/** The writes without a body, such as `make-static`. Then the deletions, backwards, so that inner things go first. */
export async function askOtherWrites(site: Site, operations: readonly Operation[]): Promise<void> {
  const withoutBody = operations.filter(one => !one.requestBody && !ASKED_LAST.test(one.path))
  const posts = withoutBody.filter(({ method }) => method === 'POST')
  const deletions = withoutBody.filter(({ method }) => method === 'DELETE').reverse()
  for (const operation of [...posts, ...deletions])
    for (const line of await linesOf(site, operation, new Map())) {
      const { status, json } = await site.ask(line)
      const beginsImport = operation.path.startsWith('/api/v1/imports/') && status === 202
      if (beginsImport) await finishedImport(site, json.id)
    }
}

function choicesOf({ parameters }: Operation): [string, unknown][] {
  return parameters.flatMap(({ name, in: place, schema }) => {
    const { enum: values = [], type } = schema as { enum?: unknown[]; type?: string }
    if (place !== 'query' || name === 'level') return []
    if (name === 'limit') return [[name, 1]]
    if (VRF_FILTER.test(name))
      return DEFAULT_VRF_VALUES.map((value): [string, unknown] => [name, value])
    return (type === 'boolean' ? [true] : values).map((value): [string, unknown] => [name, value])
  })
}

function withQuery(line: string, name: string, value: unknown): string {
  const [request, query] = line.split('?')
  const parameters = new URLSearchParams(query)
  parameters.set(name, String(value))
  return `${request}?${parameters}`
}

async function linesOf(
  site: Site,
  { method, path, parameters }: Operation,
  lists: Map<string, Item[]>,
): Promise<string[]> {
  const required = parameters.filter(one => one.in === 'query' && one.required)
  return (await pathsOf(site, path, lists)).map(filled =>
    required.reduce(
      (line, { name, example }) => withQuery(line, name, REQUIRED_VALUES[name] ?? example),
      `${method} ${filled}`,
    ),
  )
}

/** Fills each parameter from the list whose path stands before it. */
async function pathsOf(site: Site, path: string, lists: Map<string, Item[]>): Promise<string[]> {
  const [, list, name] = /^(.*?)\/\{(\w+)\}/.exec(path) ?? []
  if (list === undefined || name === undefined) return [path]
  const listPath = path.endsWith('/') ? `${list}/` : list
  const items = lists.get(list) ?? itemsOf((await site.send('admin', `GET ${listPath}`)).json)
  lists.set(list, items)
  const ends = [...items.slice(0, 1), ...items.slice(-1)]
  const ids = KNOWN_IDS[list] ?? ends.map(item => idOf(item, name))
  const paths: string[] = []
  for (const id of new Set([...ids, '999999']))
    paths.push(...(await pathsOf(site, path.replace(`{${name}}`, encodeURIComponent(id)), lists)))
  return paths
}

/** Each API wraps its lists in another way. */
function itemsOf(answer: unknown): Item[] {
  const data = Object(answer).data
  return (
    [answer, ...Object.values(answer ?? {}), ...Object.values(data ?? {})].find(Array.isArray) ?? []
  )
}

function idOf(item: Item, parameter: string): string {
  const idField = Object.keys(item).find(field => field.endsWith('_id')) ?? ''
  return String(item[parameter] ?? item.id ?? item[idField])
}
