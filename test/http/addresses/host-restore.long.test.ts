// A member cannot take over a host name, or bring back an Ansible setting, by restoring or undoing.
import type { Test } from 'tap'
import { t } from '../../support/tap.js'
import { type Ask, inDefault, listed, startScoped } from '../access/scoped.js'
import { lease } from '../dhcp/dhcp-leases.js'

const HOSTS = '/api/virtualization/virtual-machines/'
const NAME_REFUSED = { status: 400, text: /a host that you may not edit/ }
const SETTING_REFUSED = { status: 400, text: /is an Ansible setting/ }
const OK = { status: 200 }
const DELETE_NETWORK = 'DELETE networks/net-3?with_contents=true'

type ListedHost = { readonly name: string; readonly primary_ip: { readonly address: string } }

async function start(t: Test) {
  const scoped = await startScoped(t, 'manage')
  const { admin, anna, gateway } = scoped
  const inventory = async (): Promise<string[]> => {
    const hosts: ListedHost[] = (await admin(`GET ${HOSTS}`)).json.results
    return hosts.map(({ name, primary_ip }) => `${name} ${primary_ip.address}`)
  }
  /** Sends a request, and returns the request that undoes it. */
  const undoOf = async (ask: Ask, request: string, body?: object): Promise<string> => {
    const { status, text } = await ask(request, body)
    if (status >= 300) throw new Error(text)
    return `POST changes/${gateway.store.appliedIndex()}/undo`
  }
  const doAndUndo = async (request: string, body?: object) =>
    anna(await undoOf(anna, request, body), {})
  const finishImports = (): void => {
    const { imports } = gateway.store.reads
    while (imports.running(1).length > 0)
      for (const { uid, part, step } of imports.running(1))
        gateway.apply({ type: 'import.advance', uid, part, step })
  }
  const applyImport = async (file: string): Promise<string> => {
    const { json } = await anna('POST imports?existing=overwrite', file)
    await anna(`POST imports/${json.id}/apply`)
    finishImports()
    return json.id
  }
  return { ...scoped, inventory, undoOf, doAndUndo, finishImports, applyImport }
}

t.test('a restored address is checked under the name with which it ends up', async t => {
  const { anna, make, inventory } = await start(t)
  const { id } = await make('allocations', { ip: '10.1.2.1', hostname: 'spare' })
  await make('allocations', { ip: '10.2.0.1', hostname: 'vault' })
  await anna(`POST allocations/${id}/release`, {})
  const restore = { restore: { id } }
  const rename = (hostname: string) => ({ update: { id, hostname } })
  for (const path of ['transactions', 'allocations/bulk'])
    t.match(await anna(`POST ${path}`, { steps: [restore, rename('vault')] }), NAME_REFUSED, path)
  t.same(await inventory(), ['vault 10.2.0.1/24'])

  await make('allocations', { ip: '10.2.0.2', hostname: 'spare' })
  t.match(await anna('POST transactions', { steps: [restore] }), NAME_REFUSED)
  t.match(await anna('POST transactions', { steps: [restore, rename('own')] }), { status: 201 })
  t.same(await inventory(), ['own 10.1.2.1/24', 'vault 10.2.0.1/24', 'spare 10.2.0.2/24'])
})

