// What a scope says of who serves it, of probing and of its fullness, and the warnings about its ranges.
import type { Test } from 'tap'
import { type MemberDhcp, RELAYS_MAX } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { listed, startScoped } from '../access/scoped.js'
import { leaderlessFollower } from '../harness.js'
import { lease } from './dhcp-leases.js'

const DHCP = 'networks/net-3/dhcp'

/** net-3 (10.1.2.0/24) leases .100 and .101. Anna sees it, and not net-4. */
async function start(t: Test) {
  const world = await startScoped(t)
  const range = await world.make('ranges', { first: '10.1.2.100', last: '10.1.2.101' })
  const settings = { ranges: [range.id] }
  await world.admin(`PUT ${DHCP}`, settings)
  const report = (dhcp: Partial<MemberDhcp>) => {
    const none = { addresses: [], wires: [], relays: [], canProbe: true, allAnswer: [] }
    t.ok(world.gateway.apply({ type: 'dhcp.wires', nodeId: 1, ...none, ...dhcp }).ok)
  }
  const read = async () => (await world.admin(`GET ${DHCP}`)).json
  return { ...world, range, settings, report, read }
}

t.test('a scope is served only from its wire or through a relay in it', async t => {
  const { report, read, make, admin, anna } = await start(t)
  t.has(await read(), { served: false, not_served_code: 'no-server', served_by: [] })
  const elsewhere = ['192.0.2.1/24']
  for (const [dhcp, expected] of [
    [{ relays: ['10.1.2.1'] }, { not_served_code: 'interfaces-down' }],
    [{ wires: elsewhere, relays: ['10.1.3.1'] }, { not_served_code: 'no-wire-or-relay' }],
    [
      { wires: elsewhere, relays: ['10.0.0.0/8'] },
      { served: true, served_by: [{ via: 'relay' }] },
    ],
    [
      { wires: ['10.1.2.9/24'], canProbe: false },
      { served: true, probing: 'impossible' },
    ],
    [{ wires: ['10.1.2.9/24'], allAnswer: [3] }, { probing: 'all-answer' }],
  ] as const) {
    report(dhcp)
    t.has(await read(), expected, JSON.stringify(dhcp))
  }
  const inner = await make('networks', { cidr: '10.1.2.8/29' })
  t.has(await read(), { served: true }, 'an inner network around the node changes nothing')
  await admin(`PUT networks/${inner.id}/dhcp`, {})
  t.has(await read(), { served: false }, 'unless it has a scope of its own')
  report({ wires: elsewhere, relays: ['10.1.2.9/32'] })
  t.has(await read(), { served: false }, 'which also takes the relays in it')
  report({ wires: elsewhere, relays: ['10.1.2.1/32'] })
  t.has((await anna(`GET ${DHCP}`)).json.served_by, [{ node_id: 1, address: null }])
})

t.test('every entry of a long list of relays counts', async t => {
  const { report, read } = await start(t)
  const others = Array.from({ length: RELAYS_MAX - 1 }, (_, n) => `10.${(n >> 8) * 2}.${n & 255}.1`)
  for (const [relay, served] of [
    ['10.1.1.0/24', false],
    ['10.1.2.0', true],
    ['10.1.2.255', true],
    ['10.1.3.0', false],
    ['10.1.0.0/22', true],
  ] as const) {
    report({ wires: ['192.0.2.1/24'], relays: [...others, relay] })
    t.has(await read(), { served }, relay)
  }
})

t.test(
  'without a majority no scope is served, but a hand-over of leadership does not count',
  async t => {
    const { report, read, office } = await start(t)
    report({ wires: ['10.1.2.9/24'] })
    office.harness.raftStatus = { ...leaderlessFollower, leaderHeardMs: 20 }
    t.has(await read(), { served: true })
    for (const leaderHeardMs of [1000, null]) {
      office.harness.raftStatus = { ...leaderlessFollower, leaderHeardMs }
      const scope = await read()
      t.has(scope, { served: false, not_served_code: 'no-majority' })
      t.strictSame(scope.served_by, [])
    }
  },
)

t.test('an inner network cannot take a served range or a part of it', async t => {
  const { admin, gateway, range } = await start(t)
  await admin(`PATCH ranges/${range.id}`, { last: '10.1.2.120' })
  lease(gateway, 3, '10.1.2.101', 'laptop')
  for (const cidr of ['10.1.2.96/27', '10.1.2.96/28', '10.1.2.100/30'])
    t.equal((await admin('POST networks', { cidr })).status, 409, cidr)
})

t.test('ping_check is on at first, and keeps its value when it is omitted', async t => {
  const { admin, read, settings } = await start(t)
  t.has(await read(), { ping_check: true, probing: 'on' })
  await admin(`PUT ${DHCP}`, { ...settings, ping_check: false })
  t.match(await listed(admin, 'audit?limit=1', 'details'), [/Changed the DHCP settings/])
  t.has((await admin(`PUT ${DHCP}`, settings)).json, { ping_check: false, probing: 'off' })
  t.equal((await admin(`PUT ${DHCP}`, await read())).status, 200, 'it can be sent back')
})

t.test('a range over equipment warns once, and says what that is', async t => {
  const { admin, report, settings, range } = await start(t)
  report({ addresses: ['10.1.2.105'] })
  const withDns = { ...settings, dns_servers: ['10.1.2.100'] }
  t.match((await admin(`PUT ${DHCP}`, withDns)).json.warnings, [
    { code: 'range-has-equipment', message: /^10.1.2.100 .* DNS server/ },
  ])
  t.equal((await admin(`PUT ${DHCP}`, withDns)).json.warnings, undefined)
  const { warnings } = (await admin(`PATCH ranges/${range.id}`, { last: '10.1.2.110' })).json
  t.match(warnings, [{ message: /^10.1.2.105 .* a node/ }])
})

t.test('a new scope warns of reservations with a MAC', async t => {
  const { admin, make } = await start(t)
  await admin(`DELETE ${DHCP}`)
  await make('reservations', {
    cidr: '10.1.2.50/32',
    reason: 'x',
    mac_address: '02:00:00:00:00:50',
  })
  t.match((await admin(`PUT ${DHCP}`, {})).json.warnings, [{ code: 'reservation-not-served' }])
})

t.test('scopes are listed by fullness within the grants, and leases by their state', async t => {
  const { admin, anna, gateway, make } = await start(t)
  await admin('PUT networks/net-4/dhcp', {})
  await make('allocations', { ip: '10.1.2.7' })
  for (const ip of ['10.1.2.100', '10.1.2.101']) lease(gateway, 3, ip, `pc-${ip.slice(-1)}`)
  t.strictSame(await listed(admin, 'dhcp/scopes', 'fill'), ['full', 'ok'])
  t.strictSame(await listed(anna, 'dhcp/scopes', 'network_id'), ['net-3'])
  const rows = async (state: string) =>
    (await admin(`GET addresses?network=10.1.2.0/24&state=${state}`)).json
  t.has(await rows('lease'), { total: 2, addresses: [{ ip: '10.1.2.100', state: 'used' }] })
  t.equal((await rows('used')).total, (await rows('used,lease')).total, 'a lease is used too')
})
