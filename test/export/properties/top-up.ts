// Adds through the APIs what the walk rarely or never makes. What the walk left may refuse some of it, so the
// properties check their coverage.
import { fileOf } from './edited-file.js'
import { apply, preview } from './quick-import.js'
import type { Json, TestNode } from './test-node.js'

type Client = {
  /** @returns the answer, or an empty object if the request is refused */
  send(path: string, body: object, method?: string): Promise<Json>
  pick<Value>(...values: Value[]): Value
}

/** A spreadsheet or a CSV parser could mangle these. */
export const awkwardTexts = ['Büro Süd', '=1+1', 'none', 'a, "b"; c', '00123', 'true', '-'] as const

export async function topUp(node: TestNode, random: () => number): Promise<void> {
  const client: Client = {
    async send(path, body, method = 'POST') {
      const { status, json } = await node.call(method, path, body)
      return status < 300 ? json : {}
    },
    pick: (...values) => values[Math.floor(random() * values.length)] as (typeof values)[number],
  }
  for (const add of [addNetboxObjects, addNat, addOffice, addPools, addRegion, addZone, addFields])
    await add(client)
  await addScope(client, node)
  addDhcpHosts(client, node)
  addUnusual(node)
}

function labels({ pick }: Client): object {
  const custom_fields = { rack: pick<Json>(4, true, ...awkwardTexts) }
  return { description: pick(...awkwardTexts), tags: ['lab', pick('a,b', 'x=y')], custom_fields }
}

async function addNetboxObjects({ send, pick }: Client): Promise<void> {
  const texts = {
    description: pick(...awkwardTexts),
    comments: 'Ask Ann',
    custom_fields: { rack: 4 },
  }
  const create = async (path: string, body: object): Promise<number> =>
    (await send(`/api/${path}/`, body)).id
  const tag = await create('extras/tags', { name: 'Core Net', slug: 'core', color: 'aa1409' })
  const tenant = await create('tenancy/tenants', {
    name: 'Acme Inc.',
    slug: 'acme',
    ...texts,
    tags: [tag],
  })
  const common = { ...texts, tenant, tags: [tag] }
  const site = await create('dcim/sites', {
    name: 'Köln 1',
    slug: 'cgn',
    facility: 'K1',
    ...common,
  })
  const role = await create('ipam/roles', { name: 'Web servers', slug: 'web', weight: 50 })
  const rir = await create('ipam/rirs', { name: 'RIPE NCC', slug: 'ripe', is_private: true })
  const inward = await create('ipam/route-targets', { name: '64900:7', ...common })
  const outward = await create('ipam/route-targets', { name: '192.0.2.1:8' })
  const targets = { import_targets: [inward, outward], export_targets: [outward] }
  const vrf = await create('ipam/vrfs', { name: 'Red Zone', rd: '64900:1', ...targets, ...common })
  const scope = { scope_type: 'dcim.site', scope_id: site }
  const group = await create('ipam/vlan-groups', {
    name: 'Floor 1',
    slug: 'floor-1',
    ...scope,
    ...common,
  })
  const vlan = await create('ipam/vlans', { vid: 30, name: 'web', group, role, ...common })
  await create('ipam/vlans', { vid: 31, name: 'loose', site, status: 'reserved' })
  await create('ipam/asn-ranges', { name: 'Edge', slug: 'edge', rir, start: 64900, end: 64910 })
  await create('ipam/asns', { asn: pick(64901, 4200000001), rir, ...common })
  await create('ipam/aggregates', { prefix: '172.28.0.0/16', rir, date_added: '2020-02-02' })
  await create('ipam/prefixes', { prefix: '172.28.0.0/16', description: 'Also an aggregate' })
  await create('ipam/prefixes', {
    prefix: '172.28.1.0/24',
    vrf,
    vlan,
    role,
    is_pool: true,
    ...scope,
    ...common,
  })
  await create('ipam/ip-addresses', {
    address: '172.28.1.0/25',
    vrf,
    role: 'vip',
    status: 'deprecated',
    ...common,
  })
  await create('ipam/ip-ranges', {
    start_address: '172.27.0.10/24',
    end_address: '172.27.0.20/24',
    vrf,
    ...common,
  })
}

