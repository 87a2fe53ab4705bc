// Countries and regions under `/ipam`. A region is a network 10.X.Y.0/24, and each country owns a range of X.
import { t } from '../../support/tap.js'
import { type IpamHarness, startIpam, statusAndCode } from './ipam.js'

const NOW = '2025-11-12T10:00:00Z'
const production = {
  region_name: 'Production Network',
  description: 'Primary production environment',
  owner: 'DevOps Team',
  tags: { environment: 'production', department: 'engineering', bare: '' },
}

async function createRegion(ipam: IpamHarness, body: object) {
  const made = await ipam.callAs('manager', 'POST', '/ipam/regions', body)
  if (made.status !== 201) throw new Error(made.text)
  return made.json
}

t.test(
  'a new region gets the lowest free /24 of its country, and can be read and updated',
  async t => {
    const ipam = await startIpam(t)
    const created = await ipam.callAs('manager', 'POST', '/ipam/regions', {
      country: 'us',
      ...production,
    })
    t.equal(created.status, 201, created.text)
    const { region_id: id, ...fields } = created.json
    t.strictSame(fields, {
      region_name: 'Production Network',
      country: 'United States',
      country_code: 'US',
      continent: 'North America',
      x_octet: 1,
      y_octet: 0,
      cidr: '10.1.0.0/24',
      description: 'Primary production environment',
      owner: 'DevOps Team',
      status: 'Active',
      tags: production.tags,
      utilization: 0,
      utilization_percentage: 0,
      host_count: 0,
      allocated_hosts: 0,
      capacity: 254,
      created_by: 'manager',
      created_at: NOW,
      updated_at: NOW,
    })
    t.equal(created.headers.get('location'), `/ipam/regions/${id}`)
    for (const path of [`/ipam/regions/${id}`, `/api/v1/ipam/regions/${id.toUpperCase()}`]) {
      const read = await ipam.callAs('reader', 'GET', path)
      t.strictSame(read.json, created.json, path)
      t.equal(read.headers.get('etag'), created.headers.get('etag'))
    }
    const etag = { 'if-match': String(created.headers.get('etag')) }
    const update = { status: 'Reserved', owner: null, tags: { tier: '1' } }
    const path = `/ipam/regions/${id}`
    const changed = await ipam.callAs('manager', 'PATCH', path, update, etag)
    t.strictSame(changed.json, { ...created.json, ...update })
    const stale = await ipam.callAs('manager', 'PATCH', path, { owner: 'x' }, etag)
    t.equal(statusAndCode(stale), '412 revision_mismatch')
    const core = await ipam.callAs('reader', 'GET', '/api/v1/networks')
    t.match(core.json, [{ cidr: '10.1.0.0/24', tags: ['tier=1'] }])
  },
)

t.test('a region is placed by country, CIDR or octets, but by only one of them', async t => {
  const ipam = await startIpam(t)
  const createdCidr = async (place: object, name: string) =>
    (await createRegion(ipam, { ...place, region_name: name })).cidr
  t.equal(await createdCidr({ country_code: 'GB' }, 'a'), '10.72.0.0/24')
  t.equal(await createdCidr({ country: 'united kingdom' }, 'b'), '10.72.1.0/24')
  t.equal(
    await createdCidr({ country: 'united kingdom', country_code: 'gb' }, 'b2'),
    '10.72.2.0/24',
  )
  t.equal(await createdCidr({ cidr: '10.5.23.0/24' }, 'c'), '10.5.23.0/24')
  t.equal(await createdCidr({ x_octet: 5, y_octet: 24 }, 'd'), '10.5.24.0/24')
  const rows = [
    [{}, '400 validation_error', 'country'],
    [{ country: 'US', cidr: '10.5.1.0/24' }, '400 validation_error', 'country'],
    [{ country: 'United States', country_code: 'GB' }, '400 validation_error', 'country_code'],
    [{ country: 'US', country_code: 'ZZ' }, '404 not_found'],
    [{ x_octet: 5 }, '400 validation_error', 'y_octet'],
    [{ x_octet: 256, y_octet: -1 }, '400 validation_error', 'x_octet', 'y_octet'],
    [{ cidr: '10.5.0.0/16' }, '400 validation_error', 'cidr'],
    [{ cidr: '192.168.1.0/24' }, '400 validation_error', 'cidr'],
    [{ cidr: 'nonsense' }, '400 validation_error', 'cidr'],
    [{ country: 'Atlantis' }, '404 not_found'],
    [{ cidr: '10.5.23.0/24' }, '409 conflict'],
  ] as const
  for (const [place, refused, ...fields] of rows) {
    const body = { ...place, region_name: 'e' }
    const answer = await ipam.callAs('manager', 'POST', '/ipam/regions', body)
    const row = JSON.stringify(place)
    t.equal(statusAndCode(answer), refused, row)
    t.equal(answer.json.success, false)
    for (const field of fields) t.ok(answer.json.details[field], `${row} names ${field}`)
  }
  const again = await ipam.callAs('manager', 'POST', '/ipam/regions', {
    country: 'GB',
    region_name: 'a',
  })
  t.equal(statusAndCode(again), '409 conflict', 'a region name is unique within its country')
  t.match(again.json.message, /already a region named a: [0-9a-f-]{36} \(10\.72\.0\.0\/24\)\.$/)
})

