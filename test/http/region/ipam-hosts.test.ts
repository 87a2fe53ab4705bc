// The `/ipam/hosts` endpoints. A host is an allocation in a region (a network 10.X.Y.0/24, where X identifies the
// country), whichever API created it.
import { t } from '../../support/tap.js'
import { type IpamHarness, startIpam, statusAndCode } from './ipam.js'

const NOW = '2025-11-12T10:00:00Z'
const hostFields = {
  device_type: 'VM',
  os_type: 'Ubuntu 22.04',
  application: 'PostgreSQL',
  cost_center: 'CC-1',
  owner: 'Database Team',
  purpose: 'Orders',
  description: 'Primary',
  notes: 'Ask first\nthen restart',
  tags: { environment: 'production' },
}

/** Starts a server with the region 10.5.23.0/24. */
async function start(t: Parameters<typeof startIpam>[0]) {
  const ipam = await startIpam(t)
  const network = ipam.addRegion(5, 23, 'Production')
  return { ipam, network, region: ipam.uuid('region', network) }
}

const hostPath = (ipam: IpamHarness, id: number) => `/ipam/hosts/${ipam.uuid('host', id)}`

t.test('a host gets the lowest free address, and is read by its id and its address', async t => {
  const { ipam, region } = await start(t)
  const next = await ipam.callAs('reader', 'GET', `/ipam/hosts/preview-next?region_id=${region}`)
  t.strictSame(next.json, {
    region_id: region,
    ip_address: '10.5.23.1',
    x_octet: 5,
    y_octet: 23,
    z_octet: 1,
  })
  const body = { region_id: region, hostname: 'DB-Server-01', ...hostFields, device_type: 'vm' }
  const created = await ipam.callAs('manager', 'POST', '/ipam/hosts', body)
  t.equal(created.status, 201, created.text)
  const { host_id: id, ...fields } = created.json
  t.strictSame(fields, {
    hostname: 'db-server-01',
    ip_address: '10.5.23.1',
    x_octet: 5,
    y_octet: 23,
    z_octet: 1,
    region_id: region,
    region_name: 'Production',
    country_code: 'US',
    ...hostFields,
    status: 'Active',
    created_by: 'manager',
    created_at: NOW,
    updated_at: NOW,
    expires_at: null,
  })
  t.equal(created.headers.get('location'), `/ipam/hosts/${id}`)
  for (const path of [`/ipam/hosts/${id}`, '/ipam/hosts/by-ip/10.5.23.1']) {
    const read = await ipam.callAs('reader', 'GET', path)
    t.strictSame(read.json, created.json, path)
    t.equal(read.headers.get('etag'), created.headers.get('etag'))
  }
  const twice = await ipam.callAs('manager', 'POST', '/ipam/hosts', body)
  t.equal(statusAndCode(twice), '409 conflict')
  t.equal(twice.json.details.existing_id, id)
  const other = await ipam.callAs('manager', 'POST', '/ipam/hosts', { ...body, hostname: 'b' })
  t.equal(other.json.ip_address, '10.5.23.2')
  t.equal((await ipam.callAs('reader', 'GET', '/api/ips/10.5.23.2')).json.hostname, 'b')
})

t.test('an address or range allocated through /api/v1 is a host, but a block is not', async t => {
  const { ipam, network } = await start(t)
  const allocate = (place: object) =>
    ipam.callAs('manager', 'POST', '/api/v1/allocations', {
      network_id: `net-${network}`,
      ...place,
    })
  await allocate({ ip: '10.5.23.7', hostname: 'seven', ttl_hours: 1 })
  await allocate({ count: 3 })
  await allocate({ prefix_length: 28 })
  const seven = await ipam.callAs('reader', 'GET', '/ipam/hosts/by-ip/10.5.23.7')
  t.match(seven.json, { hostname: 'seven', device_type: null, tags: {} })
  t.equal(seven.json.expires_at, '2025-11-12T11:00:00Z')
  const range = await ipam.callAs('reader', 'GET', '/ipam/hosts/by-ip/10.5.23.2')
  t.match(range.json, { ip_address: '10.5.23.1', end_ip_address: '10.5.23.3', hostname: null })
  for (const ip of ['10.5.23.17', '10.5.23.200', '10.6.0.1', '::1'])
    t.equal(
      statusAndCode(await ipam.callAs('reader', 'GET', `/ipam/hosts/by-ip/${ip}`)),
      '404 not_found',
      ip,
    )
  const wrong = await ipam.callAs('reader', 'GET', '/ipam/hosts/by-ip/10.5.23.999')
  t.equal(statusAndCode(wrong), '400 validation_error')
  t.match(wrong.json.details.ip_address, /^Octet 999 is above 255$/)
  t.equal(statusAndCode(await ipam.callAs('reader', 'GET', hostPath(ipam, 3))), '404 not_found')
  const { json } = await ipam.callAs('reader', 'POST', '/ipam/hosts/bulk-lookup', {
    host_ids: [ipam.uuid('host', 1), ipam.uuid('host', 3), 'nobody', ipam.uuid('host', 2)],
  })
  t.strictSame(json.results, [seven.json, range.json])
  t.strictSame(json.not_found, [ipam.uuid('host', 3), 'nobody'])
  const byIp = await ipam.callAs('reader', 'POST', '/ipam/hosts/bulk-lookup', {
    ip_addresses: ['10.5.23.7', '10.5.23.99'],
  })
  t.strictSame(byIp.json, { results: [seven.json], not_found: ['10.5.23.99'] })
})

