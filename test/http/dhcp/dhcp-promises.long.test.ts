// Warnings, holds for DHCP clients and `force`, over HTTP and on the command line.
import type { Test } from 'tap'
import { client, promise } from '../../ledger/dhcp-commands.js'
import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'
import { inDefault, listed, startScoped } from '../access/scoped.js'
import { lease } from './dhcp-leases.js'

const IP = '10.1.2.20'
const [FIRST, SECOND] = [client(1).mac, client(2).mac]

/** net-3 (10.1.2.0/24) is served, and the first client was told that it has .20 for a day. */
async function start(t: Test) {
  const world = await startScoped(t)
  const range = await world.make('ranges', { first: '10.1.2.100', last: '10.1.2.199' })
  await world.admin('PUT networks/net-3/dhcp', { ranges: [range.id] })
  const { id } = await world.make('allocations', { ip: IP, mac_address: FIRST })
  world.gateway.apply(promise(Number(id.slice('alloc-'.length)), 1, 86_400))
  return { ...world, path: `allocations/${id}` }
}

t.test('a write carries its warnings, also when it is repeated, and can be sent back', async t => {
  const { admin, path } = await start(t)
  const change = () =>
    admin(`PATCH ${path}`, { mac_address: SECOND, force: true }, { 'idempotency-key': 'k' })
  const { json } = await change()
  t.match(json.warnings, [{ code: 'address-handed-over', message: FIRST, details: { ip: IP } }])
  t.strictSame((await change()).json.warnings, json.warnings)
  t.equal((await admin(`GET ${path}`)).json.warnings, undefined)
  const again = await admin(`PATCH ${path}`, { ...json, description: 'printer' })
  t.has(again, { status: 200, json: { warnings: undefined } })
  const released = await admin(`POST ${path}/release`, {})
  t.equal(released.status, 204)
  t.has(JSON.parse(released.headers.get('ipam-warnings') ?? ''), [{ code: 'held-for-client' }])
})

t.test('the refusal names the client, and force needs manage', async t => {
  const { admin, anna, grant, path } = await start(t)
  t.has((await anna(`POST ${path}/release`, { force: true })).json, { reason: 'not-granted' })
  await anna(`POST ${path}/release`, {})
  const { held_until: until } = (await admin(`GET ${path}`)).json
  t.match((await anna('POST allocations', { ip: IP })).json, {
    code: 409,
    error: new RegExp(`until ${until}, as the DHCP client ${FIRST}`),
    holder: { kind: 'hold', mac_address: FIRST, until },
  })
  const forced = { ip: IP, force: true }
  t.has((await anna('POST allocations', forced)).json, { reason: 'not-granted' })
  t.equal((await anna('POST allocations/bulk', { steps: [{ allocate: forced }] })).status, 403)
  t.equal((await admin('POST allocations', { network_id: 'net-3', force: true })).status, 400)
  grant(inDefault('10.1.2.0/24'), 'manage')
  t.equal((await anna('POST allocations/bulk', { steps: [{ allocate: forced }] })).status, 201)
})

t.test("a grant on an inner network does not draw the scope's other clients", async t => {
  const { office, asking, make, grant } = await start(t)
  await make('networks', { cidr: '10.1.2.32/28' })
  await office.addUser('ben', 'member')
  grant(inDefault('10.1.2.32/28'), 'allocate', 'ben')
  const ben = asking(await office.token('ben'))
  t.equal((await ben('POST allocations', { ip: '10.1.2.33', mac_address: FIRST })).status, 403)
  t.equal((await ben('POST allocations', { ip: '10.1.2.33', mac_address: SECOND })).status, 201)
})

t.test('history calls a DECLINE so', async t => {
  const { admin, gateway } = await start(t)
  const { id, expiresMs } = lease(gateway, 3, '10.1.2.100', 'laptop')
  gateway.apply({ type: 'dhcp.end', id, expiresMs: expiresMs ?? 0, declined: true })
  t.match(await listed(admin, 'audit?limit=1', 'details'), [/^laptop .* declined 10.1.2.100/])
})

t.test('the command line prints warnings to standard error, and has --force', async t => {
  const { office } = await start(t)
  const environment = {
    IPAM_SERVER: office.harness.url,
    IPAM_API_TOKEN: await office.token('admin'),
  }
  const rows = [
    [`release ${IP}`, 0, /released/, /^warning: 10.1.2.20 stays held until .*\n$/],
    [`allocate --ip ${IP}`, 1, /^$/, new RegExp(`${FIRST}.*force`)],
    [`allocate --ip ${IP} --mac ${FIRST}`, 0, /allocated/, /^$/],
    [`release ${IP} --force`, 0, /released/, /^$/],
    [`allocate --ip ${IP} --force`, 0, /allocated/, /^$/],
    [`reservation add 10.1.2.50 --mac ${SECOND}`, 0, /10.1.2.50/, /^warning: .*ipam allocate --ip/],
    [`allocate --ip 10.1.2.50 --mac ${SECOND}`, 0, /allocated/, /^$/],
  ] as const
  for (const [line, code, out, err] of rows)
    t.match(await ipam(line.split(' '), environment), { code, out, err }, line)
})