t.test('the address that a host has left does not get its name back', async t => {
  const { admin, anna, make, inventory, undoOf } = await start(t)
  const { id } = await make('allocations', { ip: '10.1.2.1', hostname: 'db' })
  const moved = await make(`allocations/${id}/move`, { ip: '10.2.0.1' })
  t.match(await anna(`POST allocations/${id}/restore`, {}), NAME_REFUSED)

  await make('allocations', { ip: '10.1.2.2', hostname: 'web' })
  const undoRelease = await undoOf(admin, 'POST allocations/alloc-3/release', {})
  await make('allocations', { ip: '10.2.0.2', hostname: 'web' })
  t.match(await anna(undoRelease, {}), NAME_REFUSED)

  await make('allocations', { ip: '10.1.2.3', hostname: 'mail' })
  const undoDeletion = await undoOf(admin, DELETE_NETWORK)
  await make('allocations', { ip: '10.2.0.3', hostname: 'mail' })
  t.match(await anna(undoDeletion, {}), NAME_REFUSED)
  t.same(await inventory(), ['db 10.2.0.1/24', 'web 10.2.0.2/24', 'mail 10.2.0.3/24'])
  t.match(await admin(undoDeletion, {}), OK, 'an admin may')

  await make(`allocations/${moved.id}/release`, {})
  await make('allocations', { ip: '10.2.0.9', hostname: 'db' })
  t.match(await anna(`POST allocations/${moved.id}/restore`, {}), { status: 404 }, 'it is hidden')
})

t.test('a restore does not take effect if the host moves away while it is under way', async t => {
  const { anna, make, inventory, gateway } = await start(t)
  const { id } = await make('allocations', { ip: '10.1.2.1', hostname: 'db' })
  const [restore, release] = [{ restore: { id } }, { release: { id } }]
  t.match(await anna(`POST allocations/${id}/restore`, {}), OK, 'a live address stays as it is')
  t.match(await anna('POST transactions', { steps: [release, restore] }), { status: 201 })

  const submit = gateway.submit.bind(gateway)
  gateway.submit = (command, context) => {
    const place = { ip: '10.2.0.1', vrf: null, networkId: null, rangeId: null }
    gateway.apply({ type: 'allocation.move', id: 1, ifRevision: null, ...place })
    return submit(command, context)
  }
  t.match(await anna(`POST allocations/${id}/restore`, {}), NAME_REFUSED)
  t.same(await inventory(), ['db 10.2.0.1/24'])
})

t.test('the right to edit the IPv6 address of a host does not give its IPv4 address', async t => {
  const { anna, make, grant } = await start(t)
  await make('networks', { cidr: '2001:db8::/64' })
  grant(inDefault('2001:db8::/64'))
  await make('allocations', { ip: '2001:db8::1', hostname: 'db' })
  const { id } = await make('allocations', { ip: '10.1.2.1', hostname: 'db' })
  await make(`allocations/${id}/move`, { ip: '10.2.0.1' })
  t.match(await anna(`POST allocations/${id}/restore`, {}), NAME_REFUSED)
})

t.test('a lease does not return as a static address with the name of another host', async t => {
  const { admin, anna, make, gateway } = await start(t)
  const range = { network_id: 'net-3', first: '10.1.2.100', last: '10.1.2.110' }
  await admin('PUT networks/net-3/dhcp', { ranges: [(await make('ranges', range)).id] })
  lease(gateway, 3, '10.1.2.100', 'db')
  const [id] = await listed(admin, 'allocations?network_id=net-3', 'id')
  await make('allocations', { ip: '10.2.0.1', hostname: 'db' })
  await make(`allocations/${id}/release`, {})
  t.match(await anna(`POST allocations/${id}/restore`, { ttl_hours: 1 }), NAME_REFUSED)
  const steps = [{ restore: { id } }, { renew: { id, ttl_hours: 1 } }]
  t.match(await anna('POST transactions', { steps }), NAME_REFUSED)
})

t.test('a name is checked in the VRF that its network moves to', async t => {
  const { admin, anna, make, grant, inventory, undoOf } = await start(t)
  await make('vrfs', { name: 'lab' })
  grant({ kind: 'cidr', id: 2, cidr: '10.1.0.0/16' })
  const { id } = await make('allocations', { ip: '10.1.2.1', hostname: 'db' })
  const undoMove = await undoOf(admin, 'POST networks/net-3/move', { vrf: 'lab' })
  await make('allocations', { ip: '10.2.0.1', hostname: 'db' })
  t.match(await anna(undoMove, {}), NAME_REFUSED)
  const moveBack = (query = '') => anna(`POST networks/net-3/move${query}`, { vrf: 'default' })
  t.match(await moveBack('?dry_run=true'), NAME_REFUSED)
  await anna(`POST allocations/${id}/release`, {})
  t.match(await moveBack(), OK)
  t.match(await anna(`POST allocations/${id}/restore`, {}), NAME_REFUSED)
  t.same(await inventory(), ['db 10.2.0.1/24'])
})