t.test('every invalid field is named, with a reason', async t => {
  const ipam = await startIpam(t)
  const body = {
    x_octet: 300,
    y_octet: 'x',
    region_name: '',
    tags: { 'no spaces': '1' },
    colour: 'red',
  }
  const answer = await ipam.callAs('manager', 'POST', '/ipam/regions', body)
  t.equal(statusAndCode(answer), '400 validation_error')
  t.match(answer.json.details, {
    x_octet: 'Must be between 0 and 255',
    y_octet: 'Must be integer',
    region_name: 'Must not be empty',
    tags: /^A tag's key must be/,
    colour: 'It is not known here',
  })
  const query = await ipam.callAs('reader', 'GET', '/ipam/regions?page_size=101&page=0')
  t.strictSame(query.json.details, {
    page: 'Must be >= 1',
    page_size: 'Must be between 1 and 100',
  })
  const slash = { country: 'US', region_name: 'a', tags: { path: 'x/y' } }
  const tagged = await ipam.callAs('manager', 'POST', '/ipam/regions', slash)
  t.match(tagged.json.message, /and \. - _\.$/, 'the message ends with a single full stop')
  const unknown = await ipam.callAs('reader', 'GET', '/ipam/regions?colour=red')
  t.strictSame(unknown.json.details, { colour: 'It is not known here' })
  t.match(unknown.json.message, /known here: country, country_code, /)
  const anywhere = await ipam.callAs('reader', 'GET', '/ipam/regions?country=&country_code=&owner=')
  t.equal(anywhere.status, 200, 'an empty filter is ignored')
  const onlyX = await ipam.callAs('manager', 'POST', '/ipam/regions', {
    x_octet: 5,
    region_name: 'a',
  })
  t.match(onlyX.json.message, /^Missing field y_octet: /)
  const blank = await ipam.callAs('manager', 'POST', '/ipam/regions', {
    country: 'US',
    region_name: ' ',
  })
  t.strictSame(blank.json.details, {
    region_name: 'Must be text without control characters, and not blank',
  })
})

t.test('a 401 or 403 names the missing permission as ipam:<permission>', async t => {
  const ipam = await startIpam(t)
  const body = { country: 'US', region_name: 'a' }
  const forbidden = await ipam.callAs('reader', 'POST', '/ipam/regions', body)
  t.strictSame(forbidden.json.details, { permission: 'ipam:allocate' })
  const anonymous = await ipam.office.harness.call('GET', '/ipam/regions')
  t.strictSame([anonymous.status, anonymous.json.details], [401, { permission: 'ipam:read' }])
})

