// `/ipam/reservations`: reserving a region (a network 10.X.Y.0/24) or a host address, and converting the reservation
// into a real region or host.
import { t } from '../../support/tap.js'
import { type IpamHarness, startIpam, statusAndCode } from './ipam.js'

const PATH = '/ipam/reservations'
const NOW = '2025-11-12T10:00:00Z'
/** A sample request that reserves the region 10.5.23.0/24; `z_octet` is ignored for regions. */
const regionRequest = {
  resource_type: 'region',
  x_octet: 5,
  y_octet: 23,
  z_octet: 100,
  reason: 'Reserved for Q1 2026 expansion',
  expires_in_days: 30,
}
const hostRequest = { resource_type: 'host', x_octet: 5, y_octet: 23, z_octet: 100 }

const reserve = (ipam: IpamHarness, body: object, name = 'manager') =>
  ipam.callAs(name, 'POST', PATH, body)

t.test('a region is reserved, read, listed and converted', async t => {
  const ipam = await startIpam(t)
  const created = await reserve(ipam, regionRequest)
  t.equal(created.status, 201, created.text)
  const { reservation_id: id, ...fields } = created.json
  t.match(id, /^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/)
  t.strictSame(fields, {
    user_id: `user_${ipam.office.user('manager').id}`,
    resource_type: 'region',
    x_octet: 5,
    y_octet: 23,
    z_octet: null,
    reserved_address: '10.5.23.0/24',
    reason: 'Reserved for Q1 2026 expansion',
    status: 'active',
    expires_at: '2025-12-12T10:00:00Z',
    created_at: NOW,
    created_by: 'manager',
    metadata: {},
    resource_id: null,
  })
  t.equal(created.headers.get('location'), `${PATH}/${id}`)
  const path = `${PATH}/${id}`
  t.strictSame((await ipam.callAs('manager', 'GET', path)).json, created.json)
  const page = await ipam.callAs('manager', 'GET', `${PATH}?status=active&resource_type=region`)
  t.strictSame(page.json.results, [created.json])
  t.equal(page.json.pagination.total_count, 1)
  const body = {
    region_name: 'Production Network',
    description: 'Primary production environment',
    owner: 'DevOps Team',
    tags: { environment: 'production', department: 'engineering' },
  }
  const key = { 'idempotency-key': 'convert-1' }
  const converted = await ipam.callAs('manager', 'POST', `${path}/convert`, body, key)
  t.equal(converted.status, 201, converted.text)
  const { resource_id: regionId, allocation } = converted.json
  t.equal(converted.headers.get('location'), `/ipam/regions/${regionId}`)
  t.match(converted.json, { resource_type: 'region', allocation: { region_id: regionId, ...body } })
  t.match(allocation, { x_octet: 5, y_octet: 23, cidr: '10.5.23.0/24', status: 'Active' })
  t.strictSame((await ipam.callAs('manager', 'GET', `/ipam/regions/${regionId}`)).json, allocation)
  const retried = await ipam.callAs('manager', 'POST', `${path}/convert`, body, key)
  t.strictSame([retried.status, retried.json], [201, converted.json])
  const again = await ipam.callAs('manager', 'POST', `${path}/convert`, body)
  t.equal(statusAndCode(again), '409 conflict')
  t.match((await ipam.callAs('manager', 'GET', path)).json, {
    status: 'converted',
    resource_id: regionId,
  })
})

t.test('an address is reserved and becomes a host of its region', async t => {
  const ipam = await startIpam(t)
  const network = ipam.addRegion(5, 23, 'Production')
  const made = await reserve(ipam, { ...hostRequest, reason: 'Database' })
  t.match(made.json, { z_octet: 100, reserved_address: '10.5.23.100', expires_at: null })
  const path = `${PATH}/${made.json.reservation_id}/convert`
  const body = {
    hostname: 'db-server-01',
    device_type: 'VM',
    os_type: 'Ubuntu 22.04',
    application: 'PostgreSQL',
    owner: 'Database Team',
  }
  for (const [wrong, field] of [
    [{}, 'hostname'],
    [{ ...body, region_name: 'x' }, 'region_name'],
    [{ ...body, device_type: 'toaster' }, 'device_type'],
    [{ ...body, hostname: '_' }, 'hostname'],
  ] as const) {
    const refused = await ipam.callAs('manager', 'POST', path, wrong)
    t.strictSame(Object.keys(refused.json.details), [field], JSON.stringify(wrong))
  }
  const converted = await ipam.callAs('manager', 'POST', path, body)
  t.equal(converted.status, 201, converted.text)
  t.match(converted.json, {
    resource_type: 'host',
    allocation: {
      ...body,
      host_id: converted.json.resource_id,
      ip_address: '10.5.23.100',
      region_id: ipam.uuid('region', network),
      status: 'Active',
    },
  })
})

