// `/ipam/search`: what each filter matches, the order of results, and paging over regions (/24 networks) and hosts
// together.
import type { Test } from 'tap'
import { SearchIndexBusyError } from '../../../src/store/index.js'
import { t } from '../../support/tap.js'
import { type IpamHarness, startIpam, statusAndCode } from './ipam.js'

const DAY_MS = 86_400_000

type World = { readonly ipam: IpamHarness; readonly regions: readonly number[] }

/**
 * Creates two regions in the US (10.5.23.0/24, 10.5.24.0/24) and one in GB (10.72.0.0/24), with hosts in each. The host
 * "pool" is a range of three addresses. The regions and the first three hosts are a day older than the other hosts.
 */
async function startWithRegions(t: Test): Promise<World> {
  const ipam = await startIpam(t)
  const { gateway } = ipam
  gateway.timeMs -= DAY_MS
  const regions = [
    ipam.addRegion(5, 23, 'Production Network', ['environment=production']),
    ipam.addRegion(5, 24, 'Lab', ['environment=staging', 'wan']),
    ipam.addRegion(72, 0, 'Pre-Production', ['environment=test']),
  ]
  const [production = 0, lab = 0, preProduction = 0] = regions
  ipam.addHosts(production, 'web', 'web-1', 'db-web')
  gateway.timeMs += DAY_MS
  ipam.addHosts(lab, 'web-2')
  ipam.addHosts(preProduction, 'db')
  gateway.apply({
    type: 'allocation.create',
    networkId: preProduction,
    place: { count: 3 },
    hostname: 'pool',
    description: null,
    tags: ['environment=test'],
    ttlMs: null,
    facts: { owner: 'Ops' },
  })
  gateway.apply({
    type: 'region.update',
    id: lab,
    ifRevision: null,
    set: { status: 'Reserved', owner: 'OPS' },
  })
  return { ipam, regions }
}

type Hit = {
  type: string
  region_name: string
  hostname?: string
  ip_address?: string
  relevance_score: number
}
const nameOf = ({ type, region_name, hostname }: Hit) => (type === 'host' ? hostname : region_name)

const search = (ipam: IpamHarness, parameters: Record<string, string | number>) => {
  const query = new URLSearchParams()
  for (const [name, value] of Object.entries(parameters)) query.set(name, String(value))
  return ipam.callAs('reader', 'GET', `/ipam/search?${query}`)
}
const foundNames = async (ipam: IpamHarness, parameters: Record<string, string | number>) => {
  const { status, json, text } = await search(ipam, parameters)
  if (status !== 200) throw new Error(text)
  return json.results.map(nameOf)
}

const everything = [
  'Production Network',
  'Lab',
  'Pre-Production',
  'web',
  'web-1',
  'db-web',
  'web-2',
  'db',
  'pool',
]

t.test('the response format of a search', async t => {
  const { ipam, regions } = await startWithRegions(t)
  const { json } = await search(ipam, { ip_range: '10.5.23.1-10.5.23.1' })
  const region = {
    region_name: 'Production Network',
    region_id: ipam.uuid('region', regions[0] ?? 0),
  }
  const sharedFields = {
    country: 'United States',
    country_code: 'US',
    utilization: 1.2,
    relevance_score: 1,
  }
  t.match(json.results[1].host_id, /^[0-9a-f-]{36}$/)
  delete json.results[1].host_id
  t.strictSame(json, {
    results: [
      { type: 'region', ...region, ...sharedFields, cidr: '10.5.23.0/24', status: 'Active' },
      { type: 'host', ...region, ...sharedFields, ip_address: '10.5.23.1', hostname: 'web' },
    ],
    pagination: {
      page: 1,
      page_size: 50,
      total_count: 2,
      total_pages: 1,
      has_next: false,
      has_prev: false,
    },
  })
})

t.test('without filters everything is returned: regions first, then by address', async t => {
  const { ipam } = await startWithRegions(t)
  t.same(await foundNames(ipam, {}), everything)
  t.same(await foundNames(ipam, { resource_type: 'region' }), everything.slice(0, 3))
  t.same(await foundNames(ipam, { resource_type: 'host' }), everything.slice(3))
})

