// Forms and API clients send fields without a value. The Subnet and Region APIs ignore an empty filter, and null for
// an optional field is the same as omitting it. properties/filters tests that /api/v1 refuses an empty filter.
import { t } from '../support/tap.js'
import { startIpam } from './region/ipam.js'

t.test('every parameter may be empty, except those that select objects in /api/v1', async t => {
  const ipam = await startIpam(t)
  ipam.addHosts(ipam.addRegion(5, 23), 'a')
  const { document } = ipam.office.harness.openApiValidator ?? {}
  const lists = Object.entries(document?.paths ?? {}).filter(
    ([path, { get }]) => get !== undefined && !path.includes('{') && !path.endsWith('/watch'),
  )
  let tried = 0
  for (const [path, { get }] of lists) {
    const parameters = get?.parameters ?? []
    const optional = parameters.filter(({ in: place, required }) => place === 'query' && !required)
    // Skip endpoints that have no query parameters, or a required one.
    if (optional.length === 0 || optional.length < parameters.filter(p => p.in === 'query').length)
      continue
    const mayBeEmpty = (name = '') =>
      !path.startsWith('/api/v1/') || /^(q|limit|cursor|sort|level)$/.test(name)
    const query = optional.flatMap(({ name }) => (mayBeEmpty(name) ? `${name}=` : [])).join('&')
    const [plain, empty] = [
      await ipam.callAs('admin', 'GET', path),
      await ipam.callAs('admin', 'GET', `${path}?${query}`),
    ]
    t.equal(empty.status, plain.status, `${path}?${query}: ${empty.text.slice(0, 200)}`)
    tried++
  }
  t.ok(tried > 20, `${tried} lists`)
  const filters = { subnet_id: '', start_date: '', end_date: null }
  const request = { report_type: 'utilization', format: 'json', filters }
  t.equal((await ipam.callAs('admin', 'POST', '/api/reports/export', request)).status, 200)
  const wrong = await ipam.callAs('admin', 'GET', '/api/subnets?colour=')
  t.equal(wrong.status, 422, 'an unknown parameter is refused even when empty')
})

t.test('enum values in filters are case-insensitive', async t => {
  const ipam = await startIpam(t)
  ipam.addRegion(5, 23)
  for (const [path, wanted] of [
    ['/ipam/regions?status=active', 1],
    ['/ipam/regions?status=RESERVED', 0],
    ['/api/subnets?sort=Network&order=DESC', 1],
  ] as const) {
    const { json, text } = await ipam.callAs('manager', 'GET', path)
    t.equal((json.results ?? json.data)?.length, wanted, `${path}: ${text.slice(0, 200)}`)
  }
})

t.test('null for an optional field is as if it were left out', async t => {
  const ipam = await startIpam(t)
  for (const [path, body] of [
    [
      '/api/v1/networks',
      { cidr: '10.1.0.0/24', parent: null, prefix_length: null, vrf: null, hold_hours: null },
    ],
    [
      '/api/v1/allocations',
      { network_id: 'net-1', count: null, ip: null, prefix_length: null, custom_fields: null },
    ],
    [
      '/api/v1/allocations/bulk',
      { steps: [{ allocate: { network_id: 'net-1', ip: null }, release: null }] },
    ],
    ['/api/v1/ip-pools', { name: 'p', pool_type: 'ipv4', cidr: '10.2.0.0/24', strategy: null }],
    ['/api/subnets', { network: '10.3.0.0/24', custom_fields: null, tags: null }],
    [
      '/api/custom-fields',
      { entity_type: 'ip', field_name: 'a', field_type: 'text', is_required: null },
    ],
    [
      '/ipam/regions',
      { country: 'US', cidr: null, x_octet: null, y_octet: null, region_name: 'a', tags: null },
    ],
  ] as const) {
    const created = await ipam.callAs('manager', 'POST', path, body)
    t.ok(created.status < 300, `${path}: ${created.text}`)
  }
  for (const [path, body] of [
    ['/api/v1/networks/net-1', { hold_hours: null }],
    ['/api/v1/allocations/alloc-1', { custom_fields: null }],
  ] as const) {
    const before = await ipam.callAs('manager', 'GET', path)
    const same = await ipam.callAs('manager', 'PATCH', path, body)
    t.strictSame([same.status, same.json], [200, before.json], `${path} stays as it is`)
  }
  const users = await ipam.callAs('admin', 'PUT', '/api/users/3', { role: null, theme: 'dark' })
  t.match(users.json, { theme: 'dark', role: 'user' })
  const missing = await ipam.callAs('manager', 'POST', '/api/v1/networks', { cidr: null })
  t.equal(missing.status, 400)
  const required = await ipam.callAs('manager', 'POST', '/api/subnets', { network: null })
  t.match(required.json.error.details, { field: 'network' })
})
