// Creates a small company's data through a running node's API, for screenshots of pools, history and settings.
type Body = { readonly [name: string]: unknown }
type ResponseBody = { readonly [name: string]: unknown }

const USERS = [
  ['mara.lindqvist', 'manager'],
  ['priya.nair', 'manager'],
  ['jonas.weber', 'admin'],
  ['li.wei', 'user'],
] as const

/** An API client that is signed in as one user. */
export class ApiUser {
  readonly #url: string
  readonly #token: string

  constructor(url: string, token: string) {
    this.#url = url
    this.#token = token
  }

  static async signIn(url: string, username: string, password: string): Promise<ApiUser> {
    const anonymous = new ApiUser(url, '')
    const { access_token: token } = await anonymous.post('api/auth/login', { username, password })
    return new ApiUser(url, String(token))
  }

  post = (path: string, body: Body): Promise<ResponseBody> => this.#send('POST', path, body)
  put = (path: string, body: Body): Promise<ResponseBody> => this.#send('PUT', path, body)
  patch = (path: string, body: Body): Promise<ResponseBody> => this.#send('PATCH', path, body)

  async #send(method: string, path: string, body: Body): Promise<ResponseBody> {
    const response = await fetch(`${this.#url}/${path}`, {
      method,
      headers: {
        'Content-Type': 'application/json',
        ...(this.#token && { Authorization: `Bearer ${this.#token}` }),
      },
      body: JSON.stringify(body),
    })
    const text = await response.text()
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`)
    return text === '' ? {} : JSON.parse(text)
  }
}

/** The ids of the objects that appear in page URLs. */
export type SampleDataIds = {
  readonly network: string
  readonly region: string
  /** A public link's token. */
  readonly link: string
  readonly webhook: string
}

/** Creates the data. @param ports two unused ports, so that mail and webhook events go nowhere */
export async function createSampleData(
  url: string,
  password: string,
  ports: readonly number[],
): Promise<SampleDataIds> {
  const admin = await ApiUser.signIn(url, 'admin', password)
  for (const [username, role] of USERS)
    await admin.post('api/users', {
      ...{ username, role, password, email: `${username}@meridian.example` },
    })
  const [mara, priya, jonas] = (await Promise.all(
    USERS.slice(0, 3).map(([username]) => ApiUser.signIn(url, username, password)),
  )) as [ApiUser, ApiUser, ApiUser]
  const network = await createNetworks(jonas, mara)
  await createPools(jonas, priya)
  const webhook = await createSettings(admin, ports)
  return { network, webhook, ...(await createRegions(admin, jonas, mara)) }
}

/** @returns the id of the network "Web" */
async function createNetworks(jonas: ApiUser, mara: ApiUser): Promise<string> {
  await jonas.post('api/v1/networks', {
    cidr: '10.64.0.0/16',
    description: 'Data centre Frankfurt',
  })
  const web = await jonas.post('api/v1/networks', { cidr: '10.64.0.0/24', description: 'Web' })
  await jonas.post('api/v1/networks', { cidr: '10.64.1.0/24', description: 'Databases' })
  await jonas.post('api/v1/networks', { cidr: '2001:db8:64::/48', description: 'Frankfurt, IPv6' })
  await jonas.post('api/v1/vrfs', { name: 'lab', description: 'Benches of the network team' })
  await jonas.post('api/v1/networks', { cidr: '10.64.0.0/24', vrf: 'lab', description: 'Bench 1' })
  const id = String(web.id)
  const steps = Array.from({ length: 40 }, (_, index) => ({
    allocate: { network_id: id, hostname: `varnish-${String(index + 1).padStart(2, '0')}.fra` },
  }))
  await mara.post('api/v1/allocations/bulk', { steps })
  const allocation = await mara.post('api/v1/allocations', {
    ...{ network_id: id, hostname: 'varnish-edge-02.fra', mac_address: 'a4:bb:6d:66:7a:20' },
  })
  await mara.patch(`api/v1/allocations/${allocation.id}`, {
    ...{ hostname: 'varnish-edge-02.fra.meridian.example', tags: ['production'] },
  })
  await jonas.patch(`api/v1/allocations/${allocation.id}`, { mac_address: '3c:ec:ef:49:53:c1' })
  await jonas.patch(`api/v1/networks/${id}`, {
    vlan_id: 700,
    location: 'FRA',
    gateway: '10.64.0.254',
  })
  return id
}

async function createPools(jonas: ApiUser, priya: ApiUser): Promise<void> {
  const linkPool = { pool_type: 'ipv4', description: 'Point-to-point links between sites' }
  await jonas.post('api/v1/ip-pools', { ...linkPool, name: 'links', cidr: '10.100.0.0/24' })
  const kubernetes = { pool_type: 'ipv6', description: 'One /64 a cluster', strategy: 'sparse' }
  await jonas.post('api/v1/ip-pools', {
    ...{ ...kubernetes, name: 'kubernetes-v6', cidr: '2001:db8:ff00::/40' },
  })
  const sites = ['Hamburg – Frankfurt', 'Frankfurt – Dallas', 'Singapore – Shanghai', '上海 – 深圳']
  for (const [index, site] of sites.entries())
    await priya.post('api/v1/ip-pools/links/allocate', {
      ...{ prefix_length: 30, allocated_to: site, ...(index === 2 && { ttl_hours: 40 }) },
    })
  for (const name of ['prod-fra', 'prod-dfw', 'test-ham'])
    await priya.post('api/v1/ip-pools/kubernetes-v6/allocate', {
      ...{ prefix_length: 64, allocated_to: name },
    })
  const numberPools = [
    { name: 'vlan-frankfurt', kind: 'vlan', range_start: 700, range_end: 720 },
    { name: 'private-as', kind: 'asn', range_start: 64_512, range_end: 65_534 },
    { name: 'customers-rt', kind: 'rt', admin_value: '64512', range_start: 1, range_end: 5000 },
  ]
  for (const pool of numberPools) {
    const format = pool.kind === 'rt' ? { format_type: 0 } : {}
    await jonas.post('api/v1/number-pools', { ...pool, ...format })
  }
  const uses = ['Web', 'Databases', 'Storage', 'Backup', 'Management', 'Voice', 'Cameras', 'Guests']
  for (const use of [...uses, ...uses.map(name => `${name} (old racks)`), 'Printers', 'Lab'])
    await priya.post('api/v1/number-pools/vlan-frankfurt/allocate', { allocated_to: use })
  for (const name of ['Hamburg', 'Dallas'])
    await priya.post('api/v1/number-pools/private-as/allocate', { allocated_to: name })
}

/** @returns the webhook's id */
async function createSettings(
  admin: ApiUser,
  [smtpPort = 0, webhookPort = 0]: readonly number[],
): Promise<string> {
  await admin.post('api/tags', {
    ...{ name: 'production', color: '#08694b', description: 'Wakes somebody at night' },
  })
  await admin.post('api/tags', {
    name: 'test',
    color: '#c96f00',
    description: 'May be switched off',
  })
  const field = { entity_type: 'ip', field_type: 'text' }
  await admin.post('api/custom-fields', { ...field, field_name: 'rack' })
  await admin.post('api/custom-fields', {
    ...{ ...field, field_name: 'backup', field_type: 'select', field_options: ['daily', 'never'] },
    is_required: false,
  })
  await admin.post('api/auth/permanent-tokens', {
    ...{ description: 'Ansible, nightly report', ip_restrictions: ['10.64.0.0/16'] },
  })
  await admin.post('api/auth/permanent-tokens', { description: 'Terraform', ip_restrictions: [] })
  await admin.put('api/system/config', {
    ...{ smtp_host: 'localhost', smtp_port: smtpPort, smtp_from: 'ipam@meridian.example' },
    alert_email: 'network@meridian.example',
  })
  const { webhook_id: id } = await admin.post('ipam/webhooks', {
    webhook_url: `http://localhost:${webhookPort}/ipam/dns-and-monitoring`,
    events: ['host.allocated', 'host.released', 'capacity.critical'],
  })
  await admin.patch(`ipam/webhooks/${id}`, { is_active: false })
  return String(id)
}

