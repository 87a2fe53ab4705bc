// On a random plan, every filter of every API returns what an obvious predicate selects from the unfiltered list, its
// negation returns the rest, and a value that its type cannot have is refused. The routes and parameters come from the
// OpenAPI documents, so a new filter fails until it has a rule or a reason in one of the filter-rules files.
import type { Test } from 'tap'
import { cases, isDeep, testSeed } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { type Json, openPlan, type Plan, type Reply } from './filter-plan.js'
import type { Rule, Rules } from './filter-rules.js'
import { attributeRules, customFieldRules, isShared, netBoxRule } from './filter-rules-netbox.js'
import { lists, listsWithoutRules } from './filter-rules-others.js'

/** These page, sort or shape a response, or set its consistency. */
const NOT_FILTERS =
  /^(limit|offset|cursor|after(_id)?|from|start|page(_size)?|size|count|top|totals|sort(_by)?|order(ing)?|group_by|columns|format|encoding|brief|fields|omit|level|freshness|min_revision)$/
const ADDRESSES = 'ipam/ip-addresses'
const HOSTS = 'virtualization/virtual-machines'
const TARGETS = 'plugins/prometheus-sd/ip-addresses'
const SAMPLES_MAX = 4

type Operation = {
  readonly path: string
  readonly filters: readonly Json[]
  /** The schemas of a row's fields, for NetBox's lists. */
  readonly fields: Json
  readonly isStub: boolean
}
type List = {
  readonly url: string
  readonly rows: readonly Json[]
  readonly hasNegation: boolean
}

async function operationsOf({ get }: Plan, url: string): Promise<Operation[]> {
  const document = (await get(url)).json
  const resolved = (node: Json): Json =>
    node?.$ref
      ?.split('/')
      .slice(1)
      .reduce((at: Json, name: string) => at[name], document) ?? node
  return Object.entries<Json>(document.paths).flatMap(([path, { get: operation }]) => {
    const filters = (operation?.parameters ?? [])
      .map(resolved)
      .filter((one: Json) => one.in === 'query' && !NOT_FILTERS.test(one.name))
      .map((one: Json) => ({ ...one, schema: resolved(one.schema) }))
    if (filters.length === 0) return []
    const body = resolved(resolved(operation.responses[200])?.content?.['application/json']?.schema)
    const fields = resolved(body?.properties?.results?.items)?.properties
    return [{ path, filters, fields, isStub: operation.summary === 'An empty list' }]
  })
}

/** @returns the rows of all pages, or the status of a refusal */
async function rowsAt(plan: Plan, url: string): Promise<Json[] | number> {
  const rows: Json[] = []
  for (let next: string | null = url, page = 2; next !== null; page++) {
    const { status, json, next: link } = await plan.get(next)
    if (status !== 200) return status
    rows.push(...(Array.isArray(json) ? json : (Object.values(json).find(Array.isArray) ?? [])))
    const pages = json.pagination?.pages ?? json.pagination?.total_pages ?? 1
    next = link ?? (page <= pages ? `${url}&page=${page}` : null)
  }
  return rows
}

/** The Subnet and Region APIs use 422, as their specifications ask. */
function isRefusal({ status }: Reply): boolean {
  return status === 400 || status === 422
}

function keysOf(rows: readonly Json[]): string[] {
  const keyOf = (row: Json): unknown =>
    row.labels?.__meta_netbox_id ?? row.id ?? row.host_id ?? row.region_id ?? JSON.stringify(row)
  return rows.map(row => String(keyOf(row))).sort()
}

async function openList(plan: Plan, url: string, hasNegation: boolean): Promise<List> {
  const rows = await rowsAt(plan, url)
  if (typeof rows === 'number' || rows.length === 0) throw new Error(`${url} has no rows: ${rows}`)
  return { url, rows, hasNegation }
}

/** The release run tries every item, and other runs one at random. */
function some<Item>({ pick }: Plan, items: readonly Item[]): readonly Item[] {
  return isDeep || items.length === 0 ? items : [pick(items)]
}

async function checkFilter(
  t: Test,
  plan: Plan,
  list: List,
  name: string,
  rule: Rule,
): Promise<void> {
  const { url, rows, hasNegation } = list
  const urlFor = (suffix: string, text: string): string =>
    `${url}&${name}${suffix}=${encodeURIComponent(text)}`
  const expectRows = async (query: string, isWanted: (row: Json) => boolean): Promise<void> => {
    const found = await rowsAt(plan, query)
    t.same(typeof found === 'number' ? found : keysOf(found), keysOf(rows.filter(isWanted)), query)
  }
  const samples = [...new Set(rows.flatMap(rule.samples))]
  const chosen = new Set(samples.slice(0, SAMPLES_MAX).map(() => plan.pick(samples)))
  for (const text of some(plan, [...chosen])) {
    const respelled = rule.respell?.(text) ?? text
    for (const spelling of new Set(isDeep ? [text, respelled] : [respelled])) {
      await expectRows(urlFor('', spelling), row => rule.matches(row, text))
      if (hasNegation) await expectRows(urlFor('__n', spelling), row => !rule.matches(row, text))
    }
    if (!hasNegation) continue
    for (const [suffix, matches] of some(plan, Object.entries(rule.lookups ?? {})))
      await expectRows(urlFor(`__${suffix}`, text), row => matches(row, text))
  }
  for (const text of some(plan, rule.invalid ?? []))
    for (const suffix of hasNegation ? some(plan, ['', '__n']) : [''])
      t.ok(isRefusal(await plan.get(urlFor(suffix, text))), urlFor(suffix, text))
}