t.test('a batch of hosts is created, all or none', async t => {
  const { ipam, region } = await start(t)
  const body = { region_id: region, count: 3, hostname_prefix: 'Web', tags: { tier: '1' } }
  const created = await ipam.callAs('manager', 'POST', '/ipam/hosts/batch', body)
  t.equal(created.status, 201, created.text)
  t.equal(created.json.count, 3)
  t.match(created.json.hosts, [
    { hostname: 'web-001', ip_address: '10.5.23.1', tags: { tier: '1' } },
    { hostname: 'web-002', ip_address: '10.5.23.2' },
    { hostname: 'web-003', ip_address: '10.5.23.3' },
  ])
  t.equal(
    statusAndCode(await ipam.callAs('manager', 'POST', '/ipam/hosts/batch', body)),
    '409 conflict',
  )
  for (const count of [0, 101]) {
    const wrong = await ipam.callAs('manager', 'POST', '/ipam/hosts/batch', { ...body, count })
    t.strictSame(wrong.json.details, { count: 'Must be between 1 and 100' })
  }
  const badPrefix = await ipam.callAs('manager', 'POST', '/ipam/hosts/batch', {
    ...body,
    hostname_prefix: 'a_b',
  })
  t.strictSame(Object.keys(badPrefix.json.details), ['hostname_prefix'], badPrefix.text)
  const hundred = { ...body, hostname_prefix: 'a', count: 100 }
  for (const hostname_prefix of ['a', 'b'])
    await ipam.callAs('manager', 'POST', '/ipam/hosts/batch', { ...hundred, hostname_prefix })
  const overCapacity = await ipam.callAs('manager', 'POST', '/ipam/hosts/batch', {
    ...hundred,
    hostname_prefix: 'c',
  })
  t.equal(statusAndCode(overCapacity), '409 conflict')
  t.match(overCapacity.json.details, { wanted: '100', free: '51' })
})

t.test('a host is updated only with its current ETag', async t => {
  const { ipam, network } = await start(t)
  const [id = 0] = ipam.addHosts(network, 'a', 'b')
  const path = hostPath(ipam, id)
  const read = await ipam.callAs('reader', 'GET', path)
  const etag = { 'if-match': String(read.headers.get('etag')) }
  const update = { hostname: 'C', status: 'Active', ...hostFields, device_type: 'container' }
  const changed = await ipam.callAs('manager', 'PATCH', path, update, etag)
  t.strictSame(changed.json, {
    ...read.json,
    ...hostFields,
    hostname: 'c',
    device_type: 'Container',
  })
  t.equal(
    statusAndCode(await ipam.callAs('manager', 'PATCH', path, update, etag)),
    '412 revision_mismatch',
  )
  const cleared = await ipam.callAs('manager', 'PATCH', path, {
    os_type: '',
    notes: null,
    tags: {},
  })
  t.strictSame(cleared.json, { ...changed.json, os_type: null, notes: null, tags: {} })
  const rows = [
    [{ hostname: 'b' }, '409 conflict'],
    [{ hostname: '-b-' }, '400 validation_error', 'hostname'],
    [{ device_type: 'toaster' }, '400 validation_error', 'device_type'],
    [{ status: 'Reserved' }, '400 validation_error', 'status'],
    [{ status: 'Released', owner: 'x' }, '400 validation_error', 'status'],
    [{ status: 'gone' }, '400 validation_error', 'status'],
    [{ tags: { a: 'ü/ü' } }, '400 validation_error'],
    [{}, '400 validation_error', 'body'],
  ] as const
  for (const [body, refused, field] of rows) {
    const answer = await ipam.callAs('manager', 'PATCH', path, body)
    t.equal(statusAndCode(answer), refused, JSON.stringify(body))
    if (field !== undefined) t.ok(answer.json.details[field], JSON.stringify(answer.json))
  }
})