async function createRegions(
  admin: ApiUser,
  jonas: ApiUser,
  mara: ApiUser,
): Promise<Pick<SampleDataIds, 'region' | 'link'>> {
  const germany = { country_code: 'DE', country: 'Germany', continent: 'Europe' }
  await jonas.post('ipam/countries', { ...germany, x_start: 228, x_end: 239 })
  const names = ['Production Frankfurt', 'Office Hamburg', 'Werk Ingolstadt, Halle 3']
  const regions = []
  for (const region_name of names)
    regions.push(await jonas.post('ipam/regions', { country_code: 'DE', region_name }))
  for (const [country_code, region_name] of [
    ['US', 'Dallas'],
    ['SG', '新加坡数据中心'],
  ])
    await jonas.post('ipam/regions', { country_code, region_name })
  const [first] = regions
  const id = String(first?.region_id)
  const hosts = Array.from({ length: 3 }, (_, index) => ({ hostname: `app-${index + 1}.fra` }))
  for (const host of hosts) await mara.post('ipam/hosts', { region_id: id, ...host })
  await mara.post(`ipam/regions/${id}/comments`, { text: 'Rack A4 moves on Friday.' })
  await jonas.post(`ipam/regions/${id}/comments`, { text: 'Done; the old switch is off.' })
  await jonas.post('ipam/reservations', {
    ...{ resource_type: 'region', x_octet: 228, y_octet: 40, reason: 'Warehouse Leipzig' },
    expires_in_days: 30,
  })
  await admin.post('ipam/notifications/rules', {
    rule_name: 'Production Frankfurt',
    conditions: { utilization_threshold: 1, resource_type: 'region', resource_ids: [id] },
  })
  const share = await jonas.post('ipam/shares', {
    ...{ resource_type: 'region', resource_id: id, description: 'Production Frankfurt' },
  })
  return { region: id, link: String(share.share_token) }
}
