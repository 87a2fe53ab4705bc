// Lists every form of the console that edits an object, with what a test needs to try it.
import { type BrowserFixture, PASSWORD } from './world.js'

type Body = { readonly [name: string]: unknown }

export type EditForm = {
  /** The files under src/web that hold the form and send its request. */
  readonly files: readonly string[]
  /** Creates the object. */
  readonly create: (world: BrowserFixture) => Promise<Edited>
  /** Selects the button that opens the form, unless it is open from the start. */
  readonly opener?: string
  /** The name of the input to type in, and the text. */
  readonly typed: readonly [name: string, text: string]
  /** The fields that are then sent, if they are not just that name. */
  readonly sent?: readonly string[]
  /** The form sends a whole list, so a second save is refused too: it would revert the other user's entries. */
  readonly staysRefused?: true
}

type Edited = {
  /** The form's page, relative to /ui/. */
  readonly page: string
  /** Changes another field of the object, as a second user would. */
  readonly changeMeanwhile: () => Promise<unknown>
}

const EDIT = 'role=button[name="Edit"]'
const EDIT_IN_PANEL = `.panel >> ${EDIT}`
const description = ['description', 'mine'] as const

let networkCount = 0

/** A /24 with a range of 20 addresses, and a host outside it. */
async function addNetwork(world: BrowserFixture) {
  const prefix = `10.0.${++networkCount}`
  const { id } = await world.post('api/v1/networks', { cidr: `${prefix}.0/24` })
  const span = { first: `${prefix}.100`, last: `${prefix}.119` }
  const range = await world.post('api/v1/ranges', { network_id: id, name: 'clients', ...span })
  const mac = `02:00:00:00:00:${10 + networkCount}`
  const body = { network_id: id, ip: `${prefix}.10`, mac_address: mac }
  const host = await world.post('api/v1/allocations', body)
  return { id, prefix, range, host, page: `networks/${id}`, path: `api/v1/networks/${id}` }
}

async function addScope(world: BrowserFixture) {
  const network = await addNetwork(world)
  const rules = [{ name: 'phones', match: { vendor_class: ['Acme'] }, deny: true }]
  await world.put(`${network.path}/dhcp`, { ranges: [network.range.id], rules })
  return network
}

const patching = (world: BrowserFixture, page: string, path: string, body: Body): Edited => ({
  page,
  changeMeanwhile: () => world.patch(path, body),
})

const putting = (world: BrowserFixture, page: string, path: string, body: Body): Edited => ({
  page,
  changeMeanwhile: () => world.put(path, body),
})

const addCountry = (world: BrowserFixture, code: string, octet: number) =>
  world.post('ipam/countries', {
    country_code: code,
    country: `Country ${code}`,
    continent: 'Europe',
    x_start: octet,
    x_end: octet + 1,
  })

const addVlanPool = (world: BrowserFixture, name: string, first: number) =>
  world.post('api/v1/number-pools', {
    name,
    kind: 'vlan',
    range_start: first,
    range_end: first + 9,
  })

