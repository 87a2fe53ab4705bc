// Derives the requests for a route from its query schema, so that a new filter is measured without being listed.
import type { TSchema } from '@sinclair/typebox'
import type { Route } from '../../../src/http/route.js'
import type { Samples } from './samples.js'

type Query = { readonly [name: string]: string }
/** `variant` is a parameter's name, `name=value` for one of several choices, `plain` or `wide`. */
export type Request = { readonly variant: string; readonly url: string }

/** Small enough that a page is full in both companies. */
const PAGE_SIZE = '3'
export const PAGE_SIZE_NAMES = ['limit', 'size', 'page_size']
/** Here `limit` starts a search, so it is measured as a filter. */
const TREE_PATH = '/api/v1/networks/tree'
const PAGED_ONLY_WITH_ALL = ['/ipam/shares', '/ipam/webhooks']
/** Another name for the page size, which every request has already. */
const SIZE_ALIAS = '/api/v1/changes?size'
/** Parameters that are measured together with another one. */
const COMPANIONS: { readonly [name: string]: readonly string[] } = {
  value: ['field'],
  format: ['site', 'vrf', 'domain'],
  'format=reverse-zone': ['network', 'domain'],
  '/api/v1/allocations?vrf': ['ip'],
}
/** Common filters that a route accepts although its schema does not list them. */
const UNDECLARED: { readonly [path: string]: readonly string[] } = {
  '/api/plugins/prometheus-sd/ip-addresses/': ['tag', 'parent', 'tenant', 'q'],
  '/api/ipam/ip-addresses/': ['cf_asset', 'dns_name__ic'],
}

export function requestsOf(route: Route, samples: Samples): Request[] {
  const [path] = route.paths
  const schemas: { readonly [name: string]: TSchema } = route.query?.properties ?? {}
  const valuesOf = (name: string): string[] => {
    const schema = schemas[name]
    if (schema?.enum) return schema.enum.map(String)
    if (schema?.type === 'boolean') return [String(schema.default !== true)]
    const sample = samples.filters[`${path}?${name}`] ?? samples.filters[name]
    return [String(sample ?? schema?.examples?.[0] ?? Math.max(1, schema?.minimum ?? 1))]
  }
  const queryOf = (names: readonly string[]): Query =>
    Object.fromEntries(
      names.filter(name => name in schemas).map(name => [name, valuesOf(name)[0] ?? '']),
    )
  const sizeName = path === TREE_PATH ? undefined : PAGE_SIZE_NAMES.find(name => name in schemas)
  const base = {
    ...queryOf(route.query?.required ?? []),
    ...(PAGED_ONLY_WITH_ALL.includes(path) && { all: 'true' }),
    ...(sizeName && { [sizeName]: PAGE_SIZE }),
  }
  const urlOf = (query: Query, values = samples.paths) => {
    const filled = path.replace(/\/:\w+/g, (_, at) => `/${values[path.slice(0, at)] ?? 1}`)
    return `${filled}?${new URLSearchParams({ ...base, ...query })}`
  }
  // A cursor cannot be made up, so the second page is measured by following the link in the first.
  const isCursor = (name: string) =>
    name === 'cursor' || (name === 'after' && !(`${path}?after` in samples.filters))
  const isRefused = (name: string) => schemas[name]?.description?.startsWith('Not supported:')
  // The inventory declares hundreds of variants such as `name__n`, which are too many to measure.
  const declared = Object.keys(schemas).filter(name => !name.includes('__') && !isRefused(name))
  const filtered = [...declared, ...(UNDECLARED[path] ?? [])]
    .filter(name => !(name in base) && !isCursor(name) && `${path}?${name}` !== SIZE_ALIAS)
    .flatMap(name =>
      valuesOf(name).map((value, _, values) => ({
        variant: values.length > 1 ? `${name}=${value}` : name,
        url: urlOf({
          ...queryOf(
            COMPANIONS[`${path}?${name}`] ??
              COMPANIONS[`${name}=${value}`] ??
              COMPANIONS[name] ??
              [],
          ),
          [name]: value,
        }),
      })),
    )
  const plain = { variant: 'plain', url: urlOf({}) }
  const wide = { variant: 'wide', url: urlOf({}, { ...samples.paths, ...samples.widePaths }) }
  return [plain, ...(wide.url === plain.url ? [] : [wide]), ...filtered]
}