t.test('a host is released once, and a retry gets the same response', async t => {
  const { ipam, network } = await start(t)
  const [a = 0, b = 0, c = 0] = ipam.addHosts(network, 'a', 'b', 'c')
  const path = hostPath(ipam, a)
  t.equal(statusAndCode(await ipam.callAs('manager', 'DELETE', path)), '400 validation_error')
  t.equal(statusAndCode(await ipam.callAs('reader', 'DELETE', `${path}?reason=x`)), '403 forbidden')
  const key = { 'idempotency-key': 'release-1' }
  const gone = await ipam.callAs('manager', 'DELETE', `${path}?reason=old`, undefined, key)
  t.strictSame(gone.json, {
    status: 'success',
    message: 'The host was released.',
    host_id: ipam.uuid('host', a),
    ip_address: '10.5.23.1',
  })
  const again = await ipam.callAs('manager', 'DELETE', `${path}?reason=old`, undefined, key)
  t.strictSame([again.status, again.json], [200, gone.json])
  const withoutKey = await ipam.callAs('manager', 'DELETE', `${path}?reason=old`)
  t.equal(statusAndCode(withoutKey), '404 not_found')
  t.equal(withoutKey.json.message, `Host not found: ${ipam.uuid('host', a)}.`)
  t.equal(statusAndCode(await ipam.callAs('reader', 'GET', path)), '404 not_found')
  t.equal(
    statusAndCode(await ipam.callAs('manager', 'PATCH', path, { owner: 'x' })),
    '404 not_found',
  )
  const released = await ipam.callAs('manager', 'PATCH', hostPath(ipam, b), { status: 'Released' })
  t.match(released.json, { status: 'Released', hostname: 'b', region_name: 'Production' })
  t.equal(
    statusAndCode(await ipam.callAs('manager', 'PATCH', hostPath(ipam, b), { status: 'Released' })),
    '404 not_found',
  )
  const stale = { 'if-match': '"1"' }
  const kept = await ipam.callAs(
    'manager',
    'DELETE',
    `${hostPath(ipam, c)}?reason=x`,
    undefined,
    stale,
  )
  t.equal(statusAndCode(kept), '412 revision_mismatch')
})

t.test('many hosts are released at once, all or none', async t => {
  const { ipam, network } = await start(t)
  const ids = ipam.addHosts(network, 'a', 'b', 'c').map(id => ipam.uuid('host', id))
  const path = '/ipam/hosts/bulk-release'
  const [a, b, c] = ids
  t.equal(
    statusAndCode(await ipam.callAs('manager', 'POST', path, { host_ids: ids })),
    '400 validation_error',
  )
  const twice = { host_ids: [a, a], reason: 'old' }
  t.equal(statusAndCode(await ipam.callAs('manager', 'POST', path, twice)), '400 validation_error')
  const otherCase = { host_ids: [a, a?.toUpperCase()], reason: 'old' }
  const same = await ipam.callAs('manager', 'POST', path, otherCase)
  t.strictSame(same.json.details, { host_ids: 'Must be listed only once' })
  await ipam.callAs('manager', 'POST', path, { host_ids: [c], reason: 'old' })
  const oneGone = await ipam.callAs('manager', 'POST', path, { host_ids: [a, c], reason: 'old' })
  t.equal(statusAndCode(oneGone), '404 not_found')
  t.equal(oneGone.json.message, `Host not found: ${c}.`)
  const done = await ipam.callAs('manager', 'POST', path, { host_ids: [a, b], reason: 'old' })
  t.strictSame(done.json, {
    status: 'success',
    message: '2 hosts were released.',
    host_ids: [a, b],
    hosts_released: 2,
  })
})

t.test('a Reserved region hands out no address', async t => {
  const { ipam, region } = await start(t)
  await ipam.callAs('manager', 'PATCH', `/ipam/regions/${region}`, { status: 'Reserved' })
  const refused = await ipam.callAs('manager', 'POST', '/ipam/hosts', {
    region_id: region,
    hostname: 'a',
  })
  t.equal(statusAndCode(refused), '409 conflict')
  t.equal(refused.json.details.region_id, region)
  const next = await ipam.callAs('reader', 'GET', `/ipam/hosts/preview-next?region_id=${region}`)
  t.equal(statusAndCode(next), '409 conflict')
  const unknownRegion = await ipam.callAs('manager', 'POST', '/ipam/hosts', {
    region_id: 'x',
    hostname: 'a',
  })
  t.equal(statusAndCode(unknownRegion), '404 not_found')
})