export const editForms: { readonly [name: string]: EditForm } = {
  network: {
    files: ['networks/EditNetwork.tsx', 'networks/actions.ts'],
    opener: 'role=button[name=/^Edit 10\\./]',
    typed: description,
    create: async world => {
      const { page, path } = await addNetwork(world)
      return patching(world, page, path, { tags: ['theirs'] })
    },
  },
  host: {
    files: ['addresses/EditForm.tsx', 'addresses/AddressPanel.tsx', 'addresses/actions.ts'],
    opener: EDIT_IN_PANEL,
    typed: description,
    create: async world => {
      const { page, host } = await addNetwork(world)
      const path = `api/v1/allocations/${host.id}`
      return patching(world, `${page}?a=${host.ip}`, path, { hostname: 'theirs' })
    },
  },
  reservation: {
    files: ['addresses/EditForm.tsx'],
    opener: EDIT_IN_PANEL,
    typed: description,
    create: async world => {
      const { page, prefix } = await addNetwork(world)
      const ip = `${prefix}.20`
      const reservation = await world.post('api/v1/reservations', { cidr: `${ip}/32` })
      const path = `api/v1/reservations/${reservation.id}`
      return patching(world, `${page}?a=${ip}`, path, { hostname: 'theirs' })
    },
  },
  range: {
    files: ['addresses/ranges/RangeForm.tsx', 'addresses/ranges/ranges.ts'],
    opener: EDIT_IN_PANEL,
    typed: description,
    create: async world => {
      const { page, range } = await addNetwork(world)
      const path = `api/v1/ranges/${range.id}`
      return patching(world, `${page}?range=${range.id}`, path, { name: 'theirs' })
    },
  },
  'DHCP scope': {
    files: ['dhcp/ScopeForm.tsx', 'dhcp/scope.ts'],
    opener: `.panel > .buttons >> ${EDIT}`,
    typed: ['domain', 'mine.example'],
    create: async world => {
      const { page, path } = await addScope(world)
      return patching(world, `${page}?dhcp`, `${path}/dhcp`, { dns_servers: ['10.9.9.9'] })
    },
  },
  'DHCP rule': {
    files: ['dhcp/RuleForm.tsx', 'dhcp/rules.ts'],
    opener: 'role=group[name="phones"] >> role=button[name=/^Edit/]',
    typed: ['name', 'mine'],
    sent: ['rules'],
    staysRefused: true,
    create: async world => {
      const { page, path } = await addScope(world)
      return patching(world, `${page}?dhcp`, `${path}/dhcp`, { dns_servers: ['10.9.9.9'] })
    },
  },
  'DHCP settings of a host': {
    files: ['dhcp/HostSection.tsx'],
    opener: '.dhcp-host button',
    typed: ['other_macs', '02:00:00:00:09:09'],
    create: async world => {
      const { page, host } = await addScope(world)
      const path = `api/v1/allocations/${host.id}/dhcp`
      return patching(world, `${page}?a=${host.ip}`, path, { dns_servers: ['10.9.9.9'] })
    },
  },
  zone: {
    files: ['dns/ZonePanel.tsx', 'dns/zones.ts'],
    opener: EDIT,
    typed: ['networks', '10.200.0.0/24'],
    create: async world => {
      await world.post('api/v1/networks', { cidr: '10.200.0.0/24' })
      await world.post('api/v1/zones', { name: 'a.example' })
      return patching(world, 'dns/zones/a.example', 'api/v1/zones/a.example', { ttl: 77 })
    },
  },
  record: {
    files: ['dns/RecordPanel.tsx', 'dns/records.ts'],
    opener: 'role=button[name="www.b.example"]',
    typed: ['data', '192.0.2.2'],
    create: async world => {
      await world.post('api/v1/zones', { name: 'b.example' })
      const path = 'api/v1/zones/b.example/records'
      const { id } = await world.post(path, { name: 'www', type: 'A', data: '192.0.2.1' })
      return patching(world, 'dns/zones/b.example', `${path}/${id}`, { ttl: 77 })
    },
  },
  VRF: {
    files: ['vrfs/VrfPanel.tsx', 'vrfs/vrfs.ts'],
    typed: description,
    create: async world => {
      const { id } = await world.post('api/v1/vrfs', { name: 'red' })
      return patching(world, `vrfs/${id}`, `api/v1/vrfs/${id}`, { name: 'theirs' })
    },
  },
  VLAN: {
    files: ['vlans/VlanPanel.tsx'],
    typed: description,
    create: async world => {
      await addVlanPool(world, 'campus', 100)
      const path = 'api/v1/number-pools/campus'
      const { id, value } = await world.post(`${path}/allocate`, { name: 'staff' })
      return {
        page: `vlans/${id}`,
        changeMeanwhile: () => world.post(`${path}/update`, { value, name: 'theirs' }),
      }
    },
    sent: ['description', 'value'],
  },
  'number pool': {
    files: ['pools/EditPool.tsx', 'pools/pools.ts'],
    opener: EDIT,
    typed: description,
    create: async world => {
      await addVlanPool(world, 'lab', 200)
      return patching(world, 'pools/number/lab', 'api/v1/number-pools/lab', { admin_value: 'x' })
    },
  },
  'IP pool': {
    files: ['pools/EditPool.tsx'],
    opener: EDIT,
    typed: description,
    create: async world => {
      const pool = { name: 'links', pool_type: 'ipv4', cidr: '10.100.0.0/24' }
      await world.post('api/v1/ip-pools', pool)
      return patching(world, 'pools/ip/links', 'api/v1/ip-pools/links', { strategy: 'last' })
    },
  },
  country: {
    files: ['regions/CountryForm.tsx', 'regions/countries.ts'],
    opener: EDIT,
    typed: ['country', 'Mine'],
    create: async world => {
      await addCountry(world, 'DE', 228)
      return patching(world, 'places/DE', 'ipam/countries/DE', { continent: 'Asia' })
    },
  },
  region: {
    files: ['regions/EditRegion.tsx', 'regions/regions.ts'],
    opener: EDIT_IN_PANEL,
    typed: description,
    create: async world => {
      await addCountry(world, 'FR', 230)
      const region = { country_code: 'FR', region_name: 'Paris' }
      const { region_id: id } = await world.post('ipam/regions', region)
      return patching(world, `places/FR/${id}`, `ipam/regions/${id}`, { owner: 'theirs' })
    },
  },
  team: {
    files: ['settings/Teams.tsx'],
    typed: description,
    create: async world => {
      const { id } = await world.post('api/v1/teams', { name: 'ops', users: ['admin'] })
      return patching(world, `settings/teams/${id}`, `api/v1/teams/${id}`, { users: [] })
    },
  },
  tag: {
    files: ['settings/Tags.tsx'],
    typed: description,
    create: async world => {
      const { id } = await world.post('api/tags', { name: 'blue' })
      return putting(world, `settings/tags/${id}`, `api/tags/${id}`, { color: '#123456' })
    },
  },
  'custom field': {
    files: ['settings/Fields.tsx'],
    typed: ['field_name', 'mine'],
    create: async world => {
      const field = { entity_type: 'ip', field_name: 'rack', field_type: 'text' }
      const { id } = await world.post('api/custom-fields', field)
      const path = `api/custom-fields/${id}`
      return putting(world, `settings/fields/${id}`, path, { field_name: 'theirs' })
    },
  },
  user: {
    files: ['settings/UserPanel.tsx', 'settings/people.ts'],
    typed: ['email', 'mine@example.com'],
    create: async world => {
      const user = { username: 'anna', email: 'anna@example.com', role: 'manager' }
      const { id } = await world.post('api/users', { ...user, password: PASSWORD })
      return putting(world, `settings/users/${id}`, `api/users/${id}`, { role: 'member' })
    },
  },
  'own account': {
    files: ['settings/AccountSettings.tsx'],
    typed: ['email', 'me@example.com'],
    create: async world =>
      putting(world, 'settings/you', 'api/auth/profile', { email: 'theirs@example.com' }),
  },
  webhook: {
    files: ['settings/WebhookPanel.tsx', 'settings/webhook-api.ts'],
    typed: description,
    create: async world => {
      // Nothing causes this event, so nothing is delivered.
      const hook = { url: `${world.daemon.url}/hook`, actions: ['ip_expired'] }
      const { id } = await world.post('api/v1/webhooks', hook)
      const path = `api/v1/webhooks/${id}`
      return patching(world, `settings/webhooks/${id}`, path, { description: 'theirs' })
    },
  },
  'mail settings': {
    files: ['settings/Mail.tsx', 'settings/system.ts'],
    typed: ['smtp_from', 'mine@example.com'],
    create: async world =>
      putting(world, 'settings/mail', 'api/system/config', { backup_retention_days: 11 }),
  },
  'retention of backups': {
    files: ['cluster/BackupDays.tsx'],
    opener: 'role=button[name=/^Edit /]',
    typed: ['backup_retention_days', '12'],
    create: async world =>
      putting(world, 'cluster', 'api/system/config', { smtp_from: 'theirs@example.com' }),
  },
}

/** The files that look as if they belonged to an edit form of their own, and why they do not. */
export const otherFiles: { readonly [file: string]: string } = {
  'api/request.check.ts': 'It is never run.',
  'parts/EditForm.tsx': 'It is the shared form.',
  'parts/useEdit.ts': 'It is the hook of the shared form.',
  'settings/LiveEditForm.tsx': 'It wraps the shared form.',
  'settings/CatalogueSection.tsx': 'It holds the forms of teams, tags and custom fields.',
  'dhcp/TakeOverAll.tsx': 'It creates scopes.',
  'networks/sample/sample.ts': 'It creates a scope.',
  'regions/notices.ts': 'It marks a notification as read.',
}