t.test('every invalid field is reported', async t => {
  const ipam = await startIpam(t)
  const rows = [
    [
      { ...regionRequest, x_octet: 256, expires_in_days: 91 },
      { x_octet: 'Must be between 0 and 255', expires_in_days: 'Must be between 1 and 90' },
    ],
    [{ ...regionRequest, expires_in_days: 0 }, { expires_in_days: 'Must be between 1 and 90' }],
    [{ ...regionRequest, y_octet: undefined }, { y_octet: 'It is missing' }],
    [
      { ...regionRequest, resource_type: 'country' },
      { resource_type: 'Must be one of region, host' },
    ],
    [
      { ...hostRequest, z_octet: undefined },
      { z_octet: 'It is missing: it is required for a host' },
    ],
    [{ ...hostRequest, z_octet: null }, { z_octet: 'It is missing: it is required for a host' }],
    [{ ...hostRequest, z_octet: 0 }, { z_octet: 'Must be between 1 and 254' }],
    [{ ...hostRequest, z_octet: 255 }, { z_octet: 'Must be between 1 and 254' }],
  ] as const
  for (const [body, details] of rows) {
    const answer = await reserve(ipam, body)
    t.equal(statusAndCode(answer), '400 validation_error', JSON.stringify(body))
    t.strictSame(answer.json.details, details, JSON.stringify(body))
  }
  t.equal(
    statusAndCode(await ipam.callAs('manager', 'GET', `${PATH}?status=cancelled`)),
    '400 validation_error',
  )
})

t.test('taken addresses cannot be reserved', async t => {
  const ipam = await startIpam(t)
  // Creates the region 10.5.23.0/24, and the host 'a' at its first address.
  ipam.addHosts(ipam.addRegion(5, 23), 'a')
  for (const body of [regionRequest, { ...hostRequest, z_octet: 1 }]) {
    const answer = await reserve(ipam, body)
    t.equal(statusAndCode(answer), '409 conflict', answer.text)
  }
  t.equal((await reserve(ipam, { ...regionRequest, y_octet: 24 })).status, 201)
  t.equal(
    statusAndCode(await reserve(ipam, { ...regionRequest, y_octet: 24 }, 'admin')),
    '409 conflict',
  )
  t.equal(
    (await reserve(ipam, { ...hostRequest, y_octet: 24 })).status,
    201,
    'a host within a region that the same user reserved',
  )
  const others = await reserve(ipam, { ...hostRequest, y_octet: 24, z_octet: 7 }, 'admin')
  t.equal(statusAndCode(others), '409 conflict')
  t.match(others.json.details.holder, {
    ...{ kind: 'reservation', hostname: null, reserved_by: 'manager' },
    until: '2025-12-12T10:00:00Z',
  })
  t.equal(statusAndCode(await reserve(ipam, regionRequest, 'reader')), '403 forbidden')
})

t.test('converting a host reservation outside any region is a conflict', async t => {
  const ipam = await startIpam(t)
  const { reservation_id: id } = (await reserve(ipam, hostRequest)).json
  const refused = await ipam.callAs('manager', 'POST', `${PATH}/${id}/convert`, { hostname: 'a' })
  t.equal(statusAndCode(refused), '409 conflict')
  await ipam.callAs('manager', 'POST', '/api/v1/networks', { cidr: '10.5.23.0/24' })
  const again = await ipam.callAs('manager', 'POST', `${PATH}/${id}/convert`, { hostname: 'a' })
  t.equal(statusAndCode(again), '409 conflict', 'a plain network is not a region')
  t.match(again.json.message, /10\.5\.23\.100 is not in any region/)
  const region = { x_octet: 5, y_octet: 23, region_name: 'Production' }
  await ipam.callAs('manager', 'POST', '/ipam/regions', region)
  const made = await ipam.callAs('manager', 'POST', `${PATH}/${id}/convert`, { hostname: 'a' })
  t.equal(made.status, 201, made.text)
})

t.test('a refused conversion names the missing step or field', async t => {
  const ipam = await startIpam(t)
  const region = (await reserve(ipam, regionRequest)).json.reservation_id
  const address = (await reserve(ipam, hostRequest)).json.reservation_id
  const path = `${PATH}/${address}/convert`
  const tooEarly = await ipam.callAs('manager', 'POST', path, { hostname: 'a' })
  t.equal(statusAndCode(tooEarly), '409 conflict', 'the region must be converted first')
  t.equal(tooEarly.json.details.reservation_id, region)
  const body = { region_name: 'Production' }
  for (const [wrong, field, expectedMessage] of [
    [{}, 'region_name', /^Missing field region_name/],
    [{ ...body, hostname: 'a' }, 'hostname', /^Invalid value "a" for hostname/],
    [{ ...body, notes: 'b' }, 'notes', /^Invalid value "b" for notes/],
  ] as const) {
    const refused = await ipam.callAs('manager', 'POST', `${PATH}/${region}/convert`, wrong)
    t.strictSame(Object.keys(refused.json.details), [field], JSON.stringify(wrong))
    t.match(refused.json.message, expectedMessage)
  }
  t.equal((await ipam.callAs('manager', 'POST', `${PATH}/${region}/convert`, body)).status, 201)
  const nameless = await ipam.callAs('manager', 'POST', path, {})
  t.match(nameless.json.message, /^Missing field hostname/)
  const made = await ipam.callAs('manager', 'POST', path, { hostname: 'a' })
  t.equal(made.status, 201)
  t.equal(made.headers.get('location'), `/ipam/hosts/${made.json.resource_id}`)
})

