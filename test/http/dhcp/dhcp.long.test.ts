// DHCP scopes and leases over HTTP, on every surface.
import type { Test } from 'tap'
import { t } from '../../support/tap.js'
import { inDefault, listed, startScoped } from '../access/scoped.js'
import { lease } from './dhcp-leases.js'

const DHCP = 'networks/net-3/dhcp'
const HOUR_MS = 3_600_000
const secondOf = (timeMs: number) => new Date(timeMs).toISOString().replace(/\.\d+/, '')

/** net-3 (10.1.2.0/24) leases .100 to .199 for an hour. */
async function start(t: Test) {
  const world = await startScoped(t)
  const range = await world.make('ranges', { first: '10.1.2.100', last: '10.1.2.199' })
  const settings = { ranges: [range.id], lease_time: 3600 }
  const scope = await world.admin(`PUT ${DHCP}`, settings)
  const take = (n: number) => lease(world.gateway, 3, `10.1.2.${n}`, `laptop-${n}`)
  return { ...world, settings, scope, take }
}

t.test('a scope has defaults, and is replaced and deleted under If-Match', async t => {
  const { admin, scope, settings } = await start(t)
  t.has(scope.json, { cidr: '10.1.2.0/24', domain: null, boot: null, size: 100, free: 100 })
  t.equal((await admin('GET networks/net-3')).json.dhcp, true)
  const ifMatch = { 'if-match': scope.headers.get('etag') }
  const more = {
    ...settings,
    dns_servers: ['10.1.2.53'],
    routes: [{ cidr: '10.8.0.0/16', via: '10.1.2.9' }],
    options: [{ code: 26, hex: '05dc' }],
    boot: { server: '10.1.2.5', bios: 'pxe.0' },
  }
  t.has((await admin(`PUT ${DHCP}`, more, ifMatch)).json, more)
  t.equal((await admin(`PUT ${DHCP}`, settings, ifMatch)).status, 412)
  t.equal((await admin(`DELETE ${DHCP}`, undefined, ifMatch)).status, 412)
  t.equal((await admin(`DELETE ${DHCP}`)).status, 204)
  t.match((await admin(`GET ${DHCP}`)).json, { code: 404, error: '10.1.2.0/24' })
  t.equal((await admin('GET networks/net-3')).json.dhcp, false)
  t.strictSame((await listed(admin, 'audit?limit=3', 'details')).sort(), [
    'Changed the DHCP settings of 10.1.2.0/24',
    'Switched DHCP off for 10.1.2.0/24',
    'Switched DHCP on for 10.1.2.0/24',
  ])
})

t.test('a scope that is switched off keeps its settings, its ranges and its leases', async t => {
  const { admin, scope, settings, take } = await start(t)
  take(100)
  const disable = () => admin(`PATCH ${DHCP}`, { enabled: false }, { 'idempotency-key': 'off' })
  const off = { ...settings, enabled: false, served: false, not_served_code: 'switched-off' }
  t.has((await disable()).json, { ...off, lease_count: 1 })
  t.has((await admin(`PUT ${DHCP}`, settings)).json, off, 'an older program does not switch it on')
  t.equal((await admin(`DELETE ranges/${settings.ranges[0]}`)).status, 409)
  const stale = { 'if-match': scope.headers.get('etag') }
  t.equal((await admin(`PATCH ${DHCP}`, { enabled: true }, stale)).status, 412)
  for (const wrong of [{ take_over: true }, { enabled: 'maybe' }, { lease_time: 1 }])
    t.equal((await admin(`PATCH ${DHCP}`, wrong)).status, 400)
  const { Dhcp4: kea } = (await admin('GET export?format=kea&vrf=default')).json
  t.match(kea['user-context'].warnings.join(), /10.1.2.199: .* switched off/)
  t.match(JSON.stringify(kea.subnet4), '10.1.2.0/24')
  t.notMatch(JSON.stringify(kea.subnet4), '10.1.2.199')
  const changes = [{ enabled: true }, { domain: 'lab.example' }]
  await Promise.all(changes.map(change => admin(`PATCH ${DHCP}`, change)))
  t.has((await admin(`GET ${DHCP}`)).json, Object.assign({}, settings, ...changes))
  t.strictSame((await listed(admin, 'audit?limit=3', 'details')).sort(), [
    'Changed the DHCP settings of 10.1.2.0/24',
    'Switched DHCP off for 10.1.2.0/24 and kept its settings',
    'Switched DHCP on for 10.1.2.0/24',
  ])
  await admin(`DELETE ${DHCP}`)
  t.equal((await admin(`PATCH ${DHCP}`, { enabled: true })).status, 404)
  t.equal((await disable()).status, 200, 'a repeated request gets its answer')
})

