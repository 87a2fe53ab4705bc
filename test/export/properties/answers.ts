// Everything that the APIs say about a node's plan, in a form that does not depend on ids or on history.
import { type Names, portable, withoutImportedSettings } from './portable.js'
import type { Fields, Json, TestNode } from './test-node.js'

/** By the path's pattern, and then by what the answer is about. */
export type Answers = Record<string, Record<string, Json>>

/** Each list, with the paths to ask for each of its items. An item comes after those that its name refers to. */
const lists: Readonly<Record<string, readonly string[]>> = {
  '/api/v1/vrfs': [],
  '/api/v1/networks': [
    '{id}/stats',
    '{id}/free-blocks',
    '{id}/address-counts',
    '{id}/address-list',
  ],
  '/api/v1/networks/outside': [],
  '/api/v1/ranges': [],
  '/api/v1/allocations': [],
  '/api/v1/reservations': [],
  '/api/v1/addresses': [],
  '/api/v1/ip-pools': ['{name}', '{name}/allocations', '{name}/next?prefix_length=30'],
  '/api/v1/number-pools': ['{name}/allocations'],
  '/api/v1/vlans': [],
  '/api/v1/holders': [],
  '/api/v1/zones': ['{name}/records', '{name}/names'],
  '/api/v1/dhcp/scopes': [],
  '/api/v1/custom-fields': [],
  '/api/tags': [],
  '/api/subnets?size=100': [],
  '/ipam/regions?page_size=100': [],
  '/ipam/hosts?page_size=100': [],
}
const netboxLists = [
  ...['vrfs', 'prefixes', 'ip-addresses', 'ip-ranges', 'aggregates', 'rirs', 'roles'].map(inIpam),
  ...['vlans', 'vlan-groups', 'asns', 'asn-ranges', 'route-targets'].map(inIpam),
  ...['tenancy/tenants', 'dcim/sites', 'extras/tags', 'extras/custom-fields'],
].map(path => `/api/${path}/?limit=1000`)
const namingFields = [
  'vrf',
  'network_id',
  'entity_type',
  'display',
  'cidr',
  'network',
  'ip',
  'ip_address',
  'first',
  'pool_name',
  'value',
  'name',
  'field_name',
  'group',
]

function inIpam(name: string): string {
  return `ipam/${name}`
}

export async function answersOf(node: TestNode): Promise<Answers> {
  const names: Names = new Map()
  const found: [pattern: string, name: string, answer: Json][] = []
  const served = (await itemsOf(node, '/api/v1/dhcp/scopes')).map(({ cidr }) => cidr)
  const vrfs = (await itemsOf(node, '/api/v1/vrfs')).map(({ name }) => encodeURIComponent(name))
  const paths = Object.keys(lists).flatMap(list =>
    list === '/api/v1/networks' ? vrfs.map(vrf => `${list}?vrf=${vrf}`) : list,
  )
  for (const list of [...paths, ...netboxLists]) {
    const [base = list] = list.split('?')
    for (const item of await itemsOf(node, list)) {
      const name = nameOf(item, names)
      const id = item.url ?? item.id ?? item.host_id ?? item.region_id
      if (typeof id === 'string' && !names.has(id)) names.set(id, name)
      const isServed = served.includes(item.cidr ?? item.prefix ?? item.network)
      found.push([base, name, isServed ? withoutImportedSettings(item) : item])
      for (const below of lists[base] ?? []) {
        // That strategy chooses by history.
        if (below.includes('next') && Object.values(item).includes('least_recently_released'))
          continue
        const path = below.replace(/{(\w+)}/, (_, field) => encodeURIComponent(item[field]))
        const { status, json } = await node.call('GET', `${base}/${path}`)
        found.push([`${base}/${below}`, name, status === 200 ? json : status])
      }
    }
  }
  const answers: Answers = {}
  for (const [pattern, name, answer] of found) {
    answers[pattern] ??= {}
    const all = [...(answers[pattern][name] ?? []), ...portable([answer], names)]
    if (all.length > 0) answers[pattern][name] = portable(all, names)
  }
  return answers
}

/** Follows the pages of a list. */
export async function itemsOf(node: TestNode, path: string): Promise<Fields[]> {
  const { status, json, text, headers } = await node.call('GET', path)
  if (status !== 200) throw new Error(`GET ${path}: ${status} ${text}`)
  const items = Array.isArray(json)
    ? json
    : Object.values(json.data ?? json)
        .flat()
        .filter(isItem)
  const next = headers.get('link')?.match(/<([^>]*)>; rel="next"/)?.[1]
  if (next === undefined) return items
  const { pathname, search } = new URL(next, node.harness.url + path)
  return [...items, ...(await itemsOf(node, pathname + search))]
}

function isItem(value: Json): boolean {
  return typeof value === 'object' && value !== null && namingFields.some(field => field in value)
}

function nameOf(item: Fields, names: Names): string {
  const parts = namingFields.map(
    field => item[field]?.name ?? names.get(item[field]) ?? item[field],
  )
  return [...new Set(parts.filter(Boolean))].join(' ')
}