t.test('regions are listed newest first, with paging and filters', async t => {
  const ipam = await startIpam(t)
  await createRegion(ipam, { country: 'US', region_name: 'Alpha', owner: 'Ops' })
  ipam.gateway.timeMs += 1000
  await createRegion(ipam, { country: 'JP', region_name: 'Beta', owner: 'ops' })
  ipam.gateway.timeMs += 1000
  const gamma = await createRegion(ipam, { country: 'US', region_name: 'Gamma alpha' })
  await ipam.callAs('manager', 'PATCH', `/ipam/regions/${gamma.region_id}`, { status: 'Reserved' })
  const names = async (query: string) => {
    const { json } = await ipam.callAs('reader', 'GET', `/ipam/regions?${query}`)
    return json.results.map((region: { region_name: string }) => region.region_name)
  }
  t.strictSame(await names(''), ['Gamma alpha', 'Beta', 'Alpha'])
  t.strictSame(await names('country_code=US'), ['Gamma alpha', 'Alpha'])
  t.strictSame(await names('country=japan'), ['Beta'])
  t.strictSame(await names('country=Atlantis'), [])
  t.strictSame(await names('owner=OPS'), ['Beta', 'Alpha'])
  t.strictSame(await names('status=Reserved'), ['Gamma alpha'])
  t.strictSame(await names('region_name=ALPHA&status=Active'), ['Alpha'])
  const { json } = await ipam.callAs('reader', 'GET', '/ipam/regions?page=2&page_size=1')
  t.strictSame(json.results[0].region_name, 'Beta')
  t.strictSame(json.pagination, {
    page: 2,
    page_size: 1,
    total_count: 3,
    total_pages: 3,
    has_next: true,
    has_prev: true,
  })
  t.strictSame(await names('page=9'), [])
})

t.test('preview-next shows the next free region, and a full country is 409', async t => {
  const ipam = await startIpam(t)
  const path = '/ipam/regions/preview-next?country='
  const narrow = { x_start: 240, x_end: 240, continent: 'Sea', country: 'Nowhere' }
  await ipam.callAs('admin', 'POST', '/ipam/countries', { country_code: 'XX', ...narrow })
  const next = await ipam.callAs('reader', 'GET', `${path}xx`)
  t.strictSame(next.json, {
    country: 'Nowhere',
    country_code: 'XX',
    cidr: '10.240.0.0/24',
    x_octet: 240,
    y_octet: 0,
  })
  for (let y = 0; y < 256; y += 1) ipam.addRegion(240, y)
  t.equal(statusAndCode(await ipam.callAs('reader', 'GET', `${path}Nowhere`)), '409 conflict')
  t.equal(statusAndCode(await ipam.callAs('reader', 'GET', `${path}Atlantis`)), '404 not_found')
  t.equal(
    statusAndCode(await ipam.callAs('reader', 'GET', '/ipam/regions/preview-next')),
    '400 validation_error',
  )
  const country = await ipam.callAs('reader', 'GET', '/ipam/countries/XX')
  t.match(country.json, {
    total_capacity: 256,
    allocated_regions: 256,
    remaining_capacity: 0,
    utilization_percentage: 100,
  })
})