t.test('a wrong setting is refused by the name that it has in the request', async t => {
  const { admin } = await start(t)
  for (const [field, body] of Object.entries({
    lease_time: { lease_time: 5 },
    dns_servers: { dns_servers: ['nowhere'] },
    ntp_servers: { ntp_servers: ['fd00::1'] },
    routes: { routes: [{ cidr: '10.8.0.0/16', via: 'x' }] },
    options: { options: [{ code: 26, hex: 'xyz' }] },
    boot: { boot: { server: 'x' } },
  })) {
    const { json } = await admin(`PUT ${DHCP}`, body)
    t.match(json, { code: 400, field: new RegExp(`^${field}`) }, field)
  }
})

t.test('options are given by name or type, and can be sent back as they are shown', async t => {
  const { admin } = await start(t)
  const rows = [
    [
      { name: 'MTU', value: 1400 },
      { code: 26, hex: '0578', text: 'interface-mtu=1400' },
    ],
    [
      { code: 2, type: 'i32', value: '-1' },
      { code: 2, hex: 'ffffffff', text: 'time-offset=-1' },
    ],
    [
      { name: 'ip-forwarding', value: false },
      { code: 19, hex: '00', text: 'ip-forwarding=false' },
    ],
    [
      { name: 'v4-captive-portal', value: 'a,b' },
      { code: 114, hex: '612c62', text: 'default-url=a,b' },
    ],
    [
      { code: 224, type: 'ip', value: '10.0.0.1, 10.0.0.2' },
      { code: 224, hex: '0a0000010a000002', text: '224:hex=0a0000010a000002' },
    ],
    [
      { name: 'wpad', value: '\n' },
      { code: 252, hex: '0a', text: '252:hex=0a' },
    ],
    [
      { code: 7, hex: '0102' },
      { code: 7, hex: '0102', text: '7:hex=0102' },
    ],
  ]
  const { json } = await admin(`PUT ${DHCP}`, { options: rows.map(([given]) => given) })
  t.strictSame(
    json.options,
    rows.map(([, shown]) => shown),
  )
  t.equal((await admin(`PUT ${DHCP}`, json)).json.revision, json.revision)
  const edited = await admin(`PUT ${DHCP}`, { options: [{ ...json.options[0], hex: '05dc' }] })
  t.match(
    edited.json.options,
    [{ text: 'interface-mtu=1500' }],
    'as a program for 1.2.0 changes it',
  )
  for (const [option, part, error] of [
    [{ ...json.options[0], name: 'mtu', value: '1500' }, 'hex', '05dc'],
    [{ name: 'mtu', code: 27 }, 'code', '26'],
    [{ name: 'mtu', value: -1 }, 'value', 'such as 1400'],
    [{ name: 'mtu', value: 65_536 }, 'value', 'such as 1400'],
    [{ name: 'mtu' }, 'value', 'such as 1400'],
    [{ name: 'time-offset', value: 2 ** 31 }, 'value', 'such as -3600'],
    [{ name: 'mut', value: 1 }, 'name', 'such as mtu'],
    [{ name: 'dns-server', value: '10.0.0.1' }, 'name', 'dns_servers'],
    [{ code: 224, value: '1' }, 'code', 'u16'],
    [{ code: 224, type: 'constructor', value: '1' }, 'type', 'u16'],
    [{ code: 224, type: 'hex', value: 'abc' }, 'value', 'pairs'],
    [{}, 'name', 'such as mtu'],
  ])
    t.match((await admin(`PUT ${DHCP}`, { options: [option] })).json, {
      code: 400,
      field: `options[0].${part}`,
      error,
    })
})