t.test('each filter selects the expected results, and filters combine with AND', async t => {
  const { ipam } = await startWithRegions(t)
  const cases: [Record<string, string>, string[]][] = [
    [{ ip_address: '10.5.2' }, ['Production Network', 'Lab', 'web', 'web-1', 'db-web', 'web-2']],
    [{ ip_address: '10.5.23.2' }, ['web-1', 'Production Network']],
    // An address in the middle of a range.
    [{ ip_address: '10.72.0.3' }, ['Pre-Production', 'pool']],
    [{ ip_address: '10.9' }, []],
    [{ cidr: '10.5.0.0/16' }, ['Production Network', 'Lab', 'web', 'web-1', 'db-web', 'web-2']],
    [{ cidr: '10.5.23.0/31' }, ['Production Network', 'web']],
    [{ ip_range: '10.5.23.3-10.5.24.9' }, ['Production Network', 'Lab', 'db-web', 'web-2']],
    [{ cidr: '10.5.23.0/24', ip_range: '10.5.24.0-10.5.24.9' }, []],
    [{ hostname: 'WEB' }, ['web', 'web-1', 'web-2', 'db-web']],
    [{ hostname: 'web', region_name: 'lab' }, ['web-2']],
    [{ region_name: 'lab' }, ['Lab', 'web-2']],
    [{ country: 'gb' }, ['Pre-Production', 'db', 'pool']],
    [{ country: 'United Kingdom', continent: 'Asia' }, []],
    [{ country: 'Atlantis' }, []],
    [{ continent: 'europe', resource_type: 'host' }, ['db', 'pool']],
    [{ status: 'Reserved' }, ['Lab', 'web-2']],
    [{ owner: 'ops' }, ['Lab', 'pool']],
    [{ created_after: '2025-11-12' }, ['web-2', 'db', 'pool']],
    [{ created_before: '2025-11-12', resource_type: 'host' }, ['web', 'web-1', 'db-web']],
    [{ q: 'web' }, ['web', 'web-1', 'web-2', 'db-web']],
    [{ q: 'prod' }, ['Production Network', 'Pre-Production']],
    [{ q: '10.72.' }, ['Pre-Production', 'db', 'pool']],
    [{ hostname: ' ' }, everything],
  ]
  for (const [filters, wanted] of cases)
    t.same(await foundNames(ipam, filters), wanted, JSON.stringify(filters))
})

t.test('tags combine with AND or OR, and a key may appear twice', async t => {
  const { ipam } = await startWithRegions(t)
  const tagged = (tags: string) => foundNames(ipam, { tags })
  t.same(
    await tagged('{"logic":"OR","tags":{"environment":"production","environment":"staging"}}'),
    ['Production Network', 'Lab'],
  )
  t.same(await tagged('{"logic":"AND","tags":{"environment":"staging","wan":""}}'), ['Lab'])
  t.same(await tagged('{"logic":"AND","tags":{"environment":"test","wan":""}}'), [])
  t.same(await tagged('{"tags":{"environment":["test"]}}'), ['Pre-Production', 'pool'])
  t.same(await tagged('{"tags":{}}'), everything)
  t.equal(statusAndCode(await search(ipam, { tags: '{' })), '400 validation_error')
})

t.test('an exact match ranks above a prefix match, and that above a substring match', async t => {
  const { ipam } = await startWithRegions(t)
  const scores = async (filters: Record<string, string>) =>
    (await search(ipam, filters)).json.results.map((hit: Hit) => [nameOf(hit), hit.relevance_score])
  t.same(await scores({ hostname: 'web' }), [
    ['web', 1],
    ['web-1', 0.9],
    ['web-2', 0.9],
    ['db-web', 0.8],
  ])
  t.same(await scores({ region_name: 'production', resource_type: 'region' }), [
    ['Production Network', 0.9],
    ['Pre-Production', 0.8],
  ])
  t.same(await scores({ region_name: 'production', hostname: 'db' }), [
    ['db', 1],
    ['db-web', 0.9],
  ])
  t.same(await scores({ region_name: 'pre-production' }), [
    ['Pre-Production', 1],
    ['db', 0.9],
    ['pool', 0.9],
  ])
})

t.test(
  'an address suffix finds hosts, and their region too if the suffix has the third octet',
  async t => {
    const { ipam } = await startWithRegions(t)
    t.strictSame(await foundNames(ipam, { q: '.1' }), ['web', 'web-2', 'db'])
    t.strictSame(await foundNames(ipam, { q: '.23.2' }), ['web-1', 'Production Network'])
    t.strictSame(await foundNames(ipam, { q: '.5.24.1' }), ['web-2', 'Lab'])
    t.strictSame(await foundNames(ipam, { q: '.5.1' }), [], '10.5.23.0/24 has no such address')
  },
)

