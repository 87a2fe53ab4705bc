// A resource returned by GET can be sent back with PUT or PATCH: read-only fields are accepted if unchanged.
import { t } from '../../support/tap.js'
import { type IpamHarness, startIpam } from '../region/ipam.js'

type Json = { readonly [field: string]: unknown }
type Row = {
  readonly method: 'PUT' | 'PATCH'
  readonly path: string
  /** The one field to change. */
  readonly change: Json
  /** Fetches the resource, if a GET of `path` does not. */
  readonly read?: (ipam: IpamHarness) => Promise<Json>
  /** A field that must refuse the value 'another', usually because it is read-only; '' for none. */
  readonly fixed: string
}

/** PUT endpoints that perform an action or set a secret, rather than take a resource as GET returns it. */
const actionEndpoints = [
  'PUT /api/auth/password',
  'PUT /api/users/{id}/role',
  'PUT /api/v1/users/{name}/identity',
  'PUT /api/ips/{ip_address}/reserve',
  'PUT /api/ips/{ip_address}/release',
]

/** Creates one resource of every kind, some with values that only another API would accept. */
async function createResources(ipam: IpamHarness): Promise<Row[]> {
  const manager = (method: string, path: string, body?: object) =>
    ipam.callAs('manager', method, path, body).then(reply => {
      if (reply.status >= 300) throw new Error(`${method} ${path}: ${reply.text}`)
      return reply.json
    })
  const region = ipam.uuid('region', ipam.addRegion(5, 23, 'Production', ['a=b', 'über=1/2']))
  const subnet = await manager('POST', '/api/subnets', {
    network: '192.168.7.0/24',
    gateway: '192.168.7.1',
    custom_fields: { floor: 3 },
  })
  const allocation = await manager('POST', '/api/v1/allocations', {
    network_id: `net-${subnet.id}`,
    mac_address: '00:11:22:33:44:55',
    ttl_hours: 5,
  })
  const { id: unnamedHostId } = await manager('POST', '/api/ips/allocate', {
    subnet_id: 1,
    device_type: 'toaster',
    description: 'x'.repeat(3000),
    tags: ['ü/ü', 'a b=1'],
  })
  await manager('POST', '/api/v1/ip-pools', { name: 'p', pool_type: 'ipv4', cidr: '10.9.0.0/24' })
  await manager('POST', '/api/v1/ip-pools/p/allocate', { prefix_length: 30 })
  const numbers = { range_start: 1, range_end: 9 }
  const rt = { name: 'r', pool_type: 'rt', format_type: 0, admin_value: '65000', ...numbers }
  await manager('POST', '/api/v1/rtrd-pools', rt)
  await manager('POST', '/api/v1/rtrd-pools/r/allocate', {})
  await manager('POST', '/api/v1/number-pools', { name: 'v', kind: 'vlan', ...numbers })
  const range = await manager('POST', '/api/v1/ranges', {
    first: '192.168.7.50',
    last: '192.168.7.59',
  })
  const reservation = await manager('POST', '/api/v1/reservations', {
    cidr: '192.168.7.60',
    hostname: 'a',
  })
  const vrf = await manager('POST', '/api/v1/vrfs', { name: 'blue' })
  const tag = await manager('POST', '/api/tags', { name: 'production' })
  const field = await manager('POST', '/api/custom-fields', {
    entity_type: 'ip',
    field_name: 'asset',
    field_type: 'text',
  })
  const rule = await manager('POST', '/ipam/notifications/rules', {
    rule_name: 'full',
    conditions: { utilization_threshold: 0.1, resource_type: 'region', resource_ids: [region] },
  })
  const changeWebhook = await manager('POST', '/api/v1/webhooks', {
    url: 'https://example.com/hook',
    actions: ['ip_released'],
    vrf: 'blue',
  })
  const webhook = await manager('POST', '/ipam/webhooks', {
    webhook_url: 'https://example.com/hook',
    events: ['region.created'],
  })
  await manager('POST', '/ipam/preferences/filters', { name: 'mine', criteria: { x: 5 } })
  // Add a host to the region and have the rule evaluated, which creates a notification.
  ipam.addHosts(1, 'a')
  ipam.gateway.apply({
    type: 'rules.review',
    crossings: [{ ruleId: 1, resourceType: 'region', resourceId: 1 }],
  })
  const notices = async () => (await ipam.callAs('manager', 'GET', '/ipam/notifications')).json
  const [notice] = (await notices()).notifications
  const user = `/api/users/${ipam.office.user('reader').id}`
  await ipam.callAs('admin', 'POST', '/api/v1/teams', { name: 'servers', users: ['reader'] })
  await manager('POST', '/api/v1/zones', { name: 'lab.example', secondaries: ['10.9.0.5'] })
  const records = '/api/v1/zones/lab.example/records'
  const alias = await manager('POST', records, { name: 'a', type: 'CNAME', data: 'localhost.' })
  const text = await manager('POST', records, { name: 'b', type: 'TXT', strings: ['a', 'b'] })
  const { id: served } = await manager('POST', '/api/v1/networks', { cidr: '192.168.8.0/24' })
  const dhcp = `/api/v1/networks/${served}/dhcp`
  await manager('PUT', dhcp, { domain: 'lab.example', boot: { server: '10.9.0.5', bios: 'a' } })
  const { id: fixed } = await manager('POST', '/api/v1/allocations', { network_id: served })
  const host = `/api/v1/allocations/${fixed}/dhcp`
  await manager('PUT', host, { dns_servers: [], options: [{ name: 'mtu', value: 1400 }] })
  return [
    { method: 'PUT', path: host, change: { lease_time: 600 }, fixed: 'ip' },
    { method: 'PATCH', path: host, change: { router: 'none' }, fixed: 'ip' },
    { method: 'PUT', path: dhcp, change: { lease_time: 600 }, fixed: 'cidr' },
    { method: 'PATCH', path: dhcp, change: { enabled: false }, fixed: 'cidr' },
    { method: 'PATCH', path: '/api/v1/zones/lab.example', change: { ttl: 30 }, fixed: 'id' },
    { method: 'PATCH', path: `${records}/${alias.id}`, change: { ttl: 30 }, fixed: 'zone' },
    {
      method: 'PATCH',
      path: `${records}/${text.id}`,
      change: { name: 'c.lab.example' },
      fixed: 'id',
    },
    { method: 'PATCH', path: '/api/v1/teams/servers', change: { description: 'x' }, fixed: 'id' },
    {
      method: 'PATCH',
      path: `/api/v1/networks/net-${subnet.id}`,
      change: { description: 'x' },
      fixed: 'gateway',
    },
    {
      method: 'PATCH',
      path: `/api/v1/allocations/${allocation.id}`,
      change: { hostname: 'x' },
      fixed: 'expires_at',
    },
    { method: 'PATCH', path: `/api/v1/ranges/${range.id}`, change: { name: 'x' }, fixed: 'id' },
    {
      method: 'PATCH',
      path: `/api/v1/reservations/${reservation.id}`,
      change: { hostname: 'x' },
      fixed: 'ip',
    },
    { method: 'PATCH', path: `/api/v1/vrfs/${vrf.id}`, change: { description: 'x' }, fixed: 'id' },
    {
      method: 'PATCH',
      path: '/api/v1/number-pools/v',
      change: { description: 'x' },
      fixed: 'kind',
    },
    {
      method: 'PATCH',
      path: '/api/v1/ip-pools/p',
      change: { strategy: 'last' },
      fixed: 'allocations',
    },
    {
      method: 'PATCH',
      path: '/api/v1/rtrd-pools/r',
      change: { description: 'x' },
      fixed: 'allocations',
    },
    {
      method: 'PUT',
      path: `/api/subnets/${subnet.id}`,
      change: { location: 'x' },
      fixed: 'total_ips',
    },
    {
      method: 'PUT',
      path: `/api/tags/${tag.id}`,
      change: { color: '#ff0000' },
      fixed: 'created_at',
    },
    {
      method: 'PUT',
      path: `/api/custom-fields/${field.id}`,
      change: { is_required: true },
      fixed: 'entity_type',
    },
    { method: 'PUT', path: user, change: { theme: 'dark' }, fixed: 'username' },
    { method: 'PUT', path: '/api/auth/profile', change: { theme: 'dark' }, fixed: 'role' },
    { method: 'PUT', path: '/api/system/config', change: { smtp_port: 25 }, fixed: '' },
    { method: 'PATCH', path: `/ipam/regions/${region}`, change: { owner: 'x' }, fixed: 'cidr' },
    {
      method: 'PATCH',
      path: `/ipam/hosts/${ipam.uuid('host', unnamedHostId)}`,
      change: { owner: 'x' },
      fixed: 'ip_address',
    },
    {
      method: 'PATCH',
      path: '/ipam/countries/US',
      change: { continent: 'America' },
      fixed: 'country_code',
    },
    {
      method: 'PUT',
      path: '/ipam/preferences',
      change: { theme_preference: 'x' },
      fixed: 'saved_filters',
    },
    {
      method: 'PATCH',
      path: `/ipam/notifications/rules/${rule.rule_id}`,
      read: async client =>
        (await client.callAs('manager', 'GET', '/ipam/notifications/rules')).json.rules[0],
      change: { severity: 'critical' },
      fixed: 'created_at',
    },
    {
      method: 'PATCH',
      path: `/ipam/webhooks/${webhook.webhook_id}`,
      read: async client =>
        (await client.callAs('manager', 'GET', '/ipam/webhooks')).json.webhooks[0],
      change: { is_active: false },
      fixed: 'created_by',
    },
    {
      method: 'PATCH',
      path: `/api/v1/webhooks/${changeWebhook.id}`,
      change: { cidr: '10.0.0.0/8' },
      fixed: 'created_by',
    },
    {
      method: 'PATCH',
      path: `/ipam/notifications/${notice.notification_id}`,
      read: async () => (await notices()).notifications[0],
      change: { is_read: true },
      fixed: 'message',
    },
  ]
}