t.test('a PUT keeps the newer settings that it omits, and null removes them', async t => {
  const { admin } = await start(t)
  const newer = {
    router: '10.1.2.9',
    send_hostname: true,
    always_send: [26, 252],
    boot: { file: 'a', http: 'http://b/c' },
  }
  t.has(
    (await admin(`PUT ${DHCP}`, { ...newer, always_send: ['wpad', 26], lease_time: 365 * 86_400 }))
      .json,
    newer,
  )
  for (const body of [{ boot: { bios: 'd' } }, {}])
    t.has((await admin(`PUT ${DHCP}`, body)).json, newer)
  const fewer = { router: null, boot: { file: null } }
  t.has((await admin(`PUT ${DHCP}`, fewer)).json, {
    router: null,
    boot: { ...newer.boot, file: null },
  })
  t.equal((await admin(`PUT ${DHCP}`, { boot: null })).json.boot, null)
})

t.test('a router lies in the network, and stays there', async t => {
  const { admin } = await start(t)
  for (const router of ['10.1.3.1', '10.1.2.0', '10.1.2.255', 'gateway'])
    t.has((await admin(`PATCH ${DHCP}`, { router })).json, { code: 400, field: 'router' })
  const {
    json: { id },
  } = await admin('POST networks', { cidr: '192.0.2.0/24' })
  const losses = async () => JSON.stringify((await admin(`GET networks/${id}/dhcp/take-over`)).json)
  t.match(await losses(), 'no-router')
  await admin(`PUT networks/${id}/dhcp`, { router: '192.0.2.200', enabled: false })
  t.notMatch(await losses(), 'no-router')
  t.has((await admin(`POST networks/${id}/resize`, { cidr: '192.0.2.0/25' })).json, {
    code: 409,
    obstacle: 'router',
  })
  await admin(`POST networks/${id}/split`, { prefix_length: 25 })
  t.ok((await listed(admin, 'dhcp/scopes', 'cidr')).includes('192.0.2.128/25'))
})

t.test('options that do not fit a small reply warn once', async t => {
  const { admin } = await start(t)
  const options = [224, 252].map(code => ({ code, hex: '61'.repeat(230) }))
  t.match((await admin(`PATCH ${DHCP}`, { options })).json.warnings, [
    { code: 'options-do-not-fit', message: 'without: 252 (wpad).' },
  ])
  t.notOk((await admin(`PATCH ${DHCP}`, { lease_time: 600 })).json.warnings)
})

t.test('settings need manage, and leases view', async t => {
  const { anna, grant, settings, take } = await start(t)
  take(100)
  t.equal((await anna(`GET ${DHCP}`)).json.lease_count, 1)
  t.strictSame(await listed(anna, `${DHCP}/leases`, 'ip'), ['10.1.2.100'])
  t.equal((await anna('GET networks/net-4/dhcp/leases')).status, 404)
  t.equal((await anna(`PUT ${DHCP}`, settings)).status, 403)
  t.equal((await anna(`DELETE ${DHCP}`)).status, 403)
  grant(inDefault('10.1.2.0/24'), 'manage')
  t.equal((await anna(`PUT ${DHCP}`, settings)).status, 200)
})

t.test('leases are paged by address, and told from other allocations', async t => {
  const { admin, make, take } = await start(t)
  for (const n of [150, 100, 120]) take(n)
  await make('allocations', { ip: '10.1.2.110', ttl_hours: 5 })
  const first = await admin(`GET ${DHCP}/leases?limit=2`)
  t.match(first.json, [{ ip: '10.1.2.100', dhcp: true }, { ip: '10.1.2.120' }])
  take(101)
  const next = /<(.*)>/.exec(first.headers.get('link') ?? '')?.[1] ?? ''
  t.strictSame(await listed(admin, next, 'ip'), ['10.1.2.150'])
  t.has((await admin(`GET ${DHCP}`)).json, { lease_count: 4, free: 95 })
  const { counts } = (await admin('GET networks/net-3/address-counts')).json
  t.has(counts, { used: 5, lease: 4, soon: 1 })
  t.strictSame(await listed(admin, 'allocations?sort=expires_at', 'ip'), ['10.1.2.110'])
})

