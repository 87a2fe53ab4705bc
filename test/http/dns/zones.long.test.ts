// Zones, records and published names over HTTP, and what a member sees of them.

import { Sealer, systemRandom, TSIG_SECRET_PURPOSE } from '../../../src/auth/index.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { type Ask, listed, startScoped } from '../access/scoped.js'
import { Harness } from '../harness.js'
import { startOffice } from '../subnet/office.js'

const LAB = 'zones/lab.example'
const lab = { name: 'Lab.Example.', networks: ['10.1.2.0/24', '10.2.0.0/24'] }
const www = { name: 'www', type: 'CNAME', data: 'web' }
const zoneNames = async (ask: Ask) =>
  (await ask('GET zones')).json.zones.map(({ name }: { name: string }) => name)

t.test('a zone has defaults, and is changed and deleted under If-Match', async t => {
  const { admin } = await startScoped(t)
  t.strictSame((await admin('GET zones')).json, { zones: [], listening: [] })
  const made = await admin('POST zones', lab)
  t.equal(made.headers.get('location'), `/api/v1/${LAB}`)
  t.has(made.json, { id: 'zone-1', vrf: 'default', ttl: 60, ns: ['localhost'], tsig_key: null })
  const [ifMatch, ifNoneMatch] = ['if-match', 'if-none-match'].map(name => ({
    [name]: made.headers.get('etag'),
  }))
  t.equal((await admin(`GET ${LAB}`, undefined, ifNoneMatch)).status, 304)
  await admin('POST allocations', { network_id: 'net-3', hostname: 'web' })
  const later = await admin(`GET ${LAB}`, undefined, ifNoneMatch)
  t.ok(later.json.serial > made.json.serial, 'a new serial is a new tag')
  const changed = await admin(`PATCH ${LAB}`, { secondaries: ['fd00::5'] }, ifMatch)
  t.strictSame(changed.json.secondaries, ['[fd00::5]:53'], 'but no conflict')
  t.equal((await admin(`DELETE ${LAB}`, undefined, ifMatch)).status, 412)
  t.equal((await admin(`DELETE ${LAB}`)).status, 204)
  t.has((await admin(`GET ${LAB}`)).json, { code: 404, error: 'Zone lab.example not found.' })
})

t.test("a key's secret is sealed, and is in no answer", async t => {
  const gateway = await StoreGateway.open()
  const harness = new Harness(gateway)
  harness.sealer = new Sealer('a secret for tests only', systemRandom)
  const office = await startOffice(t, {}, harness)
  t.teardown(() => gateway.store.close())
  const token = await office.token('admin')
  const admin: Ask = (request, body) => {
    const [method = '', path] = request.split(' ')
    return office.callWithToken(token, method, `/api/v1/${path}`, body)
  }
  const secret = Buffer.alloc(32, 'key').toString('base64')
  const replies = [
    await admin('POST zones', { ...lab, tsig: { name: 'transfer', secret } }),
    await admin(`PATCH ${LAB}`, { tsig: { name: 'transfer', secret: `${secret}!` } }),
    await admin(`PATCH ${LAB}`, { tsig: { secret } }),
    await admin(`PATCH ${LAB}`, { tsig: secret }),
    await admin('GET changes?entity_type=zone'),
  ]
  t.strictSame(
    replies.map(({ status }) => status),
    [201, 400, 400, 400, 200],
  )
  for (const { text } of replies) t.notMatch(text, secret.slice(0, 12))
  const stored = gateway.store.reads.zones().byName('lab.example')?.tsig?.secret ?? ''
  t.not(stored, secret)
  t.equal(harness.sealer.open(stored, TSIG_SECRET_PURPOSE), secret)
  t.equal((await admin(`PATCH ${LAB}`, { ttl: 5 })).json.tsig_key, 'transfer')
  t.equal((await admin(`PATCH ${LAB}`, { tsig: null })).json.tsig_key, null)
})

t.test('reverse adds the missing reverse zones, all or nothing', async t => {
  const { admin, make } = await startScoped(t)
  const v4 = (...names: string[]) => names.map(name => `${name}.in-addr.arpa`)
  for (const [n, [networks, added]] of [
    [['10.1.2.0/23'], v4('2.1.10', '3.1.10')],
    [['10.1.4.128/25', '10.1.4.7/32', '10.1.3.0/24'], v4('4.1.10')],
    [['10.5.1.0/24', '10.5.0.0/16'], v4('5.10')],
    [['10.5.9.0/24'], []],
    [['2001:db8::/31'], ['8', '9'].map(nibble => `${nibble}.b.d.0.1.0.0.2.ip6.arpa`)],
  ].entries()) {
    const zone = await make('zones', { name: `z${n}.example`, networks, ttl: 9, reverse: true })
    t.strictSame(zone.reverse_zones, added, String(networks))
  }
  t.has((await admin('GET zones/10.5.0.0%2F16')).json, { is_reverse: true, ttl: 9, networks: [] })
  await make('vrfs', { name: 'other' })
  const before = await zoneNames(admin)
  for (const [body, error] of [
    [{ vrf: 'other', networks: ['10.1.2.0/24'] }, /^The zone 2.1.10.in-addr.arpa exists/],
    [{}, /needs networks/],
    [{ networks: ['10.9.0.0/99'] }, /10.9.0.0\/99/],
    [{ networks: [6, 7, 8, 9].map(n => `10.${n}.0.0/17`) }, /over 399 zones/],
  ] as const)
    t.match((await admin('POST zones', { name: 'x', reverse: true, ...body })).json, { error })
  t.strictSame(await zoneNames(admin), before)
})