const adminOnlyPaths = ['/api/v1/teams', '/api/users/', '/api/system/', '/ipam/countries/']

t.test('every resource can be sent back as it was read, with one field changed', async t => {
  const ipam = await startIpam(t)
  const rows = await createResources(ipam)
  for (const { method, path, change, fixed, read } of rows) {
    const username = adminOnlyPaths.some(prefix => path.startsWith(prefix)) ? 'admin' : 'manager'
    const fetchCurrent = async () =>
      (await read?.(ipam)) ?? (await ipam.callAs(username, 'GET', path)).json
    const same = await ipam.callAs(username, method, path, await fetchCurrent())
    t.equal(same.status, 200, `${method} ${path} unchanged: ${same.text}`)
    const changed = await ipam.callAs(username, method, path, {
      ...(await fetchCurrent()),
      ...change,
    })
    t.equal(changed.status, 200, `${method} ${path}: ${changed.text}`)
    const updated = await fetchCurrent()
    t.match(updated, change, path)
    if (fixed === '') continue
    const other = await ipam.callAs(username, method, path, { ...updated, [fixed]: 'another' })
    t.ok([400, 422].includes(other.status), `${method} ${path} with another ${fixed}`)
    t.match(other.text, fixed)
  }
  // Every PUT and PATCH in the OpenAPI document must have a row above.
  const { document } = ipam.office.harness.openApiValidator ?? {}
  for (const [pattern, operations] of Object.entries(document?.paths ?? {}))
    for (const method of ['put', 'patch']) {
      const name = `${method.toUpperCase()} ${pattern}`
      if (!Object.hasOwn(operations, method) || actionEndpoints.includes(name)) continue
      const path = new RegExp(`^${pattern.replace(/\{\w+\}/g, '[^/]+')}$`)
      t.ok(
        rows.some(row => row.method.toLowerCase() === method && path.test(row.path)),
        `${name} is covered by this test`,
      )
    }
})

