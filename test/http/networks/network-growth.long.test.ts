// A network that is in use is reshaped: its DHCP scope, its zones and its grants, in the dry run and afterwards.

import type { Test } from 'tap'
import type { Api } from '../../../src/client/index.js'
import { client, promise } from '../../ledger/dhcp-commands.js'
import { lease } from '../../ledger/dhcp-scopes.js'
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'
import { inDefault, listed, startScoped } from '../access/scoped.js'
import type { Reply } from '../harness.js'

const OFFICE = 'networks/net-4'
const GROWN = { cidr: '10.2.0.0/23' }
const LEAVING = { ...GROWN, leave_zones: true }
const BOTH = { carry: ['zones', 'grants'] }
const codes = ({ json }: Reply): string[] =>
  (json.warnings ?? []).map(({ code }: { code: string }) => code)
const records = ({ first }: { first: { name: string; data: string }[] }) =>
  first.map(({ name, data }) => `${name} ${data}`)
const refusal = ({ status, json }: Reply) => [status, json.reason]

/** The office 10.2.0.0/24 has a host, a zone with its reverse zone, and anna's team. */
async function start(t: Test) {
  const world = await startScoped(t)
  const { make, admin, gateway } = world
  await make('zones', { name: 'corp.example', networks: ['10.2.0.0/24'] })
  await make('zones', { name: '10.2.0.0/24', ttl: 300, ns: ['ns.corp.example'] })
  await make('teams', { name: 'desk', users: ['anna'] })
  await make('grants', { team: 'desk', scope: { cidr: '10.2.0.0/24' }, level: 'manage' })
  await make('allocations', { ip: '10.2.0.5', hostname: 'printer' })
  const serve = async (id = 4, first = '10.2.0.100', last = '10.2.0.109') => {
    const range = await make('ranges', { first, last })
    const { status, text } = await admin(`PUT networks/net-${id}/dhcp`, { ranges: [range.id] })
    t.equal(status, 200, text)
    gateway.apply(lease(id, first, id, 'laptop'))
  }
  const undo = (ask = admin) => ask(`POST changes/${gateway.store.appliedIndex()}/undo`, {})
  const plan = async () => ({
    networks: await listed(admin, 'networks', 'cidr'),
    zones: (await admin('GET zones')).json.zones.map(({ name, vrf, networks }: Api.Zone) => [
      name,
      vrf,
      networks,
    ]),
    grants: await listed(admin, 'grants', 'scope'),
  })
  return { ...world, serve, undo, plan }
}

t.test(
  'without carry, zones follow, and the dry run and the answer say what stays behind',
  async t => {
    const { admin, anna, serve } = await start(t)
    await serve()
    await anna('POST tokens', {
      description: 'cni',
      scopes: [{ cidr: '10.2.0.0/24' }],
      level: 'view',
    })
    const preview = await admin(`POST ${OFFICE}/resize?dry_run=true`, GROWN)
    const { access, clients, carry } = preview.json
    const loss = {
      user: 'anna',
      teams: ['desk'],
      to: null,
      networks: ['10.2.0.0/24'],
      allocations: 2,
    }
    t.same(access.lose.first, [
      { ...loss, token: null, from: 'manage' },
      { ...loss, token: 'cni', from: 'view' },
    ])
    t.same(clients.first, [{ ip: '10.2.0.100', mac: '02:00:00:00:00:04', hostname: 'laptop' }])
    t.same(carry.zones.first, [
      { name: 'corp.example', is_new: false },
      { name: '1.2.10.in-addr.arpa', is_new: true },
    ])
    t.same(codes(preview), [
      'clients-learn-mask',
      'grants-stay-behind',
      'tokens-stay-behind',
      'grants-end',
    ])
    t.same((await admin(`POST ${OFFICE}/resize`, GROWN)).json.warnings, preview.json.warnings)
    t.same((await admin('GET zones/corp.example')).json.networks, [GROWN.cidr])
    t.equal((await anna(`GET ${OFFICE}`)).status, 404)
    t.equal((await admin(`GET ${OFFICE}/dhcp`)).json.cidr, GROWN.cidr)
  },
)