t.test('a host has comments', async t => {
  const { ipam, network } = await start(t)
  const [id = 0] = ipam.addHosts(network, 'a')
  const path = `${hostPath(ipam, id)}/comments`
  const comment = await ipam.callAs('manager', 'POST', path, { text: 'Noisy fan' })
  t.equal(comment.status, 201)
  t.strictSame((await ipam.callAs('reader', 'GET', path)).json.results, [comment.json])
  const unknownHostPath = `${hostPath(ipam, 99)}/comments`
  t.equal(
    statusAndCode(await ipam.callAs('manager', 'POST', unknownHostPath, { text: 'x' })),
    '404 not_found',
  )
  t.equal(statusAndCode(await ipam.callAs('reader', 'GET', unknownHostPath)), '404 not_found')
})

t.test('/ipam/interpret gives the country, region and host of an address, if any', async t => {
  const { ipam, network, region } = await start(t)
  ipam.addHosts(network, 'a')
  const interpret = (ip_address: string) =>
    ipam.callAs('reader', 'POST', '/ipam/interpret', { ip_address })
  const whole = (await interpret('10.5.23.1')).json
  t.match(whole, {
    ip_address: '10.5.23.1',
    x_octet: 5,
    y_octet: 23,
    z_octet: 1,
    continent: 'North America',
    country: { country_code: 'US', country: 'United States', x_start: 1, x_end: 31 },
    region: { region_id: region, region_name: 'Production', host_count: 1 },
    host: { hostname: 'a', ip_address: '10.5.23.1' },
  })
  const free = (await interpret('10.5.23.2')).json
  t.equal(free.region.region_id, region)
  t.notOk('host' in free)
  t.strictSame((await interpret('10.0.1.2')).json, {
    ip_address: '10.0.1.2',
    x_octet: 0,
    y_octet: 1,
    z_octet: 2,
  })
  for (const ip of ['192.168.1.1', '::1', 'x', '10.1.2'])
    t.strictSame(Object.keys((await interpret(ip)).json.details), ['ip_address'], ip)
})

t.test('hosts are listed newest first, with paging and filters', async t => {
  const { ipam, network, region } = await start(t)
  const other = ipam.uuid('region', ipam.addRegion(5, 24))
  for (const body of [
    { region_id: region, hostname: 'alpha', owner: 'Ops', device_type: 'VM' },
    { region_id: other, hostname: 'beta', owner: 'ops' },
    { region_id: region, hostname: 'gamma-alpha', device_type: 'Storage' },
  ]) {
    ipam.gateway.timeMs += 1000
    await ipam.callAs('manager', 'POST', '/ipam/hosts', body)
  }
  const names = async (query: string) => {
    const { json } = await ipam.callAs('reader', 'GET', `/ipam/hosts?${query}`)
    return json.results.map(({ hostname }: { hostname: string }) => hostname)
  }
  t.strictSame(await names(''), ['gamma-alpha', 'beta', 'alpha'])
  t.strictSame(await names(`region_id=${region}`), ['gamma-alpha', 'alpha'])
  t.strictSame(await names(`region_id=${ipam.uuid('region', network + 9)}`), [])
  t.strictSame(await names('region_id=nothing'), [])
  t.strictSame(await names('hostname=ALPHA'), ['gamma-alpha', 'alpha'])
  t.strictSame(await names('device_type=storage'), ['gamma-alpha'])
  t.strictSame(await names('owner=OPS&status=Active'), ['beta', 'alpha'])
  t.strictSame(await names('status=Released'), [])
  const { json } = await ipam.callAs('reader', 'GET', '/ipam/hosts?page=2&page_size=2')
  t.match(json, { results: [{ hostname: 'alpha' }] })
  t.match(json.pagination, { page: 2, total_count: 3, total_pages: 2, has_next: false })
  t.strictSame(Object.keys(json), ['results', 'pagination'])
  const empty = await ipam.callAs(
    'reader',
    'GET',
    '/ipam/hosts?owner=&device_type=&status=&region_id=',
  )
  t.equal(empty.json.pagination.total_count, 3, 'an empty filter is ignored')
})

t.test('a host deleted with its region is a 404 that names the requested UUID', async t => {
  const { ipam, network, region } = await start(t)
  const [id = 0] = ipam.addHosts(network, 'a')
  await ipam.callAs('manager', 'DELETE', `/ipam/regions/${region}?reason=old&cascade=true`)
  const [path, uuid] = [hostPath(ipam, id), ipam.uuid('host', id)]
  for (const [method, target, body] of [
    ['GET', path],
    ['PATCH', path, { owner: 'x' }],
    ['DELETE', `${path}?reason=x`],
    ['POST', `${path}/comments`, { text: 'x' }],
    ['POST', '/ipam/shares', { resource_type: 'host', resource_id: uuid }],
  ] as const) {
    const response = await ipam.callAs('manager', method, target, body)
    t.equal(statusAndCode(response), '404 not_found', target)
    t.equal(response.json.message, `Host not found: ${uuid}.`, `${method} ${target}`)
  }
})
