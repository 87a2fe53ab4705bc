// Whose clients a take-over answers besides the network's own, and what a member's import may ask of it.
import type { Test } from 'tap'
import { ipam } from '../../support/command-line.js'
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'
import { type Ask, startScoped } from '../access/scoped.js'

const subnet = (prefix: string) =>
  `subnet ${prefix}.0 netmask 255.255.255.0 { option routers ${prefix}.1; range ${prefix}.100 ${prefix}.109; }`
const idle = (prefix: string) => `subnet ${prefix}.0 netmask 255.255.255.0 { }`
const wire = (...subnets: string[]) => `shared-network wire {\n${subnets.join('\n')}\n}\n`

/** Anna manages 10.1.0.0/16 with net-3 (10.1.2.0/24). She does not see net-4 (10.2.0.0/24). */
async function start(t: Test) {
  const world = await startScoped(t, 'manage')
  const { office, gateway, admin } = world
  await startImportServer(t, gateway)
  const url = office.harness.url
  /** @returns its rows */
  const imported = async (user: string, body: string) => {
    const headers = { authorization: `Bearer ${await office.token(user)}` }
    const ask = async (method: string, path: string, more = {}) =>
      (await fetch(`${url}/api/v1/imports${path}`, { method, headers, ...more })).json()
    const { id } = (await ask('POST', '?name=dhcpd.conf', { body })) as { id: string }
    await ask('POST', `/${id}/apply`)
    while ((await admin(`GET imports/${id}`)).json.state === 'applying');
    return ask('GET', `/${id}/rows`)
  }
  const environment = { IPAM_SERVER: url, IPAM_API_TOKEN: await office.token('admin') }
  const run = async (line: string) => {
    const { code, out, err } = await ipam(line.split(' '), environment)
    t.equal(code, 0, `${line} ${err}`)
    return out + err
  }
  const wireOf = async (id: string) => (await admin(`GET networks/${id}/dhcp`)).json.wire
  return { ...world, imported, run, wireOf }
}

const takeOver = (ask: Ask, id: string, more = {}) =>
  ask(`PUT networks/${id}/dhcp`, { take_over: true, ...more })

t.test("a member's import arrives without the places that she does not manage", async t => {
  const { admin, anna, imported } = await start(t)
  const rows = await imported('anna', wire(subnet('10.1.2'), idle('10.1.9'), idle('10.2.0')))
  t.match(JSON.stringify(rows), 'it does not share the wire of 10.2.0.0/24')
  t.has((await admin('GET networks/net-3')).json.custom_fields, {
    dhcp_shares_wire_with: '10.1.9.0/24',
    dhcp_lease_time: 43_200,
  })
  t.match((await admin('GET dhcp/take-over')).text, 'does not share the wire of 10.2.0.0/24')
  const custom_fields = { dhcp_shares_wire_with: '10.2.0.0/24' }
  t.equal((await anna('PATCH networks/net-3', { custom_fields })).status, 403)
  t.has((await takeOver(anna, 'net-3')).json, { shares_wire_with: ['10.1.9.0/24'] })
})

t.test('a scope that is served already is named, and joined only if asked', async t => {
  const { admin, anna, imported, run, wireOf } = await start(t)
  await imported('admin', subnet('10.2.0'))
  await takeOver(admin, 'net-4')
  await imported('admin', wire(subnet('10.1.2'), idle('10.1.9'), idle('10.2.0')))
  t.strictSame((await admin('GET dhcp/take-over')).json.shared_wires, [
    {
      network_id: 'net-3',
      cidr: '10.1.2.0/24',
      shares_wire_with: ['10.1.9.0/24'],
      joins: [],
      left_out: ['10.2.0.0/24'],
      would_join: ['10.2.0.0/24'],
    },
  ])
  t.has((await anna('GET dhcp/take-over')).json.shared_wires[0], { would_join: { length: 0 } })
  t.equal((await takeOver(anna, 'net-3')).status, 403, 'she learns nothing of a hidden scope')
  const explained = await admin('GET dhcp/explain?client=02:00:00:00:00:07&network_id=net-3')
  t.notMatch(explained.text, '10.2.0.')

  const cure = 'dhcp set 10.1.2.0/24 --take-over --shares-wire-with 10.1.9.0/24,10.2.0.0/24'
  t.match(await run('dhcp set --all --take-over --dry-run'), cure)
  const { headers, json } = await takeOver(admin, 'net-3')
  t.strictSame([json.shares_wire_with, json.wire], [['10.1.9.0/24'], []])
  t.match(JSON.stringify([headers, json]), 'it would answer the clients of 10.2.0.0/24')
  await admin('DELETE networks/net-3/dhcp')
  t.match(await run('dhcp set --all --take-over'), cure)
  t.strictSame(await wireOf('net-3'), [])
  await run(cure)
  t.strictSame(await wireOf('net-3'), ['10.2.0.0/24'])
})

t.test('the networks of one import are joined, also when they move one by one', async t => {
  const { admin, imported, wireOf } = await start(t)
  await imported('admin', wire(subnet('10.2.0'), subnet('10.1.2')))
  await admin('PATCH networks/net-3', { description: 'edited since' })
  await takeOver(admin, 'net-4')
  t.has((await admin('GET networks/net-3/dhcp/take-over')).json.shared_wires, [
    { joins: ['10.2.0.0/24'] },
  ])
  await takeOver(admin, 'net-3')
  t.strictSame(await wireOf('net-3'), ['10.2.0.0/24'])
})

t.test('networks that wait together are named and joined, whoever prepared them', async t => {
  const { admin, imported, run, wireOf } = await start(t)
  await imported('anna', subnet('10.1.2'))
  await imported('admin', wire(subnet('10.2.0'), idle('10.1.2')))
  const text = await run('dhcp set --all --take-over')
  t.match(text, '10.2.0.0/24 also answers the clients of 10.1.2.0/24')
  t.strictSame(await wireOf('net-4'), ['10.1.2.0/24'])
  t.strictSame((await admin('GET dhcp/take-over')).json.shared_wires, [])
})

t.test('a served scope is not reached by a larger place, or a relay that both name', async t => {
  for (const place of ['10.2.0.0/16', '10.2.0.7', '192.0.2.1']) {
    const { admin, imported } = await start(t)
    await admin('PUT networks/net-4/dhcp', { shares_wire_with: ['192.0.2.1'] })
    await imported('anna', subnet('10.1.2'))
    await admin('PATCH networks/net-3', { custom_fields: { dhcp_shares_wire_with: place } })
    t.strictSame((await takeOver(admin, 'net-3')).json.wire, [], place)
  }
})