t.test('zones and grants follow, and an undo takes all of it back', async t => {
  const { admin, anna, serve, undo, plan } = await start(t)
  await serve()
  const before = await plan()
  const scope = (await admin(`GET ${OFFICE}/dhcp`)).json
  t.same(codes(await admin(`POST ${OFFICE}/resize`, { ...GROWN, ...BOTH })), ['clients-learn-mask'])
  t.equal((await anna(`GET ${OFFICE}`)).json.cidr, GROWN.cidr)
  t.same((await admin('GET zones/corp.example')).json.networks, [GROWN.cidr])
  t.has((await admin('GET zones/1.2.10.in-addr.arpa')).json, { ttl: 300, ns: ['ns.corp.example'] })
  const undone = await undo()
  t.equal(undone.status, 200, undone.text)
  t.same(await plan(), before)
  const { enabled, ranges } = (await admin(`GET ${OFFICE}/dhcp`)).json
  t.same([enabled, ranges], [true, scope.ranges])
  t.equal((await undo()).status, 200)
  t.equal((await anna(`GET ${OFFICE}`)).json.cidr, GROWN.cidr, 'and so can the undo be undone')
})

t.test("the dry run names the others' addresses that a team would gain", async t => {
  const { admin, make } = await start(t)
  await make('networks', { cidr: '10.2.1.0/25' })
  await make('allocations', { ip: '10.2.1.5', hostname: 'vault' })
  await make('allocations', { ip: '10.2.1.200' })
  const preview = await admin(`POST ${OFFICE}/resize`, { ...GROWN, ...BOTH, dry_run: true })
  const { access, names } = preview.json
  t.has(access.gain.first, [
    { user: 'anna', networks: ['10.2.1.0/25', GROWN.cidr], allocations: 2 },
  ])
  t.same(records(names.appear), [
    'vault.corp.example 10.2.1.5',
    '5.1.2.10.in-addr.arpa vault.corp.example',
  ])
  t.same([access.lose.count, names.vanish.count, codes(preview)], [0, 0, ['grants-widened']])
})

t.test(
  'only those who may change zones and grants carry them, or learn whose they are',
  async t => {
    const { office, asking, admin, grant, plan, undo } = await start(t)
    await office.addUser('mia', 'manager')
    await office.addUser('bob', 'member')
    grant(inDefault('10.2.0.0/16'), 'manage', 'bob')
    const [mia, bob] = [asking(await office.token('mia')), asking(await office.token('bob'))]
    const before = await plan()
    for (const [ask, kind] of [
      [mia, 'grants'],
      [bob, 'grants'],
      [bob, 'zones'],
    ] as const) {
      const refused = await ask(`POST ${OFFICE}/resize`, { ...LEAVING, carry: [kind] })
      t.same(refusal(refused), [403, 'carry-not-permitted'])
      const { json, text } = await ask(`POST ${OFFICE}/resize?dry_run=true`, LEAVING)
      t.same(
        [json.carry[kind].obstacle, json.access.lose],
        ['not-permitted', { count: 1, first: [] }],
      )
      t.notMatch(text, ask === bob ? /anna|desk|corp|arpa/ : /anna|desk/)
    }
    t.same(refusal(await bob(`POST ${OFFICE}/resize`, GROWN)), [409, 'zones-cannot-follow'])
    t.same(await plan(), before)
    await admin(`POST ${OFFICE}/resize`, { ...GROWN, ...BOTH })
    t.same(refusal(await undo(mia)), [403, 'carry-not-permitted'])
  },
)