t.test('retiring a region with hosts needs cascade=true and a reason', async t => {
  const ipam = await startIpam(t)
  const network = ipam.addRegion(5, 23)
  ipam.addHosts(network, 'a', 'b')
  const path = `/ipam/regions/${ipam.uuid('region', network)}`
  const used = await ipam.callAs('reader', 'GET', `${path}/utilization`)
  t.match(used.json, {
    cidr: '10.5.23.0/24',
    capacity: 254,
    allocated: 2,
    available: 252,
    host_count: 2,
    utilization_percentage: 0.8,
  })
  t.equal(statusAndCode(await ipam.callAs('manager', 'DELETE', path)), '400 validation_error')
  const withoutCascade = await ipam.callAs('manager', 'DELETE', `${path}?reason=old`)
  t.equal(statusAndCode(withoutCascade), '409 conflict')
  t.strictSame(withoutCascade.json.details, { allocations: 2, reservations: 0 })
  t.match(withoutCascade.json.message, /^The region is in use .* cascade=true\.$/)
  t.equal(
    statusAndCode(await ipam.callAs('manager', 'DELETE', `${path}?reason=%20`)),
    '400 validation_error',
  )
  t.equal(
    statusAndCode(await ipam.callAs('reader', 'DELETE', `${path}?reason=old`)),
    '403 forbidden',
  )
  const key = { 'idempotency-key': 'retire-1' }
  const retirePath = `${path}?reason=old&cascade=true`
  const retired = await ipam.callAs('manager', 'DELETE', retirePath, undefined, key)
  t.strictSame(retired.json, {
    status: 'success',
    message: 'The region was retired.',
    region_id: ipam.uuid('region', network),
    cascade: true,
    hosts_retired: 2,
  })
  const repeated = await ipam.callAs('manager', 'DELETE', retirePath, undefined, key)
  t.strictSame([repeated.status, repeated.json], [200, retired.json])
  t.equal(statusAndCode(await ipam.callAs('reader', 'GET', path)), '404 not_found')
  for (const [method, target, body] of [
    ['DELETE', retirePath],
    ['PATCH', path, { owner: 'x' }],
    ['POST', `${path}/comments`, { text: 'x' }],
    ['POST', '/ipam/hosts', { region_id: ipam.uuid('region', network), hostname: 'c' }],
    [
      'POST',
      '/ipam/shares',
      { resource_type: 'region', resource_id: ipam.uuid('region', network) },
    ],
  ] as const) {
    const afterRetirement = await ipam.callAs('manager', method, target, body)
    t.equal(statusAndCode(afterRetirement), '404 not_found', target)
    t.equal(
      afterRetirement.json.message,
      `Region not found: ${ipam.uuid('region', network)}.`,
      target,
    )
  }
})

t.test('the id of anything but a region is a 404', async t => {
  const ipam = await startIpam(t)
  const network = ipam.addRegion(5, 23)
  ipam.gateway.apply({
    type: 'network.create',
    vrf: 'default',
    place: { cidr: '10.6.0.0/24' },
    description: null,
    tags: [],
    holdHours: 0,
  })
  for (const id of [
    ipam.uuid('region', network + 1),
    ipam.uuid('host', network),
    ipam.uuid('region', 99),
    `net-${network}`,
    'x'.repeat(300),
  ]) {
    for (const [method, path, body] of [
      ['GET', ''],
      ['GET', '/utilization'],
      ['GET', '/comments'],
      ['POST', '/comments', { text: 'x' }],
      ['PATCH', '', { owner: 'x' }],
      ['DELETE', '?reason=x'],
    ] as const) {
      const answer = await ipam.callAs('manager', method, `/ipam/regions/${id}${path}`, body)
      t.equal(statusAndCode(answer), '404 not_found', `${method} ${id}${path}`)
      t.match(answer.json.message, /^Region not found: /)
    }
  }
})

t.test('a region has comments', async t => {
  const ipam = await startIpam(t)
  const path = `/ipam/regions/${ipam.uuid('region', ipam.addRegion(5, 23))}/comments`
  const first = await ipam.callAs('manager', 'POST', path, { text: 'First\nlines' })
  t.equal(first.status, 201)
  t.match(first.json, {
    text: 'First\nlines',
    created_by: 'manager',
    user_id: `user_${ipam.office.user('manager').id}`,
    created_at: NOW,
  })
  const second = await ipam.callAs('admin', 'POST', path, { text: 'Second' })
  const { json } = await ipam.callAs('reader', 'GET', path)
  t.strictSame(json.results, [second.json, first.json])
  t.equal(json.pagination.total_count, 2)
  t.equal(statusAndCode(await ipam.callAs('reader', 'POST', path, { text: 'x' })), '403 forbidden')
  for (const text of ['', '\u0000', 'x'.repeat(2001)])
    t.equal(
      statusAndCode(await ipam.callAs('manager', 'POST', path, { text })),
      '400 validation_error',
    )
})