t.test('records and published names come in pages, and history words them', async t => {
  const { admin, make } = await startScoped(t)
  const early = await make('allocations', { network_id: 'net-3', hostname: 'web' })
  t.equal(early.fqdn, null)
  const etag = (await admin('GET allocations/alloc-1')).headers.get('etag')
  await make('zones', { ...lab, networks: [...lab.networks, '10.7.0.0/24'], reverse: true })
  const named = await admin('GET allocations/alloc-1', undefined, { 'if-none-match': etag })
  t.equal(named.json.fqdn, 'web.lab.example')
  for (let n = 0; n < 140; n++) await make('allocations', { network_id: 'net-3' })
  await make('allocations', { network_id: 'net-2', hostname: 'elsewhere' })
  await make('allocations', { network_id: 'net-4', hostname: 'db' })
  await make('allocations', { network_id: 'net-1', ip: '10.7.0.1', hostname: 'in-parent' })
  await make(`${LAB}/records`, www)
  await make(`${LAB}/records`, { name: '@', type: 'MX', data: '10 db' })
  const walk = async (path: string) => {
    const names: string[] = []
    for (let next: string | undefined = `${path}?limit=1`; next !== undefined;) {
      const { json, headers } = await admin(`GET ${next}`)
      names.push(`${json[0].name} ${json[0].data}`)
      next = /<(.*)>/.exec(headers.get('link') ?? '')?.[1]
    }
    return names
  }
  t.strictSame(await walk(`${LAB}/names`), [
    'web.lab.example 10.1.2.1',
    'db.lab.example 10.2.0.1',
    'in-parent.lab.example 10.7.0.1',
  ])
  t.strictSame(await walk('zones/0.2.10.in-addr.arpa/names'), [
    '1.0.2.10.in-addr.arpa db.lab.example',
  ])
  t.strictSame(await walk(`${LAB}/records`), [
    'www.lab.example web.lab.example',
    'lab.example 10 db.lab.example',
  ])
  t.equal((await admin(`DELETE ${LAB}`)).json.reason, 'zone-has-records')
  t.equal((await admin(`DELETE ${LAB}/records/record-1`)).status, 204)
  t.has((await admin('GET audit?limit=1')).json[0], {
    action: 'record_deleted',
    resource: 'record-1',
    subject: 'www.lab.example',
    details: 'Deleted record www.lab.example CNAME web.lab.example',
  })
})

t.test('a member sees a granted zone, without the names and networks of others', async t => {
  const { admin, anna, make } = await startScoped(t)
  await make('zones', lab)
  await make('zones', { name: 'secret.example' })
  await make('zones/secret.example/records', www)
  await make('allocations', { network_id: 'net-4', hostname: 'secret' })
  const own = await anna('POST allocations', { network_id: 'net-3', hostname: 'web' })
  t.equal(own.json.fqdn, 'web.lab.example', 'publishing needs no grant on the zone')
  t.strictSame(await zoneNames(anna), [])
  for (const path of [LAB, `${LAB}/records`, `${LAB}/names`, 'access?zone=lab.example'])
    t.equal((await anna(`GET ${path}`)).status, 404, path)

  const scope = { zone: 'lab.example' }
  t.has(await make('grants', { user: 'anna', scope, level: 'view' }), { scope })
  t.strictSame(await zoneNames(anna), ['lab.example'])
  t.strictSame((await anna(`GET ${LAB}`)).json.networks, ['10.1.2.0/24'])
  t.strictSame(await listed(anna, `${LAB}/names`, 'name'), ['web.lab.example'])
  t.equal((await anna(`POST ${LAB}/records`, www)).status, 403)
  await make('grants', { user: 'anna', scope, level: 'manage' })
  t.equal((await anna(`POST ${LAB}/records`, www)).status, 201)
  t.equal((await anna(`PATCH ${LAB}`, { ttl: 1 })).status, 403)
  t.has((await anna('GET access?zone=lab.example')).json, { level: 'manage' })
  t.strictSame(await listed(admin, 'grants?zone=lab.example', 'level'), ['view', 'manage'])
  const both = { user: 'anna', scope: { ...scope, vrf: 'default' }, level: 'view' }
  t.equal((await admin('POST grants', both)).status, 400)
  for (const path of ['changes', 'audit']) {
    const { text } = await anna(`GET ${path}`)
    t.match(text, /www\.lab\.example.*"lab\.example"/, path)
    t.notMatch(text, /secret|10\.2\.0/, path)
  }
})