/** A chain that points forwards and backwards in the file, across VRFs, and out of every network. */
async function addNat({ send, pick }: Client): Promise<void> {
  const { id: other } = await send('/api/ipam/vrfs/', { name: 'edge' })
  for (const vrf of [null, other])
    await send('/api/ipam/prefixes/', { prefix: '172.29.9.0/24', vrf })
  let inside: number | undefined
  for (const ip of ['172.29.9.50', '172.29.9.10', '172.26.0.1', '172.29.9.90']) {
    const address = { address: `${ip}/24`, vrf: pick(null, other), nat_inside: inside }
    inside = (await send('/api/ipam/ip-addresses/', address)).id
  }
}

async function addOffice(client: Client): Promise<void> {
  const { send, pick } = client
  const parent = await send('/api/v1/networks', { cidr: '172.29.0.0/22' })
  const { id: network_id } = await send('/api/v1/networks', {
    cidr: '172.29.1.0/24',
    gateway: '172.29.1.1',
    vlan_id: 7,
    location: 'Köln',
    hold_hours: 12,
    ...labels(client),
  })
  await send('/api/v1/networks', { parent: parent.id, prefix_length: 26, holder: 'terraform/a' })
  const host = {
    hostname: 'web-1',
    mac_address: '02:00:00:00:09:01',
    assigned_to: 'Ann',
    ttl_hours: 48,
  }
  const device = { ...host, device_type: 'server', location: pick(...awkwardTexts) }
  for (const [at, size] of [{}, { count: 3 }, { prefix_length: 29 }].entries()) {
    const place = { network_id, ...size }
    await send('/api/v1/allocations', {
      ...place,
      ...device,
      ...labels(client),
      holder: `vm/${at}`,
    })
    const { id } = await send('/api/v1/allocations', place)
    await send(`/api/v1/allocations/${id}/release`, {})
  }
  for (const holder of ['lb/a', 'lb/b'])
    await send('/api/v1/allocations', { network_id, ip: '172.29.1.80', holder, shared: true })
  for (const cidr of ['172.29.1.90/32', '172.29.3.0/28'])
    await send('/api/v1/reservations', { cidr, reason: 'kept', ...host, ...labels(client) })
  const ends = { first: '172.29.1.100', last: '172.29.1.120' }
  await send('/api/v1/ranges', { network_id, ...ends, name: 'printers', ...labels(client) })
}

async function addPools({ send, pick }: Client): Promise<void> {
  const description = pick(...awkwardTexts)
  const claim = { description, allocated_to: 'Bob', holder: 'router/1' }
  await send('/api/v1/ip-pools', {
    name: 'links',
    pool_type: 'ipv4',
    cidr: '172.30.0.0/20',
    strategy: pick('first', 'best'),
    description,
  })
  await send('/api/v1/ip-pools/links/allocate', { prefix_length: 28, ...claim })
  await send('/api/v1/number-pools', {
    name: 'routes',
    kind: pick('rt', 'rd'),
    format_type: 0,
    admin_value: '64901',
    range_start: 1,
    range_end: 50,
    description,
  })
  await send('/api/v1/number-pools/routes/allocate', { name: 'first', ...claim })
}

async function addRegion({ send, pick }: Client): Promise<void> {
  const common = { owner: 'Ann', description: pick(...awkwardTexts), tags: { env: 'test' } }
  const { region_id } = await send('/ipam/regions', {
    cidr: '10.20.77.0/24',
    region_name: 'North',
    ...common,
  })
  const details = {
    os_type: 'Linux',
    application: 'shop',
    cost_center: '0042',
    purpose: 'web',
    notes: 'a\nb',
  }
  await send('/ipam/hosts', {
    region_id,
    hostname: 'shop-1',
    device_type: 'VM',
    ...details,
    ...common,
  })
  const { host_id } = await send('/ipam/hosts', { region_id, hostname: 'shop-2' })
  await send(`/ipam/hosts/${host_id}`, { status: pick('Active', 'Released') }, 'PATCH')
  await send(`/ipam/regions/${region_id}`, { status: pick('Active', 'Reserved') }, 'PATCH')
}

async function addZone({ send }: Client): Promise<void> {
  await send('/api/v1/zones', {
    name: 'office.test',
    networks: ['172.29.1.0/24'],
    ttl: 120,
    ns: ['ns.example.org'],
    ns_ttl: 3600,
    contact: 'noc@example.org',
    secondaries: ['127.0.0.2'],
  })
  await send('/api/v1/zones', {
    name: 'signed.test',
    tsig: { name: 'transfer', secret: Buffer.alloc(32).toString('base64') },
    secondaries: ['127.0.0.3'],
  })
  await send('/api/v1/zones/office.test/records', {
    name: 'info',
    type: 'TXT',
    data: 'mail.example.org.',
  })
  await send('/api/v1/zones/office.test/records', {
    name: 'ipp',
    type: 'TXT',
    strings: ['a=1', 'b=2'],
    ttl: 30,
  })
}

