// Sends the requests that Terraform's NetBox provider (e-breuninger/netbox) makes. After an apply, the next plan must
// show no differences.
import t from 'tap'
import type { Reply } from './harness.js'
import { type NetBox, startNetBox } from './netbox.js'

type Attributes = { readonly [name: string]: unknown }
type Json = Reply['json']

/** A kind of resource, as the provider knows it. */
type Resource = {
  readonly path: string
  /** The full object that the provider sends on creation and on every update. */
  readonly body: (wanted: Attributes, isChange: boolean) => object
  /** The attributes that the provider reads from a response. */
  readonly read: (json: Json) => Attributes
  readonly changeBy: 'PUT' | 'PATCH'
}

/** go-swagger omits empty strings (but sends null for references). */
const omitIfEmpty = (name: string, value: unknown) => (value ? { [name]: value } : {})
/** To clear a string in an update, the provider sends a single space. */
const blankToDelete = (value: unknown, isChange: boolean) => value || (isChange ? ' ' : '')

const prefix: Resource = {
  path: 'ipam/prefixes/',
  changeBy: 'PUT',
  body: (wanted, isChange) => ({
    ...omitIfEmpty('description', blankToDelete(wanted.description, isChange)),
    ...{ is_pool: wanted.is_pool ?? false, mark_utilized: false, prefix: wanted.prefix },
    ...{ role: null, scope_id: null, scope_type: null, status: wanted.status, tags: [] },
    ...{ tenant: null, vlan: null, vrf: wanted.vrf_id ?? null },
  }),
  read: ({ prefix, status, description, is_pool, vrf, scope_type }) => ({
    ...{ prefix, status: status.value, ...omitIfEmpty('description', description) },
    ...{ ...omitIfEmpty('is_pool', is_pool), ...omitIfEmpty('vrf_id', vrf?.id) },
    ...omitIfEmpty('scope_type', scope_type),
  }),
}

const address: Resource = {
  path: 'ipam/ip-addresses/',
  changeBy: 'PUT',
  body: (wanted, isChange) => ({
    ...{ address: wanted.ip_address, assigned_object_id: null, assigned_object_type: '' },
    ...omitIfEmpty('description', blankToDelete(wanted.description, isChange)),
    ...omitIfEmpty('dns_name', blankToDelete(wanted.dns_name, isChange)),
    ...{ nat_inside: wanted.nat_inside_address_id ?? null, nat_outside: null },
    ...{ role: wanted.role ?? '', status: wanted.status, tags: [], tenant: null },
    vrf: wanted.vrf_id ?? null,
  }),
  read: json => ({
    ...{ ip_address: json.address, status: json.status.value },
    ...omitIfEmpty('description', json.description),
    ...omitIfEmpty('dns_name', json.dns_name),
    ...omitIfEmpty('role', json.role?.value),
    ...omitIfEmpty('vrf_id', json.vrf?.id),
    ...omitIfEmpty('nat_inside_address_id', json.nat_inside?.id),
    ...omitIfEmpty('interface_id', json.assigned_object_id),
  }),
}

const vrf: Resource = {
  path: 'ipam/vrfs/',
  changeBy: 'PATCH',
  body: (wanted, isChange) => ({
    ...omitIfEmpty('description', blankToDelete(wanted.description, isChange)),
    ...{ enforce_unique: true, export_targets: [], import_targets: [], name: wanted.name },
    ...{ rd: wanted.rd ?? null, tags: [], tenant: null },
  }),
  read: ({ name, description, rd }) => ({
    ...{ name, ...omitIfEmpty('description', description), ...omitIfEmpty('rd', rd) },
  }),
}

/**
 * Creates the resource, or updates it if `id` is given, as `terraform apply` does.
 * @returns its id
 */
async function apply(netbox: NetBox, kind: Resource, wanted: Attributes, id?: number) {
  const reply =
    id === undefined
      ? await netbox.ask('POST', kind.path, kind.body(wanted, false))
      : await netbox.ask(kind.changeBy, `${kind.path}${id}/`, kind.body(wanted, true))
  if (reply.status > 201) throw new Error(`${kind.path}: ${reply.status} ${reply.text}`)
  return reply.json.id as number
}

/** What the next plan compares with the configuration. */
async function state(netbox: NetBox, kind: Resource, id: number): Promise<Attributes | null> {
  const { status, json } = await netbox.ask('GET', `${kind.path}${id}/`)
  return status === 404 ? null : kind.read(json)
}

t.test('the state read back equals the configuration, also after updates', async t => {
  const netbox = await startNetBox(t)
  const check = async (kind: Resource, versions: readonly Attributes[]) => {
    let id: number | undefined
    for (const wanted of versions) {
      id = await apply(netbox, kind, wanted, id)
      t.same(await state(netbox, kind, id), wanted)
    }
    return id as number
  }
  const vrf_id = await check(vrf, [
    { name: 'Blue', rd: '65000:1' },
    { name: 'Mgmt', rd: '65000:2', description: 'Management' },
  ])
  const prefixes = await check(prefix, [
    { prefix: '10.20.0.0/24', status: 'active', description: 'Web' },
    { prefix: '10.20.0.0/24', status: 'reserved', is_pool: true },
    { prefix: '10.20.0.0/24', status: 'container', vrf_id },
  ])
  const inside = await check(address, [{ ip_address: '10.20.0.9/24', status: 'active', vrf_id }])
  const nat = { nat_inside_address_id: inside, vrf_id }
  const ip = await check(address, [
    { ip_address: '10.20.0.7/32', status: 'active', vrf_id, dns_name: 'db.example.com' },
    { ip_address: '10.20.0.7/24', status: 'dhcp', role: 'vip', description: 'Main', ...nat },
    { ip_address: '10.20.0.7/24', status: 'active', vrf_id },
  ])

  // `terraform destroy`: dependents first.
  const created = [
    [address, ip],
    [address, inside],
    [prefix, prefixes],
    [vrf, vrf_id],
  ] as const
  for (const [kind, id] of created) {
    t.equal((await netbox.ask('DELETE', `${kind.path}${id}/`)).status, 204)
    t.equal(await state(netbox, kind, id), null)
  }
})

t.test('a block or address allocated from a prefix is then completed by a PUT', async t => {
  const netbox = await startNetBox(t)
  const parent = await apply(netbox, prefix, { prefix: '10.0.0.0/16', status: 'container' })
  const free = `ipam/prefixes/${parent}/available`
  const block = await netbox.create(`${free}-prefixes/`, { prefix_length: 24 })
  const wanted = { prefix: block.prefix, status: 'active', description: 'Lab' }
  await apply(netbox, prefix, wanted, block.id)
  t.same(await state(netbox, prefix, block.id), wanted)

  const ips = `ipam/prefixes/${block.id}/available-ips/`
  const [taken] = await netbox.create(ips, [{ vrf: { name: null } }])
  const described = { ip_address: taken.address, status: 'active', dns_name: 'web-1.example.com' }
  await apply(netbox, address, described, taken.id)
  t.same(await state(netbox, address, taken.id), described)
})