t.test('a quiet renewal shows wherever a lease is read, also after its end', async t => {
  const { admin, asking, office, gateway, take } = await start(t)
  const { id } = take(100)
  const old = await admin(`GET allocations/alloc-${id}`)
  gateway.timeMs += HOUR_MS / 2
  const expires = secondOf(take(100).expiresMs ?? 0)
  const ifNoneMatch = { 'if-none-match': old.headers.get('etag') }
  const renewed = await admin(`GET allocations/alloc-${id}`, undefined, ifNoneMatch)
  t.has(renewed.json, { expires_at: expires, revision: old.json.revision })
  t.equal((await admin('GET /api/ips/10.1.2.100')).json.expires_at, expires)
  t.equal((await admin(`GET /api/ipam/ip-addresses/${id}/`)).json.custom_fields.expires, expires)
  const at = secondOf(gateway.timeMs + 0.9 * HOUR_MS)
  gateway.timeMs += 2 * HOUR_MS
  gateway.apply({ type: 'expire', rowsMax: 10 })
  const later = asking(await office.token('admin'))
  const { json } = await later(`GET addresses/10.1.2.100/history?at=${at}`)
  const holder = { dhcp: true, hostname: 'laptop-100', mac_address: '02:00:0a:01:02:64' }
  t.has(json, { state: 'allocation', holder: { ...holder, expires_at: expires } })
  t.strictSame(await listed(later, 'addresses/10.1.2.100/history', 'details'), [
    'The lease of 10.1.2.100 to laptop-100 (02:00:0a:01:02:64) expired',
    'Leased 10.1.2.100 to laptop-100 (02:00:0a:01:02:64)',
  ])
})

t.test('an edit keeps a lease, a renewal makes it static, a release holds it', async t => {
  const { admin, gateway, take } = await start(t)
  const netbox = 'PATCH /api/ipam/ip-addresses/ID/'
  const later = secondOf(gateway.timeMs + 9 * HOUR_MS)
  const earlier = secondOf(gateway.timeMs - HOUR_MS)
  const [kept, forGood] = [{ dhcp: true }, { dhcp: false, expires_at: null }]
  let n = 100
  for (const [line, body, wanted] of [
    ['PATCH allocations/alloc-ID', { description: 'x' }, kept],
    [netbox, { status: 'dhcp', description: 'x', custom_fields: { expires: earlier } }, kept],
    ['POST allocations/alloc-ID/make-static', undefined, forGood],
    [netbox, { status: 'active' }, forGood],
    [netbox, { custom_fields: { expires: null } }, forGood],
    ['POST allocations/alloc-ID/renew', { ttl_hours: 9 }, { dhcp: false, expires_at: later }],
    [netbox, { custom_fields: { expires: later } }, { dhcp: false, expires_at: later }],
    ['POST allocations/alloc-ID/release', {}, null],
    ['PUT /api/ips/IP/release', {}, null],
    ['DELETE /api/ipam/ip-addresses/ID/', undefined, null],
  ] as const) {
    const { id, expiresMs, hostname, details } = take(++n)
    const reply = await admin(line.replace('ID', `${id}`).replace('IP', `10.1.2.${n}`), body)
    t.ok(reply.status < 300, `${line}: ${reply.text}`)
    const { json } = await admin(`GET allocations/alloc-${id}`)
    const held = { status: 'released', held_until: secondOf(expiresMs ?? 0) }
    t.has(json, { hostname, mac_address: details?.mac, ...(wanted ?? held) }, line)
    t.strictSame(json.tags, [])
  }
  const [made] = await listed(admin, 'addresses/10.1.2.103/history', 'details')
  t.equal(made, 'Made 10.1.2.103 static for laptop-103 (02:00:0a:01:02:67)')
  const { results } = (await admin('GET /api/ipam/ip-addresses/?status=dhcp')).json
  t.match(results, { length: 2, 0: { address: '10.1.2.101/24', status: { value: 'dhcp' } } })
})