t.test("only an admin can see another user's reservation", async t => {
  const ipam = await startIpam(t)
  const mine = (await reserve(ipam, regionRequest)).json
  const admins = (await reserve(ipam, { ...regionRequest, y_octet: 24 }, 'admin')).json
  const path = `${PATH}/${admins.reservation_id}`
  t.equal(statusAndCode(await ipam.callAs('manager', 'GET', path)), '404 not_found')
  t.equal(statusAndCode(await ipam.callAs('manager', 'DELETE', path)), '404 not_found')
  const convert = await ipam.callAs('manager', 'POST', `${path}/convert`, { region_name: 'x' })
  t.equal(statusAndCode(convert), '404 not_found')
  t.strictSame((await ipam.callAs('manager', 'GET', PATH)).json.results, [mine])
  t.strictSame((await ipam.callAs('admin', 'GET', PATH)).json.results, [admins])
  t.strictSame((await ipam.callAs('admin', 'GET', `${PATH}?all=true`)).json.results, [admins, mine])
  t.equal(statusAndCode(await ipam.callAs('manager', 'GET', `${PATH}?all=true`)), '403 forbidden')
  const myPath = `${PATH}/${mine.reservation_id}`
  t.strictSame((await ipam.callAs('admin', 'GET', myPath)).json, mine)
  const byAdmin = await ipam.callAs('admin', 'POST', `${myPath}/convert`, { region_name: 'x' })
  t.equal(statusAndCode(byAdmin), '404 not_found', 'even an admin cannot convert it')
  t.equal((await ipam.callAs('admin', 'DELETE', myPath)).status, 204)
})

t.test('DELETE cancels an active reservation, and only hides a converted one', async t => {
  const ipam = await startIpam(t)
  const { json: first } = await reserve(ipam, regionRequest)
  const path = `${PATH}/${first.reservation_id}`
  t.equal(statusAndCode(await ipam.callAs('reader', 'DELETE', path)), '403 forbidden')
  const key = { 'idempotency-key': 'cancel-1' }
  t.equal((await ipam.callAs('manager', 'DELETE', path, undefined, key)).status, 204)
  t.equal((await ipam.callAs('manager', 'DELETE', path, undefined, key)).status, 204, 'a retry')
  t.equal(statusAndCode(await ipam.callAs('manager', 'GET', path)), '404 not_found')
  t.equal(statusAndCode(await ipam.callAs('manager', 'DELETE', path)), '404 not_found')
  const { json: second } = await reserve(ipam, regionRequest)
  const convertedPath = `${PATH}/${second.reservation_id}`
  await ipam.callAs('manager', 'POST', `${convertedPath}/convert`, { region_name: 'Production' })
  t.equal((await ipam.callAs('manager', 'DELETE', convertedPath)).status, 204)
  t.equal(statusAndCode(await ipam.callAs('manager', 'GET', convertedPath)), '404 not_found')
  t.strictSame((await ipam.callAs('manager', 'GET', PATH)).json.results, [])
  t.equal((await ipam.callAs('manager', 'GET', '/ipam/regions')).json.pagination.total_count, 1)
  for (const id of ['x', ipam.uuid('region', 1), '550e8400-e29b-41d4-a716-446655440000'])
    t.equal(
      statusAndCode(await ipam.callAs('manager', 'GET', `${PATH}/${id}`)),
      '404 not_found',
      id,
    )
})

t.test('a reservation made through /api is listed only if it is inside 10.0.0.0/8', async t => {
  const ipam = await startIpam(t)
  for (const network of ['192.168.1.0/24', '10.5.0.0/16'])
    await ipam.callAs('manager', 'POST', '/api/subnets', { network })
  for (const ip of ['192.168.1.7', '10.5.23.7'])
    t.equal((await ipam.callAs('manager', 'PUT', `/api/ips/${ip}/reserve`, {})).status, 200)
  const { json } = await ipam.callAs('manager', 'GET', PATH)
  t.match(json.results, [{ reserved_address: '10.5.23.7', resource_type: 'host' }])
  t.equal(json.pagination.total_count, 1)
})