t.test('a network that grows and moves in one request is checked with what it adopts', async t => {
  const { anna, make, grant, inventory } = await start(t)
  await make('vrfs', { name: 'lab' })
  grant({ kind: 'cidr', id: 2, cidr: '10.1.0.0/16' })
  await make('networks', { cidr: '10.1.0.0/16', vrf: 'lab' })
  const { id } = await make('networks', { cidr: '10.1.8.0/24', vrf: 'lab' })
  await make('allocations', { ip: '10.1.10.1', vrf: 'lab', hostname: 'db' })
  await make('allocations', { ip: '10.2.0.1', hostname: 'db' })
  const before = await inventory()
  const growAndMove = (prefix: string) =>
    anna(`PATCH /api/ipam/prefixes/${id.replace('net-', '')}/`, { prefix, vrf: 1 })
  t.match(await growAndMove('10.1.8.0/22'), NAME_REFUSED)
  t.same(await inventory(), before)
  t.match(await growAndMove('10.1.8.0/23'), OK)
})

t.test('a member restores and undoes their own harmless changes', async t => {
  const { admin, anna, make, inventory, undoOf, doAndUndo, gateway, asking, office } =
    await start(t)
  await make('allocations', { ip: '10.2.0.1', hostname: 'gateway' })
  await make('allocations', { ip: '10.1.2.1', hostname: 'gateway' })
  await make('allocations', { ip: '10.1.2.2', hostname: 'web' })
  const before = await inventory()
  for (const id of ['alloc-2', 'alloc-3']) {
    t.match(await doAndUndo(`POST allocations/${id}/release`, {}), OK)
    await anna(`POST allocations/${id}/release`, {})
    t.match(await anna(`POST allocations/${id}/restore`, {}), OK)
  }
  t.match(await doAndUndo('POST allocations/alloc-3/move', { ip: '10.1.2.9' }), OK)
  t.match(await doAndUndo(DELETE_NETWORK), OK)
  t.same(await inventory(), before)

  const undoRemoval = await undoOf(admin, 'POST allocations/alloc-2/release', {})
  t.match(await anna(undoRemoval, {}), NAME_REFUSED, 'but not what somebody else took from a host')
  await admin(undoRemoval, {})

  await admin('PATCH networks/net-3', { hold_hours: 1 })
  await anna('POST allocations/alloc-2/release', {})
  gateway.timeMs += 3_600_000
  gateway.apply({ type: 'expire', rowsMax: 10 })
  t.match(gateway.changes().at(-1), { action: 'allocation.hold-ended', entityId: 2 })
  const signedInAgain = asking(await office.token('anna'))
  const restored = await signedInAgain('POST allocations/alloc-2/restore', {})
  t.match(restored, OK, 'also after the hold has ended')
})