async function checkRules(t: Test, plan: Plan, list: List, rules: Rules): Promise<void> {
  for (const [name, rule] of Object.entries(rules))
    if (typeof rule !== 'string') await checkFilter(t, plan, list, name, rule)
}

function netBoxRulesOf(t: Test, plan: Plan, path: string, { filters, fields }: Operation): Rules {
  const rules: { [name: string]: Rule | string } = {}
  // A name with a suffix is another lookup of a filter, and one with a description is declared only to be refused.
  for (const { name } of filters.filter(
    one =>
      !one.name.includes('__') && !/^Not supported/.test(one.schema.description ?? one.description),
  )) {
    const rule = netBoxRule(path, name, fields)
    if (rule === undefined) t.fail(`${path} has no rule for ${name}`)
    // The lists share one implementation of these, so that a sample is enough outside the release run.
    const isSkipped = !isDeep && isShared(name) && plan.pick([...Array(10).keys()]) > 0
    if (rule !== undefined && !isSkipped) rules[name] = rule
  }
  const isAddress = [ADDRESSES, HOSTS, TARGETS].includes(path)
  const hasFields = isAddress || path === 'ipam/prefixes'
  return { ...rules, ...(hasFields && customFieldRules), ...(isAddress && attributeRules) }
}

/** Prometheus's targets take the filters of addresses, but their tenant is the one in their labels. */
async function openTargets(plan: Plan): Promise<List> {
  const targets = await openList(plan, `/api/${TARGETS}/?limit=0`, true)
  const addresses = await openList(plan, `/api/${ADDRESSES}/?limit=0`, true)
  const tenants = await openList(plan, '/api/tenancy/tenants/?limit=0', true)
  const rows = targets.rows.map(({ labels }) => ({
    ...addresses.rows.find(({ id }) => String(id) === labels.__meta_netbox_id),
    tenant: tenants.rows.find(({ slug }) => slug === labels.__meta_netbox_tenant_slug),
  }))
  return { ...targets, rows }
}

async function checkNetBox(t: Test, plan: Plan): Promise<void> {
  for (const operation of await operationsOf(plan, '/api/schema/?format=json')) {
    if (operation.isStub) continue
    const path = operation.path.slice('/api/'.length, -1)
    const list = await openList(plan, `${operation.path}?limit=0`, true)
    await checkRules(t, plan, list, netBoxRulesOf(t, plan, path, operation))
    if (path === ADDRESSES)
      await checkRules(t, plan, await openTargets(plan), netBoxRulesOf(t, plan, TARGETS, operation))
  }
}

/** The server parses the query before it looks at the path, so any id will do. */
async function checkRefusals(t: Test, plan: Plan, { path, filters }: Operation): Promise<void> {
  const isMain = path.startsWith('/api/v1/')
  // One describes a DHCP client, and the other starts a sign-in.
  if (['/api/v1/dhcp/explain', '/api/v1/session/oidc'].includes(path)) return
  const required = filters.filter(one => one.required)
  for (const { name, schema } of filters) {
    const isTyped = schema.type !== 'string' || schema.enum !== undefined
    const values = [...(isTyped ? ['no-such-value'] : []), ...(isMain && name !== 'q' ? [''] : [])]
    const others = required.filter(one => one.name !== name).map(one => `&${one.name}=1`)
    for (const value of values) {
      const url = `${path.replaceAll(/\{\w+\}/g, '1')}?${name}=${value}${others.join('')}`
      const reply = await plan.get(url)
      t.ok(isRefusal(reply) && (!isMain || reply.json.field === name), url)
    }
  }
}

async function checkOtherApis(t: Test, plan: Plan): Promise<void> {
  const operations = await operationsOf(plan, '/openapi.json')
  for (const path of [...Object.keys(lists), ...listsWithoutRules])
    t.ok(
      operations.some(one => one.path === path),
      `${path} has filters`,
    )
  for (const operation of operations) {
    const { path, filters } = operation
    await checkRefusals(t, plan, operation)
    const isLookupInVrf = path.includes('{id}') && filters.every(({ name }) => name === 'vrf')
    if (isLookupInVrf || listsWithoutRules.includes(path)) continue
    const { base = '', rules = {} } = lists[path] ?? {}
    for (const { name } of filters) if (!rules[name]) t.fail(`${path} has no rule for ${name}`)
    await checkRules(t, plan, await openList(plan, `${path}?${base}`, false), rules)
  }
}

t.setTimeout(600_000)
for (let seed = testSeed; seed < testSeed + cases(2); seed++)
  t.test(`filters agree with their predicates, seed ${seed}`, async t => {
    const plan = await openPlan(t, seed)
    await checkNetBox(t, plan)
    await checkOtherApis(t, plan)
  })