t.test('any reader can list countries, look one up and see its utilization', async t => {
  const ipam = await startIpam(t)
  ipam.addRegion(5, 23)
  const { json } = await ipam.callAs('reader', 'GET', '/ipam/countries')
  t.equal(json.length, 15)
  const us = {
    resource_id: 'US',
    country_code: 'US',
    country: 'United States',
    continent: 'North America',
    x_start: 1,
    x_end: 31,
    total_blocks: 31,
    is_reserved: false,
    total_capacity: 7936,
    allocated_regions: 1,
    remaining_capacity: 7935,
    utilization_percentage: 0.1,
  }
  t.strictSame(json[0], us)
  for (const name of ['US', 'us', 'United States', 'united%20states']) {
    const read = await ipam.callAs('reader', 'GET', `/ipam/countries/${name}`)
    t.strictSame(read.json, us, name)
  }
  const asia = await ipam.callAs('reader', 'GET', '/ipam/countries?continent=asia')
  t.strictSame(
    asia.json.map((country: { country_code: string }) => country.country_code),
    ['IN', 'SG', 'JP', 'KR'],
  )
  const used = await ipam.callAs('reader', 'GET', '/ipam/countries/US/utilization')
  t.match(used.json, { total_capacity: 7936, allocated: 1, available: 7935 })
  t.equal(used.json.breakdown.length, 31)
  t.strictSame(used.json.breakdown[4], { x_octet: 5, allocated: 1, capacity: 256 })
})

t.test('an admin can add, update and delete a country', async t => {
  const ipam = await startIpam(t)
  const body = {
    country_code: 'nz',
    country: 'New Zealand',
    continent: 'Oceania',
    x_start: 230,
    x_end: 231,
  }
  const path = '/ipam/countries'
  t.equal(statusAndCode(await ipam.callAs('manager', 'POST', path, body)), '403 forbidden')
  const made = await ipam.callAs('admin', 'POST', path, body)
  t.equal(made.headers.get('location'), `${path}/NZ`)
  t.match(made.json, { ...body, country_code: 'NZ', total_capacity: 512 })
  const etag = { 'if-match': String(made.headers.get('etag')) }
  const rows = [
    [{ ...body }, '409 conflict'],
    [{ ...body, country_code: 'ZZ' }, '409 conflict'],
    [{ ...body, country_code: 'ZZ', country: 'Other' }, '409 conflict'],
    [{ ...body, country_code: 'ZZZ' }, '400 validation_error', 'country_code'],
    [
      { ...body, country_code: 'ZZ', country: 'A<b>', x_start: 250, x_end: 251 },
      '400 validation_error',
      'country',
    ],
    [
      { ...body, country_code: 'ZZ', country: 'Other', x_start: 251, x_end: 250 },
      '400 validation_error',
      'x_end',
    ],
  ] as const
  for (const [wrong, refused, field] of rows) {
    const answer = await ipam.callAs('admin', 'POST', path, wrong)
    t.equal(statusAndCode(answer), refused, JSON.stringify(wrong))
    if (field !== undefined) t.match(answer.json.details[field], /^Must (be|not)/, field)
    t.notMatch(answer.text, '[A-Za-z]', 'the error does not quote a regular expression')
  }
  const changed = await ipam.callAs('admin', 'PATCH', `${path}/new%20zealand`, { x_end: 235 }, etag)
  t.match(changed.json, { country_code: 'NZ', x_start: 230, x_end: 235 })
  t.equal(
    statusAndCode(await ipam.callAs('admin', 'DELETE', `${path}/NZ`, undefined, etag)),
    '412 revision_mismatch',
  )
  t.equal((await ipam.callAs('admin', 'DELETE', `${path}/NZ`)).status, 204)
  t.equal(statusAndCode(await ipam.callAs('admin', 'GET', `${path}/NZ`)), '404 not_found')
  t.equal(statusAndCode(await ipam.callAs('admin', 'DELETE', `${path}/NZ`)), '404 not_found')
})

t.test('a region whose X belongs to no country has null country fields', async t => {
  const ipam = await startIpam(t)
  const path = `/ipam/regions/${ipam.uuid('region', ipam.addRegion(0, 7))}`
  t.match((await ipam.callAs('reader', 'GET', path)).json, {
    country: null,
    country_code: null,
    continent: null,
  })
})