t.test('where anybody may resize, a grant still needs an admin', async t => {
  const { harness, gateway } = await startImportServer(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.2.0.0/24' })
  gateway.apply({ type: 'team.create', name: 'desk', description: null, userIds: [], groups: [] })
  const limits = { ownOnly: false, addressesMax: null, prefixLengthMin: null }
  const scope = inDefault('10.2.0.0/24')
  gateway.apply({ type: 'grant.create', userId: null, teamId: 1, scope, level: 'view', ...limits })
  const reply = await harness.call('POST', '/api/v1/networks/net-1/resize', { ...GROWN, ...BOTH })
  t.same(refusal(reply), [403, 'carry-not-permitted'])
})

t.test('a zone follows into another VRF only with all its networks', async t => {
  const { admin, anna, make, undo, plan } = await start(t)
  await make('vrfs', { name: 'lab' })
  const move = (more: object) => admin(`POST ${OFFICE}/move`, { vrf: 'lab', ...more })
  const preview = await move({ dry_run: true, leave_zones: true })
  t.equal(records(preview.json.names.vanish)[0], 'printer.corp.example 10.2.0.5')
  t.same(codes(preview), ['grants-stay-behind', 'names-vanish', 'grants-end'])
  const before = await plan()
  t.same(codes(await move({ carry: ['grants'] })), [])
  t.same(await listed(anna, 'allocations', 'fqdn'), ['printer.corp.example'])
  const undone = await undo()
  t.same([undone.status, codes(undone)], [200, []])
  t.same(await plan(), before)
  await admin('PATCH zones/corp.example', { networks: ['10.2.0.0/24', '10.1.2.0/24'] })
  t.match((await move(BOTH)).text, /corp.example cannot follow: a zone lies in one VRF/)
  t.same(refusal(await move({})), [409, 'names-would-vanish'])
})

t.test('a zone does not grow over the names of another zone by default', async t => {
  const { admin, make } = await start(t)
  await make('zones', { name: 'wide.example', networks: ['10.2.0.0/16'] })
  await make('allocations', { ip: '10.2.1.5', hostname: 'vault' })
  const refused = await admin(`POST ${OFFICE}/resize`, GROWN)
  t.has(refused.json, { reason: 'names-would-vanish', name: 'vault.wide.example' })
  t.equal((await admin(`POST ${OFFICE}/resize`, LEAVING)).status, 200)
})

t.test('an undo takes back the labels that a move or shrinking has passed on', async t => {
  const { admin, make, undo } = await start(t)
  await make('vrfs', { name: 'lab' })
  const parent = await make('networks', { cidr: '172.20.0.0/16', tenant: 'acme' })
  const { id } = await make('networks', { cidr: '172.20.200.0/24' })
  const ownTenant = async () => (await admin(`GET networks/${id}`)).json.tenant
  for (const [request, body] of [
    [`POST networks/${id}/move`, { vrf: 'lab' }],
    [`POST networks/${parent.id}/resize`, { cidr: '172.20.0.0/17' }],
    [`DELETE networks/${parent.id}`, undefined],
  ] as const) {
    await admin(request, body)
    t.equal(await ownTenant(), 'acme', request)
    const undone = await undo()
    t.same([undone.status, await ownTenant()], [200, undefined], undone.text)
  }
})

t.test('a served network merges with a plain neighbour, whichever is named first', async t => {
  for (const [first, second] of [
    ['net-4', 'net-5'],
    ['net-5', 'net-4'],
  ]) {
    const { admin, make, serve } = await start(t)
    await serve()
    await make('networks', { cidr: '10.2.1.0/24' })
    await make('grants', { team: 'desk', scope: { cidr: '10.2.1.0/24' }, level: 'manage' })
    await make(`networks/${first}/merge`, { with: [second], ...BOTH })
    t.equal((await admin(`GET networks/${first}/dhcp`)).json.cidr, GROWN.cidr)
    t.same(await listed(admin, 'grants?team=desk', 'scope'), [{ vrf: 'default', ...GROWN }])
  }
})

t.test('the dry run lists the clients that a scope takes from a disabled one', async t => {
  const { admin, make, gateway, serve } = await start(t)
  const { id } = await make('networks', { cidr: '10.2.0.0/16' })
  const range = await make('ranges', { first: '10.2.9.100', last: '10.2.9.109' })
  await admin(`PUT networks/${id}/dhcp`, { ranges: [range.id] })
  const host = await make('allocations', { ip: '10.2.1.7', mac_address: client(7).mac })
  t.ok(gateway.apply(promise(Number(host.id.replace('alloc-', '')), 7, 3600)).ok)
  await admin(`PUT networks/${id}/dhcp`, { ranges: [range.id], enabled: false })
  await serve()
  const { json, text } = await admin(`POST ${OFFICE}/resize?dry_run=true`, GROWN)
  const ips = json.clients?.first.map(({ ip }: { ip: string }) => ip)
  t.same(ips?.sort(), ['10.2.0.100', '10.2.1.7'], text)
})

t.test('what would strand a client is refused', async t => {
  const { admin, make, serve } = await start(t)
  await serve()
  await make('vrfs', { name: 'lab' })
  await make('networks', { cidr: '10.2.1.0/24' })
  await serve(5, '10.2.1.100', '10.2.1.109')
  for (const [request, body, why] of [
    [`${OFFICE}/resize`, { cidr: '10.2.0.0/25' }, /can only grow/],
    [`${OFFICE}/split`, { prefix_length: 25 }, /can only grow/],
    [`${OFFICE}/resize`, GROWN, /serves 10.2.1.0\/24, which would lie inside/],
    [`${OFFICE}/merge`, { with: ['net-5'] }, /10.2.1.0\/24 has a DHCP scope too/],
    ['networks/net-1/merge', { with: ['net-4'] }, /remove that first/],
    [`${OFFICE}/move`, { vrf: 'lab' }, /remove that first/],
  ] as const)
    t.match((await admin(`POST ${request}`, body)).text, why)
  await serve(2, '10.1.3.100', '10.1.3.109')
  await serve(3, '10.1.2.100', '10.1.2.109')
  const overClient = await admin('POST networks/net-3/resize', { cidr: '10.1.2.0/23' })
  t.same(refusal(overClient), [409, 'served-by-other'])
})

t.test('a scope that is off goes to the part that has its range', async t => {
  const { admin, make, serve, undo } = await start(t)
  await serve(4, '10.2.0.200', '10.2.0.209')
  const { ranges } = (await admin(`GET ${OFFICE}/dhcp`)).json
  await admin(`PUT ${OFFICE}/dhcp`, { ranges, enabled: false })
  await make(`${OFFICE}/split`, { prefix_length: 25 })
  t.equal((await admin(`GET ${OFFICE}/dhcp`)).status, 404)
  t.has((await admin('GET networks/net-5/dhcp')).json, { ranges, enabled: false })
  await undo()
  t.has((await admin(`GET ${OFFICE}/dhcp`)).json, { ranges, enabled: false })
})

t.test('a network made by mistake gives its addresses back to its parent', async t => {
  const { admin, anna, make, undo, serve } = await start(t)
  await serve()
  await admin(`PATCH ${OFFICE}`, { gateway: '10.2.0.1' })
  await make('networks', { cidr: '10.2.0.0/29', gateway: '10.2.0.1' })
  await undo()
  t.same(await listed(admin, 'allocations', 'network_id'), ['net-4', 'net-4'])
  t.equal((await admin(`GET ${OFFICE}`)).json.gateway, '10.2.0.1')
  await make('networks', { cidr: '10.2.0.0/29', gateway: '10.2.0.1' })
  t.match((await anna('DELETE networks/net-6')).text, /or give them to 10.2.0.0\/24/)
  const preview = await anna('DELETE networks/net-6?to_parent=true&dry_run=true')
  t.same([preview.json.handed_over.allocations, codes(preview)], [1, ['gateway-goes-to-parent']])
  t.equal((await anna('DELETE networks/net-6?to_parent=true')).status, 204)
  t.same(await listed(admin, 'allocations', 'network_id'), ['net-4', 'net-4'])
  t.equal((await admin(`GET ${OFFICE}`)).json.gateway, '10.2.0.1')
  await admin(`DELETE ${OFFICE}/dhcp`)
  t.notMatch((await anna(`DELETE ${OFFICE}`)).text, /10.0.0.0/, 'a hidden parent is not named')
  t.match((await anna(`DELETE ${OFFICE}?to_parent=true`)).text, /needs a network around/)
})