t.test('a withdrawn Ansible setting does not return', async t => {
  const { admin, anna, make, undoOf, doAndUndo } = await start(t)
  const custom_fields = { ansible_connection: 'local' }
  const definition = { entity_type: 'ip', field_name: 'ansible_connection', field_type: 'text' }
  const field = await make('/api/custom-fields', definition)
  const { id } = (await anna('POST allocations', { ip: '10.1.2.1', custom_fields })).json
  t.match(await doAndUndo(DELETE_NETWORK), OK, 'while it is defined')
  await admin(`DELETE /api/custom-fields/${field.id}`)

  const undoDeletion = await undoOf(anna, DELETE_NETWORK)
  t.match(await anna(undoDeletion, {}), SETTING_REFUSED)
  await admin(undoDeletion, {})
  t.match(await doAndUndo(`POST allocations/${id}/release`, {}), SETTING_REFUSED)
  t.match(await anna(`POST allocations/${id}/restore`, {}), SETTING_REFUSED)
  const restoreWith = (fields: object) =>
    anna('POST transactions', {
      steps: [{ restore: { id } }, { update: { id, custom_fields: fields } }],
    })
  t.match(await restoreWith(custom_fields), SETTING_REFUSED)
  t.match(await restoreWith({ ansible_connection: null }), { status: 201 })
  t.notMatch((await admin(`GET allocations/${id}`)).text, /ansible_/)

  await make('reservations', { cidr: '10.1.2.3/32', custom_fields })
  t.match(await doAndUndo(DELETE_NETWORK), SETTING_REFUSED, 'of a reservation')
})

t.test('the undo of an import, and its preview, are checked like its edits', async t => {
  const { admin, anna, make, inventory, applyImport, finishImports } = await start(t)
  await make('allocations', { ip: '10.1.2.1', hostname: 'db' })
  const uid = await applyImport('IP address,Hostname\n10.1.2.1,old-db\n')
  const other = await make('allocations', { ip: '10.2.0.1', hostname: 'db' })
  t.same(await inventory(), ['old-db 10.1.2.1/24', 'db 10.2.0.1/24'])
  t.match(await anna(`GET imports/${uid}/rows?would_stay=true`), NAME_REFUSED)
  t.match(await anna(`POST imports/${uid}/undo`), NAME_REFUSED)
  await make(`allocations/${other.id}/release`, {})
  t.match(await anna(`POST imports/${uid}/undo`), { status: 202 })
  finishImports()
  t.same(await inventory(), ['db 10.1.2.1/24'])

  const definition = { entity_type: 'ip', field_name: 'ansible_user', field_type: 'text' }
  const field = await make('/api/custom-fields', definition)
  await anna('PATCH allocations/alloc-1', { custom_fields: { ansible_user: 'root' } })
  const exported = (await anna('GET export?format=json')).text
  const edit = await applyImport(exported.replace('"root"', '"deploy"'))
  await admin(`DELETE /api/custom-fields/${field.id}`)
  t.match(await anna(`POST imports/${edit}/undo`), SETTING_REFUSED)
})

t.test("the undo of an import does not bring back a reservation's withdrawn setting", async t => {
  const { admin, anna, make, applyImport } = await start(t)
  const definition = { entity_type: 'ip', field_name: 'ansible_user', field_type: 'text' }
  const field = await make('/api/custom-fields', definition)
  await anna('POST reservations', { cidr: '10.1.2.3/32', custom_fields: { ansible_user: 'root' } })
  const exported = (await anna('GET export?format=json')).text
  const edit = await applyImport(exported.replace('"root"', '"deploy"'))
  await admin(`DELETE /api/custom-fields/${field.id}`)
  t.match(await anna(`POST imports/${edit}/undo`), SETTING_REFUSED)
})

t.test('the inventory has no host that Ansible takes for its own machine', async t => {
  const { admin, anna, make, inventory } = await start(t)
  const { id } = await make('allocations', { ip: '10.1.2.1' })
  for (const hostname of ['localhost', 'LocalHost', 'localhost.', '127.0.0.1']) {
    t.match(await anna(`PATCH allocations/${id}`, { hostname }), OK, hostname)
    await anna('POST allocations', { network_id: 'net-3', hostname })
    t.same(await inventory(), [], hostname)
    t.match(await admin(`GET ${HOSTS}1/`), { status: 404 })
  }
  await anna(`PATCH allocations/${id}`, { hostname: 'localhost.corp.example' })
  t.same(await inventory(), ['localhost.corp.example 10.1.2.1/24'])
})