t.test(
  'timestamps may be sent back in another notation, and updated_at may predate the last change',
  async t => {
    const ipam = await startIpam(t)
    const path = '/api/subnets/1'
    await ipam.callAs('manager', 'POST', '/api/subnets', { network: '10.0.0.0/24' })
    const first = (await ipam.callAs('manager', 'GET', path)).json
    ipam.gateway.timeMs += 5000
    await ipam.callAs('manager', 'PUT', path, { location: 'x' })
    const created_at = new Date(first.created_at).toISOString()
    const again = await ipam.callAs('manager', 'PUT', path, { ...first, created_at, location: 'y' })
    t.match(again.json, { location: 'y' })
    t.not(again.json.updated_at, first.updated_at)
    for (const updated_at of ['2001-01-01T00:00:00Z', '2999-01-01T00:00:00Z', 'x', 5]) {
      const refused = await ipam.callAs('manager', 'PUT', path, { updated_at })
      t.match(refused.json.error, { code: 'INVALID_REQUEST', details: { field: 'updated_at' } })
    }
    const { error } = (await ipam.callAs('manager', 'PUT', path, { id: 7, total_ips: 3 })).json
    t.match(error.message, /id, total_ips/, 'all of them are named')
  },
)

t.test(
  'sending a host back with status Released works only if nothing else is changed',
  async t => {
    const ipam = await startIpam(t)
    const [id = 0] = ipam.addHosts(ipam.addRegion(5, 23), 'a')
    const path = `/ipam/hosts/${ipam.uuid('host', id)}`
    const host = (await ipam.callAs('manager', 'GET', path)).json
    const other = { ...host, status: 'Released', owner: 'x' }
    t.equal((await ipam.callAs('manager', 'PATCH', path, other)).status, 400)
    t.equal(
      (await ipam.callAs('manager', 'PATCH', path, { ...host, status: 'Released' })).status,
      200,
    )
  },
)