async function addFields({ send, pick }: Client): Promise<void> {
  await send('/api/extras/custom-fields/', {
    name: 'level',
    label: 'Level',
    type: 'integer',
    object_types: ['ipam.prefix', 'ipam.vlan'],
    validation_minimum: 1,
    default: 3,
    description: 'How urgent',
  })
  await send('/api/custom-fields', {
    entity_type: 'ip',
    field_name: 'size',
    field_type: 'select',
    field_options: ['S', 'M, L'],
    is_required: pick(false, false, false, true),
  })
}

/** No single request makes these. */
function addUnusual(node: TestNode): void {
  const { gateway } = node
  for (const { id } of gateway.allocations().filter(one => one.hostname === 'web-1')) {
    const set = { host: { osType: 'Linux', notes: 'old' } }
    gateway.apply({ type: 'allocation.update', id, ifRevision: null, set })
  }
  for (const { id } of gateway.store.reads.rows.customFields.all().slice(-1))
    gateway.apply({ type: 'custom-field.update', id, ifRevision: null, set: { tags: ['lab'] } })
  const expires_at = new Date(node.nowMs + 3_600_000).toISOString()
  const hold = { entry: 'hold', vrf: 'edge', address: '172.26.0.9', outside: true, expires_at }
  const hidden = { entry: 'address', address: '172.29.1.70', hostname: 'hidden', unpublished: true }
  const capped = {
    entry: 'address',
    address: '172.29.1.71',
    custom_fields: { dns_ttl: 86_400 },
    ttl_capped: true,
  }
  const vrf = { entry: 'vrf', vrf: 'edge', title: 'The edge' }
  const number = { entry: 'number', pool: 'floor-1', kind: 'vlan', number: '77', title: 'Lab' }
  apply(node, preview(node, fileOf('json', [hold, hidden, capped, vrf, number]), 'fill'))
}

async function addScope({ send, pick }: Client, node: TestNode): Promise<void> {
  const { id } = await send('/api/v1/networks', { cidr: '172.29.8.0/24', gateway: '172.29.8.1' })
  const range = await send('/api/v1/ranges', {
    network_id: id,
    first: '172.29.8.100',
    last: '172.29.8.150',
    tags: pick([], ['status=reserved']),
  })
  const settings = {
    ranges: [range.id],
    lease_time: 7200,
    dns_servers: ['172.29.8.2'],
    domain: 'office.test',
    ntp_servers: ['172.29.8.3'],
    search: ['a.test', 'b.test'],
    routes: [{ cidr: '172.29.1.0/24', via: '172.29.8.4' }],
    options: [{ code: 150, hex: 'ac1d0805' }],
    boot: { server: '172.29.8.5', uefi: 'boot.efi' },
    ignore_client_id: pick(false, true),
    ping_check: pick(false, false, true),
  }
  await send(`/api/v1/networks/${id}/dhcp`, settings, 'PUT')
  const lease = {
    ip: '172.29.8.100',
    key: '01020000000902',
    mac: '02:00:00:00:09:02',
    hostname: 'laptop',
  }
  if (id !== undefined)
    node.gateway.apply({ type: 'dhcp.lease', networkId: Number(id.split('-')[1]), ...lease })
  await send(`/api/v1/networks/${id}/dhcp`, { ...settings, enabled: pick(true, false) }, 'PUT')
}

/** One is served, and one is not. */
function addDhcpHosts({ pick }: Client, node: TestNode): void {
  const hosts = [1, 8].map(network => ({
    entry: 'address',
    address: `172.29.${network}.60`,
    mac: `02:00:00:00:0a:0${network}`,
    other_macs: [`02:00:00:00:0b:0${network}`, `02:00:00:00:0c:0${network}`],
    custom_fields: { size: 'S' },
    dhcp_host_settings: {
      dhcp_lease_time: 30 * 86_400,
      dhcp_domain: pick('', 'lab.test'),
      dhcp_ntp_servers: pick('', '172.29.8.3, 172.29.8.4'),
      dhcp_routes: '10.8.0.0/16 via 172.29.8.4',
      dhcp_option_224: pick('', 'ab'.repeat(600)),
      dhcp_boot_file: 'a, "b".efi',
      dhcp_router: 'none',
      dhcp_send_hostname: pick(true, false),
      dhcp_always_send: '26, 224',
    },
  }))
  apply(node, preview(node, fileOf('json', hosts), 'fill'))
}