t.test('regions and hosts are sorted together by sort_by', async t => {
  const { ipam } = await startWithRegions(t)
  const lab = ['Lab', 'web-2']
  const production = ['Production Network', 'web', 'web-1', 'db-web']
  const preProduction = ['Pre-Production', 'db', 'pool']
  const cases: [string, string[]][] = [
    [
      'country:asc',
      [...preProduction, 'Production Network', 'Lab', 'web', 'web-1', 'db-web', 'web-2'],
    ],
    ['utilization:desc', [...preProduction, ...production, ...lab]],
    ['country:desc,utilization:asc', [...lab, ...production, ...preProduction]],
    ['region_name', [...lab, ...preProduction, ...production]],
    [
      'ip_address:desc',
      [
        'pool',
        'db',
        'Pre-Production',
        'web-2',
        'Lab',
        'db-web',
        'web-1',
        'web',
        'Production Network',
      ],
    ],
    [
      'hostname',
      [
        'db',
        'db-web',
        'pool',
        'web',
        'web-1',
        'web-2',
        'Production Network',
        'Lab',
        'Pre-Production',
      ],
    ],
    [
      'type:asc,hostname:desc',
      [
        'web-2',
        'web-1',
        'web',
        'pool',
        'db-web',
        'db',
        'Pre-Production',
        'Lab',
        'Production Network',
      ],
    ],
    [
      'type:desc,region_name:asc',
      [
        'Lab',
        'Pre-Production',
        'Production Network',
        'web-2',
        'db',
        'pool',
        'web',
        'web-1',
        'db-web',
      ],
    ],
    [
      'country:asc,hostname:desc',
      [
        'Pre-Production',
        'pool',
        'db',
        'Lab',
        'Production Network',
        'web-2',
        'web-1',
        'web',
        'db-web',
      ],
    ],
    [
      'country:asc,type:asc,hostname',
      [
        'db',
        'pool',
        'Pre-Production',
        'db-web',
        'web',
        'web-1',
        'web-2',
        'Production Network',
        'Lab',
      ],
    ],
  ]
  for (const [sort_by, wanted] of cases)
    t.same(await foundNames(ipam, { sort_by }), wanted, sort_by)
  const { json } = await search(ipam, { hostname: 'web', sort_by: 'relevance_score' })
  const scores: number[] = json.results.map((hit: Hit) => hit.relevance_score)
  t.ok(new Set(scores).size > 1)
  t.same(
    scores,
    scores.toSorted((one, other) => other - one),
    'the best match first',
  )
})

t.test('an invalid sort_by is refused', async t => {
  const { ipam } = await startWithRegions(t)
  const refusalFor = async (sort_by: string, more = {}) =>
    statusAndCode(await search(ipam, { sort_by, ...more }))
  t.equal(await refusalFor('colour:asc'), '400 validation_error')
  t.equal(await refusalFor('country:up'), '400 validation_error')
  t.equal(await refusalFor('country:asc:desc'), '400 validation_error')
  t.equal(await refusalFor('relevance:asc'), '400 validation_error')
  t.equal(await refusalFor('country:asc,relevance', { hostname: 'web' }), '400 validation_error')
})

t.test('pages of any size add up to the full list, in every sort order', async t => {
  const { ipam } = await startWithRegions(t)
  const orders = [
    '',
    'country:asc',
    'utilization:desc',
    'hostname:asc',
    'created_at:desc',
    'type:asc',
  ]
  for (const sort_by of orders) {
    const whole = await foundNames(ipam, { sort_by })
    for (const page_size of [1, 2, 4]) {
      const pages: string[] = []
      for (let page = 1; page <= Math.ceil(9 / page_size); page++) {
        pages.push(...(await foundNames(ipam, { sort_by, page, page_size })))
      }
      t.same(pages, whole, `sorted by ${sort_by}, in pages of ${page_size}`)
    }
  }
  const { json } = await search(ipam, { page: 2, page_size: 4 })
  t.strictSame(json.pagination, {
    page: 2,
    page_size: 4,
    total_count: 9,
    total_pages: 3,
    has_next: true,
    has_prev: true,
  })
  t.same(await foundNames(ipam, { page: 7 }), [], 'past the last page')
})

t.test('a cached search is invalidated by a write', async t => {
  const { ipam, regions } = await startWithRegions(t)
  t.same(await foundNames(ipam, { hostname: 'fresh' }), [])
  ipam.addHosts(regions[0] ?? 0, 'fresh')
  t.same(await foundNames(ipam, { hostname: 'fresh' }), ['fresh'])
  ipam.gateway.apply({
    type: 'region.retire',
    id: regions[0] ?? 0,
    ifRevision: null,
    cascade: true,
    reason: null,
  })
  t.same(await foundNames(ipam, { hostname: 'fresh' }), [], 'its region is gone')
})

t.test('invalid filters and parameters are refused', async t => {
  const { ipam } = await startWithRegions(t)
  const refused: Record<string, string>[] = [
    { ip_address: 'web' },
    { cidr: '10.5.0.0/33' },
    { cidr: '2001:db8::/32' },
    { ip_range: '10.5.0.1' },
    { ip_range: '10.5.0.9-10.5.0.1' },
    { q: 'web', hostname: 'db' },
    { q: '10.5.', ip_address: '10.' },
    { created_after: '2025-02-30' },
    { resource_type: 'country' },
    { status: 'Retired' },
    { page_size: '101' },
    { colour: 'blue' },
  ]
  for (const filters of refused) {
    t.equal(
      statusAndCode(await search(ipam, filters)),
      '400 validation_error',
      JSON.stringify(filters),
    )
  }
})

t.test('while the search index is rebuilt, the answer is 503', async t => {
  const { ipam } = await startWithRegions(t)
  ipam.gateway.store.searchIndex.hosts = () => Promise.reject(new SearchIndexBusyError(40))
  const { status, headers } = await search(ipam, { hostname: 'web' })
  t.equal(status, 503)
  t.ok(Number(headers.get('retry-after')) > 0)
})
